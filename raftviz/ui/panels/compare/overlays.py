"""Paints the symbol ≠ on servers, log entries and events that differ between two branches."""

from collections.abc import Iterator, Mapping
from functools import partial

import numpy as np
from PySide6.QtCore import QLineF, QPointF, QRectF, Qt
from PySide6.QtGui import QColor, QFontMetricsF, QPainter, QPaintEvent
from PySide6.QtWidgets import QWidget

from raftviz.core.compare.event_differences import Comparison, Side
from raftviz.core.compare.state_differences import differing_entries
from raftviz.core.session.int_columns import Columns
from raftviz.core.sim.events import Delivered, Lost
from raftviz.core.sim.history import Record
from raftviz.raft.log import Log
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.chart_style import Style, pen
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.theme.time_axis import Lanes, TimeScale
from raftviz.ui.base.widgets.overlay import Overlay
from raftviz.ui.base.widgets.pixmap_cache import PixmapCache
from raftviz.ui.stage.logs.widget import LogsView
from raftviz.ui.stage.ring.widget import ClusterCanvas
from raftviz.ui.stage.timeline.widget import TimelineView

_CORNER = 9.0
"""The distance in pixels by which the ≠ symbol extends beyond the corner of an entry."""

_BADGE = 9.0
"""The maximum radius of the ≠ symbol on a server, in pixels."""


def paint_unequal(painter: QPainter, at: QPointF, size: float, color: QColor) -> None:
    """Paint the symbol ≠, ``size`` pixels wide.

    The symbol is painted with lines, because the character ≠ looks different in each font.
    """
    half = size / 2
    painter.setPen(pen(color, max(1.4, size * 0.19)))
    painter.drawLines(
        [
            QLineF(at.x() - half, at.y() - 0.3 * half, at.x() + half, at.y() - 0.3 * half),
            QLineF(at.x() - half, at.y() + 0.4 * half, at.x() + half, at.y() + 0.4 * half),
            QLineF(at.x() - 0.55 * half, at.y() + half, at.x() + 0.55 * half, at.y() - 0.9 * half),
        ]
    )


def paint_sign(painter: QPainter, at: QPointF, radius: float, theme: Theme, width: float) -> None:
    """Paint the symbol ≠ in a circle. ``width`` is the width of the circle's line."""
    painter.setPen(pen(theme.accent, width))
    painter.setBrush(QColor(theme.surface))
    painter.drawEllipse(at, radius, radius)
    paint_unequal(painter, at, 1.05 * radius, QColor(theme.text))


class MarkOverlay(Overlay):
    """A transparent layer that paints marks on another widget. Clicks go to that widget."""

    def __init__(self, over: QWidget) -> None:
        super().__init__(over)
        self.theme = LIGHT
        self.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self.cover()

    def set_theme(self, theme: Theme) -> None:
        """Paint in the colors of ``theme``."""
        self.theme = theme
        self.update()

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        """Paint all marks."""
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            self.paint(painter)

    def paint(self, painter: QPainter) -> None:
        """Paint the marks. Subclasses implement this."""
        raise NotImplementedError


class ServerMarks(MarkOverlay):
    """Paints the symbol ≠ on each server whose state differs between the two branches."""

    def __init__(self, canvas: ClusterCanvas) -> None:
        super().__init__(canvas)
        self._canvas = canvas
        self._servers: frozenset[int] = frozenset()

    def set_servers(self, servers: frozenset[int]) -> None:
        """Mark these servers. Remove the marks from all other servers."""
        if servers != self._servers:
            self._servers = servers
            self.update()

    def paint(self, painter: QPainter) -> None:
        """Paint a ≠ symbol on each marked server."""
        for middle, radius in self.places():
            paint_sign(painter, middle, radius, self.theme, 1.6)

    def places(self) -> Iterator[tuple[QPointF, float]]:
        """Yield the center and the radius of the ≠ symbol for each marked server."""
        picture = self._canvas.picture
        for sign in picture.servers if picture is not None else ():
            if sign.id in self._servers:
                away = 0.8 * sign.radius
                yield QPointF(sign.x - away, sign.y - away), min(_BADGE, 0.45 * sign.radius)


class EntryMarks(MarkOverlay):
    """Marks each log entry that differs between the branches, or that only one branch contains."""

    def __init__(self, logs: LogsView) -> None:
        super().__init__(logs.viewport())
        self._logs = logs
        self._others: Mapping[int, Log] = {}
        self._kept = PixmapCache()

    def set_theme(self, theme: Theme) -> None:
        """Paint in the colors of ``theme``."""
        self._kept = PixmapCache()
        super().set_theme(theme)

    def set_others(self, others: Mapping[int, Log]) -> None:
        """Set the logs of the other branch, by server id.

        Mark the entries that differ from these logs.
        """
        self._others = others
        self.update()

    def paint(self, painter: QPainter) -> None:
        """Paint a frame and a ≠ symbol for each differing entry."""
        for box, is_here in self.places():
            # Paint the symbol ≠ on the corner of the cell. In the middle of the cell, the symbol
            # would hide the term of the entry.
            room = box.adjusted(-_CORNER, -_CORNER, 0, 0)
            self._kept.paint(painter, room, is_here, partial(self._paint_entry, is_here=is_here))

    def _paint_entry(self, painter: QPainter, room: QRectF, *, is_here: bool) -> None:
        unit = min(self._logs.grid.shape.small / 12, 1.3)
        box = room.adjusted(_CORNER, _CORNER, 0, 0)
        painter.setPen(pen(self.theme.accent, 2.0 * unit, *(() if is_here else (2.0, 2.0))))
        painter.drawRoundedRect(box, 4, 4)
        corner = QPointF(box.left() + 2 * unit, box.top() - unit)
        paint_sign(painter, corner, 5.5 * unit, self.theme, 1.2 * unit)

    def places(self) -> Iterator[tuple[QRectF, bool]]:
        """Yield the box of each log entry that differs, and whether this branch has the entry."""
        if (table := self._logs.table) is None:
            return
        grid = self._logs.grid
        for at in grid.places.visible:
            log, other = table.rows[at].body.log, self._others.get(table.rows[at].server)
            for shown in grid.indexes if other is not None else ():
                box = grid.cell(shown, at)
                if other is not None and box and shown <= max(log.last_index, other.last_index):
                    for index in differing_entries(log, other, shown, shown):
                        yield QRectF(*box), index <= log.last_index


# The marks on the timelines


_OFFSCREEN_PX = 400.0
"""How far left of the visible timeline a label can begin and still be partly visible, in pixels."""

_APART_PX = 18.0
"""The minimum distance in pixels between two marks of a server. Closer marks are merged."""

_BESIDE = 0.34
"""The vertical distance of a mark from its server's line. 1 is the distance between two servers."""


class DifferenceMarks:
    """The events of one branch that differ from the other branch, with their timeline positions.

    Times are in µs. A lane is the row of a server, and lane 0 is for the network.
    """

    def __init__(self, comparison: Comparison, kind: Side) -> None:
        self._comparison = comparison
        self._kind = kind
        self._columns = Columns("time", "lane", "index")
        self._read = 0
        self._taken_back = comparison.taken_back

    def is_of(self, comparison: Comparison) -> bool:
        """Return whether these marks belong to the given comparison."""
        return self._comparison is comparison

    def extend(self) -> None:
        """Add the differences that were found since the last call."""
        comparison = self._comparison
        if comparison.taken_back != self._taken_back:
            self._columns = Columns("time", "lane", "index")
            self._read, self._taken_back = 0, comparison.taken_back
        for index in range(self._read, len(comparison)):
            left, right = comparison.records(index)
            record = left if self._kind is Side.LEFT else right
            if record is not None and index:  # The first difference has its own symbol.
                self._columns.append(record.time_us, _lane(record), index)
        self._read = len(comparison)

    @property
    def divergence_us(self) -> int | None:
        """The time of the first difference in µs, or None if no difference is known."""
        return self._comparison.time_us(0) if self._read else None

    @property
    def has_divergence(self) -> bool:
        """Whether the first event that differs happened in this branch."""
        return bool(self._read and self._comparison[0].kind & self._kind)

    def places(self, scale: TimeScale, lanes: Lanes) -> Iterator[tuple[float, float]]:
        """Yield the visible positions of marks in pixels. Marks that would overlap are merged."""
        times = self._columns.column("time")
        low = int(np.searchsorted(times, scale.start_us))
        high = int(np.searchsorted(times, scale.end_us, side="right"))
        x = (times[low:high] - scale.start_us) / scale.us_per_px
        cells = (x / _APART_PX).astype(np.int64)
        rows = self._columns.column("lane")[low:high]
        _, first = np.unique(rows * (1 << 32) + cells, return_index=True)
        for at in first.tolist():
            yield float(x[at]), _y(lanes, int(rows[at]))

    def __len__(self) -> int:
        return len(self._columns)


def _lane(record: Record) -> int:
    """Return the timeline row of an event. The arrival of a message is in the receiver's row."""
    if record.part > 0:
        return record.part
    event = record.event
    if isinstance(event, Delivered | Lost):
        return max(0, event.flight.target)
    return 0


def _y(lanes: Lanes, lane: int) -> float:
    """Return the vertical position of a mark.

    The mark is below the line of its server. For the last server, the mark is above the line.
    """
    if lane <= 0:
        return lanes.y(0) + _BESIDE * lanes.strip
    return lanes.y(lane) + _BESIDE * lanes.pitch * (-1 if lane == lanes.servers else 1)


class EventMarks:
    """Paints marks on a timeline: at the events that differ between two branches.

    The first difference also has a label.
    """

    def __init__(self, timeline: TimelineView) -> None:
        self._timeline = timeline
        self._marks: DifferenceMarks | None = None
        self._words = ""
        self._style: Style | None = None
        self._kept = PixmapCache()
        timeline.set_marks(self.paint)

    def set_marks(self, marks: DifferenceMarks, words: str) -> None:
        """Set the events to mark, and the label of the first difference."""
        self._marks, self._words = marks, words
        self._timeline.viewport().update()

    def paint(self, painter: QPainter, scale: TimeScale, lanes: Lanes, style: Style) -> None:
        """Paint the marks. The timeline calls this method whenever it is painted."""
        marks, theme = self._marks, style.theme
        if marks is None:
            return
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        if style is not self._style:
            self._style, self._kept = style, PixmapCache()
        side = 11 * style.unit
        for x, y in marks.places(scale, lanes):
            box = QRectF(x - side / 2, y - side / 2, side, side)
            self._kept.paint(painter, box, "sign", partial(_paint_sign, theme=theme))
        x = scale.x(marks.divergence_us) if marks.divergence_us is not None else -1e9
        if -_OFFSCREEN_PX <= x <= scale.width:
            _paint_divergence(painter, x, lanes, style)
            if self._words:
                _paint_words(painter, self._words, x, scale.width, lanes, style)


def _paint_sign(painter: QPainter, box: QRectF, *, theme: Theme) -> None:
    painter.setPen(Qt.PenStyle.NoPen)
    painter.setBrush(QColor(theme.surface))
    painter.drawEllipse(box)
    paint_unequal(painter, box.center(), 0.6 * box.width(), QColor(theme.text))


def _paint_divergence(painter: QPainter, x: float, lanes: Lanes, style: Style) -> None:
    """Paint a double line with a ≠ symbol where the branches diverge."""
    top, bottom = lanes.y(0), lanes.top + lanes.height
    painter.setPen(pen(style.theme.accent, 1.4 * style.unit))
    for side in (-1.8, 1.8):
        painter.drawLine(QLineF(x + side, top, x + side, bottom))
    radius = 7.5 * style.unit
    at = QPointF(x - radius - 4 * style.unit, top)
    paint_sign(painter, at, radius, style.theme, 1.6 * style.unit)


def _paint_words(
    painter: QPainter, words: str, x: float, width: float, lanes: Lanes, style: Style
) -> None:
    metrics = QFontMetricsF(style.bold)
    left = x + 10 * style.unit
    words = metrics.elidedText(words, Qt.TextElideMode.ElideRight, max(40.0, width - left - 6))
    wide, high = metrics.horizontalAdvance(words) + 4, metrics.height()
    box = QRectF(left, lanes.y(0) - high / 2, wide, high)
    painter.setFont(style.bold)
    painter.fillRect(box, QColor(style.theme.surface))
    painter.setPen(QColor(style.theme.text))
    painter.drawText(box, Qt.AlignmentFlag.AlignCenter, words)
