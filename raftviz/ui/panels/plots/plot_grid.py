"""The grid of plots, which have the same time axis. The library pyqtgraph draws the plots."""

from math import floor, log10

import numpy as np
import pyqtgraph as pg
from PySide6.QtCore import QEvent, QPointF, Qt, Signal
from PySide6.QtGui import QColor, QKeyEvent, QMouseEvent, QResizeEvent, QWheelEvent

from raftviz.core.reference.panel_titles import panel_title
from raftviz.core.session.int_columns import Floats
from raftviz.core.sim.time_display import SINCE_START, TimeDisplay
from raftviz.ui.base.qt.hover import show_tooltip
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.theme.time_axis import VisibleTimeRange
from raftviz.ui.base.widgets.time_chart import turn_wheel
from raftviz.ui.panels.plots.data_series import (
    FAR_BELOW,
    PLOTS,
    Measures,
    Plot,
    bin_for,
    columns_for,
    origin_of,
    stairs,
    whole_us,
    words_at,
)
from raftviz.ui.panels.plots.time_labels import TimeAxis

HINT = (
    "Solid line: highest value of all running servers. Dotted line: lowest value. Dashed line: value "
    "of the selected server.\n"
    "Click to go to a time. Scroll to zoom. Double-click to show the whole branch."
)

_MAX_DOTS = 500
"""If there are at most this many commits, the latency plot shows dots.

Otherwise, it shows a line.
"""

_ZOOMS = {Qt.Key.Key_Plus: 1.6, Qt.Key.Key_Equal: 1.6, Qt.Key.Key_Minus: 1 / 1.6}

# Qt deletes the plots together with the window. pyqtgraph must not delete them again at exit.
pg.setConfigOptions(exitCleanup=False)


class PlotGrid(pg.GraphicsLayoutWidget):
    """The widget with all plots. All plots show the same time range and mark the current time."""

    seek_wanted = Signal("qlonglong")  # type: ignore[arg-type]  # times in µs can exceed 32 bits
    """Emitted when the user wants to go to another time. The argument is this time in µs."""

    def __init__(self) -> None:
        super().__init__()
        self._theme: Theme = LIGHT
        self._measures: Measures | None = None
        self._drawn: tuple[object, ...] = ()
        self._looked: tuple[object, ...] = ()
        self._begins_us = self._head_us = self._now_us = 0
        self._server = 0
        self._window: VisibleTimeRange | None = None
        self._columns = 0
        self._pressed = False
        self.hides_terms = False
        """Whether the plot of the terms stays empty, because a lesson has not introduced them."""
        self.panels = [Panel(plot.title, whole=plot.whole) for plot in PLOTS]
        self.ci.setContentsMargins(4, 0, 4, 2)
        self.ci.setSpacing(0)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setAccessibleName(panel_title("plots"))
        self.setToolTip(HINT)
        self._arrange()

    # Update the displayed data

    def show_measures(
        self, measures: Measures, now_us: int, head_us: int, server: int, *, cursor_only: bool
    ) -> None:
        """Show the plots of a branch, with a vertical line at the current time ``now_us``.

        If ``cursor_only`` is True, move only this vertical line. The plots are then redrawn later.
        """
        self._now_us, self._head_us, self._server = now_us, max(head_us, now_us), server
        self._begins_us = measures.branch.begins_us
        drawn = (measures, measures.read, server, self._begins_us, self._head_us, self.hides_terms)
        if self._measures is not measures or (drawn != self._drawn and not cursor_only):
            self._measures, self._drawn = measures, drawn
            self._draw()
        if self._window is not None:
            self._window.show(now_us, self._head_us)
        self._look()
        self._move_cursor()

    def set_theme(self, theme: Theme) -> None:
        """Paint in the colors of ``theme``."""
        self._theme = theme
        self.setBackground(QColor(theme.surface))
        self._style_plots()

    def reset_time_range(self) -> None:
        """Reset the time range, because the plots will show another session."""
        self._window, self._measures, self._drawn = None, None, ()

    def fit_all(self) -> None:
        """Zoom out until the whole simulated time is visible."""
        self._window = None
        self._look()

    def _is_hidden(self, plot: Plot) -> bool:
        return self.hides_terms and plot.measure == "term"

    def _draw(self) -> None:
        measures = self._measures
        assert measures is not None
        until = max(self._head_us, 1)
        for plot, panel in zip(PLOTS, self.panels, strict=True):
            if self._is_hidden(plot) or (plot.measure and plot.measure not in measures.told):
                panel.clear()
            elif plot.measure:
                high = measures.extreme("high", plot.measure)
                origin = origin_of(high) if plot.measure == "term" else 0
                panel.set_origin(origin)
                panel.draw("high", *stairs(high, until, origin))
                panel.draw("low", *stairs(measures.extreme("low", plot.measure), until, origin))
                if self._server in measures.servers:
                    own = measures.of_server(self._server, plot.measure)
                    panel.draw("one", *stairs(own, until, origin))
                else:
                    panel.drop("one")
            elif plot.id == "flying":
                panel.draw("high", *stairs(measures.in_flight(), until))
            elif plot.id == "latency":
                when, took = measures.latencies()
                dots = len(when) <= _MAX_DOTS
                panel.drop("high" if dots else "dots")
                panel.draw("dots" if dots else "high", when / 1_000, took)
            else:
                edges, rates = measures.throughput(bin_for(until - self._begins_us), until)
                panel.draw("high", np.repeat(edges, 2)[1:-1] / 1_000, np.repeat(rates, 2))

    def _look(self) -> None:
        """If the time range, the data or the size has changed, update the range of all plots."""
        looked = (self.span_ms, self._drawn, self.size())
        if looked == self._looked:
            return
        self._looked = looked
        for panel in self.panels:
            panel.look(*self.span_ms, self._measures.times if self._measures else SINCE_START)
        self._move_cursor()

    def _move_cursor(self) -> None:
        """Move the vertical line that marks the current time. Round its position to a whole pixel."""
        first, last = self.span_ms
        pixel = max(last - first, 0.001) / max(self.panels[0].box.width(), 1.0)
        at = round(self._now_us / 1_000 / pixel) * pixel
        for panel in self.panels:
            if panel.cursor.value() != at:
                panel.cursor.setPos(at)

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

    def _style_plots(self) -> None:
        size = f"{self.font().pointSizeF():.1f}pt"
        rows = len(self.panels) // max(self._columns, 1)
        for at, panel in enumerate(self.panels):
            panel.apply_style(self._theme, size, times=at // self._columns == rows - 1)

    def _arrange(self) -> None:
        columns = columns_for(self.width(), self.height())
        if columns == self._columns:
            return
        self._columns = columns
        for panel in self.panels:
            if panel.cell in self.ci.items:
                self.ci.removeItem(panel.cell)
        for at, panel in enumerate(self.panels):
            self.ci.addItem(panel.cell, row=at // columns, col=at % columns)
        self._style_plots()

    # Handle mouse and keyboard input

    def _panel_at(self, at: QPointF) -> tuple[int, float] | None:
        """Return the number of the plot at a position, and the time in µs at this position."""
        scene = self.mapToScene(at.toPoint())
        for number, panel in enumerate(self.panels):
            time_ms = panel.time_at(scene)
            if time_ms is not None:
                return number, time_ms * 1_000
        return None

    @guarded
    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Go to the time at the mouse position."""
        if event.button() is Qt.MouseButton.LeftButton:
            self._pressed = True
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
        """Zoom out until the whole simulated time is visible."""
        self.fit_all()

    @guarded
    def wheelEvent(self, event: QWheelEvent) -> None:
        """Zoom in or out at the mouse position.

        If Shift is pressed, scroll the time axis instead.
        """
        found = self._panel_at(event.position())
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
            width = self.panels[0].box.width()
            self._window = VisibleTimeRange(width)
            self._window.show(self._now_us, self._head_us)
            self._window.look_at(*self._whole_us)
        return self._window

    def _seek(self, at: QPointF) -> None:
        found = self._panel_at(at)
        if found is not None:
            self.seek_wanted.emit(min(max(round(found[1]), 0), self._head_us))

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Leave keyboard shortcuts to the window.

        By default, QGraphicsScene handles all keys itself.
        """
        if event.type() == QEvent.Type.ShortcutOverride:
            event.ignore()
            return False
        return bool(super().event(event))

    @guarded(default=False)
    def viewportEvent(self, event: QEvent) -> bool:
        """Show the tooltip for the plot at the mouse position."""
        return show_tooltip(self, event, self.words_at) or bool(super().viewportEvent(event))

    def words_at(self, at: QPointF) -> str:
        """Describe the values at the mouse position.

        If there is no plot at this position, return an empty text.
        """
        found = self._panel_at(at)
        if found is None or self._measures is None or self._is_hidden(PLOTS[found[0]]):
            return ""
        time_us = min(max(round(found[1]), 0), self._head_us)
        return words_at(PLOTS[found[0]], self._measures, time_us, self._server)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Arrange the plots for the new size."""
        super().resizeEvent(event)
        # The constructor of pyqtgraph calls this method before the plots exist.
        if hasattr(self, "panels"):
            self._arrange()
            # Give all columns the same width, regardless of the width of their axis labels.
            for column in range(len(self.panels)):
                wide = (self.width() - 10) / self._columns if column < self._columns else 0
                self.ci.layout.setColumnFixedWidth(column, wide)
            self._look()

    @guarded
    def changeEvent(self, event: QEvent) -> None:
        """If the font has changed, update the text size in all plots."""
        super().changeEvent(event)
        if event.type() == QEvent.Type.FontChange and hasattr(self, "panels"):
            self._style_plots()


# A single plot


_AXIS_PX = 44

_LABEL_PX = 25
"""The smallest distance in pixels between two labels of a vertical axis."""

_HIGH = 1_000_000
"""Labels with such high numbers do not fit beside a plot."""

_NO_TICKS: list[tuple[float, float]] = []
_NO_WORDS: list[str] = []


class _Axis(pg.AxisItem):
    """The vertical axis. If all plotted values are integers, all labels are integers, too."""

    def __init__(self, box: pg.ViewBox, *, whole: bool) -> None:
        super().__init__("left", linkView=box)
        self._whole = whole
        self.origin = 0
        """The number that was subtracted from all plotted values."""
        self.setWidth(_AXIS_PX)
        self.enableAutoSIPrefix(enable=False)

    @guarded(default=_NO_TICKS)
    def tickSpacing(self, low: float, high: float, size: float) -> list[tuple[float, float]]:
        """Return the distance between two labels of the axis, and the offset 0.

        With the distances of pyqtgraph, low plots often had only the label 0.
        """
        smallest = max((high - low) * _LABEL_PX / max(size, 2 * _LABEL_PX), 1e-9)
        power = 10.0 ** floor(log10(smallest))
        step = next(power * factor for factor in (1, 2, 5, 10) if power * factor >= smallest)
        return [(max(step, 1.0) if self._whole else step, 0.0)]

    @guarded(default=_NO_WORDS)
    def tickStrings(self, values: list[float], scale: float, spacing: float) -> list[str]:
        """Return the labels of the ticks. Of high terms and log indexes, show only the last digits."""
        if self.origin or (max(values, default=0) >= _HIGH and spacing < 1_000):
            return [f"…{round(value) % 1_000:03}" for value in values]
        labels: list[str] = super().tickStrings(values, scale, spacing)
        # No measure is negative, but the axis begins a little below the lowest value.
        return ["" if value < 0 else label for value, label in zip(values, labels, strict=True)]


class _Title(pg.LabelItem):
    """The title of a plot. It does not make its column wider, so that all columns fit into the panel."""

    @guarded
    def updateMin(self) -> None:
        """Set the minimum size, which depends on the text. Leave out the width."""
        super().updateMin()
        self.setMinimumWidth(0)


class Panel:
    """One plot. To show it, add its ``cell`` to a pyqtgraph layout. All times are in ms."""

    def __init__(self, title: str, *, whole: bool) -> None:
        self.title = title
        self._theme: Theme = LIGHT
        self.cell = pg.GraphicsLayout()
        self.cell.setContentsMargins(2, 2, 8, 2)
        self.cell.setSpacing(0)
        self._label = _Title(title, justify="left")
        self.cell.addItem(self._label, row=0, col=1)
        self.box = pg.ViewBox(enableMenu=False, enableMouse=False)
        self.box.setDefaultPadding(0)
        self._axis, self._time = _Axis(self.box, whole=whole), TimeAxis(self.box)
        for item, at in ((self._axis, (1, 0)), (self.box, (1, 1)), (self._time, (2, 1))):
            self.cell.addItem(item, row=at[0], col=at[1])
        self._lines: dict[str, pg.PlotDataItem] = {}
        self.cursor = pg.InfiniteLine(0.0, angle=90)
        self.cursor.setZValue(10)
        self.box.addItem(self.cursor)

    # Draw lines and dots

    def draw(self, name: str, x: Floats, y: Floats) -> None:
        """Set the points of the line ``name``. If the name is “dots”, do not connect the points."""
        line = self._lines.get(name)
        if line is None:
            line = self._lines[name] = pg.PlotDataItem(connect="finite")
            if name != "dots":
                line.setDownsampling(auto=True, method="peak")
                line.setClipToView(True)
            self._dress_line(name, line)
            self.box.addItem(line)
        line.setData(x, y)

    def set_origin(self, origin: int) -> None:
        """Set the number that was subtracted from all plotted values."""
        self._axis.origin = origin

    def drop(self, name: str) -> None:
        """Remove a line from the plot."""
        line = self._lines.pop(name, None)
        if line is not None:
            self.box.removeItem(line)

    def clear(self) -> None:
        """Remove all lines from the plot."""
        for name in self.names():
            self.drop(name)

    def names(self) -> set[str]:
        """Return the names of all lines in the plot."""
        return set(self._lines)

    def look(self, first_ms: float, last_ms: float, times: TimeDisplay) -> None:
        """Show a range of times. Adapt the vertical axis to the values in this range."""
        self._time.show_times(times)
        low, high = np.inf, -np.inf
        for line in self._lines.values():
            x, y = line.getOriginalDataset()
            if x is None or not line.isVisible():
                continue
            seen = y[
                max(0, int(np.searchsorted(x, first_ms)) - 1) : int(np.searchsorted(x, last_ms)) + 1
            ]
            seen = seen[seen > FAR_BELOW] if self._axis.origin else seen
            if len(seen):
                low, high = min(low, float(seen.min())), max(high, float(seen.max()))
        if not np.isfinite(low):
            low, high = 0.0, 1.0
        room = max(high - low, 1.0) * 0.12
        self.box.setRange(xRange=(first_ms, last_ms), yRange=(low - room, high + room), padding=0)

    def apply_style(self, theme: Theme, size: str, *, times: bool) -> None:
        """Set the colors and the text size of the plot.

        If ``times`` is True, show the times below the time axis.
        """
        self._theme = theme
        for axis in (self._axis, self._time):
            axis.setPen(pg.mkPen(theme.link))
            axis.setTextPen(pg.mkPen(theme.muted))
            axis.setStyle(tickLength=3, tickTextOffset=3)
        self._time.setStyle(showValues=times)
        self._time.setHeight(None if times else 5)
        self._label.setText(self.title, color=theme.text, size=size, bold=True)
        self.cursor.setPen(pg.mkPen(theme.accent, width=1))
        for name, line in self._lines.items():
            self._dress_line(name, line)

    def _dress_line(self, name: str, line: pg.PlotDataItem) -> None:
        theme = self._theme
        if name == "dots":
            line.setPen(None)
            line.setSymbol("o")
            line.setSymbolSize(5)
            line.setSymbolPen(pg.mkPen(theme.muted))
            line.setSymbolBrush(pg.mkBrush(theme.ring))
        elif name == "low":
            line.setPen(pg.mkPen(theme.muted, width=1, style=Qt.PenStyle.DotLine))
        elif name == "one":
            line.setPen(pg.mkPen(theme.text, width=1, style=Qt.PenStyle.DashLine))
        else:
            line.setPen(pg.mkPen(theme.text, width=1))

    def time_at(self, at: QPointF) -> float | None:
        """Return the time in ms at a point of the plot.

        If the point is outside the plot, return None.
        """
        if not self.box.sceneBoundingRect().contains(at):
            return None
        return float(self.box.mapSceneToView(at).x())
