"""CheckQuorum: a leader steps down if it gets no responses from a majority (dissertation §6.2).

To measure time without a clock, the leader counts its heartbeats.
"""

import attrs
from msgspec.structs import replace

from raftviz.raft.client_commands import accept_command
from raftviz.raft.cluster import Cluster
from raftviz.raft.extensions import reasons as why
from raftviz.raft.extensions.leader_tasks import LeaderTasks
from raftviz.raft.extensions.reads import with_new_round, without_lease
from raftviz.raft.leader import send_heartbeats
from raftviz.raft.messages import ClientRequest, Outgoing
from raftviz.raft.reasons import explain
from raftviz.raft.server import Follower, Leader, Server
from raftviz.raft.transition import ELECTION, Transition


def note_contact(server: Server, role: Leader, follower: int) -> Server:
    """Store that a follower has responded to the leader. Return the new state of the leader.

    The leader stores responses even if CheckQuorum is disabled. Otherwise, the leader could step
    down by mistake when a user enables CheckQuorum.
    """
    if follower in role.tasks.heard:
        return server
    return server.with_tasks(attrs.evolve(role.tasks, heard=role.tasks.heard | {follower}))


def send_heartbeats_with_tasks(cluster: Cluster, server: Server) -> Transition:
    """Send heartbeats to all followers, and perform the leader's tasks that are due.

    For example, the leader checks whether a majority still responds. If the leader steps down, it sends
    no heartbeats.
    """
    role = server.as_leader
    tasks = attrs.evolve(role.tasks, beats=role.tasks.beats + 1)
    if cluster.options.check_quorum and tasks.beats % cluster.timeout_beats == 0:
        heard = tasks.heard | {server.id}
        if not cluster.rules.keeps_leading(heard, cluster.configuration_of(server)):
            because = explain(why.LOSE_QUORUM, server.id, term=server.current_term, heard=heard)
            vote = cluster.rules.vote_after_lost_quorum(server.voted_for)
            follower = replace(server, role=Follower(), voted_for=vote)
            return Transition(follower, because, timer=ELECTION)
        tasks = attrs.evolve(tasks, heard=frozenset())
    server = server.with_tasks(tasks)
    has_lease = cluster.options.reads == "lease"
    server = with_new_round(cluster, server) if has_lease else without_lease(server)
    ended = end_transfer(cluster, server, tasks)
    if ended is None:
        return send_heartbeats(cluster, server)
    sent = send_heartbeats(cluster, ended.server)
    return replace(
        sent, because=ended.because + sent.because, messages=ended.messages + sent.messages
    )


def end_transfer(cluster: Cluster, server: Server, tasks: LeaderTasks) -> Transition | None:
    """If a leadership transfer takes too long, cancel it and append the commands that had to wait."""
    transfer, role = tasks.transfer, server.role
    if transfer is None or tasks.beats < transfer.until:
        return None
    assert isinstance(role, Leader)
    server = server.with_tasks(attrs.evolve(role.tasks, transfer=None))
    because = explain(why.TRANSFER_FAILED, server.id, other=transfer.target)
    messages: Outgoing = ()
    for command in transfer.held:
        accepted = accept_command(cluster, server, ClientRequest(command))
        server = accepted.server
        because += accepted.because
        messages += accepted.messages
    return Transition(server, because, messages)
