"""Find the causes of elections, votes, rejected votes and new terms (§5.1, §5.2, §5.4.1)."""

from collections.abc import Iterator

from raftviz.core.explain.causes.cause_lookup import Cause, CauseLookup, ExplanationValues
from raftviz.core.reason_words.table import words_for
from raftviz.core.sim.events import Acted, Delivered
from raftviz.core.sim.fault_reasons import APPOINTED
from raftviz.core.sim.host import Host
from raftviz.core.sim.quorum_counts import Counted
from raftviz.raft import reasons as why
from raftviz.raft.messages import RequestVoteResponse
from raftviz.raft.sentences import say
from raftviz.raft.server import role_name
from raftviz.system.plurals import counted

_LOST_SHOWN = 3
"""The maximum number of lost messages that the explanation of an election lists."""


def step_down(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """If a server stepped down, find the event in which another server moved to the higher term."""
    other = values.other
    if other > 0:
        moved = lookup.last_change("term", other, lookup.position_after_cause)
        yield lookup.cause(moved, "{other} moved to <term> {term}", other=other, term=values.term)


def start_election(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find out why the server received no heartbeat, and why it did not win its last election."""
    me, before = values.me, lookup.record.before
    if isinstance(lookup.record.event, Acted) or not isinstance(before, Host):
        return
    set_at = lookup.record.cause
    leader = before.server.leader_id
    if leader:
        yield from lookup.stop_of(leader, ", the leader,")
        lost = list(lookup.lost_between(leader, me, set_at))
        for event in reversed(lost[:_LOST_SHOWN]):
            yield lookup.cause(event, "a message from the leader {leader} was lost", leader=leader)
    term = before.server.current_term
    facts = lookup.past.facts
    for voter in lookup.past.history.servers_at(lookup.past.branch, lookup.number):
        fact = facts.last(("refused", me, voter), lookup.number)
        if fact is not None and fact[1] == term:
            yield lookup.cause(
                fact[0],
                "{voter} did not vote for {me}[ in <term> {term}]",
                voter=voter,
                me=me,
                term=term,
            )


def count_votes(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """For each vote, find the event in which the candidate received the vote."""
    me, term = values.me, values.term
    began = lookup.last_change("role", me, lookup.number) if lookup.number else -1
    if (quorum := lookup.count(Counted.VOTES)) is None:
        return
    votes = sorted((_vote(lookup, me, voter, began), voter) for voter in quorum.agreed)
    needed, in_raft = lookup.needed_texts(quorum)
    template = "{count} so far"
    if needed:
        template += "; {me} needs {needed}"
    if in_raft:
        template += "; in Raft, it would need {in_raft}"
    for count, (event, voter) in enumerate(votes, 1):
        who = "itself" if voter == me else lookup.naming.mention(me)
        received = lookup.say(
            template, count=counted(count, "vote"), me=me, needed=needed, in_raft=in_raft
        )
        voted_in = term if voter == me else _term_of_response(lookup, event) or term
        words = lookup.say(
            "{voter} voted for {who}[ in <term> {voted_in}] ({received})",
            voter=voter,
            who=who,
            voted_in=voted_in,
            received=received,
        )
        # A bug can count a repeated response as the vote of another server.
        arrived = lookup.event_at(event)
        is_doubtful = values.is_reworded or values.exception
        if (
            is_doubtful
            and isinstance(arrived, Delivered)
            and voter not in (me, arrived.flight.source)
        ):
            words = lookup.say(
                "{me} counted a response of {source} ({received})",
                me=who,
                source=arrived.flight.source,
                received=received,
            )
        yield Cause(lookup.this_or_cause(event), words)


def _term_of_response(lookup: CauseLookup, event: int) -> int:
    """Return the term of the vote that arrived in an event, or 0 if no vote arrived.

    Because of a bug, a candidate can count a vote from an earlier term.
    """
    arrived = lookup.event_at(event)
    message = arrived.flight.message if isinstance(arrived, Delivered) else None
    return message.term if isinstance(message, RequestVoteResponse) else 0


def _vote(lookup: CauseLookup, candidate: int, voter: int, began: int) -> int:
    """Return the event in which the candidate received the vote of ``voter``.

    ``began`` is the event that started the election.
    """
    fact = lookup.past.facts.last(("granted", candidate, voter), lookup.position_after)
    return lookup.number if fact is None or fact[0] < began else fact[0]


def refuse_stale_term(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """If a server rejected an old term, find the event in which the server moved to its new term."""
    if values.exception:  # a changed rule has rejected a term that is not old
        return
    me = values.me
    moved = lookup.last_change("term", me, lookup.number)
    yield lookup.cause(moved, "{me} had moved to <term> {term}", me=me, term=values.term)


def refuse_voted(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the event in which the server voted for another candidate."""
    me, other = values.me, values.voted_for
    whom = "itself" if other == me else lookup.naming.mention(other)
    # Because of a bug, a server can still have its vote from an earlier term.
    when = "" if values.fact or values.is_reworded else say("[ in <term> {term}]", term=values.term)
    yield lookup.cause(
        lookup.last_change("vote", me, lookup.number),
        "{me} had voted for {whom}{when}",
        me=me,
        whom=whom,
        when=when,
    )


def refuse_log_behind(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the event that added the last entry to the voter's log."""
    yield lookup.appended(values.me, values.last_index, lookup.number)


def leads_term(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the event that made a server the leader of its term."""
    leader = values.leader or values.me
    if leader == values.me and lookup.record.has(why.STAY_LEADER):
        return  # No earlier event has made it the leader of this term.
    before = lookup.position_after_cause if leader != values.me else lookup.number
    event = lookup.leader_since(leader, before)
    event = max(event, lookup.last_change("term", leader, before)) if event >= 0 else event
    template = "{me} won the election[ of <term> {term}]"
    for reason in why.STAY_LEADER, APPOINTED:
        if 0 <= event < lookup.number and lookup.past.branch[event].has(reason):
            template = words_for(reason).past
    yield lookup.cause(event, template, me=leader, term=values.term)


def knows_leader(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the event in which a server learned who the leader is."""
    me, leader = values.me, values.leader
    if leader:
        heard = lookup.last_change("follows", me, lookup.number)
        yield lookup.cause(
            heard, "{me} had received a message from the leader {leader}", me=me, leader=leader
        )


def role_lost(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the event in which the server got its current role.

    Because of this role, the server ignores a response or a timeout.
    """
    me, before = values.me, lookup.record.before
    role = role_name(before.server) if isinstance(before, Host) else "follower"
    article = "the" if role == "leader" else "a"
    yield lookup.cause(
        lookup.last_change("role", me, lookup.number),
        "{me} had become {article} {role}",
        me=me,
        article=article,
        role=role,
    )


MAKERS = {
    why.STEP_DOWN: step_down,
    why.START_ELECTION: start_election,
    why.COUNT_VOTE: count_votes,
    why.WIN_ELECTION: count_votes,
    why.REFUSE_VOTE_STALE_TERM: refuse_stale_term,
    why.IGNORE_STALE_RESPONSE: refuse_stale_term,
    why.REJECT_STALE_LEADER: refuse_stale_term,
    why.REFUSE_VOTE_ALREADY_VOTED: refuse_voted,
    why.REFUSE_VOTE_LOG_BEHIND: refuse_log_behind,
    why.FOLLOW_LEADER: leads_term,
    why.REJECT_SECOND_LEADER: leads_term,
    why.SEND_HEARTBEAT: leads_term,
    why.SEND_TO_LEADER: knows_leader,
    why.IGNORE_LATE_VOTE: role_lost,
    why.IGNORE_LATE_ANSWER: role_lost,
    why.FIRED_TOO_LATE: role_lost,
}
"""For each reason why a server did something, the function that finds the earlier events that
caused it.
"""
