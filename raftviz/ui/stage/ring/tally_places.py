"""Lists the places outside the ring at which a tally can stand.

These places do not depend on the curves. The best one is the *room* of a server, around which the curves bend.
"""

from collections.abc import Iterator
from functools import lru_cache
from itertools import product, starmap
from math import atan2, dist, hypot, inf
from typing import NamedTuple

from raftviz.core.sim.quorum_counts import Counted
from raftviz.raft.quorum import majority
from raftviz.ui.base.theme.geometry import Box, LineSegment, text_width
from raftviz.ui.base.theme.primitives import Point
from raftviz.ui.stage.model.tallies import LABELS, Tally, TallyRow
from raftviz.ui.stage.ring.layout_types import RingLayout, without_clients
from raftviz.ui.stage.ring.tally_forms import TallyForm, tally_forms

_STACKING_COST = 2.5
"""A label stands above the slots only if this frees so many points of curves."""

_COVERING_COST = 20
"""What it costs for dots to cover a crown, words, or one pixel of their disc."""

_DISTANCES = 0, 0.6, 1.2, 2
"""How far a tally can move away from its disc, in text sizes."""

_CURVE_GAP, _LEAST_GAP = 9, 3
"""The wanted and the least distance in pixels from the ring. Curves that must bend far crowd each other."""

_SMALL_DOTS = 9, 7
"""The size in pixels of one and of two columns of dots between a disc and the edge of the diagram."""


class TallyPlace(NamedTuple):
    """A possible place of a tally, and its form there. A place that ``is_tight`` may lie on a curve."""

    cost: float
    form: TallyForm
    box: Box
    is_tight: bool = False


@lru_cache(maxsize=512)
def tally_room(plan: RingLayout, server: int, what: Counted = Counted.COPIES) -> Box | None:
    """Return where the usual tally of a server would be, so that curves and tokens can keep clear of it."""
    usual = Tally(server, "", (TallyRow(LABELS.get(what, ""), (), majority(len(plan.servers))),))
    return next((place.box for place in tally_places(without_clients(plan), usual)), None)


def tally_places(plan: RingLayout, tally: Tally) -> Iterator[TallyPlace]:
    """Yield the places of a tally, the best first. Only to keep its words does a tally cover a tear."""
    forms, torn = [*tally_forms(plan, tally)], []
    for form in forms:
        for place in _with_label(plan, tally, form) if form.label_width else ():
            if not tally.needs_names and _is_torn(plan, tally.server, place.box):
                torn.append(place)
            else:
                yield place
    yield from torn
    if forms and not forms[-1].label_width:
        yield from _on_rim(plan, tally.server, forms[-1])


def _with_label(plan: RingLayout, tally: Tally, form: TallyForm) -> Iterator[TallyPlace]:
    """Yield the places of a form with its label beside or above the slots, the nearest first."""
    forms = {form, form._replace(is_stacked=form.rows == 1)}
    if tally.hides_need and form.rows == 1:  # In a narrow ring, “so far” needs its own line.
        wide = max(
            text_width(line, form.font, bold=True) for line in (tally.label, tally.qualifier)
        )
        forms.add(form._replace(label_width=round(wide), is_stacked=True, label_lines=2))
    for away in _DISTANCES:
        yield from _beside_disc(plan, tally.server, away * form.font, *sorted(forms))
    if tally.needs_names:  # A question can depend on the names, so they matter more than a curve.
        yield from _tight_places(plan, tally.server, *sorted(forms))


@lru_cache(maxsize=64)
def _tight_places(plan: RingLayout, server: int, *forms: TallyForm) -> list[TallyPlace]:
    """Return all free places at a disc. Those that reach least into the ring come first."""
    edges, places = _edges(plan, server), []
    points = [edge.at(step / 16) for edge in edges for step in range(17)]
    for form, away in product(forms, _DISTANCES):
        for box in plan.around_disc(server, *form.size, away * form.font):
            if _is_free(plan, server, box) and not box.touches(plan.client_row):
                covered = sum(starmap(box.grown(_LEAST_GAP, _LEAST_GAP).contains, points))
                cost = covered + away + _position_cost(plan, server, box)
                places.append(TallyPlace(cost, form, box, is_tight=True))
    return sorted(places)


def _is_free(plan: RingLayout, server: int, box: Box) -> bool:
    """Return whether a tally has room in a box, and its tail crosses no label on the way to its server."""
    ends = box.at(0.5, 0.5), plan.center(server)
    labels = *[label for _, label in plan.server_labels], *plan.site_boxes
    return plan.is_free(box) and not any(label.meets(*ends) for label in labels)


@lru_cache(maxsize=1024)
def _is_torn(plan: RingLayout, server: int, box: Box) -> bool:
    side = plan.side_of(server)
    return side is not None and not all(map(side.faces, box.grown(-2, -2).corners))


@lru_cache(maxsize=256)
def neighbors(plan: RingLayout, server: int) -> list[int]:
    """Return the servers before and after a server on the ring."""

    def angle(other: int) -> float:
        return atan2(plan.servers[other].ny, plan.servers[other].nx)

    order = sorted(plan.servers, key=angle)
    at = order.index(server)
    return sorted({order[at - 1], order[(at + 1) % len(order)]} - {server})


@lru_cache(maxsize=256)
def _edges(plan: RingLayout, server: int) -> list[LineSegment]:
    """Return the straight lines from the rim of a server to its neighbors. The ring is on their positive side."""
    center, edges = plan.center(server), []
    for end in map(plan.center, neighbors(plan, server)):
        line = LineSegment(*center, *end)
        rim = line.at(plan.reach / max(plan.reach, dist(center, end)))
        is_clockwise = line.side(plan.ring.x, plan.ring.y) > 0
        edges.append(LineSegment(*rim, *end) if is_clockwise else LineSegment(*end, *rim))
    return edges


def _is_outside(plan: RingLayout, server: int, box: Box, gap: float = _LEAST_GAP) -> bool:
    """Return whether a box at a server is outside the ring, and below the clients."""
    edges, center, room = _edges(plan, server), box.at(0.5, 0.5), box.grown(gap, gap)
    if len(edges) > 1 and all(edge.side(*center) > 0 for edge in edges):
        return False
    return not (box.touches(plan.client_row) or any(room.meets(at[:2], at[2:]) for at in edges))


@lru_cache(maxsize=512)
def _beside_disc(plan: RingLayout, server: int, away: float, *forms: TallyForm) -> list[TallyPlace]:
    """Return the free places at one distance from a disc, the best first."""
    font, others = forms[0].font, neighbors(plan, server)
    margin = _LEAST_GAP if away > font else _CURVE_GAP
    crowns = [*map(plan.crown_room, others)]
    # The curves of the first clients come from the upper left. They fan out only above the uppermost server.
    is_uppermost = plan.servers[server].ny < -0.9
    clients = [(5 * font, 3.5 * font), (14 * font, 3.5 * font)][: 2 if is_uppermost else 1]
    traffic, places = [*_traffic(plan, server, [*map(plan.center, others), *clients])], []
    for form in forms:
        for box in plan.around_disc(server, *form.size, away):
            if not (_is_outside(plan, server, box, margin) and _is_free(plan, server, box)):
                continue
            gap = min((hypot(*box.distances(*plan.center(at))) for at in others), default=inf)
            if gap < plan.reach + away + min(away, font) or any(map(box.touches, crowns)):
                continue
            near = box.grown(1.5 * font, 0.8 * font)
            cost = sum([2 if box.contains(*at) else 1 for at in traffic if near.contains(*at)]) / 2
            cost += (_STACKING_COST if form.is_stacked else 0) * form.label_lines
            # Close to another disc, it is less clear whose tally this is.
            cost += 8 * max(0.0, 1.5 - (gap - plan.reach) / font)
            places.append(TallyPlace(cost + _position_cost(plan, server, box), form, box))
    return sorted(places)


@lru_cache(maxsize=512)
def _on_rim(plan: RingLayout, server: int, dots: TallyForm) -> list[TallyPlace]:
    """Return the places for bare dots along the edge of a disc. Only two columns may have to cover this edge."""
    center, others, places = plan.center(server), neighbors(plan, server), []
    taken = [plan.crown_room(server), *(area.caption for area in plan.sides)]
    taken += [box for _, box in plan.server_labels]
    small = dots._replace(font=_SMALL_DOTS[dots.rows - 1], padding=1)
    for size, is_upright in product((dots, small), (False, True)):
        form = size._replace(is_upright=is_upright)
        for box in _along_rim(plan, server, form):
            own = hypot(*box.distances(*center))
            gap = min((hypot(*box.distances(*plan.center(at))) for at in others), default=inf)
            is_clear = _is_outside(plan, server, box) and not any(map(box.touches, plan.site_boxes))
            if plan.radius / 2 < own < gap - 3 and is_clear:
                covered = sum(map(box.touches, taken)) + max(0, plan.radius - own)
                cost = _position_cost(plan, server, box) + (1 if is_upright else 0)
                cost += 2 if size is small else 0
                cost += 4 if _is_torn(plan, server, box) else 0
                places.append(TallyPlace(cost + _COVERING_COST * covered, form, box))
    return sorted(places)


def _along_rim(plan: RingLayout, server: int, form: TallyForm) -> Iterator[Box]:
    """Yield boxes in the diagram whose long side faces a disc."""
    (x, y), (wide, high) = plan.center(server), form.size
    crown = plan.crown_room(server)
    for side, slide in product((1, -1), (0, -0.25, 0.25, -0.5, 0.5)):
        if form.is_upright:
            dx, dy = side * (plan.reach + wide / 2), slide * high
        else:
            reach = y - crown.y + 1 if side < 0 else plan.reach
            dx, dy = slide * wide, side * (reach + high / 2)
        left = max(0, min(round(x + dx - wide / 2), plan.width - wide))
        top = min(round(y + dy - high / 2), plan.footer.y - high)
        yield Box(left, max(plan.client_row.at(0, 1)[1], top), wide, high)


def _position_cost(plan: RingLayout, server: int, box: Box) -> float:
    """Return a low number for a box that is centered on the outer side of its disc."""
    x, y, out_x, out_y = plan.servers[server]
    dx, dy = LineSegment(x, y, *box.at(0.5, 0.5)).direction
    outwards = dx * out_x + dy * out_y
    cost = 2 * abs(dx * dy) + 2 * min(box.distances(x, y)) / plan.font
    return cost - (2 if outwards > 0 else 12) * outwards


def _traffic(plan: RingLayout, server: int, ends: list[Point]) -> Iterator[Point]:
    """Yield points that tokens pass on their way from a server to these ends."""
    (x, y), font = plan.center(server), plan.font
    for end in ends:
        dx, dy = LineSegment(x, y, *end).direction
        for step in range(1, 8):
            away = plan.reach + step * font
            yield x + away * dx, y + away * dy
