"""Draws messages: their dots, their captions, and the arrows to their receivers.

The color shows the term of a message. Requests are filled, and responses are hollow.
"""

from PySide6.QtCore import QLineF, QPointF, QRectF
from PySide6.QtGui import QPainter

from raftviz.ui.base.theme.chart_style import colored
from raftviz.ui.base.theme.entry_tile import TileLook, paint_tile, tile_text
from raftviz.ui.base.theme.geometry import text_width
from raftviz.ui.base.theme.message_symbols import REFUSALS, REQUESTS
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.stage.ring.captions import PADDING, TAG, TILE, tag_lines, tag_width
from raftviz.ui.stage.ring.glyphs import CENTER, font_of, pen, words
from raftviz.ui.stage.ring.message_data import DOT, LOST, CaptionFace, MessageFace, Route


def line_color(theme: Theme, term: int) -> str:
    """Return the color of a message's lines. Messages of clients have no term."""
    return theme.term(term).line if term else theme.muted


def message(p: QPainter, face: MessageFace, theme: Theme) -> None:
    """Draw the dot of a message, centered on (0, 0). A held message has a bar on each side."""
    size, color = face.size, line_color(theme, face.term)
    outline = pen(color, max(1.1, 0.15 * size) * theme.stroke)
    colored(p, outline, color if face.shape in REQUESTS else theme.surface)
    if face.says:
        p.drawRoundedRect(
            QRectF(-DOT * size, -DOT * size, 2 * DOT * size, 2 * DOT * size), 1.5, 1.5
        )
    else:
        p.drawEllipse(CENTER, 0.85 * DOT * size, 0.85 * DOT * size)
    for side in (-1, 1) if face.held else ():
        x = side * (face.half_w - 0.22 * size)
        for ink, width in ((theme.surface, 0.42), (theme.text, 0.22)):
            colored(p, pen(ink, width * size)).drawLine(QLineF(x, -0.5 * size, x, 0.5 * size))


def caption(p: QPainter, face: CaptionFace, theme: Theme, family: str) -> None:
    """Draw the caption of a message, centered on (0, 0): its term, its words and its entries.

    Requests have corners, and responses are round. A response that says yes is filled.
    """
    size, color = face.font, line_color(theme, face.term)
    box = QRectF(-face.half_w, -face.half_h, 2 * face.half_w, 2 * face.half_h).adjusted(
        1, 1, -1, -1
    )
    outline, fill, ink = pen(color, 1.5 * theme.stroke), theme.surface, theme.text
    if face.shape == LOST:
        outline, ink = pen(theme.surface, 1), theme.muted
    elif face.shape in REFUSALS:
        outline = pen(theme.text, 1.5 * theme.stroke)
    elif face.shape not in REQUESTS:
        fill = theme.term(face.term).fill if face.term else blend(theme.surface, theme.good, 0.2)
    corner = 0.4 * size if face.shape in REQUESTS else box.height() / 2
    colored(p, outline, fill).drawRoundedRect(box, corner, corner)
    x = -face.half_w + PADDING * size
    tag, lines = tag_width(face.term, face.ends, size), tag_lines(face.term, face.ends)
    for at, line in enumerate(lines):
        y = (at - (len(lines) - 1) / 2) * 1.05 * TAG * size
        words(p, line, x + tag / 2 - 1, y, font_of(family, TAG * size), theme.muted, most=tag)
    wide = text_width(face.words, size)
    words(p, face.words, x + tag + wide / 2, 0, font_of(family, size), ink, most=wide + 2)
    x += tag + wide + 0.3 * size
    for entry, is_committed in face.tiles:
        tile = QRectF(x, box.top() + 2.5, TILE * size - 2, box.height() - 5)
        look = TileLook(entry.term, tile_text(entry), has_term=False, is_dashed=not is_committed)
        paint_tile(p, tile, look, theme, family)
        x += TILE * size
    if face.has_more:
        words(p, "…", x + 0.45 * size, 0, font_of(family, size), theme.text)


def route(p: QPainter, arrow: Route, theme: Theme) -> None:
    """Draw the arrow from the sender of a message to its receiver."""
    color, size = line_color(theme, arrow.term), arrow.size
    end, along = QPointF(arrow.line.x2, arrow.line.y2), QPointF(*arrow.line.direction) * size
    back, side = end - along, QPointF(-along.y(), along.x()) * 0.45
    p.setPen(pen(color, max(1.2, 0.14 * size) * theme.stroke))
    p.drawLine(QPointF(arrow.line.x1, arrow.line.y1), back)
    colored(p, None, color).drawConvexPolygon([end, back + side, back - side])
