"""Tools that answer a question by trying many runs. They build on ``core`` and don't import each other.

``search`` looks for a run where a bug breaks Raft, and ``consequences`` looks for the harm one wrong decision
can do. ``futures`` continues one moment in many ways and counts the outcomes. ``experiments`` measures the
effect of a setting, such as the election timeout. Each returns plain results for a window, lesson, or command.
"""
