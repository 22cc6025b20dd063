"""The rows that stand for all clients of a load: one for each way a write can end."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Sequence

import attrs

from raftviz.core.compare.write_counts import WriteReader
from raftviz.ui.base.theme.time_axis import TimeScale

LOAD_ROWS = ("success", "failed", "unknown")
"""The rows' names, in the order of ``WriteReader.ending_times``."""

_LEAST_GAP_PX = 3.0
"""Writes that end closer together than this share a mark."""


@attrs.frozen
class WriteMark:
    """One or more writes that ended between ``x0`` and ``x1``, in the way of one of the ``LOAD_ROWS``."""

    row: int
    x0: float
    x1: float


def write_marks(writes: WriteReader, scale: TimeScale) -> Iterator[WriteMark]:
    """Yield the visible marks. Their number depends on the chart's width, and not on the load."""
    for row, times in enumerate(writes.ending_times()):
        for first_us, last_us in _bursts(times, scale):
            yield WriteMark(row, scale.x(first_us), scale.x(last_us))


def _bursts(times: Sequence[int], scale: TimeScale) -> Iterator[tuple[int, int]]:
    gap_us = _LEAST_GAP_PX * (scale.end_us - scale.start_us) / max(scale.width, 1.0)
    first, end = bisect_left(times, scale.start_us), bisect_right(times, scale.end_us)
    while first < end:
        last = first
        while (reached := bisect_right(times, times[last] + gap_us, last, end) - 1) > last:
            last = reached
        yield times[first], times[last]
        first = last + 1
