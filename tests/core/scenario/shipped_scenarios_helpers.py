"""Helpers and samples that `test_shipped_scenarios.py` shares with other tests."""

COMPARISONS = ("returning-server", "stale-read", "lost-entry")
"""The scenarios that come with raftviz and compare two branches."""
