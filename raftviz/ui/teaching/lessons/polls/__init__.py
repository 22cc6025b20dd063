"""Lets a whole class vote on the questions of a lesson, and shows the results."""
