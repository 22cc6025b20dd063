"""What a follower does with the parts of a snapshot: join them and install the snapshot (§7)."""

import attrs

from raftviz.raft import reasons as why
from raftviz.raft.cluster import Cluster
from raftviz.raft.log import Log
from raftviz.raft.messages import InstallSnapshotRequest, InstallSnapshotResponse
from raftviz.raft.reasons import explain
from raftviz.raft.server import Follower, Leader, PartialSnapshot, Server, Snapshot
from raftviz.raft.transition import FOLLOW, Transition


def handle_install_snapshot(
    cluster: Cluster, server: Server, request: InstallSnapshotRequest
) -> Transition:
    """Respond to a request that contains a part of a snapshot (InstallSnapshot RPC, Figure 13).

    If the request has a higher term, the caller has already updated the server's current term.
    """
    leader, term = request.leader_id, server.current_term
    stale = not cluster.rules.accepts_leader(term, request.term)
    if stale or isinstance(server.role, Leader):
        reason = why.REJECT_STALE_LEADER if stale else why.REJECT_SECOND_LEADER
        because = explain(reason, server.id, other=leader, term=term, their_term=request.term)
        answer = InstallSnapshotResponse(term, request.last_included_index, 0, installed=False)
        return Transition(server, because, ((leader, answer),))
    index = request.last_included_index
    # The server has already committed all entries of this snapshot.
    if index <= server.commit_index:
        if server.leader_id != leader:
            server = server.with_role(Follower(leader))
        return _answer(server, request, why.SNAPSHOT_KNOWN, 0, installed=True)
    incoming = received_parts(server, request)
    if incoming.last_included_index > index:
        return _answer(server, request, why.OLDER_CHUNK, 0, installed=False)
    if request.done and len(incoming.text) == request.offset + len(request.data):
        server = install_snapshot(cluster, server, request, incoming)
        return _answer(server, request, why.INSTALL, len(incoming.text), installed=True)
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
    else:
        log = Log((), index, term, request.configuration)
    return attrs.evolve(
        server,
        role=Follower(request.leader_id),
        log=log,
        commit_index=index,
        last_applied=index,
        replica=replica,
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
    values = {"offset": offset} if reason is why.STORE_CHUNK else {}
    because = explain(reason, server.id, leader=leader, index=index, **values)
    # This message is from the current leader. So reset the election timer, as after an
    # AppendEntries request.
    return Transition(server, because, ((leader, answer),), FOLLOW)
