"""Places the names of the servers beside their lines in the timeline."""

from math import ceil

import attrs
from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QFont, QFontMetricsF

from raftviz.raft.addresses import Naming
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.time_axis import Lanes


@attrs.frozen(eq=False)
class ServerName:
    """The name of a server, and the rectangle of its capital letters."""

    text: str
    font: QFont
    box: QRectF
    is_shown: bool


def server_names(lanes: Lanes, style: Style, naming: Naming) -> list[ServerName]:
    """Return the name of each server. Long names are shortened.

    If the lines are close together, the names are smaller, and short names stand in two columns. If this
    is not enough, only some names are shown.
    """
    font, unit = style.bold, style.unit
    if QFontMetricsF(font).capHeight() + 3 * unit > lanes.pitch:
        font = changed_font(style.tiny, bold=True)
    metrics, room = QFontMetricsF(font), style.gutter - 12 * unit
    texts = [
        metrics.elidedText(naming.name(server), Qt.TextElideMode.ElideMiddle, room)
        for server in range(1, lanes.servers + 1)
    ]
    widths = [metrics.horizontalAdvance(text) for text in texts]
    high, column = metrics.capHeight() + 2, max(widths) + 4 * unit
    every = ceil(high / max(lanes.pitch, 1))
    is_staggered = every == 2 and 2 * column <= room
    names = []
    for at, (text, wide) in enumerate(zip(texts, widths, strict=True)):
        right = style.gutter - 10 * unit - (column if is_staggered and at % 2 == 0 else 0)
        box = QRectF(right - wide, lanes.y(at + 1) - high / 2, wide, high)
        names.append(ServerName(text, font, box, is_staggered or at % every == 0))
    return names
