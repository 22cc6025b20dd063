"""Simulate single futures of a moment, on temporary branches that the history does not list.

A future shares the records of the past, and the checks know all facts about them. So it is the same as a
branch that a user opens at this moment with the same action, and its cost hardly depends on the past.
"""

from collections.abc import Iterator

from msgspec.structs import replace

from raftviz.core.properties.checker import Checker
from raftviz.core.scenario.condition_parser import Condition, parse_condition
from raftviz.core.session.background_run import branch_off
from raftviz.core.sim.actions.action import Action
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.history import Moment
from raftviz.core.sim.settling import is_settled, longest_silence_us
from raftviz.core.sim.world import World, new_history
from raftviz.system.input_errors import ScriptError
from raftviz.tools.futures.fate import entries_at, fate_of
from raftviz.tools.futures.observer import FutureObserver
from raftviz.tools.futures.outcome import Outcome, RunStall
from raftviz.tools.futures.plan import RowPlan, plans_of
from raftviz.tools.futures.question import (
    MAX_EVENTS,
    MAX_RUNS,
    FollowedCommand,
    FuturesError,
    FuturesQuestion,
    why_no_futures,
)

_AT_A_TIME = 8
"""The number of events after which a future can be interrupted, or can end because it has settled."""


def starts_of(moment: Moment, checker: Checker, question: FuturesQuestion) -> list["FutureStart"]:
    """Return what simulates each row of a question, from the moment at which its futures begin.

    Raises FuturesError if the moment has no futures, or if the question has a mistake.
    """
    if obstacle := why_no_futures(moment.history):
        raise FuturesError(obstacle)
    question.check()
    plans = plans_of(moment, question)
    if question.runs * len(plans) > MAX_RUNS:
        raise FuturesError(f"all rows together can have at most {MAX_RUNS:,} runs")
    return [FutureStart(moment, checker, question, plan, row) for row, plan in enumerate(plans)]


class FutureStart:
    """Simulates the futures of one row. ``checker`` has checked the events before the moment."""

    def __init__(
        self, moment: Moment, checker: Checker, question: FuturesQuestion, plan: RowPlan, row: int
    ) -> None:
        if plan.new_cluster is not None:
            history = new_history(plan.new_cluster)
            history.is_bug_hunt = moment.history.is_bug_hunt
            history.hidden_variants = moment.history.hidden_variants
            moment, checker = Moment(history, history.root, 0, 0), Checker(history)
        self.moment, self.question, self.plan, self._row = moment, question, plan, row
        self.label, self.notes, self.obstacle = plan.label, plan.notes, plan.obstacle
        self.is_separate = plan.new_cluster is not None
        self.runs = 0 if plan.obstacle else question.runs
        self._checker = checker
        self._state = moment.state
        self._condition = _condition_of(question.condition, len(self._state.hosts))
        followed = question.followed
        self._entries = entries_at(self._state, followed) if followed else set()
        can_change = self._condition or followed or plan.changes or plan.steps or question.load
        self._silence_us = None if can_change else longest_silence_us(moment)
        self.is_condition_true = self._holds(branch_off(self.moment, self._checker, self._state)[0])
        """Whether the condition is already true at the moment."""

    def watched_from_us(self, number: int) -> int:
        """Return the time at which a future's failure comes, and watching begins."""
        return self.moment.time_us + self.plan.lead_in_of(self.question.action_of(number).number)

    def schedule(self, number: int) -> list[tuple[int, Action]]:
        """Return all actions of a future, each with its time."""
        now_us, failure_us = self.moment.time_us, self.watched_from_us(number)
        return [
            *((now_us, act) for act in self.question.actions_of(number, self.moment)),
            *((now_us + after_us, act) for after_us, act in self.plan.changes),
            *((failure_us + step.after_us, step.act) for step in self.plan.steps),
        ]

    def outcome(self, number: int) -> Outcome:
        """Simulate the future with this number. Raises FuturesError if it has too many events."""
        return next(filter(None, self.simulating(number)))

    def simulating(self, number: int) -> Iterator[Outcome | None]:
        """Simulate a future in small steps. Yield None after each step, and the outcome at the end."""
        question, followed = self.question, self.question.followed
        world, checker = branch_off(self.moment, self._checker, self._state)
        schedule = self.schedule(number)
        for time_us, act in schedule:
            if time_us > world.time_us:
                world.run_until(time_us)
            perform(world, act)
        command = followed if isinstance(followed, FollowedCommand) else None
        observer = FutureObserver(world, command, set(self._entries))
        end_us, events = world.time_us + question.duration_us, 0
        began_us = world.time_us
        has_held = self.is_condition_true
        while not (question.until_leader and observer.new_leader):
            record = world.step() if world.next_us() <= end_us else None
            if record is None:
                world.run_until(end_us)
                break
            first_leader = observer.new_leader
            observer.read(record)
            if self._condition is not None and not has_held:
                has_held = self._condition.holds(world)
            events += 1
            if events % _AT_A_TIME == 0 or observer.new_leader != first_leader:
                if events > MAX_EVENTS:
                    raise FuturesError(
                        f"a future has more than {MAX_EVENTS:,} events. Choose a shorter duration"
                    )
                if self._silence_us is not None and is_settled(world, self._silence_us):
                    break
                yield None
        holds = self._holds(world)
        outcome = Outcome(
            number,
            observer.new_leader,
            observer.terms,
            observer.without_leader_us,
            observer.loses_leader,
            fate_of(world, followed, observer.entries) if followed else None,
            tuple(sorted({violation.property.name for violation in checker.violations})),
            has_held or holds,
            holds,
            events,
            world.time_us,
            not observer.has_leader,
            self._row,
        )
        stall = RunStall(began_us, began_us + observer.without_leader_us, not observer.has_leader)
        yield replace(outcome, stall=stall, has_recovered=observer.has_leader)

    def _holds(self, world: World) -> bool:
        return self._condition is not None and self._condition.holds(world)


def _condition_of(text: str, servers: int) -> Condition | None:
    try:
        return parse_condition(text.strip(), servers) if text.strip() else None
    except ScriptError as error:
        raise FuturesError(error.message) from error
