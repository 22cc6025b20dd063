"""The grid of plots, which have the same time axis. The library pyqtgraph draws the plots."""

from math import floor, log10

import numpy as np
import pyqtgraph as pg
from PySide6.QtCore import QEvent, QPointF, Qt, Signal
from PySide6.QtGui import (
    QColor,
    QFont,
    QFontMetrics,
    QKeyEvent,
    QMouseEvent,
    QResizeEvent,
    QWheelEvent,
)
from PySide6.QtWidgets import QWidget

from raftviz.core.reference.panel_titles import panel_title
from raftviz.core.session.int_columns import Floats
from raftviz.core.sim.history import Moment
from raftviz.core.sim.time_display import TimeDisplay
from raftviz.raft.addresses import Naming
from raftviz.ui.base.qt.hover import show_tooltip
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.theme import LIGHT, Theme, blend
from raftviz.ui.base.theme.time_axis import VisibleTimeRange
from raftviz.ui.base.widgets.time_chart import turn_wheel
from raftviz.ui.panels.plots.data_series import (
    FAR_BELOW,
    PLOTS,
    Measures,
    Plot,
    origin_of,
    outliers,
    stairs,
    whole_us,
    window_for,
    words_at,
)
from raftviz.ui.panels.plots.time_labels import TimeAxis

HINT = (
    "Select a server to highlight its line. A gap in the line means the server was down after a crash.\nClick "
    "to jump to a time. Scroll to zoom. Double-click to show the whole branch."
)

_MAX_DOTS = 500
"""If there are at most this many commits, the latency plot shows dots.

Otherwise, it shows a line.
"""

_ZOOMS = {Qt.Key.Key_Plus: 1.6, Qt.Key.Key_Equal: 1.6, Qt.Key.Key_Minus: 1 / 1.6}

# Qt deletes the plots together with the window. pyqtgraph must not delete them again at exit.
pg.setConfigOptions(exitCleanup=False)


class PlotGrid(pg.GraphicsLayoutWidget):
    """The chosen plots, side by side. They show the same time range and mark the current time."""

    seek_wanted = Signal("qlonglong")  # type: ignore[arg-type]  # times in µs can exceed 32 bits
    """Emitted when the user wants to go to another time. The argument is this time in µs."""
    return_wanted = Signal(object)
    """Emitted with the ``Moment`` before a double-click, whose first click has changed the time."""

    def __init__(self, buttons: QWidget) -> None:
        """Create the plots. They leave room for ``buttons`` in the lower right corner."""
        super().__init__()
        self._buttons = buttons
        self._theme: Theme = LIGHT
        self._measures: Measures | None = None
        self._drawn: tuple[object, ...] = ()
        self._looked: tuple[object, ...] = ()
        self._begins_us = self._head_us = self._now_us = 0
        self._server = 0
        self._window: VisibleTimeRange | None = None
        self.shown: dict[Plot, Panel] = {}
        self._pressed = False
        self._moment: Moment | None = None
        self._moment_before_click: Moment | None = None
        self.panels: dict[Plot, Panel] = {}
        """Each plot is created when it is first shown."""
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setAccessibleName(panel_title("plots"))
        self.setToolTip(HINT)
        self.show_plots(PLOTS[:1])

    # Update the displayed data

    def show_plots(self, plots: tuple[Plot, ...]) -> None:
        """Show only these plots."""
        if set(plots) == set(self.shown):
            return
        for plot in plots:
            if plot not in self.panels:
                self.panels[plot] = Panel(plot)
                self.panels[plot].cell.setParentItem(self.ci)
        self.shown = {plot: self.panels[plot] for plot in PLOTS if plot in plots}
        for panel in self.panels.values():
            panel.clear()
            panel.cell.setVisible(panel.plot in plots)
        self._style_plots()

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
            for panel in self.shown.values():
                panel.look(*self.span_ms, measures.times)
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

    def _draw(self, panel: "Panel", measures: Measures) -> None:
        plot, until = panel.plot, max(self._head_us, 1)
        lines: dict[int, tuple[Floats, Floats]] = {}
        if plot.measure in measures.told:
            origin = origin_of(measures.highest("term")) if plot.measure == "term" else 0
            panel.set_origin(origin)
            for server in sorted(measures.servers):
                x, y = stairs(measures.of_server(server, plot.measure), until, origin)
                is_up = np.repeat(measures.of_server(server, "up").values, 2)
                lines[server] = x, np.where(is_up, y, np.nan)
        elif plot.id == "latency":
            when, took = measures.latencies()
            lines[0] = when / 1_000, took
        elif not plot.measure:
            lines[0] = measures.smoothed(plot.id, self._span_us, until)
        panel.draw(lines, self._server)
        panel.look(*self.span_ms, measures.times)
        panel.name_outliers(measures.naming)

    def _look(self) -> None:
        """If the time range, the data or the size has changed, draw the plots again."""
        looked = (self.span_ms, self._drawn, self.size(), self._buttons.sizeHint())
        if looked == self._looked:
            return
        self._looked = looked
        self._arrange()
        if self._measures is not None:
            for panel in self.shown.values():
                self._draw(panel, self._measures)
        self._move_cursor()

    def _move_cursor(self) -> None:
        """Move the vertical line that marks the current time. Round its position to a whole pixel."""
        first, last = self.span_ms
        pixel = max(last - first, 0.001) / max(self._plot_width, 1.0)
        at = round(self._now_us / 1_000 / pixel) * pixel
        for panel in self.shown.values():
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

    @property
    def _span_us(self) -> tuple[float, float]:
        first, last = self.span_ms
        return first * 1_000, last * 1_000

    @property
    def _plot_width(self) -> float:
        return float(next(iter(self.shown.values())).box.width())

    def _style_plots(self) -> None:
        for panel in self.shown.values():
            panel.apply_style(self._theme, self.font())
        self._looked = ()
        self._look()

    def _arrange(self) -> None:
        """Give all plots the same width, and leave room for the buttons below them."""
        height = self.height() - self._buttons.sizeHint().height()
        width = (self.width() - 10) / max(len(self.shown), 1)
        for column, panel in enumerate(self.shown.values()):
            panel.cell.setGeometry(4 + column * width, 0, width, height)

    # Handle mouse and keyboard input

    def _panel_at(self, at: QPointF) -> tuple[Plot, float] | None:
        """Return the plot at a position, and the time in µs at this position."""
        scene = self.mapToScene(at.toPoint())
        for plot, panel in self.shown.items():
            time_ms = panel.time_at(scene)
            if time_ms is not None:
                return plot, time_ms * 1_000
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
            width = self._plot_width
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
        if found is None or self._measures is None:
            return ""
        time_us = min(max(round(found[1]), 0), self._head_us)
        panel = self.panels[found[0]]
        average = np.interp(time_us / 1_000, *panel.data[0]) if panel.plot.is_smoothed else 0
        return words_at(
            panel.plot, self._measures, time_us, float(average), window_for(self._span_us)
        )

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Arrange the plots for the new size."""
        super().resizeEvent(event)
        # The constructor of pyqtgraph calls this method before the plots exist.
        if hasattr(self, "panels"):
            self._look()

    @guarded
    def changeEvent(self, event: QEvent) -> None:
        """If the font has changed, update the text size in all plots."""
        super().changeEvent(event)
        if event.type() == QEvent.Type.FontChange and hasattr(self, "panels"):
            self._style_plots()


# A single plot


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

    def __init__(self, plot: Plot) -> None:
        self.plot = plot
        self.data: dict[int, tuple[Floats, Floats]] = {}
        """The points of each server's line. A line for the whole cluster has the key 0."""
        self.names: list[pg.TextItem] = []
        self._font = QFont()
        self._theme: Theme = LIGHT
        self.cell = pg.GraphicsLayout()
        self.cell.setContentsMargins(6, 2, 12, 2)
        self.cell.setSpacing(0)
        self._label = _Title(plot.title, justify="left")
        self.cell.addItem(self._label, row=0, col=0, colspan=2)
        self.box = pg.ViewBox(enableMenu=False, enableMouse=False)
        self.box.setDefaultPadding(0)
        self._axis, self._time = _Axis(self.box, whole=plot.whole), TimeAxis(self.box)
        for item, at in ((self._axis, (1, 0)), (self.box, (1, 1)), (self._time, (2, 1))):
            self.cell.addItem(item, row=at[0], col=at[1])
        self._lines: dict[int, pg.PlotDataItem] = {}
        self.cursor = pg.InfiniteLine(0.0, angle=90)
        self.cursor.setZValue(10)
        self.box.addItem(self.cursor)

    # Draw lines and dots

    def draw(self, data: dict[int, tuple[Floats, Floats]], selected: int) -> None:
        """Draw these lines. Colors mean terms, so only the line of the ``selected`` server is not gray."""
        if data.keys() != self._lines.keys():
            self.clear()
        self.data, theme = data, self._theme
        title = self.plot.title if data else f"{self.plot.title}: not recorded"
        if title != self._label.text:
            self._label.setText(title)
        for server, (x, y) in data.items():
            if server not in self._lines:
                self._lines[server] = pg.PlotDataItem(connect="finite")
                self.box.addItem(self._lines[server])
            color = theme.muted if server else theme.text
            if server and selected in data:
                color = theme.accent if server == selected else blend(color, theme.surface, 0.5)
            is_long = len(x) > _MAX_DOTS
            has_dots = self.plot.id == "latency" and not is_long
            line = self._lines[server]
            line.setZValue(server == selected)
            line.setData(
                x,
                y,
                pen=None if has_dots else pg.mkPen(color, width=1 if is_long else 2),
                symbol="o" if has_dots else None,
                symbolSize=5,
                symbolPen=None,
                symbolBrush=color,
                antialias=not server and not is_long,
                autoDownsample=is_long,
                clipToView=is_long,
            )

    def name_outliers(self, naming: Naming) -> None:
        """Write the names of servers beside lines that leave the other lines."""
        while self.names:
            self.box.removeItem(self.names.pop())
        if len(self.data) < 2 or self.cell.height() < 8 * QFontMetrics(self._font).height():
            return
        (first, last), (low, high) = self.box.viewRange()
        for (x, y, is_ahead), servers in outliers(self.data, (first, last), high - low).items():
            # Lines rise, so there is room to the upper left of a high line, and below a low line.
            part = (x - first) / (last - first)
            is_above = is_ahead or y < low + (high - low) / 6
            anchor = min(1, 2.5 * part) if is_above else part, 0.85 if is_above else 0.1
            name = pg.TextItem(naming.names(servers), self._theme.text, anchor=anchor)
            name.setFont(self._font)
            name.setPos(x, y)
            self.box.addItem(name)
            self.names.append(name)

    def set_origin(self, origin: int) -> None:
        """Set the number that was subtracted from all plotted values."""
        self._axis.origin = origin

    def clear(self) -> None:
        """Remove all lines from the plot."""
        while self._lines:
            self.box.removeItem(self._lines.popitem()[1])

    def look(self, first_ms: float, last_ms: float, times: TimeDisplay) -> None:
        """Show a range of times. Adapt the vertical axis to the values in this range."""
        self._time.show_times(times)
        low, high = np.inf, -np.inf
        for x, y in self.data.values():
            seen = y[
                max(0, int(np.searchsorted(x, first_ms)) - 1) : int(np.searchsorted(x, last_ms)) + 1
            ]
            seen = seen[seen > FAR_BELOW]  # this also leaves out gaps
            if len(seen):
                low, high = min(low, float(seen.min())), max(high, float(seen.max()))
        if not np.isfinite(low):
            low, high = 0.0, 1.0
        if not self.plot.measure:
            low, high = 0.0, max(high, 1.0)
        room = max(high - low, 1.0) * 0.12
        # Lines with equal values would hide each other, so shift them by a fraction of one step.
        shift = min(room / 8, min(room, 0.4) / max(len(self._lines), 1))
        for place, line in enumerate(self._lines.values()):
            line.setY(((len(self._lines) - 1) / 2 - place) * shift)
        self.box.setRange(xRange=(first_ms, last_ms), yRange=(low - room, high + room), padding=0)

    def apply_style(self, theme: Theme, font: QFont) -> None:
        """Set the colors and the font of the plot."""
        self._theme, self._font = theme, font
        size, metrics = f"{font.pointSizeF():.1f}pt", QFontMetrics(font)
        for axis in (self._axis, self._time):
            axis.setPen(pg.mkPen(theme.link))
            axis.setTextPen(pg.mkPen(theme.muted))
            axis.setFont(font)
            axis.setStyle(tickLength=3, tickTextOffset=3, tickFont=font)
        self._axis.setWidth(metrics.horizontalAdvance("00000") + 8)
        self._time.setStyle(hideOverlappingLabels=metrics.height())
        self._time.setHeight(metrics.height() + 6)
        self._label.setText(self.plot.title, color=theme.text, size=size, bold=True)
        self.cursor.setPen(pg.mkPen(theme.accent, width=1))

    def time_at(self, at: QPointF) -> float | None:
        """Return the time in ms at a point of the plot.

        If the point is outside the plot, return None.
        """
        if not self.box.sceneBoundingRect().contains(at):
            return None
        return float(self.box.mapSceneToView(at).x())
