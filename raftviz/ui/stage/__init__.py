"""The stage: the ring of servers and their logs in one picture."""
