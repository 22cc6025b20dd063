"""The bands of servers that join or leave the cluster."""

from itertools import groupby

import pytest

from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World, new_history
from raftviz.raft.extensions.reasons import APPEND_CONFIGURATION
from raftviz.ui.base.theme.event_codes import RoleCode
from raftviz.ui.stage.timeline.index import TimelineIndex
from tests.core.sim.worlds import do, run, wait
from tests.ui.worlds import timeline_index


def roles(index: TimelineIndex, server: int) -> list[RoleCode]:
    """Return the roles of a server, in the order of time."""
    return [RoleCode(role) for role in index.spans[server].column("role").tolist()]


def world_with_four_members() -> World:
    world = World.at(new_history(Settings(servers=5, members=3)))
    do(world, "timeout S1")
    wait(world, "leader == S1 and S1.commit_index == 1")
    do(world, "members S1 S2 S3 S4")
    run(world, 200)
    return world


def test_a_new_server_becomes_a_learner_and_then_a_follower() -> None:
    world = world_with_four_members()
    index = timeline_index(world.history, world.branch)
    found = [role for role, _ in groupby(roles(index, 4))]
    assert found == [RoleCode.NOT_A_MEMBER, RoleCode.LEARNER, RoleCode.FOLLOWER]
    assert roles(index, 5) == [RoleCode.NOT_A_MEMBER]


@pytest.mark.parametrize(
    ("members", "removed", "role"),
    [("S2 S3 S4", 1, RoleCode.NOT_A_MEMBER), ("S1 S2 S3", 4, RoleCode.FOLLOWER)],
)
def test_a_removed_server_is_a_member_until_its_own_log_has_the_removal(
    members: str, removed: int, role: RoleCode
) -> None:
    world = world_with_four_members()
    do(world, f"members {members}")
    run(world, 80)
    index = timeline_index(world.history, world.branch)
    assert roles(index, removed)[-1] is role


def test_a_branch_that_begins_during_a_membership_change_has_the_same_roles() -> None:
    world = world_with_four_members()
    joined = next(
        number
        for number, record in enumerate(world.branch.records())
        if any(because.reason is APPEND_CONFIGURATION for because in record.because)
    )
    other = World.at(world.history, world.branch, count=joined + 1)
    run(other, 200)
    parent = timeline_index(world.history, world.branch)
    from_parent = timeline_index(other.history, other.branch, parent)
    from_start = timeline_index(other.history, other.branch)
    assert roles(from_parent, 4) == roles(from_start, 4)
    assert RoleCode.LEARNER in roles(from_parent, 4)
