"""Plan how a token moves along its lane, so that it keeps clear of the other tokens.

A message is drawn as a *token* on a *lane*, the curve from its sender to its receiver. Lanes cross, so tokens
at an even speed would cover each other. Pushing them apart in each frame would make them jump whenever a message
appears or arrives. So a token gets its whole *course* when it appears, and a frame only looks up its position.

The simulation fixes when a message leaves and arrives, and the layout fixes its lane. A course can only choose
where on this lane the token is in between. It may wait or hurry, but not turn back, which would look like a response.

The course of one token
-----------------------

The search divides the flight into *steps*, and the lane into as many *places*. A table has a row for each step,
and a column for each place. An undisturbed token follows the diagonal. In this smaller table, another token (#)
crosses the lane, so our token (o) waits and then catches up::

            sender      receiver
    step 0     o . . . . .
    step 1     . o . . . .
    step 2     . o # # . .
    step 3     . o # # . .
    step 4     . . . o . .
    step 5     . . . . . o

``_taken`` marks the cells of another token. These cells are expensive but allowed, so that a course always exists.
Meeting the *dot* of a heartbeat costs much less. Small costs for an uneven speed and for the distance from the
diagonal keep the motion calm. ``_path`` finds the cheapest course by dynamic programming, from the last row upwards.
A message that the user holds back stays at one step, so it only takes the cheapest place in that row.

The courses of all tokens
-------------------------

Searching all combinations of courses would take too long. So ``with_courses`` plans one token at a time:

1. Each unchanged token keeps its course.
2. Each other token gives way to those that already have a course.
3. If tokens still meet, they take turns to plan the rest of their courses again. Each turn that fails makes their
   meeting costlier. So a trapped token moves towards another neighbor, which may have room to give way.

After ``_MOST_TURNS``, the attempt with the fewest meetings wins, so tokens can still overlap in a crowd.
The requests of an isolated server can overlap, too, because the partition leaves them only short lanes.

A visible token must not jump to its new course, so ``continued`` fades out the difference over a few steps.
If this would pull the token back, the token waits instead.

The result depends on the earlier courses. To give a moment the same picture however the user reaches it,
``trajectories.py`` always plans the same events in the same order.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from functools import lru_cache
from math import ceil

import numpy as np
from msgspec.structs import replace
from numpy.typing import NDArray

from raftviz.ui.stage.model.bursts import MOST_PLANNED
from raftviz.ui.stage.ring.lanes import Lane
from raftviz.ui.stage.ring.message_data import Way

_STEPS = 32
"""An undisturbed token advances by one place in each of these steps."""

_FASTEST = 3
"""The maximum number of places that a token advances in a step."""

_SAMPLES, _GAP = 64, 3.0
"""The number of parts of another token's lane that the search distinguishes, and the gap in pixels."""

_BLEND = 6
"""The number of steps in which a token changes over to another course."""


_MOST_TURNS = 48
"""The maximum number of courses that are planned again after one event."""

_TOKEN_COST, _DOT_COST = 10_000.0, 50.0
"""What it costs to be one pixel too near to a token or a dot in one step."""

_TOUCH = 24
"""Tokens that touch count as so many pixels nearer."""

_UNDISTURBED = [*range(_STEPS + 1)]
_PLACES = np.arange(_STEPS + 1)
_PARTS = _PLACES / _STEPS
_AHEAD = _PLACES - _PLACES[:, None]
"""How far each column is ahead of each row."""

_MOVE_COSTS = np.where((_AHEAD >= 0) & (_AHEAD <= _FASTEST), 8 * (_AHEAD - 1) ** 2, np.inf)
"""What it costs to move from the place of a row to that of a column. An even speed is free."""

_AROUND = np.array([[-0.5], [0.5]])
"""The start and the end of a step. With only its middle, two tokens could slip through each other."""

_Table = NDArray[np.uint8]
"""How badly a token would meet another one. The depth counts, so that tokens separate as far as they can."""

_Pairs = Counter[frozenset[int]]
"""A number for each pair of messages."""


def with_courses(
    ways: Sequence[Way], earlier: Mapping[int, Way], time_us: float
) -> tuple[Way, ...]:
    """Give each trajectory a course. At ``time_us``, the ``earlier`` tokens stay where they are."""
    planned, fresh = _kept_and_fresh(ways, earlier)
    gives_way = len(ways) <= MOST_PLANNED and any(way.look.has_nose for way in ways)
    meetings, weights = _Pairs(), _Pairs()

    def plan(way: Way) -> None:
        number, old = way.flight_id, earlier.get(way.flight_id)
        others = [other for key, other in planned.items() if gives_way and key != number]
        before = old if old and old.look.lane == way.look.lane else None
        planned[number], met = _planned(replace(way, course=()), others, before, time_us, weights)
        for pair in [pair for pair in meetings if number in pair]:
            del meetings[pair]
        meetings.update(met)

    # A token on a short lane has the least choice, so it chooses first.
    for way in sorted(fresh, key=lambda way: (way.look.token.is_dot, round(way.look.lane.length))):
        plan(way)
    if not meetings:
        return tuple([planned[way.flight_id] for way in ways])
    best, least, turns = dict(planned), meetings.total(), Counter(way.flight_id for way in fresh)
    for _ in range(_MOST_TURNS):
        if not meetings:
            break
        number = min(sorted(frozenset.union(*meetings)), key=turns.__getitem__)
        turns[number] += 1
        plan(planned[number])
        for pair in meetings:
            weights[pair] += (1 + weights[pair]) * (number in pair)
        if meetings.total() < least:
            best, least = dict(planned), meetings.total()
    return tuple([best[way.flight_id] for way in ways])


def _kept_and_fresh(
    ways: Sequence[Way], earlier: Mapping[int, Way]
) -> tuple[dict[int, Way], list[Way]]:
    """Return the earlier trajectories that still apply, and those that need a course."""
    kept, fresh = {}, []
    for way in ways:
        old = earlier.get(way.flight_id)
        if old and (old is way or replace(old, course=()) == way):
            kept[way.flight_id] = old
        else:
            fresh.append(way)
    return kept, fresh


def _planned(
    way: Way, others: Iterable[Way], before: Way | None, time_us: float, weights: _Pairs
) -> tuple[Way, _Pairs]:
    """Return the trajectory that avoids the others best, and in how many steps it still meets each token.

    A dot avoids only tokens. A token avoids dots if it can.
    """
    (first, last), now = way.look.stretch, round(way.part(time_us) * _STEPS)
    costs, by_tokens = np.zeros(_AHEAD.shape), {}
    for other in others:
        noses = way.look.has_nose + other.look.has_nose
        if noses and (taken := _taken(way, other, time_us)) is not None:
            pair = frozenset((way.flight_id, other.flight_id))
            costs += taken * (_TOKEN_COST * (1.0 + weights[pair]) if noses == 2 else _DOT_COST)
            if noses == 2:
                by_tokens[pair] = taken
    if not costs.trace() and not (before and by_tokens):
        return continued(way, before, time_us) if before else way, _Pairs()
    costs += _AHEAD**2
    if not way.rate:
        # The rest of the course is for the time after the release.
        place = int(costs[now].argmin())
        path = [max(place, min(step, place + 2 * (step - now - 1))) for step in _UNDISTURBED]
    elif before:
        # A visible token completes the step that it has begun.
        now, lead = ceil(way.part(time_us) * _STEPS), before.part(time_us) - way.part(time_us)
        past = [before.place_at(step / _STEPS + lead) - first for step in range(now + 1)]
        places = [min(max(round(at / (last - first or 1) * _STEPS), 0), _STEPS) for at in past]
        path = _path(costs, places)
    else:
        path = _path(costs)
    way = replace(way, course=tuple([first + (last - first) * at / _STEPS for at in path]))
    rest = slice(now, None if way.rate else now + 1)
    cells = _PLACES[rest], np.array(path[rest])
    met = _Pairs(
        {pair: int(np.count_nonzero(taken[cells] > _TOUCH)) for pair, taken in by_tokens.items()}
    )
    return continued(way, before, time_us) if before else way, +met


def on_course_of(way: Way, other: Way) -> Way:
    """Return a trajectory with the course of another. A held token is wider, so it keeps off the servers."""
    if not other.course and other.look.stretch == way.look.stretch:
        return replace(way, course=())
    way, (first, last) = replace(way, course=other.course or other.look.stretch), way.look.stretch
    if way.rate or first <= way.place_at(way.progress) <= last:
        return way
    places = (way.place_at(step / _STEPS) for step in _UNDISTURBED)
    return replace(way, course=tuple([min(max(place, first), last) for place in places]))


def continued(way: Way, before: Way, time_us: float) -> Way:
    """Return the trajectory of a changed message, such that it starts where its token is now."""
    place = before.place(time_us)
    if not way.rate:
        return on_course_of(way, before)
    if abs(offset := place - way.place(time_us)) < 1e-9:
        return way
    now, course = way.part(time_us) * _STEPS, list[float]()
    for step in range(_STEPS + 1):
        weight = min(1.0, max(0.0, 1 - (abs(step - now) - 1) / _BLEND))
        shifted = way.place_at(step / _STEPS) + weight * offset
        least = max(place, course[-1]) if step > now + 1 else 0.0
        course.append(min(1.0, max(least, shifted)))
    return replace(way, course=tuple(course))


def _taken(way: Way, other: Way, time_us: float) -> _Table | None:
    """Return the places that another token takes in each step. On the same lane, tokens keep their order."""
    look, face, lane = way.look, other.look.token, other.look.lane
    reach = look.token.half_w + face.half_w + _GAP, look.token.half_h + face.half_h + _GAP
    if (covered := _covered(look.lane, look.stretch, lane, *reach)) is None:
        return None
    start, gain = other.part(time_us), 0.0
    if way.rate:
        start_us = way.since_us - way.progress / way.rate
        start = other.progress + other.rate * (start_us - other.since_us)
        gain = other.rate / way.rate / _STEPS
    parts, course = start + gain * _PLACES, other.course or other.look.stretch
    around = (parts + gain * _AROUND) * (len(course) - 1)
    places = np.interp(around, _PLACES[: len(course)], course)
    taken: _Table = np.maximum(*covered[np.rint(places * _SAMPLES).astype(int)])
    taken[abs(parts - 0.5) > 0.5 + gain] = 0
    if not way.rate or lane != look.lane:
        return taken
    # Of two tokens that start together, the faster one is ahead, or else the one that was sent first.
    tie = 1e-9 if (way.rate, other.flight_id) < (other.rate, way.flight_id) else -1e-9
    from_there = np.maximum.accumulate(taken, 1)
    up_to_there = np.maximum.accumulate(taken[:, ::-1], 1)[:, ::-1]
    return np.where((parts + tie >= _PARTS)[:, None], from_there, up_to_there)


@lru_cache(maxsize=8192)
def _covered(
    lane: Lane, stretch: tuple[float, float], other: Lane, wide: float, high: float
) -> _Table | None:
    """Return the places of a lane that are near each point of another lane, or None if none is."""
    if not lane.box.grown(wide, high).touches(other.box):
        return None
    first, last = stretch
    xs, ys = np.array([lane.at(first + (last - first) * at / _STEPS) for at in _UNDISTURBED]).T
    points = np.array(other.points(_SAMPLES))
    depth = np.minimum(wide - abs(xs - points[:, :1]), high - abs(ys - points[:, 1:]))
    covered: _Table = np.ceil(depth + _TOUCH * (depth > _GAP - 1)).clip(0, 255).astype(np.uint8)
    return covered if covered.any() else None


def _path(costs: NDArray[np.float64], past: Sequence[int] = ()) -> list[int]:
    """Return a place for each step, such that the sum of their costs is least. The ``past`` is fixed."""
    remaining, moves = costs[_STEPS], []
    for step in reversed(range(max(0, len(past) - 1), _STEPS)):
        choices = remaining + _MOVE_COSTS
        moves.append(choices.argmin(1))
        remaining = costs[step] + choices[_PLACES, moves[-1]]
    path = [*past] or [int(remaining.argmin())]
    for move in reversed(moves):
        path.append(int(move[path[-1]]))
    return path
