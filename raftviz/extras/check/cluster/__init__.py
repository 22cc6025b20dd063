"""Check a Go lab in a cluster of its own copies, so that only real messages occur."""
