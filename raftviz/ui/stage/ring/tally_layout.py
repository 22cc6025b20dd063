"""Gives each tally its form and its place: at its disc, outside the ring, and away from the curves.

The layout decides both, and never the messages in flight. So a tally stands still while it fills.
It gives way only to a waiting client whose curves cannot bend around it.
"""

from collections.abc import Iterable
from functools import lru_cache
from itertools import chain, permutations, takewhile
from math import inf
from operator import attrgetter

from raftviz.core.sim.members import ClusterRole
from raftviz.raft.addresses import Address
from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.base.theme.theme import first_with_color
from raftviz.ui.stage.model.clients import ClientState
from raftviz.ui.stage.model.servers import ServerState
from raftviz.ui.stage.model.tallies import Tally
from raftviz.ui.stage.ring.layout_types import RingLayout, body_radius, without_clients
from raftviz.ui.stage.ring.link_curves import LinkCurve, curve_of
from raftviz.ui.stage.ring.symbol_data import TallySign
from raftviz.ui.stage.ring.tally_places import TallyPlace, neighbors, tally_places


def tally_signs(
    plan: RingLayout,
    tallies: tuple[Tally, ...],
    servers: tuple[ServerState, ...],
    clients: tuple[ClientState, ...],
) -> tuple[TallySign, ...]:
    """Return the tallies at their places. In a diagram without room for a tally, only the card counts."""
    if not tallies:
        return ()
    owners = [servers[tally.server - 1] for tally in tallies]
    return _placed(plan, tallies, waiting_links(clients), *[(at.term, at.role) for at in owners])


def waiting_links(clients: tuple[ClientState, ...]) -> tuple[tuple[Address, int], ...]:
    """Return each waiting client with its server."""
    return tuple([(client.id, client.contact) for client in clients if client.asked])


@lru_cache(maxsize=128)
def _placed(
    plan: RingLayout,
    tallies: tuple[Tally, ...],
    links: tuple[tuple[Address, int], ...],
    *owners: tuple[int, ClusterRole],
) -> tuple[TallySign, ...]:
    shown = [link for link in links if link[1] in plan.servers]
    curves = tuple([curve_of(plan, *ends) for link in shown for ends in permutations(link)])

    def signs_with(most: dict[str, int]) -> list[TallySign]:
        signs: list[TallySign] = []
        for tally, (term, role) in zip(tallies, owners, strict=True):
            taken = [sign.box.grown(2, 2) for sign in signs]
            detail = inf if tally.needs_names or tally.hides_need else most.get(tally.label, inf)
            if place := _best_place(without_clients(plan), tally, taken, curves, detail):
                tail = _tail(plan, tally.server, place.box, has_crown=role == "leader")
                signs.append(TallySign(tally, place.form, place.box, first_with_color(term), tail))
        return signs

    # Tallies that count the same have the same form, which is the plainest one that any of them needs.
    signs = sorted(signs_with({}), key=lambda sign: -sign.form.detail)
    return tuple(signs_with({sign.tally.label: sign.form.detail for sign in signs}))


def _tail(plan: RingLayout, server: int, box: Box, *, has_crown: bool) -> LineSegment:
    """Return the shortest line from inside a tally to its server, or to the crown if that is in the way."""
    (x, y), inset = plan.center(server), min(box.w, box.h) / 2
    core = box.grown(-inset, -inset)
    start = min(max(x, core.x), core.x + core.w), min(max(y, core.y), core.y + core.h)
    dx, dy = LineSegment(x, y, *start).direction
    rim = plan.rim(server, (dx, dy))
    away = rim - 3 if has_crown and rim > plan.reach else body_radius(plan.radius)
    depth = max(0.0, inset - 3)
    return LineSegment(start[0] - depth * dx, start[1] - depth * dy, x + away * dx, y + away * dy)


def _best_place(
    plan: RingLayout, tally: Tally, taken: list[Box], curves: tuple[LinkCurve, ...], detail: float
) -> TallyPlace | None:
    """Return the first place off all curves. If the clients' ``curves`` leave none, they pass behind the tally."""
    crossed = None
    places = (
        place
        for place in tally_places(plan, tally)
        if place.form.detail <= detail and not any(map(place.box.touches, taken))
    )
    for place in places:
        if place.is_tight:
            return crossed or _off_arriving_curve(plan, tally, place, places)
        covers_words = any(place.box.touches(area.caption) for area in plan.sides)
        if (crossed and covers_words) or _is_on_curve(plan, tally.server, place.box):
            continue
        if not _is_crossed(place.box, curves):
            return place
        crossed = crossed or place
    return crossed


def _off_arriving_curve(
    plan: RingLayout, tally: Tally, best: TallyPlace, others: Iterable[TallyPlace]
) -> TallyPlace:
    """Return a tight place that leaves room for the response about which a student decides, or else the best."""
    if tally.arriving not in plan.servers:
        return best
    curves = (curve_of(plan, tally.arriving, tally.server),)
    tight = chain([best], takewhile(attrgetter("is_tight"), others))
    return next((place for place in tight if not _is_crossed(place.box, curves)), best)


@lru_cache(maxsize=1024)
def _is_crossed(box: Box, curves: tuple[LinkCurve, ...]) -> bool:
    return any(curve.meets(box.grown(1, 1)) for curve in curves)


@lru_cache(maxsize=1024)
def _is_on_curve(plan: RingLayout, server: int, box: Box) -> bool:
    """Return whether a box at a server touches a curve. Only curves between neighbors bulge out of the ring."""
    links = [(near, far) for near in neighbors(plan, server) for far in neighbors(plan, near)]
    curves = [curve_of(plan, *ends) for link in links for ends in permutations(link)]
    return _is_crossed(box, tuple(curves))
