"""The recording of a user's wrong rule contains a comparable run with the correct rule."""

from raftviz.core.properties.properties import COMMIT_QUORUM, Violation
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.history import Branch
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.raft.rules import RULES
from raftviz.tools.search.counterexample_session import CORRECT, OWN, session_of
from raftviz.tools.search.run_plan import (
    ANY_PROPERTY,
    NO_VARIANT,
    Plan,
    PlannedAction,
    PlanRunner,
    SearchGoal,
    run_to_violation,
)
from tests.core.recordings.recording_builder import read_history

APPEND = acts.MessageSelector("AppendEntries", 1, 2)


def run_with_correct_rule(end_ms: int) -> PlanRunner:
    """Return a run in which each action happens at the same time as a message arrives."""
    settings = Settings(3, seed=1, latency_us=(ms(10), ms(10)))
    steps = (
        PlannedAction(ms(10), acts.Timeout(1)),
        PlannedAction(ms(20), acts.Timeout(2)),
        PlannedAction(ms(30), acts.Timeout(1)),
        PlannedAction(ms(50), acts.Request("x=1", 1)),
        PlannedAction(ms(50), acts.Duplicate(APPEND)),
        PlannedAction(ms(60), acts.Partition(((3,),))),
    )
    goal = SearchGoal(NO_VARIANT, ANY_PROPERTY, {"may_vote": RULES.may_vote})
    runner = run_to_violation(Plan(settings, steps, ms(end_ms)), goal)
    runner.violation = Violation(COMMIT_QUORUM, 0, 0, ms(end_ms), "It is violated.", frozenset())
    return runner


def branches_of(runner: PlanRunner) -> tuple[Branch, Branch]:
    history = read_history(session_of(runner, "").encode())
    branches = {branch.name: branch for branch in history.visible}
    return branches[OWN], branches[CORRECT]


def test_both_branches_have_the_same_events_if_the_rule_is_correct() -> None:
    own, correct = branches_of(run_with_correct_rule(end_ms=80))
    assert [*correct.records(0, len(own))] == [*own.records()]


def test_the_branch_with_the_correct_rule_does_not_end_before_the_violation() -> None:
    _, correct = branches_of(run_with_correct_rule(end_ms=85))
    assert correct.time_at(len(correct)) >= ms(85)
