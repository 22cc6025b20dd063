"""Create the AppendEntries and InstallSnapshot requests that a leader sends (§5.3, §7).

Figure 2 only says that a leader sends the entries from ``next_index`` on, and tries again until the follower
has them. If a leader did this for each new command, a slow follower would receive the same entries again
and again. So the leader remembers for each follower what is in flight (``ReplicationWindow``). A follower is
always in one of these states:

| state | what the leader sends | next state |
|---|---|---|
| probing: the logs may differ | one request at a time | replicating, after a request succeeds |
| replicating: the logs match | up to ``pipeline`` requests without waiting | probing, after a rejection |
| snapshot: the leader's log lacks the entries | one part at a time | replicating, after the last part |

If a request has no response after two heartbeats, the leader sends it again. This is safe, because a
repeated request changes nothing (§5.5).
"""

from functools import lru_cache

import attrs
from msgspec.structs import replace

from raftviz.raft.addresses import Address
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.messages import AppendEntriesRequest, InstallSnapshotRequest, Message, Outgoing
from raftviz.raft.server import IDLE, Leader, ReplicationWindow, Server, Snapshot, SnapshotTransfer


def send_to(
    cluster: Cluster, server: Server, followers: tuple[int, ...], *, heartbeat: bool = False
) -> tuple[Server, Outgoing]:
    """Create the next requests to ``followers``. Return them with the leader's new state.

    A request contains entries or a part of a snapshot, or it is a heartbeat. If ``heartbeat`` is true,
    each follower receives at least one request.
    """
    role = server.as_leader
    messages: list[tuple[Address, Message]] = []
    next_index, flow = role.next_index, role.flow
    # Usually, all followers are in the same state. Then they share the same requests.
    first: int | None = None
    under_way, new_first, new_under_way = IDLE, 0, IDLE
    requests: tuple[Message, ...] = ()
    for follower in followers:
        if role.next_index[follower] != first or role.flow[follower] != under_way:
            first, under_way = role.next_index[follower], role.flow[follower]
            requests, new_first, new_under_way = next_requests(
                cluster, server, role, first, under_way, heartbeat=heartbeat
            )
        for request in requests:
            messages.append((follower, request))  # noqa: PERF401 - faster for one request
        if new_first != first:
            next_index = {**next_index, follower: new_first}
        if new_under_way is not under_way:
            flow = {**flow, follower: new_under_way}
    if next_index is not role.next_index or flow is not role.flow:
        server = replace(server, role=replace(role, next_index=next_index, flow=flow))
    return server, tuple(messages)


def next_requests(
    cluster: Cluster,
    server: Server,
    role: Leader,
    first: int,
    under_way: ReplicationWindow,
    *,
    heartbeat: bool,
) -> tuple[tuple[Message, ...], int, ReplicationWindow]:
    """Create the next requests to a follower whose next index is ``first``.

    Also return the follower's next index and its requests without a response, after these requests are sent.
    """
    options = cluster.options
    if heartbeat and under_way.in_flight:
        first, under_way = _repeat_unanswered(first, under_way)
    if under_way.transfer is not None or first <= server.log.snapshot_index:
        # If the follower has not responded to the last request yet, wait for the next heartbeat.
        if not heartbeat and (under_way.in_flight or under_way.transfer):
            return (), first, under_way
        transfer = next_transfer(server.snapshot, under_way.transfer)
        return (chunk_of(options, server, transfer),), first, ReplicationWindow(transfer=transfer)
    requests: tuple[Message, ...] = ()
    while first <= role.batched and _has_room(options, under_way):
        last = cluster.rules.last_to_send(first, min(role.batched, first + options.max_entries - 1))
        requests += (append_entries_request(cluster, server, role, first, last),)
        start = under_way.start if under_way.in_flight else first
        under_way = replace(under_way, in_flight=(*under_way.in_flight, last), start=start)
        # Assume that this request will arrive. So the next request begins with the next entry.
        if options.pipeline > 1 and not under_way.probing:
            first = last + 1
    if heartbeat and not requests:
        requests = (append_entries_request(cluster, server, role, first, first - 1),)
    return requests, first, under_way


def with_all_batched(server: Server) -> Server:
    """End the leader's batch, so that its next requests can contain all entries of its log."""
    role = server.as_leader
    if role.batched == server.log.last_index:
        return server
    return server.with_role(replace(role, batched=server.log.last_index))


def _has_room(options: Options, under_way: ReplicationWindow) -> bool:
    """Return whether the leader can send another request without waiting for a response."""
    in_flight = under_way.in_flight
    return not in_flight or (not under_way.probing and len(in_flight) < options.pipeline)


def heartbeats_to(cluster: Cluster, server: Server, followers: tuple[int, ...]) -> Outgoing:
    """Return heartbeats with which a leader confirms before a read that it is still the leader.

    Unlike regular heartbeats, these heartbeats never cause lost entries to be sent again.
    """
    role, oldest = server.as_leader, server.log.snapshot_index + 1
    starts = ((follower, max(role.next_index[follower], oldest)) for follower in followers)
    return tuple(
        (follower, append_entries_request(cluster, server, role, first, first - 1))
        for follower, first in starts
    )


def _repeat_unanswered(first: int, under_way: ReplicationWindow) -> tuple[int, ReplicationWindow]:
    """If the oldest request has had no response for two heartbeats, prepare to send its entries again.

    Return the index of the next entry to send, and the new list of requests without a response.
    """
    oldest = under_way.in_flight[0]
    if under_way.overdue != oldest:
        return first, replace(under_way, overdue=oldest)
    # Until the follower receives the lost request, it rejects all later requests. So send the
    # entries of the lost request and of all later requests again.
    back = under_way.start or first
    return min(first, back), ReplicationWindow(probing=under_way.probing)


def append_entries_request(
    cluster: Cluster, server: Server, role: Leader, first: int, last: int
) -> AppendEntriesRequest:
    """Return a request with the entries from ``first`` to ``last``, and the term of the entry before them."""
    prev_log_term, number = cluster.rules.prev_log_term(server.log, first), role.tasks.round
    if last < first:
        return _heartbeat(
            server.current_term, server.id, first - 1, prev_log_term, server.commit_index, number
        )
    return AppendEntriesRequest(
        server.current_term,
        server.id,
        first - 1,
        prev_log_term,
        server.log.slice(first, last),
        server.commit_index,
        number,
    )


@lru_cache(maxsize=256)
def _heartbeat(
    term: int, leader: int, prev_log_index: int, prev_log_term: int, commit_index: int, number: int
) -> AppendEntriesRequest:
    return AppendEntriesRequest(
        term, leader, prev_log_index, prev_log_term, (), commit_index, number
    )


def next_transfer(snapshot: Snapshot | None, transfer: SnapshotTransfer | None) -> SnapshotTransfer:
    """Begin to send a snapshot, or continue with the first part that the follower may lack (§7)."""
    if transfer is not None:
        return attrs.evolve(transfer, offset=min(transfer.offset, transfer.reported))
    if snapshot is None:
        raise ValueError(
            "a follower needs an entry that is neither in the leader's log nor in a snapshot"
        )
    return SnapshotTransfer(
        snapshot.last_included_index,
        snapshot.last_included_term,
        snapshot.replica.to_text(),
        configuration=snapshot.configuration,
    )


def chunk_of(
    options: Options, server: Server, transfer: SnapshotTransfer
) -> InstallSnapshotRequest:
    """Return a request with the part of the snapshot that the leader must send next (Figure 13)."""
    text, offset = transfer.text, transfer.offset
    data = text[offset : offset + options.chunk]
    return InstallSnapshotRequest(
        server.current_term,
        server.id,
        transfer.last_included_index,
        transfer.last_included_term,
        offset,
        data,
        offset + len(data) >= len(text),
        transfer.configuration,
    )
