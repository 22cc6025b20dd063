"""A cache of the timeline's painted chart.

During playback, most of the chart only scrolls by a few pixels. The cache scrolls the existing
pixmap, and only the changed part is painted again.
"""

from math import floor

from PySide6.QtCore import QRectF, QSize
from PySide6.QtGui import QColor, QPainter, QPixmap

from raftviz.ui.base.theme.time_axis import TimeScale

EDGE_PX = 12.0
"""How far arrowheads and symbols can extend to the left and right of their position, in pixels."""

_NEAR = 1e-3
"""If a scroll distance is this close to a whole number of pixels, it counts as a whole number."""


class PaintedChart:
    """The last painted chart of the timeline, and the time range that this chart shows."""

    def __init__(self) -> None:
        self.pixmap = QPixmap()
        self._key: object = None
        self._start_us = 0.0
        self._settled_us = 0.0

    def carry_on(self, of: object, scale: TimeScale, height: int, ratio: float) -> float:
        """Scroll the painted chart to the time range of ``scale``.

        Return the left edge of the part that must be painted again. ``of`` is a value that changes
        if the whole chart must be painted again, for example because of a new theme. The result is
        then 0.
        """
        size = QSize(round(scale.width * ratio), round(height * ratio))
        moved = (scale.start_us - self._start_us) / scale.us_per_px * ratio
        whole = round(moved)
        settled_x = floor(max(scale.x(self._settled_us), 0.0) - EDGE_PX)
        exposed_x = floor(scale.width - whole / ratio - EDGE_PX)
        x = min(settled_x, exposed_x)
        old = self._key != of or self.pixmap.size() != size or abs(moved - whole) > _NEAR
        if old or whole < 0 or x <= 0:
            self.pixmap = QPixmap(size)
            self.pixmap.setDevicePixelRatio(ratio)
            x = 0
        elif whole:
            self.pixmap.scroll(-whole, 0, self.pixmap.rect())
        self._key, self._start_us = of, scale.start_us
        return x

    def painter(self, x: float, ground: QColor) -> QPainter:
        """Clear the part of the chart to the right of ``x``, and return a painter for this part."""
        painter = QPainter(self.pixmap)
        size = self.pixmap.deviceIndependentSize()
        strip = QRectF(x, 0, size.width() - x, size.height())
        painter.setClipRect(strip)
        painter.fillRect(strip, ground)
        return painter

    def settle(self, settled_us: float) -> None:
        """Store the time before which new events cannot change the chart."""
        self._settled_us = settled_us
