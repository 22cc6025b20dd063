"""Find log files, unpack them, and read their lines."""
