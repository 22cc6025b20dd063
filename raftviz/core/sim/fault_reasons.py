"""The reasons that explain crashes, partitions, disk errors and other faults.

As in ``raftviz.raft.reasons``, the most important reasons come first.
"""

from raftviz.raft.reasons import RAFTVIZ_RULE, Reason

# fmt: off

# Errors in the code of the servers

PANIC = Reason("server_panicked", "", notable=True)
DECIDED = Reason("user_decided", "", notable=True)
OWN_RULE = Reason("own_rule_differs", "", notable=True)
BREAK_RULE = Reason("variant_enabled", "", notable=True)
MEND_RULE = Reason("variant_disabled", "", notable=True)

# Crashes and restarts

CREATED = Reason("server_created", "§6", notable=True)
CRASH = Reason("server_crashed", "§5.5", notable=True)
CRASH_DURING_WRITE = Reason("crashed_during_write", "Figure 2", notable=True)
TEAR = Reason("write_interrupted", "Figure 2", notable=True)
RESTART = Reason("server_restarted", "§5.5", "restart", notable=True)
START_EMPTY = Reason("server_started_empty", "Figure 2", "restart", notable=True)
REFUSE_START = Reason(
    "server_start_refused", "Figure 2", "restart", notable=True,
    statement="{me} didn't start <because> {why}. Without the data on its disk, {me} could vote twice in one "
    "<term> or lose committed entries.",
)
TORN = Reason("incomplete_record_removed", "Figure 2", "restart", notable=True)
WRITE_COMPLETE = Reason("interrupted_write_complete", "Figure 2", "restart")
WRITE_MISSING = Reason("interrupted_write_missing", "Figure 2", "restart")
PAUSE = Reason("server_paused", "§2")
RESUME = Reason("server_resumed", "§2")

# Disks

WIPE = Reason("disk_wiped", "Figure 2, dissertation §3.8", "stable-storage", notable=True)
RESTORE_BACKUP = Reason("backup_restored", "Figure 2, dissertation §3.8", "stable-storage", notable=True)
BACKUP = Reason("backup_created", "dissertation §3.8", "stable-storage")
DAMAGE = Reason("disk_corrupted", "Figure 2")
FULL = Reason("disk_full", "Figure 2", "persist-first")
FREED = Reason("disk_space_freed", "Figure 2", "persist-first")
FAIL_WRITE = Reason("next_write_fails", "Figure 2", "persist-first")
WRITE_FAILED = Reason("write_failed", "Figure 2", "persist-first")
PART_WRITTEN = Reason("part_written", "Figure 2", "persist-first")
FAIL_APPLY = Reason("next_command_fails", RAFTVIZ_RULE, "retry-apply")

# Messages, the network and options

LOST = {
    "loss": Reason("message_lost", "§2, §5.1"),
    "dropped": Reason("message_dropped", "§2, §5.1"),
    "cut": Reason("link_cut", "§2"),
    "crashed": Reason("receiver_crashed", "§5.5"),
    "untold": Reason("message_end_unknown", ""),
}
"""The reasons for the loss of a message.

The key “untold” means that a recording does not say whether the message arrived.
"""

APPOINTED = Reason("leader_appointed", "")
CLOCK_RUNS = Reason("clock_started", "", notable=True)
HOLD = Reason("message_held", "§2")
PARTITION = Reason("network_partitioned", "§2, §5.2", notable=True)
HEAL = Reason("partition_healed", "§5.1", notable=True)
SET_OPTION = Reason("option_changed", "")
SET_TIMING = Reason("timing_changed", "§5.6")
BAD_TIMING = Reason("timing_requirement_broken", "§5.6")
END_LEASE = Reason("lease_ended_by_timers", "dissertation §6.4")
