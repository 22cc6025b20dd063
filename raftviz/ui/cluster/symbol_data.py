"""The data of all symbols in the cluster diagram, as immutable classes without Qt.

Lengths are in logical pixels, and y grows downwards.
"""

from collections.abc import Iterator, Sequence
from math import hypot
from operator import itemgetter
from typing import Literal, NamedTuple

from raftviz.explain.vote_states import VoteState
from raftviz.raft.addresses import Address
from raftviz.raft.immutable import frequent_value, value
from raftviz.raft.log import Entry
from raftviz.session import selection
from raftviz.sim.host import Status
from raftviz.sim.members import ClusterRole
from raftviz.ui.common.geometry import Box, Line
from raftviz.ui.common.message_symbols import Shape

Tone = Literal["text", "muted", "broken", "good"]
"""What the color of a label means, such as "good". The theme defines a color for each meaning."""

_NEAR, _NEAR_MESSAGE = 5.0, 24.0
"""A click selects a link or a message that is at most this many pixels away from the mouse.

Messages are small and move, so they are selected from farther away.
"""


# Symbols


class Sign:
    """A symbol that users can select. Its center is (``x``, ``y``)."""

    __slots__ = ()

    x: float
    y: float

    @property
    def picked(self) -> selection.Picked:
        """The object that the symbol shows. A click on the symbol selects this object."""
        raise NotImplementedError

    @property
    def half(self) -> tuple[float, float]:
        """Half the width and half the height of the symbol."""
        raise NotImplementedError

    @property
    def reach(self) -> float:
        """The radius of the ring around the symbol while it is selected."""
        return max(self.half)

    @property
    def box(self) -> Box:
        """The rectangle that contains the symbol."""
        return Box.around(self.x, self.y, *self.half)


@value
class Label:
    """A text in a box. ``align`` is -1 for left, 0 for centered and 1 for right.

    ``of`` is the object that the text describes. A click on the text selects this object.
    """

    text: str
    box: Box
    size: float
    bold: bool = False
    align: int = 0
    tone: Tone = "text"
    of: selection.Picked | None = None


@value
class Pip(Sign):
    """The symbol of a vote or a pre-vote, beside the candidate that requested the vote."""

    picked: selection.PickedVote
    state: VoteState
    x: float
    y: float
    half: tuple[float, float]


TIMER_REACH = 1.21
"""The radius of a server with its timer, as a multiple of the server's radius."""

VoterSets = Literal["", "old", "new", "both"]
"""Whether a server is an old voter, a new voter or both, during a membership change.

At other times, the value is empty.
"""


@value
class ServerFace:
    """The appearance of a server, which stays the same between two events.

    - ``term``: the current term. For a crashed server, this is the term on its disk.
    - ``is_small``: whether the server has no room for its role. Its term is then shown as "t3", and
      the leader's crown moves to the outline.
    - ``unwritten``: whether the server is still writing to its disk.
    - ``broken``: the name of a property of Raft that the server violates, or empty.
    - ``voters``: whether the server is an old or a new voter during a membership change.
    - ``lease``: whether the server is a leader with a valid lease.
    - ``role_words``: the word below the name, such as "leader" or "crashed".
    """

    id: int
    name: str
    term: int
    term_words: str
    role: ClusterRole
    status: Status
    radius: float
    is_small: bool = False
    unwritten: bool = False
    broken: str = ""
    voters: VoterSets = ""
    lease: bool = False
    role_words: str = ""

    @property
    def words(self) -> str:
        """The role or the status, and the term, such as “leader, term 2”."""
        state = self.role if self.status is Status.UP else self.status.value
        return (
            f"{state}, term {self.term_words.removeprefix('term ')}" if self.term_words else state
        )


@value
class ServerSign(Sign):
    """A server in the diagram.

    ``timer`` is the remaining fraction of the server's timer, from 1 to 0, or None if no timer is
    running.
    """

    face: ServerFace
    x: float
    y: float
    timer: float | None = None

    @property
    def id(self) -> int:
        """The server's id."""
        return self.face.id

    @property
    def radius(self) -> float:
        """The radius of the server's outline, without the timer."""
        return self.face.radius

    @property
    def picked(self) -> selection.PickedServer:
        """The server that this symbol shows."""
        return selection.PickedServer(self.face.id)

    @property
    def half(self) -> tuple[float, float]:
        """The radius of the server's outline, twice."""
        return self.radius, self.radius

    @property
    def reach(self) -> float:
        """The radius of a ring around the server and its timer."""
        return TIMER_REACH * self.radius


@value
class ClientSign(Sign):
    """A client in the diagram. ``command`` is the command of its current request, or empty."""

    id: Address
    name: str
    command: str
    x: float
    y: float
    half: tuple[float, float]

    @property
    def picked(self) -> selection.PickedClient:
        """The client that this symbol shows."""
        return selection.PickedClient(self.id)

    @property
    def reach(self) -> float:
        """The radius of a ring around the corners of the client."""
        return hypot(*self.half)


DOT, HELD_BARS = 0.4, 0.55
"""The radius of a message's dot, and the width of each bar beside a held message, in message sizes."""


@value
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
    """

    shape: Shape
    words: str
    term: int
    font: float
    half_w: float
    half_h: float
    tiles: tuple[tuple[Entry, bool], ...] = ()
    has_more: bool = False


@value
class Caption:
    """A caption before it is placed. Captions with a lower ``rank`` are placed first.

    If its center is on ``lane`` or at one of the ``spots``, the caption covers no server.
    """

    face: CaptionFace
    rank: int
    lane: Line
    spots: tuple[tuple[float, float], ...]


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


@value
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
    xs: list[float]
    ys: list[float]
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


@value
class CutMark:
    """The symbol for a cut link. (``ux``, ``uy``) is the direction in which messages are lost.

    If the link is cut by a partition, ``by_partition`` is True. The symbol is then on the line that
    shows the partition.
    """

    x: float
    y: float
    ux: float
    uy: float
    both: bool
    by_partition: bool = False


@value
class LinkLine:
    """A link between two servers, or between a client and a server.

    Between two servers, ``source`` is the server with the lower id.
    """

    source: Address
    target: Address
    line: Line
    cut: CutMark | None = None

    @property
    def is_dead(self) -> bool:
        """Whether the link is cut in both directions."""
        return self.cut is not None and self.cut.both


@value
class RulesMark:
    """The badge that says which deliberate bugs are enabled: its text, box and text size."""

    words: str
    box: Box
    size: float


@value
class VotersKey:
    """The legend for the symbols of old and new voters: its two texts, box and text size."""

    old: str
    new: str
    box: Box
    size: float


@value
class ClusterPicture:
    """All data that the painter needs to draw the cluster diagram at one time.

    ``tags`` is False if there are so many messages that they have neither captions nor tails.
    """

    width: float
    height: float
    links: tuple[LinkLine, ...]
    walls: tuple[Line, ...]
    messages: Messages
    lost: tuple[LostSign, ...]
    servers: tuple[ServerSign, ...]
    clients: tuple[ClientSign, ...]
    pips: tuple[Pip, ...]
    labels: tuple[Label, ...]
    tags: bool = True
    selected: selection.Picked | None = None
    highlighted: frozenset[selection.Picked] = frozenset()
    jumps: tuple[JumpSign, ...] = ()
    rules: RulesMark | None = None
    voters: VotersKey | None = None
    captions: tuple[CaptionSign, ...] = ()
    routes: tuple[Route, ...] = ()

    @property
    def keep_free(self) -> list[Box]:
        """The labels and badges, which no caption may cover."""
        badges = [badge for badge in (self.rules, self.voters) if badge is not None]
        return [one.box for some in (self.labels, self.pips, badges) for one in some]

    def server(self, number: int) -> ServerSign:
        """Return the symbol of a server. Raises StopIteration if the server does not exist."""
        return next(sign for sign in self.servers if sign.id == number)

    def message(self, flight_id: int) -> MessageSign | LostSign | None:
        """Return the symbol of a message that is in flight or was just lost.

        For any other message, return None.
        """
        every: Iterator[MessageSign | LostSign] = iter((*self.messages, *self.lost))
        return next((sign for sign in every if sign.id == flight_id), None)

    def sign(self, picked: selection.Picked) -> Sign | CaptionSign | None:
        """Return the symbol of an object, or None if the object has no symbol."""
        if isinstance(picked, selection.PickedMessage):
            captions = (one for one in self.captions if one.flight_id == picked.flight_id)
            return next(captions, None) or self.message(picked.flight_id)
        every = (*self.servers, *self.clients, *self.pips)
        return next((sign for sign in every if sign.picked == picked), None)

    @property
    def selected_signs(self) -> list[Sign | CaptionSign]:
        """The symbols of the selected object and of the server to which this object belongs."""
        server = selection.server_of(self.selected)
        signs: list[Sign | CaptionSign] = [sign for sign in self.servers if sign.id == server]
        if self.selected is not None and not isinstance(self.selected, selection.PickedServer):
            other = self.sign(self.selected)
            signs += [other] if other is not None else []
        return signs

    def at(self, x: float, y: float) -> selection.Picked | None:
        """Return the object at a point, or None. A message can also be near the point."""
        away = [(hypot(x - sign.x, y - sign.y) / sign.radius, sign.picked) for sign in self.servers]
        share, server = min(away, key=itemgetter(0))
        if share <= 1:
            return server
        boxed: list[ClientSign | CaptionSign] = [*self.clients, *self.captions]
        for sign in boxed:
            if sign.box.contains(x, y):
                return sign.picked
        found = self._text_at(x, y) or self._message_at(x, y)
        # The timer around a server belongs to the server, but messages on the timer come first.
        return found or (server if share <= TIMER_REACH else self._link_at(x, y))

    def _message_at(self, x: float, y: float) -> selection.Picked | None:
        """Return the message that is nearest to a point, or None if all messages are too far away."""
        places = [*zip(self.messages.ways, self.messages.xs, self.messages.ys, strict=True)]
        places += [(sign.way, sign.x, sign.y) for sign in self.lost]
        near = [
            (hypot(x - there_x, y - there_y), way.flight_id) for way, there_x, there_y in places
        ]
        distance, flight_id = min(near, default=(_NEAR_MESSAGE + 1, 0))
        return selection.PickedMessage(flight_id) if distance <= _NEAR_MESSAGE else None

    def _text_at(self, x: float, y: float) -> selection.Picked | None:
        found = [label.of for label in self.labels if label.of and label.box.contains(x, y)]
        found += [p.picked for p in self.pips if hypot(x - p.x, y - p.y) <= p.reach + 1]
        return found[0] if found else None

    def _link_at(self, x: float, y: float) -> selection.Picked | None:
        near = [(link.line.distance(x, y), link) for link in self.links]
        distance, link = min(near, key=itemgetter(0), default=(_NEAR + 1, None))
        return (
            selection.PickedLink(link.source, link.target) if link and distance <= _NEAR else None
        )
