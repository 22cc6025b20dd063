"""Gives each tally its form and its place: at its disc, outside the ring, and away from the lanes.

The layout decides both, and never the messages in flight. So a tally stands still while it fills.
"""

from collections.abc import Iterator
from functools import lru_cache
from itertools import combinations, starmap
from math import dist, hypot, inf

from raftviz.core.sim.quorum_counts import Counted
from raftviz.raft.quorum import majority
from raftviz.ui.base.theme.geometry import Box, LineSegment, text_width
from raftviz.ui.base.theme.primitives import Point
from raftviz.ui.base.theme.theme import first_with_color
from raftviz.ui.stage.model.servers import ServerState
from raftviz.ui.stage.model.tallies import LABELS, MOST_NAMED, SO_FAR, Tally, TallyRow
from raftviz.ui.stage.ring.lanes import lane_of, token_font
from raftviz.ui.stage.ring.layout_types import RingLayout
from raftviz.ui.stage.ring.symbol_data import TallyForm, TallySign

_MOST_SLOTS = 8
"""More dots cannot be counted at a glance. Then only the card has the count."""

_STACKING_COST = 2.5
"""A label stands above the slots only if this frees so many points of lanes."""


def tally_signs(
    plan: RingLayout, tallies: tuple[Tally, ...], servers: tuple[ServerState, ...]
) -> tuple[TallySign, ...]:
    """Return the tallies at their places. In a diagram without room for a tally, only the card counts."""
    terms = [servers[tally.server - 1].term for tally in tallies]
    return _placed(plan, tallies, *terms)


@lru_cache(maxsize=128)
def _placed(plan: RingLayout, tallies: tuple[Tally, ...], *terms: int) -> tuple[TallySign, ...]:
    signs: list[TallySign] = []
    for tally, term in zip(tallies, terms, strict=True):
        for _, form, box in _choices(plan, tally):
            if not any(box.grown(2, 2).touches(sign.box) for sign in signs):
                signs.append(TallySign(tally, form, box, first_with_color(term)))
                break
    return tuple(signs)


@lru_cache(maxsize=128)
def tally_room(plan: RingLayout, server: int, what: Counted) -> Box | None:
    """Return where the usual tally of a server would be, so that its tokens can keep clear of it."""
    usual = Tally(server, "", (TallyRow(LABELS.get(what, ""), (), majority(len(plan.servers))),))
    return next((box for _, _, box in _choices(plan, usual)), None)


def _choices(plan: RingLayout, tally: Tally) -> Iterator[tuple[float, TallyForm, Box]]:
    for form in _forms(plan, tally):
        places = _places(plan, tally.server, form)
        if tally.hides_need and form.rows == 1:  # In a narrow ring, “so far” needs its own line.
            wide = max(text_width(line, form.font, bold=True) for line in (tally.label, SO_FAR))
            narrow = form._replace(label_width=round(wide), is_stacked=True, label_lines=2)
            places = sorted(places + _places(plan, tally.server, narrow))
        yield from places


def _forms(plan: RingLayout, tally: Tally) -> Iterator[TallyForm]:
    """Yield the forms to try: with names, with dots, and at last without a label."""
    font, rows = token_font(plan), tally.rows
    slots = max(len(row.names) + row.empty for row in rows)
    if slots > _MOST_SLOTS:
        return
    # With one width for the usual labels, the tally of a winner keeps its place for its first entry.
    label = max(text_width(text, font) for text in (rows[-1].label, "votes")) + 0.6 * font
    form = TallyForm(font, len(rows), slots, round(label), has_names=True)
    if len(rows) > 1:
        form = form._replace(
            label_width=round(text_width(rows[-1].label, font) + 0.6 * font),
            heading_width=round(text_width(tally.heading, font) + font),
        )
    if plan.has_labels and len(plan.servers) <= MOST_NAMED:
        are_short = all(text_width(name, font) < form.pitch for row in rows for name in row.names)
        # Without empty slots, or if a voter can fill two, dots would tell too little.
        has_room = slots * form.pitch <= min(_spacing(plan) - 2 * plan.reach, 0.27 * plan.width)
        if are_short and (has_room or tally.hides_need or tally.counts_repeats):
            yield form
        yield form._replace(has_names=False)
        if form.heading_width and not tally.hides_need:
            yield form._replace(has_names=False, heading_width=0)
    if not tally.hides_need:  # Without “so far”, its dots would look like a full tally.
        yield form._replace(has_names=False, label_width=0, heading_width=0)


@lru_cache(maxsize=16)
def _spacing(plan: RingLayout) -> float:
    pairs = combinations(map(plan.center, plan.servers), 2)
    return min((dist(*pair) for pair in pairs), default=inf)


@lru_cache(maxsize=128)
def _places(plan: RingLayout, server: int, usual: TallyForm) -> list[tuple[float, TallyForm, Box]]:
    """Return the free places of a tally with their costs, the best first."""
    (x, y, out_x, out_y), font = plan.servers[server], usual.font
    if len(plan.servers) > MOST_NAMED:  # The lanes leave no room, so the dots sit on the rim.
        wide, high = usual.size
        left = max(1, min(x - wide / 2, plan.width - wide - 1))
        top = min(y + max(plan.radius - 8, min(plan.radius, 1.2 * font)), plan.footer.y - high - 1)
        return [(0, usual, Box(round(left), round(top), wide, high))]
    others = [other for other in plan.servers if other != server]
    crowns = [*filter(None, map(plan.crown_room, others))]
    # The lanes of the first clients come from the upper left. They fan out only above the uppermost server.
    clients = [(5 * font, 3.5 * font), (14 * font, 3.5 * font)][: 1 + (out_y < -0.9)]
    traffic, places = [*_traffic(plan, server, [*map(plan.center, others), *clients])], []
    # A lane that ends at a tear is too short for its token to avoid a tally.
    apart = [other for other in others if plan.are_apart(server, other)]
    torn = [lane_of(plan, server, other, is_cut=True).at(1) for other in apart]
    lanes = [*_lane_points(plan, server, [other for other in others if other not in apart])]
    can_stack = usual.rows == 1 and usual.label_width > 0
    for form in {usual, usual._replace(is_stacked=can_stack)}:
        for box in plan.around_disc(server, *form.size):
            if not plan.is_free(box) or any(map(box.touches, crowns)):
                continue
            dx, dy = LineSegment(x, y, *box.at(0.5, 0.5)).direction
            outwards = dx * out_x + dy * out_y
            hides_lane = any(starmap(box.grown(font, font / 2).contains, torn))
            if form.label_width and (outwards < -0.5 or hides_lane):
                continue
            near = box.grown(1.5 * font, 0.8 * font)
            cost = sum([near.contains(*point) + box.contains(*point) for point in traffic]) / 2
            cost += 2 * sum(starmap(box.contains, lanes))
            cost += _STACKING_COST * form.is_stacked * form.label_lines
            cost -= (2 if outwards > 0 else 12) * outwards
            # At a corner, or close to another disc, it is less clear whose tally this is.
            cost += 2 * abs(dx * dy) + 2 * min(box.distances(x, y)) / font
            gaps = (hypot(*box.distances(*plan.center(other))) - plan.reach for other in others)
            cost += 8 * max(0.0, 1.5 - min(gaps, default=inf) / font)
            if side := plan.side_of(server):
                cost += 2 * sum([not side.faces(corner) for corner in box.corners])
            places.append((cost, form, box))
    return sorted(places)


def _lane_points(plan: RingLayout, server: int, others: list[int]) -> Iterator[Point]:
    """Yield points on the lanes between a server and its two nearest partners, which bulge out of the ring."""
    center = plan.center(server)
    for other in sorted(others, key=lambda other: dist(center, plan.center(other)))[:2]:
        yield from lane_of(plan, server, other).points(12)[:8]
        yield from lane_of(plan, other, server).points(12)[-8:]


def _traffic(plan: RingLayout, server: int, ends: list[Point]) -> Iterator[Point]:
    """Yield points that tokens pass on their way from a server to these ends."""
    (x, y), font = plan.center(server), plan.font
    for end in ends:
        dx, dy = LineSegment(x, y, *end).direction
        for step in range(1, 8):
            away = plan.reach + step * font
            yield x + away * dx, y + away * dy
