"""The curve on which a tile moves from the leader's tally to its place in the committed log.

The tile reaches the committed log before the first column, so it never covers the log of a card.
"""

from bisect import bisect_right
from collections.abc import Iterator
from functools import lru_cache
from itertools import accumulate, product, repeat
from math import atan2, cos, dist, inf, radians, sin
from typing import NamedTuple

from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.base.theme.primitives import Point

_WIDTH, _HEIGHT = 3.2, 2.4
"""The least size of a moving tile, as multiples of the text size."""

_STEPS = 20
_WEIGHTS = [
    ((1 - t) ** 3, 3 * (1 - t) ** 2 * t, 3 * (1 - t) * t**2, t**3)
    for t in [step / _STEPS for step in range(_STEPS + 1)]
]
"""The weights of the four points of a cubic Bézier curve, at each step."""

_TURNS = 0, -30, 30, -60, 60, -100, 100
"""By how many degrees a tile can start beside the direct way."""

_PULLS = (0.4, 0.3), (0.8, 0.15), (0.4, 0.7), (0.8, 0.7)
"""How long a curve keeps its first and its last direction, as parts of the distance between its ends."""


class Discs(NamedTuple):
    """The servers on the ring."""

    centers: tuple[Point, ...]
    radius: float


class CommitCourse(NamedTuple):
    """The ``points`` of a curve with their ``distances`` along it. The ``lifted`` tile descends to its ``place``."""

    points: tuple[Point, ...]
    distances: tuple[float, ...]
    lifted: Box
    place: Box

    def box_at(self, part: float) -> Box:
        """Return the rectangle of the tile after a part of its way, from 0 to 1."""
        points, distances, lifted, place = self
        rest = max(1, dist(points[-1], place.at(0.5, 0.5)))
        passed = part * (distances[-1] + rest)
        if passed < distances[-1]:
            step = bisect_right(distances, passed)
            share = (passed - distances[step - 1]) / (distances[step] - distances[step - 1])
            center = LineSegment(*points[step - 1], *points[step]).at(share)
            return Box.around(*center, lifted.w / 2, lifted.h / 2)
        across = (passed - distances[-1]) / rest
        # A tile that passes other entries stays above them until it is near its place.
        down = across**4 if lifted.x + lifted.w <= place.x else across
        changes = zip(lifted, place, (across, down, down, down), strict=True)
        return Box(*[old + share * (new - old) for old, new, share in changes])


def commit_course(start: Point, place: Box, size: int, discs: Discs, columns: Box) -> CommitCourse:
    """Return the course of a tile with this text size. ``columns`` is the area of all logs and their headings."""
    wide = max(place.w, round(_WIDTH * size))
    high = max(place.h, min(round(_HEIGHT * size), place.y + place.h))
    lifted = Box(columns.x - wide, max(0, place.y + place.h / 2 - high), wide, high)
    room, backwards = Box(0, 0, columns.x, columns.h), (-1, 0)
    if columns.y > 0:  # The cards are below the ring.
        lifted = lifted._replace(x=place.x + place.w - wide)
        room, backwards = Box(0, 0, columns.x + columns.w, lifted.y + high), (0, -1)
    points = _clearest_curve(start, lifted, backwards, room, discs)
    distances = accumulate(map(dist, points, points[1:]), initial=0.0)
    return CommitCourse(points, tuple(distances), lifted, place)


@lru_cache(maxsize=16)
def _clearest_curve(
    start: Point, tile: Box, backwards: Point, room: Box, discs: Discs
) -> tuple[Point, ...]:
    """Return the first curve to ``tile`` that touches no server, or else the one that touches them least."""
    best: tuple[Point, ...] = ()
    least, inside = inf, room.grown(-tile.w / 2, -tile.h / 2)
    reach = discs.radius + dist(tile.at(0, 0), tile.at(0.5, 0.5))
    for curve in _curves(start, tile.at(0.5, 0.5), backwards, inside):
        points, overlap = [], 0.0
        for point in curve:
            points.append(point)
            overlap += max(0, reach - min(map(dist, repeat(point), discs.centers))) ** 2
            if overlap >= least:
                break
        else:
            best, least = tuple(points), overlap
        if not least:
            break
    return best


def _curves(start: Point, end: Point, backwards: Point, room: Box) -> Iterator[Iterator[Point]]:
    """Yield curves with different bends. Each stays in the room, because its control points do."""
    length, direct = dist(start, end), atan2(end[1] - start[1], end[0] - start[0])
    for (first, last), turn in product(_PULLS, _TURNS):
        angle = direct + radians(turn)
        leaving = _control_point(start, (cos(angle), sin(angle)), first * length, room)
        yield _bezier(start, leaving, _control_point(end, backwards, last * length, room), end)


def _control_point(end: Point, direction: Point, length: float, room: Box) -> Point:
    x, y = end[0] + length * direction[0], end[1] + length * direction[1]
    return min(max(x, room.x), room.x + room.w), min(max(y, room.y), room.y + room.h)


def _bezier(*points: Point) -> Iterator[Point]:
    (x0, y0), (x1, y1), (x2, y2), (x3, y3) = points
    for w0, w1, w2, w3 in _WEIGHTS:
        yield w0 * x0 + w1 * x1 + w2 * x2 + w3 * x3, w0 * y0 + w1 * y1 + w2 * y2 + w3 * y3
