"""A chart that shows how long a cluster has no leader after a crash."""

from math import ceil

import pyqtgraph as pg
from PySide6.QtCore import QEvent, QPointF, QSize, Qt, Signal
from PySide6.QtGui import QColor, QMouseEvent, QResizeEvent, QWheelEvent

from raftviz.experiments.failover import GRAPHS, Elections, Graph
from raftviz.experiments.failover_trial import Trial
from raftviz.ui.common.hover import show_clickable, show_tooltip
from raftviz.ui.common.qt_guard import guarded
from raftviz.ui.common.theme import LIGHT, Theme
from raftviz.ui.experiments import model

_REACH_PX = 14
"""A click opens the nearest election if its point is at most this many pixels away."""

_SYMBOLS = {"median": "d", "longest": "d", "mean": "t1", "shortest": "t2"}
"""For each kind of result in the Raft paper: the name of its symbol in pyqtgraph."""

_PERCENTAGES = range(0, 101, 25)
"""The percentages that have a label and a horizontal line in the chart."""

_HEIGHT_RANGE = (-4.0, 104.0)

# Qt deletes the chart together with the window. pyqtgraph must not delete it again at exit.
pg.setConfigOptions(exitCleanup=False)


class FailoverChart(pg.GraphicsLayoutWidget):
    """Shows a curve for each range of election timeouts, and the results in the Raft paper."""

    trial_picked = Signal(object)
    """Emitted with the ``Trial``, a simulated election, that the user clicked."""

    def __init__(self) -> None:
        super().__init__()
        self._theme: Theme = LIGHT
        self._graph = GRAPHS[0]
        self._results: list[Elections] = []
        self._curves: list[model.Curve] = []
        self.setAccessibleName("Percentage of finished elections over time")
        # Users cannot operate the chart with the keyboard, but they can open the same runs in the
        # table.
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.setMouseTracking(True)
        self.box = pg.ViewBox(enableMenu=False, enableMouse=False)
        self.box.setDefaultPadding(0)
        self._heights = pg.AxisItem("left", linkView=self.box)
        self._heights.setTicks([[(part, f"{part} %") for part in _PERCENTAGES]])
        self._times = pg.AxisItem("bottom", linkView=self.box)
        self._times.enableAutoSIPrefix(enable=False)
        self._legend = pg.LegendItem(verSpacing=-6, horSpacing=8)
        self.ci.setSpacing(0)
        self.ci.addItem(self._legend, row=0, col=0, colspan=2)
        self.ci.setContentsMargins(0, 0, 20, 0)  # Leave room for the last number of the time axis.
        for item, row, column in (
            (self._heights, 1, 0),
            (self.box, 1, 1),
            (self._times, 2, 1),
        ):
            self.ci.addItem(item, row=row, col=column)

    def show_results(self, graph: Graph, results: list[Elections]) -> None:
        """Show the results so far. ``graph`` is the graph in the Raft paper that the chart repeats."""
        self._graph, self._results = graph, results
        self._curves = [model.curve_of(one, graph) for one in results if one.trials]
        self.setAccessibleDescription(model.summary(results))
        self._draw()

    def set_theme(self, theme: Theme) -> None:
        """Draw in the colors of ``theme``."""
        self._theme = theme
        self._draw()

    def curve_color(self, at: int) -> str:
        """Return the color of the curve with this number. The first curve has the number 0."""
        return self._theme.term(at + 1).line

    # Drawing

    def _draw(self) -> None:
        theme, graph = self._theme, self._graph
        self.box.clear()
        self._legend.clear()
        self._legend.setLabelTextColor(theme.text)
        metrics = self.fontMetrics()
        columns = max(1, (self.width() - 30) // (metrics.horizontalAdvance("000–000") + 46))
        self._legend.setColumnCount(columns)
        rows = ceil(len(graph.ranges) / columns)
        self.ci.layout.setRowFixedHeight(0, (rows + 0.9) * metrics.lineSpacing())
        self.setBackground(QColor(theme.surface))
        for axis in (self._heights, self._times):
            axis.setPen(pg.mkPen(theme.link))
            axis.setTextPen(pg.mkPen(theme.muted))
            axis.setStyle(tickLength=-4, tickTextOffset=4, hideOverlappingLabels=30)
        self._heights.setLabel("Finished elections", color=theme.muted)
        self._times.setTicks([self._time_labels()])
        self._times.setLabel("Time without a leader (ms)", color=theme.muted)
        # Do not use the grid of pyqtgraph, because it would hide the last number of the time axis.
        for at, angle in [(x, 90) for x, _ in model.axis_ticks(graph)] + [
            (y, 0) for y in _PERCENTAGES
        ]:
            self.box.addItem(pg.InfiniteLine(at, angle=angle, pen=pg.mkPen(theme.ring)))
        self.box.setRange(xRange=model.axis_range(graph), yRange=_HEIGHT_RANGE, padding=0)
        colors = {one: self.curve_color(at) for at, one in enumerate(graph.ranges)}
        for curve in self._curves:
            # The fourth and later colors resemble earlier ones, so their curves are dashed.
            dash = [4, 2] if graph.ranges.index(curve.timeouts) > 2 else None
            pen = pg.mkPen(colors[curve.timeouts], width=2 * theme.stroke, dash=dash)
            line = pg.PlotDataItem(curve.x, curve.y, pen=pen)
            self.box.addItem(line)
            self._legend.addItem(line, curve.timeouts.numbers)
        for mark in model.marks_of(graph):
            self.box.addItem(
                pg.PlotDataItem(
                    [mark.x],
                    [mark.y],
                    pen=None,
                    symbol=_SYMBOLS[mark.statistic],
                    symbolSize=12,
                    symbolBrush=pg.mkBrush(colors[mark.timeouts]),
                    symbolPen=pg.mkPen(theme.text, width=1.5),
                )
            )

    def _time_labels(self) -> list[tuple[float, str]]:
        """Return the labels of the time axis. In a narrow chart, only every second one has a text."""
        ticks, metrics = model.axis_ticks(self._graph), self.fontMetrics()
        needed = max(metrics.horizontalAdvance(f"{text} ") for _, text in ticks) * len(ticks)
        every = 1 if needed < self.width() - 6 * metrics.height() else 2
        return [(x, "" if at % every else text) for at, (x, text) in enumerate(ticks)]

    def _spot(self, at: QPointF) -> tuple[float, float, tuple[float, float]]:
        """Return a position in the units of the two axes, and the distance at which a click opens an election."""
        spot = self.box.mapSceneToView(self.mapToScene(at.toPoint()))
        first, last = model.axis_range(self._graph)
        low, high = _HEIGHT_RANGE
        across = _REACH_PX * (last - first) / max(self.box.width(), 1.0)
        return spot.x(), spot.y(), (across, _REACH_PX * (high - low) / max(self.box.height(), 1.0))

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Draw the chart in its new size."""
        super().resizeEvent(event)
        # The constructor of pyqtgraph calls this method before the curves exist.
        if hasattr(self, "_curves"):
            self._draw()

    @guarded(default=QSize(320, 250))
    def sizeHint(self) -> QSize:
        """Return a size that fits into a low panel. By default, pyqtgraph requests 640 × 480 pixels."""
        return QSize(320, 250)

    # Mouse input

    def trial_at(self, at: QPointF) -> Trial | None:
        """Return the simulated election whose point is near this position, or None."""
        return model.trial_near(self._curves, *self._spot(at))

    def words_at(self, at: QPointF) -> str:
        """Return the tooltip for the simulated election or the paper's result at this position."""
        x, y, (across, up) = self._spot(at)
        for mark in model.marks_of(self._graph):
            if abs(mark.x - x) < across / 2 and abs(mark.y - y) < up / 2:
                return mark.text
        trial = self.trial_at(at)
        if trial is None:
            return ""
        return (
            f"With election timeouts of {trial.timeouts.title}, the cluster had no leader for "
            f"{trial.downtime_text}. Click to open this run."
        )

    @guarded
    def mousePressEvent(self, event: QMouseEvent) -> None:
        """If the user clicks the point of a simulated election, open this election."""
        trial = self.trial_at(event.position())
        if trial is not None and event.button() is Qt.MouseButton.LeftButton:
            self.trial_picked.emit(trial)

    @guarded
    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """Show a hand as the mouse pointer if a click opens a simulated election."""
        show_clickable(self.viewport(), self.trial_at(event.position()) is not None)

    @guarded
    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Do nothing. By default, pyqtgraph would move the chart."""

    @guarded
    def wheelEvent(self, event: QWheelEvent) -> None:
        """Let the panel scroll. By default, pyqtgraph would zoom the chart."""
        event.ignore()

    @guarded(default=False)
    def viewportEvent(self, event: QEvent) -> bool:
        """Show the tooltip for the mouse position."""
        return show_tooltip(self, event, self.words_at) or bool(super().viewportEvent(event))
