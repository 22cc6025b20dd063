"""Shows single runs of the table on the stage, and leads back to the user's own run."""

import attrs

from raftviz.core.explain.findings.election_start import is_win
from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Branch, Moment
from raftviz.tools.futures.opening import open_future, run_text
from raftviz.tools.futures.plan import start_of
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.controller import MarkedStall
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.tools.futures.groups import SectionKind, TypicalRun
from raftviz.ui.tools.futures.inquiry import Inquiry, Origin, latest_action

BACK = "Back to my run"


@attrs.frozen
class OpenedRun:
    """The run with this ``number`` in a ``row`` of an inquiry, and the event of its last action."""

    inquiry: Inquiry
    row: int
    number: int
    last_action: int = -1


class OpenedRuns:
    """Opens a run as a branch. If it has a cluster of its own, it covers the user's session for a while."""

    def __init__(self, context: AppContext) -> None:
        self._controller, self._modes = context.controller, context.modes
        self._runs: dict[Branch, OpenedRun] = {}
        self._aside: tuple[Session, OpenedRun] | None = None
        self._left_at: Cursor | None = None

    @property
    def shown(self) -> OpenedRun | None:
        """The run that the window shows. A branch on which the user has acted is the user's own."""
        session = self._controller.session
        if self._aside is not None and self._aside[0] is session:
            return self._aside[1]
        run = self._runs.get(session.branch)
        return run if run and latest_action(session.moment) <= run.last_action else None

    def forget(self) -> None:
        """Forget the runs of a session that the user has closed."""
        self._runs, self._aside, self._left_at = {}, None, None

    def open(self, inquiry: Inquiry, row: int, number: int, typical: TypicalRun | None) -> None:
        """Show a run where its stall begins, or a ``typical`` one where its result appears."""
        controller, found = self._controller, inquiry.rows[row]
        outcome = found.outcome(number)
        if self.shown is None:
            self._left_at = controller.session.cursor
        self._leave_aside()
        if found.is_separate:
            session, first = self._separate(inquiry, run_text(found, number)), 0
            session.title = f"Run {number} with {found.label}"
            branch, self._aside = session.branch, (session, OpenedRun(inquiry, row, number))
            controller.show_aside(session)
        else:
            origin = inquiry.origin_of(row)
            self._look_at_side_of(origin)
            session, first = origin.session, start_of(origin.moment, inquiry.question).count
            branch = self._branch(inquiry, row, number, typical)
            end = Moment(session.history, branch, len(branch), outcome.end_us)
            self._runs.setdefault(branch, OpenedRun(inquiry, row, number, latest_action(end)))
        stall = outcome.stall
        controller.marked_stall = stall and MarkedStall(branch, stall.start_us, stall.length_us)

        def move() -> None:
            session.switch_to_branch(branch)
            if typical is None:
                session.seek(stall.start_us if stall else branch.forked_us)
            elif (event := _decisive_event(session, typical, first)) is not None:
                session.seek_event(event)
            else:
                session.seek(outcome.end_us)

        controller.travel(move)
        self._modes.enter(Mode(BACK, lambda: self.shown is not None, self.leave), has_hint=True)

    def leave(self) -> None:
        """Show what the user saw before opening the first run."""
        self._leave_aside()
        if (cursor := self._left_at) is not None and self.shown is not None:
            branch = self._controller.session.visible_branch(cursor.branch)
            self._controller.go(branch, min(cursor.count, len(branch)), cursor.time_us)

    def go_to(self, origin: Origin) -> None:
        """Show the moment of an origin."""
        self._leave_aside()
        self._look_at_side_of(origin)
        self._controller.go(origin.branch, origin.moment.count, origin.moment.time_us)

    def _leave_aside(self) -> None:
        if self._aside is not None and self._aside[0] is self._controller.session:
            self._controller.leave_aside()
        self._aside = None

    @staticmethod
    def _separate(inquiry: Inquiry, text: str) -> Session:
        session = Session.of_scenario(parse_scenario(text))
        for origin in inquiry.origins:  # A bug that a lesson hides stays hidden.
            session.history.is_bug_hunt = origin.moment.history.is_bug_hunt
            session.history.hidden_variants = origin.moment.history.hidden_variants
        return session

    def _branch(
        self, inquiry: Inquiry, row: int, number: int, typical: TypicalRun | None
    ) -> Branch:
        """Return the branch of a run. Add it to its session, unless the user has opened it before."""
        for branch, run in self._runs.items():
            if (run.inquiry, run.row, run.number) == (inquiry, row, number) and not branch.hidden:
                return branch
        origin, found = inquiry.origin_of(row), inquiry.rows[row]
        name = f"run {number} with {found.label}" if inquiry.question.varied else f"run {number}"
        start = Moment(
            origin.moment.history, origin.branch, origin.moment.count, origin.moment.time_us
        )
        self._controller.pause()
        origin.session.leave_rest()
        return open_future(
            origin.session,
            start,
            inquiry.question,
            found.outcome(number),
            typical.name if typical else name,
        )

    def _look_at_side_of(self, origin: Origin) -> None:
        """In a comparison, select the side that shows the branch or the session of an origin."""
        comparing = self._controller.comparing
        beside = comparing.beside
        if beside is None:
            return
        if origin.session is not self._controller.session or beside.other.branch is origin.branch:
            comparing.look_from(beside.focus.other)


def _decisive_event(session: Session, run: TypicalRun, first: int) -> int | None:
    """Return the event in which the outcome of a run appears, or None if only its end shows it."""
    branch = session.branch
    if run.topic in (SectionKind.VIOLATIONS, SectionKind.DIFFERENCES):
        found = session.checker.violations_at(branch, len(branch))
        numbers = (violation.event for violation in found if violation.property.name == run.sought)
        return next((number for number in numbers if number >= first), None)
    if run.sought:
        condition = parse_condition(run.sought, session.history.most_servers)
        states = StateCursor(session.history, branch, first, watcher=session.checker)
        return next(
            (n for n in range(first, len(branch)) if condition.holds(states.at(n + 1))), None
        )
    if run.topic in (SectionKind.CONDITION, SectionKind.FATE):
        return None
    return next((n for n in range(first, len(branch)) if is_win(branch[n])), None)
