"""Route the arrows of responses that count toward a result, so that no sign or note covers them.

An arrow is straight if possible. Otherwise, it leaves its sender's lane at once, and passes the obstacles
between two lanes, where it cannot seem to come from a later sign. If notes are in the way there, it
follows the *margin* of its sender's lane: the strip between the signs and their notes, which is always free.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise, starmap
from math import copysign, cos, radians, sin

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import Point
from raftviz.ui.stage.diagram.layout.sizes import NOTE_DISTANCE, SIGN_HEIGHT

Route = tuple[Point, ...]

_MARGIN = SIGN_HEIGHT / 2 + 0.02
"""The distance between a lane and its margin, in text sizes."""

_LEAST_SLANT, _TIGHT_RUN = 0.12, 0.5
"""An arrow's least width per pixel of height, and a width in text sizes that suffices if tight."""

_CLEARANCE = 0.6
"""An arrow leaves the margin at least this many text sizes away from the round symbols that it passes."""

_DEPTHS = (0.38, 0.62, 0.28, 0.5)
"""Where an arrow can run between two lanes, as fractions of their distance. A tear may be in the middle."""

_STRAIGHTENING = 2.4
"""A result moves to the right if this many text sizes more make an arrow into it straight."""

_STUB_RUN, _STUB_ANGLE = 1.1, radians(65)
"""How many text sizes before its result a stub begins, and where it meets the result's outline."""


def covers(box: Box, routes: Iterable[Route]) -> bool:
    """Return whether a box lies on one of the routes."""
    return any(any(map(box.meets, route, route[1:])) for route in routes if route[-1][0] > box.x)


def tip_at(sign: Box, y: float, senders: Iterable[float]) -> Point:
    """Return where the arrow from the lane at ``y`` meets a sign. Nearer lanes end further left."""
    x, middle = sign.x + sign.h / 2, sign.at(0, 0.5)[1]
    farther = sum((other - y) * (y - middle) > 0 for other in senders)
    angle, radius = radians(min(5 + 45 * farther, 80)), 0.49 * sign.h
    return x - radius * sin(angle), middle + copysign(radius * cos(angle), y - middle)


def route_to(
    tip: Point, origin: Box, taken: Sequence[Box], font: float, pitch: float, *, is_tight: bool
) -> Route | None:
    """Return a clear route from ``origin`` to ``tip``, or None if the tip must move right.

    ``pitch`` is the distance between two lanes.
    """
    right, y = origin.at(1, 0.5)
    run = _LEAST_SLANT * abs(tip[1] - y)
    start, last = (
        (right - 0.3 * font, y),
        tip[0] - (min(run, _TIGHT_RUN * font) if is_tight else run),
    )
    top, bottom = sorted((y, tip[1]))
    near = [
        box.grown(0.2 * font, 0)
        for box in taken
        if box.x + box.w > start[0] and top - box.h < box.y < bottom and not box.touches(origin)
    ]

    def is_free(one: Point, other: Point) -> bool:
        return not any(box.meets(one, other) for box in near)

    if is_free(start, tip):
        return (start, tip) if start[0] <= last else None
    if not is_tight and is_free(start, (tip[0] + _STRAIGHTENING * font, tip[1])):
        return None
    margin = y + copysign(_MARGIN * font, tip[1] - y)
    # If the arrow turned at a later symbol of its sender, it would seem to begin there.
    symbols = (box for box in near if box.y < y < box.y + box.h and box.w < 2 * box.h)
    passed = [box.grown(_CLEARANCE * font, 0) for box in symbols]
    edges = (box.x + box.w for box in (*near, *passed))
    corners = sorted(
        x for x in edges if right <= x <= last and not any(it.x < x < it.x + it.w for it in passed)
    )
    corner = next((x for x in corners if is_free((x, margin), tip)), None)
    if corner is None:
        return None
    for depth in _depths(font, pitch):
        level = y + copysign(depth, tip[1] - y)
        bend = start[0] + (right - start[0]) * depth / (_MARGIN * font)
        for x in (it for it in corners if it > bend):
            route = start, (right, margin), (bend, level), (x, level), tip
            if all(starmap(is_free, pairwise(route[1:]))):
                return route
    return start, (right, margin), (corner, margin), tip


def _depths(font: float, pitch: float) -> list[float]:
    """Return the distances from a lane at which an arrow keeps clear of the signs of both lanes."""
    nearest = (_MARGIN + _CLEARANCE) * font
    return [it * pitch for it in _DEPTHS if nearest < it * pitch < pitch - nearest]


def arches(along: Route, font: float, pitch: float) -> Iterator[Route]:
    """Yield routes that replace a ``continuation``, and pass the signs of its lane at a distance."""
    start, (x, margin), (last, _), tip = along
    away = copysign(1, margin - tip[1])
    for depth in _depths(font, pitch):
        level = margin + away * (depth - _MARGIN * font)
        yield start, (x, margin), (x + 0.3 * font, level), (last, level), tip


def continuation(route: Route, result: Box, font: float) -> Route:
    """Return a route from a response's arrival to a later result, along the receiver's lane."""
    (x, y), middle = route[-1], result.at(0, 0.5)[1]
    margin = middle + copysign(_MARGIN * font, y - middle)
    tip = result.x + result.h / 2, middle + copysign(0.4 * result.h, y - middle)
    return (x, y), (x, margin), (max(x, tip[0] - 0.6 * font), margin), tip


def stub_into(sign: Box, room: Box, side: int, font: float) -> tuple[Box, Route]:
    """Return the label and the short arrow for responses that arrived before the diagram begins.

    ``room`` is the label's size. ``side`` is -1 for the row above the lane, or 1 for the row below.
    """
    right, middle = sign.x - _STUB_RUN * font, sign.at(0, 0.5)[1]
    y, radius = middle + side * NOTE_DISTANCE * font, 0.49 * sign.h
    tip = sign.x + sign.h / 2 - radius * sin(_STUB_ANGLE), middle + side * radius * cos(_STUB_ANGLE)
    return room.moved(right - room.w / 2 - 0.3 * font, y), ((right, y), tip)


def routes_into(
    sign: Box,
    origins: Mapping[int, Box],
    taken: Sequence[Box],
    font: float,
    pitch: float,
    *,
    is_tight: bool,
) -> dict[int, Route] | None:
    """Return the route from each sender's box to ``sign``, or None if any route has no room."""
    ys, routes = {lane: box.at(0, 0.5)[1] for lane, box in origins.items()}, {}
    for lane, origin in origins.items():
        tip = tip_at(sign, ys[lane], ys.values())
        if (route := route_to(tip, origin, taken, font, pitch, is_tight=is_tight)) is None:
            return None
        routes[lane] = route
    return routes
