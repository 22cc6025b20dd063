"""Execute committed entries on the state machine, and replace old entries by a snapshot (§5.3, §7)."""

import attrs
from msgspec.structs import replace

from raftviz.raft import narration
from raftviz.raft import reasons as why
from raftviz.raft.addresses import Address
from raftviz.raft.cluster import Cluster
from raftviz.raft.log import Command
from raftviz.raft.messages import ClientResponse, Outgoing
from raftviz.raft.server import Leader, Server, Snapshot
from raftviz.raft.state_machine import ApplyFailed, Replica
from raftviz.raft.transition import Transition, without_messages


def apply_committed(
    cluster: Cluster, server: Server, commit_index: int, through: int | None = None
) -> tuple[Server, Outgoing]:
    """Apply all committed entries to the state machine, in order and each exactly once (§5.3).

    If the state machine cannot execute a command, stop before the entry with this command. The
    server tries again later. A slow state machine applies only the entries up to ``through``.
    """
    if through is None:
        through = server.last_applied if cluster.applies_later else commit_index
    replica, applied = server.replica, server.last_applied
    answers: list[tuple[Address, ClientResponse]] = []
    leads = type(server.role) is Leader
    for entry in server.log.slice(applied + 1, through):
        command = entry.command
        if command is not None:
            try:
                replica, result = cluster.rules.execute(replica, command)
            except ApplyFailed as failed:
                replica = failed.replica
                applied = cluster.rules.applied_after_failure(applied, entry.index)
                break
            if leads and command.client:
                answers.append((command.client, ClientResponse(command.serial, result)))
            if server.waiting_clients:
                answers += _misdirected(cluster, server, entry.index, command, result)
        applied = entry.index
    # Only the leader answers clients. Otherwise, each client would receive one response per server.
    after = replace(server, commit_index=commit_index, last_applied=applied, replica=replica)
    if server.waiting_clients:
        waiting = tuple(client for client in server.waiting_clients if client.index > applied)
        after = replace(after, waiting_clients=waiting)
    return after, tuple(answers)


def _misdirected(
    cluster: Cluster, server: Server, index: int, command: Command, result: str
) -> list[tuple[Address, ClientResponse]]:
    """Return the responses that give a command's result to other requests that wait at its index."""
    return [
        (waiting.client, ClientResponse(waiting.serial, result))
        for waiting in server.waiting_clients
        if waiting.index == index
        and (waiting.client, waiting.serial) != (command.client, command.serial)
        and cluster.rules.answers_by_index()
    ]


def apply_waiting(cluster: Cluster, server: Server, through: int) -> Transition:
    """Apply the committed entries up to ``through``, which have waited for a slow state machine (§5.3)."""
    committed = server.commit_index
    after, answers = apply_committed(cluster, server, committed, min(through, committed))
    return Transition(after, narration.applied_late(after, through), answers)


def compact(cluster: Cluster, server: Server, through: int | None) -> Transition:
    """Take a snapshot of the state machine, and remove the entries up to index ``through`` from the log (§7).

    If ``through`` is None, the snapshot includes all applied entries.
    """
    index = cluster.rules.compaction_index(server, through)
    if index <= server.log.snapshot_index:
        return without_messages(server, why.NOTHING_TO_COMPACT)
    log = server.log.compact(index)
    replica, configuration = _replica_at(cluster, server, index), log.configuration_at(index)
    snapshot = Snapshot(index, log.snapshot_term, replica, configuration)
    after = replace(server, log=log, snapshot=snapshot)
    return Transition(after, narration.compacted(server, index))


def _replica_at(cluster: Cluster, server: Server, index: int) -> Replica:
    """Return the state that the state machine had after entry ``index``.

    If the server has already applied later entries, load the last snapshot and apply the entries up to
    ``index`` again.
    """
    if index >= server.last_applied:
        replica = server.replica.immutable_copy()
        return attrs.evolve(replica, fails=False) if replica.fails else replica
    replica = server.snapshot.replica if server.snapshot else cluster.options.blank
    for entry in server.log.slice(server.log.snapshot_index + 1, index):
        if entry.command is not None:
            replica, _ = cluster.rules.execute(replica, entry.command)
    return replica.immutable_copy()
