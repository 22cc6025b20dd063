"""Simulate single futures of a moment, on temporary branches that the history does not list.

A future shares the records of the past, and the checks know all facts about them. So it is the same as a
branch that a user opens at this moment with the same action, and its cost hardly depends on the past.
"""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from raftviz.core.properties.checker import Checker
from raftviz.core.scenario.condition_parser import Condition, parse_condition
from raftviz.core.session.background_run import branch_off
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.actions.types import Action, SetLoad
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.settling import is_safe, is_settled, longest_silence_us
from raftviz.core.sim.world import World, new_history
from raftviz.system.input_errors import ScriptError
from raftviz.tools.futures.fate import entries_at, fate_of
from raftviz.tools.futures.observer import FutureObserver
from raftviz.tools.futures.outcome import Outcome
from raftviz.tools.futures.plan import RowPlan, RunSchedule, plans_of
from raftviz.tools.futures.question import (
    MAX_EVENTS,
    MAX_RUNS,
    FollowedCommand,
    FuturesError,
    FuturesQuestion,
    why_no_futures,
)
from raftviz.tools.futures.writes import WriteWatch

_AT_A_TIME = 8
"""The number of events after which a future can be interrupted, or can end because it has settled."""

_UNWATCHED = 128
"""The same number while nothing has to look at each single event. Larger groups are faster."""

_LAST_WRITES_US = 25_000
"""How often a future looks whether its last writes have ended."""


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
            moment, checker = Moment(history, history.root, 0, 0), Checker(history)
        self.moment, self.question, self.plan, self.row = moment, question, plan, row
        self.label, self.notes, self.obstacle = plan.label, plan.notes, plan.obstacle
        self.is_separate = plan.new_cluster is not None
        self.runs = 0 if plan.obstacle else question.runs
        self._checker = checker
        self._state = moment.state
        self.condition = _condition_of(question.condition, len(self._state.hosts))
        followed = question.followed
        self.entries = entries_at(self._state, followed) if followed else set()
        can_change = self.condition or followed or plan.changes or plan.steps or question.load
        self.silence_us = None if can_change else longest_silence_us(moment)
        later = (act for _, act in self.schedule(1).actions)
        # Under a load, the checks take a third of the time. A condition can ask for their results.
        self.is_checked = bool(self.condition or not question.load or not is_safe(moment, later))
        self.is_condition_true = self.holds(self.branch_off()[0])
        """Whether the condition is already true at the moment."""

    def branch_off(self) -> tuple[World, Checker]:
        """Return the world at the start of a future, and its checker."""
        return branch_off(self.moment, self._checker, self._state)

    def holds(self, world: World) -> bool:
        """Return whether the question has a condition that is true now."""
        return self.condition is not None and self.condition.holds(world)

    def schedule(self, number: int) -> RunSchedule:
        """Return when what happens in the future with this number."""
        question, plan, now_us = self.question, self.plan, self.moment.time_us
        failure_us = now_us + plan.lead_in_of(question.action_of(number).number)
        lead_in = (
            *((now_us, act) for act in question.actions_of(number, self.moment)),
            *((now_us + after_us, act) for after_us, act in plan.changes),
        )
        failure = tuple((failure_us + step.after_us, step.act) for step in plan.steps)
        end_us = (failure[-1][0] if failure else failure_us) + question.duration_us
        ending = ((end_us, SetLoad(0)),) if question.load else ()
        return RunSchedule(lead_in, failure_us, failure, end_us, ending)

    def outcome(self, number: int) -> Outcome:
        """Simulate the future with this number. Raises FuturesError if it has too many events."""
        return next(filter(None, self.simulating(number)))

    def simulating(self, number: int) -> Iterator[Outcome | None]:
        """Simulate a future in small steps. Yield None after each step, and the outcome at the end."""
        world, checker = self.branch_off()
        if not self.is_checked:
            world.watcher = None
        schedule = self.schedule(number)
        for time_us, act in (*schedule.lead_in, (schedule.failure_us, None)):
            is_later = time_us > world.time_us
            while is_later and not world.run_events(time_us, _UNWATCHED):
                _check_length(len(world.branch) - world.branch.fork)
                yield None
            world.time_us = time_us
            if act is not None:
                perform(world, act)
        yield from _WatchedFuture(self, world, checker).simulating(number, schedule)


class _WatchedFuture:
    """A future from the end of its lead-in on."""

    def __init__(self, start: FutureStart, world: World, checker: Checker) -> None:
        self._start, self._world, self._checker = start, world, checker
        question, leader = start.question, leader_of(world.hosts)
        command = question.followed if isinstance(question.followed, FollowedCommand) else None
        self._observer = FutureObserver(world, command, set(start.entries))
        self._writes = WriteWatch(world) if question.load else None
        self._lost_leader_early = start.plan.leader not in (0, leader and leader.id)
        self._has_held = start.is_condition_true
        self._first = self._read = self._acted = len(world.branch)

    def simulating(self, number: int, schedule: RunSchedule) -> Iterator[Outcome | None]:
        world, writes = self._world, self._writes
        for time_us, act in schedule.failure:
            if time_us > world.time_us:
                yield from self._running(time_us)
            self._perform(act)
        if writes is None:
            wants_leader = self._start.question.until_leader
            yield from self._stepping(schedule.end_us, wants_leader=wants_leader)
        else:
            yield from self._running(schedule.end_us)
        outcome = self._outcome(number)
        if writes is not None:
            # The last writes get their whole deadline, or a cluster that's down would look better.
            for _, act in schedule.ending:
                self._perform(act)
            last_us = schedule.end_us + world.network.load.deadline_us
            while writes.is_waiting and world.time_us < last_us:
                yield from self._running(world.time_us + _LAST_WRITES_US)
            outcome = writes.added_to(outcome, schedule.end_us, self._start.question.duration_us)
        is_undecided = self._checker.has_given_up(world.branch)
        yield replace(
            outcome,
            violations=tuple(sorted({found.property.name for found in self._checker.violations})),
            is_undecided=is_undecided,
            is_checked=self._start.is_checked and not is_undecided,
            events=len(world.branch) - self._acted,
            end_us=world.time_us,
        )

    def _perform(self, act: Action) -> None:
        perform(self._world, act)
        self._acted = len(self._world.branch)
        self._observe_new()
        if self._writes is not None:
            self._writes.note_network()

    def _running(self, until_us: int) -> Iterator[None]:
        """Simulate up to a time, in large groups of events unless the condition has to see each one."""
        if self._start.condition is not None:
            yield from self._stepping(until_us, wants_leader=False)
            return
        while not self._world.run_events(until_us, _UNWATCHED):
            self._observe_new()
            yield None
        self._world.time_us = until_us
        self._observe_new()

    def _stepping(self, until_us: int, *, wants_leader: bool) -> Iterator[None]:
        """Simulate single events up to a time, but stop as soon as the outcome is certain."""
        world, observer, silence_us = self._world, self._observer, self._start.silence_us
        events = 0
        while not (wants_leader and observer.new_leader):
            record = world.step() if world.next_us() <= until_us else None
            if record is None:
                world.time_us = until_us
                return
            first_leader = observer.new_leader
            self._observe((record,))
            events += 1
            if events % _AT_A_TIME == 0 or observer.new_leader != first_leader:
                _check_length(len(world.branch) - self._first)
                if silence_us is not None and is_settled(world, silence_us):
                    return
                yield None

    def _observe_new(self) -> None:
        branch = self._world.branch
        _check_length(len(branch) - self._first)
        self._observe(list(branch.records(self._read)))

    def _observe(self, records: Sequence[Record]) -> None:
        self._read += len(records)
        self._observer.read(records)
        if self._writes is not None:
            self._writes.read(records)
        if self._start.condition is not None and not self._has_held:
            self._has_held = self._start.holds(self._world)

    def _outcome(self, number: int) -> Outcome:
        start, world, observer = self._start, self._world, self._observer
        followed, holds = start.question.followed, start.holds(world)
        return Outcome(
            number,
            observer.new_leader,
            observer.terms,
            observer.without_leader_us,
            observer.loses_leader,
            fate_of(world, followed, observer.entries) if followed else None,
            violations=(),
            condition_ever=self._has_held or holds,
            condition_at_end=holds,
            events=0,
            end_us=world.time_us,
            is_unfinished=not observer.has_leader,
            row=start.row,
            lost_leader_early=self._lost_leader_early,
            is_unstable=observer.wins > max(1, len(start.plan.steps)),
        )


def _check_length(events: int) -> None:
    if events > MAX_EVENTS:
        raise FuturesError(
            f"a future has more than {MAX_EVENTS:,} events. Choose a shorter duration"
        )


def _condition_of(text: str, servers: int) -> Condition | None:
    try:
        return parse_condition(text.strip(), servers) if text.strip() else None
    except ScriptError as error:
        raise FuturesError(error.message) from error
