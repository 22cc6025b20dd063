"""Calculates the layout of a ring whose servers are in sites.

Each site is one convex area around its servers and its name. The names stand in a row above or below the ring, with
the clients outside the areas. Servers, tallies and the tear stay between the two rows, so they never cover a name.
"""

from collections.abc import Sequence
from functools import lru_cache
from itertools import chain
from math import cos, sin, tau
from statistics import fmean

import attrs

from raftviz.core.sim.links.partition import Groups
from raftviz.raft.addresses import Address
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.base.theme.primitives import Point
from raftviz.ui.stage.model.ring_order import Order
from raftviz.ui.stage.model.sites import SiteDistance, SiteMap, SitePlace
from raftviz.ui.stage.ring.layout import client_boxes, empty_layout, with_ring
from raftviz.ui.stage.ring.layout_types import (
    SMALLEST_FONT,
    RingLayout,
    SiteArea,
    line_height,
    small_font,
)
from raftviz.ui.stage.ring.round_trip_layout import round_trip_list, with_round_trips
from raftviz.ui.stage.ring.tear import with_tears

_MOST_IN_ROW = 3
"""The most sites above the ring, and below it."""

_LEAST_HEIGHT, _NARROWEST_SITE, _WIDEST_CLIENTS = 15, 3, 22
"""In text sizes: the lowest diagram that has sites, the least width of a site, and the most for its clients."""

_LOW = 24
"""In text sizes: in a wide room that's lower, the clients stand beside their site's name, in one line."""

_PADDING = 3
"""The distance in pixels around a name."""

_INSETS, _NARROWEST_RING = (0, 1.5, 3), 14
"""In text sizes: how much room the ring may give to the round trips on each side, and the width that it keeps."""

_RATIOS = 0.65, 3.0

_APART = 0.7
"""How much longer the way around the ring is between two sites than between two servers of one site."""

_DIRECTIONS = tuple([(cos(tau * step / 48), sin(tau * step / 48)) for step in range(48)])


@lru_cache(maxsize=32)
def site_layout(
    size: tuple[float, float],
    font: float,
    text_scale: float,
    badge: str,
    site_map: SiteMap,
    groups: Groups,
    order: Order,
) -> RingLayout | None:
    """Return a layout without clients, or None if the sites have no room even with smaller text."""
    plan, row, _ = empty_layout(size, font, text_scale, badge)
    sites = _clockwise(site_map.sites, order)
    upper = _upper_count(sites)
    most = max(upper, len(sites) - upper)
    if plan.footer.y < _LEAST_HEIGHT * font or row.w < most * _NARROWEST_SITE * font:
        if font <= SMALLEST_FONT:
            return None
        return site_layout(size, font - 1, text_scale, badge, site_map, groups, order)
    room = row._replace(h=plan.footer.y - 2 * row.y)
    listed: tuple[SiteDistance, ...] = ()
    # The list of the round trips without a place takes room, which can displace more of them.
    while True:
        label = round_trip_list(
            listed, room, small_font(font), is_all=listed == site_map.round_trips
        )
        rest = room._replace(h=room.h - label.box.h - _PADDING) if label else room
        wanted = [trip for trip in site_map.round_trips if trip not in listed]
        attempts = []
        for inset in _INSETS:
            if not inset or room.w >= (_NARROWEST_RING + 2 * inset) * font:
                ring = _arranged(plan, sites, upper, rest, inset * font)
                attempts.append(with_round_trips(ring, wanted))
            if not attempts[-1][1]:
                break
        best, missing = min(attempts, key=lambda attempt: len(attempt[1]))
        if not missing:
            break
        listed = tuple([trip for trip in site_map.round_trips if trip in (*listed, *missing)])
    if label:
        best = attrs.evolve(best, round_trips=(*best.round_trips, label))
    return with_tears(best, groups, order, best.ground)


def _clockwise(sites: Sequence[SitePlace], order: Order) -> list[SitePlace]:
    """Return the sites and their servers in the order of the ring. A site without servers keeps its position."""
    filled = [
        site._replace(servers=tuple(sorted(site.servers, key=order.index)))
        for site in sites
        if site.servers
    ]
    by_order = iter(sorted(filled, key=lambda site: order.index(site.servers[0])))
    return [next(by_order) if site.servers else site for site in sites]


def _slot_count(sites: Sequence[SitePlace]) -> int:
    """Return how many places on the ring some sites take. A site without servers takes one."""
    return sum(max(1, len(site.servers)) for site in sites)


def _upper_count(sites: Sequence[SitePlace]) -> int:
    """Return how many sites are in the upper row, so that they have about half of the ring."""
    counts = range(max(1, len(sites) - _MOST_IN_ROW), min(_MOST_IN_ROW, len(sites) - 1) + 1)
    return min(
        counts,
        key=lambda count: abs(_slot_count(sites[:count]) - _slot_count(sites[count:])),
        default=(len(sites) + 1) // 2,
    )


def _row_height(sites: Sequence[SitePlace], font: float, room: Box) -> float:
    if not sites:
        return 0
    line = line_height(small_font(font))
    is_low = room.h < min(_LOW * font, room.w)
    has_line = not is_low and any(site.has_clients for site in sites)
    clients = min(2 * line + 4 + _PADDING, 0.12 * room.h) if has_line else 0
    return round(line + clients + 2 * _PADDING)


def _arranged(
    plan: RingLayout, sites: Sequence[SitePlace], upper: int, room: Box, inset: float
) -> RingLayout:
    """Return the layout with the servers and the sites in a room."""
    font, above, below = plan.font, sites[:upper], sites[upper:]
    top = room._replace(h=_row_height(above, font, room))
    high = _row_height(below, font, room)
    bottom = room._replace(y=room.y + room.h - high, h=high)
    ground = Box(room.x, top.y + top.h, room.w, room.h - top.h - bottom.h).grown(0, -_PADDING)
    # Crowns, tallies and the messages of clients need room between the ring and the names.
    gap = max(0.8 * font, min(3 * font, 0.2 * (ground.h - 16 * font)))
    count = _slot_count(sites)
    homes = [at for at, site in enumerate(sites) for _ in range(_slot_count([site]))]
    ways = [slot + _APART * home for slot, home in enumerate(homes)]
    middle, whole = ways[_slot_count(above) - 1] / 2, count + _APART * len(sites)
    ring = with_ring(
        plan,
        tuple(range(count)),
        ground.grown(-inset - _PADDING, -gap),
        0.23 + 0.004 * count,
        _RATIOS if count > 2 else (1, 1),
        tuple([(way - middle) / whole % 1 for way in ways]),
    )
    slots = iter(ring.servers.values())
    spots = {site: [next(slots) for _ in range(_slot_count([site]))] for site in sites}
    areas = {}
    for row, own, outermost in ((top, above, min), (bottom, below[::-1], max)):
        for at, site in enumerate(own):
            if len(own) == 2 and _slot_count(own) == 3 and not site.servers[1:]:
                # A single server would be far from its name. With more servers, this would dent the ring.
                y = outermost(spot.y for other in own for spot in spots[other])
                spots[site] = [spots[site][0]._replace(y=y)]
            cell = row._replace(x=row.x + at * row.w / len(own), w=row.w / len(own)).grown(-2, 0)
            points = tuple([(spot.x, spot.y) for spot in spots[site]])
            x = fmean(x for x, _ in points)
            title, clients = _title_and_clients(
                site, cell, x, small_font(font), is_above=row is top
            )
            is_beside = site.has_clients and cell.h <= title.h
            base = title if is_beside else _base(title, points, ring.site_radius, cell)
            outline = site_outline(points, ring.site_radius, base)
            areas[site] = SiteArea(site.name, site.servers, points, outline, title, clients)
    servers = chain(*(zip(site.servers, spots[site], strict=False) for site in sites))
    return attrs.evolve(
        ring,
        servers=dict(sorted(servers)),
        sites=tuple([areas[site] for site in sites]),
        client_row=top,
        ground=ground,
    )


def _base(title: Box, spots: Sequence[Point], radius: float, cell: Box) -> Box:
    """Return a title that's as wide as its servers, so that their area is more like a box."""
    left = max(cell.x, min(title.x, *(x - radius for x, _ in spots)))
    right = min(cell.x + cell.w, max(title.x + title.w, *(x + radius for x, _ in spots)))
    return title._replace(x=left, w=right - left)


def site_outline(spots: Sequence[Point], radius: float, title: Box) -> tuple[Point, ...]:
    """Return the rounded convex hull of the discs around some spots and of a title, clockwise."""
    corner = title.h / 2
    discs = [(*spot, radius) for spot in spots]
    discs += [(x, y, corner) for x, y in title.grown(-corner, -corner).corners]

    def farthest(dx: float, dy: float) -> Point:
        _, x, y = max((x * dx + y * dy + r, x + r * dx, y + r * dy) for x, y, r in discs)
        return x, y

    return tuple([farthest(dx, dy) for dx, dy in _DIRECTIONS])


def _title_and_clients(
    site: SitePlace, cell: Box, x: float, font: float, *, is_above: bool
) -> tuple[Box, Box]:
    """Return a title near ``x``, which faces the ring, and the room of the clients behind or beside it."""

    def near(wide: float, room: Box) -> Box:
        wide = min(wide, room.w)
        left = max(room.x, min(x - wide / 2, room.x + room.w - wide))
        return room._replace(x=round(left), w=round(wide))

    wide = text_width(f"{site.name} isolated", font, bold=True) + font
    high = line_height(font) + 2 * _PADDING
    if site.has_clients and cell.h <= high:
        room = cell._replace(w=0.62 * cell.w)
        if x > cell.x + cell.w / 2 + font:
            title = near(wide, room.moved(cell.w - room.w, 0))
            return title, cell._replace(w=title.x - cell.x).grown(-_PADDING, -_PADDING)
        title = near(wide, room)
        left = title.x + title.w
        return title, cell._replace(x=left, w=cell.x + cell.w - left).grown(-_PADDING, -_PADDING)
    title = near(wide, cell)._replace(y=cell.y + cell.h - high if is_above else cell.y, h=high)
    clients = near(_WIDEST_CLIENTS * font, cell)._replace(h=max(0, cell.h - high - _PADDING))
    return title, clients if is_above else clients.moved(0, high + _PADDING)


@lru_cache(maxsize=64)
def with_clients_at_sites(
    plan: RingLayout, homes: tuple[tuple[Address, str], ...], shown: tuple[Address, ...]
) -> RingLayout:
    """Return a layout whose clients stand at their sites. Only those that are ``shown`` take room."""
    boxes: dict[Address, Box] = {}
    for area in plan.sites:
        own, row = [client for client, site in homes if site == area.name], area.client_row
        boxes |= dict.fromkeys(own, row._replace(x=row.x + row.w / 2, w=0))
        placed = [client for client in own if client in shown]
        if len(placed) == 1:
            boxes[placed[0]] = row
        elif placed:
            boxes |= client_boxes(row, placed, (), plan.font)
    return attrs.evolve(plan, clients=boxes)
