"""The panel with the rules of Raft. It highlights the rules that were used in the last event."""
