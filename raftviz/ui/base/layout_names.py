"""The names of the window's layouts."""

EXPLORE, LESSON, PRESENTER = "explore", "lesson", "presenter"
LAYOUTS = (EXPLORE, LESSON, PRESENTER)
"""The names of all window layouts, in the order of their keyboard shortcuts."""
