"""The parts of the cluster diagram, each with its size and the function that paints it.

The window paints each shape once into an image, and a shared page contains it as a drawing. So both show
the same symbols.
"""

from collections.abc import Callable, Hashable, Iterable, Iterator
from functools import lru_cache
from math import hypot
from typing import NamedTuple, TypeVar

from PySide6.QtCore import QLineF, QPointF, QRectF
from PySide6.QtGui import QBrush, QColor, QFont, QFontMetricsF, QLinearGradient, QPainter

from raftviz.ui.base.theme.chart_style import colored, paint_selection
from raftviz.ui.base.theme.geometry import Box, Line
from raftviz.ui.base.theme.theme import Theme, blend, first_with_color
from raftviz.ui.stage.ring import glyphs, message_data, message_glyphs, symbol_data
from raftviz.ui.stage.ring.glyphs import CENTER, pen
from raftviz.ui.stage.ring.picture import ClusterPicture

Symbol = TypeVar("Symbol")


class Shape(NamedTuple):
    """A symbol around the point (0, 0). Shapes with the same ``key`` look the same.

    ``paint`` receives the painter, the theme and the family of the font.
    """

    key: Hashable
    wide: float
    high: float
    paint: Callable[[QPainter, Theme, str], None]


Placed = tuple[Shape, float, float]
"""A shape and the position of its center."""


def server(face: symbol_data.ServerFace) -> Shape:
    """Return a server without its timer."""
    side = 2 * ((1.32 if face.is_small else 1.09) * face.radius + 3)
    return Shape(face, side, side, lambda p, *look: glyphs.server(p, face, *look))


def timer(face: symbol_data.ServerFace) -> tuple[float, Shape, Shape]:
    """Return the radius of a server's timer, its complete ring, and the round end of its arc."""
    radius, thick = _timer_sizes(face)
    term = face.term if face.role == "leader" else None

    def ring(p: QPainter, theme: Theme, _: str) -> None:
        colored(p, pen(_timer_color(face, theme), thick)).drawEllipse(CENTER, radius, radius)

    def knob(p: QPainter, theme: Theme, _: str) -> None:
        colored(p, None, _timer_color(face, theme)).drawEllipse(CENTER, 0.6 * thick, 0.6 * thick)

    outer, small = 2 * radius + thick + 2, 2.9 * thick + 2
    ring_shape = Shape(("timer", term, radius), outer, outer, ring)
    return radius, ring_shape, Shape(("knob", term, radius), small, small, knob)


def timer_arc(face: symbol_data.ServerFace, left: float) -> Shape:
    """Return the remaining part of a timer's ring. ``left`` is from 1 to 0."""
    (radius, thick), ring = _timer_sizes(face), timer(face)[1]

    def paint(p: QPainter, theme: Theme, _: str) -> None:
        box = QRectF(-radius, -radius, 2 * radius, 2 * radius)
        colored(p, pen(_timer_color(face, theme), thick))
        p.drawArc(box, 90 * 16, -round(360 * 16 * left))  # in sixteenths of a degree

    return ring._replace(key=(ring.key, left), paint=paint)


def _timer_sizes(face: symbol_data.ServerFace) -> tuple[float, float]:
    """Return the radius and the thickness of a timer's ring."""
    return face.radius + max(2.5, 0.115 * face.radius), max(1.4, 0.062 * face.radius)


def _timer_color(face: symbol_data.ServerFace, theme: Theme) -> str:
    return theme.term(face.term).line if face.role == "leader" else theme.timer


@lru_cache(maxsize=1024)
def message(face: message_data.MessageFace) -> Shape:
    """Return the dot of a message."""
    size = 2 * face.half_w + 3, 2 * face.half_h + 5
    return Shape(face, *size, lambda p, theme, _: message_glyphs.message(p, face, theme))


@lru_cache(maxsize=256)
def caption(face: message_data.CaptionFace) -> Shape:
    """Return the caption of a message."""
    size = 2 * face.half_w + 2, 2 * face.half_h + 2
    return Shape(face, *size, lambda p, *look: message_glyphs.caption(p, face, *look))


paint_route = message_glyphs.route


def tail(way: message_data.Way, length: float) -> Shape:
    """Return the fading line behind a message.

    Each direction has its own shape, because rotating an image takes 30 times as long as copying it.
    """
    (ux, uy), term, width = way.line.direction, way.face.term, 0.34 * way.face.size

    def paint(p: QPainter, theme: Theme, _: str) -> None:
        head, side = QPointF(ux, uy) * (length / 2), QPointF(-uy, ux) * (width / 2)
        color, fading = QColor(message_glyphs.line_color(theme, term)), QLinearGradient(-head, head)
        for part, alpha in ((0.0, 0), (0.55, 150), (1.0, 230)):
            color.setAlpha(alpha)
            fading.setColorAt(part, color)
        corners = [side - head, side + head, head - side, -head - side]
        colored(p, None, QBrush(fading)).drawConvexPolygon(corners)

    key = ("tail", term, round(40 * ux), round(40 * uy), length)
    return Shape(key, abs(ux) * length + width + 2, abs(uy) * length + width + 2, paint)


def lost_cross(size: float) -> Shape:
    """Return the cross at the place where a message was lost."""

    def paint(p: QPainter, theme: Theme, _: str) -> None:
        for color, width in ((theme.surface, 0.42), (theme.text, 0.2)):
            p.strokePath(glyphs.cross(0.5 * size), pen(color, width * size))

    return Shape(("cross", size), 1.5 * size, 1.5 * size, paint)


def selection(radius: float) -> Shape:
    """Return the ring around a selected object."""
    box, side = QRectF(-radius, -radius, 2 * radius, 2 * radius), 2 * radius + 12
    return Shape(
        ("ring", radius),
        side,
        side,
        lambda p, theme, _: paint_selection(p, box, theme, round_ends=True),
    )


def caption_selection(face: message_data.CaptionFace) -> Shape:
    """Return the frame around a selected caption."""
    box = QRectF(-face.half_w, -face.half_h, 2 * face.half_w, 2 * face.half_h)
    return Shape(
        ("frame", face.half_w, face.half_h),
        box.width() + 12,
        box.height() + 12,
        lambda p, theme, _: paint_selection(p, box, theme, round_ends=False),
    )


def resting(picture: ClusterPicture, family: str) -> Iterator[Placed]:
    """Yield the clients, votes, labels and badges. They stay the same between two events."""
    for client in picture.clients:
        yield _placed(client.box.grown(2, 2), client, client, glyphs.client)
    for pip in picture.pips:
        alike = pip.state, pip.reach, first_with_color(pip.picked.term), pip.picked.is_pre_vote
        yield _placed(pip.box.grown(1.5, 1.5), alike, pip, glyphs.vote_pip)
    for label in picture.labels:
        yield _label(label, family)
    if rules := picture.rules:
        yield _placed(rules.box.grown(2, 2), rules, rules, glyphs.rules_mark)
    if voters := picture.voters:
        yield _placed(voters.box.grown(2, 2), voters, voters, glyphs.voters_key)


def _placed(
    box: Box, key: Hashable, symbol: Symbol, draw: Callable[[QPainter, Symbol, Theme, str], None]
) -> Placed:
    shape = Shape(key, box.w, box.h, lambda p, *look: draw(p, symbol, *look))
    return shape, box.x + box.w / 2, box.y + box.h / 2


@lru_cache(maxsize=256)
def _label(label: symbol_data.Label, family: str) -> Placed:
    def font() -> QFont:
        return glyphs.font_of(family, label.size, bold=label.bold)

    metrics = QFontMetricsF(font())
    wide, high, ascent = metrics.horizontalAdvance(label.text), metrics.height(), metrics.ascent()
    is_badge = label.tone == "accent"
    side = symbol_data.BADGE_PADDING * label.size * is_badge

    def draw(p: QPainter, label: symbol_data.Label, theme: Theme, _: str) -> None:
        # In a crowded diagram, links can pass behind a label.
        ground = QRectF(-wide / 2 - 1, -0.55 * label.size, wide + 2, 1.15 * label.size)
        if is_badge:
            pill = QRectF(-wide / 2 - side, -0.62 * label.size, wide + 2 * side, 1.28 * label.size)
            colored(p, None, theme.accent_soft).drawRoundedRect(
                pill, pill.height() / 2, pill.height() / 2
            )
        else:
            colored(p, None, theme.surface).drawRoundedRect(ground, 3, 3)
        p.setFont(font())
        p.setPen(QColor(getattr(theme, label.tone)))
        p.drawText(QPointF(-round(wide / 2), ascent - round(high / 2)), label.text)

    left = label.box.x + (label.box.w - wide) * (label.align + 1) / 2
    box = Box(left, label.box.y + (label.box.h - high) / 2, wide, high).grown(1 + side, 1)
    return _placed(box, (label.text, font().pixelSize(), label.bold, label.tone), label, draw)


# Parts that are painted at their positions in the diagram


def paint_links(p: QPainter, picture: ClusterPicture, theme: Theme) -> None:
    """Paint the links between the servers, their cuts, and the partition lines."""
    between, radius = [link for link in picture.links if link.source > 0], picture.servers[0].radius
    walls = [QLineF(*wall) for wall in picture.walls]
    p.setPen(pen(theme.surface, 13))
    p.drawLines(walls)
    many = len(between) > 70
    # If there are many links, use a lighter color. Otherwise, they would look like a gray area.
    color = blend(theme.link, theme.surface, 0.72) if many else theme.link
    for is_dead, dashes in ((False, ()), (True, (0.1, 5.0))):
        p.setPen(pen(color, 0.7 if many else 1.4 * theme.stroke, *dashes))
        p.drawLines([QLineF(*link.line) for link in between if link.is_dead is is_dead])
    width = max(1.4, min(3.0, 0.06 * radius))
    p.setPen(pen(theme.broken, width * theme.stroke, 3, 2.4))
    p.drawLines(walls)
    for link in between:
        if link.cut is not None and not (link.cut.both and link.cut.by_partition):
            glyphs.cut(p, link.cut, max(6.0, min(20.0, 0.26 * radius)), theme)


def paint_client_links(p: QPainter, lines: Iterable[Line], theme: Theme) -> None:
    """Paint the links between waiting clients and the servers that must respond."""
    p.setPen(pen(theme.link, 1.4, 4, 2))
    p.drawLines([QLineF(*line) for line in lines])


def paint_ties(p: QPainter, captions: Iterable[message_data.CaptionSign], theme: Theme) -> None:
    """Paint a thin line from each message to its caption, unless the caption covers the message."""
    apart = [
        QLineF(*one.tie)
        for one in captions
        if abs(one.y - one.dot_y) > one.face.half_h or abs(one.x - one.dot_x) > one.face.half_w
    ]
    if apart:
        p.setPen(QColor(theme.muted))
        p.drawLines(apart)


def paint_jump(p: QPainter, jump: message_data.JumpSign, theme: Theme) -> None:
    """Paint a dashed arrow for a message that the user delivered early.

    The arrow covers the part of the link that the message skipped.
    """
    size, color = jump.way.face.size, theme.term(jump.way.face.term).line
    begin, end = QPointF(jump.x, jump.y), QPointF(jump.end_x, jump.end_y)
    along = QPointF(*jump.way.line.direction) * size
    colored(p, pen(color, 0.16 * size)).drawEllipse(begin, 0.5 * size, 0.5 * size)
    if hypot(jump.end_x - jump.x, jump.end_y - jump.y) > 1.6 * size:
        p.setPen(pen(color, 0.16 * size, 2.6, 2.2))
        p.drawLine(begin + along * 0.5, end - along * 0.8)
        back, side = end - along * 0.8, QPointF(-along.y(), along.x()) * 0.45
        colored(p, None, color).drawConvexPolygon([end, back + side, back - side])
