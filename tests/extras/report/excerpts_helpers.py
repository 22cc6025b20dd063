"""Helpers and samples that `test_excerpts.py` shares with other tests."""


def at(seconds, text, source="raft"):
    return f"2026-01-06 10:{int(seconds // 60):02}:{seconds % 60:09.6f} I | {source}: {text}"
