"""What a leader does with AppendEntries responses: count copies, or go back to earlier entries (§5.3)."""

from msgspec.structs import replace

from raftviz.raft import narration
from raftviz.raft import reasons as why
from raftviz.raft.cluster import Cluster
from raftviz.raft.commit import advance_commit_index, has_missed_commit
from raftviz.raft.extensions.reasons import IGNORE_REMOVED, RESEND_LOST_ENTRIES
from raftviz.raft.log import Log
from raftviz.raft.messages import AppendEntriesResponse
from raftviz.raft.reasons import explain
from raftviz.raft.replication_requests import next_requests, send_to
from raftviz.raft.server import IDLE, PROBING, Leader, ReplicationWindow, Server
from raftviz.raft.transition import Transition, without_messages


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
    is_known = match == known and following == role.next_index[follower] and nothing_answered
    if is_known and not has_missed_commit(cluster, server):
        return Transition(server, narration.nothing_learned(server.id, follower))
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
        is_late = _is_late(server.log, role.match_index[follower], response)
        return Transition(server, narration.rejection_ignored(server, follower, is_late=is_late))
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
    if cluster.rules.skips_terms(cluster.options.skip_terms):
        retry_index = cluster.rules.back_off(log, known, refusal)
    elif flow.probing:
        # Go back by one entry after each rejection, as in §5.3.
        retry_index = max(known + 1, following - 1)
    else:
        # Earlier responses have shown that the logs match. So the follower rejected this request only
        # because an earlier request was lost. Send all entries again, beginning with the oldest request
        # without a response.
        retry_index = flow.start or following
    return cluster.rules.next_index_after_rejection(following, known, retry_index)


def _is_late(log: Log, match_index: int, refusal: AppendEntriesResponse) -> bool:
    """Return whether a rejection arrived late, after the follower has confirmed the same entries."""
    if not refusal.conflict_index or refusal.conflict_index > match_index:
        return False
    term = log.term_at(match_index)  # if a snapshot contains the entry, its term is unknown (None)
    return not refusal.conflict_term or term not in (None, refusal.conflict_term)
