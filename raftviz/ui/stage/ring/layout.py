"""Calculates the positions of the servers and the clients.

The servers are on a ring that is as large as possible, because the messages need the room between them.
The clients stand in a row above the ring, which has its room from the start.
"""

from bisect import bisect_left
from collections.abc import Sequence
from functools import lru_cache
from itertools import accumulate, chain, pairwise
from math import cos, hypot, pi, sin, sqrt
from statistics import fmean

import attrs

from raftviz.core.sim.clients.client_rows import FEW_CLIENTS
from raftviz.core.sim.links.partition import Groups
from raftviz.raft.addresses import Address
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.stage.bug_badge import BADGE_LINE, even_lines
from raftviz.ui.stage.model.ring_order import Order, with_neighbors
from raftviz.ui.stage.model.state import ReservedRing
from raftviz.ui.stage.ring.layout_types import (
    SMALLEST_FONT,
    Ring,
    RingLayout,
    RingPosition,
    line_height,
    rim_room,
)
from raftviz.ui.stage.ring.tear import with_sides

_MARGIN, _WIDEST_MARGIN = 5.0, 10.0
"""The distance in pixels between the edge of the floor and its contents, in a small and in a large diagram."""

_Ratios = tuple[float, float]
"""The limits for the ratio of a ring's width to its height."""

_RING, _SLIDE_RING = (0.8, 1.55), (0.8, 2.4)

_TALLEST = 0.65
"""The least ratio in a narrow diagram, where a round ring would leave no room for words."""

_MOST_WITH_LABELS = 12
"""The maximum number of servers in a diagram with labels."""

_TINY_RADIUS = 12.0
"""The minimum radius in pixels of a server in a diagram with labels."""

_FONT = 13.4
"""The text size in pixels, unless the diagram is very large or very small. The projector makes it 18."""

_RADII = 5.0, 3.7, 3.3, 3.0, 2.8, 2.3, 2.1
"""The radius of a server that has room, in text sizes, for one to seven or more servers."""

_NARROW = 260
"""Up to this width in pixels, most tallies are one line of dots."""

_TALLY = 2.2
"""The room for a tally above and below the ring, in text sizes."""

_PILL, _WIDEST_PILL, _NARROWEST_PILL = 9.0, 12.5, 3.0
"""The limits for the usual width of a client, and the width below which clients form two rows, in text sizes."""

CLIENT_GAP = 6.0
"""The distance in pixels between two clients, unless their row is crowded."""

_SLIDE_WIDTH, _SLIDE_HEIGHT = 19, 22
"""On a slide, the text grows until the diagram has this width or this height, in text sizes."""


def usual_font(size: tuple[float, float], text_scale: float) -> int:
    """Return the text size of a diagram, in pixels."""
    side = min(size[0] / 1.15, size[1])
    least = _FONT * text_scale if text_scale > 1 else max(SMALLEST_FONT, min(_FONT, side / 29))
    return round(max(least, (0.6 + 0.4 * text_scale) * side / 36))


def slide_font(size: tuple[float, float], text_scale: float) -> int:
    """Return the text size of a diagram on a slide, in pixels."""
    return round(max(_FONT * text_scale, min(size[0] / _SLIDE_WIDTH, size[1] / _SLIDE_HEIGHT)))


@lru_cache(maxsize=64)
def layout(
    size: tuple[float, float],
    servers: tuple[int, ...],
    clients: tuple[Address, ...] = (),
    text_scale: float = 1.0,
    groups: Groups = (),
    harmed: tuple[Address, ...] = (),
    *,
    order: Order = (),
    badge: str = "",
    placed: tuple[Address, ...] = (),
    keeps_badge_room: bool = False,
) -> RingLayout:
    """Return the positions of these servers and clients in a diagram of this size.

    A ``harmed`` client is wider than the others. A long ``badge`` gets several lines.
    If only some clients are ``placed``, they stand in this order.
    """
    font = usual_font(size, text_scale)
    plan, row, room = empty_layout(size, font, text_scale, badge)
    if keeps_badge_room:
        room = room._replace(h=min(room.h, empty_layout(size, font, text_scale, " ")[2].h))
    if len(servers) == 5 and room.h > max(26 * font, 0.9 * room.w):
        # The two lowest servers and their tallies leave no corner for the words of a side.
        room = room._replace(h=room.h - line_height(font))
    plan = with_ring(plan, servers, room, 0.19 + 0.004 * len(servers), _RING)
    pills = dict.fromkeys(clients, row._replace(w=0)) | client_boxes(
        row, placed or clients, harmed, font
    )
    plan = attrs.evolve(plan, clients=pills, client_row=row)
    usual = client_boxes(row, range(FEW_CLIENTS), (), font).values()
    starts = tuple([pill.at(0.5, 1) for pill in usual])
    order = order or with_neighbors(servers, groups)
    return with_sides(plan, groups, order, row.y + row.h + 5, starts)


@lru_cache(maxsize=16)
def reserved_layout(
    size: tuple[float, float],
    servers: tuple[int, ...],
    clients: tuple[Address, ...],
    text_scale: float,
    groups: Groups,
    reserved: ReservedRing,
    *,
    order: Order,
) -> RingLayout:
    """Return the positions of these servers and clients among all that have a place in the reserved room."""
    font = slide_font(size, text_scale)
    plan, row, room = empty_layout(size, font, text_scale, reserved.badge)
    row = row._replace(h=min(2 * line_height(font) + 0.6 * font, 0.16 * plan.height))
    top = row.y + row.h + 2.2 * font if reserved.contacts else _MARGIN + _TALLY * font
    room = room._replace(y=top, h=room.y + room.h - top)
    plan = with_ring(plan, reserved.servers, room, 0.25, _SLIDE_RING)
    contacts = [*reserved.contacts]
    if reserved.groups:  # The clients stand in the order of their sides and servers, so that their lines do not cross.
        last = with_neighbors(tuple(sorted(chain(*reserved.groups))), reserved.groups)
        xs = {server: spot.x for server, spot in zip(last, plan.servers.values(), strict=False)}
        middles = {
            it: fmean(xs.get(other, 0) for other in side) for side in reserved.groups for it in side
        }
        contacts.sort(key=lambda contact: (middles.get(contact[1], 0), xs.get(contact[1], 0)))
    pills = client_boxes(row, [client for client, _ in contacts], reserved.harmed, font)
    plan = attrs.evolve(
        plan,
        servers={server: plan.servers[server] for server in servers},
        clients={client: pills.get(client, row._replace(w=0)) for client in clients},
        client_row=row if reserved.contacts else plan.client_row,
    )
    return with_sides(plan, groups, order, row.y + row.h + 5 if reserved.contacts else 4)


def empty_layout(
    size: tuple[float, float], font: float, text_scale: float, badge: str
) -> tuple[RingLayout, Box, Box]:
    """Return a layout without servers and clients, the row for the clients, and the room for the servers."""
    width, height = max(120.0, size[0]), max(100.0, size[1])
    margin = round(max(_MARGIN, min(_WIDEST_MARGIN, min(width, height) / 15 - 17)))
    lines = _badge_lines(badge, width - 2 * margin - 2.9 * font, font) if height > 30 * font else 1
    low = (0.6 + BADGE_LINE * lines) * font if badge else 0.0
    footer = Box(
        margin, height - low - (margin - 2 if badge else 0), width - 2 * margin, max(0.0, low - 2)
    )
    row = Box(margin, margin, footer.w, min(2 * line_height(font) + margin, 0.12 * height))
    # The messages of clients need a curve to the uppermost server.
    top = row.y + row.h + max(margin, min(4 * font, 0.25 * (height - 22 * font)))
    bottom = footer.y - margin
    if width < 1.3 * height:  # A wide diagram has room for tallies beside the lowest servers.
        tally = min(_TALLY * font, 0.25 * (height - 18 * font)) if width > _NARROW else 0
        bottom -= max(line_height(font), tally)
    room = Box(margin, top, footer.w, bottom - top)
    ring = Ring(0, 0, 0, 0)
    plan = RingLayout(
        width, height, ring, 0, 0, font, {}, {}, (), footer, has_labels=True, text_scale=text_scale
    )
    return plan, row, room


def with_ring(
    plan: RingLayout,
    servers: tuple[int, ...],
    room: Box,
    share: float,
    ratios: _Ratios,
    parts: tuple[float, ...] = (),
) -> RingLayout:
    """Return the layout with a ring in a room. ``parts`` are uneven places, as fractions of the way around."""
    wanted = plan.font * _RADII[min(len(servers), len(_RADII)) - 1]
    # In a small ring, the words of tokens need the room.
    if len(servers) > 3 or plan.width <= _NARROW:
        wanted = min(wanted, max(_RADII[-1] * plan.font, sqrt(plan.width * plan.height) / 13.5))
    if plan.width <= _NARROW:
        ratios = _TALLEST, ratios[1]
    radius = _largest_radius(len(servers), room, wanted, share, ratios, parts)
    ring, spots = _on_ring(len(servers), room, radius, ratios, parts)
    return attrs.evolve(
        plan,
        ring=ring,
        servers=dict(zip(servers, spots, strict=True)),
        radius=radius,
        token=round(max(2.0, min(0.62 * plan.font, 0.33 * radius)), 1),
        has_labels=len(servers) <= _MOST_WITH_LABELS and radius >= _TINY_RADIUS,
    )


def _badge_lines(text: str, width: float, font: float) -> int:
    """Return the number of lines that the whole text needs. If four are too few, a shorter text gets two."""
    for count in range(1, 5):
        if all(text_width(line, font) <= width for line in even_lines(text, count)):
            return count
    return 2


def client_boxes(
    row: Box, clients: Sequence[Address], harmed: Sequence[Address], font: float
) -> dict[Address, Box]:
    """Return the places of clients in a row. While it has room, a further client moves no other one."""
    if clients[1:] and row.w < _NARROWEST_PILL * font * len(clients) and row.h > 2 * font + 2:
        upper, half = row._replace(h=row.h / 2 - 1), len(clients) // 2
        if not any(client in harmed for client in clients):
            lower = client_boxes(upper.moved(0, upper.h + 2), clients[half:], (), font)
            return client_boxes(upper, clients[:half], (), font) | lower
    weights = [max(1.7, len(clients) / 2) if client in harmed else 1.0 for client in clients]
    usual = min(max(_PILL * font, row.w / FEW_CLIENTS), _WIDEST_PILL * font)
    unit = min(usual, row.w / max(1.0, sum(weights)))
    x, gap, pills = row.x, min(CLIENT_GAP, unit / 12), {}
    for client, weight in zip(clients, weights, strict=True):
        pills[client] = Box(x, row.y, unit * weight - gap, row.h)
        x += unit * weight
    return pills


def _largest_radius(
    count: int, box: Box, radius: float, share: float, ratios: _Ratios, parts: tuple[float, ...]
) -> float:
    """Return the largest radius up to ``radius`` with which a ring of servers fits in a box.

    The radius is at most the fraction ``share`` of the distance between two servers.
    """

    def fits() -> bool:
        spots = _on_ring(count, box, radius, ratios, parts)[1]
        nearest = min((hypot(p.x - q.x, p.y - q.y) for p, q in pairwise(spots)), default=1e9)
        has_room = 2 * (radius + rim_room(radius)) <= min(box.w, box.h) + 6
        return has_room and radius <= min(share, 0.4) * nearest

    while radius > 5 and not fits():
        radius *= 0.96
    return round(radius, 1)


def _on_ring(
    count: int, box: Box, radius: float, ratios: _Ratios, parts: tuple[float, ...]
) -> tuple[Ring, list[RingPosition]]:
    """Return the largest ring whose servers fit in a box, and the positions of these servers."""
    reach = radius + rim_room(radius)
    wide, high = max(1.0, box.w - 2 * reach), max(1.0, box.h - 2 * reach)
    filling = wide / high * (sin(pi / 3) if count == 3 else 1)  # A triangle is wider than high.
    ratio = round(min(ratios[1], max(ratios[0], filling)), 2)
    shape = _ring_shape(count, ratio, parts)
    xs, ys = [spot.x for spot in shape], [spot.y for spot in shape]
    b = min(wide / max(0.01, max(xs) - min(xs)), high / max(0.01, max(ys) - min(ys)))
    b = min(b, (5.5 if count < 3 else 99) * radius)
    x = box.x + (box.w - b * round(max(xs) + min(xs), 2)) / 2
    ring = Ring(x, box.y + (box.h - b * (max(ys) + min(ys))) / 2, ratio * b, b)
    return ring, [s._replace(x=round(ring.x + b * s.x), y=round(ring.y + b * s.y)) for s in shape]


_STEPS = 360


@lru_cache(maxsize=128)
def _ring_shape(count: int, wide: float, parts: tuple[float, ...]) -> tuple[RingPosition, ...]:
    """Return positions on a ring with a height of 2, clockwise from the top: evenly spread, or at ``parts``.

    In a wide ring, two servers are at the left and the right.
    """
    if count == 1:
        return (RingPosition(0.0, 0.0, 0.0, -1.0),)
    start = -pi if count == 2 and wide > 1 else -pi / 2
    angles = [start + 2 * pi * i / _STEPS for i in range(_STEPS + 1)]
    chords = [hypot(wide * (cos(q) - cos(p)), sin(q) - sin(p)) for p, q in pairwise(angles)]
    lengths, spots = [*accumulate(chords, initial=0.0)], []
    even = [lengths[-1] * i / count for i in range(count)]
    for goal in [lengths[-1] * part for part in parts] or even:
        at = bisect_left(lengths, goal - 1e-9, lo=1) - 1
        angle = start + 2 * pi * (at + (goal - lengths[at]) / chords[at]) / _STEPS
        nx, ny = cos(angle) / wide, sin(angle)
        length = hypot(nx, ny)
        spots.append(RingPosition(wide * cos(angle), sin(angle), nx / length, ny / length))
    return tuple(spots)
