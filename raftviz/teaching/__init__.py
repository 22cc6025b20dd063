"""Everything students and teachers work with, apart from the windows, which are in ``ui.teaching``.

``lessons`` reads and runs lessons and stores each student's progress. It also turns generated questions into
lessons: ``rounds`` asks for one server's decision, and ``puzzles`` asks about a whole cluster's logs.
``practice`` picks a student's next round, and ``exams`` puts rounds and puzzles on paper.

``slides`` turns a teacher's class plan into slides, which can come from lessons. ``homework`` gives those slides
points and grades the work students hand in. ``write_raft`` tests the rules students write in Python, and
``lookup`` searches the app's texts. Start with ``lessons``.
"""
