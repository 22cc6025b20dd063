"""How servers answer read requests without storing them in the log (dissertation §6.4).

The option ``reads`` of a cluster selects one of these methods:

- ``index``: before the leader answers, it sends heartbeats. If a majority responds, it is still the
  leader. A follower can also answer a client, after it has asked the leader which entries are
  committed.
- ``lease``: if a majority responds to heartbeats, no other server can become the leader for some
  time. During this time, the leader answers at once.
- ``local``: each server answers from its own state. The answer can be outdated.
"""

from itertools import takewhile
from operator import attrgetter

import attrs
from msgspec.structs import replace

from raftviz.raft.addresses import Address
from raftviz.raft.cluster import Cluster
from raftviz.raft.extensions import narration
from raftviz.raft.extensions import reasons as why
from raftviz.raft.extensions.leader_tasks import LeaderTasks, PendingRead
from raftviz.raft.log import Command
from raftviz.raft.messages import ClientResponse, Message, ReadIndexRequest, ReadIndexResponse
from raftviz.raft.reasons import Because, Reason, explain
from raftviz.raft.replication_requests import heartbeats_to
from raftviz.raft.server import Follower, FollowerRead, Leader, Server
from raftviz.raft.transition import Transition, without_messages


def is_read(cluster: Cluster, command: Command) -> bool:
    """Return whether this is a read request that the cluster does not store in the log."""
    options = cluster.options
    return options.reads != "log" and options.blank.is_read(command.text)


def accept_read(cluster: Cluster, server: Server, reader: Address, command: Command) -> Transition:
    """Answer a read request at once, or store it until the leader can answer.

    ``reader`` is a client, or a follower that wants to answer a client.
    """
    options = cluster.options
    if options.reads == "local":
        return _answer(server, command, why.READ_LOCALLY)
    role = server.as_leader
    tasks = role.tasks
    index = cluster.rules.read_index(server.log, server.commit_index, server.current_term)
    if (
        options.reads == "lease"
        and cluster.rules.lease_is_valid(tasks.beats, tasks.lease_until)
        and _is_ready(cluster, server, index)
    ):
        return _answer(server, command, why.READ_WITH_LEASE)
    read = PendingRead(reader, command, index, tasks.round + 1)
    # The leader may have sent heartbeats before this read request arrived. The responses to those
    # heartbeats do not prove that the server is still the leader now. So wait for the next round of
    # heartbeats.
    if tasks.reads:
        tasks = attrs.evolve(tasks, reads=(*tasks.reads, read))
        because = narration.read_postponed(why.QUEUE_READ, server, read)
        return Transition(server.with_tasks(tasks), because)
    server = server.with_tasks(attrs.evolve(tasks, reads=(read,)))
    return _begin_round(cluster, server, narration.read_postponed(why.CONFIRM_LEADER, server, read))


def _is_ready(cluster: Cluster, server: Server, index: int) -> bool:
    return cluster.rules.read_is_ready(index, server.commit_index, server.last_applied)


def _begin_round(cluster: Cluster, server: Server, because: Because) -> Transition:
    server = with_new_round(cluster, server)
    messages = heartbeats_to(cluster, server, cluster.others(server))
    return Transition(server, because, messages)


def with_new_round(cluster: Cluster, server: Server) -> Server:
    """Give the next heartbeats a new number, and return the new state of the leader.

    The leader uses this number to find out which heartbeats a majority has acknowledged.
    """
    role = server.as_leader
    tasks, number = role.tasks, role.tasks.round + 1
    has_lease = cluster.options.reads == "lease"
    rounds = (*tasks.rounds, (number, tasks.beats)) if has_lease else ()
    return server.with_tasks(attrs.evolve(tasks, round=number, rounds=rounds))


def without_lease(server: Server) -> Server:
    """End the lease of a leader, and return the leader's new state.

    A lease is only safe if the leader's clock runs and the other servers do not vote. So the lease
    must end if the leader was paused, or if another server may have started an election.
    """
    role = server.role
    if not isinstance(role, Leader) or (not role.tasks.rounds and role.tasks.lease_until <= 0):
        return server
    lease_until = min(role.tasks.lease_until, 0)
    return server.with_tasks(attrs.evolve(role.tasks, rounds=(), lease_until=lease_until))


def note_round(server: Server, follower: int, number: int) -> Server:
    """Store that a follower has acknowledged the heartbeats with this number.

    Do nothing if no read request and no lease needs this number.
    """
    role = server.role
    if not isinstance(role, Leader) or not role.tasks.awaits_round:
        return server
    tasks = role.tasks
    if tasks.confirmed.get(follower, 0) >= number:
        return server
    return server.with_tasks(attrs.evolve(tasks, confirmed={**tasks.confirmed, follower: number}))


def answer_reads(cluster: Cluster, server: Server) -> Transition | None:
    """Answer the read requests that the leader can answer now. If nothing changes, return None."""
    role = server.as_leader
    tasks = role.tasks
    confirmed = {**tasks.confirmed, server.id: tasks.round}
    number = cluster.rules.confirmed_round(confirmed, cluster.configuration_of(server))
    tasks = _with_lease(cluster, tasks, number)
    # The reads are in the order of their rounds.
    due = list(takewhile(lambda read: read.round <= number, tasks.reads))
    ready = [read for read in due if _is_ready(cluster, server, read.index)]
    if ready:
        waiting = (read for read in due if not _is_ready(cluster, server, read.index))
        tasks = attrs.evolve(tasks, reads=(*waiting, *tasks.reads[len(due) :]))
    if tasks is role.tasks:
        return None
    server = server.with_tasks(tasks)
    messages = tuple((read.reader, _response(server, read)) for read in ready)
    because = narration.reads_answered(server, len(ready))
    if tasks.reads and tasks.reads[0].round > tasks.round:
        confirms = explain(why.CONFIRM_LEADER, server.id, command=tasks.reads[0].command.text)
        following = _begin_round(cluster, server, confirms)
        return replace(
            following,
            because=because + following.because,
            messages=messages + following.messages,
        )
    return Transition(server, because, messages)


def _with_lease(cluster: Cluster, tasks: LeaderTasks, number: int) -> LeaderTasks:
    done = [beat for started, beat in tasks.rounds if started <= number]
    if not done:
        return tasks
    until = tasks.lease_until
    if until >= 0:
        until = max(until, done[-1] + cluster.lease_beats)
    return attrs.evolve(tasks, rounds=tasks.rounds[len(done) :], lease_until=until)


def _response(server: Server, read: PendingRead) -> Message:
    if read.reader > 0:
        return ReadIndexResponse(server.current_term, read.command, read.index)
    return ClientResponse(read.command.serial, _result(server, read.command))


def _result(server: Server, command: Command) -> str:
    return server.replica.machine.execute(command.text)[1]


def _answer(server: Server, command: Command, reason: Reason) -> Transition:
    because = explain(reason, server.id, command=command.text)
    response = ClientResponse(command.serial, _result(server, command))
    return Transition(server, because, ((command.client, response),))


# Followers


def forward_read(server: Server, leader: int, command: Command) -> Transition:
    """Ask the leader which entry this follower must apply before it can answer a client's read request."""
    role = server.role
    assert isinstance(role, Follower)
    if command not in map(attrgetter("command"), role.reads):
        role = attrs.evolve(role, reads=(*role.reads, FollowerRead(command)))
        server = server.with_role(role)
    request = ReadIndexRequest(server.current_term, command)
    because = explain(why.ASK_READ_INDEX, server.id, leader=leader, command=command.text)
    return Transition(server, because, ((leader, request),))


def handle_read_index(
    cluster: Cluster, server: Server, follower: int, request: ReadIndexRequest
) -> Transition:
    """Tell a follower which entry it must apply before it can answer a client's read request.

    The leader first confirms that it is still the leader.
    """
    if not isinstance(server.role, Leader):
        return without_messages(server, why.NO_READ_INDEX)
    return accept_read(cluster, server, follower, request.command)


def note_read_index(
    _cluster: Cluster, server: Server, _leader: int, response: ReadIndexResponse
) -> Transition:
    """Store the leader's response: the entry that this follower must apply before it answers a read."""
    role = server.role
    waiting = FollowerRead(response.command)
    if not isinstance(role, Follower) or waiting not in role.reads:
        return without_messages(server, why.READ_FORGOTTEN)
    index = response.read_index
    at = role.reads.index(waiting)
    reads = (*role.reads[:at], FollowerRead(response.command, index), *role.reads[at + 1 :])
    because = explain(why.NOTE_READ_INDEX, server.id, index=index, command=response.command.text)
    return Transition(server.with_role(attrs.evolve(role, reads=reads)), because)


def answer_own_reads(cluster: Cluster, server: Server) -> Transition | None:
    """Answer the clients' read requests for which this follower has applied enough entries.

    Return None if no request can be answered yet.
    """
    role = server.role
    assert isinstance(role, Follower)
    ready = [
        read
        for read in role.reads
        if read.index is not None and _is_ready(cluster, server, read.index)
    ]
    if not ready:
        return None
    waiting = tuple(
        [r for r in role.reads if r.index is None or not _is_ready(cluster, server, r.index)]
    )
    messages = tuple(
        (read.command.client, ClientResponse(read.command.serial, _result(server, read.command)))
        for read in ready
    )
    because = narration.reads_answered(server, len(ready))
    return Transition(server.with_role(attrs.evolve(role, reads=waiting)), because, messages)
