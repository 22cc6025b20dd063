"""``raftviz check``: test someone else's Raft program without changing its code.

In most tests, the program runs one server and raftviz's own algorithm plays the others, so the program only
gets messages a real cluster could send. Here's part of the report on a program that votes twice::

    $ raftviz check -- python3 tests/extras/check/python_raft.py --bug vote-twice
    Safety: S3 voted for S5 in term 5, even though it had already voted for S4 in that term.
      Situation: Two candidates ask for a vote in the same term.

Dialect
    The program's own names for its messages and their fields. raftviz learns them by watching it run.
Situation
    A scripted test of one rule. A ``CheckCase`` wraps a situation, or any other kind of test, for judging.
Transcript
    What happened in one run of a situation, translated into raftviz's own messages.
Finding
    A rule the program broke, with the transcript that shows it. The failure has to repeat before it counts.

Start with ``check`` and ``program``. ``go_lab`` or ``maelstrom`` starts the program, and ``dialect`` translates.
The tests come from ``situations``, ``conversations`` (random runs), and ``cluster`` and ``snapshots`` (a Go lab
against copies of itself). ``judgement`` turns their outcomes into a ``report``, which ``window`` shows.
"""
