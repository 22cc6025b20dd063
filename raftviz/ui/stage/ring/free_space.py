"""Finds free places for the labels of servers and of a partition's sides."""

from collections.abc import Iterable, Iterator
from functools import lru_cache
from itertools import combinations, product
from math import atan2, cos, hypot, pi, sin

import attrs

from raftviz.system.immutable import value
from raftviz.ui.base.theme.geometry import Box, Line
from raftviz.ui.stage.ring.layout_types import Layout, arc_room

GAP = 5.0
"""The minimum distance in pixels between two labels. Without it, they would look like one text."""

_TURNS, _STEPS = 24, 22
"""The number of places that are tried around a server, and across the diagram."""

ATTEMPTS = (*((False, part) for part in (1.0, 0.85, 0.72, 0.62)), (True, 0.72), (True, 0.62))
"""The ways to place a label, the best one first: whether links may pass behind it, and its text size."""

SMALLEST_TEXT = 8.0
"""The minimum text size of a label in pixels."""

Size = tuple[float, float]


@value
class FreeSpace:
    """The free areas of a diagram. ``walls`` are its partition lines, and ``taken`` are its labels so far."""

    plan: Layout
    walls: tuple[Line, ...]
    taken: tuple[Box, ...] = ()

    def without(self, box: Box) -> "FreeSpace":
        """Return the space that is left after a label was placed in ``box``."""
        return attrs.evolve(self, taken=(*self.taken, box))


@lru_cache(maxsize=512)
def beside_server(space: FreeSpace, server: int, size: Size, *, on_links: bool) -> Box | None:
    """Return a free place beside a server, outside the ring if possible, or None."""
    boxes = _fitting(space.plan, _around(space.plan, server, size), (server,))
    return _first_free(space, boxes, on_links=on_links)


@lru_cache(maxsize=128)
def near_servers(
    space: FreeSpace, servers: tuple[int, ...], size: Size, *, on_links: bool
) -> Box | None:
    """Return a free place that is nearer to one of these servers than to all others, or None."""
    return _first_free(space, _nearest_first(space.plan, servers, size), on_links=on_links)


@lru_cache(maxsize=64)
def _nearest_first(plan: Layout, servers: tuple[int, ...], size: Size) -> list[Box]:
    """Return the places near some servers. They stay the same while the labels of candidates change."""
    x = sum(plan.servers[server].x for server in servers) / len(servers)
    y = sum(plan.servers[server].y for server in servers) / len(servers)
    across, down = plan.width - size[0] - 2 * GAP, plan.footer.y - size[1] - 2 * GAP
    boxes = [
        Box(GAP + across * i / _STEPS, round(GAP + down * j / _STEPS), *size)
        for i, j in product(range(_STEPS + 1), repeat=2)
    ]
    boxes.sort(key=lambda box: hypot(box.x + box.w / 2 - x, box.y + box.h / 2 - y))
    return _fitting(plan, boxes, servers)


def _around(plan: Layout, server: int, size: Size) -> Iterator[Box]:
    """Yield the places that touch the timer of a server, beginning at the outside of the ring."""
    spot, reach = plan.servers[server], plan.radius + arc_room(plan.radius)
    outward = atan2(spot.ny, spot.nx)
    for turn in sorted(range(-_TURNS // 2, _TURNS // 2), key=abs):
        angle = outward + 2 * pi * turn / _TURNS
        ux, uy = cos(angle), sin(angle)
        # Slide the box along the circle: at the sides it is centered, in between it touches with a corner.
        x = spot.x + ux * reach + size[0] / 2 * max(-1.0, min(1.0, 2.2 * ux))
        y = spot.y + uy * reach + size[1] / 2 * max(-1.0, min(1.0, 2.2 * uy))
        box = Box.around(x, y, size[0] / 2, size[1] / 2)
        left = min(max(box.x, 2.0), plan.width - box.w - 2.0)
        yield box._replace(x=left, y=round(box.y))


def _fitting(plan: Layout, boxes: Iterable[Box], owners: tuple[int, ...]) -> list[Box]:
    """Return the boxes that cover no server or client, and whose nearest server is one of ``owners``."""
    return [box for box in boxes if _is_free(plan, box) and _nearest(plan, box) in owners]


def _first_free(space: FreeSpace, boxes: list[Box], *, on_links: bool) -> Box | None:
    """Return the first free box. Prefer boxes that no client will need."""
    plan = space.plan
    pairs = combinations(plan.servers.values(), 2)
    links = [Line(p.x, p.y, q.x, q.y) for p, q in pairs]
    free = [box for box in boxes if not any(map(box.grown(GAP, GAP).touches, space.taken))]
    clear = plan.lane + 0.5 * plan.message
    walls = space.walls
    avoided = (tuple(links), walls, ()) if on_links else ((*links, *walls),)
    for lines, areas in product(avoided, (plan.corners, ())):
        for box in free:
            if not _is_crossed(box.grown(clear, clear), lines) and not any(map(box.touches, areas)):
                return box
    return None


def _is_crossed(box: Box, lines: Iterable[Line]) -> bool:
    return any(box.is_crossed_by(*line) for line in lines)


def _nearest(plan: Layout, box: Box) -> int:
    return min(plan.servers, key=lambda server: hypot(*box.distances(*plan.servers[server][:2])))


def _is_free(plan: Layout, box: Box) -> bool:
    if box.x < 0 or box.y < 0 or box.x + box.w > plan.width or box.y + box.h > plan.footer.y:
        return False
    reach = plan.radius + arc_room(plan.radius) - 4
    if any(hypot(*box.distances(spot.x, spot.y)) < reach for spot in plan.servers.values()):
        return False
    return not any(map(box.grown(GAP, GAP).touches, plan.client_boxes))
