"""Check the snapshots of a Go lab (§7, Figure 13) in a cluster of its own copies."""
