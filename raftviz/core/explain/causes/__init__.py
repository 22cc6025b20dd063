"""Find the earlier events that caused an event or a value."""
