"""The simulated disks: their bytes, and the time of a write."""
