"""The logs panel: the logs of all servers in a grid, one row per server and one column per index."""
