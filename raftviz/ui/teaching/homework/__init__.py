"""Homework: the student's list of items, handing in, and the teacher's table of grades."""
