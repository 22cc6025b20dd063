"""Calculates the lanes on which messages travel. Each direction of a link has a lane of its own.

A lane is a flat arc. It bends further if it would touch another server.
"""

from functools import lru_cache
from itertools import pairwise
from math import hypot, inf
from typing import NamedTuple

from raftviz.raft.addresses import Address
from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.stage.ring.layout import ISLAND_GAP
from raftviz.ui.stage.ring.layout_types import RingLayout

_BENDS = (0.0, 0.06, -0.06, 0.12, -0.12, 0.18, -0.18, 0.24, -0.24, 0.32, -0.32)
"""How far the middle of a link can move to the inside, as fractions of its length."""

_STEPS = 24
"""The number of parts into which a search divides a lane."""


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
    bend = _bend(plan, min(source, target), max(source, target))
    lane = _arc(plan, source, target, (bend if source < target else -bend) + _spread(plan))
    if not is_cut:
        return lane
    island, other = plan.island_of(source), plan.island_of(target)
    if island is None or other is None or island is other:
        return lane.until(0.5)
    shore = island.box.grown(*[ISLAND_GAP * plan.font / 2] * 2)
    parts = (step / 100 for step in range(1, 100))
    return lane.until(next((part for part in parts if not shore.contains(*lane.at(part))), 0.5))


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
def link_of(plan: RingLayout, low: Address, high: Address) -> Lane:
    """Return the curve between the two lanes of a link. ``low`` is the lower address."""
    return _arc(plan, low, high, _bend(plan, low, high))


def _spread(plan: RingLayout) -> float:
    """Return the distance between the middle of a lane and the middle of its link."""
    return 1.4 * plan.token


def _arc(plan: RingLayout, source: Address, target: Address, bend: float) -> Lane:
    """Return an arc from rim to rim, whose middle is about ``bend`` pixels beside the straight line."""
    line = LineSegment(*plan.anchor(source), *plan.anchor(target))
    (ux, uy), (x, y) = line.direction, line.at(0.5)
    cx, cy = x - 2 * uy * bend, y + 2 * ux * bend

    def end(address: Address) -> tuple[float, float]:
        x, y = plan.anchor(address)
        ux, uy = LineSegment(x, y, cx, cy).direction
        reach = plan.reach if address > 0 else 0.0
        if min(source, target) < 0 < address and uy < -0.8 and (crown := plan.crown_room(address)):
            reach = y - crown.y + plan.token
        away = min(reach, 0.9 * hypot(cx - x, cy - y))
        return x + ux * away, y + uy * away

    return Lane(*end(source), cx, cy, *end(target))


@lru_cache(maxsize=2048)
def _bend(plan: RingLayout, low: Address, high: Address) -> float:
    """Return how far a link bends, so that it touches no other server."""
    if not plan.has_labels:
        return 0.0
    line, island = LineSegment(*plan.anchor(low), *plan.anchor(high)), plan.island_of(high)
    inside = island.box.at(0.5, 0.5) if island else (plan.ring.x, plan.ring.y)
    length = hypot(line.x2 - line.x1, line.y2 - line.y1) * (1 if line.side(*inside) >= 0 else -1)
    others = [spot for server, spot in plan.servers.items() if server not in (low, high)]

    def overlap(bend: float) -> float:
        arcs = [_arc(plan, low, high, bend + side * _spread(plan)) for side in (1, -1)]
        points = [point for arc in arcs for point in arc.points(16)]
        is_hidden = any(box.contains(*point) for box in plan.clients.values() for point in points)
        if is_hidden or any(not (0 < x < plan.width and 0 < y < plan.footer.y) for x, y in points):
            return inf
        nearest = min((hypot(x - o.x, y - o.y) for x, y in points for o in others), default=inf)
        return max(0.0, plan.reach + 2 - nearest)

    return min((part * length for part in _BENDS), key=overlap) if overlap(0.0) else 0.0


@lru_cache(maxsize=4096)
def free_stretch(
    plan: RingLayout, lane: Lane, half_w: float, half_h: float, barred: tuple[Box, ...]
) -> tuple[float, float] | None:
    """Return the positions between which a capsule covers no server and no ``barred`` box, or None."""
    start, longest = 0, (0, -1)
    for at, point in enumerate(lane.points(_STEPS)):
        box = Box.around(*point, half_w, half_h)
        if not plan.is_free(box) or any(map(box.touches, barred)):
            start = at + 1
        elif at - start > longest[1] - longest[0]:
            longest = start, at
    return (longest[0] / _STEPS, longest[1] / _STEPS) if longest[1] >= 0 else None
