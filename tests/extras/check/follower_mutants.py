"""Programs with one mistake as a voter or follower, by the situation that they fail."""

import attrs

from raftviz.raft.log import Entry
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    ClientRequest,
    RequestVoteRequest,
)
from raftviz.raft.rules import RULES, first_conflict
from raftviz.raft.server import Follower
from raftviz.raft.transition import FOLLOW, KEEP
from tests.extras.check.behaviors import program_with


def _refusal(turn):
    """Refuse a vote, but move to the term of the request."""
    return turn.with_rules(may_vote=lambda *_: False).usual()


def _rejection(turn):
    return turn.with_rules(entries_match=lambda *_: False).usual()


def _keeping_term(turn):
    return turn.ending_with(current_term=turn.server.current_term)


def _echoing_term(turn):
    return turn.sending(lambda _, response: attrs.evolve(response, term=turn.message.term))


def _is_refused(turn):
    return turn.gets(RequestVoteRequest) and not turn.usual().messages[0][1].vote_granted


def _appending(turn):
    log, server = turn.server.log, turn.server
    entry = Entry(log.last_index + 1, server.current_term, turn.message.command)
    return turn.ending_with(log=log.append([entry]))


def _compares(is_up_to_date):
    """Return a rule from a function of the own and the other last term and index."""
    return lambda log, index, term: is_up_to_date((log.last_term, log.last_index), (term, index))


def _overwrites(log, entries):
    merged = RULES.merge_entries(log, entries)
    return merged.append(log.slice(merged.last_index + 1, log.last_index))


def _compares_first_entry_only(log, entries):
    if first_conflict(log, entries[:1]):
        return RULES.merge_entries(log, entries)
    return log.append([entry for entry in entries if entry.index > log.last_index])


def _appends_all(log, entries):
    if first_conflict(log, entries):
        return RULES.merge_entries(log, entries)
    numbered = enumerate(entries, log.last_index + 1)
    return log.append([attrs.evolve(entry, index=index) for index, entry in numbered])


def _truncates_after_heartbeat(turn):
    if turn.gets_heartbeat() and turn.usual().messages[0][1].success:
        return turn.ending_with(log=turn.server.log.truncate_from(turn.message.prev_log_index + 1))
    return None


def _deletes_conflicting_term(turn):
    if not turn.gets(AppendEntriesRequest) or turn.gets_stale(AppendEntriesRequest):
        return None
    log = turn.server.log
    term = log.term_at(turn.message.prev_log_index)
    if term in (None, turn.message.prev_log_term):
        return None
    first = next(entry.index for entry in log if entry.term == term)
    return turn.ending_with(log=log.truncate_from(first), commit_index=0, last_applied=0)


MUTANTS = {
    "vote-for-equal-log": program_with(log_is_up_to_date=_compares(lambda own, other: other > own)),
    "vote-for-longer-log": program_with(
        log_is_up_to_date=_compares(lambda own, other: other[0] > own[0] or other == own)
    ),
    "vote-for-newer-log": program_with(
        log_is_up_to_date=_compares(lambda own, other: other >= own and other[1] >= own[1])
    ),
    "vote-after-failed-election": program_with(
        lambda t: (
            t.gets(RequestVoteRequest)
            and isinstance(t.server.role, Follower)
            and t.server.role.leader_id
            and t.message.last_log_term < t.server.current_term
            and _refusal(t)
        )
    ),
    "vote-in-known-term": program_with(
        lambda t: (
            t.gets(RequestVoteRequest)
            and t.message.term == t.server.current_term
            and not t.server.voted_for
            and _refusal(t)
        )
    ),
    "vote-twice": program_with(may_vote=lambda *_: True),
    "vote-twice-after-first-server": program_with(
        may_vote=lambda vote, candidate: vote in (0, 1, candidate)
    ),
    "vote-twice-after-refusal": program_with(
        lambda t: _is_refused(t) and t.ending_with(voted_for=0)
    ),
    "candidate-votes-and-wins": program_with(
        lambda t: t.times_out and not t.leads and t.ending_with(voted_for=0)
    ),
    "candidate-votes-for-rival": program_with(
        lambda t: (
            t.campaigns
            and t.gets(RequestVoteRequest)
            and t.message.term == t.server.current_term
            and t.with_server(voted_for=0, role=Follower()).usual()
        )
    ),
    "vote-twice-in-known-term": program_with(
        lambda t: (
            t.gets(RequestVoteRequest)
            and not t.gets_higher(RequestVoteRequest)
            and t.ending_with(voted_for=t.server.voted_for)
        )
    ),
    "vote-survives-next-term": program_with(
        lambda t: (
            t.gets_higher(AppendEntriesRequest)
            and t.server.voted_for
            and t.usual(persist=attrs.evolve(t.server.persistent, voted_for=0))
        )
    ),
    "leader-votes-for-rival": program_with(
        lambda t: t.leads and t.with_server(voted_for=0).usual()
    ),
    "vote-again": program_with(may_vote=lambda vote, _: not vote),
    "vote-in-old-term": program_with(
        lambda t: (
            t.gets_stale(RequestVoteRequest) and t.with_message(term=t.server.current_term).usual()
        )
    ),
    "term-in-refusal": program_with(
        lambda t: t.gets_stale(RequestVoteRequest) and _echoing_term(t)
    ),
    "term-from-refused-request": program_with(
        lambda t: not t.leads and _is_refused(t) and _keeping_term(t)
    ),
    "timer-after-vote": program_with(timer_after_vote_request=lambda _: KEEP),
    "election-after-timeout": program_with(
        lambda t: t.times_out and t.server.leader_id and not t.leads and t.ignored()
    ),
    "term-from-heartbeat": program_with(
        lambda t: t.gets_higher(AppendEntriesRequest) and t.server.log and _keeping_term(t)
    ),
    "new-entries": program_with(
        lambda t: t.gets(AppendEntriesRequest) and len(t.message.entries) > 1 and _rejection(t)
    ),
    "entries-of-new-leader": program_with(
        lambda t: (
            t.gets_higher(AppendEntriesRequest)
            and t.server.log
            and t.responding(AppendEntriesResponse(t.server.current_term, success=False))
        )
    ),
    "old-leader-after-vote": program_with(
        lambda t: (
            t.gets_higher(RequestVoteRequest)
            and not t.leads
            and not _is_refused(t)
            and _keeping_term(t)
        )
    ),
    "term-in-rejection": program_with(
        lambda t: t.gets_stale(AppendEntriesRequest) and _echoing_term(t)
    ),
    "gap": program_with(
        lambda t: (
            t.gets(AppendEntriesRequest)
            and t.message.prev_log_index > t.server.log.last_index
            and t.responding(AppendEntriesResponse(t.message.term, success=True))
        )
    ),
    "entries-after-rejection": program_with(_deletes_conflicting_term),
    "conflict": program_with(
        merge_entries=lambda log, new: log.append(
            [entry for entry in new if entry.index > log.last_index]
        )
    ),
    "conflict-with-later-entries": program_with(merge_entries=_overwrites),
    "conflict-after-known-entry": program_with(merge_entries=_compares_first_entry_only),
    "repeated-entries": program_with(merge_entries=_appends_all),
    "late-heartbeat": program_with(_truncates_after_heartbeat),
    "command-to-follower": program_with(
        lambda t: t.gets(ClientRequest) and not t.leads and _appending(t)
    ),
    "command-to-candidate": program_with(
        lambda t: t.gets(ClientRequest) and t.campaigns and _appending(t)
    ),
    "follower-applies": program_with(
        lambda t: t.gets_heartbeat() and t.with_message(leader_commit=0).usual()
    ),
    "late-commit-index": program_with(
        lambda t: (
            t.gets_heartbeat()
            and t.message.leader_commit < t.server.last_applied
            and t.ending_with(
                commit_index=t.message.leader_commit, last_applied=t.message.leader_commit
            )
        )
    ),
    "apply-only-committed": program_with(
        commit_index_from=lambda request, _, known: max(known, request.last_new_index)
    ),
    "timer-after-heartbeat": program_with(
        lambda t: t.gets_heartbeat() and not t.leads and t.usual(timer=KEEP)
    ),
    "timer-after-entries": program_with(
        lambda t: (
            t.gets(AppendEntriesRequest)
            and t.message.entries
            and not t.leads
            and t.usual(timer=KEEP)
        )
    ),
    "timer-after-rejection": program_with(
        lambda t: (
            t.gets(AppendEntriesRequest)
            and not t.leads
            and not t.usual().messages[0][1].success
            and t.usual(timer=KEEP)
        )
    ),
    "timer-after-old-leader": program_with(
        lambda t: t.gets_stale(AppendEntriesRequest) and not t.leads and t.usual(timer=FOLLOW)
    ),
}
