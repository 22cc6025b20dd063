"""Exhaustive search: check every state that a cluster can reach within given bounds.

The search uses the same algorithm as the simulator, but no clock: in each state, it tries every event
that can happen next. ``breadth_first_search`` explores the states. ``transition_table`` computes how
an event changes a server. ``invariants`` checks the properties. If a property is violated,
``counterexample`` creates a run that the window can show.
"""
