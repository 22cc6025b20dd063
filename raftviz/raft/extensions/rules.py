"""The decisions of the extensions that are easy to implement incorrectly, with one function for each.

``raftviz.raft.rules`` adds them to the rules that a bug can replace.
"""

from collections.abc import Collection, Mapping

from raftviz.raft.log import Log
from raftviz.raft.quorum import Configuration, is_quorum, quorum_index
from raftviz.raft.server import Follower, Leader, Server

# Elections and leadership transfers


def hears_from_leader(server: Server, heard_recently: bool) -> bool:  # noqa: FBT001 - same signature in each variant
    """Return whether a server believes that a leader is working, so that it ignores vote requests (§6).

    ``heard_recently`` is true if the server received a message from the current leader less than the
    shortest election timeout ago, or is a leader to which a majority responded in this time. Against a
    removed server whose log is no newer, a leader needs no such responses. The value is false
    if the candidate's log shows that a later leader was elected. With leases, it is also true after a
    restart, because the server may have confirmed a lease before. But in term 0, there was no leader
    yet. And a candidate no longer believes that a leader is working.
    """
    return heard_recently and server.current_term > 0 and isinstance(server.role, Follower | Leader)


def keeps_leading(heard: Collection[int], configuration: Configuration) -> bool:
    """Return whether a leader can remain leader, because a majority still responds (dissertation §6.2).

    ``heard`` contains the leader, and all servers that responded within the last election timeout.
    """
    return is_quorum(heard, configuration)


def vote_after_lost_quorum(voted_for: int) -> int:
    """Return a leader's vote after CheckQuorum makes it step down (§5.2, dissertation §6.2).

    Its term doesn't change, so it keeps the vote it cast for itself.
    """
    return voted_for


def may_take_over(match_index: int, last_index: int) -> bool:
    """Return whether a server has all entries of the leader, so that it can take over (dissertation §3.10)."""
    return match_index >= last_index


def may_start_election(server: Server, configuration: Configuration) -> bool:
    """Return whether a server can start an election (dissertation §4.2.2).

    New servers that only copy the log (learners) have no vote, so they cannot start elections. A
    removed server can start elections only until its removal is committed, because the cluster may
    still need it.
    """
    if configuration.has_vote(server.id):
        return True
    changes = server.log.configurations
    is_pending = bool(changes) and changes[-1][0] > server.commit_index
    return is_pending and server.id not in configuration.learners


# Membership changes (§6; dissertation §4)


def may_change_members(log: Log, commit_index: int, current_term: int) -> bool:
    """Return whether a leader can append an entry that changes the members of the cluster.

    The previous change must be committed (dissertation §4.1). The leader must also have committed an
    entry of its own term. Without this second condition, two leaders can commit different changes. It is
    not in the dissertation, but in its errata.
    """
    changes = log.configurations
    is_pending = bool(changes) and changes[-1][0] > commit_index
    return not is_pending and log.term_at(commit_index) == current_term


def next_configuration(current: Configuration, voters: tuple[int, ...]) -> Configuration:
    """Return the next configuration of a membership change, after which ``voters`` can vote.

    If only one server joins or leaves, each old majority overlaps with each new majority. So the
    leader can use the new configuration directly (dissertation §4.1). Otherwise, the next
    configuration needs majorities of the old and of the new members (joint consensus, §6). When
    this configuration is committed, the leader removes the old members.
    """
    if current.outgoing:
        return Configuration(current.voters)
    if len({*current.voters} ^ {*voters}) <= 1:
        return Configuration(voters)
    return Configuration(voters, current.voters)


def has_caught_up(match_index: int, until: int, duration: int, timeout: int) -> bool:
    """Return whether a new server has copied enough of the log to become a voter (dissertation §4.2.1).

    The leader sends its log to the new server in rounds. The last round must be complete: the new
    server has all entries up to ``until``. This round must also be shorter than an election
    timeout, because a slow voter would delay commits. ``duration`` and ``timeout`` are numbers of
    heartbeat intervals.
    """
    return match_index >= until and duration < timeout


# Reads that are not stored in the log (dissertation §6.4)


def read_index(log: Log, commit_index: int, current_term: int) -> int:
    """Return the index of the entry that a leader must apply before it answers a read request.

    Usually, this is the last committed entry. But a new leader does not know which entries are
    committed until it has committed an entry from its own term. Until then, return the last entry
    in its log.
    """
    return commit_index if log.term_at(commit_index) == current_term else log.last_index


def read_is_ready(index: int, commit_index: int, last_applied: int) -> bool:  # noqa: ARG001 - used by a variant
    """Return whether the state machine is recent enough for a read request with the read index ``index``.

    A committed entry changes the result of a read only after the server has applied this entry.
    """
    return index <= last_applied


def confirmed_round(confirmed: Mapping[int, int], configuration: Configuration) -> int:
    """Return the number of the last round of heartbeats that a majority has acknowledged.

    This round proves that the leader was still the leader when the round began. So the leader can
    answer the read requests that it received before the round.
    """
    return quorum_index(confirmed, configuration) or 0


def lease_is_valid(beats: int, lease_until: int) -> bool:
    """Return whether the leader's lease is still valid, according to its clock (dissertation §6.4.1).

    During the lease, no other server can become leader. So the leader can answer read requests
    without asking the other servers.
    """
    return beats < lease_until


# Client sessions (dissertation §6.3)


def session_id(index: int, client: int) -> int:  # noqa: ARG001 - used by a variant
    """Return the id of a new client session: the index of the log entry that registers the client.

    Each registration has a different index. So if an old registration arrives again, it starts a new
    session, and the expired session remains invalid.
    """
    return index
