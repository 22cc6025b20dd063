"""Check the snapshots of a Go lab (§7, Figure 13) in a cluster of its own copies.

The copies take snapshots at different indexes, while raftviz holds, drops and repeats their messages.
If ``Snapshot`` neither saves a snapshot nor trims the log, this part is not begun. Some deviations from
Figure 13, such as conflicting entries that stay, are only notes unless they do harm.
"""
