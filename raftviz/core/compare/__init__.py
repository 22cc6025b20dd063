"""Compare two branches of a run, and explain why their events and states differ.

``event_equality`` decides whether two events are equivalent. ``event_differences`` finds all events
that differ. ``state_differences`` compares the servers, the clients and the network at two moments.
``root_cause`` finds out why an event differs.
"""
