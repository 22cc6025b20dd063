"""Paints a log entry as a tile. The logs and the messages that carry entries show the same tile."""

from PySide6.QtCore import QLineF, QPointF, QRectF, Qt
from PySide6.QtGui import QFont, QFontMetricsF, QPainter

from raftviz.raft.log import Entry
from raftviz.raft.quorum import Configuration
from raftviz.system.text_rules import for_display
from raftviz.ui.base.theme.chart_style import CENTER, LEFT, colored, pen, write
from raftviz.ui.base.theme.short_terms import short_terms
from raftviz.ui.base.theme.theme import Theme, blend, contrast

_SMALLEST_PX = 9
"""A text that does not fit in this size is shortened."""

_MOST_DOTS = 12
"""An entry that changes the members shows a dot for each server, up to this number of servers."""

_PALE = 0.55
"""The share of the term's color in a committed entry, if its server does not know about the commit."""

_NARROWEST, _LOWEST, _HIGH = 30, 28, 32
"""The width that a command needs, and the heights that two and three lines need, in pixels."""


def paint_tile(
    painter: QPainter,
    box: QRectF,
    entry: Entry,
    theme: Theme,
    family: str,
    *,
    committed: bool,
    pale: bool = False,
    struck: bool = False,
    has_term: bool = True,
) -> None:
    """Paint an entry with its term and its command. The texts grow with the box.

    A ``committed`` entry has a solid border and, unless it is ``pale``, a strong color. Other entries
    have a dashed border. A ``struck`` entry is crossed out. Without ``has_term``, only the command is written.
    """
    colors, side = theme.term(entry.term), min(box.width(), box.height())
    fill = blend(theme.surface, colors.solid, _PALE if pale else 1.0) if committed else colors.fill
    if pale and theme.dark:  # Orange or yellow mixed with a dark ground would be brown or olive.
        fill = colors.fill
    width = max(1.3, side / 28) * min(theme.stroke, 1.3)
    outline = pen(colors.line, width, *(() if committed else (2.5, 1.8)))
    inner = box.adjusted(width / 2, width / 2, -width / 2, -width / 2)
    colored(painter, outline, fill).drawRoundedRect(inner, side / 7, side / 7)
    if struck:
        # The texts are painted over the line, so that they stay readable.
        painter.setPen(pen(blend(fill, theme.text, 0.6), 1.5 * width))
        painter.drawLine(QLineF(inner.bottomLeft(), inner.topRight()))
        painter.drawLine(QLineF(inner.topLeft(), inner.bottomRight()))
    strong = max(colors.on_solid, theme.text, key=lambda color: contrast(color, fill))
    ink = strong if committed else colors.on_fill
    room = box.adjusted(2, 1, -2, -1)
    if has_term:
        _write_entry(painter, room, entry, family, ink)
    else:
        size = min(0.6 * room.height(), 0.36 * room.width())
        write_fitted(painter, room, for_display(entry.text[:80]), family, size, ink, bold=True)


def _write_entry(painter: QPainter, room: QRectF, entry: Entry, family: str, ink: str) -> None:
    x, y, wide, high = room.x(), room.y(), room.width(), room.height()
    term, members = short_terms(f"t{entry.term}"), entry.configuration
    words = for_display(entry.text[:80])
    if members is not None:
        words = "joint" if members.outgoing else "config"
    if wide + 4 < _NARROWEST:
        write_fitted(painter, room, term, family, min(0.6 * high, 15), ink, bold=True)
    elif high + 2 < (_LOWEST if wide >= 38 else _LOWEST - 7):
        font = sized_font(family, max(_SMALLEST_PX, 0.42 * high))
        used = QFontMetricsF(font).horizontalAdvance(term) + 2
        if len(term) > len("t99") and used > wide / 2:
            used = 0  # The command needs the room, and the color still shows the term.
        else:
            write(painter, room.adjusted(1, 0, 0, 0), term, font, ink, LEFT)
        rest = room.adjusted(used, 0, 0, 0)
        write_fitted(painter, rest, words, family, 0.58 * high, ink, bold=True)
    else:
        has_dots = members is not None and high + 2 >= _HIGH and members.members[-1] <= _MOST_DOTS
        upper, lower = (0.34, 0.32) if has_dots else (0.4, 0.5)
        size = min(0.36 * high, 0.33 * wide)
        term_size = max(10, min(0.29 * high, 0.5 * wide))
        above = QRectF(x + 2, y + 1, wide - 2, upper * high)
        write_fitted(painter, above, term, family, term_size, ink, align=LEFT)
        below = QRectF(x, y + upper * high, wide, lower * high)
        write_fitted(painter, below, words, family, max(12, size), ink, bold=True)
        if members is not None and has_dots:
            _paint_members(painter, members, QRectF(x, y + 0.67 * high, wide, 0.3 * high), ink)


def _paint_members(painter: QPainter, members: Configuration, room: QRectF, ink: str) -> None:
    """Paint a dot for each voter, a ring for each learner, and a tiny dot for each other server.

    During joint consensus, the old voters are above the new voters.
    """
    rows = [members.outgoing, members.voters] if members.outgoing else [members.voters]
    count = members.members[-1]
    pitch = min((room.width() - 4) / count, 0.7 * room.height())
    size = min(0.38 * pitch, 0.42 * room.height() / len(rows))
    left = room.center().x() - pitch * (count - 1) / 2
    for at, voters in enumerate(rows):
        y = room.top() + room.height() * (at + 0.5) / len(rows)
        for server in range(1, count + 1):
            is_learner = server in members.learners
            colors = (pen(ink, 1.1), None) if is_learner else (None, ink)
            radius = size if server in voters or is_learner else 0.3 * size
            place = QPointF(left + pitch * (server - 1), y)
            colored(painter, *colors).drawEllipse(place, radius, radius)


def sized_font(family: str, size: float, *, bold: bool = False) -> QFont:
    """Return a font whose size is in pixels."""
    font = QFont(family)
    font.setPixelSize(max(1, round(size)))
    font.setBold(bold)
    return font


def write_fitted(
    painter: QPainter,
    box: QRectF,
    text: str,
    family: str,
    size: float,
    color: str,
    *,
    bold: bool = False,
    align: Qt.AlignmentFlag = CENTER,
) -> None:
    """Write one line in ``size`` pixels. If it is wider than the box, make it smaller, and then shorter."""
    font = sized_font(family, max(size, _SMALLEST_PX), bold=bold)
    while QFontMetricsF(font).horizontalAdvance(text) > box.width():
        if font.pixelSize() > _SMALLEST_PX:
            font.setPixelSize(font.pixelSize() - 1)
        elif font.bold():
            font.setBold(False)
        else:
            text = QFontMetricsF(font).elidedText(text, Qt.TextElideMode.ElideRight, box.width())
            break
    write(painter, box.adjusted(0, -size, 0, size), text, font, color, align)
