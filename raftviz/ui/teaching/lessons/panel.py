"""The Lessons panel: the current step of the open lesson."""

from collections.abc import Callable, Iterator
from functools import partial
from itertools import pairwise

from PySide6.QtCore import Qt, QTimer
from PySide6.QtGui import QColor, QKeyEvent, QPainter, QPaintEvent
from PySide6.QtWidgets import QLabel, QLineEdit, QPlainTextEdit, QSizePolicy, QWidget

from raftviz.core.session.session import Session
from raftviz.teaching.lessons.answers import result_of_test
from raftviz.teaching.lessons.blocks import (
    Block,
    Bugfix,
    FuturesTask,
    PlayedAction,
    Prose,
    RunComparison,
    Task,
    WritingTask,
)
from raftviz.teaching.lessons.parsing.outline import lesson_numbers
from raftviz.teaching.lessons.questions import Question
from raftviz.teaching.lessons.running.hints import OfferedHint
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.task_status import stopwatch_text
from raftviz.teaching.lessons.slides.slide_text import SlideText
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.buttons import link_button, push_button, small_button
from raftviz.ui.base.widgets.labels import READING_SCALE, ElidedLabel, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.markdown import rich_text
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.base.widgets.plain_text import set_html
from raftviz.ui.teaching.decisions.consequence_view import ConsequenceView
from raftviz.ui.teaching.lessons import cards
from raftviz.ui.teaching.lessons.controller import LessonController
from raftviz.ui.teaching.lessons.decide_card import decide_card, is_due
from raftviz.ui.teaching.lessons.homework_step import first_tries, open_steps, tasks_note
from raftviz.ui.teaching.lessons.page_zoom import PageZoom
from raftviz.ui.teaching.lessons.polls.widgets import PollForm
from raftviz.ui.teaching.lessons.question_card import PredictCard
from raftviz.ui.teaching.lessons.recap_card import RecapCard
from raftviz.ui.teaching.lessons.scrolling import (
    StepArea,
    next_to_do,
    scroll_past,
    scroll_to_question,
    tab_stops,
)
from raftviz.ui.teaching.lessons.step_navigation import StepButtons, StepIndicator, series_bar

_PROJECTOR_SCALE = 1.3
"""The size of a lesson's text on a projector, relative to the normal size."""
_SLIDE_SCALE = 1.6
"""The largest size of the text beside the picture of a slide, at 1280×720 pixels."""
_WITHOUT_STAGE = 1.5
"""Without a cluster, the text is larger by this factor."""


class LessonPanel(View):
    """Shows the current step of a lesson with its texts, tasks and questions."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self.lessons = lessons = context.get(LessonController)
        self._session = context.session
        self._theme: Theme = LIGHT
        self._shown: tuple[object, ...] = ()
        self._outlook: tuple[object, ...] = (False, None, "", [], None, "")
        self._shown_run: LessonRun | None = None
        self._zoom: PageZoom | None = None
        self.counter = cards.ActionCounter()
        self._hint: QWidget | None = None
        """The card with the latest hint, or None."""
        self._counts = (0, 0)
        """How many hints are visible, and how many boxes with tasks or questions are finished."""
        self._actions = context.actions
        self._stage_parts = context.stage_parts
        self._links: tuple[QWidget, ...] = ()
        self._tool: Callable[[], QWidget | None] = lambda: None
        self.all_lessons = link_button(lessons.up_text, lessons.go_up)
        self.all_lessons.setObjectName("all-lessons")
        tools = context.actions["lesson-tools"]
        self.hide_tools = small_button("tools", "Hide the tools", tools.trigger, tools.statusTip())
        self.hide_tools.setProperty("primary", "true")
        self.leave = link_button("‹ Back to your cluster", lessons.active.own_cluster.reopen)
        again = context.actions["lesson-start-again"]
        self.start_again = link_button("Start again", again.trigger, tip=again.statusTip())
        self._part = ElidedLabel()
        self._part.setProperty("tone", "accent")
        self._title = text_label(scale=1.3, bold=True)
        self.step_title = text_label(scale=1.3, bold=True)
        self.new_run = text_label("↺ New run", tone="accent", bold=True, wraps=False)
        self._fault = text_label(tone="broken")
        for label in (self._title, self.step_title, self._fault):
            label.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Minimum)
        self._segments = StepIndicator(lessons.steps.go)
        self.series_bar = series_bar()
        self._page = StepArea()
        self._page.setAccessibleName("Current step")
        self.empty = text_label("No lesson is open. Choose one from the course.", tone="muted")
        self.empty.setAlignment(Qt.AlignmentFlag.AlignTop)
        self.buttons = StepButtons(context.actions, self._go_on)
        back = self.all_lessons, 0, Qt.AlignmentFlag.AlignLeft
        top = row_layout(None, back, (self._part, 1), self.hide_tools, margins=0, spacing=8)
        steps = row_layout(None, (self._segments, 1), self.start_again, margins=0, spacing=2)
        title = row_layout(None, (self.step_title, 1), self.new_run, margins=0, spacing=8)
        head = top, self._title, steps, self.series_bar, self._fault, title
        leave = self.leave, 0, Qt.AlignmentFlag.AlignLeft
        rest = (self._page, 1), (self.empty, 1), self.counter, leave, self.buttons
        self._column = column_layout(self, *head, *rest, margins=(18, 8, 10, 10), spacing=6)
        self._add_footer()
        self._connect(context)
        self.refresh()

    def _add_footer(self) -> None:
        self._footer = QWidget(self)
        """Holds the buttons while they are below another panel."""
        self._footer_row = row_layout(self._footer, margins=(18, 0, 10, 10))
        self._footer.hide()

    def _connect(self, context: AppContext) -> None:
        lessons = self.lessons
        lessons.changed.connect(self.refresh)
        self._page.focus_changed.connect(self.update)
        self._page.resized.connect(self._enlarge)
        lessons.audience.slide_text_changed.connect(self.refresh)
        lessons.tasks.changed.connect(self._show_outlook)
        lessons.active.view.focus_changed.connect(self.refresh)
        context.actions["lesson-tools"].enabledChanged.connect(self._show_hide_tools)
        context.actions["play"].triggered.connect(self._play_next_action)
        lessons.audience.poll_wanted.connect(self._focus_poll)
        context.session.selection_changed.connect(self._suggest_selected)
        context.session.session_changed.connect(self._show_leave)
        context.session.state_changed.connect(self._show_outlook)
        context.session.state_changed.connect(self._show_time)
        context.session.time_advanced.connect(self._show_time)

    def _show_time(self) -> None:
        for card in self._page.findChildren(cards.TaskCard):
            card.show_time()

    def _play_next_action(self) -> None:
        """At the end of the events so far, *Play* below the stage does the same as the main button."""
        run = self.lessons.run
        if run and run.awaits_play and run.session.count >= run.current.position.count:
            self.lessons.steps.play_action()

    def _suggest_selected(self) -> None:
        """Suggest the selected server or log entry as the answer to the current question."""
        for card in self._page.findChildren(PredictCard):
            card.point(self._session.selected)

    def place_buttons(self, card: QWidget | None) -> None:
        """Show the buttons at the bottom of another panel's card. For None, show them in this panel."""
        if self._footer.parent() is (card or self):
            return
        focus: QWidget | None = self.window().focusWidget()
        is_hidden = self.buttons.isHidden()
        self._footer.setParent(card or self)
        (self._column if card is None else self._footer_row).addWidget(self.buttons)
        if card is not None and (layout := card.layout()):
            layout.addWidget(self._footer)
        self._footer.setVisible(card is not None)
        self.buttons.setHidden(is_hidden)
        if focus is not None and self.buttons.isAncestorOf(focus):
            focus.setFocus()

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
            *(*self._links, self.all_lessons, self.hide_tools, self._segments, self.start_again),
            *(self._page, *(tab_stops(page) if page else ()), self.leave),
            *(buttons.on, buttons.back, buttons.hint, buttons.show_me, buttons.restart),
        )
        for first, second in pairwise(
            widget for widget in order if widget.window() is self.window()
        ):
            self.setTabOrder(first, second)

    @guarded(default=False)
    def focusNextPrevChild(self, next: bool) -> bool:  # noqa: A002, FBT001 - a method of Qt
        """From the page, Tab leads to what the student needs next. Scroll to the focused widget."""
        target = self._next_control() if next and self._page.hasFocus() else None
        if target is not None:
            target.setFocus(Qt.FocusReason.TabFocusReason)
            if self._page.pinned is not None:
                self._page.ensureWidgetVisible(self._page.pinned, 0, 0)
        has_moved = target is not None or super().focusNextPrevChild(next)
        if self._page_has_focus and not self._page.hasFocus():
            self._page.ensureWidgetVisible(self.window().focusWidget())
        return has_moved

    def _next_control(self) -> QWidget | None:
        """Return the first answer of the open question, the main button, or the tool for the task."""
        card = self._page.pinned
        wanted = [*(tab_stops(card) if card else ()), self.buttons.on]
        if self.lessons.side_trips.is_away:
            wanted[:0] = (story.main for story in self._page.findChildren(ConsequenceView))
        if isinstance(card, cards.TaskCard):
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

    def _focus_poll(self) -> None:
        for form in self._page.findChildren(PollForm):
            if form.isEnabled():
                self._page.ensureWidgetVisible(form)
                form.setFocus(Qt.FocusReason.TabFocusReason)

    def _go_on(self) -> None:
        """Play, or go to the next step. After the last step, go to the next lesson or to the homework."""
        run = self.lessons.run
        if self._plays and run and run.awaits_play:
            self.lessons.steps.play_action()
            return
        if self._plays:
            self.lessons.tasks.play_or_pause()
            return
        if self.lessons.ends_homework:
            self.lessons.steps.skip_rules()
            self._actions["homework"].trigger()
            return
        if run is None or not run.is_finished:
            self.lessons.steps.next()
            return
        if series := self.lessons.series:
            series.go_on()
            return
        self.lessons.steps.skip_rules()
        following = self.lessons.following()
        if following is None:
            self._show_course()
        else:
            self.lessons.ask_to_open(following.name)

    @property
    def _plays(self) -> bool:
        """Whether the main button starts the playback. Finished homework keeps its way back."""
        run = self.lessons.run
        if run is None or not self.lessons.tasks.can_play:
            return False
        store = self.lessons.progress.store
        return not self.lessons.ends_homework or run.number in open_steps(store, run.lesson)

    @property
    def _task_note(self) -> str:
        return self.lessons.series.task_note if self.lessons.series else ""

    def _show_outlook(self) -> None:
        tasks, run = self.lessons.tasks, self.lessons.run
        captions = run.prose_captions if run else None
        outlook = (
            tasks.can_play,
            tasks.dead_end,
            tasks.play_text,
            tasks.hints,
            captions,
            self._task_note,
        )
        if outlook != self._outlook:
            self._outlook = outlook
            # A session that is still opening would remove the question of a new page from the stage.
            if run is self._shown_run:
                self.refresh()

    def _show_course(self) -> None:
        self._actions["home-page"].trigger()

    def let_go(self) -> None:
        """When the window closes, stop the search for simulations that show why an answer is wrong."""
        self.lessons.beliefs.stop()

    # Update the panel

    def show_session(self, session: Session) -> None:  # noqa: ARG002 - the lesson knows its session
        """If the open lesson is a challenge, update the number of the student's actions."""
        self._show_counter()

    def _show_counter(self) -> None:
        run = self.lessons.run
        rules = run.lesson.rules if run and not run.is_finished else None
        self.counter.setVisible(rules is not None)
        if run is not None and rules is not None:
            best = self.lessons.progress.store.standing(run.lesson.ids).best
            self.counter.show_account(run.observer.count_actions(), rules, best)

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of ``theme``."""
        self._theme = theme
        self._segments.set_theme(theme)
        self._shown = ()
        if self.lessons.run is not None:
            self.refresh()

    def refresh(self) -> None:
        """Show the current step of the open lesson."""
        run = self._shown_run = self.lessons.run
        # The question of a slide has no other steps, and a class needs no buttons on its projector.
        is_slide = self.lessons.audience.slide_text is not None
        is_bare = is_slide or self.lessons.source is None or self.lessons.audience.votes_elsewhere
        # The lesson view has the title and the way to the course in its own row.
        is_focused = self.lessons.active.view.is_focused
        self._page.setHidden(run is None and not is_slide)
        self._title.setHidden(run is None or is_focused or is_slide)
        for control in (self._segments, self.buttons):
            control.setHidden(run is None or is_bare)
        self._part.setHidden(
            run is None or is_bare or (is_focused and not self.lessons.homework_item)
        )
        self.series_bar.setHidden(self.lessons.series is None)
        self._show_hide_tools()
        self.new_run.setVisible(run is not None and run.is_new_run and not is_slide)
        self.empty.setVisible(self._page.isHidden())
        self.all_lessons.setText(self.lessons.up_text)
        self.all_lessons.setVisible(self._page.isHidden() or not (is_bare or is_focused))
        self.start_again.setVisible(not is_bare and self.lessons.active.is_resumed)
        self._show_leave()
        self._show_counter()
        self._fault.setVisible(bool(self.lessons.reloader.fault))
        self._fault.setText(self.lessons.reloader.fault)
        if run is None:
            self._shown = ()
            self.step_title.hide()
            if text := self.lessons.audience.slide_text:
                self._fill_page([text_label(text.sentence)])
            return
        self._show_head(run)
        had_focus, before = self._page_has_focus, self._shown
        self._show_page(run)
        self._show_buttons(run)
        if self._shown != before:
            self._order_tabs()
        if is_focused and self._shown[:1] != before[:1]:
            # Wait until the home page has left, because it restores the earlier focus.
            QTimer.singleShot(0, self, self._focus_new_step)
        elif is_focused and self._shown[2] != before[2]:  # The finished tasks have changed.
            QTimer.singleShot(0, self, self._focus_after_task)
        if had_focus and self._shown != before:
            # The new page has replaced the widget with the focus.
            if run.current.is_done:
                self.buttons.on.setFocus()
            elif not self._page_has_focus:
                self._page.setFocus()

    def _focus_new_step(self) -> None:
        focus: QWidget | None = self.window().focusWidget()
        if focus is None or focus is self._stage_parts["cluster"] or not focus.isVisible():
            self.focus_step()

    def _focus_after_task(self) -> None:
        """Return from the tool to the step, unless the student is typing or has another task."""
        focus: QWidget | None = self.window().focusWidget()
        stays = isinstance(focus, QLineEdit | QPlainTextEdit) or focus is self.buttons.on
        has_task = isinstance(self._page.pinned, cards.TaskCard) and not self._plays
        if not stays and not has_task:
            self.focus_step()

    def _show_hide_tools(self) -> None:
        is_offered = self._actions["lesson-tools"].isEnabled()
        self.hide_tools.setVisible(is_offered and not self.lessons.active.view.is_focused)

    @property
    def _page_has_focus(self) -> bool:
        """Whether the page with the current step, or a widget in this page, has the keyboard focus."""
        focus: QWidget | None = self.window().focusWidget()
        return focus is not None and (focus is self._page or self._page.isAncestorOf(focus))

    def _show_leave(self) -> None:
        """After a lesson, offer to return to the own cluster."""
        run = self.lessons.run
        is_over = run is None or (run.is_finished and not self.lessons.series)
        can_leave = (
            self.lessons.active.own_cluster.can_reopen and not self.lessons.audience.is_enlarged
        )
        self.leave.setVisible(is_over and can_leave)

    def _show_head(self, run: LessonRun) -> None:
        lesson = run.lesson
        number = lesson_numbers().get(lesson.name)
        caption = f"Lesson {number}" if number else lesson.part
        done = {number for number, step in run.steps.items() if step.is_complete}
        if item := self.lessons.homework_item:
            caption = item.caption if run.number in item.steps else "Not in this homework item"
            left = open_steps(self.lessons.progress.store, lesson)
            done = (done | {at for at in item.steps if lesson.steps[at].has_work}) - left
            self._segments.setHidden(item.is_question or self._segments.isHidden())
        if series := self.lessons.series:
            self._segments.hide()
            self.series_bar.setValue(round(100 * series.progress))
        self._part.show_text(caption)
        self._part.setToolTip(self.lessons.homework_title if item else lesson.part)
        self._title.setText(item.title if item and run.number in item.steps else lesson.title)
        self.step_title.setText(run.current.step.title)
        has_other_title = self.lessons.audience.slide_text or (item and item.is_question)
        self.step_title.setVisible(bool(run.current.step.title) and not has_other_title)
        self._segments.show_steps([step.title for step in lesson.steps], run.number, done)

    def _show_buttons(self, run: LessonRun) -> None:
        following = self.lessons.following() if run.is_finished else None
        if self.buttons.on.hasFocus() and not (run.current.is_done or self._plays):
            # The button for the next step will be disabled. Qt would then move the focus to an
            # arbitrary widget, so move the focus to the page first.
            self._page.setFocus()
        # In homework, “Show me” costs points, so Qt must not move the focus there. It has a shortcut.
        self.buttons.show_me.setFocusPolicy(
            Qt.FocusPolicy.NoFocus if self.lessons.is_homework else self.buttons.back.focusPolicy()
        )
        ends = self.lessons.ends_homework
        play = self.lessons.tasks.play_text if self._plays else ""
        title = following.title if following else ""
        series = self.lessons.series.button_text if self.lessons.series else ""
        has_hint = any(hint.level > run.current.hints for hint in self.lessons.tasks.hints)
        self.buttons.show_step(
            run, title, has_hint=has_hint, ends_homework=ends, play=play, series=series
        )
        is_main = not self.lessons.side_trips.is_away  # A side trip has its own main button.
        set_style_property(self.buttons.on, "primary", "true" if is_main else "false")
        if ends and run.number not in open_steps(self.lessons.progress.store, run.lesson):
            self.buttons.on.setEnabled(True)

    def _show_page(self, run: LessonRun) -> None:
        """If the current step has changed, replace the widgets that show the step."""
        step, text = run.current, self.lessons.audience.slide_text
        state = (
            (run.number, id(step.start)),  # Python can reuse the id for another step
            run.seen_blocks,
            frozenset(step.done_tasks),
            self._open_hints(run),
            run.prose_captions,
            len(step.wrong_tries),
            step.question_departure,
            is_due(run, self.lessons),
            self.lessons.side_trips.review,
            self.lessons.side_trips.hides_explanation,
            self.lessons.tasks.dead_end,
            self._task_note,
            run.progress.poll.first,
            self.lessons.audience.votes_elsewhere,
            self.lessons.audience.polling,
            self.lessons.audience.is_enlarged,
            (text, self.lessons.audience.slide_zoom),
            self.lessons.progress.store.student,
            self.lessons.is_homework and first_tries(self.lessons.progress.store, run.lesson),
            tuple((at, a.value, a.is_revealed) for at, a in step.answers.items()),
        )
        if state == self._shown:
            return
        same_step = bool(self._shown) and self._shown[0] == state[0]
        self._shown = state
        at = self._page.verticalScrollBar().value()
        widgets = self._slide_widgets(run, text) if text else self._widgets(run)
        page = self._fill_page(widgets)
        if same_step:
            page.adjustSize()
            self._page.verticalScrollBar().setValue(at)
        finished = [
            at
            for at, widget in enumerate(widgets)
            if isinstance(widget, cards.TaskCard | cards.QuestionCard) and widget.is_finished
        ]
        asked = [widget for widget in widgets if isinstance(widget, cards.QuestionCard)]
        is_retry = step.question is not None and step.tried(step.question)
        has_notice = asked and (asked[-1].departure or is_retry)
        before, self._counts = self._counts, (step.hints, len(finished))
        if same_step and step.hints > before[0] and self._hint is not None:
            self._page.ensureWidgetVisible(self._hint)
        elif asked and (self.lessons.audience.is_enlarged or (same_step and has_notice)):
            # A class cannot scroll, so show the end of the latest question. The offer to restart
            # the step, or to try again, is also there.
            scroll_to_question(self._page, asked[-1])
        elif same_step and len(finished) > before[1]:
            scroll_past(self._page, widgets[finished[-1]], widgets[finished[-1] + 1 :])
        self._page.pin(next_to_do(widgets))

    def _fill_page(self, widgets: list[QWidget]) -> QWidget:
        """Show a new page with these widgets. On a slide, they are at half its height."""
        page, audience = QWidget(), self.lessons.audience
        above = [None] if audience.slide_text else []
        column_layout(page, *above, *widgets, None, margins=(0, 2, 8, 0), spacing=10)
        self._zoom = None
        self._page.show_page(page)
        if audience.is_enlarged:
            self._zoom = PageZoom(page)
            self._enlarge()
        return page

    def _enlarge(self) -> None:
        """Enlarge the text for a projector. A slide fits without scrolling."""
        run, audience = self.lessons.run, self.lessons.audience
        if self._zoom is None:
            return
        scale = 1.0 if run is None or run.lesson.has_cluster else _WITHOUT_STAGE
        if audience.slide_text is None:
            self._zoom.set_scale(scale * _PROJECTOR_SCALE)
        else:
            self._zoom.fit(self._page.size(), scale * _SLIDE_SCALE * audience.slide_zoom)

    def _slide_widgets(self, run: LessonRun, text: SlideText) -> list[QWidget]:
        """Return the text of a slide's stop, before its open question or after its answer."""
        self._hint = None
        texts: list[QWidget] = [text_label(text.sentence)] if text.sentence else []
        for block in text.blocks:
            if isinstance(block, Prose):
                texts.append(self._prose(block.text, run, scale=1.0))
            else:
                texts += self._cards(block, 0, run)
        step, at = run.current, text.question
        # The lesson reaches another stop before its text does.
        if at is None or not (at in step.answers or (step.question and at == step.block_index)):
            return texts
        card = next(self._cards(step.step.blocks[at], at, run))
        return [card, *texts] if at in step.answers else [*texts, card]

    def _block_widgets(self, run: LessonRun) -> list[QWidget]:
        """Return the widgets for the blocks of the current step.

        Stop after the first question whose correct answer is still hidden, or after an
        unfinished task for futures, because the text after it can name their result.
        For the same reason, omit the paragraphs after any other unfinished task, or a running review.
        """
        step, widgets, omits_prose = run.current, list[QWidget](), False
        for at, block in enumerate(step.step.blocks):
            if isinstance(block, PlayedAction):
                if at <= run.seen_blocks:
                    self._card_for("Watch", widgets).add_task(block, done=at < run.seen_blocks)
                if at >= run.seen_blocks:
                    break
            elif isinstance(block, Task):
                card = self._card_for("Try it", widgets)
                card.add_task(block, done=at in step.done_tasks)
                card.add_stopwatch(partial(stopwatch_text, step, at, run.session))
                omits_prose |= at not in step.done_tasks
            elif not (omits_prose and isinstance(block, Prose)):
                widgets += self._cards(block, at, run)
            trips, answer = self.lessons.side_trips, step.answers.get(at)
            omits_prose |= bool(answer and trips.review_of(answer)) and trips.hides_explanation
            is_open = isinstance(block, Question) and not step.is_revealed(at)
            if is_open or (isinstance(block, FuturesTask) and at not in step.done_tasks):
                break
        return widgets

    def _card_for(self, title: str, widgets: list[QWidget]) -> cards.TaskCard:
        """Return the last widget if it is a list with this title. Otherwise, append such a list."""
        card = widgets[-1] if widgets else None
        if not isinstance(card, cards.TaskCard) or card.accessibleName() != title:
            card = cards.TaskCard(self._theme, title)
            widgets.append(card)
        return card

    def _widgets(self, run: LessonRun) -> list[QWidget]:
        """Return the widgets of the current step, with its hints and notices."""
        step, widgets = run.current, self._block_widgets(run)
        task_cards = [widget for widget in widgets if isinstance(widget, cards.TaskCard)]
        if task_cards and (note := self._task_note):
            task_cards[0].add(text_label(note, tone="accent"))
        open_cards = (card for card in task_cards if not card.is_finished)
        if (dead_end := self.lessons.tasks.dead_end) and (open_card := next(open_cards, None)):
            open_card.add_dead_end(dead_end, self.lessons.tasks.undo)
        self._hint = None
        for hint in self._open_hints(run):
            self._hint = cards.StepCard(hint.title, self._hint_label(hint, run))
            widgets.append(self._hint)
        is_said = any(isinstance(widget, PredictCard) and widget.departure for widget in widgets)
        if step.start_departure is not None and not is_said:
            widgets.insert(0, cards.DepartureCard(step.start_departure, self.lessons))
        tasks_count = self.lessons.is_homework and self.lessons.tasks_give_points()
        if tasks_count and (note := tasks_note(self.lessons.progress.store, run)):
            widgets.insert(0, text_label(note, tone="accent"))
        return [*widgets, *self._at_the_end(run)]

    def _open_hints(self, run: LessonRun) -> list[OfferedHint]:
        return [hint for hint in self.lessons.tasks.hints if hint.level <= run.current.hints]

    def _hint_label(self, hint: OfferedHint, run: LessonRun) -> QLabel:
        if hint.is_markdown:
            return self._prose(hint.text, run)
        return text_label(hint.text, scale=READING_SCALE)

    def _paragraph(self, block: Prose, at: int, run: LessonRun) -> Iterator[QWidget]:
        """Yield a paragraph. If it describes another cluster than the displayed one, a caption says so."""
        label, captions = self._prose(block.text, run), run.prose_captions
        if at in captions:
            label.setProperty("tone", "muted")
            if captions[at] != captions.get(at - 1):
                yield text_label(f"{captions[at]}:", tone="muted", bold=True)
        yield label

    def _cards(self, block: Block, at: int, run: LessonRun) -> Iterator[QWidget]:
        """Yield the widgets for the block with the index ``at``. Most blocks have one widget or none."""
        match block:
            case Prose():
                yield from self._paragraph(block, at, run)
            case Bugfix():
                yield cards.CodeComparison(block, self._theme)
            case WritingTask():
                yield cards.WritingCard(block, self._theme, self.lessons)
            case RunComparison() if run.current.compared_runs is not None:
                text = text_label("raftviz has repeated your actions without the bug.")
                button = push_button("Compare both runs", self.lessons.steps.compare_runs)
                button.setObjectName("compare-runs")
                yield cards.StepCard("Compare", text, button)
            case Question() if own := decide_card(
                at, run, self.lessons, self._session, self._theme
            ):
                yield own
            case Question():
                card = PredictCard(
                    run.current.posed.get(at, block), at, run, self.lessons, self._theme
                )
                if card.pointer is not None:
                    card.pointer.use_stage(self._session)
                yield card
                answer = run.current.answers[at] if card.is_finished else None
                if answer and (beliefs := self.lessons.beliefs.implied_by(answer)):
                    yield cards.BeliefCard(beliefs, self.lessons)

    def _at_the_end(self, run: LessonRun) -> list[QWidget]:
        """Return the last card of a step: the rules or result of a challenge, or a summary."""
        if run.lesson.rules is not None:
            best = self.lessons.progress.store.standing(run.lesson.ids).best
            if run.is_finished:
                return [cards.MetCard(run, best, self.lessons)]
            return [cards.RulesCard(run.lesson.rules)]
        item = self.lessons.homework_item
        is_lesson = item.is_whole_lesson if item else self.lessons.source is not None
        has_recap = run.is_finished and is_lesson and not self.lessons.series
        return [self._recap(run)] if has_recap else []

    def _recap(self, run: LessonRun) -> QWidget:
        """Return a card with the result of a test, or with the topics and the mistakes of a lesson."""
        answers = self.lessons.progress.answers(run)
        if answers and (result := result_of_test(run.lesson, answers)):
            return cards.StepCard("Your result", self._prose(result, run))
        return RecapCard(run, self.lessons, lambda text: self._prose(text, run))

    def _prose(self, text: str, run: LessonRun, scale: float = READING_SCALE) -> QLabel:
        label = cards.linked_label(self.lessons, scale=scale)
        set_html(label, rich_text(text, self._theme, run.lesson.pictures))
        has_links = "href=" in label.text()
        label.setProperty("links", has_links)
        label.setFocusPolicy(Qt.FocusPolicy.TabFocus if has_links else Qt.FocusPolicy.ClickFocus)
        return label
