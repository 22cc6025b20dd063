"""Lessons and challenges: read, check and run them, and store the progress of students.

Read these modules first: ``model`` contains the classes of a lesson, ``catalog`` finds a lesson, ``source``
reads its text, ``parser`` parses the text, and ``runner`` runs the lesson for a student.
"""
