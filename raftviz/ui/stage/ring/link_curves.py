"""Calculates the links, and the curves on which messages travel. A curve is one direction of a link.

A link between servers is straight, unless it would touch a third server or cross a tear. Each curve runs beside
it, on its right. A client, a large cluster and a tear have no links, so the curves there are two flat arcs.
"""

from functools import lru_cache
from itertools import dropwhile, groupby, pairwise, product, starmap
from math import dist, hypot, inf, pi, sin, sqrt
from statistics import fmean
from typing import NamedTuple

import attrs

from raftviz.raft.addresses import Address
from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.stage.model.tallies import MOST_NAMED
from raftviz.ui.stage.ring.layout_types import RingLayout, SideArea, token_font, without_clients
from raftviz.ui.stage.ring.tally_places import neighbors, tally_room

_BENDS = (0.0, 0.03, 0.06, -0.06, 0.09, 0.12, -0.12, 0.18, -0.18, 0.24, -0.24, 0.32, -0.32)
"""How far the middle of a link can move to the inside, as fractions of its length."""

_DETOURS = sorted(
    (abs(step) * (0.5 + abs(apex - 0.5) / 2) + abs(port - 0.5), 0.07 * step, apex, port)
    for step, apex, port in product(range(-5, 6), (0.5, 0.9), (0.5, 0.15, 0.85))
    if step or apex == 0.5
)
"""The routes of a client's link, each after its cost. Their bends are fractions of the link's length."""

_MISSING_COST = 3.0
"""What a route costs if a response on it seems to head past its client."""

_ROOM_FOR_WORDS, _ROOM_PER_SERVER = 8.5, 1.0
"""Tokens have words if neighbors on the ring are this far apart, in text sizes. Each server adds curves."""

_ROOM_FOR_FIVE = 13.0
"""The usual cluster needs a little less, so that it has words beside its tallies in a window of 1280×720."""

_ROOM_FOR_INDEXES = 7.5
"""Without words, a token still names its entry if neighbors are this far apart."""

_ROOM_FOR_NAMES = 16.5
"""If neighbors are closer, the requests of rivals would cover each other with their long labels."""

BREAK = 0.6
"""Half the gap in a cut link, as a multiple of the size of a small token."""

KEEP_RIGHT = 0.8
"""How far a curve is beside its link, as a multiple of the size of a small token. Two dots can then pass."""

_STEPS = 32
"""The number of parts into which a search divides a curve."""


class _Route(NamedTuple):
    """A link passes about ``bend`` pixels beside the straight line, and bends most at the position ``apex``.

    It ends below a client at the fraction ``port`` of this client's width.
    """

    bend: float = 0.0
    apex: float = 0.5
    port: float = 0.5


class LinkCurve(NamedTuple):
    """A quadratic Bézier curve from (x1, y1) to (x2, y2), with the control point (cx, cy)."""

    x1: float
    y1: float
    cx: float
    cy: float
    x2: float
    y2: float

    def at(self, part: float) -> tuple[float, float]:
        """Return a point of the curve. ``part`` is its position, from 0 (start) to 1 (end)."""
        x1, y1, cx, cy, x2, y2 = self
        rest = 1 - part
        first, middle, last = rest * rest, 2 * rest * part, part * part
        return first * x1 + middle * cx + last * x2, first * y1 + middle * cy + last * y2

    def direction(self, part: float) -> tuple[float, float]:
        """Return the direction at a position, as a unit vector."""
        x1, y1, cx, cy, x2, y2 = self
        dx, dy = cx - x1 + part * (x1 - 2 * cx + x2), cy - y1 + part * (y1 - 2 * cy + y2)
        length = hypot(dx, dy)
        return (dx / length, dy / length) if length else (1.0, 0.0)

    def until(self, part: float) -> "LinkCurve":
        """Return the beginning of the curve, up to a position."""
        return LinkCurve(self.x1, self.y1, *LineSegment(*self[:4]).at(part), *self.at(part))

    def after(self, part: float) -> "LinkCurve":
        """Return the rest of the curve, from a position."""
        return LinkCurve(*self.at(part), *LineSegment(*self[2:]).at(part), self.x2, self.y2)

    def shifted(self, right: float) -> "LinkCurve":
        """Return the parallel curve that is so many pixels to the right."""
        (dx, dy), (x1, y1, cx, cy, x2, y2) = self.direction(0.5), self
        x, y = -dy * right, dx * right
        return LinkCurve(x1 + x, y1 + y, cx + x, cy + y, x2 + x, y2 + y)

    def before_break(self, size: float) -> "LinkCurve":
        """Return the part of a cut curve that ends at the gap in its middle."""
        return self.until(0.5 - min(0.2, BREAK * size / (self.length or 1)))

    @property
    def opposite(self) -> "LinkCurve":
        """The same curve in the other direction."""
        return LinkCurve(self.x2, self.y2, self.cx, self.cy, self.x1, self.y1)

    def points(self, steps: int) -> list[tuple[float, float]]:
        """Return ``steps + 1`` points, from the start to the end."""
        return [self.at(step / steps) for step in range(steps + 1)]

    @property
    def length(self) -> float:
        """The distance between the two ends."""
        return hypot(self.x2 - self.x1, self.y2 - self.y1)

    @property
    def box(self) -> Box:
        """A rectangle that contains the curve."""
        xs, ys = zip(*self.points(6), strict=True)
        return LineSegment(min(xs), min(ys), max(xs), max(ys)).box.grown(2, 2)

    def meets(self, box: Box) -> bool:
        """Return whether the curve passes through a box."""
        xs, ys = self[::2], self[1::2]
        is_near = box.touches(Box(min(xs), min(ys), max(xs) - min(xs), max(ys) - min(ys)))
        return is_near and any(starmap(box.meets, pairwise(self.points(12))))

    def distance(self, x: float, y: float) -> float:
        """Return the distance between a point and the nearest point of the curve."""
        return min(LineSegment(*p, *q).distance(x, y) for p, q in pairwise(self.points(10)))


@lru_cache(maxsize=4096)
def curve_of(
    plan: RingLayout, source: Address, target: Address, *, is_cut: bool = False
) -> LinkCurve:
    """Return the curve from a sender to a receiver. A cut curve ends at its barrier, or at the tear."""
    route = _route(plan, min(source, target), max(source, target))
    if source > target:
        route = route._replace(bend=-route.bend, apex=1 - route.apex)
    curve = _arc(plan, source, target, route, 1)
    if not is_cut:
        return curve
    area = plan.side_of(source)
    if area is None or not plan.are_apart(source, target):
        return curve.before_break(plan.token)
    parts = (step / 100 for step in range(1, 100))
    return curve.until(next((part for part in parts if not area.faces(curve.at(part))), 0.5))


def curve_in(area: SideArea, curve: LinkCurve) -> LinkCurve:
    """Return the end of a curve, from the tear at which it enters the area of its receiver."""
    parts = (step / 100 for step in range(99, 0, -1))
    return curve.after(next((part for part in parts if not area.faces(curve.at(part))), 0.5))


def tokens_have_words(plan: RingLayout) -> bool:
    """Return whether tokens have words. The sizes of the ring and of the cluster decide this."""
    # Words are worth an occasional overlap, so six and seven servers are measured like five.
    count = 5 if len(plan.servers) in (6, 7) else len(plan.servers)
    room = _ROOM_FOR_FIVE if len(plan.servers) == 5 else _ROOM_FOR_WORDS + _ROOM_PER_SERVER * count
    return count <= 2 or _neighbor_distance(plan, count) >= room


def tokens_have_indexes(plan: RingLayout) -> bool:
    """Return whether a token without words has room for an index, such as “#3”."""
    count = len(plan.servers)
    return count <= 5 and _neighbor_distance(plan, 5) >= _ROOM_FOR_INDEXES


def has_long_labels(plan: RingLayout) -> bool:
    """Return whether tokens name their candidate. In the usual cluster, they do whenever they have words."""
    count = len(plan.servers)
    has_room = count == 5 or _neighbor_distance(plan, count) >= _ROOM_FOR_NAMES
    return has_room and tokens_have_words(plan)


def _neighbor_distance(plan: RingLayout, count: int) -> float:
    """Return how far ``count`` servers would be apart on the ring, in text sizes."""
    return 2 * sqrt(plan.ring.a * plan.ring.b) * sin(pi / max(2, count)) / token_font(plan)


@lru_cache(maxsize=256)
def link_of(plan: RingLayout, low: Address, high: Address) -> LinkCurve:
    """Return the line of a link. ``low`` is the lower address."""
    return _arc(plan, low, high, _route(plan, low, high))


def is_on_link(plan: RingLayout, source: Address, target: Address) -> bool:
    """Return whether both directions between two addresses run along one line."""
    return plan.has_labels and min(source, target) > 0 and not plan.are_apart(source, target)


def _arc(
    plan: RingLayout, source: Address, target: Address, route: _Route, side: int = 0
) -> LinkCurve:
    """Return an arc from rim to rim. With a ``side`` of 1 or -1, return the curve on that side of the arc."""
    bend, apex, port = route
    line = LineSegment(*plan.anchor(source, port), *plan.anchor(target, port))
    (ux, uy), (x, y) = line.direction, line.at(apex)
    right, spread = 0.0, side * 1.4 * plan.token
    if is_on_link(plan, source, target):
        right, spread = side * KEEP_RIGHT * plan.token, 0.0
    cx, cy = x - uy * (2 * bend + 1.75 * spread), y + ux * (2 * bend + 1.75 * spread)
    # The ends of the two curves stay near each other, so that they do not meet those of the next link.
    aside = 2 * bend + side * min(1.75 * abs(spread), 0.09 * dist(line[:2], line[2:]))
    aim = x - uy * aside, y + ux * aside

    def end(address: Address, turn: float) -> tuple[float, float]:
        x, y = plan.anchor(address, port)
        (dx, dy), ahead = LineSegment(x, y, *aim).direction, sqrt(1 - turn * turn)
        ux, uy = ahead * dx - turn * dy, ahead * dy + turn * dx
        reach = plan.rim(address, (ux, uy)) if address > 0 else 0.0
        away = min(reach, 0.9 * hypot(cx - x, cy - y))
        return x + ux * away, y + uy * away

    turn = right / plan.reach
    return LinkCurve(*end(source, turn), cx - uy * right, cy + ux * right, *end(target, -turn))


def _route(plan: RingLayout, low: Address, high: Address) -> _Route:
    if not plan.has_labels:
        return _Route()
    if low < 0:
        return _detour(without_clients(plan), plan.clients[low], high)
    return _Route(_bend(without_clients(plan), low, high))


@lru_cache(maxsize=1024)
def _detour(ring: RingLayout, client: Box, server: int) -> _Route:
    """Return the route on which the link of a client crosses least."""
    plan = attrs.evolve(ring, clients={-1: client})
    length, shortest = dist(plan.anchor(-1), plan.center(server)), _shortest_curve(plan)
    routes = [
        (effort, _Route(part * length, apex, port))
        for effort, part, apex, port in _DETOURS
        if dist(plan.anchor(-1, port), plan.center(server)) >= min(length, shortest)
    ]
    return _cheapest(plan, server, routes) or _Route()


def _shortest_curve(plan: RingLayout) -> float:
    """Return from which distance a client's curve to a server has room for a token."""
    return plan.radius + 2.5 * token_font(plan)


def _cheapest(plan: RingLayout, server: int, routes: list[tuple[float, _Route]]) -> _Route | None:
    """Return the route from client -1 that costs least with what it crosses."""
    obstacles = _obstacles(without_clients(plan), server)
    discs = [plan.center(other) for other in plan.servers if other != server]
    top = plan.clients[-1].at(0, 1)[1]
    room = Box(0, top, plan.width, plan.footer.y - top).grown(-plan.token, 0)
    if plan.sites:
        room = room._replace(y=plan.ground.y, h=plan.ground.h).grown(0, plan.token)
    best, least = None, inf
    for effort, route in routes:
        if effort >= least:
            break
        response = _arc(plan, -1, server, route, -1).opposite
        cost = effort + (0 if _points_at(response, plan.clients[-1]) else _MISSING_COST)
        for side in (1, -1):
            points = _arc(plan, -1, server, route, side).points(16)
            nearest = min(starmap(dist, product(points, discs)), default=inf)
            cost += max(0.0, plan.reach + 2 - nearest)
            if cost >= least or not all(starmap(room.contains, points)):
                break
            lines = [*pairwise(points[::2])]
            cost += sum([weight for box, weight in obstacles if any(starmap(box.meets, lines))])
            if cost >= least:
                break
        else:
            best, least = route, cost
    return best


def _points_at(curve: LinkCurve, client: Box) -> bool:
    """Return whether the arrowhead of a curve points into a client, and doesn't just graze its corner."""
    (dx, dy), rise = curve.direction(1), curve.y2 - client.at(0, 0.5)[1]
    return dy * rise < 0 and client.x <= curve.x2 - rise * dx / dy <= client.x + client.w


def _obstacles(plan: RingLayout, server: int) -> list[tuple[Box, float]]:
    """Return what the curves from clients to a server avoid, each with the cost of crossing it.

    This server probably has a tally while a client waits. Another one rarely has, except beyond a tear.
    """
    rooms = [(tally_room(plan, server), 4.0)]
    rooms += [(tally_room(plan, at), 0.7) for at in plan.servers if plan.are_apart(server, at)]
    if len(plan.servers) > MOST_NAMED:  # In a crowded ring, a tally has no other place.
        rooms += [(tally_room(plan, at), 2) for at in neighbors(plan, server)]
    rooms += [(area.caption, 2) for area in plan.sides]
    rooms += [(box, 2) for _, box in plan.server_labels]
    rooms += [(label.box.grown(plan.token, plan.token), 8) for label in plan.round_trips]
    return [(box.grown(3, 3), cost) for box, cost in rooms if box and box.h]


@lru_cache(maxsize=2048)
def _bend(plan: RingLayout, low: int, high: int) -> float:
    """Return how far a link bends, so that it touches no server, and stays on its side of a tear."""
    line, inside = LineSegment(*plan.anchor(low), *plan.anchor(high)), (plan.ring.x, plan.ring.y)
    area = plan.side_of(low) if plan.side_of(low) is plan.side_of(high) else None
    length = hypot(line.x2 - line.x1, line.y2 - line.y1) * (1 if line.side(*inside) >= 0 else -1)
    others = [spot for server, spot in plan.servers.items() if server not in (low, high)]

    def overlap(bend: float) -> float:
        points = _arc(plan, low, high, _Route(bend)).points(16)
        is_hidden = any(starmap(plan.client_row.contains, points))
        if is_hidden or any(not (0 < x < plan.width and 0 < y < plan.footer.y) for x, y in points):
            return inf
        nearest = min((hypot(x - o.x, y - o.y) for x, y in points for o in others), default=inf)
        astray = _share_outside(area, points, plan.token) if area else 0.0
        return max(0.0, plan.reach + 2 - nearest) + astray

    overlaps = {}
    for part in _BENDS:
        overlaps[part] = overlap(part * length)
        if not overlaps[part]:
            break
    return min(overlaps, key=overlaps.__getitem__) * length


def _share_outside(area: SideArea, points: list[tuple[float, float]], half: float) -> float:
    """Return at which fraction of the points a token would reach out of an area."""
    xs, ys = zip(*points, strict=True)
    if area.surrounds(LineSegment(min(xs), min(ys), max(xs), max(ys)).box.grown(half, half)):
        return 0.0
    return fmean(not area.surrounds(Box.around(*point, half, half)) for point in points)


@lru_cache(maxsize=4096)
def free_stretch(
    plan: RingLayout,
    curve: LinkCurve,
    half_w: float,
    half_h: float,
    barred: tuple[Box, ...],
    area: SideArea | None,
    within: tuple[float, float] = (0.0, 1.0),
) -> tuple[float, float]:
    """Return the positions between which a token covers no server, no ``barred`` box and no arrowhead.

    If the curve is too short for two tokens, a token may cover the arrowhead. If it is too short for one, the
    token stays as far from the servers as it can. If it has room in the ``area``, or between the positions
    ``within``, it stays there.
    """
    boxes = [Box.around(*point, half_w + 1, half_h + 1) for point in curve.points(_STEPS)]
    free = [
        at
        for at, box in enumerate(boxes)
        if plan.is_free(box) and not any(map(box.touches, barred))
    ]
    if area:
        is_leaving = area.faces(curve.at(0))
        farthest_from_tear = free[:1] if is_leaving else free[-1:]
        free = [at for at in free if area.surrounds(boxes[at])] or farthest_from_tear
    free = [at for at in free if within[0] <= at / _STEPS <= within[1]] or free
    clear = [at for at in free if hypot(*boxes[at].distances(*curve[4:])) > 1.5 * plan.token]

    def room(at: int) -> float:
        return min(hypot(*boxes[at].distances(x, y)) for x, y, _, _ in plan.servers.values())

    if len(clear) < _STEPS / 4 or boxes[clear[0]].touches(boxes[clear[-1]]):
        off_sites = [
            at for at, box in enumerate(boxes) if not any(map(box.touches, plan.site_boxes))
        ]
        clear = free or [max(off_sites or range(_STEPS + 1), key=room)]
        can_start_later = has_long_labels(plan)
    else:
        can_start_later = len(clear) > _STEPS / (4 if tokens_have_words(plan) else 2)
    if can_start_later:
        # A step stops when a token has just been sent, and its sender has an outline then.
        clear = [*dropwhile(lambda at: room(at) < plan.reach + 1, clear)] or clear[-1:]
    runs = (
        [at for _, at in run] for _, run in groupby(enumerate(clear), lambda two: two[1] - two[0])
    )
    longest = max(runs, key=len)
    return longest[0] / _STEPS, longest[-1] / _STEPS
