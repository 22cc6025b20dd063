"""The panel *Futures*: simulates many continuations of a moment, and groups them by their outcomes."""

import attrs
from PySide6.QtCore import QSize, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QWidget

from raftviz.core.explain.findings.election_start import election_start
from raftviz.core.explain.history.branch_titles import branch_title
from raftviz.core.properties.check_context import log_holds
from raftviz.core.session.selection import PickedEntry
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Branch, Moment
from raftviz.tools.futures.question import FollowedEntry, FuturesError, FuturesQuestion
from raftviz.tools.futures.summary import Summary
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.session.player import FRAME_MS
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.background_job import BackgroundJob, JobPanel
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import LinkLabel
from raftviz.ui.base.widgets.layouts import PageArea, column_layout
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.tools.futures.form import FuturesForm
from raftviz.ui.tools.futures.groups import TypicalRun
from raftviz.ui.tools.futures.inquiry import (
    Inquiry,
    Origin,
    followed_in,
    obstacle_in,
    origin_beside,
)
from raftviz.ui.tools.futures.results import ResultsView
from raftviz.ui.tools.futures.sentences import origin_sentence
from raftviz.ui.tools.futures.typical_run import open_run

EMPTY = (
    "Press Simulate to run the cluster from this moment many times, with different random numbers each time. "
    "You'll see how likely each outcome is."
)
CANCELLED = "You canceled the simulation. These results are from the runs that finished."
NOT_ELECTED = "this leader wasn't elected during this run"

_FORM_LETTERS, _WIDE_LETTERS = 32, 72
"""In a panel that is wide enough, the form is beside the results. Both widths are numbers of digits."""


class FuturesView(JobPanel):
    """Asks for a question, and shows its results while they arrive."""

    measured = Signal(object, object)
    """Emitted with the moment and the question when all its futures have been simulated."""

    def __init__(self, controller: SessionController) -> None:
        super().__init__(BackgroundJob(lambda inquiry: inquiry, FRAME_MS), "Simulated futures")
        self._controller = controller
        self.inquiry: Inquiry | None = None
        """The question whose results are shown, or None."""
        self._asked_at: Cursor | None = None
        """Where the user was when asking. The futures of an election begin earlier."""
        self._opened: dict[TypicalRun, Branch] = {}
        self._message = ""
        self._seen: tuple[object, ...] = ()
        self.form, self.results = FuturesForm(), ResultsView()
        self.form.changed.connect(self._follow_form)
        self.form.submitted.connect(self._ask_again)
        self.results.run_picked.connect(self.open_run)
        self.results.origin_wanted.connect(self._go_to_origin)
        self._lay_out()
        self._show_state()

    def _lay_out(self) -> None:
        self._fields = (self.button, self.form.runs, self.form.duration, self.form.luck)
        row = FlowRow(*self._fields)
        self.button.setProperty("small", "true")
        policy = self.bar.sizePolicy()
        policy.setRetainSizeWhenHidden(True)
        self.bar.setSizePolicy(policy)
        self.bar.setFixedHeight(4)
        page, self.area = QWidget(), PageArea()
        self._left = QWidget()
        column_layout(self._left, self.form, None, margins=0)
        self.possible = LinkLabel(wordWrap=True)
        self.possible.show_html(
            "Futures show what's likely. The <a href=\"answers\">Selection</a> panel proves what's possible."
        )
        right = column_layout(
            None, self.told, self.results, self.possible, None, margins=0, spacing=8
        )
        self._parts = column_layout(page, self._left, (right, 1), margins=(12, 0, 6, 10), spacing=8)
        self.area.setWidget(page)
        top = column_layout(None, row, self.bar, margins=(12, 8, 6, 2), spacing=3)
        column_layout(self, top, (self.area, 1), margins=0, spacing=0)
        self.setFocusProxy(self.button)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """If the panel is wide, show the form beside the results."""
        super().resizeEvent(event)
        digit = self.fontMetrics().horizontalAdvance("0")
        is_wide, directions = self.width() >= _WIDE_LETTERS * digit, QBoxLayout.Direction
        self._parts.setDirection(directions.LeftToRight if is_wide else directions.TopToBottom)
        self._left.setMaximumWidth(_FORM_LETTERS * digit if is_wide else self.width())

    @guarded(default=QSize(400, 640))
    def sizeHint(self) -> QSize:
        """Return a size that shows the form and the first results."""
        return QSize(400, 640)

    # Display

    def show_session(self, session: Session) -> None:
        """Remove results whose moment no longer exists, and say if the window shows another moment."""
        inquiry, obstacle = self.inquiry, obstacle_in(session)
        sessions = (session, self._compared_session)
        origins = inquiry.origins if inquiry else ()
        if obstacle or not all(o.session in sessions and o.exists for o in origins):
            self._forget()
        elif self._seen and self._seen[0] is not session.history:
            self._message = ""
        self.form.offer(self._other_branches())
        names = [origin.title for origin in origins]
        seen = (session.history, obstacle, names, self.inquiry, self._is_at_origin)
        if seen != self._seen:
            self._seen = seen
            self._show_state()

    def set_theme(self, theme: Theme) -> None:
        """Apply the colors of ``theme``."""
        super().set_theme(theme)
        self.results.set_theme(theme)

    def _show_state(self) -> None:
        runs, obstacle = self.job.runs, obstacle_in(self._controller.session)
        summaries = self.inquiry.summaries if self.inquiry else []
        self.button.setText("Cancel" if runs else "Simulate")
        set_style_property(self.button, "primary", "false" if runs else "true")
        for widget in self._fields:
            widget.setEnabled(not obstacle)
        self._left.setVisible(not obstacle)
        self.bar.setVisible(runs)
        waiting = origin_sentence(self.inquiry) if self.inquiry else EMPTY
        told = as_sentence(obstacle) or self._message or ("" if summaries else waiting)
        is_error = told == self._message != CANCELLED
        set_style_property(self.told, "tone", "broken" if is_error else "muted")
        self.told.setText(told)
        self.told.setVisible(bool(told))
        self.results.show_place(is_at_origin=self._is_at_origin)
        self._show_results(summaries)

    def _show_results(self, summaries: list[Summary]) -> None:
        if self.inquiry is not None and summaries:
            self.results.show_results(self.inquiry, summaries)
        self.results.setVisible(bool(summaries))

    def _show_progress(self, summaries: list[Summary]) -> None:
        self.bar.setValue(sum(summary.runs for summary in summaries))
        if self.results.isHidden():
            self._show_state()
        else:
            self._show_results(summaries)

    def _end(self, error: str) -> None:
        if error:
            self._fail(error)
        else:
            self._show_state()
            self.said.emit(self.results.answer.text())
            if self.inquiry is not None:
                self.measured.emit(self.inquiry.origins[0].moment, self.inquiry.question)

    def _fail(self, error: str) -> None:
        self._forget()
        if error != obstacle_in(
            self._controller.session
        ):  # An obstacle is shown only while it lasts.
            self._message = as_sentence(error)
        self._show_state()

    def _forget(self) -> None:
        self.job.stop()
        self.inquiry, self._opened, self._message = None, {}, ""

    # Ask a question

    @property
    def _is_at_origin(self) -> bool:
        origins = self.inquiry.origins if self.inquiry else ()
        return any(origin.is_shown_by(self._controller.session) for origin in origins)

    @property
    def _compared_session(self) -> Session:
        """The session of the other side of a comparison. Usually, this is the open session."""
        beside = self._controller.comparing.beside
        other = beside and beside.other
        return other if isinstance(other, Session) else self._controller.session

    def _other_branches(self) -> list[tuple[Branch, str]]:
        session, guest = self._controller.session, self._compared_session
        history = session.history
        others = [
            (branch, branch_title(history, branch))
            for branch in history.visible
            if branch is not session.branch
        ]
        return (
            others
            if guest is session
            else [*others, (guest.branch, branch_title(guest.history, guest.branch))]
        )

    def begin(self) -> None:
        """Simulate the futures of the displayed moment."""
        session = self._controller.session
        followed = followed_in(session.moment, self._controller.selected)
        question = attrs.evolve(self.form.question, followed=followed)
        self._ask(Origin(session, session.moment), question)

    def ask(self, question: FuturesQuestion) -> None:
        """Put a question into the form, and simulate it for the displayed moment."""
        session = self._controller.session
        self.form.show_question(question)
        if isinstance(entry := question.followed, FollowedEntry):
            hosts = sorted(session.moment.state.hosts.values(), key=lambda host: not host.is_up)
            holders = (h.id for h in hosts if log_holds(h.server.log, entry.index, entry.term))
            if server := next(holders, None):
                self._controller.select(PickedEntry(server, entry.index, entry.term))
        asked = attrs.evolve(self.form.question, followed=question.followed)
        self._ask(Origin(session, session.moment), asked)

    def cancel(self) -> None:
        """Stop the simulation, but keep its results."""
        self.job.stop()
        if self.results.isHidden():
            self._forget()
        else:
            self._message = CANCELLED
        self._show_state()

    def ask_how_likely(self, win: int | None) -> None:
        """Repeat the election that ended in the event ``win``. The displayed moment does not change."""
        session = self._controller.session
        if win is None or obstacle_in(session):
            self._fail(obstacle_in(session) or NOT_ELECTED)
            return
        start, won = election_start(session.moment, win), session.branch[win]
        before = Moment(session.history, start.branch, start.count, int(start.time_us))
        self._controller.pause()
        self._forget()  # Otherwise, each change of the form would repeat the previous question.
        self.form.ask_about_luck(won.time_us - int(start.time_us))
        self._ask(Origin(session, before), self.form.question, won.part)

    def compare_sides(self) -> None:
        """Compare the futures of the two branches that the window shows side by side."""
        beside = self._controller.comparing.beside
        if beside is not None:
            self.form.offer(self._other_branches())
            self.form.compare_with(beside.other.branch)
            self.begin()

    def _follow_form(self) -> None:
        if self.inquiry is not None:
            self._ask_again()

    def _ask_again(self) -> None:
        """Ask the changed question. Keep the moment of the results, unless the user has gone elsewhere."""
        inquiry, session = self.inquiry, self._controller.session
        has_stayed = self._is_at_origin or session.cursor == self._asked_at
        is_same = has_stayed or session.branch in self._opened.values()
        if inquiry is None or not is_same or self.form.compared is inquiry.origins[0].branch:
            self.begin()
            return
        origin = inquiry.origins[0]
        followed = followed_in(origin.moment, self._controller.selected)
        question = attrs.evolve(self.form.question, followed=followed or inquiry.question.followed)
        is_luck = self.form.compared is None and not question.condition and not followed
        self._ask(origin, question, inquiry.winner if is_luck else None)

    def _ask(self, origin: Origin, question: FuturesQuestion, winner: int | None = None) -> None:
        self._forget()
        self._asked_at = self._controller.session.cursor
        origins, other = [origin], self.form.compared
        try:
            if other is not None:
                session, guest = self._controller.session, self._compared_session
                owner = guest if other is guest.branch else session
                origins.append(origin_beside(owner, other, origin.moment.time_us))
            self.inquiry = Inquiry(origins, question, winner)
        except FuturesError as error:
            self._fail(str(error))
            return
        self.bar.setRange(0, question.runs * len(origins))
        self.bar.setValue(0)
        self.area.verticalScrollBar().setValue(0)
        self.job.begin(self.inquiry)
        self._show_state()

    # Go to a result

    def _go_to_origin(self) -> None:
        if self.inquiry is not None:
            origin = self.inquiry.origins[0]
            self._look_at_side_of(origin)
            self._controller.go(origin.branch, origin.moment.count, origin.moment.time_us)

    def _look_at_side_of(self, origin: Origin) -> None:
        """In a comparison, select the side that shows the branch or the session of an origin."""
        comparing = self._controller.comparing
        beside = comparing.beside
        if beside is None:
            return
        if origin.session is not self._controller.session or beside.other.branch is origin.branch:
            comparing.look_from(beside.focus.other)

    def open_run(self, run: TypicalRun) -> None:
        """Show a typical run as a branch. If the user has already opened this run, use that branch."""
        inquiry, controller = self.inquiry, self._controller
        if inquiry is None:
            return
        self._look_at_side_of(inquiry.origins[run.side])
        known = self._opened.get(run)

        def move() -> None:
            self._opened[run] = open_run(inquiry, run, known)

        before = self.results.top_of_groups()
        controller.travel(move)
        # The parts above the bars can grow. The bars must stay below the mouse pointer.
        grown, bar = self.results.top_of_groups() - before, self.area.verticalScrollBar()
        bar.setValue(bar.value() + grown)
        title = branch_title(controller.session.history, controller.session.branch)
        self.said.emit(f"The “{title}” branch shows a typical run.")
