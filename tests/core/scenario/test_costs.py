"""Tests that the time to evaluate the conditions of a scenario grows with the length of the scenario."""

from typing import Any

import pytest

from raftviz.core.properties.checker import Checker
from raftviz.core.scenario.condition_parser import Condition
from tests.core.sim.worlds import played
from tests.work_counter import StepCounter

WAITING = (
    "committed x=N",
    "copies x=N == 5",
    'has(S1, "x=N")',
    "logs_agree and answered > N",
    "did(request) > N",
    "time_since(crash) == 1 or answered > N",
    "split_votes == 1 or answered > N",
    "not linearizable or answered > N",
    "lost_answers or answered > N",
    "overwritten(3) or answered > N",
    "violated(election_safety) or answered > N",
)


def steps_of_conditions(monkeypatch: pytest.MonkeyPatch, requests: int, condition: str) -> int:
    """Return how many steps the conditions need in a scenario that waits after each request.

    A step is a line of code, a call or a return.
    """
    counter = StepCounter()
    holds = Condition.holds

    def traced(self: Condition, scene: Any) -> bool:
        with counter.counting():
            return holds(self, scene)

    lines = [
        f"request x={number} to leader\nuntil {condition.replace('N', str(number))}\n"
        for number in range(requests)
    ]
    with monkeypatch.context() as patch:
        patch.setattr(Condition, "holds", traced)
        found = played(
            f"cluster 5 seed=7\nuntil leader\n{''.join(lines)}",
            lambda player: Checker(player.history),
        )
    assert not found.failures
    return counter.steps


@pytest.mark.long
@pytest.mark.parametrize("condition", WAITING)
def test_twice_as_many_waiting_statements_take_about_twice_as_long(
    monkeypatch: pytest.MonkeyPatch, condition: str
) -> None:
    shorter, longer = (steps_of_conditions(monkeypatch, number, condition) for number in (25, 50))
    assert longer < 2.5 * shorter
