"""Exams on paper: their pages, their PDF files, and the dialog with the preview."""
