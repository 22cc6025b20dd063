"""Help teachers to write lessons: templates, recorded actions and the checker."""
