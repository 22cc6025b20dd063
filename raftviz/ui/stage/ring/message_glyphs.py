"""Draws messages, their lanes, and the links that are cut or slow.

The color shows the term of a message. Requests are solid, and responses are white.
"""

from collections.abc import Iterable
from functools import lru_cache
from math import pi, sin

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
from raftviz.ui.stage.ring.capsules import MARK, PADDING
from raftviz.ui.stage.ring.lanes import Lane
from raftviz.ui.stage.ring.layout_types import line_height
from raftviz.ui.stage.ring.message_data import LaneSign, MessageFace
from raftviz.ui.stage.ring.symbol_data import LinkSign


def _line_color(face: MessageFace, theme: Theme) -> str:
    return theme.term(face.color).line if face.color else theme.muted


def corner_of(face: MessageFace) -> float:
    """Return the radius of a message's corners."""
    return min(face.half_h, 1.1 * face.font) if face.lines else face.half_h


def message(face: MessageFace, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw a capsule or a token, centered on (0, 0)."""
    fill, ink, colors = theme.surface, theme.text, theme.term(face.color)
    if face.is_request:
        fill, ink = (colors.solid, colors.on_solid) if face.color else (theme.muted, theme.surface)
    body = rounded(Box.around(0, 0, face.half_w, face.half_h), corner_of(face))
    yield Figure(body, round_stroke(_line_color(face, theme), 1.4 * theme.stroke), fill)
    if face.number:
        yield typeface.around(face.number, (0, 0), face.font, ink, bold=True)
    elif face.lines:
        yield from _mark(face, (PADDING + 0.45) * face.font - face.half_w, 0.7 * face.font, ink)
        x, step = MARK * face.font * bool(face.mark) / 2, line_height(face.font)
        for at, line in enumerate(face.lines):
            yield typeface.around(
                line, (x, (at + 0.5 - len(face.lines) / 2) * step), face.font, ink
            )
    elif face.is_held:
        yield from _mark(face, 0.0, face.half_h, ink)


def _mark(face: MessageFace, x: float, size: float, ink: str) -> Drawing:
    """Draw the mark of a message in a circle with the radius ``size``."""
    if face.is_held:
        yield from glyphs.pause((x, 0), 0.5 * size, ink)
    elif face.mark:
        draw, part = (glyphs.tick, 0.85) if face.mark == "yes" else (glyphs.cross, 0.38)
        yield Figure(draw(part * size, (x, 0)), round_stroke(ink, 0.2 * size))


@lru_cache(maxsize=256)
def lane_pens(sign: LaneSign, theme: Theme) -> tuple[Stroke, Stroke]:
    """Return the strokes for a lane behind and ahead of its message. The first line covers the second."""
    color, is_dot = _line_color(sign.face, theme), sign.face.is_dot
    width = max(1.0, (0.16 if is_dot else 0.25) * sign.size) * theme.stroke
    behind = round_stroke(blend(theme.surface, color, 0.25 if is_dot else 0.45), width + 0.3)
    return behind, round_stroke(blend(theme.surface, color, 0.55 if is_dot else 1), width, 0.01, 3)


def curve(lane: Lane) -> Contour:
    """Return the contour of a lane."""
    return ("move", lane.x1, lane.y1), ("quad", *lane[2:])


def lane_ahead(sign: LaneSign, theme: Theme) -> Drawing:
    """Draw the whole lane as a dotted line with its arrowhead."""
    yield Figure(curve(sign.lane), lane_pens(sign, theme)[1])
    yield from arrowhead(sign, theme)


def arrowhead(sign: LaneSign, theme: Theme) -> Drawing:
    """Draw the arrowhead at the receiver, or the barrier at which a cut lane ends."""
    if sign.is_cut:
        barrier = _on_lane(sign.lane, 1.0, sign.size, ((0, -0.8), (0, 0.8)))
        yield Figure(polylines(barrier), round_stroke(theme.text, 0.35 * sign.size))
        return
    size = (0.85 if sign.face.is_dot else 1.2) * sign.size
    yield from _head(sign.lane, size, lane_pens(sign, theme)[1].color)


def _head(lane: Lane, size: float, color: str) -> Drawing:
    corners = _on_lane(lane, 1.0, size, ((0.15, 0), (-0.85, 0.45), (-0.85, -0.45)))
    yield Figure(polygon(corners), fill=color)


def _on_lane(lane: Lane, part: float, size: float, offsets: Iterable[Point]) -> list[Point]:
    """Return points near a position of a lane. The offsets along and across it are multiples of ``size``."""
    (x, y), (dx, dy) = lane.at(part), lane.direction(part)
    return [
        (x + size * (along * dx - across * dy), y + size * (along * dy + across * dx))
        for along, across in offsets
    ]


def link(sign: LinkSign, theme: Theme) -> Drawing:
    """Draw a link: with a barrier if it is cut, and with a wave if it is slow."""
    lane, size, path = sign.lane, sign.size, curve(sign.lane)
    if sign.kind == "pointed":
        yield Figure(path, round_stroke(theme.accent, 2 * theme.stroke))
        return
    yield Figure(path, round_stroke(theme.faint, theme.stroke))
    if sign.one_way:
        yield from _head(lane, size, theme.faint)
    if sign.kind == "cut":
        half = 1.1 if sign.one_way else 2.2
        barrier = _on_lane(lane, 0.5, size, ((0, -half), (0, half)))
        yield Figure(polylines(barrier), round_stroke(theme.text, 0.5 * size))
        return
    steps = [step / 12 for step in range(-18, 19)]
    wave = _on_lane(lane, 0.5, size, ((step, 0.45 * sin(2 * pi * step)) for step in steps))
    yield Figure(segment(wave[0], wave[-1]), round_stroke(theme.surface, size))
    yield Figure(polylines(wave), round_stroke(theme.muted, 1.5 * theme.stroke))
