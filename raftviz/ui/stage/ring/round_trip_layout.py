"""Places the round trips: each one between its two sites, outside the ring, where no message passes.

Those of sites that aren't neighbors, and those without room, are listed below the ring.
"""

from collections.abc import Iterator, Sequence
from functools import cache, partial
from itertools import pairwise, product
from math import dist

import attrs

from raftviz.core.sim.units import ms_words, span_words
from raftviz.ui.base.theme.geometry import Box, LineSegment, text_width
from raftviz.ui.base.theme.primitives import Point
from raftviz.ui.stage.model.sites import SiteDistance
from raftviz.ui.stage.ring.layout_types import (
    RingLayout,
    RoundTripLabel,
    SiteArea,
    line_height,
    small_font,
)

_PARTS = 0.5, 0.4, 0.6, 0.3, 0.7
"""The positions along the gap between two sites at which a label can stand."""

_TOKEN = 2.6, 1.1
"""Half the width and half the height of a token with words, in text sizes."""

_SHORT_TOKEN = 1.8
"""Half the width of a token such as “vote?”, which must have room in the middle of a link."""

_LIST_SHARE = 0.22
"""The most that the list takes of the height."""


def with_round_trips(
    plan: RingLayout, trips: Sequence[SiteDistance]
) -> tuple[RingLayout, list[SiteDistance]]:
    """Return the layout with a label for each round trip that has room, and the other round trips."""
    missing = []
    for trip in trips:
        is_free = cache(partial(_is_free, plan))  # Many places are pushed to the same edge.
        places = [
            (*place, before, after)
            for before, after in pairwise(plan.sites + plan.sites[:1])
            if {before.name, after.name} == {trip.one, trip.other}
            for place in _places(plan, trip, before, after)
        ]
        free = (place for place in sorted(places) if is_free(place[2]))
        if found := next(free, None):
            _, lines, box, before, after = found
            ends = _end(before, box.at(0.5, 0.5)), _end(after, box.at(0.5, 0.5))
            label = RoundTripLabel(lines, box, trip.words, ends)
            plan = attrs.evolve(plan, round_trips=(*plan.round_trips, label))
        else:
            missing.append(trip)
    return plan, missing


def _end(area: SiteArea, center: Point) -> Point:
    """Return the point on the edge of an area that's nearest to a label."""
    return min((edge.nearest(*center) for edge in area.edges), key=partial(dist, center))


def _places(
    plan: RingLayout, trip: SiteDistance, before: SiteArea, after: SiteArea
) -> Iterator[tuple[float, tuple[str, ...], Box]]:
    """Yield the cost, the lines and the box of each place between two sites that no message passes."""
    gap = LineSegment(*before.spots[-1], *after.spots[0])
    font, time, room = small_font(plan.font), ms_words(trip.time_us), plan.ground
    (dx, dy), ends = gap.direction, (gap[:2], gap[2:])
    token = Box.around(*gap.at(0.5), _SHORT_TOKEN * font, _TOKEN[1] * font)
    forms = (time, "round trip"), (f"{time} round trip",), (time, "round", "trip")
    for rank, lines in enumerate(forms):
        wide = round(max(text_width(line, font) for line in lines) + 4)
        high = round(1.15 * font * len(lines) + 4)
        for part, step in product(_PARTS, range(2, 12)):
            x, y = gap.at(part)
            x, y = x + step * font / 2 * dy - wide / 2, y - step * font / 2 * dx - high / 2
            x = round(max(2, min(x, plan.width - wide - 2)))
            box = Box(x, round(max(room.y, min(y, room.y + room.h - high))), wide, high)
            margin = 2 * plan.token
            is_outside = gap.side(*box.at(0.5, 0.5)) < 0
            is_clear = not (box.grown(margin, margin).meets(*ends) or box.touches(token))
            if is_outside and is_clear:
                hinders = box.grown(_TOKEN[0] * font, _TOKEN[1] * font).meets(*ends)
                cost = rank + 0.2 * step + 6 * abs(part - 0.5) + (3 if hinders else 0)
                yield cost, lines, box


def _is_free(plan: RingLayout, box: Box) -> bool:
    return (
        plan.is_free(box)
        and not any(box.touches(plan.crown_room(server)) for server in plan.servers)
        and not any(area.touches(box) for area in plan.sites)
    )


def round_trip_list(
    trips: Sequence[SiteDistance], room: Box, font: float, *, is_all: bool
) -> RoundTripLabel | None:
    """Return a list at the bottom of a room. If it would be too long, it only has the range of the times."""
    if not trips:
        return None
    heading = "Round trips:" if is_all else "Other round trips:"
    times = [trip.time_us for trip in trips]
    items = [f"{trip.one}–{trip.other} {ms_words(trip.time_us)}" for trip in trips]
    lines = _wrapped([heading, *[f"{item}," for item in items[:-1]], items[-1]], room.w, font)
    is_wide = any(text_width(line, font) > room.w for line in lines)
    if (
        (times[1:] and len({*times}) == 1)
        or is_wide
        or len(lines) * line_height(font) > _LIST_SHARE * room.h
    ):
        lines = _wrapped([heading, span_words((min(times), max(times)))], room.w, font)
    high = len(lines) * line_height(font)
    box = room._replace(y=room.y + room.h - high, h=high)
    return RoundTripLabel(tuple(lines), box, ". ".join(trip.words for trip in trips))


def _wrapped(parts: Sequence[str], width: float, font: float) -> list[str]:
    lines = [parts[0]]
    for part in parts[1:]:
        if text_width(longer := f"{lines[-1]} {part}", font) <= width:
            lines[-1] = longer
        else:
            lines.append(part)
    return lines
