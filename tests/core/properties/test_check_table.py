"""Tests that each property has a check, and that the checker checks each record once."""

import pytest

from raftviz.core.properties import event_changes
from raftviz.core.properties.check_table import CHECK_TABLE, CLIENT_CHECKS, checks_for
from raftviz.core.properties.checker import Checker
from raftviz.core.properties.liveness import check_liveness
from raftviz.core.properties.properties import FIGURE_3, LIVENESS, PROPERTIES, Property
from raftviz.core.sim.world import World, new_history
from raftviz.raft.cluster import Options
from raftviz.tools.search.random.campaign import random_settings, unexpected_violations
from raftviz.tools.search.random.random_user import RandomUser
from tests.core.properties.forged_records import watched_with_leader
from tests.core.sim.worlds import do, led_by, run
from tests.random_runs import runs


def test_each_property_has_a_check() -> None:
    watched = {row.property for row in CHECK_TABLE} | {
        raft_property for raft_property, _ in CLIENT_CHECKS
    }
    assert watched | {LIVENESS} == set(PROPERTIES)
    assert len({raft_property.name for raft_property in PROPERTIES}) == len(PROPERTIES)
    assert PROPERTIES[: len(FIGURE_3)] == FIGURE_3


@pytest.mark.parametrize("raft_property", PROPERTIES, ids=lambda raft_property: raft_property.name)
def test_each_property_has_a_check_with_its_name_and_a_definition(raft_property: Property) -> None:
    checks = (
        *(row.check for row in CHECK_TABLE),
        *(check for _, check in CLIENT_CHECKS),
        check_liveness,
    )
    definitions = {check.__name__.removeprefix("check_"): check.__doc__ or "" for check in checks}
    assert len(definitions[raft_property.name]) > len("a sentence or more")
    assert raft_property.title.lower().replace(" ", "_").replace("-", "_") == raft_property.name


def test_each_kind_of_change_has_a_check() -> None:
    kinds = [kind for kind in vars(event_changes).values() if isinstance(kind, int)]
    assert sorted(kinds) == [1 << bit for bit in range(len(kinds))]
    assert all(checks_for(kind, frozenset()) for kind in kinds)


def test_a_checker_can_start_at_any_state() -> None:
    world = led_by(1, options=Options(snapshot_every=2))
    do(world, "request x=1 to S1", "request y=1 to S1", "request z=1 to S2")
    run(world, 35)
    checker = Checker(world.history)
    world.watcher = checker
    do(world, "crash S1", "compact S2", "restart S1", "request x=2", "crash S3", "restart S3")
    run(world, 1500)

    assert checker.violations == []


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(runs(3, 200)))
def test_branches_of_random_runs_violate_no_property(seed: int) -> None:
    settings = random_settings(seed)
    history = new_history(settings)
    checker = Checker(history)
    cluster = settings.cluster
    world = World.at(history, cluster=cluster, watcher=checker)
    RandomUser(world).visit(60)
    branches = [world.branch]
    for part in (4, 2, 3):
        branch = branches[-1]
        count = branch.fork + (len(branch) - branch.fork) * (part - 1) // part
        world = World.at(
            history, branch, count=count, new_branch="b", cluster=cluster, watcher=checker
        )
        RandomUser(world).visit(30)
        branches.append(world.branch)
    again = World.at(history, branches[1], cluster=cluster, watcher=checker)
    again.run_until(again.time_us + 300_000)

    assert unexpected_violations(checker) == []


@pytest.mark.slow
def test_a_new_branch_is_not_checked_from_the_start() -> None:
    it = watched_with_leader(requests_us=20_000)
    run(it.world, 20_000)
    count = len(it.world.branch)
    for fork in range(50):
        twin = World.at(it.world.history, it.world.branch, count=count - fork, new_branch="x")
        twin.watcher = it.checker
        opened = len(it.checker._facts_by_branch)
        twin.step()
        assert len(it.checker._facts_by_branch) == opened + 1
        assert len(it.checker._facts._facts) < 20
    assert it.violated == set()
