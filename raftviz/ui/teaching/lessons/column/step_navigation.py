"""The buttons below a step, and the row of bars with which the student goes to another step."""

from collections.abc import Callable, Mapping

from PySide6.QtCore import QEvent, QPointF, QRectF, QSize, Qt
from PySide6.QtGui import (
    QAction,
    QColor,
    QKeyEvent,
    QMouseEvent,
    QPainter,
    QPaintEvent,
    QResizeEvent,
)
from PySide6.QtWidgets import QGridLayout, QProgressBar, QPushButton, QWidget

from raftviz.teaching.lessons.model.blocks import MeasurementTask
from raftviz.teaching.lessons.progress.course import CourseItem, LastChapter
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.task_result import only_plays
from raftviz.ui.base.qt.hover import show_tooltip
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.reader_events import set_description
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.buttons import (
    BUTTON_PADDING_PX,
    link_button,
    mark_command,
    push_button,
)
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.base.widgets.plain_text import literal

ALL_LESSONS = "All lessons"
"""The text of the last button after the last lesson."""

_SPACING = 8
_SHORTEST_TITLE = 14
"""The button for the next lesson shows at least this number of characters of the lesson's title."""


class StepButtons(QWidget):
    """The buttons at the bottom of the lesson. In a narrow panel, they use two rows.

    “Back” and “Next” are always in the last row, so they stay at the same place.
    """

    def __init__(
        self, actions: Mapping[str, QAction], go_on: Callable[[], None], undo: Callable[[], None]
    ) -> None:
        """Create the buttons. ``actions`` has the window's commands by id, and *Next* calls ``go_on``."""
        super().__init__()

        def link(text: str, command: str) -> QPushButton:
            action = actions[command]
            return link_button(text, action.trigger, tip=action.statusTip())

        self.back = push_button("Back", actions["lesson-back"].trigger)
        self.undo = link_button("Undo", undo, tip="Undo your last action.")
        self.hint = link("Hint", "lesson-hint")
        self.show_me = link("Show me", "lesson-show")
        self.restart = link("Restart step", "lesson-reset")
        self.later = link_button("Answer later", go_on)
        self.on = push_button("Next", go_on)
        self.on.setProperty("primary", "true")
        mark_command(self.back, "lesson-back")
        mark_command(self.hint, "lesson-hint")
        mark_command(self.on, "lesson-next")
        self.on.setObjectName("go-on")
        self._on_text = "Next"
        self._help = QWidget()
        links = self.undo, self.restart, self.hint, self.show_me, self.later
        row_layout(self._help, *links, margins=0, spacing=2)
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 4, 8, 0)
        self._grid.setSpacing(_SPACING)
        self._grid.setColumnStretch(1, 1)
        self._grid.addWidget(self.back, 1, 0)
        self._grid.addWidget(self.on, 1, 2)
        self._place_help(is_narrow=False)

    def show_step(
        self,
        run: LessonRun,
        following: CourseItem | None,
        *,
        has_hint: bool,
        ends_homework: bool = False,
        play: str = "",
        series: str = "",
        follows_page: bool = False,
        can_put_off: bool = False,
        can_finish: bool = False,
        is_closing: bool = False,
        next_part: str = "",
    ) -> None:
        """Show the buttons that the current step needs, such as “Hint” if the step has hints.

        If the step only needs time, the main button controls the playback, and ``play`` is its text.
        In a series of lessons, a question has only the main button, and ``series`` is its text.
        In homework with a page, only tasks have help, because the page has none for questions.
        """
        step = run.current
        self.back.setEnabled(run.number > 0 or is_closing)
        self._help.setHidden(is_closing)
        self.back.setHidden(bool(series) or run.lesson.is_challenge)
        self.on.setEnabled(step.is_done or bool(play))
        has_moves = run.session.is_on_whiteboard and bool(step.step.tasks) and not series
        has_help = bool(step.current_tasks) or not follows_page
        self.hint.setVisible(has_help and (bool(step.step.hints) or has_moves))
        self.hint.setEnabled(has_hint)
        works = bool(step.step.tasks or step.step.fix or (step.step.predictions and not series))
        # A case stays open after its first accusation, so the student needs a way on. A fix has no points.
        hides_solution = follows_page and not ((step.case and step.wrong_tries) or step.step.fix)
        self.show_me.setVisible(works and not (run.lesson.is_test or hides_solution))
        self.restart.setVisible(works and has_help)
        self.restart.setText("Start over" if run.lesson.is_challenge or series else "Restart step")
        self.undo.setVisible(
            any(
                not (isinstance(task, MeasurementTask) or only_plays(step, task))
                for task in step.step.tasks
            )
        )
        if run.lesson.is_challenge and step.is_done:
            self.hint.hide()
        self.later.setVisible(can_put_off and step.question is not None)
        self._on_text = f"Start {next_part}" if next_part else "Next"
        if play or series:
            self._on_text = play or series
        elif can_finish:
            self._on_text = "Finish"
        elif ends_homework:
            self._on_text = "Back to homework"
        elif run.is_finished and not can_put_off:
            self._on_text = _text_for(following)
        self._arrange()
        # Take the new height at once. Otherwise, “Next” jumps until Qt has updated the panel.
        self._grid.activate()
        if (panel := self.parentWidget()) and (layout := panel.layout()):
            layout.activate()

    @guarded(default=QSize())
    def minimumSizeHint(self) -> QSize:
        """Return the minimum size, with the buttons in two rows."""
        on = self.fontMetrics().averageCharWidth() * _SHORTEST_TITLE + BUTTON_PADDING_PX
        width = max(self._help.sizeHint().width(), self.back.sizeHint().width() + _SPACING + on)
        return QSize(width + 8, super().minimumSizeHint().height())

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Arrange the buttons for the new width."""
        super().resizeEvent(event)
        self._arrange()

    def _arrange(self) -> None:
        metrics = self.on.fontMetrics()
        back = 0 if self.back.isHidden() else self.back.sizeHint().width()
        room = self.contentsRect().width() - back - _SPACING - 8
        on = metrics.horizontalAdvance(self._on_text) + BUTTON_PADDING_PX
        # The empty column between “Back” and “Next” has a spacing on each side.
        text_room = max(0, room - _SPACING - BUTTON_PADDING_PX)
        text = metrics.elidedText(self._on_text, Qt.TextElideMode.ElideRight, text_room)
        self.on.setText(literal(text))
        self.on.setAccessibleName(self._on_text)
        is_narrow = on + _SPACING + self._help.sizeHint().width() > room
        self._grid.removeWidget(self._help)
        self._place_help(is_narrow=is_narrow)

    def _place_help(self, *, is_narrow: bool) -> None:
        place = (0, 0, 1, 3) if is_narrow else (1, 1, 1, 1)
        # Centered links would move whenever the main button changes its text, or a link appears.
        self._grid.addWidget(self._help, *place, Qt.AlignmentFlag.AlignLeft)


def _text_for(following: CourseItem | None) -> str:
    if following is None:
        return ALL_LESSONS
    if isinstance(following, LastChapter):
        return f"Next: {following.title}"
    return "Next challenge ›" if following.is_challenge else f"Next lesson: {following.title}"


def series_bar() -> QProgressBar:
    """Return the bar that replaces the steps in a series of lessons."""
    bar = QProgressBar(textVisible=False)
    bar.setObjectName("series")
    bar.setAccessibleName("Practice progress")
    return bar


_HEIGHT = 6


class StepIndicator(QWidget):
    """A row with a bar for each step of a lesson, or of its current part. A click on a bar opens the step."""

    def __init__(self, go: Callable[[int], object]) -> None:
        super().__init__()
        self._go = go
        self._theme: Theme = LIGHT
        self._titles: list[str] = []
        self._at, self._part = 0, range(0)
        self._done: set[int] = set()
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.setAccessibleName("Lesson steps")
        self.setFixedHeight(18)

    @guarded(default=QSize(200, 18))
    def sizeHint(self) -> QSize:
        """Return the preferred size. The row fills the available width."""
        return QSize(200, 18)

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of ``theme``."""
        self._theme = theme
        self.update()

    def show_steps(self, titles: list[str], at: int, done: set[int], part: range) -> None:
        """Show the steps of a lesson.

        ``at`` is the number of the current step. ``done`` contains the numbers of the finished steps.
        """
        self._titles, self._at, self._done, self._part = titles, at, done, part
        set_description(self, f"Step {at - part.start + 1} of {len(part)}: {titles[at]}")
        self.update()

    def _box(self, number: int) -> QRectF:
        pitch = self.width() / max(1, len(self._part))
        return QRectF(
            self._part.index(number) * pitch, (self.height() - _HEIGHT) / 2, pitch - 6, _HEIGHT
        )

    def step_at(self, where: QPointF) -> int | None:
        """Return the number of the step whose bar is at this position. If there is no bar, return None."""
        number = self._part.start + int(where.x() / (self.width() / max(1, len(self._part))))
        return number if number in self._part else None

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        """Paint a bar for each step. Finished steps are colored. The current step is thicker."""
        theme = self._theme
        with QPainter(self) as p:
            p.setRenderHint(QPainter.RenderHint.Antialiasing)
            p.setPen(Qt.PenStyle.NoPen)
            for number in self._part:
                box = self._box(number)
                if number == self._at:
                    box.adjust(0, -2, 0, 2)
                lit = number in self._done or number == self._at
                p.setBrush(QColor(theme.accent if lit else theme.edge))
                p.drawRoundedRect(box, 3, 3)
            if self.hasFocus():
                p.setBrush(Qt.BrushStyle.NoBrush)
                p.setPen(QColor(theme.accent))
                p.drawRoundedRect(QRectF(self.rect()).adjusted(0.5, 0.5, -0.5, -0.5), 4, 4)

    @guarded
    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Go to the clicked step."""
        number = self.step_at(event.position())
        if number is not None:
            self._go(number)

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """If the user presses Down, open the next step. If the user presses Up, open the previous step."""
        step = {Qt.Key.Key_Down: 1, Qt.Key.Key_Up: -1}.get(Qt.Key(event.key()), 0)
        if step:
            self._go(min(max(0, self._at + step), len(self._titles) - 1))
        else:
            super().keyPressEvent(event)

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """If the mouse pointer is over a step, show the title of this step as a tooltip."""
        return show_tooltip(self, event, self._title_at) or super().event(event)

    def _title_at(self, at: QPointF) -> str:
        number = self.step_at(at)
        return "" if number is None else self._titles[number]
