"""Try the rest of a step's solution on a temporary branch, to see whether it finishes the open tasks."""

from collections import Counter
from collections.abc import Generator, Iterator, Sequence
from itertools import chain, combinations, product
from typing import Self

from raftviz.core.scenario import syntax_tree
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.scenario.syntax_tree import ActionStatement, NumberedStatement
from raftviz.core.session.background_run import BackgroundRun, branch_off
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.actions.types import Action, MessageAction
from raftviz.core.sim.events import TimedOut
from raftviz.core.sim.history import Moment
from raftviz.core.sim.units import US_PER_S
from raftviz.core.sim.world import World
from raftviz.raft.server import Leader
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.blocks import AttemptResult, Solution
from raftviz.teaching.lessons.running.step_progress import StepProgress, shared_events
from raftviz.tools.consequences.future import is_quiet

Plan = tuple[NumberedStatement, ...]

WAITING_US = 4 * US_PER_S
"""After its last statement, a trial waits for this time."""

MAX_EVENTS = 6_000
"""If a trial needs more events, its result is unknown."""

_CALM_US = US_PER_S // 4
"""If no server changes for this time, the effects of an action have arrived."""

_SHORTEST_US = US_PER_S // 10
"""An attempt that changes no server plays for this time, so that the student sees the cluster go on."""

_MOST_TIMEOUTS = 2
"""An attempt plays until a server has timed out this often. Further elections show nothing new."""

_SLICE = 60
"""The number of events that a trial simulates at once. This takes about three milliseconds."""


class StepTrial(BackgroundRun):
    """A possible future of a step. ``finished`` has the number of events after which each task is done.

    ``open`` has the other tasks, and ``world`` is the cluster at the end of the trial.
    """

    def __init__(self, session: Session, start: Cursor, step: StepProgress) -> None:
        moment = Moment(session.history, start.branch, start.count, int(start.time_us))
        super().__init__(*branch_off(moment, session.checker))
        self.checker.violations += session.checker.violations
        self.world.since = shared_events(step.student_start, start.branch)
        self._names, self._waiting = dict(session.server_aliases), [*step.waiting_actions]
        self._last = start.count + MAX_EVENTS
        self.open = {
            at: task for at, task in step.current_tasks.items() if at not in step.done_tasks
        }
        self.finished: dict[int, int] = {}
        self.plan: Plan = ()
        """What ``running`` has tried."""

    def fork(self) -> Self:
        """Return a trial that continues from the end of this one, which stays unchanged."""
        other = super().fork()
        other.checker.violations += self.checker.violations
        other._names, other._waiting = dict(self._names), [*self._waiting]  # noqa: SLF001 - an object of this class
        other.open, other.finished = dict(self.open), dict(self.finished)
        return other

    def playing(self, placed: NumberedStatement) -> Generator[None, None, bool]:
        """Run one statement, and play a move to its end. Return whether the statement could run."""
        move = action_of(placed)
        if move and self.world.is_resting:
            perform(self.world, move)
            self.finish_move()
            return True
        try:
            yield from self._run(placed)
        except ScriptError:
            return False
        return True

    def finish_move(self) -> None:
        """On the whiteboard, play until the cluster rests. Each event can finish a task."""
        self._observe()
        while self.world.network.is_whiteboard and self.world.step():
            self._observe()
        self.world.finish_move()

    def running(self, plan: Plan) -> Generator[None, None, bool | None]:
        """Run the plan in slices, and then wait. Return whether all tasks are done, or None if unknown."""
        self.plan = plan
        rest = NumberedStatement(syntax_tree.RunFor(WAITING_US), 0)
        try:
            for placed in (*plan, rest):
                yield from self._run(placed)
                if not self.open:
                    return True
        except ScriptError:
            return None
        return False

    def waiting(self, waits: Plan) -> Generator[None, None, bool]:
        """Run statements that only wait. Return whether each condition has come true."""
        try:
            for placed in waits:
                yield from self._run(placed)
                wait = placed.statement
                until = wait.condition if isinstance(wait, syntax_tree.RunUntilCondition) else None
                if until and self.open and not until.holds(self.world):
                    return False
        except ScriptError:
            return False
        return True

    def settling(self) -> Generator[None, None, int]:
        """Return after how many events the cluster is quiet and stays the same, or the tasks are done.

        The next heartbeat can belong to the effects of an action, but a new election does not.
        """
        self._perform_due_actions()
        world = self.world
        count, calm, state = len(world.branch), is_quiet(world), _essentials(world)
        changed_us, end_us = world.time_us, world.time_us + WAITING_US
        while self.open and len(world.branch) < self._last:
            if world.next_us() > (changed_us + _CALM_US if calm else end_us):
                break
            world.step()
            event = world.branch[len(world.branch) - 1].event
            host = world.hosts[event.server] if isinstance(event, TimedOut) else None
            if calm and host is not None and not isinstance(host.server.role, Leader):
                break
            self._observe()
            if (now := _essentials(world)) != state or not self.open:
                count, calm, state, changed_us = len(world.branch), False, now, world.time_us
            if not calm and is_quiet(world):
                count, calm = len(world.branch), True
            if len(world.branch) % _SLICE == 0:
                yield
        return count

    @property
    def result(self) -> AttemptResult | None:
        """The author's first sentence about the open tasks whose condition is true now, or None."""
        results = (result for task in self.open.values() for result in task.results)
        return next((result for result in results if result.condition.holds(self.world)), None)

    def reaching_result(self) -> Generator[None, None, int | None]:
        """Return after how many events another ``result`` becomes true, or None if waiting brings none."""
        self._perform_due_actions()
        world, first, end_us = self.world, self.result, self.world.time_us + WAITING_US
        while any(task.results for task in self.open.values()):
            if world.next_us() > end_us or len(world.branch) >= self._last:
                break
            yield from self.reaching(len(world.branch) + 1)
            if self.result not in (None, first):
                return len(world.branch)
        return None

    def playing_out(self) -> Generator[None, None, int]:
        """Like ``settling``, but also wait for the elections that an action causes."""
        world, timeouts = self.world, Counter[int]()
        count, state, calm = len(world.branch), _essentials(world), is_quiet(world)
        start_us = changed_us = world.time_us
        while self.open and len(world.branch) < self._last:
            end_us = start_us + 2 * WAITING_US
            if leader_of(world.hosts):
                end_us = min(end_us, changed_us + 2 * _CALM_US)
            if world.next_us() > end_us:
                break
            yield from self.reaching(len(world.branch) + 1)
            event, now = world.branch[len(world.branch) - 1].event, _essentials(world)
            if now != state:
                if isinstance(event, TimedOut):
                    timeouts[event.server] += 1
                    if timeouts[event.server] > _MOST_TIMEOUTS:
                        break
                count, calm, state, changed_us = len(world.branch), False, now, world.time_us
            if not calm and is_quiet(world):
                count, calm = len(world.branch), True
            if changed_us == start_us and world.time_us <= start_us + _SHORTEST_US:
                count = len(world.branch)
        return count

    def reaching(self, count: int) -> Iterator[None]:
        """Wait until the branch has this number of events."""
        self._perform_due_actions()
        while self.open and len(self.world.branch) < count:
            self.world.step()
            self._observe()
            if len(self.world.branch) % _SLICE == 0:
                yield

    def _run(self, placed: NumberedStatement) -> Iterator[None]:
        self._perform_due_actions()
        world, statement, until = self.world, placed.statement, None
        if isinstance(statement, syntax_tree.RunUntilCondition):
            end_us, until = world.time_us + statement.within_us, statement.condition
        elif isinstance(statement, syntax_tree.RunFor):
            end_us = world.time_us + statement.duration_us
        else:
            yield from self._awaiting_message(action_of(placed))
            self._perform((placed,))
            self._observe()
            return
        while self.open and not (until and until.holds(world)):
            if world.next_us() > end_us:
                world.run_until(max(end_us, world.time_us))
                return
            world.step()
            self._observe()
            if len(world.branch) > self._last:
                raise ScriptError("the trial has too many events")
            if len(world.branch) % _SLICE == 0:
                yield

    def _awaiting_message(self, action: Action | None) -> Iterator[None]:
        """If an action needs a message that is not in flight, wait for the next one, as a student would."""
        world = self.world
        if not isinstance(action, MessageAction) or world.network.is_whiteboard:
            return
        end_us = world.time_us + WAITING_US
        while self.open and action.why_not(world) and world.next_us() <= end_us:
            yield from self.reaching(len(world.branch) + 1)

    def _perform(self, statements: Plan) -> None:
        if any(isinstance(placed.statement, syntax_tree.OpenBranch) for placed in statements):
            raise ScriptError("a trial must not add a branch to the history")
        scenario = syntax_tree.Scenario(self.world.settings, statements)
        ScenarioRunner(scenario, self.world, self._names, most=MAX_EVENTS).play()

    def _perform_due_actions(self) -> None:
        """React as the lesson does. A trial can begin before the lesson has seen the student's action."""
        for action in [*self._waiting]:
            if action.when is not None and action.when.holds(self.world):
                self._waiting.remove(action)
                self._perform(action.statements)

    def _observe(self) -> None:
        self._perform_due_actions()
        for at in [at for at, task in self.open.items() if task.condition.holds(self.world)]:
            self.finished[at] = len(self.world.branch)
            del self.open[at]


def _essentials(world: World) -> list[object]:
    servers = (host.server for host in world.hosts.values())
    return [
        (server.current_term, type(server.role), server.log, server.commit_index)
        for server in servers
    ]


def solution_of(step: StepProgress) -> Plan:
    """Return the statements that solve a step."""
    return tuple(chain(*(solution.statements for solution in step.step.all(Solution))))


def action_of(placed: NumberedStatement) -> Action | None:
    """Return the action of a statement, if it has one."""
    return placed.statement.act if isinstance(placed.statement, ActionStatement) else None


def word_of(placed: NumberedStatement) -> str:
    """Return the kind of a statement's action, such as ``crash``, or "" if it performs no action."""
    return placed.statement.act.word if isinstance(placed.statement, ActionStatement) else ""


def remainders_of(solution: Plan, performed: Sequence[str]) -> Iterator[Plan]:
    """Yield what can be left of a solution after actions of these kinds, the most probable first.

    A student can choose other servers and another order. So an action can stand for each action of its kind.
    """
    words = [*map(word_of, solution)]
    choices = [
        combinations(places, min(count, len(places)))
        for word, count in Counter(performed).items()
        if (places := [at for at, other_word in enumerate(words) if other_word == word])
    ]
    for choice in product(*choices):
        used = {*chain(*choice)}
        first_left = next(
            (at for at, word in enumerate(words) if word and at not in used), len(words)
        )
        # The student has already waited for the actions before the first one that is left.
        start = max((at for at in used if at < first_left), default=0)
        yield tuple(
            statement for at, statement in enumerate(solution) if at >= start and at not in used
        )
