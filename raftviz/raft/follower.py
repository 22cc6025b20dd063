"""What a follower does with AppendEntries requests, and how servers react to a higher term (§5.1, §5.3)."""

from msgspec.structs import replace

from raftviz.raft import narration
from raftviz.raft import reasons as why
from raftviz.raft.addresses import Address
from raftviz.raft.apply import apply_committed
from raftviz.raft.cluster import Cluster
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse, Outgoing
from raftviz.raft.reasons import Because, explain
from raftviz.raft.rules import first_conflict
from raftviz.raft.server import Candidate, Follower, Leader, Server
from raftviz.raft.transition import ELECTION, FOLLOW, KEEP, Timer, Transition


def handle_append_entries(
    cluster: Cluster, server: Server, request: AppendEntriesRequest, before: Server | None = None
) -> Transition:
    """Respond to an AppendEntries request (Figure 2).

    If the request has a higher term, the caller has already updated the server's current term.
    Then ``before`` is the server with its earlier term.
    """
    rules, leader = cluster.rules, request.leader_id
    # 1. Reject a leader from an old term. The response tells it the current term (§5.1).
    if not cluster.bind(rules.accepts_leader, before or server)(server.current_term, request.term):
        return _reject_leader(server, request, why.REJECT_STALE_LEADER)
    # A term has at most one leader, so this can happen only if a bug is enabled (§5.2).
    if type(server.role) is Leader:
        return _reject_leader(server, request, why.REJECT_SECOND_LEADER)
    because: Because = ()
    receiver = server
    # Only the winner of the election sends these requests. So other candidates give up (§5.2).
    if not isinstance(server.role, Follower) or server.role.leader_id != leader:
        because = explain(why.FOLLOW_LEADER, server.id, leader=leader, term=request.term)
        log, server = server.log, _followed(cluster, server, leader)
        because += narration.entries_given_up(server, log, leader)
    # 2. Accept entries only if the logs match up to them. By induction, they then match completely
    # up to the last new entry. This is the Log Matching Property (§5.3).
    if not rules.entries_match(server.log, request.prev_log_index, request.prev_log_term):
        rejection = _rejection_as_candidate(cluster, receiver, request)
        return rejection or _reject_entries(
            cluster, server, request, because, rules.timer_after_rejection()
        )
    # 3. Delete conflicting entries. 4. Append the new entries (§5.3).
    if request.entries:
        conflict = first_conflict(server.log, request.entries)
        if rejection := _rejection_for_conflict(cluster, server, request, because, conflict):
            return rejection
        old, new = server.log, rules.merge_entries(server.log, request.entries)
        if new is not old:
            server = server.with_log(new)
            because += narration.log_changed(cluster, server, old, request, conflict)
    # 5. Apply the entries that the leader has committed, but only up to the last entry of this request.
    # Later entries in this log may still conflict with the leader's log (§5.3).
    commit_index = rules.commit_index_from(request, server.log, server.commit_index)
    results: Outgoing = ()
    if commit_index > server.last_applied or commit_index < server.commit_index:
        if commit_index > server.commit_index:
            because += explain(why.FOLLOWER_COMMITS, server.id, leader=leader, index=commit_index)
        server, results = apply_committed(cluster, server, commit_index)
    answer = AppendEntriesResponse(
        server.current_term,
        success=True,
        match_index=rules.acknowledged_index(request, server.log),
        round=request.round,
    )
    because = because or narration.heartbeat_received(server.id, leader, request.term)
    # A message from the current leader resets the election timer (Figure 2, Followers).
    return Transition(server, because, ((leader, answer), *results), FOLLOW)


def _followed(cluster: Cluster, server: Server, leader: int) -> Server:
    """Make the server a follower of this leader.

    It keeps its vote. Otherwise, it could vote for another server in the same term (§5.2).
    """
    term = server.current_term
    vote = cluster.rules.vote_in_term(server.voted_for, term, term)
    if vote != server.voted_for:
        server = replace(server, voted_for=vote)
    log = cluster.rules.log_with_new_leader(server, leader)
    return replace(server, role=Follower(leader), log=log)


def _reject_leader(server: Server, request: AppendEntriesRequest, reason: why.Reason) -> Transition:
    because = narration.leader_rejected(reason, server, request)
    response = AppendEntriesResponse(server.current_term, success=False)
    return Transition(server, because, ((request.leader_id, response),))


def _rejection_as_candidate(
    cluster: Cluster, server: Server, request: AppendEntriesRequest
) -> Transition | None:
    """Let a candidate reject entries without following the leader. In correct Raft, this never happens."""
    if type(server.role) is not Candidate or cluster.rules.follows_despite_mismatch():
        return None
    return _reject_entries(cluster, server, request, (), KEEP)


def _rejection_for_conflict(
    cluster: Cluster,
    server: Server,
    request: AppendEntriesRequest,
    because: Because,
    conflict: int | None,
) -> Transition | None:
    """Reject entries if a conflict prevents storing them. In correct Raft, this never happens."""
    rules, previous = cluster.rules, request.prev_log_index
    if not rules.keeps_committed(conflict, server.commit_index):
        because += explain(why.REJECT_COMMITTED, server.id, index=conflict)
        return _reject(server, request, because, server.commit_index + 1)
    kept = previous if conflict is None else rules.kept_at_conflict(previous, server.commit_index)
    if kept == previous:
        return None
    # The new entries would follow a gap, so the leader must first send the deleted entries again.
    server = server.with_log(server.log.truncate_from(kept + 1))
    values = {"leader": request.leader_id, "index": kept + 1, "conflict": conflict}
    because += explain(why.DELETE_BEFORE_CONFLICT, server.id, **values)
    return _reject_entries(cluster, server, request, because, FOLLOW)


def _reject_entries(
    cluster: Cluster, server: Server, request: AppendEntriesRequest, because: Because, timer: Timer
) -> Transition:
    """Reject entries, because the log lacks the entry before them or has a different entry there.

    The response says with which entry the leader should try again.
    """
    log, index = server.log, request.prev_log_index
    because += narration.entries_rejected(server, request)
    conflict = log.last_index + 1, 0
    if log.term_at(index) is not None:
        conflict = cluster.rules.conflict_at(log, index, request.prev_log_term)
    if timer is KEEP:
        # A lease relies on the timer's reset, so this response must not confirm the leader's round.
        request = replace(request, round=0)
    return replace(_reject(server, request, because, *conflict), timer=timer)


def _reject(
    server: Server,
    request: AppendEntriesRequest,
    because: Because,
    conflict_index: int,
    conflict_term: int = 0,
) -> Transition:
    response = AppendEntriesResponse(
        server.current_term,
        success=False,
        conflict_index=conflict_index,
        conflict_term=conflict_term,
        round=request.round,
    )
    return Transition(server, because, ((request.leader_id, response),), FOLLOW)


def step_down(cluster: Cluster, server: Server, sender: Address, term: int) -> Transition:
    """Make the server a follower in the higher term of a message. It has not voted in this term yet (§5.1)."""
    # Leaders have no election timer. So if a leader becomes a follower, start an election timer.
    # Other servers keep their running timer.
    timer = ELECTION if isinstance(server.role, Leader) else KEEP
    reason = why.STEP_DOWN if term > server.current_term else why.STEP_DOWN_IN_TERM
    if term < server.current_term:  # Only a changed rule does this.
        reason = why.RETURN_TO_TERM
    because = explain(reason, server.id, other=sender, term=term)
    server = replace(
        server,
        current_term=term,
        voted_for=cluster.rules.vote_in_term(server.voted_for, server.current_term, term),
        role=Follower(),
    )
    return Transition(server, because, timer=timer)


def keep_leading(cluster: Cluster, server: Server, sender: Address, term: int) -> Transition:
    """Move a leader to a higher term without ending its role. Only a changed rule does this."""
    moved = step_down(cluster, server, sender, term).server.with_role(server.role)
    return Transition(moved, explain(why.STAY_LEADER, server.id, other=sender, term=term))


def forgets_leader(before: Server, after: Server) -> bool:
    """Return whether a server that restarts its election timer forgets when it last heard from a leader.

    The restart alone does not decide this. A follower also restarts its timer if it grants a late vote
    in the leader's term, and the leader's lease still relies on this follower (dissertation §6.4.1).
    """
    return after.current_term != before.current_term or after.role != before.role
