"""The window during a lesson: only the stage, the text, and what the current step uses."""
