"""PreVote: what the dissertation (§9.6) and the tests of etcd's raft library demand."""

import pytest

from raftviz.core.reason_words.table import reason_sentence
from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.extensions.reasons import REFUSE_PRE_VOTE_TERM
from raftviz.raft.inputs import Received
from raftviz.raft.messages import PreVoteRequest, PreVoteResponse
from raftviz.raft.server import Candidate, Follower, PreCandidate
from tests.core.sim.worlds import do, run, wait
from tests.raft.builders import THREE, answer, fire, leader, receive, server
from tests.raft.extensions.clusters import cluster_with, leaders, roles, terms, violations

FIVE = Cluster.of_size(5, Options(pre_vote=True))


def test_a_server_in_a_partition_keeps_its_term() -> None:
    """§9.6: without PreVote, it increments its term again and again."""
    with_pre_vote, without = cluster_with(pre_vote=True), cluster_with()
    for world in (with_pre_vote, without):
        do(world, "partition S3")
        run(world, 2_000)
    assert terms(with_pre_vote) == [1, 1, 1]
    assert terms(without)[2] > 3


def test_a_server_that_returns_does_not_disturb_the_leader() -> None:
    """§9.6; etcd: TestDisruptiveFollowerPreVote."""
    world = cluster_with(pre_vote=True)
    do(world, "partition S3", "request x=1 to S1")
    run(world, 1_000)
    assert roles(world) == ["leader", "follower", "pre-candidate"]
    do(world, "heal", "timeout S3")
    run(world, 500)
    assert roles(world) == ["leader", "follower", "follower"]
    assert terms(world) == [1, 1, 1]


def test_a_server_that_cannot_reach_the_leader_does_not_disturb_it() -> None:
    """§9.6; etcd: TestDuelingPreCandidates."""
    world = cluster_with(pre_vote=True)
    do(world, "cut S1 <-> S3")
    run(world, 1_000)
    assert leaders(world) == [1]
    assert terms(world) == [1, 1, 1]


def test_followers_elect_another_leader_after_a_crash() -> None:
    """etcd: TestLeaderElectionPreVote, TestPreVoteWithCheckQuorum."""
    world = cluster_with(pre_vote=True, check_quorum=True)
    do(world, "crash S1")
    wait(world, "any_leader")
    assert leaders(world) != [1]
    assert violations(world) == []


def test_a_pre_vote_does_not_change_the_persistent_state() -> None:
    """§9.6: a server can give pre-votes to several servers, and its state does not change."""
    world = cluster_with(pre_vote=True)
    do(world, "crash S1")
    run(world, 150)
    before = world.hosts[3].server
    do(world, "timeout S2")
    wait(world, "candidates == 1")
    assert world.hosts[3].server.persistent == before.persistent


def test_a_server_with_an_old_log_gets_no_pre_vote() -> None:
    """§9.6; etcd: TestRecvMsgPreVote."""
    voter = server(term=1, log=[1, 1], me=2)
    for last_index, granted in ((1, False), (2, True), (3, True)):
        asked = receive(THREE, voter, 3, PreVoteRequest(2, 3, last_index, 1))
        assert answer(asked, PreVoteResponse).vote_granted is granted
        assert asked.server is voter


def test_a_rejected_pre_vote_names_the_earlier_vote_or_the_higher_term() -> None:
    voted = receive(THREE, server(2, me=1, voted_for=2), 3, PreVoteRequest(2, 3, 0, 0))
    ahead = receive(THREE, server(7, me=1, voted_for=2), 3, PreVoteRequest(2, 3, 0, 0))
    (because_of_vote,), (because_of_term,) = voted.because, ahead.because
    assert because_of_vote.reason is because_of_term.reason is REFUSE_PRE_VOTE_TERM
    assert "S2" in reason_sentence(because_of_vote)
    assert "S2" not in reason_sentence(because_of_term)
    assert "7" in reason_sentence(because_of_term)


def test_a_server_with_a_leader_gives_no_pre_vote() -> None:
    """§9.6; §4.2.3: a removed server can have an up-to-date log, so comparing the logs is not enough."""
    follower = server(1, (1,), Follower(2))
    request = Received(3, PreVoteRequest(2, 3, 9, 1), heard_recently=True)
    assert not answer(step(THREE, follower, request), PreVoteResponse).vote_granted


def test_a_leader_gives_no_pre_vote() -> None:
    """§9.6: it is a working leader itself. In etcd, this is only true with CheckQuorum."""
    asked = receive(THREE, leader(1), 3, PreVoteRequest(2, 3, 0, 0))
    assert not answer(asked, PreVoteResponse).vote_granted


@pytest.mark.parametrize(
    "role",
    [PreCandidate(frozenset({1})), Candidate(frozenset({1}))],
    ids=["pre-candidate", "candidate"],
)
def test_a_server_that_lost_its_leader_gives_pre_votes_at_once(
    role: PreCandidate | Candidate,
) -> None:
    """etcd: TestPreVoteFromAnyState, prevote_checkquorum.txt. So a majority can replace its leader."""
    request = Received(3, PreVoteRequest(2, 3, 0, 0), heard_recently=True)
    assert answer(step(THREE, server(1, role=role), request), PreVoteResponse).vote_granted


def test_a_server_needs_pre_votes_from_a_majority() -> None:
    """§9.6: only then, it increments its term."""
    asking = fire(FIVE, server(1)).server
    after_first = receive(FIVE, asking, 2, PreVoteResponse(2, vote_granted=True)).server
    two = receive(FIVE, after_first, 3, PreVoteResponse(2, vote_granted=True)).server
    assert [each.current_term for each in (asking, after_first, two)] == [1, 1, 2]


def test_a_late_pre_vote_does_not_count_as_a_vote() -> None:
    """etcd: TestCandidateDeliversPreCandidateSelfVoteAfterBecomingCandidate."""
    candidate = server(2, role=Candidate(frozenset({1})))
    late = receive(FIVE, candidate, 4, PreVoteResponse(2, vote_granted=True))
    assert late.server is candidate


@pytest.mark.parametrize("term", [1, 2, 4])
def test_a_pre_vote_for_another_term_than_the_next_one_is_not_counted(term: int) -> None:
    """The voter has answered the question about another election."""
    asking = server(2, role=PreCandidate(frozenset({1, 2})))
    assert receive(FIVE, asking, 3, PreVoteResponse(term, vote_granted=True)).server is asking


def test_a_server_that_asks_for_pre_votes_forgets_its_leader() -> None:
    """§6.2: otherwise, it could send clients to a crashed leader forever."""
    assert fire(FIVE, server(1, role=Follower(2))).server.leader_id == 0


def test_a_single_server_needs_no_pre_vote() -> None:
    """etcd: TestSingleNodePreCandidate."""
    assert leaders(cluster_with(1, pre_vote=True)) == [1]


def test_a_split_vote_is_followed_by_another_election() -> None:
    """etcd: TestPreVoteWithSplitVote."""
    world = cluster_with(pre_vote=True)
    do(world, "crash S1")
    run(world, 150)
    do(world, "timeout S2", "timeout S3")
    wait(world, "any_leader")
    assert violations(world) == []


def test_a_server_with_a_higher_term_can_rejoin_after_pre_vote_was_enabled() -> None:
    """etcd: TestPreVoteMigrationWithFreeStuckPreCandidate."""
    world = cluster_with()
    do(world, "partition S3")
    run(world, 1_000)
    assert terms(world)[2] > 1
    do(world, "option pre_vote on", "heal")
    wait(world, "any_leader and following == 2")
    assert len(set(terms(world))) == 1


def test_a_server_with_a_lower_term_and_more_entries_can_win() -> None:
    """etcd: TestPreVoteMigrationCanCompleteElection. S3 has a higher term, but lacks an entry."""
    world = cluster_with()
    do(world, "partition S3", "request x=1 to S1")
    run(world, 1_000)
    do(world, "option pre_vote on", "crash S1", "heal")
    assert terms(world)[2] > terms(world)[1]
    wait(world, "leader == S2")
    assert violations(world) == []


def test_a_server_with_a_lower_term_can_help_to_elect_a_leader() -> None:
    """etcd: TestNodeWithSmallerTermCanCompleteElection."""
    world = cluster_with(pre_vote=True)
    do(world, "partition S3")
    run(world, 200)
    do(world, "crash S1", "restart S1")
    wait(world, "any_leader and leader.term > 1")
    do(world, "heal", "crash leader")
    wait(world, "any_leader")
    assert violations(world) == []
