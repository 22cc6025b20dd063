"""Run the statements of a parsed scenario on a simulated cluster."""

from collections.abc import Generator, Iterator
from typing import assert_never

import attrs

from raftviz.core.scenario import syntax_tree
from raftviz.core.scenario.fingerprint import Fingerprint
from raftviz.core.scenario.statement_grammar import FIRST_BRANCH
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import ActionError, NoEffect
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.targets import resolve
from raftviz.core.sim.event_forecast import EventForecast
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch, History, Moment
from raftviz.core.sim.server_settings import heartbeat_warning
from raftviz.core.sim.units import duration_text, instant_text
from raftviz.core.sim.world import Watcher, World, new_history
from raftviz.system.input_errors import ScriptError
from raftviz.system.plurals import counted

REPLAYS_DIFFERENTLY = "this run doesn't replay the way it did when it was saved"

MAX_EVENTS = 1_000_000
"""The maximum number of events in all branches of a scenario.

An event needs about 1 kB with five servers, so this many fit in 2 GB.
"""

LARGE_CLUSTER = 25
"""With more servers than this, an event needs up to 2 kB, so a scenario can have only half as many."""

MAX_SAVED_EVENTS = 2_000_000
"""The maximum number of events in a saved run, which has already fit in its user's memory once."""

MAX_MESSAGES = 100_000
"""The maximum number of messages that are in flight or wait to be sent.

If there are more messages, the scenario fails.
"""

_AT_A_TIME = 200
"""The number of events to run at a time, so that the window stays responsive.

Running this many events takes about five milliseconds.
"""

_FORECASTS = 50
"""How often the remaining events are predicted on the way to the limit."""


@attrs.frozen
class Failure:
    """Why a statement failed: the line number, the simulated time in µs and an explanation.

    Only the statements ``until`` and ``expect`` can fail.
    """

    line: int
    time_us: int
    sentence: str


@attrs.frozen
class IneffectiveAction:
    """An action in a scenario that had no effect: the line number, and the reason."""

    line: int
    sentence: str


class ScenarioRunner:
    """Runs a scenario. Afterwards, ``world`` is the cluster at the end of the last branch.

    The parameters after ``scenario`` are needed to run statements on an existing cluster:

    - ``world``: the existing cluster. If it is None, the runner creates a new cluster.
    - ``names`` and ``bookmarks``: the names that earlier statements gave to servers, and the
      existing bookmarks.
    - ``most``: the maximum number of events. The default comes from ``MAX_EVENTS``.
    """

    def __init__(
        self,
        scenario: syntax_tree.Scenario,
        world: World | None = None,
        names: dict[str, int] | None = None,
        bookmarks: dict[str, Moment] | None = None,
        most: int = 0,
    ) -> None:
        """Prepare the cluster and the empty results. No statement runs before ``play`` or ``playing``."""
        self.scenario = scenario
        self.world = world or World.at(_history_of(scenario))
        self.watcher: Watcher | None = self.world.watcher
        self.history: History = self.world.history
        self.worlds = {self.world.branch.number: self.world}
        """The cluster at the end of each branch, by the number of the branch."""
        self._previous_at: syntax_tree.RunUntilTime | None = None
        """The previous statement if it was an ``at`` statement. Otherwise None."""
        self.bookmarks: dict[str, Moment] = {} if bookmarks is None else bookmarks
        self.new_bookmarks: dict[int, syntax_tree.BookmarkStatement] = {}
        """The statements of the bookmarks that this runner has added, by their lines."""
        self.former_places: dict[str, list[Moment]] = {}
        """The positions that these bookmarks were moved from, by their names."""
        self.captions: list[tuple[Moment, str]] = []
        """The captions that belong to no branch or bookmark, with their positions."""
        self.failures: list[Failure] = []
        self.notes: list[IneffectiveAction] = []
        self.warnings = [*scenario.warnings]
        self.replay_difference = ""
        """If a saved session replays differently than when it was saved, a sentence that says so.

        The sentence names the first branch that differs. It has no capital letter and no full stop.
        """
        self.look: Moment | None = None
        """The branch and the time that the window shows first, if the file of a saved session contains them.
        """
        self.compared: Branch | None = None
        """The second branch in the comparison, if the saved window compared two branches.

        The first branch is the one in ``look``.
        """
        self.is_right = False
        """Whether the branch of ``look`` is the right one of two compared branches."""
        self.ends_move = True
        """Whether a move in the last statement is played to its end. Otherwise, it only begins."""
        self.played = 0.0
        """How many statements have run, such as 2.5 if the third statement is half finished."""
        self._events_before = 0  # the number of events in all branches before the current one
        self._promised_events = scenario.events
        self._most = most or _event_limit(scenario)
        self._is_new_cluster = world is None
        self._events_at_start = self.events
        self._forecast = None if most else EventForecast()
        """A caller with its own limit uses the events up to this limit, so it gets no early refusal."""
        self._forecast_at = self.events
        self._branches = {FIRST_BRANCH: self.world.branch}
        self._names: dict[str, int] = {} if names is None else names
        self._fingerprint: Fingerprint | None = None
        self._differs = False  # whether the current branch differs from the saved session

    def watch(self, watcher: Watcher) -> None:
        """From now on, call the function ``watcher`` with each new event."""
        self.watcher = self.world.watcher = watcher

    def play(self) -> None:
        """Run all statements. Raises ScriptError with the line of a statement that cannot run."""
        for _ in self.playing():
            pass

    def playing(self) -> Generator[None, None, None]:
        """Run all statements, and yield regularly, so that the window stays responsive.

        Raises ScriptError with the line of a statement that cannot run.
        """
        if self._is_new_cluster:
            _check_durations(self.scenario, self._most)
        told = 0
        for number, placed in enumerate(self.scenario.statements):
            self.played = number
            try:
                yield from self._play(placed)
                if self._ends_move(number):
                    self.world.finish_move()
                self._limit()
            except ActionError as error:
                raise ScriptError(str(error), placed.line, 1) from error
            except ScriptError as error:
                raise ScriptError(error.message, error.line or placed.line, 1) from error
            if self.events - told >= _AT_A_TIME or number % _AT_A_TIME == 0:
                told = self.events
                yield
        for line, mark in self.new_bookmarks.items():
            self.former_places[mark.name] = [self._find(at, line) for at in mark.former_places]
        look = self.scenario.look
        if look is not None:
            self.look = self._find(look.place, look.line)
            self.compared = self._branches[look.compared] if look.compared else None
            self.is_right = look.is_right

    working = playing
    """With ``progress``, this makes the runner a task for ``run_with_progress``."""

    def _ends_move(self, number: int) -> bool:
        """Return whether a move on the whiteboard is played to its end after this statement.

        If the next line has a time, it can act in the middle of the move. Saved sessions need this.
        """
        done, *following = (
            line.statement for line in self.scenario.statements[number : number + 2]
        )
        if not (following or self.ends_move):
            return False
        is_timed = any(isinstance(line, syntax_tree.RunUntilTime) for line in following)
        return isinstance(done, syntax_tree.ActionStatement) and not is_timed

    @property
    def events(self) -> int:
        """The number of events in all branches so far."""
        return self._events_before + len(self.branch) - self.branch.fork

    @property
    def progress(self) -> float:
        """How close the runner is to the end of the scenario or to the limit of events, from 0 to 1."""
        if self._promised_events:
            return min(1.0, self.events / self._promised_events)
        played = self.played / max(1, len(self.scenario.statements))
        return min(1.0, max(played, self.events / self._most))

    @property
    def branch(self) -> Branch:
        """The branch on which the statements currently run."""
        return self.world.branch

    def _play(self, placed: syntax_tree.NumberedStatement) -> Iterator[None]:  # noqa: C901, PLR0912 - one case for each kind of statement
        """Run one statement, and yield regularly if it simulates many events."""
        statement = placed.statement
        world = self.world
        previous_at, self._previous_at = self._previous_at, None
        match statement:
            case syntax_tree.ActionStatement():
                self._do(statement, placed)
            case syntax_tree.RunUntilTime(time_us):
                if time_us < world.time_us:
                    raise ScriptError(
                        f"{instant_text(time_us)} is in the past: the cluster has already reached "
                        f"{instant_text(world.time_us)}",
                        placed.line,
                        1,
                    )
                yield from self._go_to(statement)
                self._previous_at = statement
            case syntax_tree.RunFor(duration_us):
                yield from self._run_until(world.time_us + duration_us)
            case syntax_tree.RunEvents(events):
                for done in range(1, events + 1):
                    if world.step() is None:
                        break
                    if done % _AT_A_TIME == 0:
                        self._limit()
                        yield
            case syntax_tree.RunUntilCondition():
                yield from self._until(statement, placed)
            case syntax_tree.Expect(condition):
                if not condition.evaluate(world):
                    self._fail(placed, f"the condition “{condition.text}” isn't true")
            case syntax_tree.BookmarkStatement(name, caption=caption):
                count = (
                    len(world.branch)
                    if previous_at is None
                    else _count_at(world.branch, previous_at)
                )
                moment = Moment(self.history, world.branch, count, world.time_us)
                if name:
                    self.bookmarks[name], self.new_bookmarks[placed.line] = moment, statement
                elif caption:
                    self.captions.append((moment, caption))
            case syntax_tree.OpenBranch():
                self._open(statement, placed)
            case syntax_tree.Trace():
                yield from self._compare(statement)
            case _:
                assert_never(statement)

    # Perform actions

    def _do(self, do: syntax_tree.ActionStatement, placed: syntax_tree.NumberedStatement) -> None:
        act = do.act.with_targets(self._named)
        if do.name and isinstance(act, acts.ServerAction):
            # Find the server before the action. For example, after “crash leader”, there is no
            # leader.
            try:
                self._names[do.name] = resolve(self.world, act.target)
            except NoEffect as reason:
                raise ScriptError(f"can't give a server the name “{do.name}”: {reason}") from reason
        network = self.world.network
        record = perform(self.world, act)
        if isinstance(act, acts.TimingAction):
            settings = self.history.settings.grown_to(len(self.world.hosts))
            warning = heartbeat_warning(settings, self.world.network)
            if warning and not heartbeat_warning(settings, network):
                self.warnings.append(
                    syntax_tree.ScenarioWarning(placed.line, warning, is_mistake=False)
                )
        assert isinstance(record.event, ActionPerformed)
        if record.event.note:
            self.notes.append(IneffectiveAction(placed.line, record.event.note))

    def _named(self, target: acts.Target) -> acts.Target:
        return self._names.get(target, target) if isinstance(target, str) else target

    # Advance the simulated time

    def _go_to(self, at: syntax_tree.RunUntilTime) -> Iterator[None]:
        if at.after is None:
            yield from self._run_until(at.time_us)
            return
        world = self.world
        yield from self._run_until(at.time_us - 1)
        world.run_until_before(at.time_us)
        before = world.branch.count_at(at.time_us - 1)
        while len(world.branch) - before < at.after and world.next_us() <= at.time_us:
            world.step()
            self._limit()

    def _run_until(self, time_us: int) -> Iterator[None]:
        world, start_us, before = self.world, self.world.time_us, int(self.played)
        while not world.run_events(time_us, _AT_A_TIME):
            self._limit(self._coming_events(time_us, before + 1))
            self.played = before + (world.time_us - start_us) / max(1, time_us - start_us)
            yield
        if time_us > world.time_us:
            world.run_until(time_us)

    def _coming_events(self, time_us: int, following: int) -> float:
        """Return how many events are sure to come until a time and in the waits from a statement on, or 0."""
        if self._forecast is None or self.events < self._forecast_at + self._most // _FORECASTS:
            return 0
        self._forecast_at = self.events
        for placed in self.scenario.statements[following:]:
            match placed.statement:
                case syntax_tree.RunFor(duration_us):
                    time_us += duration_us
                case syntax_tree.RunUntilTime(until_us):
                    time_us = max(time_us, until_us)
                case syntax_tree.Expect() | syntax_tree.BookmarkStatement():
                    pass
                case _:
                    break
        return self._forecast.least_events(self.world, time_us)

    def _until(
        self, until: syntax_tree.RunUntilCondition, placed: syntax_tree.NumberedStatement
    ) -> Iterator[None]:
        world, limit = self.world, self.world.time_us + until.within_us
        tries = 0
        while not until.condition.holds(world):
            if world.next_us() > limit:
                world.run_until(limit)
                within = duration_text(until.within_us)
                self._fail(
                    placed,
                    f"the condition “{until.condition.text}” didn't become true within {within}",
                )
                return
            world.step()
            tries += 1
            if tries % _AT_A_TIME == 0:
                self._limit()
                yield

    def _limit(self, coming_events: float = 0) -> None:
        if self.events - self._events_at_start + coming_events > self._most:
            raise ScriptError(_too_long(self._most))
        waiting = sum(
            len(write.messages) for host in self.world.hosts.values() for write in host.disk.writes
        )
        if len(self.world.flights) + waiting > MAX_MESSAGES:
            raise ScriptError(f"the scenario has more than {MAX_MESSAGES:,} messages in flight")

    # Create branches and bookmarks

    def _open(self, opened: syntax_tree.OpenBranch, placed: syntax_tree.NumberedStatement) -> None:
        if opened.start is None:
            self._branches.clear()
            self.branch.label.name = opened.name
        else:
            start = (
                self.bookmarks[opened.start]
                if isinstance(opened.start, str)
                else self._find(opened.start, placed.line)
            )
            self._events_before = self.events
            self.world = World.at(
                self.history,
                start.branch,
                count=start.count,
                time_us=start.time_us,
                new_branch=opened.name,
                watcher=self.watcher,
            )
            self.worlds[self.branch.number] = self.world
        self._branches[opened.name] = self.branch
        self._fingerprint, self._differs = None, False
        self.branch.label.note, self.branch.label.caption = opened.note, opened.caption
        if opened.color is not None:
            self.branch.label.color = opened.color

    def _find(self, place: syntax_tree.BranchPosition, line: int) -> Moment:
        """Return the moment in the history that belongs to a position in the file: a branch and a time.

        Raises ScriptError if the branch is unknown, or ends before this time.
        """
        if place.branch not in self._branches:
            raise ScriptError(f"unknown branch “{place.branch}”", line, 1)
        branch, at = self._branches[place.branch], place.at
        end_us = self.worlds[branch.number].time_us
        if at.time_us > end_us:
            raise ScriptError(
                f"branch “{place.branch}” ends at {instant_text(end_us)}, so it never reaches "
                f"{instant_text(at.time_us)}",
                line,
                1,
            )
        return Moment(self.history, branch, _count_at(branch, at), at.time_us)

    # Check fingerprints

    def _compare(self, trace: syntax_tree.Trace) -> Iterator[None]:
        branch, taken = self.branch, self._fingerprint
        if self._differs:
            return
        if taken is None or taken.events > trace.events:
            taken = self._fingerprint = Fingerprint(self.history, branch, branch.fork)
        known = taken.events
        there = min(trace.events, len(branch) - branch.fork)
        yield from taken.taking(there)
        if there == trace.events and taken.mark().fingerprint == trace.fingerprint:
            return
        self._differs = True
        if not self.replay_difference:
            same_until = instant_text(branch.time_at(branch.fork + known))
            self.replay_difference = f"{REPLAYS_DIFFERENTLY}: branch “{branch.name}” has different events after {same_until}"

    def _fail(self, placed: syntax_tree.NumberedStatement, sentence: str) -> None:
        self.failures.append(Failure(placed.line, self.world.time_us, sentence))


def _event_limit(scenario: syntax_tree.Scenario) -> int:
    if scenario.look is not None or scenario.events:
        return MAX_SAVED_EVENTS
    new_servers = sum(
        placed.statement.act.creates_server
        for placed in scenario.statements
        if isinstance(placed.statement, syntax_tree.ActionStatement)
    )
    is_large = scenario.settings.servers + new_servers > LARGE_CLUSTER
    return MAX_EVENTS // 2 if is_large else MAX_EVENTS


def _too_long(most: int) -> str:
    return f"the scenario has more than {counted(most, 'event')}. Run it for a shorter time."


def _check_durations(scenario: syntax_tree.Scenario, most: int) -> None:
    """Raise ScriptError if a scenario's durations prove that it has more than ``most`` events.

    A running server's timer either expires or is reset, so each member has at least one event per
    timeout. The proof ends where a bug or an action could stop a server.
    """
    settings = scenario.settings
    if settings.variants or settings.start:
        return
    timeout_us = max(settings.election_timeout_us[1], settings.heartbeat_us) * (1 + settings.drift)
    members, time_us = len(settings.configuration.voters), 0
    for placed in scenario.statements:
        match placed.statement:
            case syntax_tree.RunFor(duration_us):
                time_us += duration_us
            case syntax_tree.RunUntilTime(until_us):
                time_us = until_us
            case syntax_tree.ActionStatement(act) if not isinstance(act, acts.Request):
                return
            case syntax_tree.OpenBranch(start=start) if start is not None:
                return
        if members * (time_us // (timeout_us + 1)) > most:
            raise ScriptError(_too_long(most), placed.line, 1)


def _history_of(scenario: syntax_tree.Scenario) -> History:
    history = new_history(scenario.settings)
    history.hidden_variants = scenario.hidden_variants
    history.is_bug_hunt = bool(scenario.hidden_variants)
    history.export_notice = scenario.export_notice
    return history


def _count_at(branch: Branch, at: syntax_tree.RunUntilTime) -> int:
    """Return how many events of the branch have happened when the statement ``at`` ends."""
    count = branch.count_at(at.time_us)
    if at.after is None:
        return count
    return min(count, branch.count_at(at.time_us - 1) + at.after)
