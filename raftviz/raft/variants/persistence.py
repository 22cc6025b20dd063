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
    """Correct: a server writes its term and vote to disk before sending them to other servers.

    Mistake: the code only writes to disk when the log changes. An election doesn't change the log,
    so the vote is never written.

    Effect: Election Safety is violated. A server can vote, crash, restart, and vote again in the
    same term. Two candidates can then each have a majority.
    """
    return after.log is not before.log or after.snapshot is not before.snapshot


@replaces(
    "must_persist",
    "Figure 2, §5.3",
    "A follower acknowledges entries before they're on disk",
    "leader_completeness",
    lesson="what-must-be-on-disk",
)
def log_not_persisted(before: Server, after: Server) -> bool:
    """Correct: a follower only acknowledges new entries once they're on its disk.

    Mistake: disk writes are slow, so the code responds first and writes later. When the leader gets
    the response, it assumes the entries are already on the follower's disk.

    Effect: Leader Completeness is violated. The leader commits an entry, and the follower crashes
    before writing it. After restarting, the follower can vote for a candidate that doesn't have
    that entry.
    """
    return (
        after.current_term != before.current_term
        or after.voted_for != before.voted_for
        or after.snapshot is not before.snapshot
        or (isinstance(after.role, Leader) and after.log is not before.log)
    )


@replaces(
    "recovered",
    "dissertation §3.8",
    "A server with a corrupted disk starts with an empty state",
    "leader_completeness",
    lesson="what-must-be-on-disk",
)
def corrupt_state_ignored(found: Persistent | None) -> Persistent | None:
    """Correct: a server that can't read its term, vote, and log from disk doesn't start.

    Mistake: the code treats a read error like a missing file, so the server starts as if it were
    new, with an empty log and no vote.

    Effect: Leader Completeness is violated. The server can vote twice in one term. And since it has
    lost committed entries itself, it can vote for a candidate that's missing them.
    """
    return found or Persistent()


@replaces(
    "compaction_index",
    "§7",
    "A snapshot includes entries that haven't been applied yet",
    "ordering",
    lesson="snapshots",
)
def compact_uncommitted(server: Server, through: int | None) -> int:
    """Correct: a snapshot ends at the last entry the state machine has applied.

    Mistake: the code doesn't check which entries have been applied. It replaces the whole log with
    the snapshot.

    Effect: the “Ordering” property is violated. The snapshot replaces an entry the server hasn't
    applied, so the server never executes that entry's command. If that entry isn't committed, the next
    leader can no longer replace it on this server.
    """
    last_index = server.log.last_index
    return last_index if through is None else min(through, last_index)


@replaces(
    "prev_log_term",
    "§5.3, §7",
    "The leader doesn't store the term of the last entry in its snapshot",
    "liveness",
    safety=False,
    slowdown="how many entries a follower is missing (more with every command)",
    progress=Liveness.STUCK,
    lesson="snapshots",
)
def boundary_term_lost(log: Log, first: int) -> int:
    """Correct: a server stores the term of the last entry in its snapshot.

    Mistake: the code throws away the entries along with their terms, so the leader doesn't know the
    term of the snapshot's last entry. When it has to send that term to a follower, it sends 0.

    Effect: the cluster can't make progress. The follower compares 0 with the entry's real term and
    rejects every one of these requests.

    Safe: no entry has term 0, so a follower never accepts a request it would reject in Raft. But
    the leader sends 0 as the term of its snapshot's last entry, so a follower keeps rejecting the
    next entry.
    """
    return 0 if first - 1 == log.snapshot_index else RULES.prev_log_term(log, first)


@replaces(
    "vote_in_term",
    "§5.1, Figure 2",
    "A server keeps its old vote in a new term",
    "liveness",
    safety=False,
    slowdown="how long the cluster has no leader after the first one crashes",
    progress=Liveness.STUCK,
    lesson="a-leader-falls",
)
def vote_never_reset(voted_for: int, current_term: int, new_term: int) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: a server can vote again in each new term, even if it voted in an earlier one.

    Mistake: the code sets the new term and role but doesn't clear voted_for. The first election
    works fine because voted_for is still empty.

    Effect: the cluster can't make progress. Every server has voted for the first leader. After that
    leader crashes, they still say no to every other candidate, even in later terms.

    Safe: a server still votes for at most one candidate per term. It just says no more often. But once
    it has voted, it says no to every other candidate in later terms, so those candidates can't get a
    majority.
    """
    return voted_for


@replaces(
    "vote_in_term",
    "§5.2, Figure 2",
    "A server clears its vote when it starts following a leader",
    "election_safety",
    lesson="a-leader-falls",
)
def vote_reset_in_term(voted_for: int, current_term: int, new_term: int) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: a server keeps its vote when it hears from the leader of the same term.

    Mistake: the code clears the vote whenever a server starts following a leader. That's only right
    if the server also moves to a higher term.

    Effect: Election Safety is violated. A server votes, hears from the new leader, and clears its
    vote. It can then vote for a second candidate in the same term.
    """
    return 0


@replaces(
    "first_write",
    "Figure 2, §5.2",
    "A server saves its vote before its term, in a separate write",
    "election_safety",
)
def vote_saved_before_term(stored: Persistent, changed: Persistent) -> Persistent:
    """Correct: a server saves a new term and its vote for that term together, in one atomic write.

    Mistake: the code writes voted_for first and current_term second. It doesn't respond until both
    are done, but in between, the disk has the new voted_for with the old term.

    Effect: Election Safety is violated. A server sees a higher term, clears its vote on disk, and
    crashes. It restarts in the old term with no vote, so it can help elect a second leader for that
    term. If it saved a vote for a new candidate instead, it can also vote twice. But that candidate
    has left the old term and ignores the vote.
    """
    return Persistent(stored.current_term, changed.voted_for, stored.log, stored.snapshot)


@replaces(
    "retains_suffix",
    "Figure 13, §7",
    "Installing a snapshot always clears the log",
    "leader_completeness",
)
def snapshot_clears_log(log: Log, last_included_index: int, last_included_term: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: if a follower's log has a snapshot's last entry, it keeps everything after that entry.

    Mistake: the code always deletes the whole log. A snapshot is usually newer than all of the
    follower's entries, so this rarely matters.

    Effect: Leader Completeness is violated. A follower acknowledges some entries, then gets a
    snapshot that ends before them. It deletes those entries, but the leader still counts its
    copies. Now a committed entry isn't on a majority, and a server without it can win an election.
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

    Mistake: the code copies the snapshot's values into the state machine without clearing it first.
    That makes no difference unless a command deletes a key.

    Effect: the “Applied In Order” property is violated. The follower keeps a key that the other
    servers have deleted. If it becomes leader, clients read the deleted value.
    """
    values = {**old.values, **received.values}
    return Replica(received.machine.with_values(values), received.sessions)


@replaces(
    "needs_snapshot",
    "Figure 13, §7",
    "A follower installs a stale snapshot",
    "monotonic_commit_index",
)
def old_snapshot_installed(last_included_index: int, commit_index: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a follower ignores a snapshot if it has already committed everything in it.

    Mistake: the code installs every snapshot the leader sends, even one the network has delayed.

    Effect: Monotonic Commit Index is violated. The follower goes back to an earlier state. If it
    has a newer snapshot of its own, it also loses committed entries, and then a server without them
    can win an election.
    """
    return True


@replaces(
    "retains_suffix",
    "Figure 13, §7",
    "A follower keeps conflicting entries after a snapshot",
    "correct_snapshots",
)
def snapshot_keeps_conflict(log: Log, last_included_index: int, last_included_term: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: if a follower's log conflicts with a snapshot's last entry, it deletes its whole log.

    Mistake: the code only checks that the log has an entry at that index, without comparing terms.
    So the log keeps the wrong term at that index, along with all the entries after it.

    Effect: Correct Snapshots is violated. The follower rejects the entries that come after the
    snapshot. If it later becomes leader, it sends the wrong term, and another server can then
    commit the conflicting entry.
    """
    return log.term_at(last_included_index) is not None
