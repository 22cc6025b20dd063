"""Calculates the appearance and the positions of messages, including lost messages."""

import struct
from array import array
from collections.abc import Iterable, Mapping, Sequence
from functools import lru_cache
from math import hypot

import attrs

from raftviz.core.explain.message_words import (
    DECIDING_FIELDS,
    Importance,
    MessageWords,
    message_words,
)
from raftviz.core.sim.actions.types import Deliver
from raftviz.core.sim.events import Acted, Lost
from raftviz.core.sim.history import Branch, Moment, Record
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.core.sim.units import NEVER, ms
from raftviz.raft.addresses import Address, Naming
from raftviz.raft.messages import VOTE_REQUESTS, PreVoteResponse, RequestVoteResponse
from raftviz.system.immutable import value
from raftviz.ui.base.theme.geometry import Line
from raftviz.ui.base.theme.message_symbols import REQUESTS, Shape, shape_of
from raftviz.ui.stage.ring import captions
from raftviz.ui.stage.ring.layout_types import Layout
from raftviz.ui.stage.ring.links import partition_crossing, rim_to_rim
from raftviz.ui.stage.ring.message_data import (
    DOT,
    HELD_BARS,
    LOST,
    Caption,
    JumpSign,
    LostSign,
    MessageFace,
    Messages,
    Route,
    Way,
)

MOST_WITH_TAGS = 1_000
"""If more than this number of messages are in flight, they are drawn as simple symbols.

These symbols have no caption and no fading line behind them.
"""

FALL_US = ms(20)
"""The simulated time in µs for which a lost message stays visible."""

_MOST_RECORDS = 3_000
"""The maximum number of previous events that are searched for lost messages."""

TAIL = 2.2
"""The length of the fading line behind a moving message, as a multiple of half the message size."""

_OF_ELECTIONS = (*VOTE_REQUESTS, RequestVoteResponse, PreVoteResponse)

_STEPS = 4
"""If *Reduced motion* is on, messages appear only at this number of positions on a link."""


@lru_cache(maxsize=4096)
def face(
    shape: Shape, term: int, size: float, *, held: bool = False, says: bool = False
) -> MessageFace:
    """Return the appearance of the dot of a message."""
    half = (DOT + 0.15) * size
    return MessageFace(shape, term, size, half + HELD_BARS * size * held, half, held, says)


_COURSE = struct.Struct("4d")
"""A message's motion: x at time 0, change of x per µs, y at time 0, change of y per µs."""

_Laid = tuple[Flight, Way, bytes, int]
"""A message, its path, its motion, and the time in µs when it arrives or is lost."""


@value(eq=False)
class Trajectories:
    """The trajectories of all messages in flight, and of messages that were lost recently."""

    plan: Layout
    tags: bool
    naming: Naming
    ways: dict[int, _Laid]
    flying: tuple[Way, ...]
    courses: bytes
    """The motion of each message in ``flying``, in the format ``_COURSE``."""
    first_end_us: int
    losses: tuple[tuple[Way, int, float], ...]
    """For each lost message: its path, the time of the loss, and the completed part of the path."""
    jumps: tuple[tuple[Way, int, float], ...]
    """For each message that a user delivered early: its path, the time, and its last position."""
    captioned: tuple[int, ...]
    """The places in ``flying`` of the most important messages with a caption, in the order of their rank."""
    hides_terms: bool

    @property
    def routes(self) -> tuple[Route, ...]:
        """The arrows to the receivers of the messages with a caption."""
        some = (self.flying[at] for at in self.captioned)
        return tuple(sorted({Route(way.line, way.face.term, way.face.size) for way in some}))


def ways(plan: Layout, moment: Moment, known: Trajectories | None) -> Trajectories:
    """Return the trajectories of messages at this moment.

    ``known`` are the trajectories in the previous diagram. Unchanged trajectories are used again.
    """
    flights = moment.branch.flights(moment.count)
    tags, hides_terms = len(flights) <= MOST_WITH_TAGS, moment.secrecy.hides_terms
    old: Mapping[int, _Laid] = {}
    if (
        known is not None
        and known.plan is plan
        and (known.tags, known.naming, known.hides_terms) == (tags, moment.naming, hides_terms)
    ):
        old = known.ways
    every: dict[int, _Laid] = {}

    def laid_out(flight: Flight) -> _Laid:
        # Two branches can use the same id for different messages. So compare the messages themselves.
        kept = old.get(flight.id)
        if kept is None or kept[0] is not flight:
            way = way_of(plan, moment, flight, tags=tags)
            kept = (flight, way, _course(way), flight.due_us)
        every[flight.id] = kept
        return kept

    laid = [*map(laid_out, flights.values())]
    losses, jumps = [], []
    for record in _latest(moment.branch, moment.count):
        event = record.event
        if isinstance(event, Lost) and event.why != "untold":
            losses.append(loss_of(plan, moment.naming, laid_out(event.flight)[1], record.time_us))
        elif isinstance(event, Acted) and isinstance(event.act, Deliver):
            for flight in record.flights:
                way = way_of(plan, moment, flight, tags=tags)
                jumps.append((way, record.time_us, flight.progress))
    return Trajectories(
        plan,
        tags,
        moment.naming,
        every,
        tuple([way for _, way, _, _ in laid]),
        b"".join([course for _, _, course, _ in laid]),
        min([end for _, _, _, end in laid], default=NEVER),
        tuple(losses),
        tuple(jumps),
        _captioned([way for _, way, _, _ in laid]),
        hides_terms,
    )


def loss_of(plan: Layout, naming: Naming, way: Way, time_us: int) -> tuple[Way, int, float]:
    """Return an item of ``Trajectories.losses``, for a message that is lost at this time."""
    part = way.progress + way.rate * (time_us - way.since_us)
    if way.caption:
        words = MessageWords(f"× lost: {way.caption.face.words}", Importance.LOSS)
        ends = _named(naming, way.source, way.target)
        looks = captions.caption_face(words, LOST, 0, plan.font, ends=ends)
        caption = captions.caption(plan, way.source, way.target, looks, words.importance)
        way = attrs.evolve(way, caption=caption)
    return way, time_us, part


def fall_us(way: Way) -> int:
    """Return for how long a lost message stays visible. A cross without words soon leaves the stage."""
    return FALL_US if way.face.says else FALL_US // 4


def _captioned(flying: list[Way]) -> tuple[int, ...]:
    ranks = [(way.caption.rank, way.flight_id, at) for at, way in enumerate(flying) if way.caption]
    return tuple([at for _, _, at in sorted(ranks)[: captions.MOST_CAPTIONS]])


def wanted_captions(
    laid: Trajectories, messages: Messages, lost: Iterable[LostSign], selected: int | None
) -> list[tuple[int, Caption, float, float]]:
    """Return the captions to place, with the positions of their messages. The selected message is first."""
    order = [*laid.captioned]
    if selected is not None:
        first = [at for at, way in enumerate(laid.flying) if way.flight_id == selected]
        order = [*dict.fromkeys(first + order)]
    signs = [(laid.flying[at], messages.xs[at], messages.ys[at]) for at in order]
    signs += [(sign.way, sign.cross_x, sign.cross_y) for sign in lost]
    wanted = [(way.flight_id, way.caption, x, y) for way, x, y in signs if way.caption]
    return wanted[: captions.MOST_CAPTIONS]


def _course(way: Way) -> bytes:
    line, rate = way.line, way.rate
    x, y = line.at(way.progress - rate * way.since_us)
    return _COURSE.pack(x, rate * (line.x2 - line.x1), y, rate * (line.y2 - line.y1))


def way_of(plan: Layout, moment: Moment, flight: Flight, *, tags: bool) -> Way:
    """Return the trajectory of a message. If ``tags`` is False, it has no caption."""
    message, held = flight.message, isinstance(flight, HeldFlight)
    shape = "box" if flight.unknown & DECIDING_FIELDS else shape_of(message)
    words = message_words(moment, flight) if tags and plan.has_labels else None
    look = face(shape, getattr(message, "term", 0), plan.message, held=held, says=words is not None)
    line, squeeze = _path(plan, moment, flight)
    since = flight.since_us if flight.since_us >= 0 else flight.sent_us
    span = flight.arrives_us - since
    return Way(
        flight.id,
        flight.source,
        flight.target,
        look,
        line,
        since,
        squeeze * (flight.progress if span > 0 else 1.0),
        squeeze * (1.0 - flight.progress) / span if span > 0 and not held else 0.0,
        _caption(plan, moment, flight, look, words)
        if words or (held and plan.has_labels)
        else None,
    )


def _ends(plan: Layout, flight: Flight, naming: Naming) -> str:
    """Name the sender and the receiver of a message, if its arrow could be mistaken.

    In an election, arrows in both directions cross. A client's message can pass behind a server.
    """
    ends = flight.source, flight.target
    if min(ends) < 0:
        line = _lane(plan, *ends)
        others = (spot for other, spot in plan.servers.items() if other not in ends)
        if all(line.distance(spot.x, spot.y) > plan.radius for spot in others):
            return ""
    elif not isinstance(flight.message, _OF_ELECTIONS):
        return ""
    return _named(naming, *ends)


def _named(naming: Naming, source: Address, target: Address) -> str:
    return f"{naming.name(source)[:6]}→{naming.name(target)[:6]}"


def _caption(
    plan: Layout, moment: Moment, flight: Flight, look: MessageFace, words: MessageWords | None
) -> Caption | None:
    if look.held or words is None:
        text = words.text if words else "heartbeat" if look.shape in REQUESTS else "response"
        words = MessageWords(f"held: {text}", Importance.REFUSAL, words.entries if words else ())
    committed = getattr(flight.message, "leader_commit", 0)
    term, ends = 0 if moment.secrecy.hides_terms else look.term, _ends(plan, flight, moment.naming)
    looks = captions.caption_face(words, look.shape, term, plan.font, committed, ends)
    return captions.caption(plan, flight.source, flight.target, looks, words.importance)


@lru_cache(maxsize=4096)
def _lane(plan: Layout, source: Address, target: Address) -> Line:
    """Return the path of a message beside its link. It begins and ends outside the timers."""
    line = rim_to_rim(plan, source, target, plan.lane)
    length = hypot(line.x2 - line.x1, line.y2 - line.y1) or 1.0
    clear = min((0.12 * plan.radius + DOT * plan.message) / length, 0.42)
    return Line(*line.at(clear), *line.at(1 - clear))


def _path(plan: Layout, moment: Moment, flight: Flight) -> tuple[Line, float]:
    """Return the path of a message, which ends where its link is cut, and a factor for its progress.

    If the link was cut after the message was sent, the path stays whole. Otherwise the message would
    suddenly change its position.
    """
    line = _lane(plan, flight.source, flight.target)
    if isinstance(flight, HeldFlight):
        # The user holds this message, so its ``lost_us`` is None. Use the message as it was before
        # the user held it.
        flight = flight.caught
    if flight.lost_us is None or flight.lost_why != "cut":
        return line, 1.0
    network = moment.history.network_at(moment.branch, flight.cause)
    end = flight.position(flight.lost_us)
    if end <= 0 or not network.is_cut(flight.source, flight.target):
        return line, 1.0
    crossing = partition_crossing(plan, network, flight.source, flight.target)
    return Line(line.x1, line.y1, *line.at(0.5 if crossing is None else crossing)), 1 / end


def _latest(branch: Branch, count: int) -> Iterable[Record]:
    """Return the events of the last ``FALL_US`` of simulated time, newest first.

    ``count`` is the number of events up to the current time.
    """
    since = branch.time_at(count) - FALL_US
    first = max(branch.count_at(since), count - _MOST_RECORDS)
    return reversed([*branch.records(first, count)])


def message_signs(laid: Trajectories, time_us: float, *, reduced_motion: bool) -> Messages:
    """Return the positions of all messages at ``time_us``.

    This function handles all messages in each frame, so it must be fast.
    """
    tail = TAIL * laid.plan.message if laid.tags and not reduced_motion else 0.0
    if reduced_motion or time_us > laid.first_end_us:
        return Messages(laid.flying, *_places(laid, time_us, _STEPS if reduced_motion else 0), tail)
    return Messages(laid.flying, *_on_courses(laid, time_us), tail)


def _on_courses(laid: Trajectories, time_us: float) -> tuple[Sequence[float], Sequence[float]]:
    """Return the x and y coordinates of all messages, at a time when none has ended its path."""
    if laid.tags:
        courses = [*_COURSE.iter_unpack(laid.courses)]
        return (
            [x + gain * time_us for x, gain, _, _ in courses],
            [y + gain * time_us for _, _, y, gain in courses],
        )
    import numpy as np  # noqa: PLC0415 - the import is slow, and only thousands of messages need it

    starts, gains = np.frombuffer(laid.courses).reshape(-1, 2, 2).T
    xs, ys = starts + gains * float(time_us)
    return array("d", xs.tobytes()), array("d", ys.tobytes())


def _places(laid: Trajectories, time_us: float, steps: int) -> tuple[list[float], list[float]]:
    """Return the x and y coordinates of all messages in flight.

    If ``steps`` is not 0, messages appear only at this number of positions on their paths.
    """
    xs, ys = [], []
    for way in laid.flying:
        part = min(max(way.progress + way.rate * (time_us - way.since_us), 0.0), 1.0)
        if steps:
            part = (min(int(part * steps), steps - 1) + 0.5) / steps
        x, y = way.line.at(part)
        xs.append(x)
        ys.append(y)
    return xs, ys


def lost_signs(laid: Trajectories, time_us: float, *, reduced_motion: bool) -> tuple[LostSign, ...]:
    """Return the symbols of messages that were lost shortly before ``time_us``."""
    return tuple(
        _fallen(
            laid.plan, way, part, (time_us - lost_us) / fall_us(way), reduced_motion=reduced_motion
        )
        for way, lost_us, part in laid.losses
        if 0 <= time_us - lost_us < fall_us(way)
    )


def jump_signs(laid: Trajectories, time_us: float) -> tuple[JumpSign, ...]:
    """Return the arrows that mark messages which the user has delivered early.

    Each arrow disappears a short time after the delivery.
    """
    signs = []
    for way, jumped_us, part in laid.jumps:
        left = 1.0 - (time_us - jumped_us) / FALL_US
        if 0.0 < left <= 1.0:
            signs.append(JumpSign(way, *way.line.at(part), way.line.x2, way.line.y2, left))
    return tuple(signs)


def _fallen(plan: Layout, way: Way, part: float, age: float, *, reduced_motion: bool) -> LostSign:
    x, y = way.line.at(min(1.0, part))
    if reduced_motion:
        return LostSign(way, x, y, x, y, 1.0)
    # Let the lost message fall towards the center of the ring, because the labels are outside the
    # ring. It stays at its cross, or it would look like a message in flight.
    ux, uy = way.line.direction
    side = (plan.ring.x - x) * -uy + (plan.ring.y - y) * ux
    turn = side if abs(side) > 0.12 * plan.ring.b else ux
    depth = (0.6 if turn > 0 else -0.6) * plan.message * age * age
    return LostSign(way, x - uy * depth, y + ux * depth, x, y, 1.0 - age * age)
