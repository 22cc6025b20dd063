"""Explain events and states in plain English. ``pyproject.toml`` lists the order of the subpackages."""
