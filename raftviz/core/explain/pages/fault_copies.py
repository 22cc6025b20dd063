"""What has become of the entries and of the clients' requests whose messages a fault has stopped."""

from collections.abc import Iterator

from raftviz.core.explain.causes.fates import FROM_LEADER, exchanges_between
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.causes.stopped_messages import PastFault, StoppedMessage
from raftviz.core.explain.pages.fault_effects import (
    EffectRank,
    FaultEffect,
    leader_heard,
    leads,
    reached_servers,
    states_rules,
)
from raftviz.core.explain.pages.timeout_answers import end_of_gap
from raftviz.core.sim.clients.client import RETRY, Client
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.moment_counts import event_counts
from raftviz.core.sim.quorum_counts import Counted
from raftviz.core.sim.units import NEVER
from raftviz.raft import messages as raft
from raftviz.raft import reasons as why
from raftviz.raft.log import Entry
from raftviz.raft.sentences import NOTHING_SAID


def news_of(past: RunPast, stopped: StoppedMessage) -> int:
    """Return the index of the last entry that a stopped request carries, or that a stopped response confirms.

    Return 0 if there is no such entry, or if the leader already knew that the follower stores it.
    """
    flight, message = stopped.flight, stopped.flight.message
    if isinstance(message, raft.AppendEntriesResponse) and message.success:
        host = past.as_of(stopped.event).host(flight.target)
        if leads(host, message.term):
            known = host.server.as_leader.match_index.get(flight.source, 0)
            return message.match_index if message.match_index > known else 0
    return entries[-1].index if (entries := raft.entries_of(message)) else 0


def copy_effects(fault: PastFault) -> Iterator[FaultEffect]:
    """Yield the effects of a fault on replication.

    For each leader, say whether it committed the last entry whose request or response was stopped. Then say what became
    of the last stopped copy, and of the commit index in a stopped heartbeat.
    """
    past, by_term = fault.past, dict[tuple[int, int], dict[int, list[StoppedMessage]]]()
    for stopped in fault.of_type(raft.AppendEntriesRequest, raft.AppendEntriesResponse):
        flight = stopped.flight
        leader = flight.source if isinstance(flight.message, FROM_LEADER) else flight.target
        if index := news_of(past, stopped):
            entries = by_term.setdefault((leader, raft.term_of(flight.message)), {})
            entries.setdefault(index, []).append(stopped)
    for (leader, term), entries in by_term.items():
        index = max(entries)
        commit = past.committed_at(leader, index)
        if fault.is_single and 0 <= commit < fault.number and (names := _holders(past, commit)):
            template = "{leader} had already <committed> {index:entry} using the copies on {names}."
            text = past.say(
                template, leader=leader, index=index, names=past.moment.naming.mentions(names)
            )
            yield FaultEffect(EffectRank.REPLACED, text, (commit,), why.LEADER_COMMITS)
        elif effect := _commit(past, leader, term, index, entries[index]):
            yield effect
    copies = [stopped for stopped in fault.messages if raft.entries_of(stopped.flight.message)]
    if copies and (effect := _copy(past, copies[-1])):
        yield effect
    if fault.is_single and fault.messages and (effect := _commit_news(past, fault.messages[0])):
        yield effect


def _commit_news(past: RunPast, stopped: StoppedMessage) -> FaultEffect | None:
    """If a stopped heartbeat carried a new commit index, say which later message brought it to the follower."""
    flight, message = stopped.flight, stopped.flight.message
    if not isinstance(message, raft.AppendEntriesRequest) or message.entries:
        return None
    me, leader, index = (
        flight.target,
        flight.source,
        min(message.leader_commit, message.prev_log_index),
    )
    if index <= past.as_of(stopped.event).host(me).server.commit_index:
        return None
    learned = past.committed_at(me, index)
    arrival = past.record(learned).event if learned > stopped.event else None
    if (
        not isinstance(arrival, Delivered)
        or arrival.flight.id == flight.id
        or leader_heard(past, learned) != leader
    ):
        return None
    is_next = learned == end_of_gap(past, leader, me, stopped.event) and not raft.entries_of(
        arrival.flight.message
    )
    template = "The next <heartbeat>" if is_next else "Another message"
    template += " also told {me} that {index:entry} was <committed>."
    return FaultEffect(EffectRank.COPY, past.say(template, me=me, index=index), (learned,))


def _holders(past: RunPast, commit: int) -> tuple[int, ...]:
    """Return the servers whose copies a leader has counted for a commit."""
    count = event_counts(past.as_of(commit).moment, past.record(commit)).get(Counted.COPIES)
    return count.agreed if count else ()


def _commit(
    past: RunPast, leader: int, term: int, index: int, messages: list[StoppedMessage]
) -> FaultEffect | None:
    """Say whether the stopped ``messages`` have delayed or prevented the commit of the entry at ``index``."""
    first = messages[0].event
    host = past.as_of(first).host(leader)
    if not leads(host, term) or host.server.commit_index >= index:
        return None
    until = past.first_after(("role", leader), first)
    then = past if until < 0 else past.before(until)
    commit = then.committed_at(leader, index)
    is_blocked = not reached_servers(past.as_of(first), leader)[1]
    rank, names = EffectRank.DELAY, NOTHING_SAID
    if commit >= 0:
        flights = [each.flight for each in messages if each.event < commit]
        ends = {end for flight in flights for end in (flight.source, flight.target)} - {leader}
        if not (holders := _holders(past, commit)):
            return None
        template = "{leader} didn't <commit> {index:entry} until later{when}."
        # A delay is certain only if the commit had to wait for a server whose message was stopped.
        last = past.record(commit).event
        if not (isinstance(last, Delivered) and last.flight.source in ends):
            template = "{leader} <committed> {index:entry} anyway, using the copies on {names}."
            rank, names = EffectRank.REPLACED, past.moment.naming.mentions(holders)
    elif until < 0:
        template = "{leader} hasn't <committed> {index:entry} yet."
        rank = EffectRank.REPLACED
        if not reached_servers(past, leader)[1]:
            template = (
                "{leader} isn't getting enough responses, so {index:entry} still isn't <committed>."
            )
            rank = EffectRank.WAITING
    elif is_blocked:
        template = "{leader} couldn't <commit> {index:entry}."
        log = past.host(leader).server.log
        if index > log.snapshot_index and log.term_at(index) != host.server.log.term_at(index):
            template = "{leader} couldn't <commit> {index:entry} and no longer has it."
    else:
        return None
    when = past.when(commit) and f",{past.when(commit)}"
    text = past.say(template, leader=leader, index=index, names=names, when=when)
    return FaultEffect(rank, text, (max(commit, first), first), why.LEADER_COMMITS)


def _copy(past: RunPast, stopped: StoppedMessage) -> FaultEffect | None:
    flight, entry = stopped.flight, raft.entries_of(stopped.flight.message)[-1]
    me, leader, index = flight.target, flight.source, entry.index
    stored, when = past.appended_at(me, index, entry.term), ""
    if stored > stopped.event:
        template, when = "{me} got {index:entry} later{when}.", past.when(stored)
        when = when and f",{when}"
    elif stored >= 0 or not _still_lacks(past, flight, entry):
        return None
    elif (due_us := _repeats_at(past, stopped, entry)) < NEVER:
        template = "{me} is still missing {lacked} <because> {leader} won't retry until its second <heartbeat>{when}."
        when = (due_us and f",{past.moment.history.times.when('at', due_us, 0)}") or ""
    else:
        template = "{me} is still missing {lacked}."
    own, log = past.host(me).server.log, past.host(leader).server.log
    first = min(own.last_common_index(log) + 1, index)
    span = "entries {first}–{index}" if first < log.last_index else "{index:entry}"
    lacked = past.say(span, first=first, index=log.last_index)
    text = past.say(template, me=me, leader=leader, index=index, lacked=lacked, when=when)
    return FaultEffect(EffectRank.COPY, text, (max(stored, stopped.event),), why.RESEND_ENTRIES)


def _still_lacks(past: RunPast, request: Flight, entry: Entry) -> bool:
    """Return whether the receiver of a request is known to lack an entry that its present leader has sent."""
    server, term = past.host(request.target).server, raft.term_of(request.message)
    if past.moment.history.is_recording or server.current_term > term:
        return False
    is_stored = (
        entry.index <= server.log.snapshot_index or server.log.term_at(entry.index) == entry.term
    )
    return not is_stored and leads(past.host(request.source), term)


def _repeats_at(past: RunPast, stopped: StoppedMessage, entry: Entry) -> int:
    """Return the time of the heartbeat with which a leader will resend an entry whose request was stopped.

    Return 0 if the entry is not yet overdue at the next heartbeat, and ``NEVER`` if no resend can be predicted.
    """
    me, leader = stopped.flight.target, stopped.flight.source
    host = past.host(leader)
    if not (states_rules(past) and host.is_up and me in reached_servers(past, leader)[0]):
        return NEVER
    for later in exchanges_between(past, leader, me, stopped.flight.cause + 1, FROM_LEADER):
        if later.request and raft.entries_of(later.request.message):
            return NEVER
    window = host.server.as_leader.flow[me]
    if window.in_flight[:1] != (entry.index,) or host.timer_us >= NEVER:
        return NEVER
    return host.timer_us if window.overdue == entry.index else 0


def client_effects(fault: PastFault) -> Iterator[FaultEffect]:
    """Say whether a client had to retry, or still waits, because a fault stopped its request, response or leader."""
    past, first = fault.past, dict[int, int]()
    if host := fault.stopped_leader:
        for client in past.as_of(fault.number).moment.state.own_clients.values():
            if client.operation and client.operation.asked == host.id:
                first[client.id] = fault.number
    for stopped in reversed(fault.of_type(raft.ClientRequest, raft.ClientResponse, raft.NotLeader)):
        first[min(stopped.flight.source, stopped.flight.target)] = stopped.event
    for address, event in sorted(first.items(), key=lambda item: item[1])[:3]:
        again, done = (past.first_after((fact, address), event) for fact in ("asked", "done"))
        client = past.moment.state.clients.get(address, Client(address))
        if done >= 0 and not 0 <= again < done:
            continue
        if again >= 0 and (event != fault.number or past.record(again).has(RETRY)):
            rank, template = EffectRank.DELAY, "{client} had to retry{when}."
        elif again < 0 and client.operation:
            rank, template = EffectRank.WAITING, "{client} is still waiting for a response."
            if not client.retries:
                template = "{client} is still waiting and won't retry until you say so."
        else:
            continue
        text = past.say(template, client=address, when=past.when(again))
        yield FaultEffect(rank, text, (max(again, event),), RETRY if client.retries else None)
