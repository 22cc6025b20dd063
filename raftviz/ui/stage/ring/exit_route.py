"""Finds a way out of the ring that crosses no server, no client and no tear."""

from collections.abc import Iterator
from functools import lru_cache
from heapq import heappop, heappush
from math import ceil, cos, dist, sin, tau

from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.base.theme.primitives import Point
from raftviz.ui.stage.ring.layout_types import SideArea
from raftviz.ui.stage.ring.picture import ClusterPicture

Obstacle = tuple[Point, float]
"""The center and the radius of a circle."""

_AROUND = [(1.1 * cos(at * tau / 8), 1.1 * sin(at * tau / 8)) for at in range(8)]
"""The corners of an octagon whose sides do not touch the unit circle."""


def obstacles_in(picture: ClusterPicture, leader: int) -> Iterator[Obstacle]:
    """Yield circles that cover the servers, the clients, and all tallies except that of a leader."""
    plan = picture.plan
    for server in plan.servers:
        yield plan.center(server), plan.radius
    tallies = [sign.box for sign in picture.tallies if sign.tally.server != leader]
    for box in (*tallies, *(sign.box for sign in picture.clients)):
        count = ceil(box.w / box.h)
        for at in range(count):
            yield box.at((at + 0.5) / count, 0.5), 0.6 * box.h


def clearance(point: Point, obstacles: tuple[Obstacle, ...]) -> float:
    """Return the distance from a point to the nearest obstacle."""
    return min(dist(point, center) - radius for center, radius in obstacles)


def around_other_sides(side: SideArea | None, area: Box, end: Point) -> list[Point]:
    """Return the way from a side to the ``end`` at the right edge. It follows the edges of the area."""
    if side is None or side.faces(end):
        return [end]
    edge = area.x + area.w, end[1]
    if side.faces(area.at(1, 0)):
        return [area.at(1, 0), edge]
    way = [edge]
    for across, down in ((1, 0.5), (1, 1), (0.5, 1), (0, 1), (0, 0.5), (0, 0.25), (0, 0)):
        way.insert(0, area.at(across, down))
        if side.faces(way[0]):
            return way
    return [area.at(0.5, 0), area.at(1, 0), edge]


@lru_cache(maxsize=16)
def exit_route(
    start: Point, end: Point, area: Box, obstacles: tuple[Obstacle, ...], margin: float
) -> tuple[Point, ...]:
    """Return the corners of a short way inside an area, found with A*. Without a gap, go straight."""
    # Both ends can be nearer to an obstacle than the margin.
    circles = [
        (center, min(radius + margin, 0.9 * dist(center, start), 0.9 * dist(center, end)))
        for center, radius in obstacles
    ]
    corners = ((x + far * dx, y + far * dy) for (x, y), far in circles for dx, dy in _AROUND)
    unvisited = {start, end, *(corner for corner in corners if area.contains(*corner))}
    routes: list[tuple[float, float, tuple[Point, ...]]] = [(0, 0, (start,))]
    while routes:
        _, length, route = heappop(routes)
        if (last := route[-1]) not in unvisited:
            continue
        step = LineSegment(*route[-2:][0], *last)
        if any(step.distance(*center) < radius for center, radius in circles):
            continue
        if last == end:
            return route
        unvisited.remove(last)
        for corner in unvisited:
            longer = length + dist(last, corner)
            heappush(routes, (longer + dist(corner, end), longer, (*route, corner)))
    return exit_route(start, end, area, obstacles, margin / 3) if margin > 4 else (start, end)
