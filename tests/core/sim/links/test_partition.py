"""Tests of the sides of a partition, and of whether they can commit entries."""

import pytest

from raftviz.core.sim.links.partition import partition_sides
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World, new_history
from raftviz.raft.cluster import Options
from tests.core.sim.worlds import SEPARATE_MAJORITIES, a_world, do, led_by, played, run, wait


def sides_after(*actions: str, servers: int = 5) -> list[tuple[tuple[int, ...], bool]]:
    world = a_world(servers)
    do(world, *actions)
    sides = partition_sides(world.hosts, world.network, world.cluster)
    return [(side.servers, side.can_commit) for side in sides]


def test_a_network_without_cuts_has_no_sides() -> None:
    assert sides_after("crash S1") == []


def test_only_the_side_with_a_majority_can_commit() -> None:
    assert sides_after("partition S1 S2 | S3 S4 S5") == [((1, 2), False), ((3, 4, 5), True)]


def test_half_of_the_servers_cannot_commit() -> None:
    sides = sides_after("partition S1 S2 | S3 S4", servers=4)
    assert sides == [((1, 2), False), ((3, 4), False)]


@pytest.mark.parametrize("action", ["crash S3", "pause S3"])
def test_a_side_needs_a_majority_of_running_servers_to_commit(action: str) -> None:
    sides = sides_after("partition S1 S2 | S3 S4 S5", action)
    assert sides == [((1, 2), False), ((3, 4, 5), False)]


def test_a_single_cut_link_does_not_separate_two_of_three_servers() -> None:
    assert sides_after("cut S1 -> S2", servers=3) == []


def test_one_way_cuts_separate_a_server() -> None:
    sides = sides_after("cut S1 -> S2", "cut S3 -> S1", servers=3)
    assert sides == [((1,), False), ((2, 3), True)]


def test_a_side_can_commit_if_one_of_its_servers_reaches_a_majority() -> None:
    sides = sides_after("partition S1 S2 | S3 S4 S5", "cut S3 -> S4")
    assert sides == [((1, 2), False), ((3, 4, 5), True)]


def test_a_side_without_a_server_that_reaches_a_majority_cannot_commit() -> None:
    """Each of S2 … S7 exchanges messages with its two neighbours only."""
    far = [(server, other) for server in range(2, 8) for other in range(server + 2, 8)]
    chain = [f"cut S{server} <-> S{other}" for server, other in far]
    sides = sides_after("partition S1 | S2 S3 S4 S5 S6 S7", *chain, servers=7)
    assert sides == [((1,), False), ((2, 3, 4, 5, 6, 7), False)]


def test_only_the_votes_of_members_count() -> None:
    """S1, S2 and S3 are the members of a cluster with five servers."""
    world = World.at(new_history(Settings(servers=5, members=3)))
    do(world, "partition S1 S4 S5 | S2 S3")
    sides = partition_sides(world.hosts, world.network, world.cluster)
    assert [(side.servers, side.can_commit) for side in sides] == [
        ((1, 4, 5), False),
        ((2, 3), True),
    ]


def last_commit(world: World) -> int:
    return max(host.server.commit_index for host in world.hosts.values())


ONLY_S1_SENDS = "partition S2 S3 S4 S5 -> S1"


@pytest.mark.parametrize(
    ("options", "cuts", "expected"),
    [
        (Options(), [ONLY_S1_SENDS], False),
        (Options(check_quorum=True), [ONLY_S1_SENDS], True),
        (Options(), ["partition S1 -> S2 S3 S4 S5"], True),
        (Options(), [ONLY_S1_SENDS, "cut S1 -> S5"], True),
        (Options(pre_vote=True), [ONLY_S1_SENDS, "cut S1 -> S5"], False),
    ],
)
def test_heartbeats_of_a_leader_without_responses_prevent_commits(
    options: Options, cuts: list[str], *, expected: bool
) -> None:
    """S1 is the leader. The simulation then shows whether the other side commits an entry."""
    world = led_by(1, options=options)
    do(world, *cuts)
    sides = partition_sides(world.hosts, world.network, world.cluster)
    assert [(side.servers, side.can_commit) for side in sides] == [
        ((1,), False),
        ((2, 3, 4, 5), expected),
    ]
    before = last_commit(world)
    do(world, "request x=1 to S1")
    run(world, 2_000)
    assert (last_commit(world) > before) == expected


def test_after_a_change_of_the_members_followers_vote_for_no_other_server():
    """S4 receives no heartbeats and starts elections, but S2 and S3 hear from the leader S1 (§6)."""
    world = led_by(1)
    do(world, "members S1 S2 S3 S4")
    wait(world, "voters == 4 and logs_agree")
    do(world, ONLY_S1_SENDS, "cut S1 -> S4", "request x=1 to S1")
    (_, others) = partition_sides(world.hosts, world.network, world.cluster)
    before = last_commit(world)
    run(world, 2_000)
    assert not others.can_commit
    assert last_commit(world) == before


def test_each_side_uses_the_members_in_its_own_logs() -> None:
    """With the bug ``direct_switch``, both sides have a majority of the members that they use."""
    world = played(SEPARATE_MAJORITIES).world
    sides = partition_sides(world.hosts, world.network, world.cluster)
    assert [(side.servers, side.members.voters, side.can_commit) for side in sides] == [
        ((1, 2), (1, 2, 3), True),
        ((3, 4, 5), (1, 2, 3, 4, 5), True),
    ]
