"""How a server reacts to an input: the function ``step``, which connects all parts of the algorithm.

An input is a received message, an expired timer, a finished disk write or a request of the user. ``step``
returns a ``Transition``: the new state, the messages to send, and the reasons. It never waits, and never
asks for the time or a random number, so the same input always has the same result. This is why the simulator
can go back in time, and why the exhaustive search can try all possible orders of events.

A message from another server passes these steps, in this order:

1. If the server believes that a leader is working, it ignores vote requests, even from a higher term. Step 2
   would otherwise force the leader to step down (§6).
2. If the message has a higher term, the server moves to this term and becomes a follower (§5.1). So all
   later steps can rely on ``message.term <= server.current_term``.
3. The function in ``_REQUESTS`` handles a request. It also answers requests from old terms, because their
   senders must learn the current term.
4. Responses from old terms are ignored. They belong to an election or a leadership that has ended. The
   function in ``_RESPONSES`` handles all other responses.
5. If the server has changed, ``_finished`` compacts a long log and continues the leader's tasks. Last, it
   decides what must be on the disk before the server sends its messages.
"""

from collections.abc import Callable, Iterator, Sequence
from typing import assert_never

from msgspec.structs import replace

from raftviz.raft import inputs, messages, narration
from raftviz.raft import reasons as why
from raftviz.raft.addresses import Address
from raftviz.raft.apply import apply_waiting, compact
from raftviz.raft.client_commands import accept_command, send_batch
from raftviz.raft.cluster import Cluster
from raftviz.raft.disk_writes import note_durable
from raftviz.raft.election import (
    count_vote,
    handle_request_vote,
    resend_vote_requests,
    start_election,
)
from raftviz.raft.extensions import check_quorum, leadership_transfer, membership, pre_vote, reads
from raftviz.raft.extensions.leader_tasks import NO_TASKS, LeaderTasks
from raftviz.raft.extensions.reasons import IGNORE_VOTE_REQUEST
from raftviz.raft.follower import handle_append_entries, keep_leading, step_down
from raftviz.raft.leader import resend_entries, send_heartbeats
from raftviz.raft.log import Command, Entry
from raftviz.raft.replication_responses import handle_append_entries_response
from raftviz.raft.server import Follower, Leader, Server
from raftviz.raft.snapshots import handle_install_snapshot, handle_install_snapshot_response
from raftviz.raft.state_machine import session_limit
from raftviz.raft.transition import KEEP, Transition, without_messages

_REQUESTS: dict[type, Callable[..., Transition]] = {
    messages.AppendEntriesRequest: handle_append_entries,
    messages.RequestVoteRequest: handle_request_vote,
    messages.InstallSnapshotRequest: handle_install_snapshot,
    messages.TimeoutNowRequest: leadership_transfer.handle_timeout_now,
}
"""For each request, the function that handles it. Its arguments are the cluster, the server and the request."""

_RESPONSES: dict[type, Callable[..., Transition]] = {
    messages.AppendEntriesResponse: handle_append_entries_response,
    messages.InstallSnapshotResponse: handle_install_snapshot_response,
    messages.RequestVoteResponse: count_vote,
    messages.PreVoteResponse: pre_vote.count_pre_vote,
    messages.ReadIndexRequest: reads.handle_read_index,
    messages.ReadIndexResponse: reads.note_read_index,
}
"""For each response, the function that handles it.

Its arguments are the cluster, the server, the sender and the response. ``ReadIndexRequest`` is here, too,
because a leader needs no answer to a request from an old term.
"""


def step(cluster: Cluster, server: Server, happened: inputs.Input) -> Transition:  # noqa: C901 - one case for each input
    """Return the next state of a server after an input, and the messages that the server sends.

    Equal arguments give equal results. Raises TypeError for a message that only clients receive.
    """
    match happened:
        case inputs.Received():
            sender, message = happened.sender, happened.message
            recently = happened.heard_recently
            return receive(cluster, server, sender, message, heard_recently=recently)
        case inputs.TimerFired():
            transition = _timer_fires(cluster, server, early=happened.early)
        case inputs.ResendDue():
            resend = resend_entries if isinstance(server.role, Leader) else resend_vote_requests
            transition = resend(cluster, server)
        case inputs.Persisted():
            transition = note_durable(cluster, server, happened)
        case inputs.BatchDue():
            transition = send_batch(cluster, server)
        case inputs.ApplyDue():
            transition = apply_waiting(cluster, server, happened.through)
        case inputs.CompactLog():
            transition = compact(cluster, server, happened.through)
        case inputs.ChangeVoters():
            transition = membership.change_members(cluster, server, happened.voters)
        case inputs.ChangeLearners():
            transition = membership.change_learners(cluster, server, happened.learners)
        case inputs.StartTransfer():
            transition = leadership_transfer.transfer_leadership(cluster, server, happened.target)
        case _:
            assert_never(happened)
    return transition if transition.server is server else _finished(cluster, server, transition)


def _timer_fires(cluster: Cluster, server: Server, *, early: bool) -> Transition:
    options, role = cluster.options, server.role
    if isinstance(role, Leader):
        has_clock = options.check_quorum or options.confirms_leader or role.tasks is not NO_TASKS
        send = check_quorum.send_heartbeats_with_tasks if has_clock else send_heartbeats
        return send(cluster, server)
    start = pre_vote.ask_pre_votes if options.pre_vote else start_election
    return start(cluster, server, early=early)


def _finished(cluster: Cluster, before: Server, transition: Transition) -> Transition:
    """Add the steps that follow every event: compact a long log, and request a disk write.

    A leader also continues tasks such as a membership change.
    """
    role = transition.server.role
    if type(role) is Leader:
        if role.tasks is not NO_TASKS or transition.server.log.configurations:
            transition = _with_leader_tasks(cluster, transition, role.tasks)
    elif isinstance(role, Follower) and role.reads:
        transition = _then(transition, reads.answer_own_reads(cluster, transition.server))
    after, because = transition.server, transition.because
    every = cluster.options.snapshot_every
    if every and cluster.snapshot_is_due(every, after):
        compaction = compact(cluster, after, None)
        after, because = compaction.server, because + compaction.because
    persists = cluster.rules.must_persist(before, after)
    if not persists and after is transition.server:
        return transition
    persist = after.persistent if persists else None
    return replace(transition, server=after, because=because, persist=persist)


def _with_leader_tasks(cluster: Cluster, transition: Transition, tasks: LeaderTasks) -> Transition:
    """Continue the leader's unfinished tasks: a leadership transfer, read requests or a membership change."""
    if tasks.transfer is not None:
        asked = leadership_transfer.ask_successor(cluster, transition.server, tasks.transfer)
        transition = _then(transition, asked)
    if tasks.awaits_round and cluster.options.confirms_leader:
        transition = _then(transition, reads.answer_reads(cluster, transition.server))
    if transition.server.log.configurations:
        transition = _then(transition, membership.continue_change(cluster, transition.server))
    return transition


def _then(first: Transition, second: Transition | None) -> Transition:
    """Combine two changes of a server into one. The second change begins after the first change."""
    if second is None:
        return first
    return Transition(
        second.server,
        first.because + second.because,
        first.messages + second.messages,
        first.timer if second.timer is KEEP else second.timer,
        batch=first.batch or second.batch,
    )


def receive(
    cluster: Cluster,
    server: Server,
    sender: Address,
    message: messages.Message,
    *,
    heard_recently: bool = False,
) -> Transition:
    """Handle a received message. This is the same as ``step`` with a ``Received`` input, but faster.

    Raises TypeError for a message that only clients receive.
    """
    # Test for AppendEntries first, because most messages are AppendEntries requests or responses.
    if (
        type(message) is messages.AppendEntriesResponse
        or type(message) is messages.AppendEntriesRequest
    ):
        handle = cluster.message_handler or handle_server_message
        transition = handle(cluster, server, sender, message)
    else:
        transition = _handle_other(cluster, server, sender, message, heard_recently=heard_recently)
    return transition if transition.server is server else _finished(cluster, server, transition)


def receive_commands(
    cluster: Cluster, server: Server, commands: Sequence[Command]
) -> Iterator[Transition]:
    """Handle commands of clients. The effect is the same as if ``receive`` handled each command, but faster.

    One transition can handle several commands. Do not use this function for variants of Raft with bugs.
    """
    done = 0
    while done < len(commands):
        entries = _entries_for_batch(cluster, server, commands, done)
        if entries:
            after = server.with_log(server.log.append(entries))
            because = narration.command_batched(cluster, server.id, entries[-1])
            transition = _finished(cluster, server, Transition(after, because, batch=True))
            done += len(entries)
        else:
            command = commands[done]
            transition = receive(cluster, server, command.client, messages.ClientRequest(command))
            done += 1
        yield transition
        server = transition.server


def _entries_for_batch(
    cluster: Cluster, server: Server, commands: Sequence[Command], start: int
) -> list[Entry]:
    """Return entries for the next commands, until the leader's batch is full.

    For these commands, the leader only appends entries to its log. It sends them later, together. The
    result does not contain commands that need other steps, such as reads, nor any command after them.
    """
    role, last_index = server.role, server.log.last_index
    if not isinstance(role, Leader) or role.tasks.transfer or role.tasks.change:
        return []
    room = max(0, role.batched + cluster.options.batch - 1 - last_index)
    term, options = server.current_term, cluster.options
    has_reads, is_quick_read = options.reads != "log", options.blank.machine.is_read
    entries: list[Entry] = []
    for index, command in enumerate(commands[start : start + room], last_index + 1):
        if session_limit(command.text) or (has_reads and is_quick_read(command.text)):
            break
        entries.append(Entry(index, term, command))
    return entries


def _handle_other(
    cluster: Cluster,
    server: Server,
    sender: Address,
    message: messages.Message,
    *,
    heard_recently: bool,
) -> Transition:
    """Handle a received message that is neither an AppendEntries request nor a response to one."""
    if isinstance(message, messages.ClientRequest):
        return _accept_request(cluster, server, message)
    if isinstance(message, messages.ClientResponse | messages.NotLeader):
        raise TypeError(f"a server cannot handle a message of type {type(message).__name__}")
    if isinstance(message, messages.PreVoteRequest):
        return pre_vote.handle_pre_vote_request(
            cluster, server, message, heard_recently=heard_recently
        )
    # A granted pre-vote contains the next term, to which no server has moved yet. So this must not be
    # treated as a higher term.
    if isinstance(message, messages.PreVoteResponse) and message.vote_granted:
        return pre_vote.count_pre_vote(cluster, server, sender, message)
    if (
        isinstance(message, messages.RequestVoteRequest)
        and cluster.protects_leader(server)
        and not message.leadership_transfer
        and cluster.rules.hears_from_leader(server, heard_recently)
    ):
        leader = server.leader_id
        return without_messages(server, IGNORE_VOTE_REQUEST, other=sender, leader=leader)
    return (cluster.message_handler or handle_server_message)(cluster, server, sender, message)


def _accept_request(
    cluster: Cluster, server: Server, request: messages.ClientRequest
) -> Transition:
    """Handle a client's request to execute a command or to read a value."""
    command, role = request.command, server.role
    if reads.is_read(cluster, command):
        if isinstance(role, Leader) or cluster.options.reads == "local":
            return reads.accept_read(cluster, server, command.client, command)
        if cluster.options.reads == "index" and server.leader_id:
            return reads.forward_read(server, server.leader_id, command)
    elif isinstance(role, Leader) and role.tasks.transfer is not None:
        return leadership_transfer.hold_command(server, command)
    return accept_command(cluster, server, request)


def handle_server_message(
    cluster: Cluster, server: Server, sender: int, message: messages.ServerMessage
) -> Transition:
    """Handle a message from another server (Figure 2).

    If the message has a higher term, the server first updates its current term (§5.1).
    """
    if message.term > server.current_term:
        return _handle_higher_term(cluster, server, sender, message)
    handle_request = _REQUESTS.get(type(message))
    if handle_request is not None:
        if type(server.role) is Leader and cluster.rules.steps_down(server, message):
            stepped = step_down(cluster, server, sender, server.current_term)
            return _then(stepped, handle_request(cluster, stepped.server, message))
        return handle_request(cluster, server, message)
    term, role = server.current_term, server.role
    if not cluster.rules.accepts_term(term, message.term):
        if cluster.rules.term_after_stale_response(term, message) < term:
            return step_down(cluster, server, sender, message.term)
        return without_messages(
            server, why.IGNORE_STALE_RESPONSE, term=term, their_term=message.term
        )
    if isinstance(role, Leader) and (cluster.options.check_quorum or role.tasks is not NO_TASKS):
        server = check_quorum.note_contact(server, role, sender)
        if isinstance(message, messages.AppendEntriesResponse) and message.round:
            server = reads.note_round(server, sender, message.round)
    return _RESPONSES[type(message)](cluster, server, sender, message)


def _handle_higher_term(
    cluster: Cluster, server: Server, sender: int, message: messages.ServerMessage
) -> Transition:
    """Make the server a follower in the term of a message, and then handle the message (§5.1)."""
    rules, leads, term = cluster.rules, type(server.role) is Leader, message.term
    if leads and not rules.adopts_term(server, message):
        return without_messages(server, why.STAY_LEADER, other=sender, term=term, exception=True)
    move = keep_leading if leads and not rules.steps_down(server, message) else step_down
    moved = move(cluster, server, sender, term)
    if isinstance(message, messages.AppendEntriesRequest | messages.InstallSnapshotRequest):
        return _then(moved, _REQUESTS[type(message)](cluster, moved.server, message, server))
    return _then(moved, handle_server_message(cluster, moved.server, sender, message))
