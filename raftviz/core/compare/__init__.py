"""Compare two branches of a run.

``event_equality`` decides whether two events are equivalent. ``event_differences`` finds all events
that differ. ``state_differences`` compares the servers and their logs at two moments.
"""
