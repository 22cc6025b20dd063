"""Read the logs of other Raft implementations, and find out what happened in their clusters."""
