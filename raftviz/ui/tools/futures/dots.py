"""One dot for each run of a row, and the axis that all rows share."""

from collections.abc import Sequence
from math import log

import attrs
from PySide6.QtCore import QEvent, QLineF, QPointF, QRectF, QSize, Qt, Signal
from PySide6.QtGui import QColor, QKeyEvent, QMouseEvent, QPainter, QPaintEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from raftviz.core.sim.units import ms_words
from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.qt.hover import show_clickable, show_tooltip
from raftviz.ui.base.qt.menu_keys import keep_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.chart_style import colored, pen, write
from raftviz.ui.base.theme.fonts import word_scale
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.theme.time_axis import tick_step_us

_RADIUS, _MARGIN, _REACH, _LEAST_WIDTH = 3.0, 8.0, 8.0, 200
"""In pixels at the normal text size: a dot's radius, the room at the ends, a click's reach, and the least width."""

_SCATTER_X, _SCATTER_Y = 0.7548776662, 0.5698402910
"""Multiples of these two numbers fill a rectangle evenly, so few dots cover each other."""

_Key = Qt.Key
_OPENING_KEYS = (_Key.Key_Return, _Key.Key_Enter, _Key.Key_Space)
_KEYS = (_Key.Key_Left, _Key.Key_Right, _Key.Key_Home, _Key.Key_End, *_OPENING_KEYS)


@attrs.frozen
class RunDot:
    """The run with this number. ``time_us`` is its place on the axis, or None if it never recovered."""

    number: int
    time_us: float | None
    words: str


@attrs.frozen
class DotAxis:
    """The times that the rows span. With a ``shortest_us`` above 0, the scale is logarithmic.

    ``never`` names the place of the runs that have no time.
    """

    title: str = ""
    never: str = ""
    longest_us: float = 1.0
    shortest_us: float = 0.0

    def share(self, time_us: float) -> float:
        """Return the place of a time, from 0 to 1."""
        if not self.shortest_us:
            return time_us / self.longest_us
        return log(max(1.0, time_us / self.shortest_us), self.longest_us / self.shortest_us)

    def ticks(self, most: float) -> list[int]:
        """Return round times for the labels. On an even scale, there are at most about ``most``."""
        if self.shortest_us:
            powers = (10**power for power in range(3, 9))
            return [time_us for time_us in powers if self.shortest_us <= time_us <= self.longest_us]
        step_us = max(1_000, tick_step_us(self.longest_us / max(1.0, most), 1))
        return list(range(0, int(self.longest_us) + 1, step_us))


class _AxisPart(QWidget):
    """A cell in the column of the dots: the axis, and beside it a place for runs that never recovered."""

    def __init__(self) -> None:
        super().__init__()
        self.theme, self.axis = LIGHT, DotAxis()
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Preferred)

    @guarded(default=QSize())
    def minimumSizeHint(self) -> QSize:
        return self.sizeHint()

    @property
    def _never(self) -> QRectF:
        width = self.fontMetrics().size(0, self.axis.never).width() + 4
        return QRectF(self.width() - width, 0, width, self.height())

    @property
    def _track(self) -> QRectF:
        return QRectF(0, 0, self._never.left() - _MARGIN * word_scale(), self.height())

    def _x(self, time_us: float, track: QRectF) -> float:
        margin = _MARGIN * word_scale()
        return margin + self.axis.share(time_us) * (track.width() - 2 * margin)

    def _ticks(self) -> list[int]:
        label = self.fontMetrics().horizontalAdvance(f"{ms_words(self.axis.longest_us)}00")
        return self.axis.ticks(self._track.width() / label)


class AxisHeading(_AxisPart):
    """Names the column of the dots, and labels its axis."""

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        metrics = self.fontMetrics()
        width = (
            metrics.horizontalAdvance(self.axis.title)
            + metrics.size(0, self.axis.never).width()
            + 2 * _MARGIN
        )
        return QSize(round(max(width, _LEAST_WIDTH * word_scale())), 2 * metrics.height())

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002 - Qt's signature
        track, metrics, color = self._track, self.fontMetrics(), self.theme.muted
        line, flags = metrics.height(), Qt.AlignmentFlag
        with QPainter(self) as painter:
            above = track.adjusted(0, 0, 0, -line)
            write(painter, above, self.axis.title, self.font(), color, flags.AlignBottom)
            write(
                painter,
                self._never,
                self.axis.never,
                self.font(),
                color,
                flags.AlignBottom | flags.AlignHCenter,
            )
            free = 0.0
            for time_us in self._ticks():
                words = ms_words(time_us) if time_us else "0"
                width = metrics.horizontalAdvance(words) + 2
                left = min(max(0, self._x(time_us, track) - width / 2), track.right() - width)
                if left >= free:
                    write(
                        painter,
                        QRectF(left, above.bottom(), width, line),
                        words,
                        self.font(),
                        color,
                    )
                    free = left + width + 4


class DotStrip(_AxisPart):
    """The dots of one row. A click opens a run, and so do the arrow keys and Enter."""

    run_picked = Signal(int)
    """Emitted with the number of the run that the user wants to see."""

    def __init__(self) -> None:
        super().__init__()
        self.dots: Sequence[RunDot] = ()
        """The runs from left to right."""
        self.opened: int | None = None
        """The number of the run that the window shows."""
        self._focused: int | None = None
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setMouseTracking(True)
        self.setAccessibleDescription("Press Left or Right to choose a run, and Enter to open it.")

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        return QSize(round(_LEAST_WIDTH * word_scale()), round(1.5 * self.fontMetrics().height()))

    def places(self) -> list[QPointF]:
        """Return the center of each dot."""
        inset, track = (_RADIUS + 2) * word_scale(), self._track
        never = self._never.adjusted(inset, inset, -inset, -inset)
        return [
            QPointF(
                never.left() + never.width() * (dot.number * _SCATTER_X % 1)
                if dot.time_us is None
                else self._x(dot.time_us, track),
                never.top() + never.height() * (dot.number * _SCATTER_Y % 1),
            )
            for dot in self.dots
        ]

    def _dot_at(self, at: QPointF) -> RunDot | None:
        distances = [QLineF(at, place).length() for place in self.places()]
        if not distances or min(distances) > _REACH * word_scale():
            return None
        return self.dots[distances.index(min(distances))]

    @property
    def _focused_index(self) -> int:
        return next((at for at, dot in enumerate(self.dots) if dot.number == self._focused), 0)

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002 - Qt's signature
        theme, radius, track = self.theme, _RADIUS * word_scale(), self._track
        places, fill = self.places(), QColor(theme.accent)
        fill.setAlphaF(0.7)
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            for area in (track, self._never):
                colored(painter, None, theme.grid).drawRoundedRect(area, 4, 4)
            painter.setPen(pen(theme.edge))
            for x in (self._x(time_us, track) for time_us in self._ticks()):
                painter.drawLine(QLineF(x, 0, x, self.height()))
            for dot, place in zip(self.dots, places, strict=True):
                outline = pen(theme.text) if dot.time_us is None else None
                colored(painter, outline, None if outline else fill)
                painter.drawEllipse(place, radius, radius)
            for at, dot in enumerate(self.dots):
                if dot.number == self.opened:
                    colored(painter, pen(theme.surface, 1.5), theme.text)
                    painter.drawEllipse(places[at], radius + 2.5, radius + 2.5)
            if self.hasFocus() and places:
                colored(painter, pen(theme.accent, 2), None)
                painter.drawEllipse(places[self._focused_index], radius + 4, radius + 4)

    @guarded
    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        show_clickable(self, self._dot_at(event.position()) is not None)

    @guarded
    def mousePressEvent(self, event: QMouseEvent) -> None:
        if event.button() is Qt.MouseButton.LeftButton and (dot := self._dot_at(event.position())):
            self._focused = dot.number
            self.run_picked.emit(dot.number)

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        key, at, last = event.key(), self._focused_index, len(self.dots) - 1
        if key not in _KEYS or not self.dots:
            super().keyPressEvent(event)
        elif key in _OPENING_KEYS:
            self.run_picked.emit(self.dots[at].number)
        else:
            wanted = {_Key.Key_Left: at - 1, _Key.Key_Right: at + 1, _Key.Key_Home: 0}
            dot = self.dots[min(max(0, wanted.get(_Key(key), last)), last)]
            self._focused = dot.number
            announce(self, dot.words)
            self.update()

    def _words_at(self, at: QPointF) -> str:
        dot = self._dot_at(at)
        return f"{dot.words} Click to open it." if dot else ""

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        is_handled = keep_keys(event, _KEYS) or show_tooltip(self, event, self._words_at)
        return is_handled or super().event(event)
