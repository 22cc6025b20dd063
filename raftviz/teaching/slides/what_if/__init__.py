"""The runs that answer the usual questions of a class, without their window."""
