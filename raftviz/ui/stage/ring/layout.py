"""Calculates the positions of the servers and the clients.

The servers are on a ring that is as large as possible, because the labels of messages need the room
between them. The clients stand in the corners, outside the ring. Nothing moves when a client appears.
"""

from functools import lru_cache
from itertools import accumulate, pairwise, product, starmap
from math import ceil, cos, hypot, pi, sin, sqrt
from typing import NamedTuple

import attrs

from raftviz.raft.addresses import Address
from raftviz.ui.base.theme.geometry import Box, Line
from raftviz.ui.stage.ring.layout_types import Layout, Position, Ring, arc_room

_MARGIN = 3.0
"""The minimum distance in pixels between the edge of the diagram and its contents."""

WIDEST = 1.5
"""The largest ratio of the ring's width to its height."""

_MOST_WITH_LABELS = 12
"""The maximum number of servers in a diagram with labels."""

_TINY_RADIUS = 12.0
"""The minimum radius in pixels of a server in a diagram with labels."""

_FONT = 13.0
"""The text size of the labels in pixels, if the diagram is small and the text is not enlarged."""

_SHARE = {2: 0.16, 3: 0.16, 4: 0.19, 5: 0.22, 6: 0.23, 7: 0.25}
"""The radius of a server, as a fraction of the distance to the next server, by the number of servers."""


@lru_cache(maxsize=64)
def layout(
    size: tuple[float, float],
    servers: tuple[int, ...],
    clients: tuple[Address, ...] = (),
    text_scale: float = 1.0,
) -> Layout:
    """Return the positions of these servers and clients in a diagram of this size.

    If large labels would leave too little room for the servers, their text is smaller than ``text_scale``.
    """
    plan = _without_clients(max(120.0, size[0]), max(100.0, size[1]), servers, text_scale)
    # If there are more clients than corners, divide each corner into rows and columns.
    parts = max(1, ceil(sqrt(len(clients) / len(plan.corners))))
    wide, high = plan.client_width / parts, plan.client / parts
    spots = {}
    for at, client in enumerate(clients):
        place, corner = divmod(at, len(plan.corners))
        row, column = divmod(place, parts)
        box = plan.corners[corner]
        spots[client] = Position(
            box.x + (2 * column + 1) * wide, box.y + (2 * row + 1) * high, 0, 0
        )
    gap = 1.0 if parts == 1 else 0.92
    return attrs.evolve(plan, clients=spots, client_width=gap * wide, client=gap * high)


@lru_cache(maxsize=64)
def _without_clients(
    width: float, height: float, servers: tuple[int, ...], text_scale: float
) -> Layout:
    """Return the layout with the largest ring that leaves the corners free."""
    side = min(width / 1.15, height)
    growth = 0.6 + 0.4 * text_scale
    # In a small ring, captions with a larger text would find no room at all.
    most = (0.9 + 0.1 * text_scale) * max(10.0, side / 26)
    font = min(most, max(_FONT * text_scale, growth * side / 36))
    footer = Box(_MARGIN, height - 1.9 * font, width - 2 * _MARGIN, 1.8 * font)
    room = Box(_MARGIN, _MARGIN, width - 2 * _MARGIN, footer.y - _MARGIN)
    wide = round(min(WIDEST, max(1.0, 1 + 1.15 * (room.w / room.h - 1))), 2)
    shape = _ring_shape(len(servers), wide, 0.75 + 0.25 * min(text_scale, 2.0))
    xs, ys = [spot.x for spot in shape.servers], [spot.y for spot in shape.servers]
    rim = 2 * (1.21 * shape.radius)
    b = min((room.w - 12) / (max(xs) - min(xs) + rim), (room.h - 12) / (max(ys) - min(ys) + rim))
    largest = min(b, 0.16 * room.h / shape.radius)
    client = min(3.7 * font, 0.11 * width), min(1.45 * font, 0.06 * height)

    def attempt(shrunk: int, part: float) -> tuple[Ring, list[Position], float, tuple[Box, ...]]:
        b = largest * 0.98**shrunk
        radius = max(5.0, shape.radius * b)
        spare = room.h - b * (max(ys) - min(ys)) - 2 * (radius + arc_room(radius))
        top = room.y + part * spare + radius + arc_room(radius)
        ring = Ring(width / 2, top - b * min(ys), wide * b, b)
        spots = [s._replace(x=ring.x + b * s.x, y=ring.y + b * s.y) for s in shape.servers]
        return ring, spots, radius, _corners(room, ring, radius, *client)

    # If a server is in a corner, first move the ring up, and then make it smaller.
    attempts = starmap(attempt, product(range(30), (0.5, 0.0)))
    fitting = (one for one in attempts if all(_is_outside(box, *one[:3]) for box in one[3]))
    ring, spots, radius, corners = next(fitting, None) or attempt(30, 0.5)
    has_labels = len(servers) <= _MOST_WITH_LABELS and radius >= _TINY_RADIUS
    message = max(2.6, min(0.85 * font, 0.34 * radius))
    by_id = dict(zip(servers, spots, strict=True))
    sizes = radius, client[1], client[0], message, font
    return Layout(width, height, ring, *sizes, by_id, {}, corners, footer, has_labels)


def _corners(room: Box, ring: Ring, radius: float, wide: float, high: float) -> tuple[Box, ...]:
    """Return the places of clients: top right, top left, bottom right and bottom left."""
    across = min(room.w / 2 - wide, ring.a + radius + 2 * wide)
    top = max(room.y + high, ring.y - ring.b - radius - 2 * high)
    bottom = min(room.y + room.h - high, ring.y + ring.b + radius + 2 * high)
    return tuple(
        Box.around(ring.x + side * across, y, wide, high) for y in (top, bottom) for side in (1, -1)
    )


def _is_outside(box: Box, ring: Ring, servers: list[Position], radius: float) -> bool:
    """Return whether a box is outside the ring, and covers no server."""
    dx, dy = box.distances(ring.x, ring.y)
    if len(servers) > 3 and hypot(dx / ring.a, dy / ring.b) < 1:
        return False
    reach = radius + arc_room(radius)
    return all(hypot(*box.distances(spot.x, spot.y)) >= reach for spot in servers)


class _RingShape(NamedTuple):
    """The positions and the radius of the servers, on a ring with a height of 2."""

    servers: tuple[Position, ...]
    radius: float


@lru_cache(maxsize=64)
def _ring_shape(count: int, wide: float, growth: float) -> _RingShape:
    """Return the positions of ``count`` servers at equal distances, clockwise from the top.

    Two servers are at the left and the right. ``growth`` enlarges the servers for larger text.
    """
    if count == 1:
        return _RingShape((Position(0.0, 0.0, 0.0, -1.0),), 0.4)
    start = -pi if count == 2 else -pi / 2
    servers = tuple(_spot(wide, 1.0, angle) for angle in _equal_steps(wide, count, start))
    nearest = min(hypot(p.x - q.x, p.y - q.y) for p, q in pairwise((*servers, servers[0])))
    radius = growth * _SHARE.get(count, 0.28) * nearest
    if 2 < count <= 9:
        # Make the servers so small that no link between two servers crosses the text of another
        # server.
        radius = min(radius, _inside(servers) / (1.1 if count < 8 else 0.75))
    return _RingShape(servers, radius)


def _spot(a: float, b: float, angle: float) -> Position:
    nx, ny = cos(angle) / a, sin(angle) / b
    length = hypot(nx, ny)
    return Position(a * cos(angle), b * sin(angle), nx / length, ny / length)


_STEPS = 360


def _equal_steps(wide: float, count: int, start: float) -> list[float]:
    """Return the angles that divide an ellipse into ``count`` arcs of equal length."""
    angles = [start + 2 * pi * i / _STEPS for i in range(_STEPS + 1)]
    chords = [hypot(wide * (cos(q) - cos(p)), sin(q) - sin(p)) for p, q in pairwise(angles)]
    lengths = list(accumulate(chords, initial=0.0))
    total, found, at = lengths[-1], [], 0
    for i in range(count):
        while lengths[at + 1] < total * i / count - 1e-9:
            at += 1
        part = (total * i / count - lengths[at]) / (lengths[at + 1] - lengths[at])
        found.append(start + 2 * pi * (at + part) / _STEPS)
    return found


def _inside(spots: tuple[Position, ...]) -> float:
    """Return the smallest distance between a server and the line that connects its neighbors."""
    around = zip((spots[-1], *spots[:-1]), spots, (*spots[1:], spots[0]), strict=True)
    return min(Line(p.x, p.y, q.x, q.y).distance(s.x, s.y) for p, s, q in around)
