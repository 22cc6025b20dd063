"""Bugs in how servers answer read requests that are not stored in the log (dissertation §6.4)."""

from collections.abc import Mapping

from raftviz.raft.log import Log
from raftviz.raft.quorum import Configuration
from raftviz.raft.variants.variant import replaces


@replaces(
    "confirmed_round",
    "§8, dissertation §6.4",
    "A leader answers reads without checking that it's still the leader",
    "current_reads",
    lesson="reads-with-read-index",
)
def read_unconfirmed(confirmed: Mapping[int, int], configuration: Configuration) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: a leader only answers a read after a majority has acknowledged a new heartbeat.

    Mistake: the code answers right away, since only the leader gets reads.

    Effect: Current Reads is violated. A leader cut off by a partition doesn't know that the others
    have elected a new one, so its clients read stale values.
    """
    return max(confirmed.values(), default=0)


@replaces(
    "read_index",
    "§8, dissertation §6.4",
    "A new leader answers reads before it has committed an entry",
    "current_reads",
    lesson="reads-with-read-index",
)
def read_before_own_commit(log: Log, commit_index: int, current_term: int) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: a new leader only answers reads after committing an entry from its own term.

    Mistake: the code answers as soon as the leader has applied every entry it knows is committed.
    That's only correct later in the term.

    Effect: Current Reads is violated. A new leader has all the committed entries, but it doesn't
    know yet that the last ones are committed. So clients read stale values.
    """
    return commit_index


@replaces(
    "read_is_ready",
    "dissertation §6.4",
    "A server answers reads before applying the committed entries",
    "current_reads",
    lesson="reads-with-read-index",
)
def read_before_apply(index: int, commit_index: int, last_applied: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a server only answers a read after applying every entry up to the read index.

    Mistake: the code only waits until those entries are committed, since a server usually applies
    them right after that.

    Effect: Current Reads is violated. If the state machine is slow or has to retry a command, it's
    missing committed entries, so clients read stale values.
    """
    return index <= commit_index


@replaces(
    "lease_is_valid",
    "dissertation §6.4.1",
    "A leader's lease never expires",
    "current_reads",
    lesson="reads-with-leases",
)
def lease_never_ends(beats: int, lease_until: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: once a majority responds, a leader can answer reads right away for a short time (a lease).

    Mistake: the code records that the leader has a lease but never checks whether it has expired.

    Effect: Current Reads is violated. After an election timeout with no heartbeats, the other
    servers elect a new leader. The old leader keeps answering reads, so its clients get stale
    values.
    """
    return lease_until > 0
