"""Chooses which messages the ring shows, which of them have words, and where these words are.

During playback, at most two capsules travel smoothly. In a still picture, people read. So it omits
the background traffic, and each capsule stands where it covers the least of the other messages.
The script of shared pages repeats this module, because there the reader decides what the subject is.
"""

from collections import Counter
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from functools import partial
from itertools import starmap
from math import hypot
from typing import NamedTuple

import attrs

from raftviz.system.immutable import frequent_value
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.ring.layout_types import RingLayout
from raftviz.ui.stage.ring.message_data import Capsule, Way

MOST_MOVING, MOST_STILL = 2, 4
"""The maximum number of messages with words, during playback and in a still picture."""

MOST_LANES = 24
"""If more lanes are in use, they would hide each other. Then only the messages with words have a lane."""

CROSSED = 10.0
"""The cost of a capsule's place for each other lane that it covers. A hidden token costs twice as much."""

ASKERS = {
    **dict.fromkeys(("granted", "refused"), "candidate"),
    **dict.fromkeys(("pre_granted", "pre_refused"), "pre-candidate"),
    **dict.fromkeys(("accepted", "rejected", "received"), "leader"),
}
"""For each kind of response, the role in which its receiver has use for it."""

_PLACES, _LANE_POINTS = 12, 24


class Worded(NamedTuple):
    """A message with words. In a still picture, it has a fixed position on its lane."""

    way: Way
    capsule: Capsule
    fixed: float | None = None

    def part(self, time_us: float, steps: int = 0) -> float:
        """Return the position of the capsule on its lane. ``steps`` is described in ``Way.part``."""
        if self.fixed is not None:
            return self.fixed
        first, last, part = self.capsule.first, self.capsule.last, self.way.part(time_us, steps)
        return first + (last - first) * part if self.way.rate else min(max(part, first), last)


@frequent_value
class Interest:
    """The index of the event that the sentence is about, and the id of the selected message, or None."""

    event: int
    selected: int | None = None

    def includes(self, way: Way) -> bool:
        """Return whether a message is the subject, or is selected."""
        return way.event == self.event or way.flight_id == self.selected


def is_routine(way: Way) -> bool:
    """Return whether a message is a heartbeat or the response to one, and no user holds it."""
    return way.look.token.is_routine and not way.look.token.is_held


def is_lost(way: Way) -> bool:
    """Return whether a message has been lost."""
    return way.look.token.outline == "lost"


def without_background(
    ways: Sequence[Way], interest: Interest, roles: Mapping[int, str]
) -> list[Way]:
    """Return the messages of a still picture.

    While servers exchange other messages, it omits heartbeats, lost messages, those that approach a cut,
    and responses to a server that has left the role in which it asked. It keeps what the reader asks about.
    """

    def is_late(way: Way) -> bool:
        asker = ASKERS.get(way.look.shape)
        return asker is not None and roles.get(way.look.target) != asker

    has_news = any(way.look.is_news and not is_late(way) for way in ways)
    lanes, shown = set[object](), []
    for way in sorted(ways, key=lambda way: (way.flight_id != interest.selected, not is_lost(way))):
        look, is_asked = way.look, way.flight_id == interest.selected or way.look.token.is_held
        if look.is_cut and not is_lost(way):
            is_shown = not has_news and interest.includes(way)
        else:
            is_shown = interest.includes(way) or not (
                has_news and (is_routine(way) or is_lost(way) or is_late(way))
            )
        if is_asked or (is_shown and look.lane not in lanes):
            shown.append(way)
            # All messages to another island share one lane, and one of them is enough.
            lanes.update([look.lane] * look.is_cut)
    return shown


def apart(plan: RingLayout, ways: Sequence[Way], time_us: float) -> list[Way]:
    """Stop the messages of a still picture near their positions, but off crossings, arrowheads and each other."""
    if len(ways) > MOST_LANES:
        return [*ways]
    points = {way.look.lane: way.look.lane.points(2 * _LANE_POINTS) for way in ways}
    placed, stopped, room = list[tuple[float, float]](), [], 1.5 * plan.token

    def cost(way: Way, part: float) -> float:
        lane = way.look.lane
        x, y = lane.at(part)
        near = Box.around(x, y, room, room).contains
        crossed = sum(any(starmap(near, on)) for other, on in points.items() if other != lane)
        touched = sum(hypot(x - a, y - b) < 2 * room for a, b in (*placed, lane[4:]))
        return crossed + 2 * touched + 3 * abs(part - way.part(time_us))

    for way in ways:
        part = way.part(time_us)
        if not is_lost(way):
            choices = (part + step / 20 for step in range(-6, 7))
            part = min((choice for choice in choices if 0 <= choice <= 1), key=partial(cost, way))
        placed.append(way.look.lane.at(part))
        stopped.append(attrs.evolve(way, progress=part, rate=0.0))
    return stopped


def _groups(ways: Iterable[Way], interest: Interest) -> Iterator[list[Worded]]:
    """Yield the messages that say the same, such as a broadcast. The most important ones come first."""

    def order(way: Way) -> tuple[bool, bool, float]:
        return way.flight_id != interest.selected, way.event != interest.event, way.look.rank

    groups: dict[object, list[Worded]] = {}
    for way in sorted([way for way in ways if way.look.short], key=order):
        look, is_chosen = way.look, interest.includes(way)
        group = groups.setdefault(look.group, [])
        # Only the chosen messages of a group can have its words.
        if not group or order(group[0].way)[:2] == order(way)[:2]:
            capsule = look.full if is_chosen else look.short
            assert capsule is not None
            group.append(Worded(way, capsule))
    return iter(groups.values())


def moving_words(ways: Iterable[Way], interest: Interest) -> list[Worded]:
    """Return the messages that have words during playback. Heartbeats pass too quickly to be read."""
    wanted = (way for way in ways if interest.includes(way) or not is_routine(way))
    return [group[0] for group in _groups(wanted, interest)][:MOST_MOVING]


def still_words(
    plan: RingLayout,
    ways: Sequence[Way],
    interest: Interest,
    time_us: float,
    notes: Sequence[Box],
    down: Container[int],
) -> list[Worded]:
    """Return the messages that have words in a still picture. Only the first may hide another message.

    The words of a broadcast avoid the lanes to the servers that are ``down``.
    """
    if len(ways) > 2 * MOST_LANES:
        return moving_words(ways, interest)
    lanes = {way.look.lane: (way.look.source, way.look.target) for way in ways}
    points = {lane: lane.points(_LANE_POINTS) for lane in lanes}
    tokens = {id(way): way.look.lane.at(way.part(time_us)) for way in ways}
    sharing = Counter(way.look.lane for way in ways)
    worded, taken = list[Worded](), [*notes]

    def cost(worded_message: Worded) -> float:
        look, box = worded_message.way.look, box_of(worded_message, time_us)
        wide, near = box.grown(plan.token, plan.token), box.grown(3, 3)
        covered = 2 * sum(
            wide.contains(*at) for key, at in tokens.items() if key != id(worded_message.way)
        )
        covered += 9 * sum(map(near.touches, taken))
        crossed = [
            0.6 if ends == (look.target, look.source) else 1.0
            for lane, ends in lanes.items()
            if lane != look.lane and any(starmap(near.contains, points[lane]))
        ]
        # Beside a third server, the message would seem to come from there.
        thirds = (at for server, at in plan.servers.items() if server not in lanes[look.lane])
        beside = sum(hypot(*box.distances(x, y)) < plan.reach + plan.font for x, y, _, _ in thirds)
        moved = abs(worded_message.part(time_us) - worded_message.way.part(time_us))
        moved *= 10 if worded_message.way.flight_id == interest.selected else 1
        beside += (look.target in down) + (sharing[look.lane] > 1)
        return (
            CROSSED * (covered + sum(crossed)) + 3 * beside + 3 * moved + 4 * (look.rank % 3 >= 1)
        )

    for group in _groups(ways, interest):
        places = [
            worded_message._replace(
                fixed=worded_message.capsule.first
                + (worded_message.capsule.last - worded_message.capsule.first) * at / _PLACES
            )
            for worded_message in group
            for at in range(_PLACES + 1)
        ]
        best = min(places, key=cost)
        # Once a capsule explains a shape, other words for this shape are not worth covering a lane.
        is_known = any(
            worded_message.way.look.shape == best.way.look.shape for worded_message in worded
        )
        if not worded or cost(best) < (0.6 if is_known else 2) * CROSSED:
            worded.append(best)
            taken.append(box_of(best, time_us))
            del tokens[id(best.way)]
        if len(worded) == MOST_STILL:
            break
    return worded


def nose_of(worded_message: Worded, ways: Iterable[Way], time_us: float, size: float) -> float:
    """Return where an arrowhead touches the front of a capsule, or 0 if it has none.

    If a still capsule covers the lanes of other ``ways``, this arrowhead says which lane is its own.
    """
    lane, box, part = (
        worded_message.way.look.lane,
        box_of(worded_message, time_us),
        worded_message.part(time_us),
    )
    others = {way.look.lane for way in ways} - {lane}
    if not any(
        box.grown(3, 3).contains(*at) for other in others for at in other.points(_LANE_POINTS)
    ):
        return 0.0
    ahead = (part + (1 - part) * step / 50 for step in range(51))
    edge = next(
        (at for at in ahead if not box.grown(size / 2, size / 2).contains(*lane.at(at))), 1.0
    )
    tip = edge + 1.2 * size / max(1.0, lane.length)
    return tip if (1 - tip) * lane.length > 2 * size and not is_lost(worded_message.way) else 0.0


def box_of(worded_message: Worded, time_us: float) -> Box:
    """Return the rectangle that a capsule covers."""
    face = worded_message.capsule.face
    return Box.around(
        *worded_message.way.look.lane.at(worded_message.part(time_us)), face.half_w, face.half_h
    )
