"""The windows for students and teachers. Most of the logic behind them is in ``raftviz.teaching``.

``lessons`` shows a lesson beside the stage, and ``practice`` and ``homework`` open their questions in it.
``student_decisions`` lets a student decide for a server, and ``write_raft`` tries a student's own code.

``slides`` shows a class plan on a projector, ``exams`` prints exams, and ``export`` saves runs, lessons, and
slides for people who don't have raftviz. Start with ``lessons``.
"""
