"""The part of the Lessons panel that shows the current step, and follows its changes."""

from PySide6.QtCore import QCoreApplication, QEvent, Qt, QTimer
from PySide6.QtGui import QFocusEvent, QKeyEvent
from PySide6.QtWidgets import QLabel, QWidget
from shiboken6 import delete

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.pointers import read_pointer
from raftviz.teaching.lessons.running.folding import Folding
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.slides.slide_text import SlideText
from raftviz.ui.base.qt.announcements import announce, visible_texts
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.reader_events import is_reader_active, without_reader_events
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.labels import EXPLANATION_SCALE, PROSE_SCALE
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.base.widgets.line_breaks import unbroken
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.lessons.cards.against_raft_cards import AGAINST_RAFT
from raftviz.ui.teaching.lessons.cards.boxes import LARGE_EXPLANATION, QuestionCard, TaskCard
from raftviz.ui.teaching.lessons.cards.challenge_cards import MovesCard
from raftviz.ui.teaching.lessons.cards.figure_lines import RanLinesCard
from raftviz.ui.teaching.lessons.cards.page_zoom import PageZoom
from raftviz.ui.teaching.lessons.cards.proof_card import ProofCard
from raftviz.ui.teaching.lessons.cards.result_card import ResultCard
from raftviz.ui.teaching.lessons.column.folded_lines import FoldedLine, FoldedLines
from raftviz.ui.teaching.lessons.column.large_answers import fit_answers
from raftviz.ui.teaching.lessons.column.scrolling import StepArea, next_to_do
from raftviz.ui.teaching.lessons.column.slide_column import ColumnSizes, SlideColumn, shared_sizes
from raftviz.ui.teaching.lessons.column.step_widgets import EVENT_LABEL, StepWidgets
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.control.homework_step import first_tries
from raftviz.ui.teaching.lessons.pointers.pointed_places import pointer_holds
from raftviz.ui.teaching.lessons.polls.widgets import PollForm
from raftviz.ui.teaching.lessons.questions.case_card import CaseCard

_PROJECTOR_SCALE = 1.3
"""The size of a lesson's text on a projector, relative to the normal size."""
_NARROW_SCALE, _SLIDE_SCALE, _ALONE_SCALE = 1.5, 1.85, 3.2
"""The largest size of a slide's text in a narrow column, in another column and without a picture, at 1280×720 pixels."""
_WITHOUT_STAGE = 1.5
"""Without a cluster, the text is larger by this factor."""


def largest_scale(text: SlideText, *, is_alone: bool) -> float:
    """Return the largest type size for the text of a slide, as a factor of the normal one."""
    if is_alone:
        return _ALONE_SCALE
    return _NARROW_SCALE if text.is_narrow else _SLIDE_SCALE


class StepPage(StepArea):
    """Replaces its widgets when the step changes, and enlarges them for a projector."""

    def __init__(
        self, lessons: LessonController, controller: SessionController, stage: Stage
    ) -> None:
        """Create an empty page, which fits its contents again whenever its size changes."""
        super().__init__()
        self._lessons, self._controller, self._stage = lessons, controller, stage
        self.widgets = StepWidgets(lessons, controller)
        self.shown: tuple[object, ...] = ()
        """The state for which the widgets were created."""
        self._zoom: PageZoom | None = None
        self._sizes: tuple[object, ColumnSizes] | None = None
        """The sizes that the stops of a slide share, after the values on which they depend."""
        self._is_slide_outdated = False
        self._hints = 0
        self._folding = Folding((), (), ())
        self.setAccessibleName("Current step")
        self.resized.connect(self.enlarge)
        self.resized.connect(self._fit_moves)
        self.resized.connect(self._fit_answers)
        self.resized.connect(self._request_fit)
        self.resized.connect(self._keep_newest_move)
        self.resized.connect(self._keep_question)
        controller.state_changed.connect(self._request_fit)
        stage.canvas.renewed.connect(self._follow_stage)
        lessons.audience.poll_wanted.connect(self._focus_poll)
        lessons.audience.event_told.connect(self._tell_event)
        controller.state_changed.connect(self._show_time)
        controller.time_advanced.connect(self._show_time)

    def set_theme(self, theme: Theme) -> None:
        """Let the next call of ``show_step`` create widgets with the colors of ``theme``."""
        self.widgets.theme, self.shown = theme, ()

    @without_reader_events()
    def show_without_lesson(self) -> None:
        """Forget the step. If a slide is open, show its sentence."""
        self.shown = ()
        if text := self._lessons.audience.slide_text:
            self._show_slide(None, text)
        else:
            self._fill_page([])

    @without_reader_events()
    def show_step(self, run: LessonRun) -> None:
        """If the current step has changed, replace the widgets that show the step."""
        state, text = self._state(run), self._lessons.audience.slide_text
        if state == self.shown:
            return
        same_step = bool(self.shown) and self.shown[0] == state[0]
        self.shown = state
        if text and not self._lessons.side_trips.against_raft:
            self._show_slide(run, text)
            return
        at = self.verticalScrollBar().value()
        opened = {lines.title for lines in self._folded_lines if lines.is_open and same_step}
        widgets = self.widgets.for_page(run)
        focus, page = self.window().focusWidget(), self._fill_page(widgets)
        before, folding = self._folding, run.folding
        self._folding = folding
        self._open_again(opened)
        self._omit_stale_sentences(is_new=True)
        self._fit_moves()
        self._fit_explanations()
        self._fit_answers()
        self._request_fit()
        if same_step and folding == before:
            page.adjustSize()
            self.verticalScrollBar().setValue(at)
        self._keep_question()
        shows_hint = same_step and run.current.hints > self._hints
        self._scroll_to_notice(run, widgets, same_step=same_step)
        self.pin(next_to_do(widgets))
        if (result := page.findChild(ResultCard)) and not shows_hint:
            self.scroll_to(result)
        if run.current.is_done and not shows_hint and (proof := page.findChild(ProofCard)):
            unfolded = next(widget for widget in widgets if not isinstance(widget, FoldedLines))
            self.scroll_to(unfolded, proof)
            verdict = unfolded.verdict if isinstance(unfolded, QuestionCard) else None
            if verdict and self.has_room_for(verdict, proof):
                self.scroll_to(verdict, proof)  # The student has already read the question.
        if run.lesson.is_challenge and (offer := page.findChild(QWidget, AGAINST_RAFT)):
            self.scroll_to(offer)  # A long list of moves stands above it.
        for line in page.findChildren(FoldedLine):
            if isinstance(focus, FoldedLine) and line.passage_text == focus.passage_text:
                line.setFocus(Qt.FocusReason.TabFocusReason)

    @property
    def _folded_lines(self) -> list[FoldedLines]:
        return page.findChildren(FoldedLines) if (page := self.widget()) else []

    def _open_again(self, titles: set[str]) -> None:
        for lines in self._folded_lines:
            if lines.title in titles:
                lines.set_open(is_open=True)

    @property
    def _moves(self) -> MovesCard | None:
        page, directly = self.widget(), Qt.FindChildOption.FindDirectChildrenOnly
        return page.findChild(MovesCard, options=directly) if page else None

    @property
    def essential_height(self) -> int:
        """The height of what must stay in view: the task, and in a challenge also the rule and the last moves."""
        if moves := self._moves:
            return max(self.task_height, self.height_for(moves, moves.area.least_height))
        return self.task_height

    def _fit_moves(self) -> None:
        if moves := self._moves:
            moves.fit(self.room_for(moves).height())
        if case := self.findChild(CaseCard):
            case.fit(self.room_for(case))

    def _keep_newest_move(self) -> None:
        """The sentence about a move takes room from this page. A hint or a result matters more than the list."""
        if self.pinned is not None and self.widgets.hint is None:
            self._show_newest_move()

    def _show_newest_move(self) -> None:
        if (moves := self._moves) and not moves.area.isHidden():
            moves.column.activate()
            self.scroll_to(moves)

    def _follow_stage(self) -> None:
        """During playback, links are tested after events, and not for each frame."""
        if not self._controller.session.playback.playing:
            self._request_fit()

    def _request_fit(self) -> None:
        """Qt merges these requests. They arrive after the stage has changed, and before it is painted."""
        if self.findChild(FoldedLines):
            QCoreApplication.postEvent(self, QEvent(QEvent.Type.LayoutRequest))

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Fit the texts again if the page or the picture has changed."""
        if event.type() == QEvent.Type.LayoutRequest:
            self._fit_slide()
            self._fit_moves()
            self._omit_stale_sentences()
        return super().event(event)

    def _omit_stale_sentences(self, *, is_new: bool = False) -> None:
        """Keep the sentences of the premise only while their links hold."""
        # During playback, a sentence would come and go with each message at which it points.
        may_return = is_new or not self._controller.session.playback.playing
        for line in self.findChildren(FoldedLine):
            if line.is_whole:
                stale = {link for link in line.links if not self._holds(link)}
                line.set_stale_links(stale if may_return else stale | line.stale_links)

    def _fit_explanations(self) -> None:
        """If the page would scroll, show fewer lines of Figure 2, and then give large explanations the usual size."""
        page = self.widget()
        if page and (ran := page.findChild(RanLinesCard)) and self.room_for(None).height() < 0:
            ran.shorten()
        if self._lessons.audience.is_enlarged or self.room_for(None).height() >= 0:
            return
        for label in self.findChildren(QLabel, LARGE_EXPLANATION):
            label.setObjectName("")
            label.setFont(changed_font(label.font(), PROSE_SCALE / EXPLANATION_SCALE))

    def _fit_answers(self) -> None:
        page, audience = self.widget(), self._lessons.audience
        if page and not (audience.is_enlarged or audience.slide_text):
            fit_answers(page, self.room_for(None))

    def _keep_question(self) -> None:
        """If the page scrolls, let the earlier texts leave the view before an answered question does."""
        run, page = self._lessons.run, self.widget()
        if run and page and not (run.passages.opened or run.current.study):
            card = page.findChild(QuestionCard)
            if card and card.is_finished and page.findChild(FoldedLines):
                self.scroll_down_to(card)

    def _holds(self, link: str) -> bool:
        if (run := self._lessons.run) is None:
            return False
        try:
            return pointer_holds(read_pointer(link, run.lesson.servers), self._stage, run.session)
        except ScriptError:  # The check of the lesson reports this link.
            return False

    def _scroll_to_notice(self, run: LessonRun, widgets: list[QWidget], *, same_step: bool) -> None:
        """Show a new hint, or what stands below a question. A class cannot scroll there."""
        step = run.current
        asked = [widget for widget in widgets if isinstance(widget, QuestionCard)]
        has_notice = step.question and (step.question_departure or step.tried(step.question))
        hints, self._hints = self._hints, step.hints
        if same_step and step.hints > hints and self.widgets.hint is not None:
            self.scroll_to(self.widgets.hint)
        elif asked and (self._lessons.audience.is_enlarged or (same_step and has_notice)):
            self.scroll_to(asked[-1])
            if (verdict := asked[-1].verdict) and not verdict.isHidden():
                self.scroll_to(verdict)

    def _state(self, run: LessonRun) -> tuple[object, ...]:
        """Return all values on which the widgets depend."""
        step, text = run.current, self._lessons.audience.slide_text
        return (
            # Python can reuse the id for another step.
            (run.number, id(step.start), self._lessons.is_closing),
            run.view.seen_blocks if text else (run.folding, run.passages.opened is None),
            frozenset(step.done_tasks),
            self.widgets.open_hints(run),
            len(step.wrong_tries),
            step.slide_stop,
            step.question_departure,
            run.view.shown_decision is None,
            self._lessons.side_trips.player,
            self._lessons.side_trips.is_away,
            self._lessons.side_trips.attempt,
            (self._lessons.fixes.trials, self._lessons.fixes.player, self._lessons.fixes.fault),
            run.reveals.approached is None,
            self.widgets.task_note,
            self._lessons.rules_cover_stage,
            self._lessons.tasks.result,
            run.progress.poll.first,
            self._lessons.audience.votes_elsewhere,
            self._lessons.audience.polling,
            self._lessons.audience.is_enlarged,
            (text, self._lessons.audience.slide_zoom),
            self._lessons.progress.store.student,
            self._lessons.is_homework and first_tries(self._lessons.progress.store, run.lesson),
            tuple((at, a.value, a.is_revealed) for at, a in step.answers.items()),
        )

    def _fill_page(self, widgets: list[QWidget]) -> QWidget:
        """Show a new page with these widgets."""
        page, audience = QWidget(), self._lessons.audience
        column_layout(page, *widgets, None, margins=(0, 2, 8, 0), spacing=12)
        self._zoom = None
        self.show_page(page)
        if moves := self._moves:
            moves.changed.connect(self._show_newest_move)
        self._allow_scroll_bar(allowed=True)
        if audience.is_enlarged:
            self._zoom = PageZoom(page)
            self.enlarge()
        return page

    def _show_slide(self, run: LessonRun | None, text: SlideText) -> None:
        self._zoom = None
        self.show_page(self.widgets.for_slide(run, text))
        if not self._tell_event():
            self.enlarge()

    def _tell_event(self) -> bool:
        """Show the sentence about the last event. Return False if the page has another text."""
        page = self.widget()
        if (label := page.findChild(QLabel, EVENT_LABEL) if page else None) is None:
            return False
        sentence, is_violation = self._lessons.audience.event_sentence
        label.setText(unbroken(sentence))
        set_style_property(label, "tone", "broken" if is_violation else "")
        self.enlarge()
        return True

    def enlarge(self) -> None:
        """Enlarge the text for a projector. A slide fits without scrolling."""
        if isinstance(self.widget(), SlideColumn):
            # A new slide resizes the column several times. Measure only once, before it is painted.
            self._is_slide_outdated = True
            QCoreApplication.postEvent(self, QEvent(QEvent.Type.LayoutRequest))
        elif self._zoom is not None:
            self._zoom.set_scale(_PROJECTOR_SCALE * (1.0 if self._has_cluster else _WITHOUT_STAGE))

    @property
    def _has_cluster(self) -> bool:
        return self._lessons.run is None or self._lessons.run.lesson.has_cluster

    def _fit_slide(self) -> None:
        audience, page = self._lessons.audience, self.widget()
        if self._is_slide_outdated and isinstance(page, SlideColumn) and audience.slide_text:
            self._is_slide_outdated = False
            has_picture = self._has_cluster or audience.slide_text.has_image
            is_alone = not has_picture or audience.slide_text.hides_picture
            largest = largest_scale(audience.slide_text, is_alone=is_alone) * audience.slide_zoom
            page.arrange(self.size(), self._slide_sizes(audience.slide_text, largest))
            # A scroll bar would make a narrow column wrap more, and so keep itself necessary.
            self._allow_scroll_bar(allowed=not (audience.slide_text.is_narrow and page.fits))

    def _allow_scroll_bar(self, *, allowed: bool) -> None:
        policies = Qt.ScrollBarPolicy
        policy = policies.ScrollBarAsNeeded if allowed else policies.ScrollBarAlwaysOff
        if policy != self.verticalScrollBarPolicy():
            self.setVerticalScrollBarPolicy(policy)

    def _slide_sizes(self, text: SlideText, largest: float) -> ColumnSizes:
        """Measure the columns of all stops, unless their sizes are known."""
        run = self._lessons.run
        step = run.current.step.line if run else None
        key = text.frame, step, text.hides_picture, self.size(), self.font(), largest
        if self._sizes is None or self._sizes[0] != key:
            others = text.frame.texts if text.frame else ()
            alike = [other for other in others if other.hides_picture == text.hides_picture]
            samples = [self.widgets.slide_sample(run, other) for other in alike or [text]]
            for sample in samples:
                sample.setParent(self)
                sample.ensurePolished()
            self._sizes = key, shared_sizes(samples, self.size(), largest)
            for sample in samples:
                delete(sample)
        return self._sizes[1]

    def _show_time(self) -> None:
        for card in self.findChildren(TaskCard):
            card.show_time()

    def _focus_poll(self) -> None:
        for form in self.findChildren(PollForm):
            if form.isEnabled():
                self.ensureWidgetVisible(form)
                form.setFocus(Qt.FocusReason.TabFocusReason)

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """In a case, the arrow keys select a move instead of scrolling the page."""
        case = self.findChild(CaseCard)
        if case and event.key() in (Qt.Key.Key_Up, Qt.Key.Key_Down):
            case.moves.keyPressEvent(event)
        else:
            super().keyPressEvent(event)

    @guarded
    def focusInEvent(self, event: QFocusEvent) -> None:
        """If the student returns with Shift+Tab, let screen readers read the step and its result again."""
        super().focusInEvent(event)
        if event.reason() is Qt.FocusReason.BacktabFocusReason and is_reader_active():
            panel = self.parentWidget() or self
            QTimer.singleShot(0, self, lambda: announce(self, " ".join(visible_texts(panel))))

    @property
    def contains_focus(self) -> bool:
        """Whether the page with the current step, or a widget in this page, has the keyboard focus."""
        focus: QWidget | None = self.window().focusWidget()
        return focus is not None and (focus is self or self.isAncestorOf(focus))
