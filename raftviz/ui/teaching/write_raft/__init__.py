"""*Write Raft*: students write the rules of Raft in their own editor, and the window tries them."""
