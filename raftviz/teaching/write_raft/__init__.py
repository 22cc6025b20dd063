"""Write Raft yourself: students write rules of the algorithm, and raftviz tries them at once.

The student's code runs only in separate processes with limits on time and memory. ``student_file`` edits
it, and ``code_history`` stores its owner, its drafts and its earlier versions.
"""
