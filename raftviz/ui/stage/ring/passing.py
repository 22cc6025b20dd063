"""Lets opposite messages pass each other on their link. Both swerve to their right, and then return.

The swerve is a function of the time. So that no token jumps when an oncoming one appears or arrives, a message
near an end of its flight does all the swerving, and the other one does none.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from itertools import product

from raftviz.ui.stage.ring.message_data import MessageFace, Way

_GAP = 3.0
"""The distance in pixels at which two messages pass."""

_APPROACH = 24.0
"""Two messages begin to swerve this many pixels before they would touch, plus the width of their swerve."""

_FULL_SHARE = 0.2
"""From this fraction of its flight on, a message leaves half of the swerve to the oncoming one."""

Offset = tuple[float, float]


def oncoming_pairs(ways: Iterable[Way]) -> list[tuple[Way, Way]]:
    """Return the messages that travel in opposite directions between the same two servers."""
    by_link: dict[tuple[int, int], list[Way]] = defaultdict(list)
    for way in ways:
        by_link[way.look.source, way.look.target].append(way)
    return [
        pair
        for (source, target), forth in by_link.items()
        if 0 < source < target
        for pair in product(forth, by_link.get((target, source), ()))
    ]


def swerves(
    pairs: Sequence[tuple[Way, Way]], faces: Mapping[int, MessageFace], time_us: float, steps: int
) -> dict[int, Offset]:
    """Return how far messages are beside their links, by their ids. ``faces`` has those of shrunken tokens."""
    asides: dict[int, float] = {}
    offsets: dict[int, Offset] = {}
    for pair in pairs:
        places = [way.place(time_us, steps) for way in pair]
        (x1, y1), (x2, y2) = (way.look.lane.at(at) for way, at in zip(pair, places, strict=True))
        one, other = (faces.get(way.flight_id, way.look.token) for way in pair)
        wide, high = one.half_w + other.half_w, one.half_h + other.half_h
        dx, dy = pair[0].look.lane.direction(0.5)
        room = wide * abs(dy) + high * abs(dx) + _GAP
        apart = abs((x2 - x1) * dx + (y2 - y1) * dy) - wide * abs(dx) - high * abs(dy)
        if (nearness := min(1.0, 1 - apart / (_APPROACH + room))) <= 0:
            continue
        room *= nearness * nearness * (3 - 2 * nearness)
        weights = [_weight(way, time_us) for way in pair]
        for way, weight, right in zip(pair, reversed(weights), (1, -1), strict=True):
            aside = room * weight / max(sum(weights), 0.5)
            if aside > asides.get(way.flight_id, 0.0):
                asides[way.flight_id] = aside
                offsets[way.flight_id] = -dy * right * aside, dx * right * aside
    return offsets


def _weight(way: Way, time_us: float) -> float:
    """Return how much a message makes an oncoming one swerve: 0 when it appears or disappears, and up to 1."""
    part = way.part(time_us)
    return max(0.0, min(1.0, min(part, way.last_part - part) / _FULL_SHARE))
