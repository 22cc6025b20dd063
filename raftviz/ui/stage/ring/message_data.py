"""The data of messages in the cluster diagram, without Qt.

A message is one object on its lane: a capsule with words, a token with its sender's number, or a dot.
Lengths are in logical pixels. A ``color`` is the first term that has this color, or 0 for clients.
"""

from collections.abc import Iterator, Sequence
from typing import Literal, NamedTuple

import attrs
import msgspec

from raftviz.core.session import selection
from raftviz.raft.addresses import Address
from raftviz.ui.base.theme.message_symbols import Shape
from raftviz.ui.stage.ring.lanes import Lane
from raftviz.ui.stage.ring.symbol_data import Sign

MessageMark = Literal["", "yes", "no", "held"]
"""The sign before the words of a capsule: none, a check mark, a cross, or two bars."""


class MessageFace(msgspec.Struct, frozen=True, gc=False):
    """The appearance of a message: solid if it ``is_request``, and otherwise white.

    A capsule has ``lines`` in the text size ``font``, and a token can have the ``number`` of its sender.
    A heartbeat or its response ``is_routine``.
    """

    is_request: bool
    color: int
    half_w: float
    half_h: float
    mark: MessageMark = ""
    is_routine: bool = False
    lines: tuple[str, ...] = ()
    number: str = ""
    font: float = 0.0

    @property
    def is_held(self) -> bool:
        """Whether the message does not move until the user releases it."""
        return self.mark == "held"

    @property
    def is_dot(self) -> bool:
        """Whether the message is too unimportant for a text."""
        return self.is_routine and self.mark != "held"

    @property
    def words(self) -> str:
        """The text of a capsule, in one line."""
        return " ".join(self.lines)


class Capsule(msgspec.Struct, frozen=True, gc=False):
    """A face with a text. Between the positions ``first`` and ``last`` of its lane, it covers no server."""

    face: MessageFace
    first: float
    last: float


@attrs.frozen(eq=False)
class MessageLook:
    """What all messages with the same words on the same lane have in common.

    A message gets the first of its ``capsules`` that has room, or else its ``token``. A lower ``rank`` gets
    room first. The subject prefers the ``full`` capsule, which has the values that decide.
    """

    source: Address
    target: Address
    shape: Shape
    lane: Lane
    token: MessageFace
    is_cut: bool = False
    says: str = ""
    rank: int = 0
    capsules: tuple[Capsule, ...] = ()
    full: tuple[Capsule, ...] = ()


class Way(msgspec.Struct, frozen=True, gc=False):
    """The trajectory of a message. ``event`` is the index of the event that decided to send it.

    At ``since_us``, the message has completed the fraction ``progress`` of its lane. It then completes the
    fraction ``rate`` per µs.
    """

    flight_id: int
    look: MessageLook
    event: int
    since_us: int
    progress: float
    rate: float = 0.0

    def part(self, time_us: float, steps: int = 0) -> float:
        """Return the position on the lane. If ``steps`` is not 0, only this number of positions occur."""
        part = self.progress + self.rate * (time_us - self.since_us)
        if part < 0:
            part = 0.0
        elif part > 1:
            part = 1.0
        return (min(int(part * steps), steps - 1) + 0.5) / steps if steps and self.rate else part


@attrs.frozen
class MessageSign(Sign):
    """A message at its current position."""

    way: Way
    face: MessageFace
    x: float
    y: float

    @property
    def id(self) -> int:
        """The message's id."""
        return self.way.flight_id

    @property
    def lane(self) -> Lane:
        """The lane on which the message travels."""
        return self.way.look.lane

    @property
    def picked(self) -> selection.PickedMessage:
        """The message that this symbol shows."""
        return selection.PickedMessage(self.way.flight_id)

    @property
    def half(self) -> tuple[float, float]:
        """Half the width and half the height of the message."""
        return self.face.half_w, self.face.half_h


@attrs.frozen
class Tokens:
    """The messages that do not have words. Message ``i`` has the position (``xs[i]``, ``ys[i]``).

    A ``MessageSign`` is created only when the code reads it. If each frame created thousands of
    objects, Python's garbage collector would interrupt the animation.
    """

    ways: Sequence[Way] = ()
    xs: Sequence[float] = ()
    ys: Sequence[float] = ()

    def __iter__(self) -> Iterator[MessageSign]:
        for way, x, y in zip(self.ways, self.xs, self.ys, strict=True):
            yield MessageSign(way, way.look.token, x, y)


class LaneSign(NamedTuple):
    """The lane of the message with the token ``face``. It is solid behind the message, and dotted ahead."""

    lane: Lane
    face: MessageFace
    size: float
    is_cut: bool = False
