"""Lessons and challenges: read, check and run them, and store the progress of students.

Read these modules first: ``model.lesson`` contains the classes of a lesson, ``library.catalog`` finds a lesson,
``parsing.parser`` parses its text, and ``running.runner`` runs the lesson for a student.
"""
