"""The windows of the tools, and of real clusters."""
