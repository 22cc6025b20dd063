"""Paints one plot: its title, its axes, its lines, and the names of servers that leave the other lines."""

from itertools import groupby
from math import isnan

import numpy as np
from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import QFontMetrics, QPainter

from raftviz.core.session.int_columns import Floats
from raftviz.core.sim.time_display import TimeDisplay
from raftviz.raft.addresses import Naming
from raftviz.ui.base.theme.chart_style import LEFT, RIGHT, clipped, colored, pen, write
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.base.theme.time_axis import TimeScale
from raftviz.ui.panels.plots.axis_labels import time_labels, value_labels
from raftviz.ui.panels.plots.data_series import FAR_BELOW, Plot, outliers

_MAX_DOTS = 500
"""Up to this number of points, lines are thick and the latency plot shows dots."""

_FAR_PX = 10_000
"""Qt can't paint points that are arbitrarily far away."""


class PlotCell:
    """One plot, with the part of it that is visible. All times are in ms."""

    def __init__(self, plot: Plot) -> None:
        self.plot = plot
        self.data: dict[int, tuple[Floats, Floats]] = {}
        """The points of each server's line. A line for the whole cluster has the key 0."""
        self.origin = 0
        """The number that was subtracted from all plotted values."""
        self.selected = 0
        self.span_ms, self._heights = (0.0, 1.0), (0.0, 1.0)
        self._shift = 0.0
        self._area = self.box = QRectF(0, 0, 1, 1)
        """``box`` is the area between the axes."""

    def place(self, area: QRectF, metrics: QFontMetrics) -> None:
        """Use this area, which includes the title and the axes."""
        self._area, line = area, metrics.height()
        self.box = area.adjusted(metrics.horizontalAdvance("00000") + 14, line + 10, -12, -line - 8)
        self.box.setSize(self.box.size().expandedTo(QRectF(0, 0, 1, 1).size()))

    def look(self, first_ms: float, last_ms: float) -> None:
        """Show a range of times. Adapt the vertical axis to the values in this range."""
        self.span_ms = first_ms, max(last_ms, first_ms + 0.001)
        low, high = np.inf, -np.inf
        for server in self.data:
            seen = self._visible(server)[1]
            seen = seen[seen > FAR_BELOW]  # this also leaves out gaps
            if len(seen):
                low, high = min(low, float(seen.min())), max(high, float(seen.max()))
        if not np.isfinite(low):
            low, high = 0.0, 1.0
        if not self.plot.measure:
            low, high = 0.0, max(high, 1.0)
        room = max(high - low, 1.0) * 0.12
        # Lines with equal values would hide each other, so shift them by a fraction of one step.
        self._shift = min(room / 8, min(room, 0.4) / max(len(self.data), 1))
        self._heights = low - room, high + room

    def _visible(self, server: int) -> tuple[Floats, Floats]:
        """Return the points of a line in the visible time, and the next point on each side."""
        x, y = self.data[server]
        first, last = np.searchsorted(x, self.span_ms)
        part = slice(max(0, int(first) - 1), int(last) + 1)
        return x[part], y[part]

    @property
    def scale(self) -> TimeScale:
        """The visible time, from the left edge of ``box``."""
        (first, last), width = self.span_ms, self.box.width()
        return TimeScale(first * 1_000, (last - first) * 1_000 / width, width)

    def x(self, time_us: float) -> float:
        """Return the position of a time."""
        return self.box.left() + self.scale.x(time_us)

    def _y(self, value: float) -> float:
        return float(np.interp(value, self._heights, (self.box.bottom(), self.box.top())))

    def color(self, server: int, theme: Theme) -> str:
        """Return the color of a line. Colors mean terms, so only the selected server's line isn't gray."""
        if server and self.selected in self.data:
            is_selected = server == self.selected
            return theme.accent if is_selected else blend(theme.muted, theme.surface, 0.5)
        return theme.muted if server else theme.text

    def paint(self, painter: QPainter, theme: Theme, times: TimeDisplay, naming: Naming) -> None:
        """Paint the plot in the painter's font."""
        font, title = painter.font(), QRectF(self._area).adjusted(10, 2, 0, 0)
        title.setBottom(self.box.top())
        text = self.plot.title if self.data else f"{self.plot.title}: not recorded"
        write(painter, title, text, changed_font(font, bold=True), theme.text, LEFT)
        painter.setFont(font)
        self._paint_axes(painter, theme, times)
        with clipped(painter, self.box):
            places = sorted(enumerate(self.data), key=lambda line: line[1] == self.selected)
            for place, server in places:
                shift = ((len(self.data) - 1) / 2 - place) * self._shift
                self._paint_line(painter, server, shift, self.color(server, theme))
        if len(self.data) > 1 and self._area.height() >= 8 * painter.fontMetrics().height():
            self._name_outliers(colored(painter, theme.text), naming)

    def _paint_axes(self, painter: QPainter, theme: Theme, times: TimeDisplay) -> None:
        box, font, metrics = self.box, painter.font(), painter.fontMetrics()
        left, bottom, line = round(box.left()) - 1, round(box.bottom()), metrics.height()
        colored(painter, theme.link).drawLine(left, round(box.top()), left, bottom)
        painter.drawLine(left, bottom, round(box.right()), bottom)
        labels = value_labels(
            *self._heights, box.height(), whole=self.plot.whole, origin=self.origin
        )
        for value, label in labels.items():
            y = round(self._y(value))
            colored(painter, theme.link).drawLine(left - 3, y, left, y)
            write(painter, QRectF(0, y - line / 2, left - 5, line), label, font, theme.muted, RIGHT)
        for time_us, label in time_labels(
            self.scale, metrics.horizontalAdvance("0"), times
        ).items():
            x = round(self.x(time_us))
            colored(painter, theme.link).drawLine(x, bottom, x, bottom + 3)
            write(painter, QRectF(x - 200, bottom + 5, 400, line), label, font, theme.muted)

    def _paint_line(self, painter: QPainter, server: int, shift: float, color: str) -> None:
        (low, high), box, scale = self._heights, self.box, self.scale
        times_ms, values = self._visible(server)
        x = box.left() + (times_ms * 1_000 - scale.start_us) / scale.us_per_px
        y = box.bottom() - (values + shift - low) / (high - low) * box.height()
        x, y = x.clip(-_FAR_PX, _FAR_PX), y.clip(-_FAR_PX, _FAR_PX)
        is_long = len(self.data[server][0]) > _MAX_DOTS
        if len(x) > _MAX_DOTS:
            x, y = thinned(x, y)
        points = zip(x.tolist(), y.tolist(), strict=True)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing, on=not server and not is_long)
        if self.plot.id == "latency" and not is_long:
            colored(painter, None, color)
            for point in points:
                painter.drawEllipse(QPointF(*point), 2.5, 2.5)
            return
        line = pen(color, 1 if is_long else 2)
        line.setJoinStyle(Qt.PenJoinStyle.MiterJoin if server else Qt.PenJoinStyle.BevelJoin)
        colored(painter, line)
        for is_gap, piece in groupby(points, lambda point: isnan(point[1])):
            if not is_gap:
                painter.drawPolyline([QPointF(*point) for point in piece])

    def _name_outliers(self, painter: QPainter, naming: Naming) -> None:
        (first, last), (low, high), metrics = self.span_ms, self._heights, painter.fontMetrics()
        for (x, y, is_ahead), servers in outliers(self.data, self.span_ms, high - low).items():
            # Lines rise, so there is room to the upper left of a high line, and below a low line.
            part, text = (x - first) / (last - first), naming.names(servers)
            is_above = is_ahead or y < low + (high - low) / 6
            across, down = (min(1, 2.5 * part), 0.85) if is_above else (part, 0.1)
            width, height = metrics.horizontalAdvance(text) + 8, metrics.height() + 8
            corner = self.x(x * 1_000) - across * width, self._y(y) - down * height
            painter.drawText(QRectF(*corner, width, height), Qt.AlignmentFlag.AlignCenter, text)


def thinned(x: Floats, y: Floats) -> tuple[Floats, Floats]:
    """Return a line in pixels with only the first, lowest, highest and last point of each pixel column."""
    columns, y = x.round(), y.round()
    firsts = np.flatnonzero(np.diff(columns, prepend=-np.inf))
    lasts = np.append(firsts[1:], len(y)) - 1
    corners = y[firsts], np.fmax.reduceat(y, firsts), np.fmin.reduceat(y, firsts), y[lasts]
    x, y = columns[firsts].repeat(len(corners)), np.column_stack(corners).ravel()
    is_new = (np.diff(x, prepend=-np.inf) != 0) | (np.diff(y, prepend=-np.inf) != 0)
    return x[is_new], y[is_new]
