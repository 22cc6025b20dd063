"""The menu commands for lessons, and the dialogs for students and final tests."""
