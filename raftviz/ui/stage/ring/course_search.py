"""Search for the course on which one token avoids the others best.

The search divides the flight into *steps*, and the curve into as many *places*. A table has a row for each step,
and a column for each place. An undisturbed token follows the diagonal. In this smaller table, another token (#)
crosses the curve, so our token (o) waits and then catches up::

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
"""

from collections.abc import Sequence
from functools import lru_cache
from math import ceil

import numpy as np
from msgspec.structs import replace
from numpy.typing import NDArray

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.ring.link_curves import LinkCurve
from raftviz.ui.stage.ring.message_data import STEPS, Pairs, Trajectory
from raftviz.ui.stage.ring.passing import Passer, Values, asides, oncoming_pairs, presence

_FASTEST = 3
"""The maximum number of places that a token advances in a step."""

_SAMPLES, _GAP = 64, 6.0
"""The number of parts of another token's curve that the search distinguishes, and the gap in pixels."""

_TOKEN_COST, _DOT_COST = 10_000.0, 50.0
"""What it costs to be one pixel too near to a token or a dot in one step."""

_TOUCH = 24
"""Tokens that touch count as so many pixels nearer."""

_UNDISTURBED = [*range(STEPS + 1)]
_PLACES = np.arange(STEPS + 1)
_PARTS = _PLACES / STEPS
_AHEAD = _PLACES - _PLACES[:, None]
"""How far each column is ahead of each row."""

_TARGETS = np.minimum(_PLACES[:, None] + np.arange(_FASTEST + 1), STEPS)
"""For the place of each row, the places that a token can reach in one step."""

_MOVE_COSTS = 8 * (_TARGETS - _PLACES[:, None] - 1) ** 2
"""What each of these moves costs. An even speed is free."""

_SKIPPED = np.where(_TARGETS - _PLACES[:, None] > 1, 0.5, 0.0)
"""For the moves that skip places, how much the first and the last skipped place count."""

_AROUND = np.array([[-0.5], [0.5]])
"""The start and the end of a step. With only its middle, two tokens could slip through each other."""

_Table = NDArray[np.uint8]
"""How badly a token would meet another one. The depth counts, so that tokens separate as far as they can."""


def best_course(
    trajectory: Trajectory,
    others: Sequence[Trajectory],
    before: Trajectory | None,
    time_us: float,
    weights: Pairs,
) -> tuple[Trajectory, Pairs]:
    """Return the trajectory that avoids the others best, and in how many steps it still meets each token.

    A dot avoids only tokens. A token avoids dots if it can.
    """
    if not (obstacles := _obstacles(trajectory, tuple(others), time_us)):
        return trajectory, Pairs()
    (first, last), now = trajectory.look.stretch, round(trajectory.part(time_us) * STEPS)
    costs, by_tokens = np.zeros(_AHEAD.shape), {}
    for other, taken in obstacles:
        if trajectory.look.has_nose and other.look.has_nose:
            pair = frozenset((trajectory.flight_id, other.flight_id))
            costs += taken * (_TOKEN_COST * (1.0 + weights[pair]))
            by_tokens[pair] = taken
        else:
            costs += taken * _DOT_COST
    if not costs.trace() and not (before and by_tokens):
        return trajectory, Pairs()
    if not trajectory.rate:
        # The rest of the course is for the time after the release.
        place = int((costs[now] + _AHEAD[now] ** 2).argmin())
        path = [max(place, min(step, place + 2 * (step - now - 1))) for step in _UNDISTURBED]
    elif before:
        # A visible token completes the step that it has begun.
        now, lead = (
            ceil(trajectory.part(time_us) * STEPS),
            before.part(time_us) - trajectory.part(time_us),
        )
        past = [before.place_at(step / STEPS + lead) - first for step in range(now + 1)]
        places = [min(max(round(at / (last - first or 1) * STEPS), 0), STEPS) for at in past]
        path = _path(costs, places)
    else:
        path = _path(costs)
    trajectory = replace(
        trajectory, course=tuple([first + (last - first) * at / STEPS for at in path])
    )
    rest = slice(now, None if trajectory.rate else now + 1)
    cells = _PLACES[rest], np.array(path[rest])
    met = Pairs(
        {pair: int(np.count_nonzero(taken[cells] > _TOUCH)) for pair, taken in by_tokens.items()}
    )
    return trajectory, +met


@lru_cache(maxsize=32)  # Trapped tokens take many turns in which only the weights change.
def _obstacles(
    trajectory: Trajectory, others: tuple[Trajectory, ...], time_us: float
) -> list[tuple[Trajectory, _Table]]:
    """Return the others that can be in the way, each with the places that it takes."""
    has_nose, obstacles = trajectory.look.has_nose, []
    swerving = _taken_with_swerves(trajectory, others, time_us) if has_nose else {}
    for other in others:
        taken = swerving.get(other.flight_id)
        if (
            taken is None
            and (has_nose or other.look.has_nose)
            and not _will_pass(trajectory, other)
        ):
            taken = _taken(trajectory, other, time_us)
        if taken is not None:
            obstacles.append((other, taken))
    return obstacles


def _will_pass(trajectory: Trajectory, other: Trajectory) -> bool:
    """Return whether two messages swerve around each other (see ``passing.py``), so that neither has to wait."""
    link = trajectory.look.source, trajectory.look.target
    is_oncoming = min(link) > 0 and link == (other.look.target, other.look.source)
    return is_oncoming and bool(trajectory.rate or other.rate)


def _taken_with_swerves(
    trajectory: Trajectory, others: Sequence[Trajectory], time_us: float
) -> dict[int, _Table]:
    """Return the places that other tokens take, by their ids, if any tokens swerve.

    A place is also taken if it makes an oncoming token swerve into a third one, or onto a tally.
    """
    tokens = [other for other in others if other.look.has_nose]
    if not (pairs := oncoming_pairs([trajectory, *tokens])):
        return {}
    oncoming = [other for other in tokens if _will_pass(trajectory, other)]
    if not oncoming:  # For tokens that stay on their curves, ``_taken`` is much faster.
        swerving = {token.flight_id for pair in pairs for token in pair}
        tokens = [other for other in tokens if other.flight_id in swerving]
    passers = {other.flight_id: _passer(trajectory, other, time_us) for other in tokens}
    xs, ys = _points(trajectory.look.curve, *trajectory.look.stretch, STEPS).T
    own_parts = _parts(trajectory, trajectory, time_us)[0][:, None]
    passers[trajectory.flight_id] = Passer(
        trajectory.look.token, xs, ys, presence(trajectory, own_parts)
    )
    widest: dict[Trajectory, Values] = {}
    for one, other in pairs:
        direction = one.look.curve.direction(0.5)
        both = asides(passers[one.flight_id], passers[other.flight_id], *direction)
        for token, aside in zip((one, other), both, strict=True):
            widest[token] = np.maximum(widest.get(token, 0.0), aside)
    for token, aside in widest.items():
        (dx, dy), at = token.look.curve.direction(0.5), passers[token.flight_id]
        passers[token.flight_id] = at._replace(x=at.x - dy * aside, y=at.y + dx * aside)
    taken = {}
    for other in oncoming:
        depths = [
            _depth_in_barred(token, passers[token.flight_id]) for token in (trajectory, other)
        ]
        own, at = passers[trajectory.flight_id], passers[other.flight_id]
        wide, high = own.face.half_w + at.face.half_w, own.face.half_h + at.face.half_h
        meeting = np.minimum(wide - abs(own.x - at.x), high - abs(own.y - at.y)) + _GAP
        depths.append(meeting * (meeting > _GAP - 1) * (at.presence > 0))
        taken[other.flight_id] = _table(np.maximum.reduce(depths))
    ends = {trajectory.look.source, trajectory.look.target}
    thirds = [other for other in tokens if {other.look.source, other.look.target} != ends]
    if not thirds:
        return taken
    # Each of these arrays has a layer for each third token.
    third = [passers[other.flight_id] for other in thirds]
    x, y, presences = (np.array([at[field] for at in third]) for field in (1, 2, 3))
    wide, high = np.array([(at.face.half_w, at.face.half_h) for at in third]).T[..., None, None]
    depths = []
    for token in (trajectory, *oncoming):
        at = passers[token.flight_id]
        depth = np.minimum(
            wide + at.face.half_w - abs(at.x - x), high + at.face.half_h - abs(at.y - y)
        )
        depths.append(
            (depth + _GAP) * ((presences > 0) & ((at.presence > 0) | (token is trajectory)))
        )
    tables = _table(np.maximum.reduce(depths))
    return taken | {other.flight_id: table for other, table in zip(thirds, tables, strict=True)}


def _depth_in_barred(trajectory: Trajectory, at: Passer) -> NDArray[np.float64]:
    """Return by how many pixels a token covers the place of a crown or a tally."""
    deepest = np.zeros(_AHEAD.shape)
    for box in trajectory.look.barred:
        (x, y), wide, high = (
            box.at(0.5, 0.5),
            box.w / 2 + at.face.half_w,
            box.h / 2 + at.face.half_h,
        )
        deepest = np.maximum(deepest, np.minimum(wide - abs(at.x - x), high - abs(at.y - y)))
    return deepest


@lru_cache(maxsize=256)
def _passer(trajectory: Trajectory, other: Trajectory, time_us: float) -> Passer:
    """Return another token in each step of a flight. Its values are columns."""
    parts, gain = _parts(trajectory, other, time_us)
    course = other.course or other.look.stretch
    places = np.interp(parts * (len(course) - 1), _PLACES[: len(course)], course)
    points = _points(other.look.curve, 0.0, 1.0, _SAMPLES)[np.rint(places * _SAMPLES).astype(int)]
    # A token that appears or disappears within a step must count as present.
    is_present = (parts >= -gain) & (parts <= other.last_part + gain)
    weights = np.maximum(presence(other, parts), 1e-6) * is_present
    return Passer(other.look.token, points[:, :1], points[:, 1:], weights[:, None])


def _parts(
    trajectory: Trajectory, other: Trajectory, time_us: float
) -> tuple[NDArray[np.float64], float]:
    """Return the completed fraction of another flight in each step of this one, and its gain in a step."""
    start, gain = other.part(time_us), 0.0
    if trajectory.rate:
        start_us = trajectory.since_us - trajectory.progress / trajectory.rate
        start = other.progress + other.rate * (start_us - other.since_us)
        gain = other.rate / trajectory.rate / STEPS
    return start + gain * _PLACES, gain


@lru_cache(maxsize=256)  # While tokens take turns, most of their neighbors keep their courses.
def _taken(trajectory: Trajectory, other: Trajectory, time_us: float) -> _Table | None:
    """Return the places that another token takes in each step. On the same curve, tokens keep their order."""
    look, face, curve = trajectory.look, other.look.token, other.look.curve
    reach = look.token.half_w + face.half_w + _GAP, look.token.half_h + face.half_h + _GAP
    if (covered := _covered(look.curve, look.stretch, curve, *reach)) is None:
        return None
    (parts, gain), course = _parts(trajectory, other, time_us), other.course or other.look.stretch
    around = (parts + gain * _AROUND) * (len(course) - 1)
    places = np.interp(around, _PLACES[: len(course)], course)
    rows = covered.take(np.rint(places * _SAMPLES).astype(int), axis=0)
    taken: _Table = np.maximum(rows[0], rows[1])
    taken[abs(parts - 0.5) > 0.5 + gain] = 0
    if not trajectory.rate or curve != look.curve:
        return taken
    # Of two tokens that start together, the faster one is ahead, or else the one that was sent first.
    tie = 1e-9 if (trajectory.rate, other.flight_id) < (other.rate, trajectory.flight_id) else -1e-9
    from_there = np.maximum.accumulate(taken, 1)
    up_to_there = np.maximum.accumulate(taken[:, ::-1], 1)[:, ::-1]
    return np.where((parts + tie >= _PARTS)[:, None], from_there, up_to_there)


@lru_cache(maxsize=8192)
def _covered(
    curve: LinkCurve, stretch: tuple[float, float], other: LinkCurve, wide: float, high: float
) -> _Table | None:
    """Return the places of a curve that are near each point of another curve, or None if none is."""
    if not _box(curve).grown(wide, high).touches(_box(other)):
        return None
    xs, ys = _points(curve, *stretch, STEPS).T
    points = _points(other, 0.0, 1.0, _SAMPLES)
    depth = np.minimum(wide - abs(xs - points[:, :1]), high - abs(ys - points[:, 1:]))
    return _table(depth) if depth.max() > 0 else None


def _table(depth: NDArray[np.float64]) -> _Table:
    """Return how badly tokens meet, from how many pixels they are too near."""
    table: _Table = np.ceil(depth + _TOUCH * (depth > _GAP - 1)).clip(0, 255).astype(np.uint8)
    return table


@lru_cache(maxsize=512)
def _box(curve: LinkCurve) -> Box:
    return curve.box


@lru_cache(maxsize=1024)
def _points(curve: LinkCurve, first: float, last: float, steps: int) -> NDArray[np.float64]:
    return np.array([curve.at(first + (last - first) * at / steps) for at in range(steps + 1)])


def _path(costs: NDArray[np.float64], past: Sequence[int] = ()) -> list[int]:
    """Return a place for each step, such that the sum of their costs is least. The ``past`` is fixed.

    A token that hurries also pays for the places that it skips. Otherwise, it would cut the corner of another one.
    """
    after, before = np.roll(costs, -1, 1), np.roll(costs, 1, 1)
    move_costs = _MOVE_COSTS + _SKIPPED * (after[:-1, :, None] + before[1:, _TARGETS])
    costs = costs + _AHEAD**2
    remaining, moves = costs[STEPS], []
    for step in reversed(range(max(0, len(past) - 1), STEPS)):
        choices = remaining.take(_TARGETS) + move_costs[step]
        moves.append(choices.argmin(1))
        remaining = costs[step] + choices[_PLACES, moves[-1]]
    path = [*past] or [int(remaining.argmin())]
    for move in reversed(moves):
        path.append(int(_TARGETS[path[-1], move[path[-1]]]))
    return path
