"""Places the deciding fields of one message beside its token, where they cover nothing."""

from collections.abc import Collection, Sequence
from functools import lru_cache
from math import hypot

from raftviz.ui.base.theme.geometry import Box, LineSegment, text_width
from raftviz.ui.stage.ring.layout_types import RingLayout, line_height, token_font
from raftviz.ui.stage.ring.link_curves import LinkCurve
from raftviz.ui.stage.ring.message_data import FieldsSign, MessageSign

_GRID, _GAP = 8, 7
"""The distance in pixels between the places that the search tries, and the gap around the fields."""


def fields_sign(
    plan: RingLayout,
    messages: Sequence[MessageSign],
    named: Collection[int],
    taken: Sequence[Box] = (),
) -> FieldsSign | None:
    """Return the fields of the named message, or None if they add nothing or have no room.

    If several messages are named and have the same fields, the first one shows them.
    """
    signs = [sign for sign in messages if sign.id in named]
    wordings = {words.fields for sign in signs if (words := sign.trajectory.look.words)}
    if len(wordings) != 1 or (lines := wordings.pop()) == (signs[0].face.text,):
        return None
    boxes = (*taken, *(sign.box for sign in messages))
    curves = frozenset(sign.curve for sign in messages)
    others = tuple((sign.x, sign.y) for sign in messages if sign.id not in named)
    return _placed(plan, lines, (signs[0].x, signs[0].y), others, boxes, curves)


def _gaps(room: float, length: float, token: float) -> list[tuple[int, float]]:
    """Return the places of a box along one axis, each with the box's distance from the token."""
    places = range(_GAP, int(room - length), _GRID)
    return [(at, max(at - token, 0.0, token - at - length)) for at in places]


@lru_cache(maxsize=16)
def _placed(
    plan: RingLayout,
    lines: tuple[str, ...],
    token: tuple[float, float],
    others: tuple[tuple[float, float], ...],
    taken: tuple[Box, ...],
    curves: frozenset[LinkCurve],
) -> FieldsSign | None:
    """Return the free box for these lines that is nearest to a token, or None if no place is free.

    Prefer a box whose line to the token crosses no server, and of those, one that can't be mistaken for
    the label of one of the ``others``.
    """
    font = token_font(plan)
    wide = max(text_width(line, font) for line in lines) + 0.5 * font
    high = len(lines) * line_height(font) + 0.5 * font
    across, down = _gaps(plan.width, wide, token[0]), _gaps(plan.height, high, token[1])
    corners = sorted((hypot(dx, dy), x, y) for x, dx in across for y, dy in down)
    points = [point for curve in curves for point in curve.points(16)]
    nearest = uncrossed = None
    for distance, x, y in corners:
        box = Box(x, y, wide, high)
        room = box.grown(_GAP, _GAP)
        if any(map(room.touches, taken)) or not plan.is_free(room):
            continue
        if any(room.contains(*point) for point in points):
            continue
        sign = FieldsSign(lines, box, token, font)
        line = LineSegment(*token, *sign.anchor)
        if all(line.distance(*plan.center(server)) > plan.radius for server in plan.servers):
            if all(distance <= hypot(*box.distances(*other)) for other in others):
                return sign
            uncrossed = uncrossed or sign
        nearest = nearest or sign
    return uncrossed or nearest
