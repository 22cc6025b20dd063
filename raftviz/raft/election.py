"""Leader election: how servers start elections, respond to vote requests and count votes (§5.2, §5.4.1)."""

import attrs
from msgspec.structs import replace

from raftviz.raft import narration
from raftviz.raft import reasons as why
from raftviz.raft.cluster import Cluster
from raftviz.raft.extensions.reasons import DOES_NOT_CAMPAIGN, HAS_NO_VOTE
from raftviz.raft.leader import become_leader
from raftviz.raft.messages import RequestVoteRequest, RequestVoteResponse
from raftviz.raft.reasons import explain
from raftviz.raft.server import Candidate, Follower, Leader, Server
from raftviz.raft.transition import ELECTION, KEEP, Transition, without_messages


def start_election(
    cluster: Cluster,
    server: Server,
    *,
    early: bool = False,
    asked_by: int = 0,
    has_pre_votes: bool = False,
) -> Transition:
    """Start an election: increment the term, and request the votes of the other servers (§5.2).

    ``early`` is true if a user made the election timer expire early. ``asked_by`` is the leader that
    asked this server to take over, or 0 (dissertation §3.10).
    """
    if isinstance(server.role, Leader):
        return without_messages(server, why.FIRED_TOO_LATE)
    if not cluster.rules.may_start_election(server, cluster.configuration_of(server)):
        if isinstance(server.role, Follower):
            # The server has received no heartbeat for a whole election timeout. So it no longer
            # knows whether there is a leader.
            server = server.with_role(attrs.evolve(server.role, leader_id=0))
        return Transition(server, explain(HAS_NO_VOTE, server.id), timer=ELECTION)
    if not cluster.options.campaign:
        return _without_election(server, asked_by)
    term = cluster.rules.election_term(server)
    because = narration.election_started(
        cluster, server, term, asked_by, early=early, has_pre_votes=has_pre_votes
    )
    server = replace(
        server,
        current_term=term,
        voted_for=server.id,
        role=Candidate(granted=frozenset({server.id})),
    )
    requests = _vote_requests(cluster, server, transfer=bool(asked_by))
    # Each server draws a new random timeout for each election. Otherwise, candidates that once
    # started at the same time would split the votes again and again (§5.2).
    return Transition(server, because, requests, cluster.rules.timer_for_election())


def resend_vote_requests(cluster: Cluster, server: Server) -> Transition:
    """Let a candidate send its request to all voters again. A repeated request changes no vote (§5.5)."""
    log = cluster.rules.last_log(server.log)
    request = RequestVoteRequest(server.current_term, server.id, *log)
    requests = tuple((voter, request) for voter in voters_to_ask(cluster, server))
    return Transition(server, explain(why.RESEND_VOTE_REQUESTS, server.id), requests)


def _without_election(server: Server, asked_by: int) -> Transition:
    """Keep a server a follower, because it never starts an election. A candidate gives up."""
    if asked_by:
        return without_messages(server, DOES_NOT_CAMPAIGN, other=asked_by, exception=True)
    role = server.role if isinstance(server.role, Follower) else Follower()
    server = server.with_role(attrs.evolve(role, leader_id=0))
    return Transition(server, explain(DOES_NOT_CAMPAIGN, server.id), timer=ELECTION)


def voters_to_ask(cluster: Cluster, server: Server) -> tuple[int, ...]:
    """Return the other servers that can vote, according to the latest configuration in the server's log."""
    configuration = cluster.configuration_of(server)
    if not configuration.learners and not configuration.permanent:
        return cluster.others(server)
    return tuple(other for other in cluster.others(server) if configuration.has_vote(other))


def _vote_requests(
    cluster: Cluster, server: Server, *, transfer: bool = False
) -> tuple[tuple[int, RequestVoteRequest], ...]:
    """Return the vote requests of a candidate to all servers that have not responded yet."""
    role = server.role
    assert isinstance(role, Candidate)
    answered = (role.tally | role.refused) - {server.id}
    others = cluster.rules.vote_request_recipients(voters_to_ask(cluster, server), answered)
    if not others:
        return ()
    log = cluster.rules.last_log(server.log)
    request = RequestVoteRequest(server.current_term, server.id, *log, transfer)
    return tuple((other, request) for other in others)


def is_up_to_date(cluster: Cluster, voter: Server, last_log_index: int, last_log_term: int) -> bool:
    """Return whether a candidate's log is good enough for a voter that follows the cluster's rules (§5.4.1)."""
    rule = cluster.bind(cluster.rules.log_is_up_to_date, voter)
    return rule(voter.log, last_log_index, last_log_term)


def handle_request_vote(
    cluster: Cluster, server: Server, request: RequestVoteRequest
) -> Transition:
    """Respond to a vote request (Figure 2, RequestVote RPC).

    If the request has a higher term, the caller has already updated the server's current term.
    """
    rules, candidate = cluster.rules, request.candidate_id
    # 1. Reject a candidate from an old term. The response tells it the current term (§5.1).
    if not rules.accepts_term(server.current_term, request.term):
        reason = why.REFUSE_VOTE_STALE_TERM
    # 2. Vote only once in a term. Otherwise, two candidates could win the same election (§5.2).
    elif not rules.may_vote(rules.binding_vote(server, request), candidate):
        reason = why.REFUSE_VOTE_ALREADY_VOTED
    # Do not vote for a server that could lack committed entries. As the leader, it would delete
    # these entries from all other logs (§5.4.1).
    elif not is_up_to_date(cluster, server, request.last_log_index, request.last_log_term):
        reason = why.REFUSE_VOTE_LOG_BEHIND
    else:
        reason = why.GRANT_VOTE
    granted = reason is why.GRANT_VOTE
    because = narration.vote_request_handled(reason, server, request)
    if granted and server.voted_for != candidate:
        server = replace(server, voted_for=candidate)
    # A server that votes for a candidate resets its timer, so that the candidate has time to win.
    timer = rules.timer_after_vote_request(granted)
    if isinstance(server.role, Leader):
        timer = KEEP  # A leader has no election timer.
    response = RequestVoteResponse(server.current_term, granted)
    return Transition(server, because, ((candidate, response),), timer)


def count_vote(
    cluster: Cluster, server: Server, voter: int, response: RequestVoteResponse
) -> Transition:
    """Handle the response to a vote request.

    If a majority has voted for this server, it becomes the leader (§5.2).
    """
    role = server.role
    if not isinstance(role, Candidate):
        return without_messages(server, why.IGNORE_LATE_VOTE)
    configuration = cluster.configuration_of(server)
    if not response.vote_granted:
        role = attrs.evolve(role, refused=role.refused | {voter})
        has_quorum = cluster.rechecks and cluster.rules.quorum(role.tally, configuration)
        if cluster.rules.has_won(Candidate(role.tally, role.refused), has_quorum, configuration):
            won = narration.won_without_new_vote(cluster, server, role)
            return become_leader(cluster, server, won)
        server = server.with_role(role)
        because = explain(why.NOTE_REFUSAL, server.id, other=voter, term=server.current_term)
        return Transition(server, because, _vote_requests(cluster, server))
    tally = cluster.rules.add_vote(role.tally, voter, configuration)
    counted = role.with_tally(tally, voter)
    server = server.with_role(counted)
    has_quorum = cluster.rules.quorum(tally, configuration)
    if cluster.rules.has_won(Candidate(tally, role.refused), has_quorum, configuration):
        because = narration.vote_counted(why.WIN_ELECTION, cluster, server, role, voter, response)
        return become_leader(cluster, server, because)
    because = narration.vote_counted(why.COUNT_VOTE, cluster, server, role, voter, response)
    return Transition(server, because, _vote_requests(cluster, server))
