"""The diagram of the cluster: servers, clients, links and messages."""
