"""Choose the wording of a reason, and collect the values for its sentence.

The algorithm calls ``explain`` itself if it has all values at hand, and otherwise a function of this module.
Nothing here changes what a server does. To notice a bug, these functions compare a decision with the correct
rule. They never call ``cluster.rules``, because the replay of a decision shows each such call as a step.

The most frequent explanations are cached, so that events share them.
"""

from functools import lru_cache

from msgspec.structs import replace

from raftviz.raft import reasons as why
from raftviz.raft.cluster import Cluster
from raftviz.raft.extensions.reasons import START_AFTER_PRE_VOTES, TAKE_OVER
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import (
    AppendEntriesRequest,
    InstallSnapshotRequest,
    Outgoing,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.raft.quorum import Configuration, is_quorum, majority_text
from raftviz.raft.reasons import EXCEPTION, Because, Explanation, Reason, explain
from raftviz.raft.rules import (
    ChangedRule,
    entries_match,
    log_is_up_to_date,
    may_vote,
    retains_suffix,
)
from raftviz.raft.server import Candidate, Follower, Server

# Elections


def has_written_quorum(cluster: Cluster) -> bool:
    """Return whether a written condition says which votes are enough."""
    return type(cluster.rules.quorum) is ChangedRule


def election_started(
    cluster: Cluster, before: Server, term: int, asked_by: int, *, early: bool, has_pre_votes: bool
) -> Because:
    """Explain what makes a server start an election in ``term``."""
    me = before.id
    if asked_by:
        return explain(TAKE_OVER, me, term=term, other=asked_by)
    if has_pre_votes:
        return explain(START_AFTER_PRE_VOTES, me, term=term, exception=has_written_quorum(cluster))
    return timed_out(why.START_ELECTION, before, term, early=early)


def timed_out(reason: Reason, before: Server, term: int, *, early: bool) -> Because:
    """Explain an election timeout. A follower has waited for a heartbeat, and a candidate for a winner."""
    (because,) = explain(reason, before.id, term=term, exception=early)
    is_retry = not early and not isinstance(before.role, Follower)
    return (because.with_wording("retry") if is_retry else because,)


def vote_request_handled(reason: Reason, server: Server, request: RequestVoteRequest) -> Because:
    """Explain why a server grants or refuses its vote."""
    me, other, term, log = server.id, request.candidate_id, server.current_term, server.log
    if reason is why.REFUSE_VOTE_STALE_TERM:
        return explain(reason, me, other=other, term=term, their_term=request.term)
    if reason is why.REFUSE_VOTE_ALREADY_VOTED:
        return explain(reason, me, voted_for=server.voted_for, term=term)
    is_up_to_date = log_is_up_to_date(log, request.last_log_index, request.last_log_term)
    if reason is why.REFUSE_VOTE_LOG_BEHIND:
        if is_up_to_date:
            return explain(why.REFUSE_VOTE_GOOD_LOG, me, other=other)
        mine = {"last_index": log.last_index, "last_term": log.last_term}
        theirs = {"their_index": request.last_log_index, "their_term": request.last_log_term}
        return explain(reason, me, other=other, **mine, **theirs)
    (granted,) = explain(reason, me, other=other, term=term, exception=not is_up_to_date)
    return (granted if may_vote(server.voted_for, other) else granted.marked("fact"),)


def vote_counted(
    reason: Reason,
    cluster: Cluster,
    server: Server,
    before: Candidate,
    voter: int,
    response: RequestVoteResponse,
) -> Because:
    """Explain which votes a candidate has now. ``before`` is its role before it counted this vote."""
    assert isinstance(server.role, Candidate)
    role, configuration = server.role, cluster.configuration_of(server)
    is_old = response.term < server.current_term
    wins_too_early = reason is why.WIN_ELECTION and not is_quorum(role.tally, configuration)
    needed = "" if has_written_quorum(cluster) else majority_text(configuration)
    (because,) = explain(
        reason,
        server.id,
        exception=is_old or role.tally != before.tally | {voter} or wins_too_early,
        other=voter,
        term=server.current_term,
        granted=configuration.voters_among(role.granted),
        majority=int(needed) if needed.isdecimal() else needed,
        **({"their_term": response.term} if is_old else {}),
    )
    if reason is why.COUNT_VOTE and voter in before.tally - before.granted and not is_old:
        because = because.with_wording("plain")  # It only looks like a repeated vote.
    padding = tuple([pair for pair in role.padding if configuration.has_vote(pair[0])])
    return (replace(because, padding=padding),)


def won_without_new_vote(cluster: Cluster, server: Server, role: Candidate) -> Because:
    """Explain that the votes which a candidate already has make it the leader."""
    is_early = not is_quorum(role.tally, cluster.configuration_of(server))
    term, granted = server.current_term, role.granted
    (because,) = explain(
        why.WIN_ELECTION, server.id, exception=is_early, term=term, granted=granted
    )
    return (replace(because, padding=role.padding),)


# Followers


@lru_cache(maxsize=4096)
def heartbeat_received(me: int, leader: int, term: int) -> Because:
    """Explain a request that only resets the election timer."""
    return explain(why.HEAR_HEARTBEAT, me, leader=leader, term=term)


def leader_rejected(
    reason: Reason, server: Server, request: AppendEntriesRequest | InstallSnapshotRequest
) -> Because:
    """Explain why a server does not follow the sender of a request."""
    term = server.current_term
    is_wrong = reason is why.REJECT_STALE_LEADER and request.term >= term
    terms = {"term": term, "their_term": request.term}
    return explain(reason, server.id, exception=is_wrong, other=request.leader_id, **terms)


def entries_rejected(server: Server, request: AppendEntriesRequest) -> Because:
    """Explain whether the entry before the new entries is missing or different."""
    me, leader, index, log = server.id, request.leader_id, request.prev_log_index, server.log
    if (term := log.term_at(index)) is None:
        last = log.last_index
        return explain(why.REJECT_MISSING, me, leader=leader, index=index, last_index=last)
    terms = {"my_term": term, "their_term": request.prev_log_term}
    matches = term == request.prev_log_term
    return explain(why.REJECT_MISMATCH, me, exception=matches, leader=leader, index=index, **terms)


def log_changed(
    cluster: Cluster, server: Server, old: Log, request: AppendEntriesRequest, conflict: int | None
) -> Because:
    """Explain how a request has changed the log of a follower, which was ``old`` before."""
    me, leader, last = server.id, request.leader_id, request.last_new_index
    is_as_long = server.log.last_index == old.last_index
    if is_as_long and server.log == old:  # A bug can delete entries, and append them again.
        return ()
    if conflict is not None:
        values: dict[str, object] = {"leader": leader, "index": last, "conflict": conflict}
        if old.configurations and old.configurations[-1][0] >= conflict:
            values["members"] = cluster.configuration_of(server).text
        return explain(why.REPLACE_ENTRIES, me, **values)
    first = (old.last_common_index(server.log) if is_as_long else old.last_index) + 1
    if (end := server.log.last_index + 1) < first:
        return explain(why.DELETE_ENTRIES, me, leader=leader, index=end)
    values = {"me": me, "leader": leader, "index": last, "first": first}
    if not entries_match(old, request.prev_log_index, request.prev_log_term):
        values |= EXCEPTION
    return (Explanation(why.STORE_ENTRIES, values),)  # very frequent, and faster than explain


def entries_given_up(server: Server, old: Log, leader: int) -> Because:
    """Explain it if a server has deleted entries of the log ``old`` because ``leader`` is a new leader."""
    if server.log is old:
        return ()
    index, leads = server.log.last_index + 1, leader == server.id
    return explain(why.DELETE_ENTRIES, server.id, leader=leader, index=index, exception=leads)


# Leaders


@lru_cache(maxsize=256)
def heartbeats_sent(me: int, term: int) -> Because:
    """Explain the regular heartbeats of a leader."""
    return explain(why.SEND_HEARTBEAT, me, term=term)


def command_appended(me: int, entry: Entry, followers: tuple[int, ...], sent: Outgoing) -> Because:
    """Explain a new entry. It waits if no follower has responded to its last request."""
    waits = followers and not sent
    return explain(why.LEADER_APPENDS, me, index=entry.index, term=entry.term, exception=waits)


def command_batched(cluster: Cluster, me: int, entry: Entry) -> Because:
    """Explain a new entry that waits for more commands."""
    return explain(why.GATHER, me, index=entry.index, term=entry.term, batch=cluster.options.batch)


@lru_cache(maxsize=4096)
def nothing_learned(me: int, follower: int) -> Because:
    """Explain a response that changes nothing."""
    return explain(why.NOTHING_NEW, me, other=follower)


def rejection_ignored(server: Server, follower: int, *, is_late: bool) -> Because:
    """Explain why a leader does not go back to earlier entries after a rejection."""
    if not is_late:
        return nothing_learned(server.id, follower)
    match = server.as_leader.match_index[follower]
    return explain(why.IGNORE_REJECTION, server.id, other=follower, index=match)


def committed(cluster: Cluster, server: Server, configuration: Configuration) -> Because:
    """Explain which voters store the entry that a leader has just committed."""
    me, index, term = server.id, server.commit_index, server.current_term
    match_index = server.as_leader.match_index
    holders = configuration.voters_among([s for s, match in match_index.items() if match >= index])
    entry_term = server.log.term_at(index) or 0
    if entry_term == term and is_quorum(holders, configuration):
        because = explain(why.LEADER_COMMITS, me, index=index, term=term, holders=holders)
    else:
        values = {"index": index, "term": term, "holders": holders, "entry_term": entry_term}
        because = explain(why.LEADER_COMMITS, me, exception=True, **values)
    if cluster.options.parallel_write and match_index[me] < index:
        because += explain(why.COMMIT_WITHOUT_OWN_COPY, me, index=index)
    return because


def not_committed(cluster: Cluster, server: Server, index: int) -> Because:
    """Explain why a leader does not commit an entry that a majority stores."""
    term, entry_term = server.current_term, server.log.term_at(index) or 0
    is_changed = type(cluster.rules.leader_commit_index) is ChangedRule
    terms = {"term": term, "entry_term": entry_term}
    return explain(why.HOLD_COMMIT, server.id, exception=is_changed, index=index, **terms)


# Disks, state machines and snapshots


@lru_cache(maxsize=256)
def write_completed(me: int) -> Because:
    """Explain the end of a disk write."""
    return explain(why.ALREADY_DURABLE, me)


def applied_late(server: Server, through: int) -> Because:
    """Explain whether a slow state machine has applied all entries up to ``through``."""
    if server.last_applied < through:
        return explain(why.APPLY_LATE, server.id, index=server.last_applied + 1, exception=True)
    return explain(why.APPLY_LATE, server.id, index=server.last_applied)


def compacted(server: Server, index: int) -> Because:
    """Explain a snapshot that replaces the entries up to ``index``."""
    return explain(why.COMPACT, server.id, index=index, exception=index > server.last_applied)


def installation_reason(old: Log, new: Log) -> Reason:
    """Return the reason for a snapshot that has changed a follower's log from ``old`` to ``new``."""
    must_keep = retains_suffix(old, new.snapshot_index, new.snapshot_term)
    return why.INSTALL_AND_DELETE if must_keep and new.last_index < old.last_index else why.INSTALL


def chunk_handled(reason: Reason, me: int, request: InstallSnapshotRequest, offset: int) -> Because:
    """Explain what a follower did with a part of a snapshot."""
    values = {"offset": offset} if reason is why.STORE_CHUNK else {}
    index = request.last_included_index
    return explain(reason, me, leader=request.leader_id, index=index, **values)
