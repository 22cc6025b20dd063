"""The simulated network: its links, the routes of messages, and partitions."""
