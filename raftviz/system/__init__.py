"""What raftviz needs from the operating system and from Python: files, processes, memory and terminals.

These modules know nothing about Raft.
"""
