"""A chart that shows how long a cluster has no leader after a crash."""

from math import ceil

import pyqtgraph as pg
from PySide6.QtCore import QPointF, QSize

from raftviz.tools.futures.paper import GRAPHS, Elections, Graph
from raftviz.tools.futures.paper_trial import FailoverTrial
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.run_chart import RunChart
from raftviz.ui.tools.experiments import model

_REACH_PX = 14
"""A click opens the nearest election if its point is at most this many pixels away."""

_SYMBOLS = {"median": "d", "longest": "d", "mean": "t1", "shortest": "t2"}
"""For each kind of result in the Raft paper: the name of its symbol in pyqtgraph."""

_PERCENTAGES = range(0, 101, 25)
"""The percentages that have a label and a horizontal line in the chart."""

_HEIGHT_RANGE = (-4.0, 104.0)


class FailoverChart(RunChart):
    """Shows a curve for each range of election timeouts, and the results in the Raft paper."""

    def __init__(self) -> None:
        super().__init__("Percentage of elections finished over time")
        self._graph = GRAPHS[0]
        self._curves: list[model.Curve] = []
        self._heights.setTicks([[(part, f"{part}%") for part in _PERCENTAGES]])
        self._legend = pg.LegendItem(verSpacing=-6, horSpacing=8)
        self.ci.addItem(self._legend, row=0, col=0, colspan=2)

    def show_results(self, graph: Graph, results: list[Elections]) -> None:
        """Show the results so far. ``graph`` is the graph in the Raft paper that the chart repeats."""
        self._graph = graph
        self._curves = [model.curve_of(series, graph) for series in results if series.trials]
        self.setAccessibleDescription(model.summary(results))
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
        self._heights.setLabel("Elections finished", color=theme.muted)
        self._times.setTicks([self._time_labels()])
        self._times.setLabel("Time without a leader (ms)", color=theme.muted)
        # Do not use the grid of pyqtgraph, because it would hide the last number of the time axis.
        for at, angle in [(x, 90) for x, _ in model.axis_ticks(graph)] + [
            (y, 0) for y in _PERCENTAGES
        ]:
            self.box.addItem(pg.InfiniteLine(at, angle=angle, pen=pg.mkPen(theme.grid)))
        self.box.setRange(xRange=model.axis_range(graph), yRange=_HEIGHT_RANGE, padding=0)
        colors = {
            timeout_range: self.curve_color(at) for at, timeout_range in enumerate(graph.ranges)
        }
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
        spot = self._point(at)
        first, last = model.axis_range(self._graph)
        low, high = _HEIGHT_RANGE
        across = _REACH_PX * (last - first) / max(self.box.width(), 1.0)
        return spot.x(), spot.y(), (across, _REACH_PX * (high - low) / max(self.box.height(), 1.0))

    @guarded(default=QSize(320, 250))
    def sizeHint(self) -> QSize:
        """Return a size that fits into a low panel. By default, pyqtgraph requests 640 × 480 pixels."""
        return QSize(320, 250)

    # Mouse input

    def run_at(self, at: QPointF) -> FailoverTrial | None:
        """Return the simulated election whose point is near this position, or None."""
        return model.trial_near(self._curves, *self._spot(at))

    def words_at(self, at: QPointF) -> str:
        """Return the tooltip for the simulated election or the paper's result at this position."""
        x, y, (across, up) = self._spot(at)
        for mark in model.marks_of(self._graph):
            if abs(mark.x - x) < across / 2 and abs(mark.y - y) < up / 2:
                return mark.text
        trial = self.run_at(at)
        if trial is None:
            return ""
        return (
            f"With election timeouts of {trial.timeouts.title}, the cluster had no leader for "
            f"{trial.downtime_text}. Click to open this run."
        )
