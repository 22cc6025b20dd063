"""The sizes, colors and pens of the timeline and other charts, and short functions for painting."""

from collections.abc import Iterator
from contextlib import contextmanager

import attrs
from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import (
    QBrush,
    QColor,
    QFont,
    QFontInfo,
    QFontMetricsF,
    QPainter,
    QPen,
)

from raftviz.ui.base.theme.event_codes import MessageCode
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.base.theme.time_axis import Lanes

_USUAL_FONT_PX = 12.0
_THICKEST_PX = 9.0
_LOW_PITCH_PX = 15.0
"""If the row of a server is lower than this, the timeline has its compact form."""


@attrs.frozen(eq=False)
class Style:
    """The colors, fonts and sizes of a chart.

    All sizes are multiplied by ``unit``, which is 1 at the normal font size.
    """

    theme: Theme
    unit: float
    font: QFont
    small: QFont
    tiny: QFont
    bold: QFont

    @classmethod
    def of(cls, theme: Theme, font: QFont) -> "Style":
        """Return the colors, fonts and sizes of a chart that uses this theme and this font."""
        pixels = QFontInfo(font).pixelSize()

        def sized(part: float, *, bold: bool = False) -> QFont:
            made = QFont(font)
            made.setPixelSize(max(9, round(pixels * part)))
            made.setBold(bold)
            return made

        fonts = font, sized(0.84), sized(0.72), sized(0.95, bold=True)
        return cls(theme, pixels / _USUAL_FONT_PX, *fonts)

    @property
    def gutter(self) -> float:
        """The width of the column on the left, which contains the names of the servers."""
        return QFontMetricsF(self.small).horizontalAdvance("branches") + 14 * self.unit

    @property
    def margin(self) -> float:
        """The height of the empty space at the top of the chart."""
        return 6 * self.unit

    @property
    def axis(self) -> float:
        """The height of the time axis at the bottom of the chart."""
        return 19 * self.unit

    def lanes(self, servers: int, height: float, *, flags: bool = False) -> Lanes:
        """Return the vertical positions of the chart's rows. The row of a server is called a lane.

        If ``flags`` is True, there is a row for bookmarks above the lanes. In a low chart,
        bookmarks share the row of the clients.
        """
        unit = self.unit
        above = 15 * unit if flags else 0.0
        inner = max(height - self.margin - self.axis - above, 40.0)
        if inner >= (22 + _LOW_PITCH_PX * servers) * unit:
            return Lanes(
                servers, self.margin + above, inner, min(22 * unit, inner / 4), above, unit
            )
        strip = 15 * unit
        inner = max(height - 2 * unit - self.axis, strip + 25.0)
        return Lanes(servers, 2 * unit, inner, strip, above, unit, is_compact=True)

    def band_px(self, lanes: Lanes, part: float) -> float:
        """Return the thickness in pixels of the bar that shows the role of a server over time.

        ``part`` is 1 for a leader and smaller for other roles.
        """
        return max(1.5, min(7 * self.unit, lanes.pitch * 0.6) * part)

    def line_color(self, term: int, strength: float = 1.0) -> QColor:
        """Return the color of a term's lines. With a lower ``strength``, the color is paler."""
        color = self.theme.term(term).line
        if self.theme.dark:  # Pale lines lose their hue, because dark orange would be brown.
            color = blend(self.theme.muted, color, strength**3)
        return QColor(blend(self.theme.surface, color, strength))

    def message_pen(self, kind: MessageCode, term: int, load: int) -> QPen:
        """Return the pen for the line of a message that carries ``load`` entries."""
        width = min(kind.width * max(load, 1) ** 0.65, _THICKEST_PX)
        return pen(self.line_color(term, kind.strength), width * max(1.0, self.unit))


def pen(color: str | QColor, width: float = 1.0, *dashes: float) -> QPen:
    """Return a pen. ``dashes`` are the lengths of dashes and gaps, as multiples of ``width``."""
    made = QPen(QColor(color), width)
    made.setCapStyle(Qt.PenCapStyle.FlatCap)
    if dashes:
        made.setDashPattern(list(dashes))
    return made


CENTER = Qt.AlignmentFlag.AlignCenter
LEFT = Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter
RIGHT = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter


def colored(
    painter: QPainter, line: QPen | QColor | str | None, fill: QBrush | QColor | str | None = None
) -> QPainter:
    """Set the colors of the next shapes, and return the painter. None means no outline or no fill."""
    painter.setPen(QColor(line) if isinstance(line, str) else line or Qt.PenStyle.NoPen)
    painter.setBrush(QColor(fill) if isinstance(fill, str) else fill or Qt.BrushStyle.NoBrush)
    return painter


@contextmanager
def clipped(painter: QPainter, area: QRectF) -> Iterator[None]:
    """Paint only in an area. Afterwards, the painter has its previous settings again."""
    painter.save()
    painter.setClipRect(area)
    yield
    painter.restore()


def write(
    painter: QPainter,
    box: QRectF,
    text: str,
    font: QFont,
    color: QColor | str,
    align: Qt.AlignmentFlag = CENTER,
) -> None:
    """Paint a text in a box."""
    painter.setFont(font)
    painter.setPen(QColor(color))
    painter.drawText(box, align, text)
