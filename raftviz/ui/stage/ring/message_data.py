"""The data of messages and their captions in the cluster diagram, without Qt.

Lengths are in logical pixels, and y grows downwards.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from raftviz.core.session import selection
from raftviz.raft.addresses import Address
from raftviz.raft.log import Entry
from raftviz.system.immutable import frequent_value, value
from raftviz.ui.base.theme.geometry import Box, Line
from raftviz.ui.base.theme.message_symbols import Shape
from raftviz.ui.stage.ring.symbol_data import Sign

DOT, HELD_BARS = 0.4, 0.55
"""The radius of a message's dot, and the width of each bar beside a held message, in message sizes."""


@frequent_value
class MessageFace:
    """The appearance of a message's dot. Its width is ``2 * half_w``, and its height is ``2 * half_h``.

    If a user holds the message, ``held`` is True, and the dot has a bar on each side. A message
    that ``says`` something is a square, so that it differs from a heartbeat even without its caption.
    """

    shape: Shape
    term: int
    size: float
    half_w: float
    half_h: float
    held: bool = False
    says: bool = False


LOST = "lost"
"""The shape of the caption of a lost message."""


@frequent_value
class CaptionFace:
    """The appearance of the caption of a message.

    ``tiles`` are the first entries that the message carries, each with whether it is committed.
    ``ends`` names its sender and its receiver, such as “S5→S2”, if its arrow may not be enough.
    """

    shape: Shape
    words: str
    term: int
    font: float
    half_w: float
    half_h: float
    tiles: tuple[tuple[Entry, bool], ...] = ()
    has_more: bool = False
    ends: str = ""


@frequent_value
class Caption:
    """A caption before it is placed. Captions with a lower ``rank`` are placed first.

    If its center is on ``lane`` or at one of the ``spots``, the caption covers no server.
    """

    face: CaptionFace
    rank: int
    lane: Line
    spots: tuple[tuple[float, float, float], ...]


@frequent_value
class CaptionSign:
    """The caption of a message at its current position. The message itself is at (``dot_x``, ``dot_y``)."""

    flight_id: int
    face: CaptionFace
    x: float
    y: float
    dot_x: float
    dot_y: float

    @property
    def tie(self) -> Line:
        """The line from the message to the nearest point on the middle line of its caption."""
        reach = self.face.half_w - self.face.half_h
        return Line(
            self.dot_x, self.dot_y, min(max(self.dot_x, self.x - reach), self.x + reach), self.y
        )

    @property
    def picked(self) -> selection.PickedMessage:
        """The message that this caption describes."""
        return selection.PickedMessage(self.flight_id)

    @property
    def box(self) -> Box:
        """The rectangle that the caption covers."""
        return Box.around(self.x, self.y, self.face.half_w, self.face.half_h)


class Route(NamedTuple):
    """The arrow from the sender of a message to its receiver. ``size`` is the length of its head."""

    line: Line
    term: int
    size: float


@frequent_value
class Way:
    """The trajectory of a message on its link.

    At ``since_us``, the message has completed the fraction ``progress`` of its path. It then
    completes the fraction ``rate`` per µs.
    """

    flight_id: int
    source: Address
    target: Address
    face: MessageFace
    line: Line
    since_us: int
    progress: float
    rate: float
    caption: Caption | None = None


@value
class _MessageSymbol(Sign):
    way: Way
    x: float
    y: float

    @property
    def id(self) -> int:
        """The message's id."""
        return self.way.flight_id

    @property
    def picked(self) -> selection.PickedMessage:
        """The message that this symbol shows."""
        return selection.PickedMessage(self.way.flight_id)

    @property
    def half(self) -> tuple[float, float]:
        """Half the width and half the height of the message."""
        return self.way.face.half_w, self.way.face.half_h


@value
class MessageSign(_MessageSymbol):
    """A message at its current position. ``tail`` is the length of the fading line behind it."""

    tail: float


@value
class Messages:
    """All messages in flight. Message ``i`` has the position (``xs[i]``, ``ys[i]``).

    A ``MessageSign`` is created only when the code reads it. If each frame created thousands of
    objects, Python's garbage collector would interrupt the animation.
    """

    ways: Sequence[Way]
    xs: Sequence[float]
    ys: Sequence[float]
    tail: float

    def __len__(self) -> int:
        return len(self.xs)

    def __iter__(self) -> Iterator[MessageSign]:
        for way, x, y in zip(self.ways, self.xs, self.ys, strict=True):
            yield MessageSign(way, x, y, 0.0 if way.face.held else self.tail)


@value
class LostSign(_MessageSymbol):
    """A message that was lost at (``cross_x``, ``cross_y``).

    Its symbol has fallen to (``x``, ``y``). ``left`` is the opacity of the symbol, from 1 to 0.
    """

    cross_x: float
    cross_y: float
    left: float

    @property
    def opacity(self) -> float:
        """The opacity of the message. It is paler than a message in flight."""
        return 0.75 * self.left

    @property
    def box(self) -> Box:
        """The rectangle that contains the message, and the cross where the message was lost."""
        (half_w, half_h), dx, dy = self.half, self.x - self.cross_x, self.y - self.cross_y
        x, y = self.x - dx / 2, self.y - dy / 2
        return Box.around(x, y, abs(dx) / 2 + half_w, abs(dy) / 2 + half_h)


def marker_opacity(left: float) -> float:
    """Return the opacity of the cross of a lost message or of a ``JumpSign``. These symbols fade late."""
    return min(1.0, 2.2 * left)


class JumpSign(NamedTuple):
    """The arrow for a message that a user delivered early, from (x, y) to (end_x, end_y).

    ``left`` is the opacity of the arrow, from 1 to 0.
    """

    way: Way
    x: float
    y: float
    end_x: float
    end_y: float
    left: float
