"""Why Raft stays safe with changed rules: written arguments, and proofs about conditions."""
