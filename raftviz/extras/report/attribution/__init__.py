"""Which server wrote a line, and in which cluster."""
