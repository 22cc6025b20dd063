"""The names of the shipped scenarios that compare two branches."""

COMPARISONS = ("returning-server", "stale-read", "lost-entry")
