"""Find the causes of events of Raft's extensions, such as PreVote and membership changes."""

from collections.abc import Iterator

from raftviz.core.explain.causes.cause_lookup import Cause, CauseLookup, ExplanationValues
from raftviz.core.explain.causes.election_causes import start_election
from raftviz.core.sim.events import Acted
from raftviz.core.sim.host import Host
from raftviz.core.sim.server_settings import settings_of
from raftviz.raft.extensions import reasons as why
from raftviz.raft.reasons import GRANT_VOTE
from raftviz.raft.server import Follower, Leader, Server
from raftviz.raft.state_machine import named_command


def count_pre_votes(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """For each pre-vote, find the event in which the server received the pre-vote."""
    me = values.me
    began = lookup.last_change("role", me, lookup.number)
    for voter in sorted(values.servers("granted") - {me}):
        fact = lookup.past.facts.last(("pre_granted", me, voter), lookup.number)
        event = lookup.number if fact is None or fact[0] < began else fact[0]
        yield lookup.cause(
            lookup.this_or_cause(event),
            "{voter} answered in the pre-vote that it would vote for {me}",
            voter=voter,
            me=me,
        )


def _last_contact(lookup: CauseLookup, follower: Host) -> int:
    """Return the event that set a follower's timer, but skip the late votes that it has granted since."""
    number = follower.timer_cause
    while number >= 0:
        record = lookup.past.branch[number]
        if not record.has(GRANT_VOTE) or not isinstance(record.before, Host):
            break
        number = min(record.before.timer_cause, number - 1)
    return number


def heard_from_leader(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the event in which the server last heard from a leader, or became the leader."""
    me, before = values.me, lookup.record.before
    if not isinstance(before, Host):
        return
    if isinstance(before.server.role, Leader):
        event = lookup.leader_since(me, lookup.number)
        yield lookup.cause(
            event,
            "{me} had become the leader[ of <term> {term}]",
            me=me,
            term=before.server.current_term,
        )
    elif leader := before.server.leader_id:
        yield lookup.cause(
            _last_contact(lookup, before),
            "{me} had received a message from the leader {leader}",
            me=me,
            leader=leader,
        )
    else:
        yield lookup.cause(
            before.timer_cause, "{me} had reset its election timer shortly before this event", me=me
        )


def lose_quorum(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find out why the leader received no responses: servers have stopped, or messages were lost."""
    me, before = values.me, lookup.record.before
    if not isinstance(before, Host) or not isinstance(before.server.role, Leader):
        return
    history = lookup.past.history
    own = settings_of(history.settings, history.network_at(lookup.past.branch, lookup.number), me)
    timeout_us = own.real_us(own.election_timeout_us[0])
    since = lookup.past.branch.count_at(lookup.record.time_us - timeout_us) - 1
    for other in sorted(before.server.role.next_index):
        stopped = list(lookup.stop_of(other))
        if stopped:
            yield from stopped
            continue
        for source, target in ((me, other), (other, me)):
            lost = next(lookup.lost_between(source, target, since), None)
            if lost is not None:
                yield lookup.cause(
                    lost,
                    "a message from {source} to {target} was lost",
                    source=source,
                    target=target,
                )
                break


def transfer(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the event in which the leader started to transfer the leadership."""
    yield from _transfer_by(lookup, values.me)


def _transfer_by(lookup: CauseLookup, leader: int) -> Iterator[Cause]:
    started = lookup.last_change("transfer", leader, lookup.number)
    if started >= 0:
        yield lookup.cause(started, "{leader} started to transfer the leadership", leader=leader)


def take_over(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the event in which the old leader started to transfer the leadership to this server."""
    yield from _transfer_by(lookup, values.other)


def previous_configuration(lookup: CauseLookup, values: ExplanationValues) -> Iterator[Cause]:
    """Find the event that appended the previous configuration, which had to be committed first."""
    before = lookup.record.before
    if isinstance(lookup.record.event, Acted) or not isinstance(before, Host):
        return
    if changes := before.server.log.configurations:
        yield lookup.appended(values.me, changes[-1][0], lookup.number)


def answer_reads(lookup: CauseLookup, _: ExplanationValues) -> Iterator[Cause]:
    """Find the requests of the clients whose reads the server answers."""
    before, after = lookup.record.before, lookup.record.after
    if not isinstance(before, Host) or not isinstance(after, Host):
        return
    left = set(_pending_reads(after.server))
    for client, serial, text in _pending_reads(before.server):
        if (client, serial, text) not in left:
            asked = lookup.past.facts.first_reaching(("asked", client), serial, 0, lookup.number)
            if asked is not None:
                yield lookup.cause(
                    asked, "{client} sent {command}", client=client, command=named_command(text)
                )


def _pending_reads(server: Server) -> Iterator[tuple[int, int, str]]:
    """Yield the client, the serial number and the text of each read that a server will answer."""
    role = server.role
    if isinstance(role, Leader):
        commands = [read.command for read in role.tasks.reads]
    else:
        commands = [read.command for read in role.reads] if isinstance(role, Follower) else []
    for command in commands:
        yield command.client, command.serial, command.text


MAKERS = {
    why.ASK_PRE_VOTES: start_election,
    why.COUNT_PRE_VOTE: count_pre_votes,
    why.IGNORE_VOTE_REQUEST: heard_from_leader,
    why.REFUSE_PRE_VOTE_LEADER: heard_from_leader,
    why.LOSE_QUORUM: lose_quorum,
    why.ASK_SUCCESSOR: transfer,
    why.HOLD_COMMAND: transfer,
    why.TRANSFER_FAILED: transfer,
    why.TAKE_OVER: take_over,
    why.APPEND_CONFIGURATION: previous_configuration,
    why.LEAVE_CLUSTER: previous_configuration,
    why.ANSWER_READS: answer_reads,
}
"""For each reason why a server did something, the function that finds the earlier events that
caused it.
"""
