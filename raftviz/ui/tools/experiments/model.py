"""Calculates the curves of the election chart, and what the user clicked.

The horizontal axis shows the logarithm of the time in ms, and the vertical axis shows a percentage.
"""

from collections.abc import Iterable
from math import log10

import attrs
import numpy as np

from raftviz.core.session.int_columns import Floats
from raftviz.core.sim.units import ms_text
from raftviz.tools.futures.paper import PUBLISHED, Elections, Graph
from raftviz.tools.futures.paper_trial import (
    LIMIT_US,
    FailoverTrial,
    TimeoutRange,
)

_TICKS_MS = tuple(digit * 10**power for power in range(1, 5) for digit in (1, 3))

_HEIGHTS = {"median": 50.0, "longest": 100.0, "mean": 0.0, "shortest": 0.0}
"""For each kind of result in the Raft paper: its position on the vertical axis, in percent."""


@attrs.frozen
class PaperResultMark:
    """A result in the Raft paper, and its position in the chart."""

    timeouts: TimeoutRange
    statistic: str
    x: float
    y: float
    text: str


@attrs.frozen(eq=False)
class Curve:
    """A curve that shows which percentage of elections took at most a given time.

    ``trials`` are the finished elections. ``trials[i]`` is at the point ``i + 1`` of the curve.
    """

    timeouts: TimeoutRange
    x: Floats
    y: Floats
    trials: tuple[FailoverTrial, ...]


def axis_range(graph: Graph) -> tuple[float, float]:
    """Return the start and the end of the horizontal axis."""
    first, last = graph.axis_ms
    return log10(first), log10(last)


def axis_ticks(graph: Graph) -> list[tuple[float, str]]:
    """Return the positions and the labels of the ticks of the time axis."""
    first, last = graph.axis_ms
    return [(log10(tick), f"{tick:,}") for tick in _TICKS_MS if first <= tick <= last]


def marks_of(graph: Graph) -> list[PaperResultMark]:
    """Return the results in the Raft paper, with their positions in the chart."""
    return [
        PaperResultMark(
            timeouts,
            number.statistic,
            log10(number.time_ms),
            _HEIGHTS[number.statistic],
            f"The Raft paper's result for timeouts of {timeouts.title}: {number.text}",
        )
        for timeouts in graph.ranges
        for number in PUBLISHED.get(timeouts, ())
    ]


def curve_of(elections: Elections, graph: Graph) -> Curve:
    """Return the curve of the elections that have been simulated so far."""
    finished = tuple(trial for trial in elections.trials if trial.downtime_us is not None)
    count = len(elections.trials)
    times = [log10((trial.downtime_us or 1) / 1000) for trial in finished]
    x = [times[0] if times else log10(graph.axis_ms[0]), *times]
    y = [100.0 * number / max(count, 1) for number in range(len(finished) + 1)]
    if len(finished) < count:  # in some trials, no leader was elected before the time limit
        x.append(log10(LIMIT_US / 1000))
        y.append(y[-1])
    return Curve(elections.timeouts, np.array(x), np.array(y), finished)


def trial_near(
    curves: Iterable[Curve], x: float, y: float, reach: tuple[float, float]
) -> FailoverTrial | None:
    """Return the simulated election whose point is nearest to a position.

    ``reach`` is the maximum horizontal and vertical distance. If no point is near enough, return
    None.
    """
    best, found = 1.0, None
    for curve in curves:
        count = len(curve.trials)
        if not count:
            continue
        far = np.hypot(
            (curve.x[1 : count + 1] - x) / reach[0], (curve.y[1 : count + 1] - y) / reach[1]
        )
        nearest = int(far.argmin())
        if far[nearest] < best:
            best, found = float(far[nearest]), curve.trials[nearest]
    return found


def cell_text(series: Elections, statistic: str, separator: str = " ") -> str:
    """Return the text of a cell in the table in ms, such as “300 (287)”.

    The number in parentheses is the result in the paper, if there is one. It follows the ``separator``.
    """
    measured = "–"
    if time := series.statistics().get(statistic):
        measured = f"{'> ' if time.bound else ''}{ms_text(time.number, 0)}"
    published = (n for n in PUBLISHED.get(series.timeouts, ()) if n.statistic == statistic)
    return measured + "".join(f"{separator}({number.time_ms})" for number in published)


def summary(results: Iterable[Elections]) -> str:
    """Describe each curve in one sentence, for screen readers."""
    return " ".join(
        f"With election timeouts of {series.timeouts.title}, half the elections finished within "
        f"{series.median.downtime_text}."
        if series.median.downtime_us is not None
        else f"With election timeouts of {series.timeouts.title}, most elections took "
        f"{series.median.downtime_text}."
        for series in results
        if series.median is not None
    )
