"""Tests of leader election (§5.2)."""

import pytest

from raftviz.raft import reasons as why
from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Cluster
from raftviz.raft.inputs import Persisted
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.raft.server import Candidate, Follower, Leader, Server
from raftviz.raft.transition import Timer
from tests.raft.builders import (
    FIVE,
    PLAIN,
    THREE,
    answer,
    append,
    append_success,
    candidate,
    fire,
    leader,
    leader_role,
    reasons,
    receive,
    sent,
    server,
    vote,
    vote_request,
    win_election,
)


def test_servers_start_as_followers_without_a_leader() -> None:
    assert Server(1).role == Follower(0)
    assert (Server(1).current_term, Server(1).voted_for) == (0, 0)


@pytest.mark.parametrize("who", [server(4), candidate(4)])
def test_an_election_timeout_starts_an_election_in_the_next_term(who: Server) -> None:
    transition = fire(THREE, who)
    after = transition.server
    assert (after.current_term, after.voted_for) == (5, 1)
    assert after.role == Candidate(frozenset({1}))
    assert [to for to, _ in sent(transition, RequestVoteRequest)] == [2, 3]
    assert transition.timer is Timer.ELECTION


def test_votes_of_an_earlier_election_do_not_count() -> None:
    who = receive(FIVE, candidate(4), 2, vote(4)).server
    assert fire(FIVE, who).server.role == Candidate(frozenset({1}))


@pytest.mark.parametrize(("size", "needed"), [(2, 2), (3, 2), (4, 3), (5, 3), (7, 4), (9, 5)])
def test_a_candidate_needs_votes_from_a_majority_of_the_cluster(size: int, needed: int) -> None:
    """etcd: TestLeaderElectionInOneRoundRPC."""
    cluster = Cluster.of_size(size)
    who = candidate(4)
    for voter in range(2, needed + 1):
        assert isinstance(who.role, Candidate)
        who = receive(cluster, who, voter, vote(4)).server
    assert isinstance(who.role, Leader)


def test_a_single_server_becomes_the_leader_once_its_vote_is_stored() -> None:
    alone = Cluster.of_size(1)
    stands = fire(alone, Server(1))
    assert isinstance(stands.server.role, Candidate)
    wins = step(alone, stands.server, Persisted(1, 0))
    assert isinstance(wins.server.role, Leader)
    assert wins.timer is Timer.HEARTBEAT
    assert stands.messages == wins.messages == ()


def test_storing_its_own_vote_does_not_win_an_election_of_several_servers() -> None:
    assert isinstance(step(THREE, candidate(4), Persisted(4, 0)).server.role, Candidate)


def test_a_stored_vote_of_an_earlier_term_does_not_count() -> None:
    alone = Cluster.of_size(1)
    assert isinstance(step(alone, candidate(4), Persisted(3, 0)).server.role, Candidate)


def test_a_duplicate_vote_counts_once() -> None:
    who = receive(FIVE, candidate(4), 2, vote(4)).server
    assert isinstance(receive(FIVE, who, 2, vote(4)).server.role, Candidate)


def test_a_rejection_does_not_count_as_a_vote() -> None:
    who = candidate(4)
    for voter in (2, 3):
        who = receive(THREE, who, voter, vote(4, granted=False)).server
    assert who.role == Candidate(frozenset({1}), frozenset({2, 3}))


def test_the_vote_of_a_server_outside_the_cluster_does_not_count() -> None:
    assert isinstance(receive(THREE, candidate(4), 9, vote(4)).server.role, Candidate)


@pytest.mark.parametrize("who", [server(4), leader(4)])
def test_a_late_vote_after_the_election_has_no_effect(who: Server) -> None:
    transition = receive(THREE, who, 2, vote(4))
    assert transition.server is who
    assert reasons(transition) == [why.IGNORE_LATE_VOTE]


def test_a_new_leader_sends_heartbeats_immediately() -> None:
    transition = win_election(FIVE, server(3, (1, 3)))
    messages = sent(transition, AppendEntriesRequest)
    assert [to for to, _ in messages] == [2, 3, 4, 5]
    assert {(m.term, m.leader_id, m.prev_log_index, m.prev_log_term) for _, m in messages} == {
        (4, 1, 2, 3)
    }
    assert transition.timer is Timer.HEARTBEAT


def test_a_new_leader_initializes_next_index_and_match_index() -> None:
    """Figure 2: nextIndex is the last log index + 1, and matchIndex is 0 for all followers."""
    role = leader_role(win_election(Cluster.of_size(3, PLAIN), server(3, (1, 3))).server)
    assert role.next_index == {2: 3, 3: 3}
    assert role.match_index == {1: 2, 2: 0, 3: 0}


def test_a_leader_sends_heartbeats_to_all_followers_and_resets_its_timer() -> None:
    transition = fire(THREE, leader(4, (4,), match={2: 1, 3: 1}))
    assert [(to, m.entries) for to, m in sent(transition, AppendEntriesRequest)] == [
        (2, ()),
        (3, ()),
    ]
    assert transition.timer is Timer.HEARTBEAT
    assert transition.server.current_term == 4


@pytest.mark.parametrize("term", [4, 5])
def test_a_candidate_follows_a_leader_whose_term_is_not_lower(term: int) -> None:
    transition = receive(THREE, candidate(4), 2, append(term))
    assert transition.server.role == Follower(2)
    assert transition.server.current_term == term
    assert transition.timer is Timer.FOLLOW


def test_a_candidate_ignores_a_leader_with_a_stale_term() -> None:
    transition = receive(THREE, candidate(4), 2, append(3))
    assert transition.server == candidate(4)
    assert transition.timer is Timer.KEEP


def test_a_candidate_keeps_its_vote_when_it_becomes_a_follower() -> None:
    """Otherwise, the server could vote twice in the same term."""
    after = receive(THREE, candidate(4), 2, append(4)).server
    assert after.voted_for == 1
    assert not answer(
        receive(THREE, after, 3, vote_request(4, (9, 4), sender=3)), RequestVoteResponse
    ).vote_granted


def test_a_server_votes_for_the_first_candidate_of_a_term() -> None:
    first = receive(THREE, server(4), 2, vote_request(4))
    assert answer(first, RequestVoteResponse).vote_granted
    second = receive(THREE, first.server, 3, vote_request(4, (9, 4), sender=3))
    assert not answer(second, RequestVoteResponse).vote_granted
    assert second.server.voted_for == 2


def test_a_server_repeats_its_response_to_a_duplicate_vote_request() -> None:
    first = receive(THREE, server(4), 2, vote_request(4))
    again = receive(THREE, first.server, 2, vote_request(4))
    assert again.messages == first.messages
    assert again.server is first.server


@pytest.mark.parametrize("who", [candidate(4), leader(4)])
def test_candidates_and_leaders_reject_vote_requests_in_their_term(who: Server) -> None:
    transition = receive(THREE, who, 2, vote_request(4, (9, 4)))
    assert answer(transition, RequestVoteResponse) == vote(4, granted=False)
    assert transition.server is who


def test_a_server_resets_its_election_timer_only_when_it_grants_a_vote() -> None:
    assert receive(THREE, server(4), 2, vote_request(4)).timer is Timer.ELECTION
    assert receive(THREE, server(4, voted_for=3), 2, vote_request(4)).timer is Timer.KEEP
    assert receive(THREE, server(4, (4,)), 2, vote_request(4)).timer is Timer.KEEP
    assert receive(THREE, server(4), 2, vote_request(3)).timer is Timer.KEEP


def test_a_request_from_the_leader_resets_the_election_timer_even_if_rejected() -> None:
    assert receive(THREE, server(4), 2, append(4)).timer is Timer.FOLLOW
    assert receive(THREE, server(4), 2, append(4, (5, 4))).timer is Timer.FOLLOW


def test_a_successful_response_does_not_reset_the_heartbeat_timer() -> None:
    assert receive(THREE, leader(4, (4,)), 2, append_success(4, 1)).timer is Timer.KEEP


def test_a_leader_rejects_entries_from_another_leader_of_its_term() -> None:
    who = leader(4, (4,))
    transition = receive(THREE, who, 2, append(4, (0, 0), (4, 4), commit=2))
    assert transition.server is who
    assert not answer(transition, AppendEntriesResponse).success


def test_a_split_vote_is_resolved_in_the_next_term() -> None:
    first, two = candidate(4), candidate(4, me=2)
    response_of_two = answer(receive(THREE, two, 1, vote_request(4, sender=1)), RequestVoteResponse)
    response_of_one = answer(receive(THREE, first, 2, vote_request(4)), RequestVoteResponse)
    assert not response_of_two.vote_granted
    assert not response_of_one.vote_granted
    again = fire(THREE, first)
    granted = receive(THREE, two, 1, sent(again, RequestVoteRequest)[0][1])
    assert answer(granted, RequestVoteResponse) == vote(5)
    assert isinstance(receive(THREE, again.server, 2, vote(5)).server.role, Leader)
