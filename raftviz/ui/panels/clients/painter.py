"""Paints the chart of the clients' operations: rows, bars, the time axis and the time cursor."""

import attrs
from PySide6.QtCore import QLineF, QPointF, QRectF, Qt
from PySide6.QtGui import QBrush, QColor, QFontMetricsF, QPainter

from raftviz.core.sim.time_display import SINCE_START, TimeDisplay
from raftviz.raft.addresses import Naming
from raftviz.system.plurals import counted, ordinal
from raftviz.ui.base.theme.chart_style import LEFT, RIGHT, Style, clipped, colored, pen, write
from raftviz.ui.base.theme.time_axis import Lanes, Tick, TimeScale, ticks
from raftviz.ui.panels.clients.layout import Crowd, OperationBar, OperationsLayout
from raftviz.ui.panels.clients.model import ChartOperation
from raftviz.ui.panels.clients.words import WAITS_PX, placed_words
from raftviz.ui.stage.timeline.marker_painter import paint_axis, paint_cursor


@attrs.frozen(eq=False)
class Rows:
    """The visible part of the chart.

    ``height`` is the height of the widget, and ``scroll`` is its vertical scroll position.
    """

    style: Style
    scale: TimeScale
    height: float
    scroll: float
    times: TimeDisplay = SINCE_START
    spread: int = 0
    """The number of rows that share the whole height. With 0, the rows are compact."""

    @property
    def lanes(self) -> Lanes:
        """The area between the top of the chart and the time axis."""
        top = 10 * self.style.unit
        return Lanes(1, top, max(self.height - top - self.style.axis, 1.0), 1.0)

    @property
    def ticks(self) -> tuple[Tick, ...]:
        """The labeled times on the axis."""
        return ticks(self.scale, 84 * self.style.unit, self.times)

    @property
    def pitch(self) -> float:
        """The distance between two rows in pixels. In a low chart, the rows are closer together."""
        unit = self.style.unit
        if self.spread:
            return max(19 * unit, self.lanes.height / self.spread)
        return min(max(19 * unit, self.lanes.height / 3), 28 * unit)

    @property
    def is_roomy(self) -> bool:
        """Whether a row has room for a line of text above its bars, and for another below them."""
        return self.pitch >= 60 * self.style.unit

    def y(self, row: int) -> float:
        """Return the vertical center of a row."""
        return self.lanes.top + (row + 0.5) * self.pitch - self.scroll

    def row_at(self, y: float) -> int:
        """Return the number of the row at ``y``.

        If ``y`` is below the last row, the result is higher than the number of the last row.
        """
        return int((y - self.lanes.top + self.scroll) // self.pitch)

    def bar(self, row: int, x0: float, x1: float, least: float) -> QRectF:
        """Return the rectangle of a bar in a row, which is at least ``least`` pixels wide."""
        high = 18 * self.style.unit
        return QRectF(x0, self.y(row) - high / 2, max(x1 - x0, least), high)


def paint_chart(
    painter: QPainter,
    area: QRectF,
    seen: OperationsLayout,
    rows: Rows,
    selected: ChartOperation | None,
    naming: Naming,
    *,
    head_us: int,
    cursor_us: int,
) -> None:
    """Paint the bars of all operations, the clients' names, the time axis and the time cursor.

    The simulated time ends at ``head_us``.
    """
    style, scale, lanes = rows.style, rows.scale, rows.lanes
    with clipped(painter, area.adjusted(style.gutter, 0, 0, 0)):
        painter.translate(style.gutter, 0)
        ahead = max(scale.x(head_us), 0.0)
        if ahead < scale.width:  # The future is not simulated yet.
            future = QRectF(ahead, lanes.top, scale.width - ahead, lanes.height)
            painter.fillRect(future, QColor(style.theme.raised))
        with clipped(painter, QRectF(0, lanes.top - 12, scale.width, lanes.height + 12)):
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(pen(style.theme.grid))
            for row in range(len(seen.clients) + len(seen.load_rows)):
                painter.drawLine(QLineF(0, rows.y(row), scale.width, rows.y(row)))
            if rows.is_roomy:
                _paint_ends(painter, seen, rows)
            for crowd in seen.crowds:
                _paint_crowd(painter, crowd, rows)
            for bar in seen.bars:
                _paint_bar(painter, bar, rows, selected=bar.operation is selected)
            _paint_load(painter, seen, rows)
            _paint_moments(painter, seen, rows)
            _paint_words(painter, seen, rows)
        paint_axis(painter, rows, style, cursor_us)
        paint_cursor(painter, rows, style, cursor_us)
    names = QRectF(0, 0, style.gutter, lanes.bottom)
    with clipped(painter, names):
        painter.fillRect(names, QColor(style.theme.surface))
        high = QFontMetricsF(style.bold).height()
        for row, client in enumerate(seen.clients):
            box = QRectF(0, rows.y(row) - high / 2, style.gutter - 10, high)
            write(painter, box, naming.name(client), style.bold, style.theme.text, RIGHT)
        for row, title in enumerate(seen.load_rows, len(seen.clients)):
            box = QRectF(0, rows.y(row) - high / 2, style.gutter - 6, high)
            write(painter, box, title, style.small, style.theme.text, RIGHT)


def _paint_load(painter: QPainter, seen: OperationsLayout, rows: Rows) -> None:
    """Paint a tick where a write of the load ended, and a band where the ticks would touch."""
    theme = rows.style.theme
    colors = theme.good, theme.text, theme.muted
    for mark in seen.marks:
        box = rows.bar(len(seen.clients) + mark.row, mark.x0 - 0.75, mark.x1 + 0.75, 1.5)
        painter.fillRect(box.adjusted(0, 2, 0, -2), QColor(colors[mark.row]))


def _paint_ends(painter: QPainter, seen: OperationsLayout, rows: Rows) -> None:
    """Paint a line through all rows at each response, to show which of the distant bars overlap."""
    for bar in seen.bars:
        if not bar.waits:
            painter.drawLine(QLineF(bar.x1, rows.lanes.top, bar.x1, rows.lanes.bottom))


def _paint_bar(painter: QPainter, bar: OperationBar, rows: Rows, *, selected: bool) -> None:
    """Paint the bar of an operation.

    If the client has no response yet, the bar is dashed and open on the right.
    """
    theme, unit, box = rows.style.theme, rows.style.unit, rows.bar(bar.row, bar.x0, bar.x1, 3.0)
    if bar.operation.unexplained:
        line, ground = theme.broken, theme.broken_soft
    elif bar.waits:
        line, ground = theme.muted, theme.surface
    else:
        line, ground = theme.muted, theme.grid
    colored(painter, None, ground).drawRoundedRect(box, 4, 4)
    if bar.waits:
        painter.setPen(pen(line, 1.3 * unit, 3.0, 2.0))
        for y in (box.top(), box.bottom()):
            painter.drawLine(QLineF(box.left() + 3, y, box.right() + WAITS_PX, y))
        painter.setPen(pen(line, 1.6 * unit))
        painter.drawLine(QLineF(box.left(), box.top(), box.left(), box.bottom()))
    else:
        colored(painter, pen(line, 1.3 * unit)).drawRoundedRect(box, 4, 4)
    if selected:
        frame = box.adjusted(-2.5, -2.5, 2.5, 2.5)
        colored(painter, pen(theme.text, 2.0 * unit)).drawRoundedRect(frame, 6, 6)
    colored(painter, None, theme.text)
    for x in bar.tries:  # A small arrow above the bar shows that the request was sent again.
        side, y = 5 * unit, box.top() - 1
        corners = ((0, -0.7 * side), (side, 0), (0, 0.7 * side))
        painter.drawPolygon([QPointF(x + dx, y + dy) for dx, dy in corners])
        painter.fillRect(QRectF(x - 0.7, y - 3, 1.4, box.height() + 4), QColor(theme.text))


def _paint_moments(painter: QPainter, seen: OperationsLayout, rows: Rows) -> None:
    """Paint a dot for each moment on the lower edge of its bar, where it covers no text."""
    theme, unit = rows.style.theme, rows.style.unit
    for number, (client, time_us) in enumerate(seen.moments, 1):
        if client not in seen.clients:
            continue
        x = rows.scale.x(time_us)
        center = rows.bar(seen.clients.index(client), x, x, 0.0).bottomLeft()
        colored(painter, pen(theme.surface, unit), theme.text)
        painter.drawEllipse(center, 4.5 * unit, 4.5 * unit)
        if rows.is_roomy:
            box = QRectF(x - 20 * unit, center.y() + 5 * unit, 40 * unit, 16 * unit)
            write(painter, box, ordinal(number), rows.style.bold, theme.text)


def _paint_words(painter: QPainter, seen: OperationsLayout, rows: Rows) -> None:
    style = rows.style
    for bar, text, left in placed_words(
        seen, rows.scale.width, QFontMetricsF(style.small).horizontalAdvance, above=rows.is_roomy
    ):
        color = style.theme.broken if bar.operation.unexplained else style.theme.text
        box = rows.bar(bar.row, left, rows.scale.width, 1.0)
        if rows.is_roomy:
            box.translate(0, -box.height())
        write(painter, box, text, style.small, color, LEFT)


def _paint_crowd(painter: QPainter, crowd: Crowd, rows: Rows) -> None:
    style, theme, box = rows.style, rows.style.theme, rows.bar(crowd.row, crowd.x0, crowd.x1, 4.0)
    dots = QBrush(QColor(theme.muted), Qt.BrushStyle.Dense6Pattern)
    for fill in (QBrush(QColor(theme.grid)), dots):
        colored(painter, pen(theme.muted, 1.0), fill).drawRoundedRect(box, 4, 4)
    text = f"{counted(crowd.count, 'operation')} · zoom in to see each one"
    width = QFontMetricsF(style.small).horizontalAdvance(text) + 12
    if width < box.width():
        label = QRectF(0, 0, width, box.height() - 2)
        label.moveCenter(QPointF(max(box.left(), 0) + width / 2 + 6, box.center().y()))
        painter.fillRect(label, QColor(theme.grid))
        write(painter, label, text, style.small, theme.text)
