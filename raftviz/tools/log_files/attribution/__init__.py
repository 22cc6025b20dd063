"""Which server wrote a line, in which cluster, and by which clock."""
