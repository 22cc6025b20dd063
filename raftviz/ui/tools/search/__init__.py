"""The panel that searches for counterexamples: runs in which a bug violates a property of Raft."""
