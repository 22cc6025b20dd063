"""Lessons, homework and the exercises of *Write Raft*, without their windows."""
