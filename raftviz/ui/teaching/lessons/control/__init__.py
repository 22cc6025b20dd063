"""Opens a lesson, performs the student's commands, and stores the progress."""
