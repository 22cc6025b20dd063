"""The actions that a user, a lesson or a script can perform on the simulated cluster."""
