"""The class ``raftviz.Simulation`` and the function ``raftviz.open``.

A simulation is a session that always shows the end of its branch. Each change is a statement of the scenario
language, so a program can do what a scenario can do, and gets the same error messages.
"""

import warnings
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from functools import partial
from html import escape
from pathlib import Path

from raftviz.api import arguments
from raftviz.api.arguments import FileName, SettingValue
from raftviz.api.errors import Error, as_error
from raftviz.api.results import (
    EventRow,
    FuturesResult,
    LogCache,
    MessageInfo,
    ResponseInfo,
    ServerInfo,
    ServersByName,
    ViolationInfo,
    event_row,
    message_info,
    response_info,
    server_info,
)
from raftviz.core.properties.client_operations import TOO_MANY_ORDERS
from raftviz.core.scenario import syntax_tree
from raftviz.core.scenario.condition_parser import Condition, parse_condition
from raftviz.core.scenario.parser import parse_scenario, read_statements
from raftviz.core.scenario.site_grammar import distance_warning
from raftviz.core.scenario.statement_grammar import ScenarioDraft
from raftviz.core.session.session import RECORDING, Session
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.branch_statistics import BranchStatisticsCache
from raftviz.core.sim.history import hosts_at
from raftviz.core.sim.server_settings import heartbeat_warning
from raftviz.core.sim.units import in_ms
from raftviz.system.input_errors import ScriptError
from raftviz.system.plurals import counted
from raftviz.system.progress_bar import run_with_progress, with_progress
from raftviz.system.text_rules import elided

# Many programs need no files and no sentences, so these modules are imported when they are used.
# ruff: noqa: PLC0415

_FRAME_STYLE = "width: 100%; height: 640px; border: 1px solid #8884; border-radius: 6px"


class Simulation:
    """A simulated Raft cluster. The same arguments and calls always give the same events.

    ``settings`` are those of the ``cluster`` line of a scenario, such as ``seed=7``, ``pre_vote=True``,
    ``election_timeout=(150, 300)`` or ``loss=0.1``. Times are in ms. ``variants`` are the names of the bugs to
    enable, or conditions such as ``"wins: votes >= 3"``. ``sites`` and ``round_trips`` look like
    ``{"Oslo": "S1 S2", "Rome": "S3"}`` and ``{("Oslo", "Rome"): 30}``. All methods raise ``raftviz.Error`` after a mistake.
    """

    def __init__(
        self,
        servers: int = 5,
        *,
        variants: str | Iterable[str] = (),
        title: str = "",
        sites: Mapping[str, str] | None = None,
        round_trips: Mapping[tuple[str, str], float] | None = None,
        **settings: SettingValue,
    ) -> None:
        cluster = arguments.settings_of(servers, variants, settings)
        cluster = arguments.with_sites(cluster, sites or {}, round_trips or {})
        if warning := heartbeat_warning(cluster, cluster.network) or distance_warning(cluster):
            warnings.warn(warning, stacklevel=2)
        self._use(Session.of_settings(cluster, arguments.text_of(title, "a title")))

    def _use(self, session: Session) -> None:
        self._session, self._cache = session, BranchStatisticsCache()
        self._events: list[EventRow] = []
        self._logs: defaultdict[int, LogCache] = defaultdict(LogCache)
        self._responses: list[ResponseInfo] = []
        self._searched = 0  # the number of events whose responses are in this list
        session.go_to_end()

    @classmethod
    def _of(cls, session: Session) -> "Simulation":
        simulation = cls.__new__(cls)
        simulation._use(session)  # noqa: SLF001 - an object of this class
        return simulation

    # Change the cluster

    def do(self, statements: str) -> None:
        """Run lines of the scenario language, such as ``crash leader``.

        If any line can't be read, none of them run. You get a warning if an action has no effect.
        """
        text = arguments.text_of(statements, "scenario lines, such as “crash leader”")
        session = self._changeable_session()
        draft = ScenarioDraft(
            session.history.settings,
            new_servers=len(session.branch.creations),
            names=set(session.server_aliases),
            bookmarks={mark.name for mark in session.bookmarks},
            cache=self._cache,
        )
        with as_error(ScriptError, has_lines="\n" in text.strip()):
            read = read_statements(text, draft, 1)
            for statement in read:
                if isinstance(statement.statement, syntax_tree.OpenBranch | syntax_tree.Trace):
                    message = (
                        "this line is only allowed in a file. To create a branch, call branch()."
                    )
                    raise ScriptError(message, statement.line, 1)
            for warning in draft.warnings:
                warnings.warn(warning.sentence, stacklevel=2)
            for statement in read:
                self._run(statement.statement, statement.line)

    def run(self, ms: float) -> None:
        """Run the cluster for this number of simulated milliseconds."""
        with as_error(ScriptError):
            self._run(syntax_tree.RunFor(arguments.duration_us(ms)))

    def step(self) -> EventRow | None:
        """Run the next event, and return it as in ``events``. If no event can happen, return None."""
        before = self._session.count
        with as_error(ScriptError):
            self._run(syntax_tree.RunEvents(1))
        return self._event(self._session.count - 1) if self._session.count > before else None

    def run_until(
        self, condition: "str | Callable[[Simulation], object]", *, within_ms: float = 60_000
    ) -> float:
        """Run the cluster until a condition is true, and return how many simulated ms have passed.

        The condition is a text such as ``leader.term >= 3``, or a function that gets this simulation. If it
        is not true after ``within_ms``, raise ``raftviz.Error``. The simulation can then continue.
        """
        start_us, within_us = self._session.time_us, arguments.duration_us(within_ms)
        with as_error(ScriptError):
            self._run(syntax_tree.RunUntilCondition(self._condition(condition), within_us))
        return in_ms(self._session.time_us - start_us)

    def branch(self) -> "Simulation":
        """Return a simulation with the same past. Later changes of one do not affect the other."""
        from raftviz.api.saving import session_text

        return _restored(session_text(self._changeable_session()), self._session.server_aliases)

    def __reduce__(self) -> "tuple[Callable[..., Simulation], tuple[str, dict[str, int]]]":
        """Return the simulation as the text of a session, for ``pickle``."""
        from raftviz.api.saving import session_text

        if self._session.is_recording:
            raise Error(
                "a recording can't be pickled. Save it as a .jsonl file and open that instead."
            )
        return _restored, (session_text(self._session), self._session.server_aliases)

    __copy__ = branch

    def __deepcopy__(self, _: object) -> "Simulation":
        return self.branch()

    def _changeable_session(self) -> Session:
        if self._session.is_recording:
            raise Error(RECORDING)
        return self._session

    def _condition(self, condition: "str | Callable[[Simulation], object]") -> Condition:
        if not callable(condition):
            text = arguments.text_of(condition, "a function or a condition such as “leader”")
            servers = self._session.history.most_servers
            return parse_condition(text.strip(), servers, cache=self._cache)

        def holds(_: object) -> bool:
            self._session.go_to_end()
            return bool(condition(self))

        return Condition(getattr(condition, "__name__", repr(condition)), holds)

    def _run(self, statement: syntax_tree.Statement, line: int = 0) -> None:
        """Run a statement. Raises ScriptError, also if a condition fails."""
        session = self._changeable_session()
        runner = session.runner_for((syntax_tree.NumberedStatement(statement, line),))
        try:
            run_with_progress("Running", runner)
        finally:
            session.go_to_end()
        session.take_bookmarks(runner)
        for warning in runner.warnings:
            warnings.warn(warning.sentence, stacklevel=3)
        for ineffective in runner.notes:
            warnings.warn(f"the action had no effect: {ineffective.sentence}", stacklevel=3)
        if runner.failures:
            raise ScriptError(runner.failures[0].sentence, line, 1)

    # Read the state

    @property
    def time_ms(self) -> float:
        """The simulated time in ms."""
        return in_ms(self._session.time_us)

    @property
    def leader(self) -> str | None:
        """The name of the running leader with the highest term, such as ``"S2"``, or None."""
        moment = self._session.moment
        leader = leader_of(hosts_at(moment))
        return None if leader is None else moment.naming.name(leader.id)

    @property
    def servers(self) -> Mapping[str, ServerInfo]:
        """The current state of each server, by name."""
        moment = self._session.moment
        servers = (
            server_info(host, moment.naming, self._logs[host.id])
            for host in hosts_at(moment).values()
        )
        return ServersByName((server.name, server) for server in servers)

    @property
    def violations(self) -> list[ViolationInfo]:
        """All violations of properties of Raft so far. An empty list is a pass, so a check that gave up is an Error."""
        session = self._session
        if not session.violations and session.checker.has_given_up(session.branch):
            raise Error(TOO_MANY_ORDERS)
        return [
            ViolationInfo(violation.property.name, in_ms(violation.time_us), violation.explanation)
            for violation in session.violations
        ]

    @property
    def messages(self) -> list[MessageInfo]:
        """The messages in flight, oldest first."""
        session = self._session
        flights = sorted(session.branch.flights(session.count).items())
        return [message_info(flight, session.history.naming) for _, flight in flights]

    @property
    def responses(self) -> list[ResponseInfo]:
        """The results that clients have received so far, one for each command."""
        branch, naming = self._session.branch, self._session.history.naming
        found = (response_info(record, naming) for record in branch.records(self._searched))
        self._responses += [*filter(None, found)]
        self._searched = len(branch)
        return self._responses.copy()

    @property
    def events(self) -> list[EventRow]:
        """All events so far, as dictionaries with the keys time_ms, server, role, term and sentence."""
        numbers = range(len(self._events), len(self._session.branch))
        self._events += map(self._event, with_progress("Describing", "events", numbers))
        return self._events.copy()

    def _event(self, number: int) -> EventRow:
        from raftviz.core.explain.events.outcomes import headline

        record, naming = self._session.branch[number], self._session.history.naming
        return event_row(record, naming, headline(record, naming).sentence)

    def futures(
        self,
        runs: int = 100,
        *,
        at_ms: float | None = None,
        for_ms: float = 2_000,
        fresh_timers: bool = False,
        condition: str | None = None,
        seed: int = 0,
        jobs: int = 1,
        scheduler: str | None = None,
    ) -> FuturesResult:
        """Simulate possible futures, and return what ``raftviz futures --json`` prints.

        The arguments are the options of this command. The simulation itself does not change.
        """
        from raftviz.api.futures import FuturesCall

        call = FuturesCall(self._session, runs, at_ms, condition, seed, jobs, scheduler)
        return call.futures(for_ms, fresh_timers=fresh_timers)

    def outcomes(
        self,
        setting: str | None = None,
        values: object = None,
        *,
        runs: int = 30,
        at_ms: float | None = None,
        for_ms: float | None = None,
        condition: str | None = None,
        seed: int = 0,
        jobs: int = 1,
        scheduler: str | None = None,
    ) -> FuturesResult:
        """Repeat the last failure with each value, and return what ``raftviz experiment outcomes --json`` prints.

        ``values`` is a list, or a text such as “150-300, 1s”. The simulation itself does not change.
        """
        from raftviz.api.futures import FuturesCall

        call = FuturesCall(self._session, runs, at_ms, condition, seed, jobs, scheduler)
        return call.outcomes(setting, values, for_ms)

    # Save and show

    def save(
        self,
        path: FileName,
        *,
        from_ms: float | None = None,
        to_ms: float | None = None,
        at_ms: float | None = None,
        force: bool = False,
    ) -> None:
        """Save the run as a .raft, .jsonl, .shiviz, .html, .gif, .png, .svg or .pdf file. This needs no display.

        ``from_ms`` and ``to_ms`` choose the period of a page or an animation. ``at_ms`` chooses the
        time that a picture shows. An earlier export is replaced, but any other file only with ``force``.
        """
        from raftviz.api.saving import save

        save(
            self._session,
            Path(arguments.file_name(path)),
            {"from": from_ms, "to": to_ms, "at": at_ms},
            force=force,
        )

    def show(self, *, wait: bool = False) -> None:
        """Open a window with a copy of the run. With ``wait``, return only after the window is closed."""
        from raftviz.api.saving import show

        show(self._session, wait=wait)

    def __repr__(self) -> str:
        session = self._session
        facts = [
            *([repr(elided(session.title, 60))] if session.title else []),
            counted(len(session.moment.servers), "server"),
            "recording" if session.is_recording else f"seed {session.history.settings.seed}",
            f"at {self.time_ms:.1f} ms",
            f"leader {self.leader}" if self.leader else "no leader",
            counted(len(session.violations), "violation"),
        ]
        return f"<Simulation: {', '.join(facts)}>"

    def _repr_html_(self) -> str:
        """Return the page that plays the run, for Jupyter.

        The frame separates the script and the styles of the page from the notebook and from other pages.
        """
        from raftviz.api.saving import page_of

        text = escape(repr(self))
        if not self._session.count:
            return f"<pre>{text}</pre>"
        try:
            page = page_of(self._session)
        except Error as error:
            return f"<pre>{text}\nCan't show this run: {escape(str(error))}</pre>"
        return (
            f'<div><iframe title="{text}" sandbox="allow-scripts" style="{_FRAME_STYLE}" '
            f'srcdoc="{escape(page)}"></iframe><pre>{text}</pre></div>'
        )


def _restored(text: str, server_aliases: dict[str, int]) -> Simulation:
    """Return the simulation of a saved session. Pickles contain the name of this function."""
    with as_error(ScriptError):
        session = Session.of_scenario(parse_scenario(text), partial(run_with_progress, "Running"))
    session.server_aliases = dict(server_aliases)
    return Simulation._of(session)  # noqa: SLF001 - a part of this class


def open(  # noqa: A001 - programs write “raftviz.open”
    path: FileName,
    *more: FileName,
    seed: int | None = None,
    branch: str | None = None,
    step: int | None = None,
    pattern: FileName | None = None,
) -> Simulation:
    """Open a scenario, session, recording, page, lesson, class plan or logs, and go to the end.

    ``seed`` replaces the seed of a scenario, and ``branch`` is the name of a branch. ``step`` is the number of
    a step or a slide. Only logs can have ``more`` files and a ``pattern``. Raises ``raftviz.Error``.
    """
    from raftviz.api.opening import open_run

    session = open_run((path, *more), seed, branch, step, pattern)
    return Simulation._of(session)  # noqa: SLF001 - the second way to create a simulation
