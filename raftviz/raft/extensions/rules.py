"""The decisions in Raft's extensions that are easy to get wrong, with one function for each.

``raftviz.raft.rules`` adds them to the rules that a bug can replace.
"""

from collections.abc import Collection, Mapping

from raftviz.raft.log import Log
from raftviz.raft.quorum import Configuration, is_quorum, quorum_index
from raftviz.raft.server import Follower, Leader, Server

# Elections and leadership transfers


def hears_from_leader(server: Server, heard_recently: bool) -> bool:  # noqa: FBT001 - same signature in each variant
    """Return whether a server believes a leader is working, and so ignores vote requests (§6).

    ``heard_recently`` is true if the server has heard from the current leader within the shortest
    election timeout. For a leader, it's true if a majority has responded in that time. A leader
    doesn't need those responses to ignore a removed server whose log is no newer than its own.

    The value is false if the candidate's log shows that a later leader was elected. With leases,
    it's also true just after a restart, because the server may have confirmed a lease before
    crashing. But there's no leader yet in term 0, and a candidate has stopped believing that one is
    working.
    """
    return heard_recently and server.current_term > 0 and isinstance(server.role, Follower | Leader)


def answers_pre_vote(current_term: int, proposed_term: int) -> bool:  # noqa: ARG001 - used by a variant
    """Return whether a server answers a pre-vote request, which it does no matter what term it's in.

    A pre-vote doesn't change the voter's term, so the two servers can stay in different terms. The
    pre-candidate may still need this vote, or a no that tells it about the later term.
    """
    return True


def keeps_leading(heard: Collection[int], configuration: Configuration) -> bool:
    """Return whether a leader can stay leader because a majority is still responding (dissertation §6.2).

    ``heard`` holds the leader and every server that responded within the last election timeout.
    """
    return is_quorum(heard, configuration)


def vote_after_lost_quorum(voted_for: int) -> int:
    """Return a leader's vote after CheckQuorum makes it step down (§5.2, dissertation §6.2).

    Its term doesn't change, so it keeps the vote it cast for itself.
    """
    return voted_for


def may_take_over(match_index: int, last_index: int) -> bool:
    """Return whether a server has all the leader's entries, so it can take over (dissertation §3.10)."""
    return match_index >= last_index


def may_start_election(server: Server, configuration: Configuration) -> bool:
    """Return whether a server can start an election (dissertation §4.2.2).

    Learners receive the log but can't vote, so they can't start elections. A removed server can
    still start them until its removal is committed, because the cluster may need it until then.
    """
    if configuration.has_vote(server.id):
        return True
    changes = server.log.configurations
    is_pending = bool(changes) and changes[-1][0] > server.commit_index
    return is_pending and server.id not in configuration.learners


# Membership changes (§6; dissertation §4)


def may_change_members(log: Log, commit_index: int, current_term: int) -> bool:
    """Return whether a leader can append a membership change.

    The previous change must be committed (dissertation §4.1). The leader must also have committed
    an entry from its own term, or two leaders could commit different changes. That second condition
    isn't in the dissertation, only in its errata.
    """
    changes = log.configurations
    is_pending = bool(changes) and changes[-1][0] > commit_index
    return not is_pending and log.term_at(commit_index) == current_term


def next_configuration(current: Configuration, voters: tuple[int, ...]) -> Configuration:
    """Return the next configuration in a membership change that ends with ``voters`` as the voters.

    If only one server joins or leaves, every old majority overlaps every new one, so the leader can
    switch directly (dissertation §4.1). Otherwise, the next configuration needs majorities of both
    the old and the new members (joint consensus, §6). Once that's committed, the leader switches to
    just the new members.
    """
    if current.outgoing:
        return Configuration(current.voters)
    if len({*current.voters} ^ {*voters}) <= 1:
        return Configuration(voters)
    return Configuration(voters, current.voters)


def has_caught_up(match_index: int, until: int, duration: int, timeout: int) -> bool:
    """Return whether a new server has enough of the log to be made a voter (dissertation §4.2.1).

    The leader sends its log to the new server in rounds. The last round must be complete, meaning
    the server has every entry up to ``until``. That round must also take less than an election
    timeout, because a slow voter would delay commits. ``duration`` and ``timeout`` are measured in
    heartbeat intervals.
    """
    return match_index >= until and duration < timeout


# Reads that are not stored in the log (dissertation §6.4)


def read_index(log: Log, commit_index: int, current_term: int) -> int:
    """Return the index of the entry a leader must apply before answering a read.

    Usually that's the last committed entry. But a new leader doesn't know which entries are
    committed until it commits one from its own term. Until then, it uses the last entry in its log.
    """
    return commit_index if log.term_at(commit_index) == current_term else log.last_index


def read_is_ready(index: int, commit_index: int, last_applied: int) -> bool:  # noqa: ARG001 - used by a variant
    """Return whether the state machine is recent enough for a read whose read index is ``index``.

    A committed entry doesn't affect a read's result until the server has applied it.
    """
    return index <= last_applied


def confirmed_round(confirmed: Mapping[int, int], configuration: Configuration) -> int:
    """Return the number of the last round of heartbeats that a majority has acknowledged.

    That round proves the leader was still the leader when the round began, so it can answer any
    reads that arrived before then.
    """
    return quorum_index(confirmed, configuration) or 0


def lease_is_valid(beats: int, lease_until: int) -> bool:
    """Return whether the leader's lease is still valid according to its own clock (dissertation §6.4.1).

    No other server can become leader during the lease, so the leader can answer reads without
    asking the others.
    """
    return beats < lease_until


# Client sessions (dissertation §6.3)


def session_id(index: int, client: int) -> int:  # noqa: ARG001 - used by a variant
    """Return the ID for a new client session: the index of the entry that registers the client.

    Every registration has its own index. So if an old registration arrives again, it starts a new
    session, and the expired one stays invalid.
    """
    return index
