"""Plans how a token moves along its lane, so that it keeps clear of the other tokens.

Moving tokens apart in each frame would make them jump whenever a message appears or arrives. So a token gets
its whole course when it appears, and gives way to the tokens that already have one. It never moves backwards.
If no course is free, it passes over the other token.

The search divides the flight into steps, and the lane into places. A set of places is the bits of an integer.
"""

from collections.abc import Iterable, Sequence
from functools import lru_cache

from msgspec.structs import replace

from raftviz.ui.stage.ring.lanes import Lane
from raftviz.ui.stage.ring.message_data import Way

_STEPS = 32
"""An undisturbed token advances by one place in each of these steps."""

_FASTEST, _FARTHEST = 4, 20
"""The maximum number of places that a token advances in a step, and that it is ahead or behind."""

_SAMPLES, _GAP = 48, 3.0
"""The number of parts of another token's lane that the search distinguishes, and the gap in pixels."""

_BLEND = 6
"""The number of steps in which a token changes over to another course."""

_ALL = (2 << _STEPS) - 1
_NEAR = [
    sum(1 << place for place in range(_STEPS + 1) if abs(place - step) <= _FARTHEST)
    for step in range(_STEPS + 1)
]


def with_course(way: Way, others: Iterable[Way], time_us: float) -> Way:
    """Return a trajectory with a course that avoids other tokens. Dots do not avoid each other."""
    (first, last), is_dot = way.look.stretch, way.look.token.is_dot
    by_tokens, by_dots = [0] * (_STEPS + 1), [0] * (_STEPS + 1)
    for other in others:
        if not other.look.token.is_dot:
            _block(by_tokens, way, other, time_us)
        elif not is_dot:
            _block(by_dots, way, other, time_us)
    blocked = [tokens | dots for tokens, dots in zip(by_tokens, by_dots, strict=True)]
    if not any(places >> step & 1 for step, places in enumerate(blocked)):
        return way
    if way.rate:
        places = _path(blocked)
        if any(taken >> place & 1 for taken, place in zip(blocked, places, strict=True)):
            places = _path(by_tokens)
    else:
        places = [_nearest(_ALL & ~blocked[0] or _ALL, round(way.part(time_us) * _STEPS))] * 2
    return replace(way, course=tuple([first + (last - first) * at / _STEPS for at in places]))


def continued(way: Way, before: Way, time_us: float) -> Way:
    """Return the trajectory of a changed message, such that it starts where its token is now."""
    place = before.place(time_us)
    if not way.rate:
        return replace(way, course=(before.place(way.since_us),) * 2)
    if not (offset := place - way.place(time_us)):
        return way
    now, course = way.part(time_us) * _STEPS, []
    for step in range(_STEPS + 1):
        weight = min(1.0, max(0.0, 1 - (abs(step - now) - 1) / _BLEND))
        shifted = way.place_at(step / _STEPS) + weight * offset
        course.append(min(1.0, max(place if step > now + 1 else 0.0, shifted)))
    return replace(way, course=tuple(course))


def _block(blocked: list[int], way: Way, other: Way, time_us: float) -> None:
    """Add the places that another token takes in each step. On the same lane, tokens keep their order."""
    look, face, lane = way.look, other.look.token, other.look.lane
    reach = look.token.half_w + face.half_w + _GAP, look.token.half_h + face.half_h + _GAP
    if not (covered := _covered(look.lane, look.stretch, lane, *reach)):
        return
    start, gain = other.part(time_us), 0.0
    if way.rate:
        start_us = way.since_us - way.progress / way.rate
        start = other.progress + other.rate * (start_us - other.since_us)
        gain = other.rate / way.rate / _STEPS
    keeps_order = way.rate and lane == look.lane
    for step in range(_STEPS + 1):
        part = start + gain * step
        if -gain <= part <= 1 + gain:
            places = covered[round(other.place_at(part) * _SAMPLES)]
            if places and keeps_order:
                is_behind = step / _STEPS <= part + 1e-9
                places |= _ALL & -places if is_behind else places - 1
            blocked[step] |= places


@lru_cache(maxsize=8192)
def _covered(
    lane: Lane, stretch: tuple[float, float], other: Lane, wide: float, high: float
) -> tuple[int, ...]:
    """Return the places of a lane that are near each point of another lane, or () if none is."""
    first, last = stretch
    points = [(1 << at, *lane.at(first + (last - first) * at / _STEPS)) for at in range(_STEPS + 1)]
    area = lane.box.grown(wide, high)
    covered = [
        sum([bit for bit, px, py in points if -high < py - y < high and -wide < px - x < wide])
        if area.contains(x, y)
        else 0
        for x, y in other.points(_SAMPLES)
    ]
    return tuple(covered) if any(covered) else ()


def _path(blocked: Sequence[int]) -> list[int]:
    """Return a place for each step, as near to the undisturbed one as the blocked places allow."""
    usable, reaching = [], _ALL
    for step in range(_STEPS, -1, -1):
        reaching &= _NEAR[step]
        reaching = reaching & ~blocked[step] or reaching
        usable.append(reaching)
        for _ in range(_FASTEST):
            reaching |= reaching >> 1
    path = [_nearest(usable.pop(), 0)]
    for step, places in enumerate(reversed(usable), 1):
        ahead = (2 << _FASTEST) - 1 << path[-1]
        path.append(_nearest(places & ahead, min(step, path[-1] + 2)))
    return path


def _nearest(places: int, wanted: int) -> int:
    """Return the place of a set that is nearest to the wanted one."""
    lower, higher = places & (1 << wanted) - 1, places >> wanted
    below, above = lower.bit_length() - 1, wanted + (higher & -higher).bit_length() - 1
    return above if higher and (not lower or above - wanted <= wanted - below) else below
