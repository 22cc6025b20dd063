"""Leads a client around a partition, to a *gate* at the outer edge of its server's side.

A client belongs to no side, and reaches each server. But a line across the tear would look like a message
that passes the partition.
"""

from itertools import pairwise
from math import ceil, dist

from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.base.theme.primitives import Point
from raftviz.ui.stage.ring.layout_types import RingLayout, SideArea

_GATE_DISTANCE = 2.0
"""The distance between two possible gates, in text sizes."""

_BELOW_CLIENTS = 2.0
"""A way runs this many pixels below the upper edge of the sides, so that it touches no other client."""


def gates_of(area: SideArea, font: float) -> list[Point]:
    """Return the points on the outer edge of an area at which a lane can enter, clear of its tears."""
    points = []
    for start, end in pairwise(area.outline[1:]):
        count = ceil(dist(start, end) / (_GATE_DISTANCE * font))
        points += [LineSegment(*start, *end).at((at + 0.5) / count) for at in range(count)]
    return [point for point in points if all(tear.distance(*point) > font for tear in area.tears)]


def way_to(gate: Point, client: Box, plan: RingLayout) -> tuple[Point, ...]:
    """Return the corners of the shorter way from a client to a gate, along the outer edge of all sides."""
    xs, ys = zip(*(point for area in plan.sides for point in area.outline), strict=True)
    left, top, right, bottom = min(xs), min(ys), max(xs), max(ys)
    start = client.at(0.5, 1)
    nearest = min(gate[0] - left, right - gate[0], bottom - gate[1])
    if gate[1] - top <= nearest:
        return start, (start[0], top), gate
    top += _BELOW_CLIENTS
    begin = start, (start[0], top)
    ways = []
    for side, other in ((left, right), (right, left)):
        corners = [(side, top)]
        if abs(gate[0] - side) > nearest:
            corners.append((side, bottom))
            if bottom - gate[1] > nearest:
                corners.append((other, bottom))
        ways.append((*begin, *corners, gate))
    return min(ways, key=length_of)


def length_of(way: tuple[Point, ...]) -> float:
    """Return the length of a line through these points."""
    return sum(dist(*ends) for ends in pairwise(way))
