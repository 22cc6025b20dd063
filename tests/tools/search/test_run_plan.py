"""Tests of the goal of a search."""

import pytest

from raftviz.core.sim.actions.types import Request, Timeout, Wake
from raftviz.core.sim.settings import Settings
from raftviz.tools.search.run_plan import Plan, PlannedAction, SearchGoal, run_to_violation


@pytest.mark.parametrize("former", ["correct_responses", "applied_in_order"])
def test_a_search_finds_a_command_that_ran_twice_by_its_former_properties(former: str) -> None:
    acts = (Timeout(1), Request("x=1", 1, 1), Wake(1))
    settings = Settings(servers=1, variants=("no_sessions",))
    plan = Plan(settings, tuple(PlannedAction(0, act) for act in acts), 100_000)
    found = run_to_violation(plan, SearchGoal.of("no_sessions", former)).violation
    assert found is not None
    assert found.property.name == "exactly_once_execution"
