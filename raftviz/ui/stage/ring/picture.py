"""The cluster diagram at one time, without Qt. It also finds the object at a point."""

from collections.abc import Iterator
from math import hypot
from operator import itemgetter

from raftviz.core.session import selection
from raftviz.system.immutable import Replaceable, frequent_value
from raftviz.ui.base.theme.geometry import Box, Line
from raftviz.ui.stage.ring.message_data import (
    CaptionSign,
    JumpSign,
    LostSign,
    Messages,
    MessageSign,
    Route,
)
from raftviz.ui.stage.ring.symbol_data import (
    TIMER_REACH,
    ClientSign,
    Label,
    LinkLine,
    Pip,
    RulesMark,
    ServerSign,
    Sign,
    VotersKey,
)

_NEAR, _NEAR_MESSAGE = 5.0, 24.0
"""A click selects a link or a message that is at most this many pixels away from the mouse.

Messages are small and move, so they are selected from farther away.
"""


@frequent_value
class ClusterPicture(Replaceable):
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
        if self.selected is None:
            return []
        server = selection.server_of(self.selected)
        signs: list[Sign | CaptionSign] = [sign for sign in self.servers if sign.id == server]
        if not isinstance(self.selected, selection.PickedServer):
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
