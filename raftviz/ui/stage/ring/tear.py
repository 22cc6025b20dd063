"""Divides the ground of the ring between the sides of a partition, and places their words.

The tears run from one hub through the gaps between the sides. Two sides get a straight tear, unless it would
pass too near to a server.
"""

from collections.abc import Iterator, Sequence
from functools import lru_cache
from heapq import heappop, heappush
from itertools import pairwise, product
from math import cos, dist, hypot, pi, sin
from statistics import fmean

import attrs

from raftviz.core.sim.links.partition import Groups
from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.base.theme.primitives import Point
from raftviz.ui.base.theme.sizes import FLOOR_CORNER_PX
from raftviz.ui.stage.model.ring_order import Order
from raftviz.ui.stage.ring.layout_types import RingLayout, SideArea, line_height

_CAPTIONS = (17.2, 1), (10.4, 2), (14.4, 1), (7.6, 2), (10.4, 1), (7.6, 1), (4.8, 2), (6.0, 1)
"""The forms of a side's words, the best one first: the width in text sizes, and the number of lines."""

_CROSSING_COST = 5
"""To avoid all lines of one client, the words accept a form that is worse by this number of ranks."""

_CLEARANCE = 0.8
"""A tear keeps this fraction of the largest possible distance from the servers."""

_DEPTH = 0.65
"""The hub leaves room for the tokens of a single server: this fraction of the way to the middle or a neighbor."""

_INSET = 4
"""The distance in pixels between the sides and the edge of the floor, which keeps the tear on the floor."""

_CORNER, _STEPS = FLOOR_CORNER_PX - _INSET, 16


def with_sides(
    plan: RingLayout, groups: Groups, order: Order, top: float, clients: tuple[Point, ...] = ()
) -> RingLayout:
    """Return the layout with the servers in this order, and with the areas of the sides below ``top``.

    The words of the sides avoid the lines that can lead from the places of ``clients`` to the servers.
    """
    places = dict(zip(order, plan.servers.values(), strict=True))
    plan = attrs.evolve(plan, servers={server: places[server] for server in plan.servers})
    return with_tears(plan, groups, order, Box(0, top, 0, plan.footer.y - top - _INSET), clients)


def with_tears(
    plan: RingLayout, groups: Groups, order: Order, room: Box, clients: tuple[Point, ...] = ()
) -> RingLayout:
    """Return a layout whose servers stand in this order, with the areas of the sides at the height of ``room``."""
    if not groups:
        return plan
    ground = room._replace(x=_INSET, w=plan.width - 2 * _INSET)
    owners = tuple([group for server in order for group in groups if server in group])
    spots = tuple(map(plan.center, order))
    vacant = [
        Box.around(*it.spots[0], plan.reach, plan.reach) for it in plan.sites if not it.servers
    ]
    taken = *plan.site_boxes, *vacant
    return attrs.evolve(
        plan, sides=_areas(owners, spots, ground, plan.reach, plan.font, clients, taken)
    )


@lru_cache(maxsize=64)
def _areas(
    owners: Groups,
    spots: tuple[Point, ...],
    ground: Box,
    reach: float,
    font: float,
    clients: tuple[Point, ...],
    taken: tuple[Box, ...] = (),
) -> tuple[SideArea, ...]:
    """Return an area for each run of neighbors. Only a planned side has several, and one has its words."""
    firsts = [at for at, owner in enumerate(owners) if owner != owners[at - 1]]
    edge, areas = _edge(ground), list[SideArea]()
    rays = _rays(spots, firsts, ground.w + ground.h)
    ends = [
        ray.at(max(ray.crossing(LineSegment(*p, *q)) or 0 for p, q in pairwise(edge + edge[:1])))
        for ray in rays
    ]
    for first, (start, end) in zip(firsts, pairwise(ends + ends[:1]), strict=True):
        area = SideArea(owners[first], (rays[0][:2], start, end))
        between = sorted(filter(area.faces, edge), key=area.angle_of)
        area = attrs.evolve(area, outline=(rays[0][:2], start, *between, end))
        if not any(other.caption.h for other in areas if other.servers == area.servers):
            captions = _captions(
                area, spots, ground.grown(-0.7 * font, -0.45 * font), reach, font, clients
            )
            free = (
                box
                for box in captions
                if not any(box.grown(4, 4).touches(other.caption) for other in areas)
                and not any(map(box.touches, taken))
            )
            area = attrs.evolve(area, caption=next(free, area.caption))
        areas.append(area)
    return tuple(areas)


def _edge(ground: Box) -> list[Point]:
    """Return the outline of the ground, which has round corners."""
    return [
        (x + _CORNER * cos(step * pi / 8), y + _CORNER * sin(step * pi / 8))
        for quarter, (x, y) in enumerate(ground.grown(-_CORNER, -_CORNER).corners)
        for step in range(4 * quarter, 4 * quarter + 5)
    ]


def _rays(spots: Sequence[Point], firsts: Sequence[int], length: float) -> list[LineSegment]:
    """Return the lines from the hub through the gap before each of the ``firsts`` places."""
    gaps = [LineSegment(*spots[at - 1], *spots[at]) for at in firsts]
    inwards = LineSegment(*_middle([gap.at(0.5) for gap in gaps]), *_middle(spots))

    def ray(x: float, y: float, gap: LineSegment) -> LineSegment:
        dx, dy = LineSegment(x, y, *gap.at(0.5)).direction
        if len(spots) == 2:  # The hub is in the only gap.
            dx, dy = gap.direction[1], -gap.direction[0]
        return LineSegment(x, y, x + length * dx, y + length * dy)

    def clearance(rays: list[LineSegment]) -> float:
        return min(line.distance(*spot) for line in rays for spot in spots)

    choices = [[ray(*inwards.at(step / _STEPS), gap) for gap in gaps] for step in range(_STEPS + 1)]
    needed = _CLEARANCE * max(map(clearance, choices))
    clear = [rays for rays in choices if clearance(rays) >= needed]
    depth = _DEPTH if len(spots) <= 5 else 1  # More tokens need all the room.
    depths = {spot: depth * min(dist(spot, inwards[2:]), dist(*spots[:2])) for spot in spots}
    roomy = (rays for rays in clear if all(dist(rays[0][:2], at) >= depths[at] for at in spots))
    return next(roomy, clear[-1])


def _middle(points: Sequence[Point]) -> Point:
    return fmean(x for x, _ in points), fmean(y for _, y in points)


def _crossings(box: Box, clients: Sequence[Point], spots: Sequence[Point]) -> int:
    """Return how many straight lines from the clients down to the servers cross a box."""
    count = 0
    for (x, y), (to_x, to_y) in product(clients, spots):
        if to_y > max(y, box.y):
            slope = (to_x - x) / (to_y - y)
            ends = x + slope * (box.y - y), x + slope * (min(to_y, box.y + box.h) - y)
            if min(ends) < box.x + box.w and max(ends) > box.x:
                count += 1
    return count


def _captions(
    area: SideArea,
    spots: tuple[Point, ...],
    room: Box,
    reach: float,
    font: float,
    clients: Sequence[Point],
) -> Iterator[Box]:
    """Yield the boxes for the words of an area, the best one first.

    The best box is off the curves, and far from all discs. None reaches across the tear.
    """
    links, bounds = [LineSegment(*p, *q) for p, q in pairwise(spots + spots[:1])], area.box
    found: list[tuple[tuple[float, ...], Box]] = []
    for rank, (wide, lines) in enumerate(_CAPTIONS):
        while found and found[0][0] < (
            False,
            rank,
        ):  # The remaining forms cost at least their rank.
            yield heappop(found)[1]
        if found and rank >= len(_CAPTIONS) - 2:
            break  # The last two forms break or omit the conclusion, so any other one is better.
        w, h = wide * font, lines * line_height(font)
        for across, down in product(range(0, _STEPS + 1, 2), range(_STEPS + 1)):
            x, y = bounds._replace(w=bounds.w - w).at(across / _STEPS, down / _STEPS)
            x, y = (
                min(max(x, room.x), room.x + room.w - w),
                min(max(y, room.y), room.y + room.h - h),
            )
            box = Box(x, y, w, h)
            if not room.contains(x, y) or not area.surrounds(box.grown(3, 3)):
                continue
            if (away := min(hypot(*box.distances(*spot)) for spot in spots)) < reach:
                continue
            corners = box.grown(font / 2, font / 2).corners
            is_on_curves = all(any(link.side(*at) > 0 for at in corners) for link in links)
            # The curves of the clients come from the upper left.
            gain = away + font * (across + down) / _STEPS
            hinders_tally = away < reach + 2 * font
            crossed = _crossings(box, clients, spots) / len(spots)
            hindrance = 4 if clients else 1.5
            cost = rank + (hindrance if hinders_tally else 0) + _CROSSING_COST * crossed
            heappush(found, ((is_on_curves, cost, -gain), box))
    yield from (box for _, box in sorted(found))
