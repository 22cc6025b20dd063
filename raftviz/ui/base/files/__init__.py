"""Opens, saves and restores sessions, and creates new clusters."""
