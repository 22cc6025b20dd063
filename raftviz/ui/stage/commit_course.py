"""The course of a tile from the leader's tally to its place in the committed log.

A tile that crossed a server, a card, a receipt or another tile would seem to change it. So it goes around
the servers, becomes flat to slide between the committed log and the first card, and rises into its place.
It is no message, so it passes the other sides of a partition along the edge of the ring's area.
"""

from itertools import pairwise
from math import dist
from typing import NamedTuple

from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.base.theme.primitives import Point
from raftviz.ui.stage.ring.exit_route import Obstacle, around_other_sides, clearance, exit_route
from raftviz.ui.stage.ring.layout_types import SideArea

_IN_RING, _IN_GAP = 0.55, 0.85
"""The parts of the motion after which a tile has left the ring, and has reached its column."""

_HALF_WIDTH, _HALF_HEIGHT, _REACH = 1.3, 0.8, 1.55
"""The distances from the center of a tile in the ring to its edges and corners, as multiples of the text size."""

_EDGE = 3
"""Half the thickness of a tile that slides along an edge, in pixels."""


class CommitCourse(NamedTuple):
    """A ``route`` through the ring, the ``gap`` in which the tile slides, and its final ``place``."""

    route: tuple[Point, ...]
    ring: Box
    obstacles: tuple[Obstacle, ...]
    gap: Box
    place: Box
    size: float

    def box_at(self, part: float) -> Box:
        """Return the rectangle of the tile after a part of its motion, from 0 to 1."""
        if part < _IN_RING:
            return self._in_ring(part / _IN_RING)
        below = self.gap._replace(x=self.place.x, w=self.place.w)
        if part < _IN_GAP:
            return _between(self._in_ring(1), below, (part - _IN_RING) / (_IN_GAP - _IN_RING))
        return _between(below, self.place, (part - _IN_GAP) / (1 - _IN_GAP))

    def _in_ring(self, part: float) -> Box:
        """The tile grows out of the tally, and shrinks where the servers leave too little room."""
        lengths = [dist(*ends) for ends in pairwise(self.route)]
        ahead, center = part * sum(lengths), self.route[-1]
        for (start, end), length in zip(pairwise(self.route), lengths, strict=True):
            if ahead < length:
                center = LineSegment(*start, *end).at(ahead / length)
                break
            ahead -= length
        room = max(0.3 * self.size, clearance(center, self.obstacles) / _REACH)
        size = min(self.size, room, 12 * part * self.size)
        high = min(_HALF_HEIGHT * size, self.gap.h / 2 + 6 * (1 - part) * size)
        (x, y), ring = center, self.ring
        return Box.around(x, y, min(_HALF_WIDTH * size, x, ring.w - x), min(high, y, ring.h - y))


def commit_course(
    start: Point,
    ring: Box,
    obstacles: tuple[Obstacle, ...],
    gap: Box,
    place: Box,
    *,
    size: float,
    side: SideArea | None,
) -> CommitCourse:
    """Return the course of a tile. If the cards are below the ring, it comes from above instead."""
    inside = ring.grown(-_HALF_WIDTH * size, -_HALF_HEIGHT * size)
    end = inside.x + inside.w, gap.y + gap.h / 2
    if place.y >= ring.h:
        way, gap = [(place.x + place.w / 2, inside.y + inside.h)], place
    else:
        way = around_other_sides(side, ring.grown(-_EDGE, -_EDGE), end)
    route = exit_route(start, way[0], inside, obstacles, _REACH * size)
    return CommitCourse((*route, *way[1:]), ring, obstacles, gap, place, size)


def _between(start: Box, end: Box, part: float) -> Box:
    return Box(*[old + part * (new - old) for old, new in zip(start, end, strict=True)])
