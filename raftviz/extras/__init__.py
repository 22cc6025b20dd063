"""Two tools for other people's Raft implementations, each with its own command and window.

``report`` reads a cluster's log files and says what happened. ``check`` runs a program and tests it against
Raft's rules. Both can turn what they find into a recording, which the app shows like any other run.
They don't import each other, and the rest of raftviz reaches them only through ``raftviz.extras_loader``.
"""
