"""Calculates the lanes on which messages travel. Each direction of a link has a lane of its own.

A lane is a flat arc. It bends further if it would touch another server, or if a capsule would not fit on it.
"""

from collections.abc import Iterator
from functools import lru_cache
from itertools import pairwise, product
from math import hypot
from typing import NamedTuple

from raftviz.raft.addresses import Address
from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.stage.ring.layout import ISLAND_GAP
from raftviz.ui.stage.ring.layout_types import RingLayout

_CAPSULES = (6.2, 1.6), (4.0, 1.6)
"""Half the width and half the height of a wide and of a narrow capsule, in text sizes."""

_BENDS = (0.0, 0.06, -0.06, 0.12, -0.12, 0.18, -0.18, 0.24, -0.24, 0.32, -0.32)
"""How far the middle of a link can move to the inside, as fractions of its length."""

_MOST_FOR_CAPSULES = 0.13

NEAR_THE_CUT = 2 / 3
"""The capsule of a message that was lost at a cut is at least at this position. Otherwise it has only a cross."""


class Lane(NamedTuple):
    """A quadratic Bézier curve from (x1, y1) to (x2, y2), with the control point (cx, cy)."""

    x1: float
    y1: float
    cx: float
    cy: float
    x2: float
    y2: float

    def at(self, part: float) -> tuple[float, float]:
        """Return a point of the lane. ``part`` is its position, from 0 (start) to 1 (end)."""
        x1, y1, cx, cy, x2, y2 = self
        rest = 1 - part
        first, middle, last = rest * rest, 2 * rest * part, part * part
        return first * x1 + middle * cx + last * x2, first * y1 + middle * cy + last * y2

    def direction(self, part: float) -> tuple[float, float]:
        """Return the direction at a position, as a unit vector."""
        x1, y1, cx, cy, x2, y2 = self
        return LineSegment(
            *LineSegment(x1, y1, cx, cy).at(part), *LineSegment(cx, cy, x2, y2).at(part)
        ).direction

    def until(self, part: float) -> "Lane":
        """Return the beginning of the lane, up to a position."""
        return Lane(self.x1, self.y1, *LineSegment(*self[:4]).at(part), *self.at(part))

    def points(self, steps: int) -> list[tuple[float, float]]:
        """Return ``steps + 1`` points, from the start to the end."""
        return [self.at(step / steps) for step in range(steps + 1)]

    @property
    def length(self) -> float:
        """The distance between the two ends."""
        return hypot(self.x2 - self.x1, self.y2 - self.y1)

    @property
    def box(self) -> Box:
        """A rectangle that contains the lane."""
        xs, ys = zip(*self.points(6), strict=True)
        return LineSegment(min(xs), min(ys), max(xs), max(ys)).box.grown(2, 2)

    def distance(self, x: float, y: float) -> float:
        """Return the distance between a point and the nearest point of the lane."""
        return min(LineSegment(*p, *q).distance(x, y) for p, q in pairwise(self.points(10)))


@lru_cache(maxsize=4096)
def lane_of(plan: RingLayout, source: Address, target: Address, *, is_cut: bool = False) -> Lane:
    """Return the lane from a sender to a receiver. A cut lane ends at its barrier, or behind its island."""
    island, other = plan.island_of(source), plan.island_of(target)
    if is_cut and island and other and island is not other:
        return _to_shore(plan, source, island.box, other.box)
    bend = _bend(plan, min(source, target), max(source, target))
    lane = _arc(plan, source, target, (bend if source < target else -bend) + _spread(plan))
    return lane.until(0.45) if is_cut else lane


def lane_with_room(
    plan: RingLayout, source: int, target: int, half: tuple[float, float]
) -> Lane | None:
    """Return the straightest lane in whose middle a capsule leaves all servers and both ends free, or None.

    The lane can cross the whole ring, so it suits only a diagram with one message.
    """
    line, ring = LineSegment(*plan.center(source), *plan.center(target)), plan.ring
    (ux, uy), (x, y) = line.direction, line.at(0.5)
    inwards = 1 if ux * (ring.y - y) - uy * (ring.x - x) >= 0 else -1
    others = [plan.center(server) for server in plan.servers if server not in (source, target)]
    for step in range(_STEPS + 1):
        lane = _arc(plan, source, target, inwards * max(ring.a, ring.b) * step / _STEPS)
        box = Box.around(*lane.at(0.5), half[0] + 2, half[1] + 2)
        ends = (
            Box.around(*lane[:2], plan.token, plan.token),
            Box.around(*lane[4:], 2 * plan.token, 2 * plan.token),
        )
        is_free = plan.is_free(box) and not any(map(box.touches, ends))
        if is_free and all(lane.distance(*spot) > plan.reach for spot in others):
            return lane
    return None


@lru_cache(maxsize=256)
def _to_shore(plan: RingLayout, source: int, own: Box, other: Box) -> Lane:
    """Return the one lane of all messages to another island. It passes the servers of its own island."""
    (x, y), shore = plan.center(source), own.grown(*[ISLAND_GAP * plan.font / 2] * 2)
    left, right, top, bottom = shore.x, shore.x + shore.w, shore.y, shore.y + shore.h
    shifts = [plan.radius * step for step in (0, -1, 1, -2, 2, -3, 3, -4, 4)]
    if other.x > own.x + own.w or own.x > other.x + other.w:
        ends = [
            (right if other.x > own.x else left, min(max(y + by, top), bottom)) for by in shifts
        ]
    else:
        ends = [
            (min(max(x + by, left), right), bottom if other.y > own.y else top) for by in shifts
        ]
    lines = [LineSegment(x, y, *end) for end in ends]
    starts = [min(0.9, plan.reach / max(1.0, hypot(line.x2 - x, line.y2 - y))) for line in lines]
    pairs = zip(lines, starts, strict=True)
    lanes = [Lane(*line.at(start), *line.at((1 + start) / 2), *line[2:]) for line, start in pairs]
    return _roomiest(plan, source, lanes)


def _roomiest(plan: RingLayout, source: int, lanes: list[Lane]) -> Lane:
    """Return the first lane that passes the other servers, and has room for a capsule nearest to the cut."""
    island, reach = plan.island_of(source), plan.reach
    others = [
        plan.center(server) for server in (island.servers if island else ()) if server != source
    ]
    barred = [area.box for area in plan.islands if area is not island]
    half = [side * plan.font + 2 for side in _CAPSULES[1]]
    for part, lane in product((NEAR_THE_CUT, 1 / 2, 1 / 3, 1 / 4, 0), lanes):
        box = Box.around(*lane.at(part), *half)
        has_room = not part or (not any(map(box.touches, barred)) and plan.is_free(box))
        if has_room and all(lane.distance(*spot) > reach for spot in others):
            return lane
    return lanes[0]


@lru_cache(maxsize=256)
def link_of(plan: RingLayout, low: Address, high: Address) -> Lane:
    """Return the curve between the two lanes of a link. ``low`` is the lower address."""
    return _arc(plan, low, high, _bend(plan, low, high))


def _spread(plan: RingLayout) -> float:
    """Return the distance between the middle of a lane and the middle of its link."""
    return 1.8 * plan.token


def _arc(plan: RingLayout, source: Address, target: Address, bend: float) -> Lane:
    """Return an arc from rim to rim, whose middle is about ``bend`` pixels beside the straight line."""
    line = LineSegment(*plan.anchor(source), *plan.anchor(target))
    (ux, uy), (x, y) = line.direction, line.at(0.5)
    cx, cy = x - 2 * uy * bend, y + 2 * ux * bend

    def end(address: Address) -> tuple[float, float]:
        x, y = plan.anchor(address)
        ux, uy = LineSegment(x, y, cx, cy).direction
        away = min(plan.rim(address, ux, uy), 0.9 * hypot(cx - x, cy - y))
        return x + ux * away, y + uy * away

    return Lane(*end(source), cx, cy, *end(target))


@lru_cache(maxsize=2048)
def _bend(plan: RingLayout, low: Address, high: Address) -> float:
    """Return how far a link bends. Prefer links that touch nothing, then those with room for a capsule."""
    if not plan.has_labels:
        return 0.0
    line = LineSegment(*plan.anchor(low), *plan.anchor(high))
    island, length = plan.island_of(high), hypot(line.x2 - line.x1, line.y2 - line.y1)
    inside = (
        LineSegment(*island.box[:2], *island.box.moved(*island.box[2:])[:2]) if island else None
    )
    inner_point = inside.at(0.5) if inside else (plan.ring.x, plan.ring.y)
    turn = 1 if line.side(*inner_point) >= 0 else -1
    others = [spot for server, spot in plan.servers.items() if server not in (low, high)]

    ring = [*(island.servers if island else plan.servers)]
    are_neighbors = low in ring and ring.index(high) - ring.index(low) in {1, len(ring) - 1}

    def faults(bend: float) -> Iterator[float]:
        arcs = [_arc(plan, low, high, bend + side * _spread(plan)) for side in (1, -1)]
        points = [point for arc in arcs for point in arc.points(16)]
        nearest = min((hypot(x - o.x, y - o.y) for x, y in points for o in others), default=1e9)
        is_outside = any(not (0 < x < plan.width and 0 < y < plan.footer.y) for x, y in points)
        is_hidden = any(box.contains(*point) for box in plan.clients.values() for point in points)
        yield 1e9 if is_outside or is_hidden else max(0.0, plan.reach + 2 - nearest)
        for wide, tall in reversed(_CAPSULES) if are_neighbors or low < 0 else ():
            boxes = (Box.around(*arc.at(0.5), wide * plan.font, tall * plan.font) for arc in arcs)
            # A strong bend would cross the lanes to other servers.
            yield abs(bend) > _MOST_FOR_CAPSULES * length or not all(map(plan.is_free, boxes))

    best = 0.0
    fewest: tuple[float, ...] = (float("inf"),)
    for bend in (turn * part * length for part in _BENDS):
        if (found := (*faults(bend),)) < fewest:
            best, fewest = bend, found
        if not any(found):
            break
    return best


_STEPS = 24


def free_stretch(
    plan: RingLayout,
    lane: Lane,
    half: tuple[int, int],
    notes: tuple[Box, ...],
    barred: tuple[Box, ...],
) -> tuple[float, float] | None:
    """Return the positions between which a capsule covers no server, or None if it has no room on a lane.

    ``half`` is half its width and height. It leaves ``barred`` free, and if possible ``notes`` and the lane's ends.
    """
    boxes = [Box.around(x, y, half[0] + 2, half[1] + 2) for x, y in lane.points(_STEPS)]
    free = [plan.is_free(box) and not any(map(box.touches, barred)) for box in boxes]
    ends = Box.around(*lane[:2], 3, 3), Box.around(*lane[4:], 1.2 * plan.token, 1.2 * plan.token)
    for avoided in ((*notes, *ends), notes, ()):
        start, longest = 0, (0, -1)
        for at, box in enumerate(boxes):
            if not free[at] or any(map(box.touches, avoided)):
                start = at + 1
            elif at - start > longest[1] - longest[0]:
                longest = start, at
        if longest[1] >= 0:
            return longest[0] / _STEPS, longest[1] / _STEPS
    return None
