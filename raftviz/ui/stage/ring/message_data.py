"""The data of messages in the cluster diagram, without Qt.

A message is one object on its curve: a token, or a dot for a heartbeat and its success.
Lengths are in logical pixels. A ``color`` is the first term that has this color, or 0 for clients.
"""

from array import array
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from typing import Literal, NamedTuple

import attrs
import msgspec

from raftviz.core.explain.event_words.message_words import MessageWords
from raftviz.core.session import selection
from raftviz.raft.addresses import Address
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.message_symbols import Shape
from raftviz.ui.base.theme.primitives import Point
from raftviz.ui.stage.ring.link_curves import LinkCurve
from raftviz.ui.stage.ring.symbol_data import Sign

MessageMark = Literal["", "yes", "no", "ask"]
"""The sign before the text of a token: none, a check mark, a cross, or a question mark."""

_SIGNS = {"": "", "yes": "✓", "no": "✗", "ask": "?"}

STEPS = 32
"""The number of steps in a planned course. An undisturbed token advances by one place in each."""

Pairs = Counter[frozenset[int]]
"""A number for each pair of messages."""


class TokenTile(NamedTuple):
    """One or more entries that a request carries."""

    text: str
    color: int


class MessageFace(msgspec.Struct, frozen=True, gc=False, cache_hash=True):
    """The appearance of a message: solid if it ``is_request``, and otherwise white.

    ``tag`` names an outdated term. A heartbeat or its success ``is_routine``.
    """

    is_request: bool
    color: int
    half_w: float
    half_h: float
    font: float
    mark: MessageMark = ""
    text: str = ""
    tiles: tuple[TokenTile, ...] = ()
    tag: str = ""
    is_routine: bool = False
    is_held: bool = False
    is_faint: bool = False

    @property
    def is_dot(self) -> bool:
        """Whether the message is only a dot."""
        return self.is_routine and not self.is_held and not self.tag

    @property
    def words(self) -> str:
        """All that the token says, in one line."""
        parts = _SIGNS[self.mark], self.text.replace("\n", ""), *(tile.text for tile in self.tiles)
        return " ".join(filter(None, (*parts, self.tag and f"({self.tag})")))


@attrs.frozen(eq=False, slots=False)
class MessageLook:
    """What all messages with the same words on the same curve have in common.

    The token travels between the two positions of ``stretch``, where it covers no server.
    """

    source: Address
    target: Address
    shape: Shape
    curve: LinkCurve
    token: MessageFace
    is_cut: bool = False
    words: MessageWords | None = None
    stretch: tuple[float, float] = (0.0, 1.0)
    small: MessageFace | None = None
    """If the token has words, the token to which it shrinks among many messages."""
    barred: tuple[Box, ...] = ()
    """The places of crowns and tallies that its stretch avoids. The token must not swerve onto them either."""

    @cached_property
    def route(self) -> bytes:
        """The curve and the stretch as eight doubles, for NumPy."""
        return array("d", (*self.curve, *self.stretch)).tobytes()

    @cached_property
    def has_nose(self) -> bool:
        """Whether the token points to its receiver. Dots and the tokens of large clusters do not."""
        return self.words is not None and not self.token.is_dot


class Trajectory(msgspec.Struct, frozen=True, gc=False):
    """The position of a message on its curve, as a function of the time.

    At ``since_us``, the message has completed the fraction ``progress`` of its flight. It then completes the
    fraction ``rate`` per µs. If the token gives way to others, ``course`` has its positions on the curve at
    equal intervals of the flight.
    """

    flight_id: int
    look: MessageLook
    since_us: int
    progress: float
    rate: float = 0.0
    course: tuple[float, ...] = ()
    last_part: float = 1.0
    """The fraction of its flight at which it arrives or is lost."""

    def place(self, time_us: float, steps: int = 0) -> float:
        """Return the position of the token on its curve at a time."""
        return self.place_at(self.part(time_us, steps))

    def place_at(self, part: float) -> float:
        """Return the position of the token on its curve after a fraction of its flight."""
        course = self.course or self.look.stretch
        if not 0 < part < 1:
            return course[0 if part <= 0 else -1]
        part *= len(course) - 1
        at = int(part)
        return course[at] + (part - at) * (course[at + 1] - course[at])

    def sign(
        self,
        time_us: float,
        steps: int = 0,
        face: MessageFace | None = None,
        offset: Point = (0, 0),
    ) -> "MessageSign":
        """Return the message at a time. It can have a smaller ``face``, and an ``offset`` from its curve."""
        place, look = self.place(time_us, steps), self.look
        x, y = look.curve.at(place)
        return MessageSign(self, face or look.token, x + offset[0], y + offset[1], place)

    def part(self, time_us: float, steps: int = 0) -> float:
        """Return the completed fraction. If ``steps`` is not 0, only this number of values occur."""
        part = self.progress + self.rate * (time_us - self.since_us)
        if part < 0:
            part = 0.0
        elif part > 1:
            part = 1.0
        return (min(int(part * steps), steps - 1) + 0.5) / steps if steps and self.rate else part


@attrs.frozen
class MessageSign(Sign):
    """A message at its current position."""

    trajectory: Trajectory
    face: MessageFace
    x: float
    y: float
    place: float = 0.5
    """The position on the curve, which turns the nose."""

    @property
    def id(self) -> int:
        """The message's id."""
        return self.trajectory.flight_id

    @property
    def curve(self) -> LinkCurve:
        """The curve on which the message travels."""
        return self.trajectory.look.curve

    @property
    def picked(self) -> selection.PickedMessage:
        """The message that this symbol shows."""
        return selection.PickedMessage(self.trajectory.flight_id)

    @property
    def half(self) -> tuple[float, float]:
        """Half the width and half the height of the message."""
        return self.face.half_w, self.face.half_h


@attrs.frozen
class Dots:
    """The dots, and the tokens of a crowd. Message ``i`` has the position (``xs[i]``, ``ys[i]``).

    A ``MessageSign`` is created only when the code reads it. If each frame created thousands of
    objects, Python's garbage collector would interrupt the animation.
    """

    trajectories: Sequence[Trajectory] = ()
    xs: Sequence[float] = ()
    ys: Sequence[float] = ()

    def __iter__(self) -> Iterator[MessageSign]:
        for trajectory, x, y in zip(self.trajectories, self.xs, self.ys, strict=True):
            yield MessageSign(trajectory, trajectory.look.token, x, y)

    def moved(self, offsets: Mapping[int, Point]) -> "Dots":
        """Return the messages after those with these ids have moved."""
        if not offsets:
            return self
        moves = [offsets.get(trajectory.flight_id, (0, 0)) for trajectory in self.trajectories]
        xs = [x + dx for x, (dx, _) in zip(self.xs, moves, strict=True)]
        return Dots(
            self.trajectories, xs, [y + dy for y, (_, dy) in zip(self.ys, moves, strict=True)]
        )


class TokenCurve(NamedTuple):
    """The curve of the message with the token ``face``."""

    curve: LinkCurve
    face: MessageFace
    size: float
    is_cut: bool = False
    has_barrier: bool = False
    """Whether a cut curve ends at a bar of its own, because its link has none."""

    @property
    def box(self) -> Box:
        """A rectangle that contains the curve and its arrowhead."""
        return self.curve.box.grown(self.size, self.size)


class LossSign(NamedTuple):
    """The cross at the position ``place`` of a curve, where a message was lost."""

    curve: TokenCurve
    place: float
    about: str = ""

    def clear_of(self, tokens: Sequence[MessageSign]) -> "LossSign":
        """Return the cross at the nearest place where it touches no token, and if possible no other curve.

        At a barrier, it stays.
        """
        if self.curve.is_cut:
            return self
        own, size = self.curve.curve, self.curve.size
        taken = [token.box.grown(2 * size, 2 * size) for token in tokens]
        others = {token.curve for token in tokens} - {own}
        places = sorted((at / 20 for at in range(2, 18)), key=lambda at: abs(at - self.place))
        free = [
            at
            for at in (self.place, *places)
            if not any(box.contains(*own.at(at)) for box in taken)
        ]
        alone = (at for at in free if all(curve.distance(*own.at(at)) > size for curve in others))
        return self._replace(place=next(alone, free[0])) if free else self


class FieldsSign(NamedTuple):
    """The deciding fields of a message. A line joins their box to the center of its ``token``."""

    lines: tuple[str, ...]
    box: Box
    token: tuple[float, float]
    font: float

    @property
    def anchor(self) -> tuple[float, float]:
        """The point just inside the box that is nearest to the token."""
        (x, y), (left, top, wide, high) = self.token, self.box.grown(-4, -4)
        return min(max(x, left), left + wide), min(max(y, top), top + high)
