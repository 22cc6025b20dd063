"""The timeline panel: a space-time diagram of the messages and servers of one branch."""
