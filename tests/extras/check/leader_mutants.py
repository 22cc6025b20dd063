"""Programs with one mistake as a candidate or leader, or in a restart, by the situation that they fail."""

import attrs

from raftviz.raft.cluster import Options
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    ClientRequest,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.raft.rules import RULES
from raftviz.raft.server import Candidate, Follower, Leader
from raftviz.raft.transition import HEARTBEAT, KEEP, SAME
from tests.extras.check.behaviors import program_with


def _keeping_role(turn):
    term = turn.message.term
    return attrs.evolve(turn.with_server(current_term=term).ignored(), timer=KEEP)


def _keeps_votes(turn):
    if not (turn.campaigns and turn.times_out):
        return None
    return turn.ending_with(role=Candidate(turn.server.role.granted))


def _counts_votes_as_follower(turn):
    if turn.gets_stale(RequestVoteResponse) and isinstance(turn.server.role, Follower):
        candidate = turn.with_server(role=Candidate(frozenset({turn.server.id, 2})))
        return candidate.with_message(term=turn.server.current_term).usual()
    return None


def _stays_candidate(turn):
    if turn.campaigns and turn.gets_heartbeat() and turn.message.term == turn.server.current_term:
        return turn.responding(AppendEntriesResponse(turn.message.term, success=True))
    return None


def _wins(turn):
    return turn.campaigns and isinstance(turn.usual().server.role, Leader)


def _without_entries(_, message):
    is_request = isinstance(message, AppendEntriesRequest)
    return attrs.evolve(message, entries=()) if is_request else message


def _without_commit_index(_, message):
    is_request = isinstance(message, AppendEntriesRequest)
    return attrs.evolve(message, leader_commit=0) if is_request else message


def _is_rejection(turn):
    return (
        turn.leads
        and turn.gets(AppendEntriesResponse)
        and not turn.message.success
        and not turn.gets_higher(AppendEntriesResponse)
    )


def _decrements_for_each_rejection(turn):
    if not _is_rejection(turn):
        return None
    role, follower = turn.server.role, turn.happened.sender
    next_index = {**role.next_index, follower: role.next_index[follower] - 1}
    return turn.with_server(role=attrs.evolve(role, next_index=next_index)).ignored()


def _commits_in_order(log, replicated, term, known):
    """Stop at the first entry of an earlier term."""
    return (
        RULES.leader_commit_index(log, replicated, term, known)
        if log.term_at(known + 1) == term
        else known
    )


def _times_out_as_leader(turn):
    """The leader's otherwise unused field ``voted_for`` counts its heartbeats."""
    if not (turn.leads and turn.times_out):
        return None
    if turn.server.voted_for < 12:
        return turn.ending_with(voted_for=max(turn.server.voted_for, 5) + 1)
    return turn.with_server(role=Follower()).usual()


def _stops_timer_for_good(turn):
    """A vote for a server that does not exist marks a former leader."""
    if turn.leads and turn.gets_higher(AppendEntriesRequest):
        return turn.ending_with(voted_for=9)
    return turn.times_out and turn.server.voted_for == 9 and turn.ignored()


def _keeps_match_index(turn):
    """In its second term as the leader, the server still counts what S1 confirmed in the first."""
    if not (_wins(turn) and turn.server.log.last_term > 4):
        return None
    role = turn.usual().server.role
    return turn.ending_with(role=attrs.evolve(role, match_index={**role.match_index, 1: 3}))


def _silent_in_second_term(turn):
    """In the situations, a second term as the leader is term 7. The dialect is learned in higher terms."""
    wins = turn.campaigns and not turn.times_out
    return turn.server.current_term == 7 and (wins or turn.leads) and turn.usual(messages=())


MUTANTS = {
    "timer-after-campaign": attrs.evolve(
        program_with(timer_for_election=lambda: HEARTBEAT), heartbeat_s=0.02
    ),
    "next-election": program_with(timer_for_election=lambda: KEEP),
    "same-timeout-everywhere": attrs.evolve(
        program_with(timer_for_election=lambda: SAME), timeouts_s=(0.2, 0.2)
    ),
    "last-term-in-vote-request": program_with(
        lambda t: (
            t.times_out
            and not t.leads
            and t.sending(
                lambda _, request: attrs.evolve(request, last_log_term=t.server.current_term)
            )
        )
    ),
    "win-with-majority": program_with(quorum=lambda voters, _: len(voters) > 3),
    "win-with-minority": program_with(quorum=lambda voters, _: len(voters) > 1),
    "refusals-are-no-votes": program_with(
        lambda t: t.gets(RequestVoteResponse) and t.with_message(vote_granted=True).usual()
    ),
    "votes-of-two-terms": program_with(_keeps_votes),
    "votes-after-stepping-down": program_with(_counts_votes_as_follower),
    "higher-term-in-vote-response": program_with(
        lambda t: t.gets_higher(RequestVoteResponse) and t.ignored()
    ),
    "vote-after-higher-term-in-response": program_with(
        lambda t: t.gets_higher(RequestVoteResponse) and t.ending_with(voted_for=t.server.voted_for)
    ),
    "candidate-follows-leader": program_with(
        lambda t: (
            t.campaigns
            and t.gets(AppendEntriesRequest)
            and t.message.term == t.server.current_term
            and t.responding(AppendEntriesResponse(t.message.term, success=False))
        )
    ),
    "candidate-stays-follower": program_with(_stays_candidate),
    "heartbeats": program_with(heartbeat_to=lambda _, others: others[:-1]),
    "heartbeats-in-time": attrs.evolve(program_with(), heartbeat_s=0.4),
    "first-heartbeat-in-second-term": program_with(_silent_in_second_term),
    "heartbeats-in-second-term": program_with(
        lambda t: t.leads and t.times_out and t.server.current_term > 6 and t.usual(messages=())
    ),
    "leader-has-no-timeout": program_with(_times_out_as_leader),
    "higher-term-in-response": program_with(
        lambda t: t.gets_higher(AppendEntriesResponse) and t.ignored()
    ),
    "leader-keeps-role-in-response": program_with(
        lambda t: t.leads and t.gets_higher(AppendEntriesResponse) and _keeping_role(t)
    ),
    "leader-keeps-role-in-vote-request": program_with(
        lambda t: t.leads and t.gets_higher(RequestVoteRequest) and _keeping_role(t)
    ),
    "higher-term-in-response-to-entries": program_with(
        lambda t: (
            t.gets_higher(AppendEntriesResponse)
            and t.server.log.last_term == t.server.current_term
            and t.ignored()
        )
    ),
    "vote-after-higher-term-in-rejection": program_with(
        lambda t: (
            t.gets_higher(AppendEntriesResponse)
            and t.ending_with(current_term=t.server.current_term)
        )
    ),
    "leader-keeps-role-in-rejection": program_with(
        lambda t: (
            t.leads
            and t.gets_higher(AppendEntriesRequest)
            and t.message.prev_log_index > t.server.log.last_index
            and _keeping_role(t)
        )
    ),
    "leader-keeps-role-in-heartbeat": program_with(
        lambda t: t.leads and t.gets_higher(AppendEntriesRequest) and _keeping_role(t)
    ),
    "leader-follows-new-leader": program_with(
        lambda t: (
            t.leads
            and t.gets(AppendEntriesRequest)
            and t.responding(AppendEntriesResponse(t.server.current_term, success=False))
        )
    ),
    "former-leader-times-out": program_with(_stops_timer_for_good),
    "send-command": program_with(lambda t: t.sending(_without_entries)),
    "repair-short-log": program_with(lambda t: _is_rejection(t) and t.ignored()),
    "repair-empty-log": program_with(back_off=lambda *values: max(2, RULES.back_off(*values))),
    "repair-long-conflict": program_with(options=Options(no_op=False, skip_terms=False)),
    "late-rejections": program_with(_decrements_for_each_rejection),
    "commit-with-majority": program_with(
        replicated_index=lambda leader, _: min(leader.match_index.values())
    ),
    "commit-after-earlier-term": program_with(leader_commit_index=_commits_in_order),
    "announce-commit": program_with(lambda t: t.sending(_without_commit_index)),
    "leader-applies": program_with(
        lambda t: (
            t.leads
            and attrs.evolve(
                t.usual(), server=attrs.evolve(t.usual().server, last_applied=t.server.last_applied)
            )
        )
    ),
    "leader-applies-in-order": program_with(lambda t: _wins(t) and t.ending_with(last_applied=0)),
    "commit-with-minority": program_with(
        replicated_index=lambda leader, _: sorted(leader.match_index.values())[-2]
    ),
    "rejections-are-no-copies": program_with(
        lambda t: (
            _is_rejection(t)
            and t.with_message(success=True, match_index=t.server.log.last_index).usual()
        )
    ),
    "match-index-of-earlier-term": program_with(_keeps_match_index),
    "replaced-entry-survives": program_with(
        lambda t: (
            t.gets(AppendEntriesRequest)
            and t.message.term == t.server.current_term
            and t.usual().server.log.last_index == t.server.log.last_index
            and t.usual(persist=None)
        )
    ),
    "own-entries-survive": program_with(
        lambda t: t.leads and t.gets(ClientRequest) and t.usual(persist=t.server.persistent)
    ),
    "commit-index-after-restart": program_with(
        lambda t: (
            t.times_out
            and not t.server.commit_index
            and t.with_server(commit_index=t.server.log.last_index).ending_with(
                last_applied=t.server.log.last_index
            )
        )
    ),
}
