"""The panel in which the user turns deliberate bugs in the Raft algorithm on and off."""
