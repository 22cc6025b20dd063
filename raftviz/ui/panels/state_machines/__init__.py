"""The state machines panel: the state of all servers' state machines side by side."""
