"""``raftviz check``: test another implementation of Raft, of which one unchanged server runs.

``program.py`` says what raftviz needs from a program, and ``dialect/`` learns the names in its messages. In
each situation, raftviz's own algorithm plays the other servers. So a real cluster can produce every message.
"""
