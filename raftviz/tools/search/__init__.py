"""Search for runs in which a bug in the algorithm violates a property."""
