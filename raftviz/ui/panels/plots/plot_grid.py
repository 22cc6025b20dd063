"""The grid of plots, which have the same time axis."""

import numpy as np
from PySide6.QtCore import QPointF, QRectF, Qt, Signal
from PySide6.QtGui import (
    QColor,
    QKeyEvent,
    QMouseEvent,
    QPainter,
    QPixmap,
    QResizeEvent,
    QWheelEvent,
)
from PySide6.QtWidgets import QWidget

from raftviz.core.reference.panel_titles import panel_title
from raftviz.core.session.int_columns import Floats
from raftviz.core.sim.history import Moment
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.chart_style import colored
from raftviz.ui.base.theme.time_axis import VisibleTimeRange
from raftviz.ui.base.widgets.painted_area import PaintedArea
from raftviz.ui.base.widgets.time_chart import turn_wheel
from raftviz.ui.panels.plots.data_series import (
    PLOTS,
    Measures,
    Plot,
    origin_of,
    stairs,
    whole_us,
    window_for,
    words_at,
)
from raftviz.ui.panels.plots.plot_cell import PlotCell

HINT = (
    "Select a server to highlight its line. A gap in the line means the server was down after a crash.\nClick "
    "to jump to a time. Scroll to zoom. Double-click to show the whole branch."
)

_ZOOMS = {Qt.Key.Key_Plus: 1.6, Qt.Key.Key_Equal: 1.6, Qt.Key.Key_Minus: 1 / 1.6}


class PlotGrid(PaintedArea):
    """The chosen plots, side by side. They show the same time range and mark the current time."""

    LEAST_SIZE = (70, 70)
    PAINTS_BACKGROUND = True

    seek_wanted = Signal("qlonglong")  # type: ignore[arg-type]  # times in µs can exceed 32 bits
    """Emitted when the user wants to go to another time. The argument is this time in µs."""
    return_wanted = Signal(object)
    """Emitted with the ``Moment`` before a double-click, whose first click has changed the time."""

    def __init__(self, buttons: QWidget) -> None:
        """Create the plots. They leave room for ``buttons`` in the lower right corner."""
        super().__init__()
        self._buttons = buttons
        self._measures: Measures | None = None
        self._drawn: tuple[object, ...] = ()
        self._looked: tuple[object, ...] = ()
        self._begins_us = self._head_us = self._now_us = 0
        self._server = 0
        self._window: VisibleTimeRange | None = None
        self.shown: dict[Plot, PlotCell] = {}
        self._picture: QPixmap | None = None
        """Everything but the time cursor, which moves in each frame."""
        self._pressed = False
        self._moment: Moment | None = None
        self._moment_before_click: Moment | None = None
        self.setAccessibleName(panel_title("plots"))
        self.setToolTip(HINT)
        self.show_plots(PLOTS[:1])

    # Update the displayed data

    def show_plots(self, plots: tuple[Plot, ...]) -> None:
        """Show only these plots."""
        if set(plots) != set(self.shown):
            self.shown = {plot: PlotCell(plot) for plot in PLOTS if plot in plots}
            self._looked = ()
            self._look()

    def show_measures(
        self, measures: Measures, moment: Moment, server: int, *, cursor_only: bool
    ) -> None:
        """Show the plots of a branch, with a vertical line at the time of ``moment``.

        If ``cursor_only`` is True, move only this vertical line. The plots are then redrawn later.
        """
        self._moment, self._now_us, self._server = moment, moment.time_us, server
        self._head_us = max(moment.branch.time_at(len(moment.branch)), moment.time_us)
        self._begins_us = measures.branch.begins_us
        drawn = (measures, measures.read, server, self._begins_us, self._head_us)
        if self._window is not None:
            self._window.show(self._now_us, self._head_us)
        if self._measures is not measures or not cursor_only:
            self._measures, self._drawn = measures, drawn
            self._look()
        elif self._looked[:1] != (self.span_ms,):
            self._looked = (self.span_ms,)
            for cell in self.shown.values():
                cell.look(*self.span_ms)
            self._picture = None
        self.viewport().update()

    def reset_time_range(self) -> None:
        """Reset the time range, because the plots will show another session."""
        self._window, self._measures, self._drawn = None, None, ()

    def fit_all(self) -> None:
        """Zoom out until the whole simulated time is visible."""
        self._window = None
        self._look()

    def _fill(self, cell: PlotCell, measures: Measures) -> None:
        plot, until = cell.plot, max(self._head_us, 1)
        lines: dict[int, tuple[Floats, Floats]] = {}
        if plot.measure in measures.told:
            cell.origin = origin_of(measures.highest("term")) if plot.measure == "term" else 0
            for server in sorted(measures.servers):
                x, y = stairs(measures.of_server(server, plot.measure), until, cell.origin)
                is_up = np.repeat(measures.of_server(server, "up").values, 2)
                lines[server] = x, np.where(is_up, y, np.nan)
        elif plot.id == "latency":
            when, took = measures.latencies()
            lines[0] = when / 1_000, took
        elif not plot.measure:
            lines[0] = measures.smoothed(plot.id, self._span_us, until)
        cell.data, cell.selected = lines, self._server
        cell.look(*self.span_ms)

    def _look(self) -> None:
        """If the time range or the data has changed, draw the plots again."""
        if (looked := (self.span_ms, self._drawn)) == self._looked:
            return
        self._looked = looked
        self._restyle()
        if self._measures is not None:
            for cell in self.shown.values():
                self._fill(cell, self._measures)
        self.viewport().update()

    @property
    def _whole_us(self) -> tuple[int, int]:
        """The start and the end of a time axis that shows the whole branch."""
        begins_us = self._begins_us
        return begins_us, begins_us + whole_us(self._head_us - begins_us)

    @property
    def span_ms(self) -> tuple[float, float]:
        """The first and the last visible time in ms."""
        if self._window is None:
            first_us, last_us = self._whole_us
            return first_us / 1_000, last_us / 1_000
        scale = self._window.scale
        return scale.start_us / 1_000, scale.end_us / 1_000

    @property
    def _span_us(self) -> tuple[float, float]:
        first, last = self.span_ms
        return first * 1_000, last * 1_000

    @property
    def _plot_width(self) -> float:
        return next(iter(self.shown.values())).box.width()

    def _restyle(self) -> None:
        """Give all plots the same width, and leave room for the buttons below them."""
        self._picture = None
        height = self.height() - self._buttons.sizeHint().height()
        width = (self.width() - 10) / max(len(self.shown), 1)
        for column, cell in enumerate(self.shown.values()):
            cell.place(QRectF(4 + column * width, 0, width, height), self.fontMetrics())

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Arrange the plots for the new size."""
        super().resizeEvent(event)
        self._restyle()

    # Paint

    def paint_all(self, painter: QPainter) -> None:
        """Paint the plots and the current time for an exported picture."""
        self._paint_plots(painter)
        self._paint_cursor(painter)

    def new_pixmap(self) -> QPixmap:
        """Return an unpainted picture with the size and the resolution of the plots."""
        pixmap = QPixmap(self.size() * self.devicePixelRatio())
        pixmap.setDevicePixelRatio(self.devicePixelRatio())
        return pixmap

    def _paint(self, painter: QPainter, area: QRectF) -> None:  # noqa: ARG002
        if self._picture is None or self._picture.devicePixelRatio() != self.devicePixelRatio():
            self._picture = self.new_pixmap()
            with QPainter(self._picture) as own:
                self._paint_plots(own)
        painter.drawPixmap(0, 0, self._picture)
        self._paint_cursor(painter)

    def _paint_plots(self, painter: QPainter) -> None:
        painter.fillRect(self.rect(), QColor(self._theme.surface))
        painter.setFont(self.font())
        if (measures := self._measures) is not None:
            for cell in self.shown.values():
                cell.paint(painter, self._theme, measures.times, measures.naming)

    def _paint_cursor(self, painter: QPainter) -> None:
        colored(painter, self._theme.accent)
        for cell in self.shown.values():
            x, box = cell.x(self._now_us), cell.box
            if box.left() <= x <= box.right() + 1:
                painter.drawLine(round(x), round(box.top()), round(x), round(box.bottom()) - 1)

    # Handle mouse and keyboard input

    def _cell_at(self, at: QPointF) -> tuple[PlotCell, float] | None:
        """Return the plot at a position, and the time in µs at this position."""
        for cell in self.shown.values():
            if cell.box.contains(at):
                return cell, cell.scale.time_us(at.x() - cell.box.left())
        return None

    @guarded
    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Go to the time at the mouse position."""
        if event.button() is Qt.MouseButton.LeftButton:
            self._pressed, self._moment_before_click = True, self._moment
            self._seek(event.position())

    @guarded
    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """While the mouse button is pressed, go to the time at the mouse position."""
        if self._pressed:
            self._seek(event.position())

    @guarded
    def mouseReleaseEvent(self, event: QMouseEvent) -> None:  # noqa: ARG002
        """When the user releases the mouse button, stop changing the current time."""
        self._pressed = False

    @guarded
    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:  # noqa: ARG002
        """Take back what the first click did to the time, and show the whole simulated time."""
        if self._moment_before_click is not None:
            self.return_wanted.emit(self._moment_before_click)
            self._moment_before_click = None
        self.fit_all()

    @guarded
    def wheelEvent(self, event: QWheelEvent) -> None:
        """Zoom in or out at the mouse position.

        If Shift is pressed, scroll the time axis instead.
        """
        found = self._cell_at(event.position())
        if found is not None and not event.angleDelta().isNull():
            window = self._own_window()
            turn_wheel(window, event, window.scale.x(found[1]))
            self._look()

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """If the user presses Plus or Minus, zoom in or out around the current time."""
        factor = _ZOOMS.get(Qt.Key(event.key()))
        if factor is None:
            event.ignore()
            return
        window = self._own_window()
        window.zoom(factor, window.scale.x(self._now_us))
        self._look()

    def _own_window(self) -> VisibleTimeRange:
        """Return the time range that the user has chosen by zooming or scrolling.

        If the user has not chosen a range, return a new range that contains the whole simulated
        time.
        """
        if self._window is None:
            width = self._plot_width
            self._window = VisibleTimeRange(width)
            self._window.show(self._now_us, self._head_us)
            self._window.look_at(*self._whole_us)
        return self._window

    def _seek(self, at: QPointF) -> None:
        found = self._cell_at(at)
        if found is not None:
            self.seek_wanted.emit(min(max(round(found[1]), 0), self._head_us))

    def words_at(self, at: QPointF) -> str:
        """Describe the values at the mouse position.

        If there is no plot at this position, return an empty text.
        """
        found = self._cell_at(at)
        if found is None or self._measures is None:
            return ""
        time_us = min(max(round(found[1]), 0), self._head_us)
        cell = found[0]
        average = np.interp(time_us / 1_000, *cell.data[0]) if cell.plot.is_smoothed else 0
        return words_at(
            cell.plot, self._measures, time_us, float(average), window_for(self._span_us)
        )
