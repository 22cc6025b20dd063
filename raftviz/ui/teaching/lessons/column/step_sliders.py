"""The sliders of a lesson's step: their timeline covers the stage, and their goal is a task."""

from PySide6.QtCore import QEvent, QObject, QRect, Qt, QTimer
from PySide6.QtGui import QColor, QKeyEvent, QPainter, QPaintEvent
from PySide6.QtWidgets import QApplication, QWidget
from shiboken6 import isValid

from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.tools.experiments.studies import SliderStudy
from raftviz.ui.base.qt.key_events import held_modifiers
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.base.widgets.overlay import Overlay
from raftviz.ui.base.widgets.panel import shrinking_area
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.lessons.cards.boxes import TaskCard
from raftviz.ui.teaching.lessons.cards.page_zoom import keep_numbers_with_words
from raftviz.ui.teaching.lessons.column.slide_column import SlideColumn
from raftviz.ui.teaching.lessons.column.step_navigation import StepIndicator
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.tools.experiments.study_controller import StudyController
from raftviz.ui.tools.experiments.study_sliders import StudySliders
from raftviz.ui.tools.experiments.study_view import StudyView, timeline_key

_MOVES: dict[int, int] = {Qt.Key.Key_Left: -1, Qt.Key.Key_Right: 1}
_CHOICES: dict[int, int] = {Qt.Key.Key_Up: 0, Qt.Key.Key_Down: -1}
"""The keys that choose a slider, with its index."""

_KEY_EVENTS = (QEvent.Type.ShortcutOverride, QEvent.Type.KeyPress)

_LESSON_SCALE, _SLIDE_SCALE = 1.25, 1.5
"""How much larger the timeline's texts are in a lesson, and on a slide of 1280×720 pixels."""


class StepSliders(Overlay):
    """Covers the stage while ``run`` is in a step with sliders. ``panel`` shows the text of this step."""

    def __init__(
        self, context: AppContext, run: LessonRun, study: SliderStudy, panel: QWidget
    ) -> None:
        """Create the timeline of ``study``, at the positions at which the student has left the sliders."""
        self._stage = context.get(Stage).parentWidget() or context.get(Stage)
        super().__init__(self._stage)
        self._lessons, self._controller = context.get(LessonController), context.controller
        self._run, self._panel, self._theme = run, panel, LIGHT
        self.controller = StudyController(study, run.current.slider_positions or None, self)
        self.view = view = StudyView(self.controller)
        for timeline in (view.timeline, view.kept):  # Opening their run would close the lesson.
            timeline.setEnabled(False)
            timeline.setAccessibleDescription("")
            timeline.unsetCursor()
        self.key = text_label(timeline_key(study), tone="muted")
        page = QWidget()
        column_layout(page, (view, 1), self.key, margins=8)
        column_layout(self, shrinking_area(page), margins=0)
        self.setAttribute(Qt.WidgetAttribute.WA_NoMousePropagation)
        self.column: StudySliders | None = None
        self._samples: dict[tuple[int, ...], StudyController] = {}
        self._chosen = 0
        """The index of the slider that the arrow keys move."""
        self._focused: QWidget | None = None
        self._after_drag = QTimer(self, singleShot=True, interval=50)
        self._after_drag.timeout.connect(self._check_goal)
        self._after_drag.timeout.connect(self._fold_texts)
        self._folding = run.folding
        self.controller.moved.connect(self._store_positions)
        self.controller.changed.connect(self._join_numbers, Qt.ConnectionType.QueuedConnection)
        self.controller.changed.connect(self._check_goal)
        self.controller.changed.connect(self._mark_task)
        self.controller.moved.connect(self._follow_sentence)
        self._controller.state_changed.connect(self._follow_session)
        application = QApplication.instance()
        assert isinstance(application, QApplication)
        application.focusChanged.connect(self._follow_focus)
        self._follow_focus()

    @property
    def is_current(self) -> bool:
        """Whether the open lesson still shows these sliders."""
        return self._lessons.run is self._run and self._run.current.study is self.controller.study

    def area(self) -> QRect:
        """Return the stage's card without its border."""
        return super().area().adjusted(6, 6, -6, -6)

    def new_column(self) -> QWidget:
        """Return the sliders and their result for another page of the step."""
        self.column = StudySliders(self.controller)
        return self.column

    def sample_column(self, positions: tuple[int, ...]) -> QWidget:
        """Return sliders with the result of other positions, so that a slide can measure them."""
        if positions not in self._samples:
            self._samples[positions] = StudyController(
                self.controller.study, positions or None, self
            )
        return StudySliders(self._samples[positions])

    def follow(self, theme: Theme) -> None:
        """Show the positions that the step's progress has, for example after *Show me* or at a slide's stop."""
        audience, controller, self._theme = self._lessons.audience, self.controller, theme
        scale = _SLIDE_SCALE * audience.slide_zoom if audience.sees_slide else _LESSON_SCALE
        for timeline in (self.view.timeline, self.view.kept):
            timeline.setFont(changed_font(self.font(), scale))
        self.view.set_theme(theme)
        for widget in (self.view.keep_button, self.key):
            widget.setHidden(audience.sees_slide)
        self._folding = self._run.folding
        controller.set_positions(self._run.current.slider_positions or controller.study.start)
        if audience.sees_slide:  # The size of a slide's text depends on the result.
            controller.finish()
        self._follow_session()

    def _follow_session(self) -> None:
        """Uncover the stage while it shows another run, such as the consequence of a wrong answer."""
        is_shown = self.is_current and self._controller.session is self._run.session
        (self.cover if is_shown and not self._run.passages.opened else self.hide)()

    def _join_numbers(self) -> None:
        if self.column and isValid(self.column):
            keep_numbers_with_words(self.column)

    def _mark_task(self) -> None:
        """Tick the task only while the shown result meets its goal. A finished step stays finished."""
        card = self.column.parentWidget() if self.column and isValid(self.column) else None
        if isinstance(card, TaskCard):
            card.mark_last_task(done=self.controller.result.meets_goal)

    def _follow_sentence(self) -> None:
        text = self._lessons.audience.slide_text
        for column in self._panel.findChildren(SlideColumn):
            if text and column.has_sliders:
                column.show_texts(shown=text.holds_at(self.controller.positions))

    def _store_positions(self) -> None:
        if self.is_current:
            self._run.current.slider_positions = self.controller.positions
            self._lessons.audience.sliders_moved.emit()
            self._after_drag.start()

    @guarded
    def _fold_texts(self) -> None:
        """Once the student has released the slider, fold the text about its earlier position."""
        if not self.is_current or self._run.is_slide or self._run.folding == self._folding:
            return
        if QApplication.mouseButtons() & Qt.MouseButton.LeftButton:
            self._after_drag.start()
        else:
            self._lessons.changed.emit()

    @guarded
    def _check_goal(self) -> None:
        run, result = self._run, self.controller.result
        is_met = result.meets_goal and result.positions == self.controller.positions
        if not (is_met and self.is_current and run.current.slider_task) or run.is_slide:
            return
        # A finished task replaces the page, which would take the slider from the student's hand.
        if QApplication.mouseButtons() & Qt.MouseButton.LeftButton:
            self._after_drag.start()
        else:
            self._lessons.steps.accept([run.current.first_open_block], result.positions)

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        with QPainter(self) as painter:
            painter.fillRect(self.rect(), QColor(self._theme.surface))

    # The arrow keys

    @property
    def _handles(self) -> list[QWidget]:
        return [*self.column.sliders] if self.column and isValid(self.column) else []

    def _follow_focus(self) -> None:
        """Watch only the widget with the focus, because a filter for all events would be slow."""
        if self._focused and self._focused is not self._stage and isValid(self._focused):
            self._focused.removeEventFilter(self)
        self._focused = focus = QApplication.focusWidget() or self.window()
        focus.installEventFilter(self)
        if focus in self._handles:
            self._chosen = self._handles.index(focus)

    @property
    def takes_arrows(self) -> bool:
        """Whether the sliders are shown, and no question waits for its answer."""
        return bool(self._handles) and self.isVisible() and not self._run.current.question

    def press(self, key: int) -> bool:
        """Move a slider for Left and Right, and choose it for Up and Down. Return whether anything changes."""
        handles, controller = self._handles, self.controller
        before = self._chosen, controller.positions
        self._chosen = chosen = _CHOICES.get(key, self._chosen) % len(handles)
        handles[chosen].setFocus(Qt.FocusReason.TabFocusReason)
        controller.move(chosen, controller.positions[chosen] + _MOVES.get(key, 0))
        return before != (chosen, controller.positions)

    def _takes_arrows_from(self, widget: QWidget) -> bool:
        # A talk decides whether an arrow pages instead, also while a later slide covers the sliders.
        if self._run.is_slide and self._lessons.audience.is_enlarged:
            return False
        takes_text = widget.inputMethodQuery(Qt.InputMethodQuery.ImCursorPosition) is not None
        if takes_text or widget.window().parent() or isinstance(widget, StepIndicator):
            return False
        if self._run.current.question:  # The arrow keys also choose answers.
            return widget in self._handles
        is_near = self._panel.isAncestorOf(widget) or self._stage.isAncestorOf(widget)
        return is_near or widget is self.window()

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Let Left and Right move a slider, and let Up and Down choose it."""
        if event.type() not in _KEY_EVENTS or not isinstance(event, QKeyEvent):
            return super().eventFilter(watched, event)
        assert isinstance(watched, QWidget)
        key, handles = event.key(), self._handles
        is_arrow = key in _MOVES | _CHOICES and not held_modifiers(event)
        if not (is_arrow and handles and self.isVisible() and self._takes_arrows_from(watched)):
            return False
        if event.type() == QEvent.Type.KeyPress:
            self.press(key)
        event.accept()
        return True
