"""Patterns, which say what the lines of a program mean."""
