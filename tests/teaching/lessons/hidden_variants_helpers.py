"""Helpers and samples that `test_hidden_variants.py` shares with other tests."""

from tests.teaching.lessons.sample_lessons import HEAD

BUG, OTHER = "vote_not_persisted", "no_sessions"
WITH_BUG = HEAD.replace("start: leader S1 in term 2", f"start: |\n  variant {BUG}\n  timeout S1")
