"""CheckQuorum: what the dissertation (§4.2.3, §6.2) and the tests of etcd's raft library demand."""

import pytest

from raftviz.raft.extensions import reasons as why
from tests.core.sim.worlds import do, run, wait
from tests.raft.extensions.clusters import cluster_with, leaders, reasons, roles, terms, violations


def test_a_leader_with_a_majority_stays_the_leader() -> None:
    """etcd: TestLeaderStepdownWhenQuorumActive."""
    world = cluster_with(check_quorum=True)
    do(world, "partition S3")
    run(world, 2_000)
    assert leaders(world) == [1]


def test_a_leader_without_a_majority_steps_down_within_two_election_timeouts() -> None:
    """§6.2; etcd: TestLeaderStepdownWhenQuorumLost."""
    world = cluster_with(check_quorum=True)
    do(world, "partition S1")
    run(world, 300)
    assert 1 not in leaders(world)
    assert world.hosts[1].server.current_term == 1


def test_without_check_quorum_an_isolated_leader_stays_the_leader() -> None:
    """§6.2: its clients wait for a response that never arrives."""
    world = cluster_with()
    do(world, "partition S1")
    run(world, 2_000)
    assert 1 in leaders(world)


def test_a_leader_that_can_only_send_steps_down() -> None:
    """§6.2: its followers hear from it, so they would never elect another leader."""
    world = cluster_with(check_quorum=True)
    do(world, "cut S2 -> S1", "cut S3 -> S1")
    run(world, 1_000)
    assert leaders(world) in ([2], [3])


@pytest.mark.parametrize("delay_ms", [0, 50, 100])
def test_a_leader_that_adds_a_server_stays_the_leader(delay_ms: int) -> None:
    """etcd: TestAddNodeCheckQuorum. The next check already needs a response of the new server."""
    world = cluster_with(2, members=1, check_quorum=True)
    run(world, delay_ms)
    do(world, "members S1 S2")
    run(world, 400)
    assert leaders(world) == [1]
    do(world, "crash S2")
    run(world, 300)
    assert leaders(world) == []


def test_a_server_does_not_vote_while_it_hears_from_a_leader() -> None:
    """§4.2.3; etcd: TestLeaderSupersedingWithCheckQuorum."""
    world = cluster_with(check_quorum=True)
    do(world, "cut S1 <-> S3", "timeout S3")
    run(world, 60)
    assert roles(world) == ["leader", "follower", "candidate"]
    assert terms(world) == [1, 1, 2]
    assert why.IGNORE_VOTE_REQUEST in reasons(world)


def test_servers_vote_after_an_election_timeout_without_a_leader() -> None:
    """etcd: TestLeaderElectionWithCheckQuorum."""
    world = cluster_with(check_quorum=True)
    do(world, "crash S1")
    wait(world, "any_leader")
    assert violations(world) == []


def test_a_candidate_with_a_higher_term_can_rejoin() -> None:
    """etcd: TestFreeStuckCandidateWithCheckQuorum, TestDisruptiveFollower."""
    world = cluster_with(check_quorum=True)
    do(world, "partition S3")
    run(world, 1_000)
    do(world, "heal")
    wait(world, "any_leader and following == 2")
    assert len(set(terms(world))) == 1


def test_enabling_check_quorum_does_not_depose_a_working_leader() -> None:
    """The leader already knows which servers respond, because index reads need a clock, too."""
    for delay_ms in range(0, 160, 10):
        world = cluster_with(reads="index")
        run(world, delay_ms)
        do(world, "option check_quorum on")
        run(world, 400)
        assert leaders(world) == [1]


def test_a_server_without_a_vote_does_not_seem_to_have_a_leader() -> None:
    """etcd: TestNonPromotableVoterWithCheckQuorum.

    Its election timer starts again, but no leader has sent a message. So it votes for others.
    """
    world = cluster_with(3, members=1, check_quorum=True)
    server = world.hosts[3]
    run(world, 1_000)
    assert why.HAS_NO_VOTE in reasons(world)
    assert not world.heard_recently(world.hosts[3])
    assert world.hosts[3].timer_us > server.timer_us
