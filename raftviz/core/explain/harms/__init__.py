"""What a violation costs, and which servers and entries show it."""
