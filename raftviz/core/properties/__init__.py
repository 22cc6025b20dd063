"""Check Raft's safety and liveness properties, including the five from Figure 3 of the paper."""
