"""Calculates the positions of the servers, their labels and the clients.

The servers are on a ring that is as large as possible. The labels are outside the ring, where no
messages move. The positions stay the same when a role changes or a client appears.
"""

from collections.abc import Iterator
from functools import lru_cache
from itertools import accumulate, pairwise, product
from math import atan2, ceil, cos, hypot, pi, sin
from typing import NamedTuple

import attrs

from raftviz.checks.properties import PROPERTIES
from raftviz.raft.addresses import Address
from raftviz.ui.cluster.layout_types import MOST_WITH_LABELS, Layout, Position, Ring, Slot, arc_room
from raftviz.ui.cluster.links import rim_to_rim
from raftviz.ui.common.geometry import Box, Line, text_width

_MARGIN = 5.0
"""The minimum distance in pixels between the edge of the diagram and a server's timer."""

_LABEL_MARGIN = 4.0
"""The distance in pixels between the edge of the diagram and the labels.

A small distance is enough, because the height of a text line already includes some space.
"""

LABEL_GAP = 0.5
"""The minimum vertical distance between the labels of two servers, as a multiple of their text size."""

_WIDTHS = (1.3, 1.15, 1.0)
"""The possible ratios of the ring's width to its height.

A wide ring has more room for messages.
"""

_WIDEST = 1.6
"""The largest ratio if the text is enlarged, because larger servers leave less room for messages."""

_TINY_RADIUS = 12.0
"""The minimum radius in pixels of a server in a diagram with labels."""

_LEAST_PART, _LEAST_ENLARGED = 0.9, 0.85
"""To make room for labels, servers can shrink to this fraction of their normal radius.

If the text is enlarged, its size matters more, so the second fraction applies.
"""

_MANY = 7
"""In clusters with this number of servers or more, each server's label has at most two lines."""

_CLIENTS = 3
"""The layout always has room for this number of clients.

Therefore, nothing moves when a client appears.
"""


@lru_cache(maxsize=64)
def layout(
    size: tuple[float, float],
    servers: tuple[int, ...],
    clients: tuple[Address, ...] = (),
    text_scale: float = 1.0,
) -> Layout:
    """Return the positions of these servers and clients in a diagram of this size.

    If large labels would leave too little room for the servers, the text of the labels is smaller than
    ``text_scale``. Very small diagrams have no labels.
    """
    guests = max(min(_CLIENTS, len(servers)), len(clients))
    width, height, growth = max(120.0, size[0]), max(100.0, size[1]), 0.6 + 0.4 * text_scale
    frame = _Frame(width, height, servers, guests, growth=growth)
    plan = _layout_in(frame, text_scale)
    return attrs.evolve(plan, clients=dict(zip(clients, plan.clients.values(), strict=False)))


class _Frame(NamedTuple):
    """The values from which a layout is calculated, such as the size of the diagram.

    Without labels, ``text_scale`` is 0. ``lines`` is the maximum number of lines in a label.
    """

    width: float
    height: float
    servers: tuple[int, ...]
    clients: int
    text_scale: float = 0.0
    lines: int = 0
    growth: float = 1.0
    """The factor by which servers are larger than at normal text size."""


@lru_cache(maxsize=256)
def _layout_in(frame: _Frame, text_scale: float) -> Layout:
    """Return a layout with a place for each client.

    This calculation can take 50 ms. Because it does not depend on which clients exist, it is not
    repeated when a client appears.
    """
    plan = _largest(frame)
    assert plan is not None
    if len(frame.servers) <= MOST_WITH_LABELS:
        plan = _with_labels(frame, text_scale, plan.radius) or plan
    return plan


def _with_labels(frame: _Frame, text_scale: float, most: float) -> Layout | None:
    """Return a layout with labels, or None if the diagram has no room for labels.

    ``most`` is the largest possible radius of a server in a diagram without labels. If normal
    labels would reduce this radius too much, the labels have fewer lines or a smaller text.
    """
    lines = (3, 2) if len(frame.servers) < _MANY else (2,)
    least_part = _LEAST_PART if frame.growth <= 1 else _LEAST_ENLARGED
    usual = [(least_part * most, *pair) for pair in product(_text_scales(text_scale), lines)]
    for least, scale, count in (*usual, (0.0, 1.0, 2), (0.0, 0.85, 2)):
        labelled = frame._replace(text_scale=scale, lines=count)
        plan = _largest(labelled, max(_TINY_RADIUS, least))
        if plan is not None:
            return plan
    return None


def _text_scales(wanted: float) -> Iterator[float]:
    """Yield the text sizes to try for labels, from ``wanted`` down to 1, the normal size."""
    while wanted > 1.0:
        yield wanted
        wanted -= 0.1
    yield 1.0


def _largest(frame: _Frame, least: float = 0.0) -> Layout | None:
    """Return the layout in which the servers have the largest radius.

    If this radius would be less than ``least``, return None.
    """
    best = None
    for wide in (_WIDEST, *_WIDTHS) if frame.growth > 1 else _WIDTHS:
        plan = _grown(frame, wide, least)
        if plan is not None:
            best, least = plan, plan.radius + 1
    return best


def _grown(frame: _Frame, wide: float, least: float) -> Layout | None:
    """Return the largest layout for a ring that is ``wide`` times as wide as high.

    If the radius of the servers would be less than ``least``, return None.
    """
    low = least / _ring_shape(len(frame.servers), wide, frame.growth).radius
    high = _highest(frame._replace(text_scale=0.0, lines=0), wide)
    if low >= high:
        return None
    best = _labelled(frame, wide, high)
    if best is not None:
        return best
    best = _labelled(frame, wide, low)
    while best is not None and high - low > max(1.0, 0.02 * high):
        middle = (low + high) / 2
        plan = _labelled(frame, wide, middle)
        if plan is None:
            high = middle
        else:
            low, best = middle, plan
    return best


@lru_cache(maxsize=16)
def _highest(frame: _Frame, wide: float) -> float:
    """Return half the height of the largest ring that fits without labels.

    A ring with labels cannot be larger, so this height limits the slower search for a layout with labels.
    """
    low, high = 0.0, 0.5 * min(frame.height, frame.width / wide)
    while high - low > 0.5:
        middle = (low + high) / 2
        low, high = (low, middle) if _plan(frame, wide, middle) is None else (middle, high)
    return low


def _labelled(frame: _Frame, wide: float, b: float) -> Layout | None:
    """Return the layout with labels, in which the ring of servers has the height ``2 * b``.

    If the diagram has no room for this ring and the labels, return None.
    """
    plan = _plan(frame, wide, b)
    if plan is None or not frame.text_scale:
        return plan
    room = Box(0.0, 0.0, frame.width, frame.height).grown(-_LABEL_MARGIN, -_LABEL_MARGIN)
    found = slots(plan, room)
    return None if found is None else attrs.evolve(plan, slots=found)


def _plan(frame: _Frame, wide: float, b: float) -> Layout | None:
    """Return the layout with a ring of height ``2 * b``, or None if this ring does not fit."""
    count = len(frame.servers)
    shape = _ring_shape(count, wide, frame.growth)
    radius = max(5.0, shape.radius * b)
    small = count > MOST_WITH_LABELS
    plan = Layout(
        frame.width,
        frame.height,
        Ring(0.0, 0.0, wide * b, b),
        radius,
        max(0.42 * radius, 9.0 if small else 0.0) / -(-frame.clients // len(shape.gaps)),
        max(2.6, 0.25 * radius, min(0.3 * radius, 12.0)),
        max(12.0 * (frame.text_scale or 1.0), 0.27 * radius),
        {
            server: _scaled(spot, b)
            for server, spot in zip(frame.servers, shape.servers, strict=True)
        },
        {},
        {},
        frame.lines,
    )
    plan = attrs.evolve(plan, clients=_clients(plan, frame.clients, shape.gaps, b))
    left, top, right, bottom = _bounds(plan)
    if max(right - left - frame.width, bottom - top - frame.height) > -2 * _MARGIN:
        return None
    return _moved(plan, (frame.width - left - right) / 2, (frame.height - top - bottom) / 2)


class _RingShape(NamedTuple):
    """The positions of the servers and of the gaps between them, on a ring with a height of 2."""

    servers: tuple[Position, ...]
    gaps: tuple[Position, ...]
    radius: float


_SHARE = {1: 0.4, 2: 0.2, 3: 0.22, 4: 0.25, 5: 0.27}
"""The radius of a server, as a fraction of the distance to the next server on the ring.

The keys are the numbers of servers in the cluster.
"""


@lru_cache(maxsize=64)
def _ring_shape(count: int, wide: float, growth: float) -> _RingShape:
    """Return the positions of ``count`` servers at equal distances, clockwise from the top.

    If there are only two servers, they are at the left and the right. The gaps between the servers
    are sorted: clients use the gap at the bottom first, then those at the sides.
    """
    if count == 1:
        below = tuple(_spot(1.0, 1.0, angle) for angle in (pi / 2, 0.0, -pi / 2))
        return _RingShape((Position(0.0, 0.0, 0.0, -1.0),), below, _SHARE[1])
    start = -pi if count == 2 else -pi / 2
    spots = [_spot(wide, 1.0, angle) for angle in _equal_steps(wide, 2 * count, start)]
    servers, between = tuple(spots[::2]), spots[1::2]
    pairs = [*pairwise(servers), (servers[-1], servers[0])]
    gaps = [
        spot._replace(x=(p.x + q.x) / 2, y=(p.y + q.y) / 2)
        for spot, (p, q) in zip(between, pairs, strict=True)
    ]
    lowest = max(gap.ny for gap in gaps)
    gaps.sort(key=lambda gap: (gap.ny < lowest, round(abs(gap.ny), 3), -round(gap.y, 3), -gap.x))
    radius = growth * _SHARE.get(count, 0.29) * min(hypot(p.x - q.x, p.y - q.y) for p, q in pairs)
    if 2 < count <= 9:
        # Make the servers so small that no link between two servers crosses the text of another
        # server.
        radius = min(radius, _inside(servers) / (1.19 if count < 8 else 0.85))
    return _RingShape(servers, tuple(gaps), radius)


def _spot(a: float, b: float, angle: float) -> Position:
    nx, ny = cos(angle) / a, sin(angle) / b
    length = hypot(nx, ny)
    return Position(a * cos(angle), b * sin(angle), nx / length, ny / length)


def _scaled(spot: Position, by: float) -> Position:
    return spot._replace(x=spot.x * by, y=spot.y * by)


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


def _clients(
    plan: Layout, count: int, gaps: tuple[Position, ...], b: float
) -> dict[Address, Position]:
    """Return the positions of the clients: outside the ring, in the gaps between the servers."""
    rounds = -(-count // len(gaps))
    spots: dict[Address, Position] = {}
    for i in range(count):
        gap = _scaled(gaps[i % len(gaps)], b)
        across, down = max(abs(gap.ny), 0.01), max(abs(gap.nx), 0.01)
        pitch = 2.16 * min(plan.client_width / across, plan.client / down)
        aside = pitch * (i // len(gaps) - (rounds - 1) / 2)
        away = 1.15 * plan.message + plan.lane + 4
        away += abs(gap.nx) * plan.client_width + abs(gap.ny) * plan.client
        if len(plan.servers) == 2:
            away = max(away, 0.75 * b)
        x, y = gap.x - gap.ny * aside, gap.y + gap.nx * aside
        spot = gap._replace(x=x + gap.nx * away, y=y + gap.ny * away)
        while _is_at_server(plan, spot):
            spot = spot._replace(x=spot.x + 2 * gap.nx, y=spot.y + 2 * gap.ny)
        spots[-1 - i] = spot
    return spots


def _is_at_server(plan: Layout, client: Position) -> bool:
    """Return whether a client at this position would cover a server or its timer."""
    reach = plan.radius + arc_room(plan.radius) - 3
    box = Box.around(client.x, client.y, plan.client_width, plan.client)
    return any(hypot(*box.distances(spot.x, spot.y)) < reach for spot in plan.servers.values())


def _bounds(plan: Layout) -> tuple[float, float, float, float]:
    """Return the left, top, right and bottom edges of the diagram's content without the labels."""
    rim = plan.radius + arc_room(plan.radius)
    boxes = [(spot.x, spot.y, rim, rim) for spot in plan.servers.values()]
    boxes += [(s.x, s.y, plan.client_width, plan.client) for s in plan.clients.values()]
    return (
        min(x - w for x, _, w, _ in boxes),
        min(y - h for _, y, _, h in boxes),
        max(x + w for x, _, w, _ in boxes),
        max(y + h for _, y, _, h in boxes),
    )


def _moved(plan: Layout, dx: float, dy: float) -> Layout:
    def moved(spot: Position) -> Position:
        return spot._replace(x=spot.x + dx, y=spot.y + dy)

    return attrs.evolve(
        plan,
        ring=attrs.evolve(plan.ring, x=dx, y=dy),
        servers={server: moved(spot) for server, spot in plan.servers.items()},
        clients={client: moved(spot) for client, spot in plan.clients.items()},
    )


def slots(plan: Layout, room: Box) -> dict[int, Slot] | None:
    """Find an area inside ``room`` for each server's label.

    If at least one label does not fit, return None.
    """
    size, hull = _size(plan), _hull(plan)
    found: dict[int, Slot] = {}
    # The servers at the left and right have fewer places for their labels. So place these labels
    # first.
    for server, spot in sorted(plan.servers.items(), key=lambda item: -abs(item[1].nx)):
        taken = [slot.box for slot in found.values()]
        places = (slot for slot in _places(plan, spot, *size, room) if _contains(room, slot.box))
        slot = next((slot for slot in places if _is_free(plan, slot.box, hull, taken)), None)
        if slot is None:
            return None
        found[server] = slot
    return found


def two_lines(words: str) -> list[str]:
    """Split the name of a safety property into two lines of similar length."""
    parts = words.split()
    halves = [(" ".join(parts[:cut]), " ".join(parts[cut:])) for cut in range(1, len(parts) + 1)]
    return [line for line in min(halves, key=lambda pair: max(map(len, pair))) if line]


_LONGEST = max(
    (
        "disk: 99 entries",
        "3 of 5 votes",
        *(line for p in PROPERTIES for line in two_lines(p.title)),
    ),
    key=lambda words: text_width(words, 12.0, bold=True),
)
"""The longest line that a server's label can contain."""


def _size(plan: Layout) -> tuple[float, float]:
    """Return the width and the height of the largest possible label."""
    votes = len(plan.servers) * pip_pitch(plan)
    wide = max(text_width(_LONGEST, plan.font, bold=True), votes)
    return wide, plan.lines * line_height(plan.font)


def line_height(font: float) -> float:
    """Return the distance between two lines of a label."""
    return 1.32 * font


def pip_pitch(plan: Layout) -> float:
    """Return the distance between the centers of two neighboring vote symbols."""
    return plan.font * (1.36 if len(plan.servers) <= 7 else 1.12)


def _places(plan: Layout, spot: Position, wide: float, high: float, room: Box) -> Iterator[Slot]:
    """Yield the possible areas for a server's label, the best one first."""
    away = plan.radius + arc_room(plan.radius) + 0.2 * plan.font
    side = 1 if spot.nx > 0.01 else -1
    up = -1 if spot.ny < 0.01 else 1
    for to in (side, -side) if abs(spot.nx) < 0.5 else (side,):
        x = spot.x + to * away - (wide if to < 0 else 0.0)
        # First, try to place the server's role at the same height as its name.
        half = line_height(plan.font) / 2
        yield Slot(Box(x, spot.y - half, wide, high), -to)
        y = spot.y - half if up > 0 else spot.y + half - high
        edge = room.y if up < 0 else room.y + room.h - high
        for move in _moves(min(high + plan.radius, up * (edge - y)), plan.font):
            yield Slot(Box(x, y + up * move, wide, high), -to, upwards=up < 0)
    for to in (up, -up):
        y = spot.y + to * away - (high if to < 0 else 0.0)
        for move in _moves(wide / 2 + plan.radius, plan.font):
            box = Box(spot.x - wide / 2 + side * move, y, wide, high)
            yield Slot(box, -side if move else 0, upwards=to < 0)


def _moves(most: float, font: float) -> Iterator[float]:
    """Yield the distances by which a label can be moved to find a free area, from 0 to ``most``."""
    yield from (0.5 * font * step for step in range(ceil(2 * most / font)))
    if most >= 0:
        yield most


def _contains(room: Box, box: Box) -> bool:
    return room.contains(box.x, box.y) and room.contains(box.x + box.w, box.y + box.h)


def _hull(plan: Layout) -> list[tuple[Line, float, float]]:
    """Return the links around the outside of the diagram, which labels must not cover.

    For each link, also return the horizontal and the vertical space that messages need beside the
    link.
    """
    x, y = plan.ring.x, plan.ring.y
    around: list[tuple[Address, Position]] = sorted(
        [*plan.servers.items(), *plan.clients.items()],
        key=lambda item: atan2((item[1].y - y) / plan.ring.b, (item[1].x - x) / plan.ring.a),
    )
    lines = []
    for (one, _), (other, _) in zip(around, (*around[1:], around[0]), strict=True):
        wide = 2.3 if one < 0 or other < 0 else 1.5
        clear = plan.message * wide + plan.lane, plan.message * 1.35 + plan.lane
        lines.append((rim_to_rim(plan, one, other), *clear))
    return lines


def _is_free(
    plan: Layout, box: Box, hull: list[tuple[Line, float, float]], taken: list[Box]
) -> bool:
    ring = plan.ring
    x, y = box.x + box.w / 2 - ring.x, box.y + box.h / 2 - ring.y
    if len(plan.servers) > 2 and hypot(x / ring.a, y / ring.b) < 1:
        # Do not place labels inside the ring of servers, because messages cross this area.
        return False
    # Without a gap, the labels of two servers would look like one text.
    if any(box.grown(plan.font, LABEL_GAP * plan.font).touches(other) for other in taken):
        return False
    reach = plan.radius + arc_room(plan.radius) - 3
    if any(hypot(*box.distances(spot.x, spot.y)) < reach for spot in plan.servers.values()):
        return False
    wide, high = plan.client_width + 4, plan.client + 4
    if any(box.touches(Box.around(s.x, s.y, wide, high)) for s in plan.clients.values()):
        return False
    return not any(box.grown(wide, high).is_crossed_by(*line) for line, wide, high in hull)
