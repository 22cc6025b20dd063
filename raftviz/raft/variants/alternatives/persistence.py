"""Other rules for what a server saves, and what it has after a restart (Figure 2)."""

from raftviz.raft.rules import must_persist
from raftviz.raft.server import Persistent, Server
from raftviz.raft.variants.variant import Extension, Liveness, alternative

# ruff: noqa: ARG001 - each function has the signature of its rule


@alternative("recovered", "Figure 2, §5.1")
def term_never_saved(found: Persistent | None) -> Persistent | None:
    """A server never saves its term, so it restarts in term 0."""
    return found and Persistent(0, found.voted_for, found.log, found.snapshot)


@alternative("recovered", "Figure 2, §5.2")
def vote_never_saved(found: Persistent | None) -> Persistent | None:
    """A server never saves its vote, so it restarts without a vote."""
    return found and Persistent(found.current_term, 0, found.log, found.snapshot)


@alternative("recovered", "Figure 2, §5.3")
def log_never_saved(found: Persistent | None) -> Persistent | None:
    """A server never saves its log, so it restarts with an empty log."""
    return found and Persistent(found.current_term, found.voted_for)


@alternative("must_persist", "Figure 2, §5.2")
def saves_only_for_new_term(before: Server, after: Server) -> bool:
    """A server only writes to disk when its term changes."""
    return after.current_term != before.current_term


@alternative("must_persist", "Figure 2, §5.1", Liveness.STUCK, unsafe_if=Extension.LEASES)
def term_not_saved_alone(before: Server, after: Server) -> bool:
    """A server only saves a new term along with a vote or an entry.

    Safe: a server still saves every vote and every new entry, so no election or commit is undone.
    But a restart can take a follower back to an earlier term. An old leader can then replace an
    uncommitted entry that the follower already acknowledged to the new leader. The new leader never
    resends an acknowledged entry, so it can't repair that follower.
    """
    is_same_log = after.log is before.log and after.snapshot is before.snapshot
    return must_persist(before, after) and not (is_same_log and after.voted_for == 0)


@alternative("must_persist", "Figure 2, §5.3", Liveness.SLOWER)
def commit_index_saved(before: Server, after: Server) -> bool:
    """A server also writes to disk when its commit index changes.

    Safe: the server saves everything Raft saves, and a committed entry stays committed. The extra
    writes are unnecessary because a restarted server learns the commit index from the leader.
    """
    return must_persist(before, after) or after.commit_index != before.commit_index


@alternative("must_persist", "Figure 2, §5.2", Liveness.SLOWER)
def always_saves(before: Server, after: Server) -> bool:
    """A server writes to disk even when its term, vote, and log haven't changed.

    Safe: the server saves everything Raft saves, and writing it again changes nothing. It just
    keeps the disk busy.
    """
    return True
