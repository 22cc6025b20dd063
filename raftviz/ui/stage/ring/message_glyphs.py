"""Draws messages and their curves.

The color shows the term of a message. Requests are solid, and responses are white.
"""

from collections.abc import Iterable
from functools import lru_cache
from math import cos, hypot, sin, sqrt

from raftviz.ui.base.theme import cluster_symbols
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import (
    Contour,
    Drawing,
    Figure,
    Point,
    Stroke,
    Typeface,
    polygon,
    polylines,
    round_stroke,
    rounded,
    segment,
)
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.stage.ring import glyphs
from raftviz.ui.stage.ring.layout_types import line_height
from raftviz.ui.stage.ring.link_curves import LinkCurve
from raftviz.ui.stage.ring.message_data import FieldsSign, LossSign, MessageFace, TokenCurve
from raftviz.ui.stage.ring.token_faces import MARK, part_width, tile_width

_QUESTION_MARK = (
    (
        (-0.32, -0.3),
        (-0.2, -0.52),
        (0.05, -0.58),
        (0.28, -0.48),
        (0.32, -0.24),
        (0, 0.02),
        (0, 0.16),
    ),
    ((0, 0.56), (0, 0.58)),
)

_NOSE = 1.7
"""How far a nose reaches from the middle line of its token, as a multiple of half the height."""

_FAINT_FILL, _FAINT_LINE, _FAINT_INK = 0.18, 0.45, 0.8
"""The share of its colors that a faint message keeps. Its words must stay legible."""


def line_color(color: int, theme: Theme, *, is_faint: bool = False) -> str:
    """Return the color of a token's outline and nose."""
    line = theme.term(color).line if color else theme.muted
    return blend(theme.surface, line, _FAINT_LINE) if is_faint else line


def _faint_colors(fill: str, theme: Theme) -> tuple[str, str]:
    """Return the fill and the ink of a faint token or tile."""
    return blend(theme.surface, fill, _FAINT_FILL), blend(theme.surface, theme.text, _FAINT_INK)


def corner_of(face: MessageFace) -> float:
    """Return the radius of a message's corners."""
    return 0.35 * face.font if face.tiles or "\n" in face.text else face.half_h


def message(face: MessageFace, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw a token without its nose, centered on (0, 0)."""
    fill, ink, colors, font = theme.surface, theme.text, theme.term(face.color), face.font
    if face.is_request:
        fill, ink = (colors.solid, colors.on_solid) if face.color else (theme.muted, theme.surface)
    if face.is_faint:
        fill, ink = _faint_colors(fill, theme)
    body = rounded(Box.around(0, 0, face.half_w, face.half_h), corner_of(face))
    outline = round_stroke(
        line_color(face.color, theme, is_faint=face.is_faint), 1.4 * theme.stroke
    )
    yield Figure(body, outline, fill)
    left, right = -face.half_w, face.half_w
    if face.is_held:
        yield from glyphs.pause((left + 0.75 * font, 0), 0.33 * font, ink)
        left += MARK * font
    if face.tag and face.is_routine:  # A separate tag would seem to cover the heartbeat.
        yield typeface.around(face.tag, ((left + right) / 2, 0), font, ink, bold=True)
    elif face.tag:
        half = part_width(face.tag, font) / 2
        tag = Box.around(right - half, 0, half, face.half_h)
        yield Figure(rounded(tag, corner_of(face)), outline, theme.surface)
        tag_ink = ink if face.is_faint else outline.color
        yield typeface.around(face.tag, (right - half, 0), font, tag_ink, bold=True)
        right -= 2 * half
    if face.mark:
        yield _mark(face, left + 0.85 * font if face.text else (left + right) / 2, ink)
        left += MARK * font
    lines = face.text.splitlines()
    for at, line in enumerate(lines):
        down = (at - (len(lines) - 1) / 2) * 1.05 * font
        yield typeface.around(line, ((left + right) / 2, down), font, ink, bold=True)
    yield from _tiles(face, (left + right) / 2, theme, typeface)


def _tiles(face: MessageFace, center: float, theme: Theme, typeface: Typeface) -> Drawing:
    widths = [tile_width(tile, face.font) for tile in face.tiles]
    x = center - sum(widths) / 2
    for (text, color), wide in zip(face.tiles, widths, strict=True):
        colors = theme.term(color)
        fill, ink = (colors.fill, colors.on_fill) if color else (theme.surface, theme.text)
        if face.is_faint:
            fill, ink = _faint_colors(fill, theme)
        box = Box.around(x + wide / 2, 0, wide / 2 - 0.7, face.half_h - 1.5 if text else wide / 2)
        yield Figure(rounded(box, 0.2 * face.font), fill=fill)
        if text:
            yield typeface.around(text, (x + wide / 2, 0), face.font, ink, bold=True)
        x += wide


def _mark(face: MessageFace, x: float, ink: str) -> Figure:
    size = 0.7 * face.font
    if face.mark == "ask":
        contour = polylines(*_QUESTION_MARK, size=size, at=(x, 0))
    elif face.mark == "yes":
        contour = cluster_symbols.tick(0.85 * size, (x, 0))
    else:
        contour = cluster_symbols.cross(0.36 * size, (x, 0))
    return Figure(contour, round_stroke(ink, 0.21 * size))


def nose_reach(face: MessageFace) -> float:
    """Return how far the tip of a nose is from the middle line of its token."""
    return (_NOSE + (0.15 if face.tiles else 0.0)) * face.half_h


def nose(face: MessageFace, turn: float, theme: Theme, _: Typeface) -> Drawing:
    """Draw the tip that grows out of a token at (0, 0), in the direction ``turn``.

    The tip lies on the curve. Its base lies on the token's middle line, so the token covers both other corners.
    """
    dx, dy, high = cos(turn), sin(turn), face.half_h
    straight, reach = face.half_w - high, nose_reach(face)
    if abs(dx) * reach <= abs(dy) * straight:
        away = reach / abs(dy)
    else:
        away = straight * abs(dx) + sqrt(reach**2 - (straight * dy) ** 2)
    x, y = away * dx, away * dy
    base = min(max(max(0.0, away - 2.4 * high) * dx, -straight), straight)
    scale = high / hypot(x - base, y)
    across, down = -y * scale, (x - base) * scale
    corners = (x, y), (base + across, down), (base - across, -down)
    color = line_color(face.color, theme, is_faint=face.is_faint)
    yield Figure(polygon(corners), round_stroke(color, 1.4 * theme.stroke), color)


def fields(sign: FieldsSign, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw the deciding fields of a message, and the line to its token."""
    stroke, (x, y) = round_stroke(theme.muted, theme.stroke), sign.box.at(0.5, 0.5)
    yield Figure(segment(sign.token, sign.anchor), stroke)
    yield Figure(rounded(sign.box, 4), stroke, theme.surface)
    for at, line in enumerate(sign.lines):
        down = (at + 0.5 - len(sign.lines) / 2) * line_height(sign.font)
        yield typeface.around(line, (x, y + down), sign.font, theme.text)


def loss(sign: LossSign, theme: Theme) -> Drawing:
    """Draw the curve of a lost message, which ends at a cross."""
    yield Figure(contour_of(sign.curve.curve.until(sign.place)), curve_pen(sign.curve, theme))
    yield from loss_cross(sign.curve.curve.at(sign.place), sign.curve.size, theme)


def loss_cross(at: Point, token_size: float, theme: Theme) -> Drawing:
    """Draw the cross at which a message was lost."""
    size = max(4.0, 0.8 * token_size)
    cross = cluster_symbols.cross(size, at)
    yield Figure(cross, round_stroke(theme.surface, 1.1 * size))
    yield Figure(cross, round_stroke(theme.text, 0.42 * size))


@lru_cache(maxsize=256)
def curve_pen(sign: TokenCurve, theme: Theme) -> Stroke:
    """Return the stroke of a curve. That of a heartbeat is quieter."""
    color = line_color(sign.face.color, theme, is_faint=sign.face.is_faint)
    is_dot = sign.face.is_dot
    width = max(1.0, (0.17 if is_dot else 0.23) * sign.size) * theme.stroke
    return round_stroke(blend(theme.floor, color, 0.5 if is_dot else 0.85), width)


def contour_of(curve: LinkCurve) -> Contour:
    """Return the contour of a curve."""
    return ("move", curve.x1, curve.y1), ("quad", *curve[2:])


def curve_line(sign: TokenCurve, theme: Theme) -> Drawing:
    """Draw a curve without its arrowhead."""
    yield Figure(contour_of(drawn_part(sign)), curve_pen(sign, theme))


def drawn_part(sign: TokenCurve) -> LinkCurve:
    """Return the line of a curve. It ends in its arrowhead or before its bar, so that these stay sharp."""
    short = (0.3 if sign.is_cut else 0.6) * sign.size
    return sign.curve.until(max(0.0, 1 - short / (sign.curve.length or 1)))


def arrowhead(sign: TokenCurve, theme: Theme) -> Drawing:
    """Draw the arrowhead at the receiver, or the barrier at which a cut curve ends."""
    if sign.has_barrier:
        barrier = on_curve(sign.curve, 1.0, sign.size, ((0, -0.8), (0, 0.8)))
        yield Figure(polylines(barrier), round_stroke(theme.text, 0.35 * sign.size))
    elif not sign.is_cut:
        size = (1.0 if sign.face.is_dot else 1.3) * sign.size
        yield head(sign.curve, size, curve_pen(sign, theme).color)


def head(curve: LinkCurve, size: float, color: str) -> Figure:
    """Return an arrowhead at the end of a curve."""
    corners = on_curve(curve, 1.0, size, ((0, 0), (-0.9, 0.4), (-0.9, -0.4)))
    return Figure(polygon(corners), round_stroke(color, 0.12 * size), color)


def on_curve(curve: LinkCurve, part: float, size: float, offsets: Iterable[Point]) -> list[Point]:
    """Return points near a position of a curve. The offsets along and across it are multiples of ``size``."""
    (x, y), (dx, dy) = curve.at(part), curve.direction(part)
    return [
        (x + size * (along * dx - across * dy), y + size * (along * dy + across * dx))
        for along, across in offsets
    ]
