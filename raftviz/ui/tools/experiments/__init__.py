"""The panel that measures elections with different election timeouts."""
