"""Decide whether it is certain that a server cannot win.

This module does not search. It assumes the best for the server: each message in flight arrives, and each voter
changes its answer if a crash, a leader or a changed rule could cause this. So “may” often means “is not known”.
"""

from collections.abc import Iterator

from raftviz.core.analysis.clusters import pending_messages
from raftviz.core.analysis.election_rules import ElectionRules
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host, servers_with_lost_data
from raftviz.core.sim.moment_counts import hides_rules
from raftviz.core.sim.server_cluster import replaced_rules
from raftviz.raft.log import Log
from raftviz.raft.messages import (
    AppendEntriesRequest,
    InstallSnapshotRequest,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.raft.rules import first_conflict, log_is_up_to_date
from raftviz.raft.server import Candidate, Leader, Server

_RULES_OF_FINAL_VOTES = frozenset({
    "may_vote", "binding_vote", "vote_in_term", "election_term", "add_vote", "has_won", "accepts_term",
    "vote_after_lost_quorum", "term_after_stale_response", "must_persist", "first_write", "recovered",
})  # fmt: skip
"""By these rules, a vote is given once, survives a crash, and counts once in its own term. No refusal counts."""

_RULES_OF_NEWER_LOGS = frozenset({
    "last_log", "log_is_up_to_date", "accepts_leader", "steps_down", "entry_term", "entries_match",
    "merge_entries", "log_with_new_leader", "compaction_index", "retains_suffix", "needs_snapshot",
    "kept_at_conflict",
})  # fmt: skip
"""By these rules, a voter with a newer log refuses until a leader of its term or a later one replaces entries."""

_LeaderRequest = AppendEntriesRequest | InstallSnapshotRequest


def may_predict_defeat(moment: Moment) -> bool:
    """Return whether a candidate with too few willing voters is known to lose.

    The answer is the same for all hidden bugs, so it reveals none. A user's function can decide anything.
    """
    if hides_rules(moment) or moment.history.own_rules:
        return False
    return _follows(moment, _RULES_OF_FINAL_VOTES)


def _follows(moment: Moment, rules: frozenset[str]) -> bool:
    return replaced_rules(moment.variants).isdisjoint(rules)


# The term of a candidate


def votes_in_flight(moment: Moment, candidate: Server) -> set[int]:
    """Return the voters whose votes can still arrive. They count even if these voters have crashed."""
    vote = RequestVoteResponse(candidate.current_term, vote_granted=True)
    return {
        source
        for source, target, message, _ in pending_messages(moment.state)
        if target == candidate.id and message == vote
    }


def possible_voters(moment: Moment, candidate: Server, asked: set[int] | None = None) -> set[int]:
    """Return the servers whose votes a candidate has, or may still get in its term.

    Its further requests reach only the ``asked`` servers, or by default all servers.
    """
    if not isinstance(candidate.role, Candidate):
        return set()
    hosts = moment.state.hosts
    reached = {*(hosts if asked is None else asked)} | {
        target
        for source, target, message, _ in pending_messages(moment.state)
        if source == candidate.id and isinstance(message, RequestVoteRequest)
    }
    willing = (voter for voter in reached if _may_grant(moment, hosts[voter], candidate))
    return {*candidate.role.tally, *votes_in_flight(moment, candidate), *willing}


def may_win_term(moment: Moment, server: Server, asked: set[int] | None = None) -> bool:
    """Return whether a server is a candidate with enough ``possible_voters``."""
    voters = possible_voters(moment, server, asked)
    return bool(voters) and ElectionRules.at(moment).can_win(server, voters)


def _may_grant(moment: Moment, voter: Host, candidate: Server) -> bool:
    """Judge the term and the vote by the disk, because a crash takes back what is not saved."""
    disk, term, log = voter.disk.durable, candidate.current_term, candidate.log
    has_other_vote = disk.current_term == term and disk.voted_for not in (0, candidate.id)
    if disk.current_term > term or has_other_vote:
        return False
    return not _follows(moment, _RULES_OF_NEWER_LOGS) or any(
        log_is_up_to_date(own, log.last_index, log.last_term)
        or _may_be_replaced(moment, own, disk.current_term, candidate)
        for own in _logs_of(voter)
    )


def _logs_of(host: Host) -> list[Log]:
    """Return the log of a server, and those that it can have after a crash."""
    saved = host.disk.durable, *(write.persistent for write in host.disk.writes)
    return [host.server.log, *(disk.log for disk in saved if disk.log is not host.server.log)]


def _may_be_replaced(moment: Moment, log: Log, voter_term: int, candidate: Server) -> bool:
    """Return whether a leader may delete entries from the log of a voter, before the candidate's term is decided."""
    hosts, last_term = moment.state.hosts.values(), candidate.current_term
    if not (moment.network.breaks_rules or servers_with_lost_data(hosts)):
        last_term -= 1  # Another leader of the candidate's own term would be its defeat.
    if voter_term > last_term:
        return False
    requests = (request for _, request in _leader_requests(moment) if request.term <= last_term)
    return any(_conflicts(request, log) for request in requests) or any(
        _may_lead_without(host, log, voter_term, candidate)
        for host in hosts
        if host.id != candidate.id and host.disk.durable.current_term <= last_term
    )


def _may_lead_without(rival: Host, log: Log, voter_term: int, candidate: Server) -> bool:
    """Return whether a rival may lead a voter without the entries that make its ``log`` newer than the candidate's.

    In a new election, the servers that refuse the candidate also refuse each rival whose log is no newer.
    """
    server = rival.server
    has_votes = isinstance(server.role, Leader | Candidate) and server.current_term >= voter_term
    for own in _logs_of(rival):
        common = own.last_common_index(log)
        is_newer = not log_is_up_to_date(own, candidate.log.last_index, candidate.log.last_term)
        if is_newer:
            may_lead = common < own.last_index
        else:
            may_lead = has_votes or own.configuration != candidate.log.configuration
        if may_lead and common < log.last_index:
            return True
    return False


# Later terms


def may_gain_by_messages(moment: Moment, server: int) -> bool:
    """Return whether a message in flight may give a server entries, or delete those of one of its voters."""
    hosts = moment.state.hosts
    for target, request in _leader_requests(moment):
        if not _follows(moment, _RULES_OF_NEWER_LOGS):
            return True
        log = hosts[target].server.log
        helps = _last_index(request) > log.last_index and target == server
        is_accepted = request.term >= hosts[target].server.current_term
        if is_accepted and (helps or _conflicts(request, log)):
            return True
    # A response can let a leader append its next configuration, in which it needs other votes.
    own = hosts[server].server
    has_members = isinstance(own.role, Leader) and bool(own.log.configurations)
    return has_members and any(to == server for _, to, _, _ in pending_messages(moment.state))


def may_win_anyway(moment: Moment, server: int, asked: set[int] | None = None) -> bool:
    """Return whether a server may win next, although a new election with the current logs would fail."""
    return (
        not may_predict_defeat(moment)
        or may_win_term(moment, moment.state.hosts[server].server, asked)
        or may_gain_by_messages(moment, server)
    )


def _leader_requests(moment: Moment) -> Iterator[tuple[int, _LeaderRequest]]:
    for _, target, message, _ in pending_messages(moment.state):
        if isinstance(message, _LeaderRequest):
            yield target, message


def _last_index(request: _LeaderRequest) -> int:
    """Return the index of the last entry that a request brings, or 0 for a heartbeat."""
    if isinstance(request, InstallSnapshotRequest):
        return request.last_included_index
    return request.last_new_index if request.entries else 0


def _conflicts(request: _LeaderRequest, log: Log) -> bool:
    """Return whether a request may delete entries from a log."""
    if isinstance(request, AppendEntriesRequest):
        return first_conflict(log, request.entries) is not None
    index, term = request.last_included_index, request.last_included_term
    is_older = not log_is_up_to_date(log, index, term)
    return is_older and index > log.snapshot_index and log.term_at(index) != term
