"""Draws messages, their lanes, and the links that are cut or slow.

The color shows the term of a message. Requests are filled and have corners. Responses are hollow: round if
they say yes, and pointed if they say no.
"""

from functools import lru_cache
from math import pi, sin

from PySide6.QtCore import QLineF, QPointF, QRectF
from PySide6.QtGui import QPainter, QPainterPath, QPen

from raftviz.ui.base.theme.chart_style import colored
from raftviz.ui.base.theme.geometry import text_width
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.stage.ring import glyphs
from raftviz.ui.stage.ring.capsules import MARK, PADDING, row_height, row_width
from raftviz.ui.stage.ring.glyphs import font_of, lines, pen, words
from raftviz.ui.stage.ring.lanes import Lane
from raftviz.ui.stage.ring.message_data import LaneSign, MessageFace
from raftviz.ui.stage.ring.symbol_data import LinkSign

WORDED_WIDTH = 1.7
"""How much thicker the lane of a capsule is. A capsule can cover other lanes, and must not seem to be theirs."""


def _line_color(face: MessageFace, theme: Theme) -> str:
    if face.outline == "lost":
        return theme.broken
    return theme.term(face.color).line if face.color else theme.muted


def message(p: QPainter, face: MessageFace, theme: Theme, family: str = "") -> None:
    """Draw a capsule or a token, centered on (0, 0)."""
    wide, high, line, outline = face.half_w, face.half_h, _line_color(face, theme), face.outline
    box, body, width = QRectF(-wide, -high, 2 * wide, 2 * high), QPainterPath(), 1.5 * theme.stroke
    fill, ink, colors = theme.surface, theme.text, theme.term(face.color)
    if outline == "request":
        fill, ink = (colors.solid, colors.on_solid) if face.color else (theme.muted, theme.surface)
    if outline == "no":
        tip, line = min(0.6 * high, 0.8 * (face.font or high)), theme.text
        right = (wide - tip, -high), (wide, 0), (wide - tip, high)
        body = lines((*right, *((-x, -y) for x, y in right)))
        body.closeSubpath()
    else:
        is_round = outline == "yes" or (face.is_routine and not face.rows)
        corner = min(high, 1.1 * (face.font or high)) if is_round else 0.45 * (face.font or high)
        body.addRoundedRect(box, corner, corner)
    if outline != "lost":
        # A thin gap separates the message from others that it passes.
        colored(p, pen(theme.surface, width + 2)).drawPath(body)
        colored(p, pen(line, width), fill).drawPath(body)
    elif face.rows:
        colored(p, None, theme.broken_soft).drawPath(body)
    if not face.rows:
        _mark(p, face, 0.0, high, line if outline != "request" else ink, theme)
        return
    left = -wide + face.font * (PADDING + 0.25 * (outline == "no"))
    _mark(
        p,
        face,
        left + 0.42 * face.font,
        0.7 * face.font,
        ink if outline == "request" else line,
        theme,
    )
    has_mark = outline != "request" or face.is_held
    _rows(p, face, MARK * face.font * has_mark / 2, ink, theme, family)


def _mark(p: QPainter, face: MessageFace, x: float, size: float, ink: str, theme: Theme) -> None:
    """Draw the mark of a message in a circle with the radius ``size``."""
    if face.is_held:
        glyphs.pause(p, QPointF(x, 0), 0.55 * size, ink)
    elif face.outline == "lost":
        half = 0.5 * size if face.rows else max(0.7 * size, 3.5)
        p.strokePath(glyphs.cross(half).translated(x, 0), pen(ink, 2.2 * theme.stroke))
    elif face.asks and size >= 4:
        mark = QPainterPath()
        hook = QRectF(-0.3 * size, -0.58 * size, 0.6 * size, 0.52 * size)
        mark.arcMoveTo(hook, 170)
        mark.arcTo(hook, 170, -250)
        mark.lineTo(0, 0.18 * size)
        mark.addPath(lines(((0, 0.55), (0, 0.56)), size=size))
        p.strokePath(mark, pen(ink, 0.2 * size))
    elif face.outline != "request" and (face.rows or not face.is_routine) and size >= 4:
        mark = glyphs.tick(0.85 * size) if face.outline == "yes" else glyphs.cross(0.4 * size)
        p.strokePath(mark.translated(x, 0), pen(ink, 0.2 * size))


def _rows(
    p: QPainter, face: MessageFace, middle: float, ink: str, theme: Theme, family: str
) -> None:
    size, font = face.font, font_of(family, face.font)
    top = -sum(row_height(row, size) for row in face.rows) / 2
    for row in face.rows:
        wide, high = row_width(row, size), row_height(row, size)
        x, y, used = middle - wide / 2, top + high / 2, text_width(row.text, size)
        if row.text:
            words(p, row.text, x + used / 2, y, font, ink)
        if row.tile:
            colors, tile = theme.term(row.tile_color), row_width(row._replace(text=""), size)
            box = QRectF(x + wide - tile, top + 0.5, tile, high - 1)
            colored(p, None, colors.fill).drawRoundedRect(box, 0.3 * size, 0.3 * size)
            words(p, row.tile, box.center().x(), y, font, colors.on_fill)
        top += high


@lru_cache(maxsize=256)
def lane_pens(sign: LaneSign, theme: Theme) -> tuple[QPen, QPen]:
    """Return the pens for a lane behind and ahead of its message. The first line covers the second."""
    face, color = sign.face, _line_color(sign.face, theme)
    width = max(1.0, (0.16 if face.is_routine else 0.19) * sign.size) * theme.stroke
    width *= WORDED_WIDTH if sign.has_words else 1
    behind = pen(blend(theme.surface, color, 0.4 if face.is_routine else 0.55), width + 0.4)
    return behind, pen(
        blend(theme.surface, color, 0.7) if face.is_routine else color, width, 0.01, 3
    )


def curve(lane: Lane) -> QPainterPath:
    """Return the path of a lane."""
    path = QPainterPath(QPointF(lane.x1, lane.y1))
    path.quadTo(*lane[2:])
    return path


def lane_ahead(p: QPainter, sign: LaneSign, theme: Theme) -> None:
    """Draw the whole lane as a dotted line with its arrowhead. A lost message has no lane ahead."""
    if sign.face.outline != "lost":
        p.strokePath(curve(sign.lane), lane_pens(sign, theme)[1])
        arrowhead(p, sign, theme)
    if sign.nose:
        _head(p, sign.lane.until(sign.nose), 1.35 * sign.size, nose_color(sign.face, theme))


def nose_color(face: MessageFace, theme: Theme) -> str:
    """Return the color of the arrowhead in front of a capsule."""
    return theme.text if face.outline == "no" else _line_color(face, theme)


def arrowhead(p: QPainter, sign: LaneSign, theme: Theme) -> None:
    """Draw the arrowhead at the receiver, or the cross at which a cut lane ends."""
    if sign.is_cut:
        cross = glyphs.cross(0.6 * sign.size).translated(*sign.lane[4:])
        p.strokePath(cross, pen(theme.broken, 2.2 * theme.stroke))
        return
    size = (0.85 if sign.face.is_routine else 1.2) * sign.size
    _head(p, sign.lane, size, lane_pens(sign, theme)[1].color().name())


def _head(p: QPainter, lane: Lane, size: float, color: str) -> None:
    along = QPointF(*lane.direction(1.0)) * size
    end, side = QPointF(lane.x2, lane.y2) + along * 0.15, QPointF(-along.y(), along.x()) * 0.45
    colored(p, None, color).drawConvexPolygon([end, end - along + side, end - along - side])


def link(p: QPainter, sign: LinkSign, theme: Theme) -> None:
    """Draw a link: with a barrier if it is cut, and with a wave if it is slow."""
    lane, size, path = sign.lane, sign.size, curve(sign.lane)
    if sign.kind == "pointed":
        p.strokePath(path, pen(theme.text, 2 * theme.stroke))
        return
    p.strokePath(path, pen(theme.faint, 1.1 * theme.stroke, 4, 5))
    if sign.one_way:
        _head(p, lane, size, theme.faint)
    middle, along = QPointF(*lane.at(0.5)), QPointF(*lane.direction(0.5))
    across = QPointF(-along.y(), along.x())
    if sign.kind == "cut":
        half = across * size * (1.1 if sign.one_way else 2.2)
        colored(p, pen(theme.text, 0.5 * size)).drawLine(QLineF(middle - half, middle + half))
        return
    steps = [step / 12 for step in range(-18, 19)]
    wave = [middle + (along * step + across * 0.45 * sin(2 * pi * step)) * size for step in steps]
    colored(p, pen(theme.surface, size)).drawLine(wave[0], wave[-1])
    colored(p, pen(theme.muted, 1.5 * theme.stroke)).drawPolyline(wave)
