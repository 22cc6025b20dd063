"""Leadership transfer: what the dissertation (§3.10) and the tests of etcd's raft library demand."""

from typing import Any

import pytest

from raftviz.core.sim.events import Woke
from raftviz.raft.extensions import reasons as why
from raftviz.raft.messages import TimeoutNowRequest
from tests.core.sim.worlds import commands, do, flights, note_of, run, wait
from tests.raft.builders import THREE, receive, server
from tests.raft.extensions.clusters import cluster_with, leaders, reasons, violations


@pytest.mark.parametrize(
    "options", [{}, {"check_quorum": True}, {"pre_vote": True}, {"reads": "lease"}], ids=str
)
def test_a_server_with_all_entries_becomes_the_leader_immediately(options: dict[str, Any]) -> None:
    """§3.10; etcd: TestLeaderTransferToUpToDateNode, TestLeaderTransferWithCheckQuorum."""
    world = cluster_with(**options)
    do(world, "transfer S2")
    run(world, 100)
    assert leaders(world) == [2]
    do(world, "transfer S1")
    run(world, 100)
    assert leaders(world) == [1]
    assert violations(world) == []


def test_the_leader_first_sends_the_missing_entries() -> None:
    """§3.10; etcd: TestLeaderTransferToSlowFollower."""
    world = cluster_with()
    do(world, "partition S3", "request x=1 to S1")
    run(world, 60)
    do(world, "heal", "transfer S3")
    assert not flights(world, TimeoutNowRequest)
    wait(world, "leader == S3")
    assert commands(world.hosts[3])[1] == "x=1"
    assert violations(world) == []


def test_the_leader_first_sends_its_snapshot() -> None:
    """etcd: TestLeaderTransferAfterSnapshot."""
    world = cluster_with()
    do(world, "partition S3", "request x=1 to S1")
    run(world, 60)
    do(world, "compact S1", "heal", "transfer S3")
    wait(world, "leader == S3")
    assert violations(world) == []


def test_the_leader_cannot_be_its_own_successor() -> None:
    """etcd: TestLeaderTransferToSelf."""
    world = cluster_with()
    assert note_of(do(world, "transfer S1"))
    assert leaders(world) == [1]


def test_leadership_can_only_be_transferred_to_a_voting_member() -> None:
    """etcd: TestLeaderTransferToNonExistingNode."""
    world = cluster_with(4, members=3)
    do(world, "transfer S4")
    run(world, 100)
    assert leaders(world) == [1]
    assert why.TRANSFER_REFUSED in reasons(world)


def test_the_leader_cancels_the_transfer_after_an_election_timeout() -> None:
    """§3.10; etcd: TestLeaderTransferTimeout, TestLeaderTransferSecondTransferToSameNode."""
    world = cluster_with()
    do(world, "partition S3", "transfer S3")
    run(world, 100)
    do(world, "transfer S3", "request x=1 to S1")
    run(world, 20)
    assert "x=1" not in commands(world.hosts[1])
    wait(world, 'committed("x=1")', within_ms=100)
    assert leaders(world) == [1]


def test_the_leader_appends_no_commands_during_a_transfer() -> None:
    """§3.10; etcd: TestLeaderTransferIgnoreProposal."""
    world = cluster_with()
    do(world, "partition S3", "transfer S3", "request x=1 to S1")
    run(world, 60)
    assert "x=1" not in commands(world.hosts[1])


def test_the_leader_does_not_change_the_members_during_a_transfer() -> None:
    """A new entry would be missing in the log of the successor.

    In etcd, the leader gives up the transfer instead, if the change removes the successor:
    TestLeaderTransferRemoveNode, TestLeaderTransferDemoteNode.
    """
    world = cluster_with()
    do(world, "partition S3", "transfer S3", "members S1 S2")
    assert why.CHANGE_DURING_TRANSFER in reasons(world)
    assert not world.hosts[1].server.log.configurations


def test_a_pending_change_of_the_members_waits_for_the_end_of_the_transfer() -> None:
    """Otherwise, the leader would append the new configuration after it asked its successor."""
    world = cluster_with(4, members=2)
    do(world, "members S2 S3 S4")
    wait(world, "S1.commit_index == 2")
    do(world, "transfer S2")
    wait(world, "leader == S2")
    assert violations(world) == []


def test_the_transfer_ends_when_the_leader_steps_down() -> None:
    """etcd: TestLeaderTransferReceiveHigherTermVote."""
    world = cluster_with()
    do(world, "partition S3", "transfer S3", "timeout S2")
    wait(world, "leader == S2")
    assert leaders(world) == [2]


def test_the_leader_can_choose_another_successor() -> None:
    """etcd: TestLeaderTransferSecondTransferToAnotherNode."""
    world = cluster_with()
    do(world, "partition S3", "transfer S3", "transfer S2")
    run(world, 80)
    assert leaders(world) == [2]


def _send_timeout_now(world):
    world.send(1, 3, TimeoutNowRequest(1, 1))
    world.record(Woke(1), -1, 1, world.hosts[1], ())


def test_a_server_without_a_vote_ignores_a_timeout_now_request() -> None:
    """etcd: TestTransferNonMember, TestLearnerCampaign."""
    world = cluster_with(3, members=2)
    _send_timeout_now(world)
    run(world, 100)
    assert leaders(world) == [1]
    assert world.hosts[3].server.current_term <= 1


def test_a_late_timeout_now_request_only_causes_another_election() -> None:
    """§3.10: the old leader may have given up the transfer by then."""
    world = cluster_with()
    do(world, "request x=1 to S1")
    run(world, 100)
    _send_timeout_now(world)
    run(world, 100)
    assert leaders(world) == [3]
    assert commands(world.hosts[3])[1] == "x=1"
    assert violations(world) == []


def test_a_timeout_now_request_with_a_stale_term_has_no_effect() -> None:
    """etcd: TestStepIgnoreOldTermMsg."""
    follower = server(2)
    assert receive(THREE, follower, 2, TimeoutNowRequest(1, 2)).server is follower
