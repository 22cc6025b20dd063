"""The InstallSnapshot RPC: a follower joins the parts of a snapshot, and the leader handles its responses (§7)."""

import attrs
from msgspec.structs import replace

from raftviz.raft import narration
from raftviz.raft import reasons as why
from raftviz.raft.cluster import Cluster
from raftviz.raft.extensions.reasons import IGNORE_REMOVED
from raftviz.raft.log import Log
from raftviz.raft.messages import InstallSnapshotRequest, InstallSnapshotResponse, Outgoing
from raftviz.raft.reasons import explain
from raftviz.raft.replication_requests import chunk_of
from raftviz.raft.replication_responses import count_copy
from raftviz.raft.server import (
    Follower,
    Leader,
    PartialSnapshot,
    ReplicationWindow,
    Server,
    Snapshot,
)
from raftviz.raft.transition import FOLLOW, Transition, without_messages


def handle_install_snapshot(
    cluster: Cluster, server: Server, request: InstallSnapshotRequest, before: Server | None = None
) -> Transition:
    """Respond to a request that contains a part of a snapshot (InstallSnapshot RPC, Figure 13).

    If the request has a higher term, the caller has already updated the server's current term.
    Then ``before`` is the server with its earlier term.
    """
    leader, term = request.leader_id, server.current_term
    stale = not cluster.bind(cluster.rules.accepts_leader, before or server)(term, request.term)
    if stale or isinstance(server.role, Leader):
        reason = why.REJECT_STALE_LEADER if stale else why.REJECT_SECOND_LEADER
        because = narration.leader_rejected(reason, server, request)
        answer = InstallSnapshotResponse(term, request.last_included_index, 0, installed=False)
        return Transition(server, because, ((leader, answer),))
    index = request.last_included_index
    if not cluster.rules.needs_snapshot(index, server.commit_index):
        if server.leader_id != leader:
            server = server.with_role(Follower(leader))
        return _answer(server, request, why.SNAPSHOT_KNOWN, 0, installed=True)
    incoming = received_parts(server, request)
    if incoming.last_included_index > index:
        return _answer(server, request, why.OLDER_CHUNK, 0, installed=False)
    if request.done and len(incoming.text) == request.offset + len(request.data):
        after = install_snapshot(cluster, server, request, incoming)
        reason = narration.installation_reason(server.log, after.log)
        return _answer(after, request, reason, len(incoming.text), installed=True)
    server = server.with_role(Follower(leader, incoming))
    return _answer(server, request, why.STORE_CHUNK, len(incoming.text), installed=False)


def received_parts(server: Server, request: InstallSnapshotRequest) -> PartialSnapshot:
    """Return all parts of a snapshot that have arrived, including the part in ``request``.

    Ignore the new part if an earlier part is missing. If the leader sends a newer snapshot, forget
    the parts of the old one (Figure 13).
    """
    role = server.role
    incoming = role.incoming if isinstance(role, Follower) else None
    if incoming is not None and incoming.last_included_index > request.last_included_index:
        return incoming
    same = (request.last_included_index, request.last_included_term)
    if incoming is None or same != (incoming.last_included_index, incoming.last_included_term):
        incoming = PartialSnapshot(*same, configuration=request.configuration)
    if request.offset == len(incoming.text):
        incoming = attrs.evolve(incoming, text=incoming.text + request.data)
    return incoming


def install_snapshot(
    cluster: Cluster, server: Server, request: InstallSnapshotRequest, incoming: PartialSnapshot
) -> Server:
    """Install the leader's snapshot, and return the new state of the follower.

    If the follower's log matches the snapshot, the follower keeps the entries after the snapshot.
    """
    index, term = request.last_included_index, request.last_included_term
    replica = cluster.options.blank.from_text(incoming.text)
    if cluster.rules.retains_suffix(server.log, index, term):
        log = server.log.compact(index)
        if log.snapshot_term != term:
            # A bug has kept a conflicting log. Its replaced entries must not count as applied.
            log = log.without_shared_memory()
    else:
        log = Log((), index, term, request.configuration)
    return replace(
        server,
        role=Follower(request.leader_id),
        log=log,
        commit_index=index,
        last_applied=index,
        replica=cluster.rules.installed_state(server.replica, replica),
        snapshot=Snapshot(index, term, replica, request.configuration),
    )


def _answer(
    server: Server,
    request: InstallSnapshotRequest,
    reason: why.Reason,
    offset: int,
    *,
    installed: bool,
) -> Transition:
    leader, index = request.leader_id, request.last_included_index
    answer = InstallSnapshotResponse(server.current_term, index, offset, installed)
    because = narration.chunk_handled(reason, server.id, request, offset)
    # This message is from the current leader. So reset the election timer, as after an
    # AppendEntries request.
    return Transition(server, because, ((leader, answer),), FOLLOW)


def handle_install_snapshot_response(
    cluster: Cluster, server: Server, follower: int, response: InstallSnapshotResponse
) -> Transition:
    """Handle a follower's response to a part of a snapshot (§7)."""
    role = server.role
    if not isinstance(role, Leader):
        return without_messages(server, why.IGNORE_LATE_ANSWER)
    if follower not in role.flow:
        return without_messages(server, IGNORE_REMOVED, other=follower)
    index = response.last_included_index
    if response.installed:
        match = max(role.match_index[follower], index)
        return count_copy(cluster, server, role, follower, match, index)
    transfer, offset = role.flow[follower].transfer, response.offset
    if (
        transfer is None
        or index != transfer.last_included_index  # the response belongs to an earlier snapshot
        or offset == transfer.reported
    ):
        return Transition(server, narration.nothing_learned(server.id, follower))
    messages: Outgoing = ()
    if offset > transfer.offset:
        reason = why.NEXT_CHUNK
        transfer = attrs.evolve(transfer, offset=offset, reported=offset)
        messages = ((follower, chunk_of(cluster.options, server, transfer)),)
    else:
        reason = why.CHUNK_MISSING
        # This response may be a duplicate. If the leader sent the next part of the snapshot for
        # each duplicate, the number of messages would grow. If a part was lost, the next heartbeat
        # repeats it.
        transfer = attrs.evolve(transfer, reported=offset)
    role = replace(role, flow={**role.flow, follower: ReplicationWindow(transfer=transfer)})
    because = explain(reason, server.id, other=follower, offset=offset)
    return Transition(server.with_role(role), because, messages)
