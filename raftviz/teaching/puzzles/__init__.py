"""Puzzles about the logs of a whole cluster, for practice, homework and exams.

Levels 2 and 3 each add a difficulty. In “Who can win?”, the lengths of the logs mislead, and then
servers have crashed. In “Which entries are safe?”, logs conflict, and then a majority may not be
enough. In “Can these logs occur?”, there are more terms, and then an election may be impossible. In
“Lose an entry”, the new leader must write first, and then the entry is on a majority. As homework, this
puzzle asks only whom to elect.
"""
