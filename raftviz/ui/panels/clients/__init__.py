"""The clients panel: the clients' requests and responses over time, and a linearizability check."""
