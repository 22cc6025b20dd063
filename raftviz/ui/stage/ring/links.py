"""Calculates the links, the symbols of cut links, and the current and planned partitions."""

from functools import lru_cache
from itertools import combinations
from math import hypot

from raftviz.core.sim.links.network import Link, LinkQuality, Network
from raftviz.core.sim.links.partition import separate_groups
from raftviz.raft.addresses import Address
from raftviz.ui.base.theme.geometry import Line
from raftviz.ui.stage.ring.layout_types import Layout
from raftviz.ui.stage.ring.symbol_data import CutMark, LinkLine

Groups = tuple[frozenset[int], ...]


def rim_to_rim(plan: Layout, source: Address, target: Address, shift: float = 0.0) -> Line:
    """Return the line for a link between two servers, or between a client and a server.

    The line ends at the outlines of the two symbols. ``shift`` moves the line sideways, in pixels.
    """
    p, q = plan.spot(source), plan.spot(target)
    length, (ux, uy) = hypot(q.x - p.x, q.y - p.y), Line(p.x, p.y, q.x, q.y).direction
    near, far = plan.rim(source, ux, uy), plan.rim(target, ux, uy)
    if near + far > 0.9 * length:
        near = far = 0.45 * length
    return Line(
        p.x + ux * near - uy * shift,
        p.y + uy * near + ux * shift,
        q.x - ux * far - uy * shift,
        q.y - uy * far + ux * shift,
    )


def links(plan: Layout, network: Network) -> tuple[LinkLine, ...]:
    """Return the links between all servers. A cut link also has a symbol for the cut."""
    return _links(plan, network.cuts, network.groups)


@lru_cache(maxsize=8)
def _links(plan: Layout, cuts: frozenset[Link], groups: Groups) -> tuple[LinkLine, ...]:
    network = Network(LinkQuality((0, 0)), cuts=cuts, groups=groups)
    pairs = combinations(sorted(plan.servers), 2)
    return tuple(_link(plan, network, source, target) for source, target in pairs)


def _link(plan: Layout, network: Network, source: int, target: int) -> LinkLine:
    line = rim_to_rim(plan, source, target)
    there, back = network.is_cut(source, target), network.is_cut(target, source)
    if not (there or back):
        return LinkLine(source, target, line)
    crossing = partition_crossing(plan, network, source, target)
    x, y = line.at(0.5 if crossing is None else crossing)
    (ux, uy), turn = line.direction, 1 if there else -1
    mark = CutMark(x, y, turn * ux, turn * uy, there and back, crossing is not None)
    return LinkLine(source, target, line, mark)


def partition_crossing(
    plan: Layout, network: Network, source: Address, target: Address
) -> float | None:
    """Return where a partition line crosses a link: 0 is the start of the link, 1 is the end.

    If no partition line crosses the link, return None.
    """
    groups = separate_groups(tuple(plan.servers), network)
    if not groups or source < 0 or target < 0:
        return None
    line = rim_to_rim(plan, source, target)
    met = [line.crossing(wall) for wall in partition_lines(plan, groups)]
    parts = [part for part in met if part is not None]
    return min(parts, key=lambda part: abs(part - 0.5), default=None)


@lru_cache(maxsize=32)
def partition_lines(plan: Layout, groups: Groups) -> tuple[Line, ...]:
    """Return the lines that separate the groups of a partition.

    Every link between two groups crosses a line. The lines are drawn around all groups except the
    largest one.
    """
    if not groups:
        return ()
    order = list(plan.servers)
    home = [next((i for i, g in enumerate(groups) if server in g), -server) for server in order]
    count = len(order)
    edges = [i for i in range(count) if home[i] != home[(i + 1) % count]]
    if count == 2 and edges:
        (x, y), reach = _gate(plan, *order), 1.6 * plan.radius
        return (Line(x, y - reach, x, y + reach),)
    if len(edges) < 2:
        return ()
    gates = {i: _gate(plan, order[i], order[(i + 1) % count]) for i in edges}
    if len(edges) == len(set(home)) > 2:
        middle = (plan.ring.x, plan.ring.y)
        return tuple(Line(*middle, *_reach_out(plan, *middle, *gates[i])) for i in edges)
    largest = max(set(home), key=lambda group: (home.count(group), -home.index(group)))
    found: list[Line] = []
    for i, j in zip(edges, (*edges[1:], edges[0]), strict=True):
        # Gap 0 is between the servers at the positions 0 and 1 of the ring. So, for example, the
        # servers between gap 0 and gap 2 are at the positions 1 and 2.
        if home[j] != largest:
            run = [order[(i + 1 + k) % count] for k in range((j - i) % count)]
            found += _wall(plan, gates[i], gates[j], run)
    return tuple(found)


def _gate(plan: Layout, one: int, other: int) -> tuple[float, float]:
    """Return the middle of the gap between two servers, where a partition line passes."""
    p, q = plan.servers[one], plan.servers[other]
    return (p.x + q.x) / 2, (p.y + q.y) / 2


def _wall(
    plan: Layout, gate: tuple[float, float], other: tuple[float, float], run: list[int]
) -> list[Line]:
    """Return the partition line around a group of neighboring servers.

    If a straight line would touch a server, the line is bent.
    """
    first, last = _reach_out(plan, *other, *gate), _reach_out(plan, *gate, *other)
    straight = Line(*gate, *other)
    spots = [plan.servers[server] for server in run]
    near = min(straight.distance(spot.x, spot.y) for spot in spots)
    if near >= 1.4 * plan.radius:
        return [Line(*first, *last)]
    x, y = straight.at(0.5)
    middle_x = sum(spot.x for spot in spots) / len(spots)
    middle_y = sum(spot.y for spot in spots) / len(spots)
    ux, uy = Line(middle_x, middle_y, x, y).direction
    deep = 1.6 * plan.radius - near
    bend = x + ux * deep, y + uy * deep
    return [
        Line(*_reach_out(plan, *bend, *gate), *bend),
        Line(*bend, *_reach_out(plan, *bend, *other)),
    ]


def _reach_out(
    plan: Layout, from_x: float, from_y: float, x: float, y: float
) -> tuple[float, float]:
    """Return the end of a partition line: a point outside the ring.

    The line is shorter if it would otherwise touch a client or leave the diagram.
    """
    ux, uy = Line(from_x, from_y, x, y).direction
    rx, ry = Line(plan.ring.x, plan.ring.y, x, y).direction
    straight = max(0.0, ux * rx + uy * ry)
    ring = 1.07 / hypot(rx / plan.ring.a, ry / plan.ring.b)
    room = max(1.35 * plan.radius, ring - hypot(x - plan.ring.x, y - plan.ring.y))
    out = 0.45 * plan.radius + straight**4 * (room - 0.45 * plan.radius)
    boxes = [box.grown(6, 6) for box in (*plan.corners, plan.footer)]
    while out > 0 and any(box.is_crossed_by(x, y, x + ux * out, y + uy * out) for box in boxes):
        out -= 2
    out = max(0.0, out)
    return x + ux * out, y + uy * out
