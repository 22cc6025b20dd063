"""Opens the logs of other Raft implementations, and shows what happened in their clusters."""
