"""Homework: assignments, the files that students hand in, and their grades."""
