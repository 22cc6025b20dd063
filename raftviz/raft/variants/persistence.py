"""Bugs in what servers store on their disks, and in snapshots (Figure 2, §7)."""

from raftviz.raft.log import Log
from raftviz.raft.rules import RULES
from raftviz.raft.server import Leader, Persistent, Server
from raftviz.raft.state_machine import Replica
from raftviz.raft.variants.variant import Liveness, replaces


@replaces(
    "must_persist",
    "Figure 2, §5.2",
    "A server votes before its vote is on disk",
    "election_safety",
    lesson="what-must-be-on-disk",
)
def vote_not_persisted(before: Server, after: Server) -> bool:
    """Correct: a server writes its term and its vote to disk before it sends them to other servers.

    Mistake: the code writes to disk only when the log changes. An election does not change the log, so
    the vote is never written.

    Effect: Election Safety is violated. A server can vote, crash, restart and vote again in the same
    term. Then two candidates can have a majority.
    """
    return after.log is not before.log or after.snapshot is not before.snapshot


@replaces(
    "must_persist",
    "Figure 2, §5.3",
    "A follower confirms entries before they are on disk",
    "leader_completeness",
    lesson="what-must-be-on-disk",
)
def log_not_persisted(before: Server, after: Server) -> bool:
    """Correct: a follower confirms new entries only after they are on its disk.

    Mistake: disk writes are slow, so the code responds first and writes later. When the response
    arrives, the leader assumes that the entries are already on the follower's disk.

    Effect: Leader Completeness is violated. The leader commits an entry, and the follower crashes
    before it has written the entry. After the restart, the follower can vote for a candidate
    without this entry.
    """
    return (
        after.current_term != before.current_term
        or after.voted_for != before.voted_for
        or after.snapshot is not before.snapshot
        or (isinstance(after.role, Leader) and after.log is not before.log)
    )


@replaces(
    "recovered",
    "Figure 2, §5.2, §5.4",
    "A server with a damaged disk starts with an empty state",
    "leader_completeness",
    lesson="what-must-be-on-disk",
)
def corrupt_state_ignored(found: Persistent | None) -> Persistent | None:
    """Correct: a server that cannot read its term, vote and log from its disk does not start.

    Mistake: the code treats a read error like a missing file. So the server starts as if it were
    new, with an empty log and without a vote.

    Effect: Leader Completeness is violated. The server can vote twice in a term. It can also vote
    for a candidate whose log lacks committed entries, because the server has lost these entries
    itself.
    """
    return found or Persistent()


@replaces(
    "compaction_index",
    "§7",
    "A snapshot includes entries that are not applied yet",
    "ordering",
    lesson="snapshots",
)
def compact_uncommitted(server: Server, through: int | None) -> int:
    """Correct: a snapshot ends at the last entry that the state machine has applied.

    Mistake: the code does not check which entries are applied. It replaces all entries in the log
    with the snapshot.

    Effect: the property "Ordering" is violated. The snapshot replaces an entry that the server has
    not applied. So this server never executes the command of the entry. If the entry is not
    committed, the next leader can no longer replace it on this server.
    """
    last_index = server.log.last_index
    return last_index if through is None else min(through, last_index)


@replaces(
    "prev_log_term",
    "§5.3, §7",
    "The leader does not store the term of the last entry in its snapshot",
    "liveness",
    safety=False,
    slowdown="how many entries a follower lacks (more with every command)",
    progress=Liveness.STUCK,
    lesson="snapshots",
)
def boundary_term_lost(log: Log, first: int) -> int:
    """Correct: a server stores the term of the last entry in its snapshot.

    Mistake: the code removes the entries together with their terms. So the leader does not know the
    term of the last entry in the snapshot. If the leader must send this term to a follower, it sends 0.

    Effect: the cluster makes no progress. The follower compares 0 with the correct term of this entry,
    and rejects each of these requests.

    Safe: no entry has the term 0, so a follower accepts no request that it would reject in Raft. But the
    leader sends 0 as the term of the last entry in its snapshot. So a follower rejects the next entry again
    and again.
    """
    return 0 if first - 1 == log.snapshot_index else RULES.prev_log_term(log, first)


@replaces(
    "vote_in_term",
    "§5.1, Figure 2",
    "A server keeps its old vote in a new term",
    "liveness",
    safety=False,
    slowdown="how long the cluster has no leader after the first leader has crashed",
    progress=Liveness.STUCK,
    lesson="a-leader-falls",
)
def vote_never_reset(voted_for: int, current_term: int, new_term: int) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: in each new term, a server can vote again, even if it voted in an earlier term.

    Mistake: the code sets the new term and role, but does not clear voted_for. In the first
    election this causes no problem, because voted_for is still empty.

    Effect: the cluster makes no progress. All servers have voted for the first leader. After this
    leader crashes, they still reject all other candidates, even in later terms.

    Safe: a server still votes for at most one candidate in a term, and only refuses more. But a server that
    has voted once refuses all other candidates in later terms, so they cannot get a majority.
    """
    return voted_for


@replaces(
    "vote_in_term",
    "§5.2, Figure 2",
    "A server deletes its vote when it starts to follow a leader",
    "election_safety",
    lesson="a-leader-falls",
)
def vote_reset_in_term(voted_for: int, current_term: int, new_term: int) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: a server keeps its vote when it receives a message from the leader of the same term.

    Mistake: when a server starts to follow a leader, the code clears its vote. This is correct only if
    the server also moves to a higher term.

    Effect: Election Safety is violated. A server votes, receives a message from the new leader and
    clears its vote. Then it can vote for a second candidate in the same term.
    """
    return 0


@replaces(
    "first_write",
    "Figure 2, §5.2",
    "A server saves its vote before its term, in a separate write",
    "election_safety",
)
def vote_saved_before_term(stored: Persistent, changed: Persistent) -> Persistent:
    """Correct: a server saves a new term and its vote in this term together, in one atomic write.

    Mistake: the code first writes voted_for, and then current_term. It responds only after both writes.
    But between them, the disk has the new value of voted_for with the old term.

    Effect: Election Safety is violated. A server learns of a higher term, clears its vote on the disk,
    and crashes. It restarts in the old term without a vote, so it can elect a second leader of this term.
    If it has saved a vote for a new candidate instead, it can also vote twice. But this candidate has
    left the old term, and ignores the vote.
    """
    return Persistent(stored.current_term, changed.voted_for, stored.log, stored.snapshot)


@replaces(
    "retains_suffix",
    "Figure 13, §7",
    "Installing a snapshot always clears the log",
    "leader_completeness",
)
def snapshot_clears_log(log: Log, last_included_index: int, last_included_term: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: if a follower's log contains the last entry of a snapshot, it keeps all later entries.

    Mistake: the code always deletes the whole log. Usually, a snapshot is newer than all entries of the
    follower, so this makes no difference.

    Effect: Leader Completeness is violated. A follower confirms entries, and then receives a snapshot
    that ends before them. It deletes these entries, but the leader still counts its copies. So a
    committed entry is not on a majority, and a server without it can win an election.
    """
    return False


@replaces(
    "installed_state",
    "Figure 13, §7",
    "A follower merges a snapshot into its old state",
    "applied_in_order",
)
def snapshot_merged(old: Replica, received: Replica) -> Replica:
    """Correct: when a follower installs a snapshot, the snapshot replaces its whole state machine.

    Mistake: the code copies the values of the snapshot into the state machine without clearing it first.
    If no command deletes a key, this makes no difference.

    Effect: the property "Applied In Order" is violated. The follower keeps a key that the other servers
    have deleted. If it becomes the leader, clients read the deleted value.
    """
    values = {**old.values, **received.values}
    return Replica(received.machine.with_values(values), received.sessions)


@replaces(
    "needs_snapshot",
    "Figure 13, §7",
    "A follower installs an outdated snapshot",
    "monotonic_commit_index",
)
def old_snapshot_installed(last_included_index: int, commit_index: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a follower ignores a snapshot if it has already committed all entries of this snapshot.

    Mistake: the code installs every snapshot of the leader, although the network can delay a snapshot.

    Effect: Monotonic Commit Index is violated. The follower returns to an earlier state. If it has a newer
    snapshot of its own, it also loses committed entries. Then a server without them can win an election.
    """
    return True


@replaces(
    "retains_suffix",
    "Figure 13, §7",
    "A follower keeps conflicting entries after a snapshot",
    "correct_snapshots",
)
def snapshot_keeps_conflict(log: Log, last_included_index: int, last_included_term: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: if a follower's log conflicts with the last entry of a snapshot, it deletes its whole log.

    Mistake: the code checks only that the log has an entry at this index, and does not compare the terms.
    So the log keeps the wrong term for this index, and all later entries.

    Effect: Correct Snapshots is violated. The follower rejects the entries that follow the snapshot. If it
    later becomes the leader, it sends the wrong term. Then another server can commit the conflicting entry.
    """
    return log.term_at(last_included_index) is not None
