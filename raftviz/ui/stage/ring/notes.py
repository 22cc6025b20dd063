"""Places the note of a server. Each server has a fixed place for it, outside its ring if there is room."""

from collections.abc import Iterator, Sequence
from functools import lru_cache
from itertools import product
from math import cos, pi, sin

from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.stage.model.servers import BOLD_TONES, Words
from raftviz.ui.stage.ring.lanes import lane_of
from raftviz.ui.stage.ring.layout_types import RingLayout, line_height
from raftviz.ui.stage.ring.symbol_data import NoteSign

_USUAL, _WIDEST = 9.0, 11.5
"""The width of the place for a note, and the width from which a line is wrapped, in text sizes."""

_DIRECTIONS = [(cos(pi * turn / 12), sin(pi * turn / 12)) for turn in range(24)]


@lru_cache(maxsize=512)
def note_of(
    plan: RingLayout,
    server: int,
    lines: tuple[Words, ...],
    taken: tuple[Box, ...] = (),
    *,
    may_cover_lanes: bool = False,
) -> NoteSign | None:
    """Return the note with these lines beside a server, or None if it has no room outside ``taken``."""
    if not lines or not plan.has_labels:
        return None
    others = [box for other, box in note_places(plan).items() if other != server]
    lanes = [] if may_cover_lanes else _lane_boxes(plan, server)
    for avoided, widest in product(([*lanes, *others], lanes), (_WIDEST, 5.0)):
        shown = tuple(part for line in lines for part in _wrapped(line, widest))
        wide = max(text_width(text, plan.font, bold=tone in BOLD_TONES) for text, tone in shown)
        high = len(shown) * line_height(plan.font)
        if box := _place(plan, server, wide, high, [*taken, *avoided]):
            return NoteSign(server, shown, box, plan.font)
    return None


@lru_cache(maxsize=16)
def note_places(plan: RingLayout) -> dict[int, Box]:
    """Return the place of a usual note for each server that has room. Capsules avoid these places."""
    places: dict[int, Box] = {}
    for server in plan.servers if plan.has_labels else ():
        size = _USUAL * plan.font, line_height(plan.font)
        if box := _place(plan, server, *size, [*_lane_boxes(plan, server), *places.values()]):
            places[server] = box
    return places


def halves(text: str) -> tuple[str, ...]:
    """Split a text into two lines: after its colon or comma, or else into lines of similar length."""
    parts = text.split()
    splits = [(" ".join(parts[:cut]), " ".join(parts[cut:])) for cut in range(1, len(parts))]
    return min(
        splits, key=lambda two: max(map(len, two)) - 3 * (two[0][-1] in ":,"), default=(text,)
    )


def _wrapped(line: Words, widest: float) -> list[Words]:
    is_wide = text_width(line.text, 10) > 10 * widest
    return [Words(part, line.tone) for part in halves(line.text)] if is_wide else [line]


def _place(
    plan: RingLayout, server: int, wide: float, high: float, avoided: Sequence[Box]
) -> Box | None:
    """Return the free box that touches a server's rim, as far outside as possible."""
    island = plan.island_of(server)
    room = island.box.grown(4, 0) if island else Box(0, 0, plan.width, plan.height)
    for box in _boxes_at_rim(plan, server, wide, high, room):
        is_inside = room.contains(box.x, box.y) and room.contains(box.x + wide, box.y + high)
        if is_inside and plan.is_free(box) and not any(map(box.touches, avoided)):
            return box
    return None


def _boxes_at_rim(
    plan: RingLayout, server: int, wide: float, high: float, room: Box
) -> Iterator[Box]:
    """Yield the possible places of a note, the best one first."""
    x, y, nx, ny = plan.servers[server]
    reach, rightmost = plan.reach + 1, room.x + room.w - wide
    for ux, uy in sorted(_DIRECTIONS, key=lambda way: -way[0] * nx - way[1] * ny):
        # The side or the corner of the box that faces the server lies on the rim.
        left = x + ux * reach - (wide / 2 if abs(ux) < 0.1 else wide * (ux < 0))
        top = y + uy * reach - (high / 2 if abs(uy) < 0.1 else high * (uy < 0))
        if abs(ux) < 0.1:
            left = max(room.x, min(left, rightmost))
        yield Box(left, top, wide, high)
    # A server at the side can have room only between its lanes and the edge.
    left = max(room.x, min(x if nx > 0 else x - wide, rightmost))
    yield Box(left, y - reach - high, wide, high)
    yield Box(left, y + reach, wide, high)


@lru_cache(maxsize=64)
def _lane_boxes(plan: RingLayout, server: int) -> list[Box]:
    """Return small boxes along the lanes of a server."""
    island = plan.island_of(server)
    others = [other for other in (island.servers if island else plan.servers) if other != server]
    lanes = [
        lane_of(plan, *ends) for other in others for ends in ((server, other), (other, server))
    ]
    lanes += [
        lane_of(plan, server, area.servers[0], is_cut=True)
        for area in plan.islands
        if area is not island
    ]
    return [Box.around(*point, 6, 6) for lane in lanes for point in lane.points(12)]
