"""The time axis of a plot."""

import pyqtgraph as pg
from PySide6.QtGui import QFontMetricsF

from raftviz.core.sim.time_display import SINCE_START, TimeDisplay
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.time_axis import Tick, TimeScale, ticks

_LONGEST = 24
"""No label has this number of characters."""

_NO_WORDS: list[str] = []
_Ticks = list[tuple[float, list[float]]]
_NO_TICKS: _Ticks = []


class TimeAxis(pg.AxisItem):
    """The time axis. It has the same labels as the timeline. Its values are in ms."""

    def __init__(self, box: pg.ViewBox) -> None:
        super().__init__("bottom", linkView=box)
        self.enableAutoSIPrefix(enable=False)
        self._times = SINCE_START
        self._labels: dict[float, str] = {}

    def show_times(self, times: TimeDisplay) -> None:
        """Choose how the labels show times."""
        if times != self._times:
            self._times, self.picture = times, None
            self.update()

    @guarded(default=_NO_TICKS)
    def tickValues(self, minVal: float, maxVal: float, size: float) -> _Ticks:  # noqa: N803 - pyqtgraph's names
        """Return the distance and the places of the ticks."""
        width, span_ms = max(size, 1.0), max(maxVal - minVal, 0.001)
        scale = TimeScale(minVal * 1_000, span_ms * 1_000 / width, width)
        digit_px = QFontMetricsF(self.font()).horizontalAdvance("0")
        unit = f" {self._times.unit}".rstrip()
        found: tuple[Tick, ...] = ()
        for digits in range(4, _LONGEST):  # as many labels as fit
            found = ticks(scale, digits * digit_px, self._times)
            last_px = width - (digits / 2 - 2) * digit_px  # later labels would be cut off
            found = tuple(tick for tick in found if scale.x(tick.time_us) <= last_px)
            if len(found) < 2:  # the label 0 alone would not show the scale
                denser = ticks(scale, width / 8, self._times)
                found = denser[len(denser) // 2 :][:1]
                break
            if all(len(tick.label + unit) < digits for tick in found):
                break
        self._labels = {tick.time_us / 1_000: tick.label + unit for tick in found}
        return [(span_ms / max(len(found), 1), list(self._labels))]

    @guarded(default=_NO_WORDS)
    def tickStrings(self, values: list[float], scale: float, spacing: float) -> list[str]:
        """Return the labels of the ticks."""
        del scale, spacing
        return [self._labels.get(value, "") for value in values]
