"""The Lessons panel: the current step of the open lesson."""

from collections.abc import Callable
from functools import partial
from itertools import pairwise
from typing import TYPE_CHECKING

from PySide6.QtCore import QPoint, Qt, QTimer
from PySide6.QtGui import QColor, QKeyEvent, QPainter, QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QLabel, QLineEdit, QPlainTextEdit, QSizePolicy, QWidget

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.session import Session
from raftviz.teaching.lessons.model.parts import part_label, part_with
from raftviz.teaching.lessons.parsing.outline import lesson_numbers
from raftviz.teaching.lessons.progress.course import LastChapter
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.base.activities import (
    LESSON_ACTIVITIES,
    Activities,
    Activity,
)
from raftviz.ui.base.qt.announcements import visible_texts
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.view_updates import UpdateOrder
from raftviz.ui.base.theme.fonts import sized_font, word_scale
from raftviz.ui.base.theme.sizes import CAPTION_PX, DETAIL_PX, TITLE_PX
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.buttons import link_button, small_button
from raftviz.ui.base.widgets.labels import ElidedLabel, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.lessons.cards.boxes import ActionCounter, TaskCard
from raftviz.ui.teaching.lessons.column.folded_lines import FoldedLine
from raftviz.ui.teaching.lessons.column.result_line import ResultLine
from raftviz.ui.teaching.lessons.column.scrolling import tab_stops
from raftviz.ui.teaching.lessons.column.step_navigation import (
    StepButtons,
    StepIndicator,
    series_bar,
)
from raftviz.ui.teaching.lessons.column.step_page import StepPage
from raftviz.ui.teaching.lessons.column.step_rules import StepRules
from raftviz.ui.teaching.lessons.column.step_widgets import EVENT_LABEL
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.control.homework_step import open_steps
from raftviz.ui.teaching.student_decisions.consequence_view import ConsequenceView

if TYPE_CHECKING:
    from raftviz.ui.teaching.lessons.column.case_details import CaseDetails
    from raftviz.ui.teaching.lessons.column.step_operations import StepOperations
    from raftviz.ui.teaching.lessons.column.step_sliders import StepSliders

_LEAST_BELOW = 0.3
"""The part of the side column that a panel below the lesson keeps, however high the task is."""

_ABOVE_SETTINGS = 0.2, 0.45
"""The least and the most height of the step above the settings, as fractions of the window's height."""

_FOR_LARGE_TITLE = 390
"""In a column below this width in pixels, at the normal text size, a step needs the room of a large title."""


class LessonPanel(View):
    """Shows the current step of a lesson with its texts, tasks and questions."""

    def __init__(self, context: AppContext) -> None:
        """Create the widgets that all steps share: the titles, the page, the result line and the buttons."""
        super().__init__()
        self.lessons = lessons = context.get(LessonController)
        self._theme: Theme = LIGHT
        self._task_state: tuple[object, ...] = ()
        self._shown_run: LessonRun | None = None
        self.counter, self.sentence = ActionCounter(), ResultLine(context)
        self._actions, self._pause = context.actions, context.controller.pause
        self._context, self._stage_parts = context, context.stage_parts
        self.sliders: StepSliders | None = None
        self.operations: StepOperations | None = None
        self.case_details: CaseDetails | None = None
        self._links: tuple[QWidget, ...] = ()
        self._tool: Callable[[], QWidget | None] = lambda: None
        self.all_lessons = link_button(lessons.up_text, lessons.go_up)
        self.all_lessons.setObjectName("all-lessons")
        tools = context.actions["lesson-tools"]
        self.hide_tools = small_button("tools", "Hide tools", tools.trigger, tools.statusTip())
        self.hide_tools.setProperty("primary", "true")
        self._activities = context.get(Activities)
        resume_run = partial(self._activities.resume, Activity.RUN)
        self.leave = link_button("‹ Back to your cluster", resume_run)
        again = context.actions["lesson-start-again"]
        self.start_again = link_button("Restart lesson", again.trigger, tip=again.statusTip())
        self._part = ElidedLabel()
        self._part.setProperty("tone", "accent")
        self._title = text_label(scale=1.3, bold=True)
        self.step_title = text_label(scale=TITLE_PX / DETAIL_PX, bold=True)
        self._fault = text_label(tone="broken")
        self.notice = text_label(tone="strong")
        for label in (self._title, self.step_title, self._fault, self.notice):
            label.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Minimum)
        self._rules = StepRules(context)
        self.series_bar = series_bar()
        self._page = StepPage(lessons, context.controller, context.get(Stage))
        self.empty = text_label("No lesson is open. Choose one from the course.", tone="muted")
        self.empty.setAlignment(Qt.AlignmentFlag.AlignTop)
        self.buttons = StepButtons(context.actions, self._go_on, lessons.moves.undo)
        back = self.all_lessons, 0, Qt.AlignmentFlag.AlignLeft
        top = row_layout(None, back, (self._part, 1), self.hide_tools, margins=0, spacing=8)
        steps = self._create_step_row()
        self._head = QWidget()
        head = self._title, steps, self.series_bar, self._fault, self.notice, self.step_title
        column_layout(self._head, *head, margins=0, spacing=6)
        leave = self.leave, 0, Qt.AlignmentFlag.AlignLeft
        rest = (self._page, 1), (self.empty, 1), self.sentence, self.counter, leave, self.buttons
        self._column = column_layout(
            self, top, self._head, *rest, margins=(18, 8, 10, 10), spacing=6
        )
        self._add_footer()
        self._connect(context)
        self._show_task_state()
        self.refresh()

    def _create_step_row(self) -> QBoxLayout:
        self._segments = StepIndicator(self.lessons.steps.go)
        self.part_link = link_button("", self._go_to_next_part, tip="Go to the other part.")
        items = self.part_link, (self._segments, 1), self.start_again
        return row_layout(None, *items, margins=0, spacing=2)

    def _add_footer(self) -> None:
        self._column.insertStretch(self._column.indexOf(self.buttons), 0)
        self._footer = QWidget(self)
        """Holds the buttons while they are below another panel."""
        self._footer_row = row_layout(self._footer, margins=(18, 0, 10, 10))
        self._footer.hide()

    def _connect(self, context: AppContext) -> None:
        lessons = self.lessons
        lessons.changed.connect(self.refresh)
        self._page.focus_changed.connect(self.update)
        lessons.audience.slide_text_changed.connect(self.refresh)
        lessons.tasks.changed.connect(self._show_task_state)
        lessons.active.view.focus_changed.connect(self.refresh)
        context.actions["lesson-tools"].enabledChanged.connect(self._show_hide_tools)
        context.actions["play"].triggered.connect(self._play_next_action)
        context.get(Stage).logs.moves.skip_wanted.connect(lessons.steps.play_on)
        context.controller.session_changed.connect(self._show_leave)
        context.controller.state_changed.connect(self._show_task_state)

    def _play_next_action(self) -> None:
        """At the end of the events so far, *Play* below the stage does the same as the main button."""
        run = self.lessons.run
        if run and run.passages.waits and run.reveals.is_past_stop:
            if not self.lessons.side_trips.is_away:
                self.lessons.steps.read_on()
        elif run and run.awaits_play and run.session.count >= run.current.position.count:
            self.lessons.steps.play_action()

    def place_buttons(self, frame: QWidget | None) -> None:
        """Show the buttons at the bottom of another panel's frame. For None, show them in this panel."""
        if self._footer.parent() is (frame or self):
            return
        focus: QWidget | None = self.window().focusWidget()
        is_hidden = self.buttons.isHidden()
        self._footer.setParent(frame or self)
        (self._column if frame is None else self._footer_row).addWidget(self.buttons)
        if frame is not None and (layout := frame.layout()):
            layout.addWidget(self._footer)
        self._footer.setVisible(frame is not None)
        self.buttons.setHidden(is_hidden)
        if focus is not None and self.buttons.isAncestorOf(focus):
            focus.setFocus()

    def share_column(self, height: int, wanted: int) -> int:
        """Return how many of the ``wanted`` pixels a panel below the lesson gets in a column of this height.

        The open task stays in view. If necessary, the heading gives up its room. Without a frame, pass 0.
        A challenge also keeps its rule and its moves. So its last result gives way to *Selection*.
        """
        run, is_selecting = self.lessons.run, PanelId.SELECTION in self._context.arrangement.column
        self.sentence.set_quiet(
            quiet=bool(wanted and is_selecting and run and run.lesson.is_challenge)
        )
        margins = self._column.contentsMargins()
        rows = (
            row
            for row in (self.all_lessons, self._part, self.sentence, self.counter)
            if not row.isHidden()
        )
        taken = sum(row.height() + self._column.spacing() for row in rows)
        free = height - margins.top() - margins.bottom() - taken - self._page.essential_height
        self._head.setHidden(bool(wanted) and free - self._head.height() < wanted)
        self._page.set_crowded(crowded=bool(wanted))
        return min(wanted, max(free, round(_LEAST_BELOW * height)))

    def room_for_settings(self, *, is_wanted: bool) -> tuple[int, int] | None:
        """Shrink the step to its task, or undo this. Return the top and the bottom of the free room in the window."""
        page, window = self._page, self.window()
        if not (is_wanted and page.isVisible() and self.buttons.isVisible()):
            page.limit_height(None)
            return None
        least, most = (round(share * window.height()) for share in _ABOVE_SETTINGS)
        page.limit_height(min(max(least, page.task_height), most))
        self._column.activate()
        last = next(row for row in (self.counter, self.sentence, page) if row.isVisible())
        top = last.mapTo(window, QPoint(0, last.height() + self._column.spacing())).y()
        return top, self.buttons.mapTo(window, QPoint()).y()

    def spoken_texts(self) -> list[str]:
        """Return the title and the unfolded texts of the step, and the way on, for screen readers."""
        parts = self._fault, self.notice, self.step_title, self._page
        texts = [text for part in parts for text in visible_texts(part)]
        on, tasks = self.buttons.on, self.lessons.tasks
        solves_task = self._plays and not (tasks.can_play or self.lessons.steps.reading_text)
        if on.isVisible() and on.isEnabled() and not (tasks.is_playing or solves_task):
            texts.append(f"To continue, press “{on.accessibleName()}”.")
        return texts

    def spoken_result(self) -> str:
        """Return the visible sentence about the last event or attempt, or an empty text."""
        labels = self.sentence.label, *self._page.findChildren(QLabel, EVENT_LABEL)
        return next((label.text() for label in labels if label.isVisible()), "")

    def focus_step(self) -> None:
        """Give the keyboard focus to the page with the current step."""
        self._page.setFocus()

    def join(self, links: tuple[QWidget, ...], tool: Callable[[], QWidget | None]) -> None:
        """Let Tab reach the links above the lesson, and the button for the open task."""
        self._links, self._tool = links, tool
        self._order_tabs()

    def _order_tabs(self) -> None:
        page, buttons = self._page.widget(), self.buttons
        order = (
            *(*self._links, self.all_lessons, self.hide_tools, self.part_link),
            *(self._segments, self.start_again, self._page, *(tab_stops(page) if page else ())),
            *(*tab_stops(self._rules.page.widget() or self._rules), self.leave),
            *(self.sentence.retry, self.sentence.why),
            *(buttons.on, buttons.back, buttons.undo, buttons.restart),
            *(buttons.hint, buttons.show_me, buttons.later),
        )
        for first, second in pairwise(
            widget for widget in order if widget.window() is self.window()
        ):
            self.setTabOrder(first, second)

    @guarded(default=False)
    def focusNextPrevChild(self, next: bool) -> bool:  # noqa: A002, FBT001 - a method of Qt
        """From the page, Tab leads to what the student needs next. Scroll to the focused widget."""
        # A page that vanishes passes the focus on as Tab does, but this must not select a server.
        is_tab = next and self._page.hasFocus() and self._page.isVisible()
        target = self._next_control() if is_tab else None
        if target is not None:
            target.setFocus(Qt.FocusReason.TabFocusReason)
            if self._page.pinned is not None:
                self._page.ensureWidgetVisible(self._page.pinned, 0, 0)
        has_moved = target is not None or super().focusNextPrevChild(next)
        if self._page.contains_focus and not self._page.hasFocus():
            self._page.ensureWidgetVisible(self.window().focusWidget())
        return has_moved

    def _next_control(self) -> QWidget | None:
        """Return the first answer of the open question, the main button, or the tool for the task."""
        card = self._page.pinned
        wanted = [*(tab_stops(card) if card else ()), self.sentence.retry, self.buttons.on]
        if self.lessons.tasks.result.state == "lost":
            wanted.append(self.buttons.undo)
        if self.lessons.side_trips.player or self.lessons.fixes.player:
            wanted[:0] = (story.main for story in self._page.findChildren(ConsequenceView))
        if isinstance(card, TaskCard):
            wanted.append(self._tool() or self._stage_parts["cluster"])
        return next(
            (button for button in wanted if button.isVisible() and button.isEnabled()), None
        )

    def scroll_with(self, event: QKeyEvent) -> bool:
        """Scroll the visible step if the key is PgUp or PgDown. Return whether the key was used."""
        return self._page.isVisible() and self._page.scroll_with(event)

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Scroll the step before the area around the panel takes the key."""
        if not self.scroll_with(event):
            super().keyPressEvent(event)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Choose the size of the step's title."""
        super().resizeEvent(event)
        is_wide = self.width() >= _FOR_LARGE_TITLE * word_scale()
        self.step_title.setFont(sized_font(TITLE_PX if is_wide else CAPTION_PX, bold=True))

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:
        """Frame the page while it has the keyboard focus, if the student has used Tab."""
        super().paintEvent(event)
        uses_keys = self.window().testAttribute(Qt.WidgetAttribute.WA_KeyboardFocusChange)
        if uses_keys and self._page.hasFocus() and not self.lessons.audience.is_enlarged:
            with QPainter(self) as p:
                p.setRenderHint(QPainter.RenderHint.Antialiasing)
                p.setPen(QColor(self._theme.accent))
                p.drawRoundedRect(
                    self._page.geometry().toRectF().adjusted(-8.5, -2.5, 2.5, 3.5), 6, 6
                )

    def _play(self, run: LessonRun) -> None:
        """Play or pause. If the student has not begun tasks that give no points, let the lesson do them."""
        steps, tasks = self.lessons.steps, self.lessons.tasks
        if tasks.is_playing:
            self._pause()
        elif run.awaits_play:
            steps.play_action()
        elif steps.can_play_tasks and not (run.guard.has_student_acted and tasks.can_play):
            steps.show_me()
        else:
            tasks.play()

    def _go_on(self) -> None:
        """Play, pause, or go to the next step. After the last step, go to the next lesson or to the homework."""
        run = self.lessons.run
        has_text = bool(self.lessons.steps.reading_text)
        if run and self._plays and not has_text:
            self._play(run)
            return
        if has_text or self.lessons.can_finish:
            self.lessons.go_forward()
            return
        self.lessons.steps.skip_exercises()
        if self.lessons.ends_homework:
            self._actions["homework"].trigger()
            return
        if (item := self.lessons.homework_item) and item.can_put_off:
            self.lessons.steps.go_to_open_question()
            return
        if run is None or not run.is_finished:
            self.lessons.steps.next()
            return
        if series := self.lessons.series:
            series.go_on()
            return
        following = self.lessons.following()
        if following is None:
            self._show_course()
        elif isinstance(following, LastChapter):
            self.lessons.open_last_chapter()
        else:
            self.lessons.ask_to_open(following.name)

    @property
    def _plays(self) -> bool:
        """Whether the main button controls the playback. Finished homework keeps its way back."""
        lessons = self.lessons
        return (lessons.tasks.can_play or lessons.steps.can_play_tasks) and not self._is_finished

    @property
    def _is_finished(self) -> bool:
        """Whether the student can leave the last step of an item at once, because its points are final."""
        lessons, run = self.lessons, self.lessons.run
        if run is None or not lessons.ends_homework or lessons.active.stakes.follows_page():
            return False
        return run.number not in open_steps(lessons.progress.store, run.lesson)

    @property
    def _play_text(self) -> str:
        if self.lessons.side_trips.decided:
            return ""
        if text := self.lessons.steps.reading_text:
            return text
        return ("Pause" if self.lessons.tasks.is_playing else "Play") if self._plays else ""

    def _show_task_state(self) -> None:
        if self._context.controller.views.postpone(self._show_task_state, UpdateOrder.PLAYBACK):
            return
        tasks, run = self.lessons.tasks, self.lessons.run
        can_undo = self.lessons.moves.can_undo
        if self.buttons.undo.hasFocus() and not can_undo:
            self._page.setFocus()
        self.buttons.undo.setEnabled(can_undo)
        task_state = (
            self._play_text,
            run.folding if run and not run.is_slide else None,
            tasks.hints,
            tasks.result,
            self._page.widgets.task_note,
        )
        if task_state != self._task_state:
            self._task_state = task_state
            # A session that is still opening would remove the question of a new page from the stage.
            if run is self._shown_run:
                self.refresh()

    def _go_to_next_part(self) -> None:
        if run := self.lessons.run:
            following = part_with(run.lesson.parts, run.number).stop
            self.lessons.steps.go(following % len(run.lesson.steps))

    def _show_course(self) -> None:
        self._actions["welcome"].trigger()

    # Update the panel

    def show_session(self, session: Session) -> None:  # noqa: ARG002 - the lesson knows its session
        """If the open lesson is a challenge, update the number of the student's actions."""
        self._show_counter()

    def _show_counter(self) -> None:
        run = self.lessons.run
        rules = run.lesson.rules if run and not run.is_finished else None
        if run is not None and rules is not None and not self.lessons.side_trips.solution:
            best = self.lessons.progress.store.progress_in(run.lesson.ids).best
            self.counter.show_account(run.observer.count_actions(), rules, best)
        else:
            self.counter.hide()

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of ``theme``."""
        self._theme = theme
        self._segments.set_theme(theme)
        self._page.set_theme(theme)
        if self.lessons.run is not None:
            self.refresh()

    def refresh(self) -> None:
        """Show the current step of the open lesson."""
        if self._context.controller.views.postpone(self.refresh, UpdateOrder.LESSON):
            return
        run = self._shown_run = self.lessons.run
        self._show_sliders(run)
        self._show_operations(run)
        self._show_case(run)
        self._rules.follow(self._theme)
        # The question of a slide has no other steps, and a class needs no buttons on its projector.
        is_slide = self.lessons.audience.slide_text is not None
        is_bare = is_slide or self.lessons.source is None or self.lessons.audience.votes_elsewhere
        # The lesson view has the title and the way to the course in its own row.
        is_focused = self.lessons.active.view.is_focused
        self._page.setHidden(run is None and not is_slide)
        self._title.setHidden(run is None or is_focused or is_slide)
        self._segments.setHidden(run is None or is_bare or len(run.lesson.steps) == 1)
        self.buttons.setHidden(run is None or is_bare)
        self._part.setHidden(
            run is None or is_bare or (is_focused and not self.lessons.homework_item)
        )
        self.series_bar.setHidden(self.lessons.series is None)
        self._show_hide_tools()
        self.empty.setVisible(self._page.isHidden())
        self.all_lessons.setText(self.lessons.up_text)
        self.all_lessons.setVisible(self._page.isHidden() or not (is_bare or is_focused))
        self.start_again.setVisible(not is_bare and self.lessons.active.is_resumed)
        self._show_leave()
        self._show_counter()
        self._fault.setVisible(bool(self.lessons.reloader.fault))
        self._fault.setText(self.lessons.reloader.fault)
        self.notice.setVisible(bool(self.lessons.active.notice))
        self.notice.setText(self.lessons.active.notice)
        if run is None:
            self.step_title.hide()
            self.part_link.hide()
            self._page.show_without_lesson()
            return
        self._show_head(run)
        had_focus, before = self._page.contains_focus, self._page.shown
        self._page.show_step(run)
        self._show_buttons(run)
        if self._page.shown != before:
            self._order_tabs()
        if is_focused and self._page.shown[:1] != before[:1]:
            # Wait until the home page has left, because it restores the earlier focus.
            QTimer.singleShot(0, self, self._focus_new_step)
        elif is_focused and self._page.shown[2] != before[2]:  # The finished tasks have changed.
            QTimer.singleShot(0, self, self._focus_after_task)
        is_on_line = isinstance(self.window().focusWidget(), FoldedLine)
        if had_focus and self._page.shown != before and not is_on_line:
            # The new page has replaced the widget with the focus.
            can_go_on = run.current.is_done or self.lessons.steps.reading_text
            if can_go_on and self.buttons.on.isEnabled():
                self.buttons.on.setFocus()
            elif not self._page.contains_focus:
                self._page.setFocus()

    def _show_operations(self, run: LessonRun | None) -> None:
        if self.operations is None and run is not None and run.current.step.shows_only_clients:
            from raftviz.ui.teaching.lessons.column.step_operations import StepOperations  # noqa: PLC0415 - slow to import

            self.operations = StepOperations(self._context)
        if self.operations is not None:
            self.operations.follow(self._theme)

    def _show_case(self, run: LessonRun | None) -> None:
        if self.case_details is None and run is not None and run.current.case:
            from raftviz.ui.teaching.lessons.column.case_details import CaseDetails  # noqa: PLC0415 - slow to import

            self.case_details = CaseDetails(self._context)
        if self.case_details is not None:
            self.case_details.follow(self._theme)

    def _show_sliders(self, run: LessonRun | None) -> None:
        if self.sliders is not None and not self.sliders.is_current:
            self.sliders.hide()
            self.sliders.deleteLater()
            self.sliders = None
        if run is None or (study := run.current.study) is None:
            return
        if self.sliders is None:
            from raftviz.ui.teaching.lessons.column.step_sliders import StepSliders  # noqa: PLC0415 - slow to import

            self.sliders = StepSliders(self._context, run, study, self)
            self._page.widgets.new_sliders = self.sliders.new_column
            self._page.widgets.sample_sliders = self.sliders.sample_column
            # The sliders must first show the result, whose length decides its type size.
            queued = Qt.ConnectionType.QueuedConnection
            self.sliders.controller.changed.connect(self._page.enlarge, queued)
        self.sliders.follow(self._theme)

    def _focus_new_step(self) -> None:
        focus: QWidget | None = self.window().focusWidget()
        if focus is None or focus is self._stage_parts["cluster"] or not focus.isVisible():
            self.focus_step()

    def _focus_after_task(self) -> None:
        """Return from the tool to the step, unless the student is typing or has another task."""
        focus: QWidget | None = self.window().focusWidget()
        stays = isinstance(focus, QLineEdit | QPlainTextEdit) or focus is self.buttons.on
        has_task = isinstance(self._page.pinned, TaskCard) and not self._plays
        if not stays and not has_task:
            self.focus_step()

    def _show_hide_tools(self) -> None:
        is_offered = self._actions["lesson-tools"].isEnabled()
        self.hide_tools.setVisible(is_offered and not self.lessons.active.view.is_focused)

    def _show_leave(self) -> None:
        """After a lesson, offer to return to the own cluster."""
        run = self.lessons.run
        is_over = run is None or (run.is_finished and not self.lessons.series)
        can_leave = (
            self._activities.occupation.activity in LESSON_ACTIVITIES
            and self._activities.can_resume(Activity.RUN)
            and not self.lessons.audience.is_enlarged
        )
        self.leave.setVisible(is_over and can_leave)

    def _show_head(self, run: LessonRun) -> None:
        lesson = run.lesson
        number = lesson_numbers().get(lesson.name)
        caption = f"Lesson {number}" if number else lesson.part
        stored = self.lessons.progress.store.progress_in(lesson.ids).steps
        done = {
            at
            for at, step in run.steps.items()
            if step.is_done and (not step.is_skipped or step.step.id in stored)
        }
        if item := self.lessons.homework_item:
            caption = item.caption if run.number in item.steps else "Not part of this homework item"
            left = open_steps(self.lessons.progress.store, lesson)
            done = (done | {at for at in item.steps if lesson.steps[at].has_work}) - left
            if [*item.steps] == [run.number]:
                self._segments.hide()
        if series := self.lessons.series:
            self._segments.hide()
            self.series_bar.setValue(round(100 * series.progress))
        self._part.show_text(caption)
        self._part.setToolTip(self.lessons.homework_title if item else lesson.part)
        self._title.setText(item.title if item and run.number in item.steps else lesson.title)
        self.step_title.setText(
            "Your result" if self.lessons.is_closing else run.current.step.title
        )
        has_other_title = self.lessons.audience.slide_text or (item and item.is_question)
        self.step_title.setVisible(bool(self.step_title.text()) and not has_other_title)
        titles, part = [step.title for step in lesson.steps], part_with(lesson.parts, run.number)
        self._segments.show_steps(titles, run.number, done, part)
        self.part_link.setText(part_label(lesson.parts, run.number))
        self.part_link.setHidden(self._segments.isHidden() or len(lesson.parts) == 1)

    def _show_buttons(self, run: LessonRun) -> None:
        """Update the buttons below the step, and keep the keyboard focus off those that are disabled."""
        # The search for the next lesson reads the progress in all lessons, and a class sees no buttons.
        offers_next = run.is_finished and not (
            self.lessons.can_finish or self.lessons.audience.sees_slide
        )
        following = self.lessons.following() if offers_next else None
        if self.buttons.on.hasFocus() and not (run.current.is_done or self._play_text):
            # The button for the next step will be disabled. Qt would then move the focus to an
            # arbitrary widget, so move the focus to the page first.
            self._page.setFocus()
        # In homework, “Show me” costs points, so Qt must not move the focus there. It has a shortcut.
        self.buttons.show_me.setFocusPolicy(
            Qt.FocusPolicy.NoFocus if self.lessons.is_homework else self.buttons.back.focusPolicy()
        )
        ends = self.lessons.ends_homework
        play = self._play_text
        series = self.lessons.series.button_text if self.lessons.series else ""
        has_hint = any(hint.level > run.current.hints for hint in self.lessons.tasks.hints)
        item, is_page = self.lessons.homework_item, self.lessons.active.stakes.follows_page()
        self.buttons.show_step(
            run,
            following,
            has_hint=has_hint,
            ends_homework=ends,
            play=play,
            series=series,
            follows_page=is_page,
            can_put_off=bool(item and item.can_put_off),
            can_finish=self.lessons.can_finish,
            is_closing=self.lessons.is_closing,
            next_part=self.lessons.next_part,
        )
        if item and is_page and not self.lessons.is_closing:
            self.buttons.back.setEnabled(run.number > item.steps[0])
        if self.lessons.side_trips.attempt:
            self.buttons.restart.hide()
            self.buttons.show_me.hide()
        if self.lessons.side_trips.solution:
            self.buttons.hint.hide()
        is_main = not self.lessons.side_trips.player  # A side trip has its own main button.
        set_style_property(self.buttons.on, "primary", "true" if is_main else "false")
        if self.lessons.side_trips.decided:
            self.buttons.on.setEnabled(False)
        elif self._is_finished:
            self.buttons.on.setEnabled(True)
