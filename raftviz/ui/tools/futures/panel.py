"""The page *Outcomes*: repeats a failure or continues a moment many times, and shows a table of the runs."""

from collections.abc import Callable
from functools import partial
from itertools import pairwise

import attrs
from PySide6.QtCore import Signal
from PySide6.QtWidgets import QPushButton, QWidget

from raftviz.core.explain.findings.election_start import election_start
from raftviz.core.properties.check_context import log_holds
from raftviz.core.session.selection import PickedEntry
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Moment
from raftviz.system.plurals import counted
from raftviz.tools.futures.failure import failure_before
from raftviz.tools.futures.paper import GRAPHS, Graph
from raftviz.tools.futures.question import DURATION_US, FollowedEntry, FuturesError, FuturesQuestion
from raftviz.tools.futures.request import outcomes_question
from raftviz.tools.futures.rows import OutcomeRow
from raftviz.tools.futures.variation import varied_settings
from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.player import FRAME_MS
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.background_job import BackgroundJob, JobPanel
from raftviz.ui.base.widgets.buttons import link_button, option_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import PageArea, column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.tools.futures import contents, sentences
from raftviz.ui.tools.futures.export import copy_table, save_table
from raftviz.ui.tools.futures.form import ONLY_LUCK, OutcomesForm
from raftviz.ui.tools.futures.groups import SectionKind, TypicalRun, hides_violations, sections_of
from raftviz.ui.tools.futures.inquiry import (
    Inquiry,
    Origin,
    followed_in,
    obstacle_in,
    origin_beside,
)
from raftviz.ui.tools.futures.opened_runs import BACK, OpenedRuns
from raftviz.ui.tools.futures.results import GroupCounts, OutcomeTable

EMPTY = "Click Simulate to run the cluster many times, with different random numbers each time."
CANCELLED = "You canceled the simulation. These results are from the runs that finished."
OUTDATED = "Your run has changed, so these results are outdated. Click Simulate to update them."
ELSEWHERE = "These results are for a different moment. Click Simulate to update them."
NOT_ELECTED = "this leader wasn't elected during this run"
TO_MOMENT, TO_STALLS = "Who wins from this moment?", "How long do writes stall?"

_ABOUT_LEADERS = (SectionKind.OLD_LEADER, SectionKind.LEADERS, SectionKind.TERMS)


class OutcomesView(JobPanel):
    """Asks what varies, and shows the results while they arrive.

    ``wanted`` returns the title of the graph or the question that a lesson's task waits for, or None.
    """

    measured = Signal(object, object)
    """Emitted with the moment and the question when all its runs have been simulated."""
    graph_measured = Signal(str)
    """Emitted with the title of a graph of the paper when all its runs have been simulated."""

    def __init__(
        self, context: AppContext, wanted: Callable[[], str | FuturesQuestion | None]
    ) -> None:
        super().__init__(BackgroundJob(lambda inquiry: inquiry, FRAME_MS), "Simulated runs")
        self._context, self._controller, self._wanted = context, context.controller, wanted
        self.inquiry: Inquiry | None = None
        """The question whose results are shown, or None."""
        self._task: str | FuturesQuestion | None = None
        self._asked_at: Cursor | None = None
        """Where the user was when asking. The runs of an election begin earlier."""
        self._error, self._is_open = "", False
        self._seen: tuple[object, ...] = ()
        self.form, self.opened = OutcomesForm(), OpenedRuns(context)
        self.form.changed.connect(self._ask_again)
        self._controller.session_changed.connect(self.opened.forget)
        self._lay_out()
        self.form.offer(varied_settings(self._controller.session.moment))

    def _lay_out(self) -> None:
        form = self.form
        self.origin, self.answer = text_label(), text_label(bold=True)
        self.notes, self.explanation = text_label(), text_label(tone="muted")
        self.table, self.counts = OutcomeTable(), GroupCounts(self._open_typical)
        self.table.run_picked.connect(self.open_run)
        self.back = option_button(BACK, self._go_back)
        self.button.setText("Simulate")
        # A changed field starts the runs and moves Simulate, so Cancel is never in that row.
        self.stop = option_button("Cancel", self.cancel)
        self.other_question = link_button(TO_MOMENT, self._ask_other_question)
        self.copy = link_button("Copy table", lambda: copy_table(self._context, self.inquiry))
        self.save = link_button("Save as CSV…", lambda: save_table(self._context, self.inquiry))
        for button in (self.button, self.stop, self.back):
            button.setProperty("small", "true")
        set_style_property(self.told, "tone", "strong")
        policy = self.bar.sizePolicy()
        policy.setRetainSizeWhenHidden(True)
        self.bar.setSizePolicy(policy)
        self.bar.setFixedHeight(4)
        fields = FlowRow(
            form.label, form.varied, form.values, form.runs, form.duration, form.luck, self.button
        )
        self.results = QWidget()
        parts = self.answer, self.table, self.notes, self.explanation, self.counts
        self._result_column = column_layout(self.results, *parts, margins=0, spacing=4)
        more = FlowRow(self.copy, self.save, self.other_question, form.condition, spacing=8)
        page, self.area = QWidget(), PageArea()
        column_layout(
            page, fields, self.bar, self.results, 4, more, None, margins=(12, 0, 10, 6), spacing=1
        )
        self.area.setWidget(page)
        top = row_layout(
            None, (self.origin, 1), (self.told, 1), self.stop, self.back, margins=(12, 2, 10, 2)
        )
        top.addStrut(
            self.back.sizeHint().height()
        )  # The dots stay in place when the button appears.
        column_layout(self, top, (self.area, 1), margins=0, spacing=0)
        self.setFocusProxy(self.button)

    # Display

    def show_seen(self, *, seen: bool) -> None:
        """Start when the page opens, unless a lesson or a slide leads the way. Stop when it closes."""
        was_open, self._is_open = self._is_open, seen
        if was_open and not seen and self.job.runs:
            self._forget()
        if seen and not was_open and not self._context.arrangement.situation.has_text:
            self.look_at(None)

    def look_at(self, thing: object) -> None:
        """Measure the user's run, unless the table already does. A lesson's link chooses Figure 16 instead."""
        if thing is not None:
            if not isinstance(self.form.choice, Graph):
                self.form.has_choice = True
                self.form.choose(GRAPHS[0].title)
                self._fail("")
        elif self.inquiry is None or self._outdated:
            self.form.drop_special_question()
            self.begin()

    def show_session(self, session: Session) -> None:
        """Remove results whose moment no longer exists, and say if they are outdated."""
        origins = self.inquiry.origins if self.inquiry else ()
        sessions = (session, self._controller.own_session, self._compared_session)
        if not all(
            it.session in sessions and it.exists and not obstacle_in(it.session) for it in origins
        ):
            self._forget()
        self._follow_task()
        if self._seen and self._seen[0] is not session.history:
            self._error = ""
        seen = (
            session.history,
            obstacle_in(session),
            self.inquiry,
            self._outdated,
            self.opened.shown,
            self._needs_room,
        )
        if seen != self._seen:
            self._seen = seen
            self._show_state()

    def set_theme(self, theme: Theme) -> None:
        """Apply the colors of ``theme``."""
        super().set_theme(theme)
        self.table.set_theme(theme)

    def _follow_task(self) -> None:
        """Prepare the fields for a lesson's new task, and leave to the student what it asks for."""
        task = self._wanted()
        if task != self._task and isinstance(task, str):
            self.form.has_choice = True
            self.form.choose(task)
        elif task != self._task and task is not None:
            self.form.set_about_moment(is_about_moment=True)
        self._task = task

    @property
    def _outdated(self) -> str:
        """Why the results don't describe what the window shows, or ""."""
        inquiry, session = self.inquiry, self._controller.session
        if (
            inquiry is None
            or not inquiry.origins
            or self.opened.shown
            or session.cursor == self._asked_at
        ):
            return ""
        if not any(origin.has_actions_of(session) for origin in inquiry.origins):
            return ELSEWHERE if inquiry.is_about_moment else OUTDATED
        is_shown = any(origin.is_shown_by(session) for origin in inquiry.origins)
        return "" if is_shown or inquiry.question.failure else ELSEWHERE

    @property
    def _needs_room(self) -> bool:
        """Whether the user reads the table, and has nothing to watch or to do on the stage."""
        inquiry, session = self.inquiry, self._controller.session
        if inquiry is None or not (inquiry.graph or inquiry.question.failure):
            return False
        is_watching = self.opened.shown or session.playback.playing
        return not is_watching and session.cursor == self._asked_at

    def _show_state(self) -> None:
        self._context.arrangement.enlarge_outcomes(is_large=self._needs_room)
        inquiry, runs, outdated = self.inquiry, self.job.runs, self._outdated
        is_paper = isinstance(self.form.choice, Graph)
        obstacle = "" if is_paper else obstacle_in(self._controller.session)
        if self.stop.hasFocus() and not runs:
            self.button.setFocus()
        self.stop.setVisible(runs)
        self.button.setEnabled(not obstacle)
        is_cut_short = inquiry is not None and not runs and inquiry.finished < inquiry.total
        is_due = inquiry is None or is_cut_short or bool(outdated)
        set_style_property(self.button, "primary", "true" if is_due and not runs else "false")
        self.bar.setVisible(runs)
        problem = as_sentence(obstacle or self._error)
        self.origin.setText(sentences.origin_sentence(inquiry) if inquiry else problem or EMPTY)
        set_style_property(self.origin, "tone", "broken" if self._error else "")
        self.other_question.setText(TO_STALLS if self.form.is_about_moment else TO_MOMENT)
        self.other_question.setVisible(not is_paper and not obstacle)
        self.results.setVisible(inquiry is not None)
        self.results.setEnabled(outdated != OUTDATED)
        moments = [origin.moment for origin in inquiry.origins] if inquiry else []
        is_secret = any(hides_violations(it) or not it.names_properties for it in moments)
        for button in (self.copy, self.save):
            button.setVisible(inquiry is not None and not is_secret)
        self._show_place(outdated or (CANCELLED if is_cut_short else ""))

    def _show_place(self, warning: str) -> None:
        """Say which run the window shows, or a warning, in the place of the first sentence."""
        run, words = self.opened.shown, ""
        if run is not None and run.inquiry is self.inquiry:
            dots = (dot for dot in self.table.strips[run.row].dots if dot.number == run.number)
            words = f"{run.inquiry.labels[run.row]}: {next((dot.words for dot in dots), '')}"
            if not run.inquiry.is_about_moment:
                words += " The slider outlines the stall."
            self.table.mark(run.row, run.number)
        else:
            self.table.mark(None, None)
        self.told.setText(words or warning)
        self.back.setText(BACK if run else "Go to that moment")
        self.back.setAccessibleName(self.back.text())
        self.back.setVisible(run is not None or warning == ELSEWHERE)
        self.told.setVisible(bool(words or warning))
        self.origin.setVisible(not (words or warning))

    def _show_progress(self, rows: list[OutcomeRow]) -> None:
        inquiry = self.inquiry
        assert inquiry is not None
        self.bar.setValue(inquiry.finished)
        self.table.show_contents(contents.contents_of(inquiry))
        self.notes.setText(contents.notes_of(inquiry))
        self.notes.setVisible(bool(self.notes.text()))
        summaries = [row.summary for row in rows if row.summary and row.outcomes]
        self.explanation.setText(sentences.explanation(inquiry, summaries))
        has_answer = inquiry.is_about_moment and len(summaries) == len(rows)
        self.answer.setText(sentences.answer_of(inquiry, summaries) if has_answer else "")
        self.answer.setVisible(inquiry.is_about_moment)

    def _show_results(self, inquiry: Inquiry) -> None:
        """Show the final table, and the counts. Those about a moment are its answer, so they come first."""
        rows = inquiry.rows
        self._show_progress(rows)
        summaries = [row.summary for row in rows if row.summary and row.outcomes]
        if summaries:
            sections = sections_of(summaries, inquiry.origins[0].moment, inquiry.winner)
            is_brief = bool(inquiry.question.varied)
            shown = [
                it for kind, it in sections.items() if not (is_brief and kind in _ABOUT_LEADERS)
            ]
            labels = [
                label for label, row in zip(inquiry.labels, rows, strict=True) if row.outcomes
            ]
            is_first = inquiry.is_about_moment or not sections.keys() <= {*_ABOUT_LEADERS}
            self._result_column.removeWidget(self.counts)
            self._result_column.insertWidget(1 if is_first else -1, self.counts)
            self.counts.show_sections(shown, labels)
        self._show_state()
        self._order_focus()

    def _order_focus(self) -> None:
        """Let the Tab key follow the page. By default, a new widget is the last one of its window."""
        form = self.form
        choices = form.varied, form.values, form.runs, form.duration, form.luck
        fields = self.back, *choices, self.button, self.stop
        results = *self.table.strips, *self.counts.findChildren(QPushButton)
        rest = self.copy, self.save, self.other_question, form.condition
        for before, after in pairwise((*fields, *results, *rest)):
            QWidget.setTabOrder(before, after)

    def _end(self, error: str) -> None:
        inquiry = self.inquiry
        if error or inquiry is None:
            self._fail(error)
            return
        self._show_results(inquiry)
        self.said.emit(self.answer.text() or f"Simulated {counted(inquiry.finished, 'run')}.")
        if inquiry.graph is not None:
            self.graph_measured.emit(inquiry.graph.title)
        else:
            self.measured.emit(inquiry.origins[0].moment, inquiry.question)

    def _fail(self, error: str) -> None:
        self._forget()
        if error != obstacle_in(self._controller.session):  # That is shown only while it lasts.
            self._error = error
        self._show_state()

    def _forget(self) -> None:
        self.job.stop()
        self.inquiry, self._error = None, ""

    # Ask a question

    @property
    def _compared_session(self) -> Session:
        """The session of the other side of a comparison. Usually, this is the open session."""
        beside = self._controller.comparing.beside
        other = beside and beside.other
        return other if isinstance(other, Session) else self._controller.session

    def _own_origin(self) -> Origin:
        """Return the displayed moment. While the window shows a run of the table, return where that began."""
        run = self.opened.shown
        if run is not None and run.inquiry.origins and run.inquiry.origins[0].exists:
            return run.inquiry.origins[0]
        session = self._controller.own_session if run else self._controller.session
        return Origin(session, session.moment)

    def turn(self) -> None:
        """Simulate, and never cancel: a changed field may have just started the runs."""
        (self._ask_again if self.job.runs else self.begin)()

    def begin(self) -> None:
        """Simulate what the fields ask about the displayed moment."""
        self._ask([self._own_origin()])

    def cancel(self) -> None:
        """Stop the simulation, but keep its results."""
        self.job.stop()
        if self.inquiry is not None:
            self._show_results(self.inquiry)

    def measure(self, graph: str = GRAPHS[0].title) -> None:
        """Repeat the graph of the paper's Figure 16 with this title."""
        self.form.has_choice = True
        self.form.choose(graph)
        self.begin()

    def ask(self, question: FuturesQuestion) -> None:
        """Put a question about the displayed moment into the fields, and simulate it."""
        session = self._controller.session
        self.form.show_question(question)
        if isinstance(entry := question.followed, FollowedEntry):
            hosts = sorted(session.moment.state.hosts.values(), key=lambda host: not host.is_up)
            holders = (h.id for h in hosts if log_holds(h.server.log, entry.index, entry.term))
            if server := next(holders, None):
                self._controller.select(PickedEntry(server, entry.index, entry.term))
        asked = attrs.evolve(self.form.question_about_moment, followed=question.followed)
        self._start(partial(Inquiry, [Origin(session, session.moment)], asked))

    def ask_how_likely(self, win: int | None) -> None:
        """Repeat the election that ended in the event ``win``. The displayed moment does not change."""
        session, form = self._controller.session, self.form
        if win is None or obstacle_in(session):
            self._fail(obstacle_in(session) or NOT_ELECTED)
            return
        start, won = election_start(session.moment, win), session.branch[win]
        before = Moment(session.history, start.branch, start.count, int(start.time_us))
        self._controller.pause()
        form.set_about_moment(is_about_moment=True)
        asked = form.question_about_moment
        enough_us = max(asked.duration_us, 2 * (won.time_us - before.time_us))
        form.show_question(
            attrs.evolve(asked, duration_us=enough_us, fresh_timers=True, condition="")
        )
        self._start(
            partial(Inquiry, [Origin(session, before)], form.question_about_moment, won.part)
        )

    def compare_sides(self) -> None:
        """Continue both branches that the window shows side by side."""
        session, beside = self._controller.session, self._controller.comparing.beside
        if beside is None:
            return
        self.form.set_about_moment(is_about_moment=True)
        try:
            other = origin_beside(self._compared_session, beside.other.branch, session.time_us)
        except FuturesError as error:
            self._fail(str(error))
        else:
            self._ask([Origin(session, session.moment), other])

    def _ask_other_question(self) -> None:
        self.form.set_about_moment(is_about_moment=not self.form.is_about_moment)
        self._ask([self._own_origin()], may_follow=self.form.is_about_moment)

    def _ask_again(self) -> None:
        """Ask the changed question. One about a moment keeps it, unless the user has gone elsewhere."""
        inquiry = self.inquiry
        if inquiry and inquiry.is_about_moment and self.form.is_about_moment and not self._outdated:
            self._ask(list(inquiry.origins), previous=inquiry)
        else:
            self.begin()

    def _ask(
        self, origins: list[Origin], *, previous: Inquiry | None = None, may_follow: bool = True
    ) -> None:
        form, moment = self.form, origins[0].moment
        settings = varied_settings(moment)
        form.offer(settings)
        followed = followed_in(moment, self._controller.selected) if may_follow else None
        if followed and (form.choice is ONLY_LUCK or not form.has_choice):
            form.set_about_moment(is_about_moment=True)
        elif not (form.has_choice or form.is_about_moment):
            form.choose((settings[0] if failure_before(moment) else ONLY_LUCK).title)
        if not form.is_about_moment:
            self._start(partial(self._inquiry_about_stalls, origins[0]))
            return
        followed = followed or (previous.question.followed if previous else None)
        question = attrs.evolve(form.question_about_moment, followed=followed)
        winner = previous.winner if previous and not (question.condition or followed) else None
        self._start(partial(Inquiry, origins, question, winner))

    def _inquiry_about_stalls(self, origin: Origin) -> Inquiry:
        form, choice, runs = self.form, self.form.choice, self.form.runs.currentData()
        if isinstance(choice, Graph):
            return Inquiry((), FuturesQuestion(runs), graph=choice)
        question = outcomes_question(origin.moment, choice.key, form.values.text(), runs=runs)
        form.show_automatic(question.duration_us)
        if not form.values.text().strip():
            form.values.setText(question.values)
        duration_us = form.duration_us or question.duration_us
        return Inquiry(
            [origin],
            attrs.evolve(question, duration_us=duration_us, condition=form.condition.text()),
        )

    def _start(self, make_inquiry: Callable[[], Inquiry]) -> None:
        self._forget()
        session = self._controller.session
        try:
            if not isinstance(self.form.choice, Graph) and (obstacle := obstacle_in(session)):
                self._fail(obstacle)
                return
            self.inquiry = inquiry = make_inquiry()
        except FuturesError as error:
            self._fail(str(error))
            return
        self._asked_at = session.cursor
        if inquiry.is_about_moment:
            self.form.show_automatic(DURATION_US)
        self.bar.setRange(0, inquiry.total)
        self.counts.show_sections((), ())
        self.area.verticalScrollBar().setValue(0)
        self.job.begin(inquiry)
        self._show_progress(inquiry.rows)
        self._show_state()
        self._order_focus()

    # Use the results

    def open_run(self, row: int, number: int, typical: TypicalRun | None = None) -> None:
        """Show a run of the table on the stage."""
        if self.inquiry is not None:
            self.opened.open(self.inquiry, row, number, typical)
            self._show_state()
            announce(self, self.told.text())

    def _open_typical(self, run: TypicalRun) -> None:
        rows = self.inquiry.rows if self.inquiry else []
        counted_rows = [at for at, row in enumerate(rows) if row.outcomes]
        self.open_run(counted_rows[run.side], run.outcome.number, run)

    def _go_back(self) -> None:
        if self.opened.shown is not None:
            self.opened.leave()
        elif self.inquiry is not None:
            self.opened.go_to(self.inquiry.origins[0])
