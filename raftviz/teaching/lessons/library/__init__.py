"""Find lessons, and get their texts from files or generators."""
