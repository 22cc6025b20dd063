"""Check that followers learn of commits in time, and that leaders send no unnecessary requests."""

from collections.abc import Iterator

from raftviz.core.properties.check_context import CheckContext, CheckFailure
from raftviz.core.sim.events import Delivered, Lost
from raftviz.core.sim.history import NETWORK, Record
from raftviz.core.sim.host import Host, Write
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import whole_ms_text
from raftviz.raft import messages
from raftviz.raft.addresses import Address
from raftviz.raft.sentences import say
from raftviz.raft.server import Leader

_HEARTBEATS = 6
"""The number of heartbeat intervals after which a follower must know that an entry is committed.

The leader repeats a lost message after up to two intervals, and a lost part of a snapshot after two
more intervals. Its new commit index arrives after another two intervals.
"""

_TRANSFERS = 3
"""The number of snapshots that a follower may have to receive before it has a committed entry.

The first two snapshots may be older than the entry. The third snapshot includes the entry.
"""


def timely_replication(context: CheckContext) -> CheckFailure | None:
    """Each follower learns within a time limit that an entry is committed.

    The time starts when the leader commits the entry. If a fault happens later, the time starts at
    the last fault. Faults are:

    - the leader or the follower crashed, was paused, changed its role or term, or could not write;
    - the follower joined the cluster;
    - a message between the leader and the follower was lost or held;
    - the network or a setting changed, or a heartbeat or write with the earlier setting still ran.

    The time limit is ``_HEARTBEATS`` heartbeat intervals of the leader, plus a round trip with the disks of
    both servers for each message that the follower needs, including up to ``_TRANSFERS`` snapshots. Incomplete recordings are not
    checked, because they may not contain all faults. Real clusters are not checked either, because
    it is unknown how slow their disks and links can be.
    """
    leader, now, recent = context.new, context.record.time_us, context.facts.recent
    # The server became leader in this event, so no entry can be late yet.
    if not isinstance(context.old.role, Leader):
        return None
    recording = context.facts.history.recording
    if recent.get(("looked", leader.id), 0) > now or (
        recording and (not recording.complete or "disk_us" in recording.untold)
    ):
        return None
    # A check at every heartbeat would take too long. So check this leader again only after several
    # heartbeats.
    recent["looked", leader.id] = now + _HEARTBEATS * _heartbeat_us(context)
    if context.facts.history.network_at(context.facts.branch, context.number).is_whiteboard:
        return None
    for member in context.configuration_of(leader).members:
        host = context.facts.hosts[member]
        if host.server.commit_index < leader.commit_index and host.is_up:
            broken = _overdue(context, host)
            if broken is not None:
                return broken
    return None


def _overdue(context: CheckContext, host: Host) -> CheckFailure | None:
    """Return a violation if a follower should already know that its next entry is committed."""
    facts, now, index = context.facts, context.record.time_us, host.server.commit_index + 1
    known = facts.find(("committed", index))
    recent, key = facts.recent, ("not before", context.new.id, host.id)
    if known is None or recent.get(key, 0) > now:
        return None
    waited_us = now - facts.branch.time_at(known.event + 1)
    if waited_us <= _HEARTBEATS * _heartbeat_us(context):
        return None
    bound_us = _bound_us(context, host)
    if waited_us <= bound_us:
        recent[key] = now - waited_us + bound_us
        return None
    fault_us = max(_faults(context, host.id, index, now - bound_us), default=None)
    recent[key] = bound_us + (now if fault_us is None else fault_us)
    if fault_us is not None:
        return None
    me = context.new.id
    return CheckFailure(
        say(
            "{index:Entry} was <committed> {whole_ms} ago, but {me}'s <follower> {server} still doesn't know "
            "that. Without faults, a <follower> finds out within {other_whole_ms}.",
            index=index,
            whole_ms=whole_ms_text(waited_us),
            server=context.naming.mention(host.id),
            me=context.naming.mention(me),
            other_whole_ms=whole_ms_text(bound_us),
        ),
        frozenset({me, host.id}),
        known.event,
        index,
    )


def _heartbeat_us(context: CheckContext) -> int:
    own = context.facts.settings_of(context.new.id)
    return own.real_us(own.heartbeat_us)


def _bound_us(context: CheckContext, host: Host) -> int:
    """Return the longest time that a follower may need to receive all missing entries."""
    history, leader = context.facts.history, context.new
    settings, options = history.settings, history.settings.options
    network = history.network_at(context.facts.branch, context.number)
    there = network.quality_of(leader.id, host.id).slowest_us
    back = network.quality_of(host.id, leader.id).slowest_us
    # On each server, a message may wait for two disk writes: first for the write that is already in
    # progress, and then for the write of its own data.
    round_us = (
        there
        + back
        + 2 * sum(context.facts.settings_of(server).disk_us[1] for server in (leader.id, host.id))
    )
    lacking = leader.log.last_index - host.server.commit_index
    messages = 1 + lacking // options.max_entries + (0 if options.skip_terms else lacking)
    if leader.snapshot is not None:
        messages += _TRANSFERS * (1 + len(leader.snapshot.replica.to_text()) // options.chunk)
    heartbeat_us = round(_heartbeat_us(context) * (1 + settings.drift))
    return _HEARTBEATS * heartbeat_us + messages * round_us


def _faults(context: CheckContext, follower: int, index: int, since_us: int) -> Iterator[int]:
    """Yield the times of all faults since ``since_us`` that delayed the replication to a follower."""
    branch, pair = context.facts.branch, (context.new.id, follower)
    if (settled_us := context.facts.settled_us()) and settled_us >= since_us:
        yield settled_us
    for record in branch.records(branch.count_at(since_us), context.number):
        if record.part == NETWORK:
            if record.after != record.before or any(_between(pair, f) for f in _ended(record)):
                yield record.time_us
        elif record.part in pair and not all(
            _serves(context, host, follower, index) for host in (record.before, record.after)
        ):
            yield record.time_us


def _ended(record: Record) -> tuple[Flight, ...]:
    """Return the messages that were lost, held or delayed in this event."""
    event = record.event
    return (event.flight,) if isinstance(event, Lost) else record.flights


def _between(pair: tuple[int, int], flight: Flight) -> bool:
    return flight.source in pair and flight.target in pair


def _serves(context: CheckContext, host: object, follower: int, index: int) -> bool:
    """Return whether a server can take part in replication. ``host`` is the leader or the follower.

    The server must be running, able to write to its disk, and know the leader. The leader must also
    know that the follower is a member, and must have committed entry ``index``. A new leader
    commits entries from earlier terms only together with an entry from its own term (§5.4.2).
    """
    return (
        isinstance(host, Host)
        and host.can_write
        and not host.disk.fails
        and host.server.current_term == context.new.current_term
        and host.server.leader_id == context.new.id
        and (
            host.id != context.new.id
            or (
                host.server.commit_index >= index
                and follower in context.configuration_of(host.server).members
            )
        )
    )


def bounded_messages(context: CheckContext) -> CheckFailure | None:
    """If the network duplicates a follower's response, the leader sends its next request only once.

    If a follower's response arrives several times between two heartbeats, the leader sends at most
    one request that starts at the same position of the log or snapshot. Otherwise each extra
    request would cause another response, so that there would be more and more messages.

    If the leader's match index increases between two equal responses, or if the members change, the
    second response may cause a new request.
    """
    if not context.record.flights and context.after.disk is context.before.disk:
        return None
    event = context.record.event
    if type(event) is not Delivered or not isinstance(event.flight.message, _ANSWERS):
        return None
    leader, follower, answer = context.new.id, event.flight.source, event.flight.message
    place = _place_of_request(context, follower)
    # The leader believes each rejection of a follower whose disk has lost data, even a duplicate.
    if place is None or event.flight.unknown or context.facts.hosts[follower].disk.lost_by:
        return None
    recent, key, heartbeat = context.facts.recent, ("answers", leader), context.after.timer_cause
    since, acted_on = recent.get(key, (-1, {}))
    if since != heartbeat:
        acted_on = {}
        recent[key] = heartbeat, acted_on
    matched = (
        context.new.role.match_index.get(follower) if isinstance(context.new.role, Leader) else None
    )
    changes = context.new.log.configurations[-1:]
    earlier = acted_on.setdefault((follower, answer, place, matched, changes), context.number)
    if earlier == context.number:
        return None
    return CheckFailure(
        say(
            "{leader} got the same response twice, so it sent {follower} the same request twice.",
            leader=context.naming.mention(leader),
            follower=context.naming.mention(follower),
        ),
        frozenset({leader, follower}),
        earlier,
        key=heartbeat,
    )


_ANSWERS = messages.AppendEntriesResponse, messages.InstallSnapshotResponse


def _place_of_request(context: CheckContext, server: int) -> tuple[int, int] | None:
    """Return the position in the log or snapshot at which the first request to ``server`` in this event starts.

    The request may still wait for a disk write. Return None if there is no request.
    """
    sent = [flight.message for flight in context.flights if flight.target == server]
    before, after = context.before.disk.writes, context.after.disk.writes
    if after is not before:
        sent += [
            message
            for target, message in _waiting(after)[len(_waiting(before)) :]
            if target == server
        ]
    for message in sent:
        if isinstance(message, messages.InstallSnapshotRequest):
            return message.last_included_index, message.offset
        if isinstance(message, messages.AppendEntriesRequest):
            return message.prev_log_index, -1
    return None


def _waiting(writes: tuple[Write, ...]) -> tuple[tuple[Address, messages.Message], ...]:
    """Return the messages that are sent when these disk writes have finished."""
    return tuple(message for write in writes for message in write.messages)
