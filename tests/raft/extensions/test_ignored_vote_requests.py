"""When servers ignore vote requests, because a leader seems to work (§6; dissertation §4.2.3, §9.6)."""

import pytest

from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Options
from raftviz.raft.inputs import Received
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import PreVoteRequest, PreVoteResponse
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Follower, PartialSnapshot
from tests.core.sim.worlds import do, led_by, run, wait
from tests.raft.builders import THREE, answer, leader, receive, server, vote_request
from tests.raft.extensions.clusters import cluster_with, leaders, terms


@pytest.mark.parametrize(
    ("number", "actions", "condition"),
    [
        (2, ["crash S2", "restart S2"], "not crashed(S2)"),
        (3, ["transfer S2"], "voted(S3, S2)"),
        (2, ["transfer S2"], 'S2.role == "candidate"'),
        (1, ["partition S1"], 'S1.role == "follower"'),
        (1, ["cut S1 <-> S3", "timeout S3", "heal"], 'S1.role == "follower"'),
    ],
    ids=["restart", "vote", "election", "leader without a majority", "leader with a stale term"],
)
def test_a_new_timer_does_not_mean_that_a_leader_is_working(number, actions, condition):
    world = cluster_with(3, check_quorum=True)
    do(world, *actions)
    wait(world, condition)
    assert world.hosts[number].timer_from_us == world.time_us
    assert not world.heard_recently(world.hosts[number])


@pytest.mark.parametrize("seed", range(5))
def test_check_quorum_does_not_delay_an_election_that_needs_a_restarted_server(seed):
    elected_us = []
    for check_quorum in (False, True):
        world = led_by(1, seed=seed, options=Options(check_quorum=check_quorum))
        do(world, "crash S1", "crash S2", "crash S3")
        run(world, 1_000)
        do(world, "restart S2")
        wait(world, "any_leader")
        elected_us.append(world.time_us)
    assert elected_us[0] == elected_us[1]


def test_a_restarted_server_does_not_vote_while_the_leader_can_have_a_lease():
    """Dissertation §6.4.1: before the crash, it may have confirmed the lease."""
    world = cluster_with(3, reads="lease")
    do(world, "partition S2", "crash S2", "restart S2")
    assert world.heard_recently(world.hosts[2])
    run(world, 150)
    assert not world.heard_recently(world.hosts[2])


def test_a_leader_votes_after_a_pause_if_another_server_has_started_an_election():
    world = cluster_with(3, check_quorum=True)
    do(world, "crash S3", "pause S1")
    run(world, 1_000)
    do(world, "resume S1")
    wait(world, "leader == S2", within_ms=20)


def test_with_pre_vote_a_leader_continues_after_a_pause():
    world = cluster_with(3, pre_vote=True)
    do(world, "crash S3", "pause S1")
    run(world, 1_000)
    do(world, "resume S1")
    run(world, 500)
    assert world.hosts[1].server.current_term == 1


def test_a_leader_gives_a_pre_vote_after_a_pause_if_its_term_is_stale():
    asked = receive(THREE, leader(1), 3, PreVoteRequest(3, 3, 0, 0))
    assert answer(asked, PreVoteResponse).vote_granted


JOINT = Configuration((1, 4, 5), outgoing=(1, 2, 3))


@pytest.mark.parametrize(
    "follower",
    [
        server(1, Log((Entry(1, 1, None, Configuration((1, 2))),))),
        server(1, Log((Entry(1, 1, None, JOINT),))),
        server(1, Log((), 5, 1, Configuration((1, 2)))),
        server(1, role=Follower(2, PartialSnapshot(5, 1, "", Configuration((1, 2))))),
    ],
    ids=["new members", "joint consensus", "snapshot", "incoming snapshot"],
)
def test_a_server_that_knows_of_a_membership_change_ignores_vote_requests(follower):
    """§6, third problem. Without such a change, the server would move to the higher term."""
    request = Received(3, vote_request(9, (9, 9), sender=3), heard_recently=True)
    assert step(THREE, follower, request).server is follower
    assert step(THREE, server(1), request).server.current_term == 9


@pytest.mark.parametrize("pre_vote", [False, True])
@pytest.mark.parametrize("remaining", ["S1 S2 S3 S4", "S1 S2 S3", "S1 S2"])
def test_removed_servers_do_not_disturb_the_leader(remaining, pre_vote):
    """§6, third problem. The removed servers do not know that they were removed."""
    world = cluster_with(5, pre_vote=pre_vote)
    do(world, f"members {remaining}")
    run(world, 3_000)
    assert leaders(world) == [1]
    assert world.hosts[1].server.current_term == 1


def test_a_removed_server_does_not_prevent_the_election_of_the_next_leader():
    world = cluster_with(4)
    do(world, "members S1 S2 S3")
    run(world, 1_000)
    do(world, "crash S1")
    wait(world, "any_leader", within_ms=500)
    term = max(terms(world)[1:3])
    run(world, 2_000)
    assert terms(world)[1:3] == [term, term]


def test_a_removed_server_can_join_again():
    """It returns with a higher term, so it deposes the leader. The next leader adds it."""
    world = cluster_with(3)
    do(world, "members S1 S2")
    run(world, 1_000)
    do(world, "members S1 S2 S3")
    wait(world, "voters == 3 and logs_agree", within_ms=1_000)
