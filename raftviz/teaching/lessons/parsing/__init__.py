"""Read the text of a lesson: its settings, directives, questions and pictures."""
