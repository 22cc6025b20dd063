"""The members of the cluster, as its leader knows them."""

import pytest

from raftviz.core.sim.history import Moment
from raftviz.core.sim.members import Members, members_at, role_in_cluster
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World, new_history
from raftviz.raft.quorum import Configuration
from tests.core.sim.worlds import do, run, wait


def led_by_s1(servers: int = 5, members: int = 3) -> World:
    """Return a cluster in which S1 leads, and some servers are not members yet."""
    world = World.at(new_history(Settings(servers=servers, members=members)))
    do(world, "timeout S1")
    wait(world, "leader == S1 and S1.commit_index == 1")
    return world


def members_now(world: World) -> Members:
    return members_at(Moment(world.history, world.branch, len(world.branch), world.time_us))


def run_until_old_voters(world: World) -> Members:
    """Run until the voters change."""
    while not members_now(world).old_voters:
        world.step()
    return members_now(world)


def roles(world: World) -> list[str]:
    initial = world.settings.configuration
    return [role_in_cluster(host.server, initial) for host in world.hosts.values()]


def test_without_a_change_the_members_are_the_initial_ones() -> None:
    members = members_now(led_by_s1())
    assert (members.configuration.voters, members.old_voters) == ((1, 2, 3), ())


def test_a_new_server_is_first_a_learner_and_then_a_follower() -> None:
    world = led_by_s1()
    assert roles(world)[3:] == ["not a member", "not a member"]
    do(world, "members S1 S2 S3 S4")
    assert roles(world)[3:] == ["not a member", "not a member"]
    run_until_old_voters(world)
    assert roles(world)[3:] == ["learner", "not a member"]
    wait(world, "logs_agree")
    assert roles(world)[3:] == ["follower", "not a member"]


@pytest.mark.parametrize("new", ["S1 S2 S3 S4", "S2 S3 S4 S5"])
def test_the_old_voters_are_known_until_the_change_is_committed(new: str) -> None:
    world = led_by_s1()
    do(world, f"members {new}")
    members = run_until_old_voters(world)
    assert members.old_voters == (1, 2, 3)
    assert members.configuration.text.endswith(new)
    while members_now(world).old_voters:
        world.step()
    assert members_now(world).configuration.text == new


def test_without_a_leader_the_most_up_to_date_log_counts() -> None:
    world = led_by_s1()
    do(world, "members S1 S2 S3 S4")
    wait(world, "S2.last_log_index >= 2")
    do(world, "crash S1")
    assert members_now(world).configuration.learners == (4,)


def test_a_learner_that_is_removed_does_not_become_a_voter() -> None:
    world = led_by_s1()
    do(world, "crash S4", "members S1 S2 S3 S4")
    run(world, 200)
    do(world, "members S1 S2 S3")
    run(world, 200)
    assert members_now(world) == Members(Configuration((1, 2, 3)))
