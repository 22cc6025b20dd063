"""What a leader does: accept commands, handle responses and commit entries (§5.3, §5.4.2, §8)."""

from functools import lru_cache

import attrs

from raftviz.raft import reasons as why
from raftviz.raft.apply import apply_committed
from raftviz.raft.cluster import Cluster
from raftviz.raft.extensions.reasons import IGNORE_REMOVED, RESEND_LOST_ENTRIES
from raftviz.raft.inputs import Persisted
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import (
    AppendEntriesResponse,
    ClientRequest,
    ClientResponse,
    InstallSnapshotResponse,
    NotLeader,
    Outgoing,
)
from raftviz.raft.quorum import is_quorum
from raftviz.raft.reasons import Explanation, explain
from raftviz.raft.replication_requests import chunk_of, next_requests, send_to
from raftviz.raft.server import IDLE, PROBING, Candidate, Leader, ReplicationWindow, Server
from raftviz.raft.state_machine import session_limit
from raftviz.raft.transition import HEARTBEAT, Transition, without_messages
from raftviz.system.immutable import replace


def become_leader(cluster: Cluster, server: Server, because: tuple[Explanation, ...]) -> Transition:
    """Make a candidate the leader after it has won its election, and send the first heartbeats (§5.2).

    If the option ``no_op`` is enabled, the leader also appends an entry without a command. Committing
    this entry also commits all earlier entries (§5.4.2, §8).
    """
    others = cluster.others(server)
    first = cluster.rules.next_index_at_start(server.log)
    log = server.log
    if cluster.rules.begins_with_no_op(cluster.options.no_op):
        log = log.append((Entry(log.last_index + 1, server.current_term),))
    role = Leader(
        next_index=dict.fromkeys(others, first),
        # The leader's own log is already on its disk, because a candidate writes its log to disk
        # before it requests votes.
        match_index=dict.fromkeys(cluster.configuration_of(server).members, 0)
        | {server.id: server.log.last_index},
        # Until a follower accepts a request, send it only one request at a time. The first accepted
        # request shows up to which entry the logs match.
        flow=dict.fromkeys(others, PROBING),
        batched=log.last_index,
    )
    server = attrs.evolve(server, role=role, log=log)
    server, messages = send_to(cluster, server, others, heartbeat=True)
    return Transition(server, because, messages, HEARTBEAT)


def send_heartbeats(cluster: Cluster, server: Server) -> Transition:
    """Send heartbeats to all followers. If a request with entries was lost, send the entries again (§5.3)."""
    answers: Outgoing = ()
    # If the state machine could not execute a committed command earlier, try again now.
    if server.last_applied < server.commit_index:
        server, answers = apply_committed(cluster, server, server.commit_index)
    server = _with_all_batched(server)
    role = server.as_leader
    to = cluster.rules.heartbeat_to(role, cluster.others(server))
    server, messages = send_to(cluster, server, to, heartbeat=True)
    because = _heartbeat_because(server.id, server.current_term)
    return Transition(server, because, answers + messages, HEARTBEAT)


@lru_cache(maxsize=256)
def _heartbeat_because(me: int, term: int) -> tuple[Explanation, ...]:
    return explain(why.SEND_HEARTBEAT, me, term=term)


def _with_all_batched(server: Server) -> Server:
    role = server.as_leader
    if role.batched == server.log.last_index:
        return server
    return server.with_role(replace(role, batched=server.log.last_index))


def accept_command(cluster: Cluster, server: Server, request: ClientRequest) -> Transition:
    """Append a client's command to the log, and send it to the followers (§5.3, §8).

    If this server is not the leader, tell the client which server is the leader.
    """
    command, role = request.command, server.role
    if not isinstance(role, Leader):
        redirect = NotLeader(command.serial, server.leader_id)
        answers: Outgoing = ((command.client, redirect),) if command.client else ()
        because = explain(why.SEND_TO_LEADER, server.id, leader=server.leader_id)
        return Transition(server, because, answers)
    index = server.log.last_index + 1
    result = "ok"
    if session_limit(command.text):
        session = cluster.rules.session_id(index, command.client)
        command, result = attrs.evolve(command, session=session), str(session)
    term = cluster.rules.entry_term(server.current_term, command)
    log = server.log.append((Entry(index, term, command),))
    answers = ()
    # Usually, the response must wait until the entry is committed. Otherwise, a later leader could
    # replace an entry whose client believes that its command was executed.
    if cluster.rules.may_answer(index, server.commit_index):
        answers = ((command.client, ClientResponse(command.serial, result)),)
    if index - role.batched < cluster.options.batch:
        server = server.with_log(log)
        batch = cluster.options.batch
        because = explain(why.GATHER, server.id, index=index, term=term, batch=batch)
        return Transition(server, because, answers, batch=True)
    server = replace(server, log=log, role=replace(role, batched=index))
    followers = cluster.others(server)
    server, messages = send_to(cluster, server, followers)
    # If no follower has responded to its last request, the entry waits for the responses.
    waits = followers and not messages
    because = explain(why.LEADER_APPENDS, server.id, index=index, term=term, exception=waits)
    return Transition(server, because, answers + messages)


def send_batch(cluster: Cluster, server: Server) -> Transition:
    """Send all commands that the leader has collected to the followers."""
    role = server.role
    if not isinstance(role, Leader) or role.batched == server.log.last_index:
        return without_messages(server, why.NOTHING_GATHERED)
    because = explain(why.SEND_BATCH, server.id, count=server.log.last_index - role.batched)
    server, messages = send_to(cluster, _with_all_batched(server), cluster.others(server))
    return Transition(server, because, messages)


def note_durable(cluster: Cluster, server: Server, done: Persisted) -> Transition:
    """After a disk write, count a candidate's own vote or the leader's own copy of the entries.

    A leader can send entries to followers before they are on its own disk (dissertation §10.2.1). But if it
    counted its own copy before the write, a crash could delete a committed entry from a majority.
    """
    because = _durable_because(server.id)
    role = server.role
    if isinstance(role, Candidate) and done.term == server.current_term:
        # In a cluster with one server, the candidate's own vote is a majority.
        if cluster.rules.wins_at_once(role.granted, cluster.configuration_of(server)):
            values = {"term": server.current_term, "granted": role.granted}
            return become_leader(cluster, server, explain(why.WIN_ELECTION, server.id, **values))
        return Transition(server, because)
    if (
        not isinstance(role, Leader)
        # Ignore disk writes from earlier terms, because another leader may have replaced their
        # entries.
        or done.term != server.current_term
        or done.last_index <= role.match_index[server.id]
    ):
        return Transition(server, because)
    match_index = {**role.match_index, server.id: done.last_index}
    return advance_commit_index(
        cluster, server.with_role(replace(role, match_index=match_index)), because
    )


@lru_cache(maxsize=256)
def _durable_because(me: int) -> tuple[Explanation, ...]:
    return explain(why.ALREADY_DURABLE, me)


@lru_cache(maxsize=4096)
def _nothing_new(me: int, other: int) -> tuple[Explanation, ...]:
    return explain(why.NOTHING_NEW, me, other=other)


def handle_append_entries_response(
    cluster: Cluster, server: Server, follower: int, response: AppendEntriesResponse
) -> Transition:
    """Handle a follower's response to an AppendEntries request.

    If the request was successful, store which entries the follower has. Otherwise, send earlier
    entries.
    """
    role = server.role
    if not isinstance(role, Leader):
        return without_messages(server, why.IGNORE_LATE_ANSWER)
    if follower not in role.flow:
        return without_messages(server, IGNORE_REMOVED, other=follower)
    if response.success:
        # Responses can arrive late and in any order. So the match index follows from the response and
        # never decreases. The leader's log may already contain entries that it has not sent yet.
        rules = cluster.rules
        match = rules.match_index_after_success(server, role.match_index[follower], response)
        return count_copy(cluster, server, role, follower, match, response.match_index)
    return backtrack_next_index(cluster, server, role, follower, response)


def count_copy(
    cluster: Cluster, server: Server, role: Leader, follower: int, match: int, answered: int
) -> Transition:
    """Store that the follower has all entries up to ``match``, and send the next entries to it.

    ``answered`` is the last index in the request that the follower has answered. It can be lower
    than ``match`` if an old response arrives late.
    """
    known, flow = role.match_index[follower], role.flow[follower]
    following = cluster.rules.next_index_after_success(role.next_index[follower], match)
    nothing_answered = not flow.in_flight or answered < flow.in_flight[0]
    if match == known and following == role.next_index[follower] and nothing_answered:
        return Transition(server, _nothing_new(server.id, follower))
    flow = _without_answered(flow, match, answered)
    requests, following, flow = next_requests(
        cluster, server, role, following, flow, heartbeat=False
    )
    role = replace(
        role,
        next_index={**role.next_index, follower: following},
        match_index={**role.match_index, follower: match} if match != known else role.match_index,
        flow={**role.flow, follower: flow},
    )
    messages = tuple([(follower, request) for request in requests])
    because = explain(why.COUNT_COPY, server.id, other=follower, index=match)
    return advance_commit_index(cluster, replace(server, role=role), because, messages)


def _without_answered(flow: ReplicationWindow, match: int, answered: int) -> ReplicationWindow:
    """Remove the requests that a follower has answered: all requests up to index ``answered``."""
    if flow.transfer is not None:
        return flow if match < flow.transfer.last_included_index else IDLE
    left = tuple([last for last in flow.in_flight if last > answered])
    # Some requests still have no response. So do not change ``probing``, which says whether the
    # leader sends only one request at a time.
    return ReplicationWindow(left, answered + 1, probing=flow.probing) if left else IDLE


def backtrack_next_index(
    cluster: Cluster, server: Server, role: Leader, follower: int, response: AppendEntriesResponse
) -> Transition:
    """After a rejection, decrease the follower's next index, and send earlier entries (§5.3)."""
    if follower in cluster.lost_data and 0 < response.conflict_index <= role.match_index[follower]:
        return forget_match_index(server, role, follower, response)
    first = _next_try(cluster, server.log, role, follower, response)
    if first >= role.next_index[follower]:
        # This rejection is a duplicate or belongs to an older request. If the leader sent a new
        # request for each duplicate, the number of messages would grow. If a request was lost, the
        # next heartbeat repeats it.
        match = role.match_index[follower]
        if response.conflict_index and _is_late(server.log, match, response):
            return without_messages(server, why.IGNORE_REJECTION, other=follower, index=match)
        return Transition(server, _nothing_new(server.id, follower))
    next_index = {**role.next_index, follower: first}
    role = replace(role, next_index=next_index, flow={**role.flow, follower: PROBING})
    server, messages = send_to(cluster, server.with_role(role), (follower,), heartbeat=True)
    because = explain(why.BACK_OFF, server.id, other=follower, index=first)
    return Transition(server, because, messages)


def forget_match_index(
    server: Server, role: Leader, follower: int, refusal: AppendEntriesResponse
) -> Transition:
    """With the next heartbeat, send entries again that a follower had confirmed before its disk lost data.

    The rejection may only be late. That is harmless, because a low match index only delays commits.
    A follower that has committed other entries can never be repaired. If the leader answered at once,
    both would exchange messages without a pause, for ever.
    """
    first = min(refusal.conflict_index, server.log.last_index + 1)
    forgotten = replace(
        role,
        next_index={**role.next_index, follower: first},
        match_index={**role.match_index, follower: 0},
        flow={**role.flow, follower: PROBING},
    )
    because = explain(RESEND_LOST_ENTRIES, server.id, other=follower, index=first)
    return Transition(server.with_role(forgotten), because)


def _next_try(
    cluster: Cluster, log: Log, role: Leader, follower: int, refusal: AppendEntriesResponse
) -> int:
    """After a follower has rejected entries, return the index of the entry to send next."""
    known, following = role.match_index[follower], role.next_index[follower]
    flow = role.flow[follower]
    # The leader does not go back to earlier entries in these cases:
    # - The follower rejected the request because of its term, not because of the entries.
    # - The leader is sending a snapshot to the follower.
    # - The follower has stored the entries since it sent the rejection.
    if not refusal.conflict_index or flow.transfer is not None or _is_late(log, known, refusal):
        return following
    if cluster.options.skip_terms:
        return cluster.rules.back_off(log, known, refusal)
    if flow.probing:
        # Go back by one entry after each rejection, as in §5.3.
        return max(known + 1, following - 1)
    # Earlier responses have shown that the logs match. So the follower rejected this request only
    # because an earlier request was lost. Send all entries again, beginning with the oldest request
    # without a response.
    return flow.start or following


def _is_late(log: Log, match_index: int, refusal: AppendEntriesResponse) -> bool:
    """Return whether a rejection arrived late, after the follower has confirmed the same entries."""
    if refusal.conflict_index > match_index:
        return False
    term = log.term_at(match_index)  # if a snapshot contains the entry, its term is unknown (None)
    return not refusal.conflict_term or term not in (None, refusal.conflict_term)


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
        return Transition(server, _nothing_new(server.id, follower))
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
    role = attrs.evolve(role, flow={**role.flow, follower: ReplicationWindow(transfer=transfer)})
    because = explain(reason, server.id, other=follower, offset=offset)
    return Transition(server.with_role(role), because, messages)


def advance_commit_index(
    cluster: Cluster, server: Server, because: tuple[Explanation, ...], messages: Outgoing = ()
) -> Transition:
    """Commit all entries that a majority stores, if the last of them is from the current term (§5.4.2)."""
    role, log, term, known = server.as_leader, server.log, server.current_term, server.commit_index
    configuration = cluster.configuration_of(server)
    replicated = cluster.rules.replicated_index(role, configuration)
    commit_index = cluster.rules.leader_commit_index(log, replicated, term, known)
    if commit_index > known:
        server, answers = apply_committed(cluster, server, commit_index)
        messages += answers
        holders = frozenset([s for s, match in role.match_index.items() if match >= commit_index])
        if configuration.permanent:
            holders = frozenset(filter(configuration.has_vote, holders))
        entry_term = log.term_at(commit_index) or 0
        values = {"index": commit_index, "term": term, "holders": holders}
        # If a bug is enabled, the leader can commit entries that are not safe.
        if is_wrong := entry_term != term or not is_quorum(holders, configuration):
            values["entry_term"] = entry_term
        because += explain(why.LEADER_COMMITS, server.id, exception=is_wrong, **values)
        if cluster.options.parallel_write and role.match_index[server.id] < commit_index:
            because += explain(why.COMMIT_WITHOUT_OWN_COPY, server.id, index=commit_index)
    elif commit_index < known:  # Only a wrong rule decreases the commit index.
        server, _ = apply_committed(cluster, server, commit_index)
    elif replicated > known:
        entry_term = log.term_at(replicated) or 0
        values = {"index": replicated, "term": term, "entry_term": entry_term}
        because += explain(why.HOLD_COMMIT, server.id, **values)
    return Transition(server, because, messages)
