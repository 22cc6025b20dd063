"""The timeline of a study's run, below the run that was kept for comparison."""

from PySide6.QtCore import QEvent, QSize, Qt, Signal
from PySide6.QtGui import QColor, QKeyEvent, QMouseEvent, QPainter, QPaintEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from raftviz.tools.experiments.studies import SliderStudy
from raftviz.tools.experiments.sweep import StudyResult
from raftviz.ui.base.qt.menu_keys import keep_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.buttons import small_button
from raftviz.ui.base.widgets.labels import ElidedLabel, text_label
from raftviz.ui.base.widgets.layouts import add_items, column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import set_plain
from raftviz.ui.stage.timeline.fixed_timeline import FixedTimeline
from raftviz.ui.tools.experiments.study_controller import StudyController

_ENTER = (Qt.Key.Key_Return, Qt.Key.Key_Enter)

_LOWEST, _HIGHEST = 0.62, 2.2
"""The limits of a timeline's height, as factors of its comfortable height."""


class StudyTimeline(QWidget):
    """The timeline of one run."""

    open_wanted = Signal(object, object)
    """Emitted with the ``StudyResult`` and the time in µs that the user has clicked."""

    def __init__(self, name: str) -> None:
        super().__init__()
        self.theme = LIGHT
        self.result: StudyResult | None = None
        self.end_us = 0
        self._timeline: FixedTimeline | None = None
        self.setAccessibleName(name)
        self.setAccessibleDescription("Press Enter to watch this run.")
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Maximum)

    def show_run(self, result: StudyResult, end_us: int) -> None:
        """Show a run on an axis that ends at ``end_us``."""
        if (result, end_us) == (self.result, self.end_us):
            return
        self.result, self.end_us, study = result, end_us, result.study
        self._timeline = FixedTimeline(
            result.history,
            result.branch,
            study.start_us,
            end_us,
            timers=study.shows_timers,
            only_elections=study.is_about_elections,
            head_us=result.end_us,
        )
        self.updateGeometry()
        self.update()

    @property
    def _style(self) -> Style:
        return Style.of(self.theme, self.font())

    def _size(self, factor: float) -> QSize:
        return QSize(
            200, round(factor * self._timeline.height(self._style)) if self._timeline else 0
        )

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        return self._size(_HIGHEST)

    @guarded(default=QSize())
    def minimumSizeHint(self) -> QSize:
        return self._size(_LOWEST)

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            if self.hasFocus():
                painter.setPen(QColor(self.theme.accent))
                painter.drawRoundedRect(self.rect().adjusted(1, 1, -1, -1), 6, 6)
            if self._timeline is not None:
                self._timeline.paint(painter, self._style, self.width(), self.height())

    def _open_at(self, x: float) -> None:
        if self._timeline is not None:
            self.open_wanted.emit(self.result, self._timeline.time_at(x, self._style, self.width()))

    @guarded
    def mousePressEvent(self, event: QMouseEvent) -> None:
        if event.button() is Qt.MouseButton.LeftButton:
            self._open_at(event.position().x())

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in _ENTER:
            self._open_at(0)
        else:
            super().keyPressEvent(event)

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Keep Enter from the window's shortcuts."""
        return keep_keys(event, _ENTER) or super().event(event)


class StudyView(QWidget):
    """The timelines of the kept run and the current run on one scale, and the curve if the study has one.

    If ``places_curve`` is False, the caller must put the curve and its caption into a layout.
    """

    open_wanted = Signal(object, object)
    """Emitted with a ``StudyResult`` and the time in µs at which the user wants to watch this run."""

    def __init__(self, controller: StudyController, *, places_curve: bool = True) -> None:
        super().__init__()
        self._controller, study = controller, controller.study
        self._end_us = study.end_us
        self.kept = StudyTimeline("Timeline of the run you kept")
        self.timeline = StudyTimeline("Timeline of the current run")
        self.kept_title, self._title = text_label(tone="muted"), ElidedLabel()
        self._title.setTextFormat(Qt.TextFormat.PlainText)
        self._title.setProperty("tone", "strong")
        tip = "Keep this run visible while you try other settings."
        self.keep_button = small_button("keep-run", "Keep for comparison", controller.keep, tip)
        tip = "Remove the run you kept for comparison."
        self.remove_button = small_button("remove-run", "Remove", controller.remove_kept, tip)
        column = column_layout(
            self,
            row_layout(None, (self.kept_title, 1), self.remove_button),
            (self.kept, 100),
            row_layout(None, (self._title, 1), self.keep_button),
            (self.timeline, 100),
            margins=0,
            spacing=4,
        )
        self.curve = None
        if study.seeds and study.sliders:
            from raftviz.ui.tools.experiments.study_curve import StudyCurve  # noqa: PLC0415 - pyqtgraph loads slowly

            self.curve = StudyCurve(controller)
            if places_curve:
                add_items(column, (self.curve, 50), self.curve.caption)
        column.addStretch(0)
        for timeline in (self.kept, self.timeline):
            timeline.open_wanted.connect(self.open_wanted)
        controller.changed.connect(self._show_runs)
        self._show_runs()

    def set_theme(self, theme: Theme) -> None:
        """Draw in the colors of ``theme``."""
        self.kept.theme = self.timeline.theme = theme
        if self.curve is not None:
            self.curve.set_theme(theme)
        self.update()

    def _show_runs(self) -> None:
        study, result, kept = self._controller.study, self._controller.result, self._controller.kept
        # If the study names no end, the scale only grows, so that a faster run looks shorter.
        self._end_us = max(self._end_us, result.end_us, kept.end_us if kept else 0)
        self.timeline.show_run(result, self._end_us)
        self._title.show_text(f"Now: {result.headline}" if kept else "")
        if kept is not None:
            self.kept.show_run(kept, self._end_us)
            results = ". ".join(filter(None, (kept.headline, kept.second_line.rstrip("."))))
            set_plain(self.kept_title, f"Kept ({study.positions_text(kept.positions)}): {results}.")
        for widget in (self.kept, self.kept_title, self.remove_button):
            widget.setVisible(kept is not None)


def timeline_key(study: SliderStudy) -> str:
    """Return the sentences that explain the symbols in the timeline of a study."""
    sells_seats = study.scenario.settings.options.machine == "seats"
    results = "tickets" if sells_seats else "responses to clients"
    dots = f", and green dots are {results}" if study.has_clients else ""
    key = f"Slanted lines are messages{dots}."
    if study.is_about_elections:
        key += " Most heartbeats, rejections, and retries aren't shown."
    if study.scenario.settings.options.reads == "lease":
        key += " Crosses are lost messages. The pale green bar above a leader is its lease."
    bars = (
        "Gray bars are timers running while no heartbeat arrives, and black dots are timeouts. Striped bars "
        "are candidates, and colored bars are leaders."
    )
    return f"{key} {bars}" if study.shows_timers else key
