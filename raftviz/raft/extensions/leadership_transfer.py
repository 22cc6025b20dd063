"""Leadership transfer: a leader asks another server to become the leader (dissertation §3.10).

The leader first sends all entries to this server. Until the transfer ends, the leader does not append
new commands.
"""

import attrs

from raftviz.raft.cluster import Cluster
from raftviz.raft.election import start_election
from raftviz.raft.extensions import narration
from raftviz.raft.extensions import reasons as why
from raftviz.raft.extensions.leader_tasks import LeadershipTransfer
from raftviz.raft.log import Command
from raftviz.raft.messages import TimeoutNowRequest
from raftviz.raft.reasons import explain
from raftviz.raft.server import Follower, Leader, Server
from raftviz.raft.transition import Transition, without_messages

NO_LEASE = -1
"""The value of ``lease_until`` if the leader has no lease, because it asked another server to take over."""


def transfer_leadership(cluster: Cluster, server: Server, target: int) -> Transition:
    """Start a leadership transfer: the server ``target`` should become the next leader."""
    role = server.role
    if not isinstance(role, Leader):
        return without_messages(server, why.TRANSFER_WITHOUT_LEADER, other=target)
    members = cluster.configuration_of(server)
    if target == server.id or not members.has_vote(target):
        return Transition(server, narration.transfer_refused(server, target, members))
    pending = role.tasks.transfer
    # The same leadership transfer is already in progress. Do not extend its time limit.
    if pending is not None and pending.target == target:
        return without_messages(server, why.TRANSFER_PENDING, other=target)
    held = pending.held if pending is not None else ()
    transfer = LeadershipTransfer(target, role.tasks.beats + cluster.timeout_beats, held=held)
    server = server.with_tasks(attrs.evolve(role.tasks, transfer=transfer))
    return without_messages(server, why.START_TRANSFER, other=target)


def ask_successor(
    cluster: Cluster, server: Server, transfer: LeadershipTransfer
) -> Transition | None:
    """If the next leader has all entries, ask this server to start an election.

    Otherwise, return None.
    """
    role = server.as_leader
    match_index = role.match_index.get(transfer.target, 0)
    if transfer.is_asked or not cluster.rules.may_take_over(match_index, server.log.last_index):
        return None
    tasks = attrs.evolve(
        role.tasks, transfer=attrs.evolve(transfer, is_asked=True), lease_until=NO_LEASE
    )
    return Transition(
        server.with_tasks(tasks),
        explain(why.ASK_SUCCESSOR, server.id, other=transfer.target),
        ((transfer.target, TimeoutNowRequest(server.current_term, server.id)),),
    )


def hold_command(server: Server, command: Command) -> Transition:
    """During a leadership transfer, store a client's command. The leader appends it after the transfer."""
    role = server.as_leader
    assert role.tasks.transfer is not None
    transfer = role.tasks.transfer
    if command not in transfer.held:
        transfer = attrs.evolve(transfer, held=(*transfer.held, command))
        server = server.with_tasks(attrs.evolve(role.tasks, transfer=transfer))
    return without_messages(server, why.HOLD_COMMAND, other=transfer.target, command=command.text)


def handle_timeout_now(cluster: Cluster, server: Server, request: TimeoutNowRequest) -> Transition:
    """Start an election at once, because the current leader asked this server to take over."""
    term = server.current_term
    if request.term < term or not isinstance(server.role, Follower):
        return without_messages(server, why.IGNORE_TIMEOUT_NOW, other=request.leader_id, term=term)
    return start_election(cluster, server, asked_by=request.leader_id)
