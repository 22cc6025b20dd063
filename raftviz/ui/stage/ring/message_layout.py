"""Calculates the trajectories and the positions of the messages in flight."""

import struct
from array import array
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from itertools import product, starmap
from typing import Any

import attrs
from msgspec.structs import replace

from raftviz.core.explain.message_words import DECIDING_FIELDS, decision_of, stage_words
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.message_symbols import REQUESTS, shape_of
from raftviz.ui.stage.model.state import StageState
from raftviz.ui.stage.ring.capsules import UNKNOWN_REQUEST, UNKNOWN_RESPONSE, message_look
from raftviz.ui.stage.ring.layout_types import RingLayout
from raftviz.ui.stage.ring.message_data import Capsule, MessageFace, MessageSign, Tokens, Way

MOST_CAPSULES, MOST_LANES = 24, 100
"""More capsules or lanes would hide each other. Nine servers and their clients need fewer lanes."""

_WAITING = 0.8
"""The position on its lane at which a held message waits on the whiteboard."""

_MANY = 100
"""From this number of messages on, NumPy calculates their positions."""

_Area = tuple[float, float, float, float]
"""The center of a message, and half its width and height. Each frame compares hundreds, and boxes are slower."""

_COURSE = struct.Struct("9d")
"""A message's motion: its lane, and ``since_us``, ``progress`` and ``rate`` of its way."""


@attrs.frozen(eq=False)
class Trajectories:
    """The trajectories of the messages in flight. ``of`` is what they depend on, besides the messages."""

    of: tuple[object, ...]
    known: Mapping[int, tuple[Flight, Way]]
    flying: tuple[Way, ...]


def basis_of(plan: RingLayout, state: StageState) -> tuple[object, ...]:
    """Return what trajectories depend on, besides their messages. On the whiteboard, held ones queue."""
    history, cluster = state.moment.history, state.cluster
    secrets = state.moment.secrecy, history.hidden_variants, history.is_bug_hunt
    return plan, history, secrets, state.setting, cluster.network.is_whiteboard and cluster.flights


def trajectories(plan: RingLayout, state: StageState, before: Trajectories | None) -> Trajectories:
    """Return the trajectories in a state. Those of ``before`` are used again if they are unchanged."""
    of = basis_of(plan, state)
    old = before.known if before is not None and before.of == of else {}
    known = {}
    for flight in state.cluster.flights.values():
        # Two branches can use the same id for different messages. So compare the messages themselves.
        kept = old.get(flight.id)
        is_same = kept is not None and kept[0] is flight
        known[flight.id] = kept if kept and is_same else (flight, way_of(plan, state, flight))
    ways = [way for _, way in known.values()]
    if state.moment.network.is_whiteboard:
        ways = _queued(ways)
    return Trajectories(of, known, shown_ways(ways, state))


def _queued(ways: Sequence[Way]) -> list[Way]:
    """Let the messages that were held as they were sent wait in a line before their receivers."""
    waiting = [way for way in ways if way.look.token.is_held and not way.progress]
    lengths, ahead = Counter(way.look.lane for way in waiting), Counter[object]()
    queued = [way for way in ways if way not in waiting]
    for way in waiting:
        lane = way.look.lane
        queued.append(replace(way, progress=_WAITING * (1 - ahead[lane] / lengths[lane])))
        ahead[lane] += 1
    return queued


def shown_ways(ways: Iterable[Way], state: StageState) -> tuple[Way, ...]:
    """Return the trajectories, without those of heartbeats if a lesson hides them."""
    if "heartbeats" in state.details:
        return tuple(ways)
    return tuple([way for way in ways if not way.look.token.is_routine])


def way_of(plan: RingLayout, state: StageState, flight: Flight) -> Way:
    """Return the trajectory of a message."""
    moment, message, is_held = state.moment, flight.message, type(flight) is HeldFlight
    shape = shape_of(message)
    if flight.unknown & DECIDING_FIELDS:
        shape = UNKNOWN_REQUEST if shape in REQUESTS else UNKNOWN_RESPONSE
    words, event = None, flight.cause
    if plan.has_labels:
        event = decision_of(moment, flight)
        words = stage_words(moment, flight, has_terms="terms" in state.details)
    sent = flight.caught if isinstance(flight, HeldFlight) else flight
    link, scale = (flight.source, flight.target), 1.0
    # A cut lane ends at the barrier, which the message reaches when it is lost.
    is_cut = sent.lost_why == "cut" and state.setting.network.is_cut(*link)
    if is_cut and sent.lost_us is not None:
        scale = 1 / max(0.01, sent.position(sent.lost_us))
    term = 0 if "term" in flight.unknown else getattr(message, "term", 0)
    sender = moment.naming.name(flight.source)
    look = message_look(
        plan, link, shape, term, words, sender=sender, is_held=is_held, is_cut=is_cut
    )
    since = flight.since_us if flight.since_us >= 0 else flight.sent_us
    span = flight.arrives_us - since
    rate = (1.0 - flight.progress) / span if span > 0 and not is_held else 0.0
    progress = flight.progress if span > 0 else 1.0
    return Way(flight.id, look, event, since, scale * progress, scale * rate)


def fitted_signs(
    wishes: Sequence[tuple[Way, Sequence[Capsule]]],
    parts: Sequence[float],
    dots: Iterable[Box],
) -> tuple[MessageSign, ...]:
    """Give each message the first of its capsules that covers no other message, or else its token.

    ``parts`` are the positions on the lanes. Near a server, a capsule is shifted, but only so far that it
    still touches the place of its token.
    """
    faces = [way.look.token for way, _ in wishes]
    places = [
        _area(*way.look.lane.at(part), way.look.token)
        for (way, _), part in zip(wishes, parts, strict=True)
    ]
    taken = places + [(*dot.at(0.5, 0.5), dot.w / 2, dot.h / 2) for dot in dots]
    # All messages get their smallest text before one of them gets a larger one.
    for tried, at in product((slice(-1, None), slice(-1)), range(len(faces))):
        (way, capsules), best = wishes[at], taken.pop(at)
        for capsule in capsules[tried]:
            x, y = way.look.lane.at(min(max(parts[at], capsule.first), capsule.last))
            area = _area(x, y, capsule.face, 1)
            if _touches(area, [places[at]]) and not _touches(area, taken):
                faces[at], best = capsule.face, area
                break
        taken.insert(at, best)
    placed = zip(wishes, faces, taken, strict=False)
    return tuple([MessageSign(way, face, x, y) for (way, _), face, (x, y, _, _) in placed])


def _area(x: float, y: float, face: MessageFace, margin: float = 0) -> _Area:
    return x, y, face.half_w + margin, face.half_h + margin


def _touches(area: _Area, others: Iterable[_Area]) -> bool:
    x, y, wide, high = area
    for other_x, other_y, other_wide, other_high in others:
        if abs(y - other_y) < high + other_high and abs(x - other_x) < wide + other_wide:
            return True
    return False


class TokenPlacer:
    """Calculates the positions of the same messages in each frame, so it must be fast."""

    def __init__(self, ways: Sequence[Way]) -> None:
        self.ways = ways
        self._rows = [(*w.look.lane, w.since_us, w.progress, w.rate) for w in ways]
        self._courses = None
        if len(ways) >= _MANY:
            import numpy as np  # noqa: PLC0415 - the import is slow, and only many messages need it

            rows = starmap(_COURSE.pack, self._rows)
            self._courses = np.frombuffer(b"".join(rows)).reshape(-1, 9).T.copy()

    def at(self, time_us: float, steps: int = 0) -> Tokens:
        """Return the messages at a time. ``steps`` is described in ``Way.part``."""
        if steps:
            points = [way.look.lane.at(way.part(time_us, steps)) for way in self.ways]
            return Tokens(self.ways, *zip(*points, strict=True))
        if self._courses is None:
            # This does the same as ``Way.part`` and ``Lane.at``, in a third of the time.
            xs, ys = [], []
            for x1, y1, cx, cy, x2, y2, since, start, gain in self._rows:
                at = start + gain * (time_us - since)
                if at < 0:
                    at = 0.0
                elif at > 1:
                    at = 1.0
                xs.append(x1 + at * (2 * (cx - x1) + at * (x1 - 2 * cx + x2)))
                ys.append(y1 + at * (2 * (cy - y1) + at * (y1 - 2 * cy + y2)))
            return Tokens(self.ways, xs, ys)
        return self._many_at(self._courses, time_us)

    def _many_at(self, courses: Any, time_us: float) -> Tokens:
        x1, y1, cx, cy, x2, y2, since_us, progress, rate = courses
        part = (progress + rate * (time_us - since_us)).clip(0.0, 1.0)
        rest = 1 - part
        first, middle, last = rest * rest, 2 * rest * part, part * part
        across, down = first * x1 + middle * cx + last * x2, first * y1 + middle * cy + last * y2
        return Tokens(self.ways, array("d", across.tobytes()), array("d", down.tobytes()))
