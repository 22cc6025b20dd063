"""PreVote: before an election, a server asks whether it could win (dissertation §9.6).

Without PreVote, a disconnected server increments its term again and again. When it reconnects, its
higher term forces a working leader to step down.
"""

import attrs
from msgspec.structs import replace

from raftviz.raft.cluster import Cluster
from raftviz.raft.election import is_up_to_date, start_election, voters_to_ask
from raftviz.raft.extensions import narration
from raftviz.raft.extensions import reasons as why
from raftviz.raft.messages import PreVoteRequest, PreVoteResponse
from raftviz.raft.narration import has_written_quorum, timed_out
from raftviz.raft.reasons import explain
from raftviz.raft.server import Leader, PreCandidate, Server
from raftviz.raft.transition import Transition, without_messages


def ask_pre_votes(cluster: Cluster, server: Server, *, early: bool = False) -> Transition:
    """Before an election, ask all voters whether they would vote for this server.

    If no other votes are needed, start the election at once.
    """
    rules, configuration = cluster.rules, cluster.configuration_of(server)
    granted = frozenset({server.id})
    if (
        isinstance(server.role, Leader)
        or not cluster.options.campaign
        or not rules.may_start_election(server, configuration)
        or rules.quorum(granted, configuration)
    ):
        return start_election(cluster, server, early=early)
    request = PreVoteRequest(server.current_term + 1, server.id, *rules.last_log(server.log))
    return Transition(
        server.with_role(PreCandidate(granted)),
        timed_out(why.ASK_PRE_VOTES, server, request.term, early=early),
        tuple((voter, request) for voter in voters_to_ask(cluster, server)),
        rules.timer_for_election(),
    )


def handle_pre_vote_request(
    cluster: Cluster, server: Server, request: PreVoteRequest, *, heard_recently: bool
) -> Transition:
    """Tell another server whether this server would vote for it, without changing any state."""
    rules, other = cluster.rules, request.candidate_id
    if not rules.answers_pre_vote(server.current_term, request.term):
        terms = {"term": server.current_term, "their_term": request.term - 1}
        return without_messages(server, why.IGNORE_PRE_VOTE_REQUEST, other=other, **terms)
    # If no server has moved to a higher term, a leader can continue after a pause. Its heartbeats then
    # arrive earlier than the end of an election.
    leads = isinstance(server.role, Leader) and request.term == server.current_term + 1
    if rules.hears_from_leader(server, heard_recently or leads):
        reason = why.REFUSE_PRE_VOTE_LEADER
    elif not rules.accepts_term(server.current_term, request.term) or (
        request.term == server.current_term and not rules.may_vote(server.voted_for, other)
    ):
        reason = why.REFUSE_PRE_VOTE_TERM
    elif not is_up_to_date(cluster, server, request.last_log_index, request.last_log_term):
        reason = why.REFUSE_PRE_VOTE_LOG
    else:
        reason = why.GRANT_PRE_VOTE
    granted = reason is why.GRANT_PRE_VOTE
    response = PreVoteResponse(request.term if granted else server.current_term, granted)
    because = narration.pre_vote_request_handled(reason, server, request)
    return Transition(server, because, ((other, response),))


def count_pre_vote(
    cluster: Cluster, server: Server, voter: int, response: PreVoteResponse
) -> Transition:
    """Handle a pre-vote response. If a majority would vote for this server, start the election."""
    role = server.role
    is_late = response.vote_granted and response.term != server.current_term + 1
    if not isinstance(role, PreCandidate) or is_late:
        return without_messages(server, why.IGNORE_LATE_PRE_VOTE, other=voter)
    if not response.vote_granted:
        role = attrs.evolve(role, refused=role.refused | {voter})
        return without_messages(server.with_role(role), why.NOTE_PRE_REFUSAL, other=voter)
    role = attrs.evolve(role, granted=role.granted | {voter})
    server = server.with_role(role)
    is_changed = has_written_quorum(cluster)
    granted = cluster.configuration_of(server).voters_among(role.granted)
    because = explain(
        why.COUNT_PRE_VOTE, server.id, exception=is_changed, other=voter, granted=granted
    )
    if not cluster.rules.quorum(role.granted, cluster.configuration_of(server)):
        return Transition(server, because)
    election = start_election(cluster, server, has_pre_votes=True)
    return replace(election, because=because + election.because)
