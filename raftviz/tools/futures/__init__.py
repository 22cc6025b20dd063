"""Simulate many possible futures of a moment, and count how they end.

A future is a branch that begins with the action ``reseed``. Read ``question``, ``start``, ``observer`` and
``summary`` first. ``computation`` runs many futures, and ``opening`` adds one of them to a session.
"""
