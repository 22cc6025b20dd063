"""Run a lesson for a student: its steps, tasks, questions and solutions."""
