"""*Write Raft*: students write Raft's rules in the window or in their own editor, and raftviz attacks them."""
