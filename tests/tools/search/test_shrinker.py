"""Tests of the shrinker, which simplifies a counterexample and keeps its violation."""

import attrs
import pytest

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.tools.search.random.run_generator import generate_run
from raftviz.tools.search.random.shrinker import Shrinker, without_server
from raftviz.tools.search.run_plan import Plan, PlannedAction, SearchGoal, run_to_violation

GOAL = SearchGoal.of("no_log_check")


def first_plan(goal: SearchGoal) -> Plan:
    return next(plan for seed in range(500) if (plan := generate_run(seed, goal)) is not None)


def shrunk(plan: Plan, goal: SearchGoal) -> Shrinker:
    shrinker = Shrinker(plan, goal)
    for _ in shrinker.shrinking():
        pass
    return shrinker


def without(plan: Plan, at: int) -> Plan:
    return attrs.evolve(plan, steps=(*plan.steps[:at], *plan.steps[at + 1 :]))


@pytest.mark.slow
@pytest.mark.parametrize("variant", ["no_log_check", "match_is_current_len"])
def test_each_action_of_a_shrunk_plan_is_necessary(variant: str) -> None:
    goal = SearchGoal.of(variant)
    plan = first_plan(goal)
    shrinker = shrunk(plan, goal)
    smallest = shrinker.plan

    assert shrinker.is_minimal
    assert len(smallest.steps) < len(plan.steps)
    assert run_to_violation(smallest, goal).violation is not None
    assert [
        at
        for at in range(len(smallest.steps))
        if run_to_violation(without(smallest, at), goal).violation
    ] == []


@pytest.mark.slow
def test_each_server_of_a_shrunk_plan_is_necessary() -> None:
    smallest = shrunk(first_plan(GOAL), GOAL).plan
    for server in range(1, smallest.settings.servers + 1):
        assert run_to_violation(without_server(smallest, server), GOAL).violation is None


@pytest.mark.slow
def test_a_shrunk_plan_uses_default_settings_where_possible() -> None:
    smallest = shrunk(first_plan(GOAL), GOAL).plan
    assert smallest.settings.options.machine == "map"
    assert smallest.settings.options.max_entries == Settings().options.max_entries
    assert smallest.settings.options.pipeline == 1


def test_a_shrunk_plan_has_short_pauses_in_whole_milliseconds() -> None:
    long = Plan(
        attrs.evolve(Settings(), servers=1, variants=("ack_before_commit",), disk_us=(0, 0)),
        (
            PlannedAction(ms(12.345), acts.Timeout(1)),
            PlannedAction(ms(100.1), acts.Request("x=1", 1)),
        ),
        ms(200),
    )
    goal = SearchGoal.of("ack_before_commit", "correct_responses")
    slow = attrs.evolve(long.settings, servers=3, election_timeout_us=(ms(1000), ms(2000)))
    plan = attrs.evolve(long, settings=slow)
    assert run_to_violation(plan, goal).violation is not None

    smallest = shrunk(plan, goal).plan
    assert all(step.at_us % 1000 == 0 for step in smallest.steps)
    assert smallest.steps[-1].at_us < ms(88)


def test_removing_a_server_removes_its_actions_and_renumbers_the_other_servers() -> None:
    steps = (
        PlannedAction(0, acts.Timeout(2)),
        PlannedAction(1, acts.Crash(1)),
        PlannedAction(2, acts.Partition(((2, 3), (1,)))),
        PlannedAction(3, acts.Partition(((1,), (2, 3)), one_way=True)),
        PlannedAction(3, acts.Drop(acts.MessageSelector("RequestVote", 2, 3))),
    )
    plan = without_server(Plan(Settings(servers=3), steps, 9), 1)
    assert plan.settings.servers == 2
    assert [step.act for step in plan.steps] == [
        acts.Timeout(1),
        acts.Partition(((1, 2),)),
        acts.Drop(acts.MessageSelector("RequestVote", 1, 2)),
    ]
