"""Exams on paper: questions about the decisions of a server, for several groups, with a key."""
