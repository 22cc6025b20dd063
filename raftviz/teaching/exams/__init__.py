"""Exams on paper: questions about the decisions of a server, for several groups, with a key.

The topics take turns. Each part of a question shows one server and one message. On puzzles, the parts
have the three levels. With several groups, each group has an even number of pages, for printing on both
sides.
"""
