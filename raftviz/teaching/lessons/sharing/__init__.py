"""Choose what shared pages, pictures and handouts show of a run or a lesson."""
