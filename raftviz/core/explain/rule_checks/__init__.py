"""The checks that lead to a server's decision, and the questions about it."""
