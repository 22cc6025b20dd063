"""Simulate many possible futures of a moment, and count how they end.

A future is a branch that begins with the action ``reseed``. It can repeat the user's ``failure`` under a load,
with one ``variation`` of a setting for each of the ``rows``. Read ``question``, ``plan`` and ``start`` first.
``computation`` runs many futures, ``table`` and ``summary`` present them, and ``opening`` opens one of them.
The experiment of the ``paper`` yields the same rows from its own trial.
"""
