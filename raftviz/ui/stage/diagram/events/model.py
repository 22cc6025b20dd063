"""What a diagram consists of. Events are given by their numbers, and lanes by those of their servers."""

from collections.abc import Mapping
from functools import cached_property
from typing import Literal, NamedTuple

import attrs

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import NEVER
from raftviz.ui.stage.diagram.events.scope import DiagramScope

NETWORK = 0
"""Stands for the lane of a partition, a cut or a healing, whose mark is a line across all lanes."""

SHORTFALL = Kind.CONFIRMATION
"""The kind of the mark that ends a broadcast with too few responses."""

Spot = tuple[int, int]
"""An event and a lane."""

SignForm = Literal[
    "symbol", "yes", "no", "tile", "unsaved", "struck", "snapshot", "gap", "term", "fact"
]
TILE_FORMS = "tile", "unsaved", "struck", "snapshot"


class LaneSign(NamedTuple):
    """A thing on a lane, in the color of a ``term``. It is red from the event ``harmed_at`` on."""

    form: SignForm
    text: str = ""
    term: int = 0
    kind: Kind = Kind.DETAIL
    """Which symbol it is."""
    indexes: range = range(0)
    """The entries for which a tile, a snapshot or a gap stands."""
    harmed_at: int = NEVER
    is_committed: bool = False
    """Whether a server knows at the start of its lane that the entries of a tile are committed."""
    whom: str = ""
    """Among rivals, the words that name the candidates of an answer, such as “to S2, S5”."""
    reason: str = ""
    """Why the server refuses, if the sign is a “no”."""

    @property
    def shown_text(self) -> str:
        """What stands on the sign."""
        words = f"{self.text} {self.whom}".rstrip()
        return f"{words}: {self.reason}" if self.reason else words


DOT = LaneSign("symbol")


class LaneNote(NamedTuple):
    """A text beside a lane. A ``hint`` only names a sign, so it stands only where there is room."""

    form: Literal["words", "hint", "token", "reply", "request", "ticket", "values", "harm"]
    text: str
    term: int = 0
    harmed_at: int = NEVER
    short: str = ""
    """What a tight diagram says instead, because a token or a sign nearby has the rest."""
    numbers: tuple[int, ...] = ()
    """The numbers of the *Why?* answer's steps that begin in this event. They precede the text."""

    @property
    def shortened(self) -> "LaneNote":
        """The note for a tight diagram."""
        return self._replace(text=self.short) if self.short else self


@attrs.frozen
class EventMark:
    """What an event has done on a lane: a row of signs, with notes beside them. ``kind`` is the main change."""

    number: int
    lane: int
    kind: Kind = Kind.DETAIL
    signs: tuple[LaneSign, ...] = (DOT,)
    notes: tuple[LaneNote, ...] = ()
    is_result: bool = False
    """Whether it follows from counted responses, as a win or a ticket does."""
    covered: range = range(0)
    """If the mark is a gap, the events for which it stands. Its ``number`` is the last of them."""
    counted: tuple[Spot, ...] = ()
    """For a result, the ``arrival`` of each counted response. An unknown event number is -1."""
    named_lanes: frozenset[int] = frozenset()
    """For a change of the network, the servers that its label names. The label stands at one of them."""

    @property
    def spot(self) -> Spot:
        """Its event and its lane."""
        return self.number, self.lane

    @property
    def is_in_flight(self) -> bool:
        """Whether it is only the label of a client's request that has not arrived."""
        return self.kind is Kind.REQUEST and not self.signs

    @property
    def words(self) -> str:
        """What the mark says about its server."""
        return next((note.text for note in self.notes if note.form == "words"), "")

    @cached_property
    def terse(self) -> "EventMark":
        """The mark without its commit tick if it has other signs, and with its words optional."""
        signs = tuple(sign for sign in self.signs if sign.kind is not Kind.KNOWN_COMMIT)
        if signs == self.signs or any(it.form == "symbol" and it != DOT for it in signs):
            return self
        if signs and signs[0].form == "snapshot" and signs[0] != self.signs[0]:
            signs = DOT, *signs  # An arrow that ends in a snapshot would seem to carry it.
        notes = (it._replace(form="hint") if it.form == "words" else it for it in self.notes)
        return attrs.evolve(self, signs=signs or self.signs, notes=tuple(notes))

    @cached_property
    def crowded(self) -> "EventMark":
        """A narrower mark: a refusal's reason becomes a note, and a vote's term sign is omitted."""
        reasons = [LaneNote("words", sign.reason) for sign in self.signs if sign.reason]
        implied = {sign.term for sign in self.signs if sign.form == "yes"}
        if not (reasons or implied):
            return self
        signs = tuple(
            sign._replace(reason="")
            for sign in self.signs
            if sign.form != "term" or sign.term not in implied
        )
        return attrs.evolve(self, signs=signs, notes=(*self.notes, *reasons))


Fate = Literal["arrived", "lost", "flying", "unsent"]


@attrs.frozen(eq=False)
class MessageArrow:
    """A message between servers, from the event ``origin`` to the event ``end``, in which it arrived or was lost.

    Where disks do not matter, a message that has only waited for a write begins at the sender's decision.
    """

    flight: Flight
    origin: int
    end: int | None
    fate: Fate
    broadcast: int
    """The ``origin`` of the request."""
    is_response: bool
    label: str
    """What the message says."""
    term: int
    note: str = ""
    """What has happened to the message on its way, such as “delayed”."""
    noted_at: int = -1
    """The event that makes the ``note`` true. A growing diagram must not tell it earlier."""
    falls_short: bool = False
    """Whether this response was counted, but the count for its broadcast led to no result."""
    has_rivals: bool = False
    """Whether it belongs to an election that overlaps one of another server."""
    is_implied: bool = False
    """Whether it is not drawn, because it decides nothing among rivals."""

    @property
    def lanes(self) -> tuple[int, int]:
        """The lanes of the sender and the receiver."""
        return self.flight.source, self.flight.target

    def is_passing(self, since: int) -> bool:
        """Return whether it's an ordinary message that's in flight throughout a page that begins at ``since``."""
        return self.origin < since and self.fate == "flying" and not (self.note or self.is_implied)

    def token(self, since: int) -> LaneNote:
        """Return what stands on the arrow. If a response begins at its sign, it need not repeat this sign."""
        note = self.note or ("on its way" if self.fate == "flying" else "")
        has_sign = self.is_response and self.broadcast >= since and self.fate != "unsent"
        label = "" if has_sign and note else self.label
        text = ", ".join(filter(None, (label, note)))
        return LaneNote("reply" if self.is_response else "token", text, self.term)

    @property
    def start(self) -> Spot:
        """Where the arrow begins."""
        return self.origin, self.flight.source

    @property
    def arrival(self) -> Spot | None:
        """The event in which the message has ended, and the lane of its sender."""
        return None if self.end is None else (self.end, self.flight.source)

    @property
    def goal(self) -> Spot | None:
        """Where the arrow has its head or its cross."""
        return None if self.end is None else (self.end, self.flight.target)


class BarEvent(NamedTuple):
    """An event in which a client sends a request or gets the answer. ``spot`` is the server's end of the message."""

    number: int
    note: LaneNote
    spot: Spot | None = None


class ClientBar(NamedTuple):
    """A request of a client. If it was sent before the first event that is read, that attempt has the number -1."""

    client: int
    attempts: tuple[BarEvent, ...]
    answer: BarEvent | None
    follows_tickets: bool = False
    """Whether it began after the arrival of all tickets with which the lanes start."""

    @property
    def events(self) -> tuple[BarEvent, ...]:
        """The attempts and the answer, in order."""
        return (*self.attempts, self.answer) if self.answer else self.attempts

    def since(self, first: int) -> "ClientBar | None":
        """Return the bar without the retries before an event, or None if it has ended by then."""
        if self.answer and self.answer.number < first:
            return None
        retries = (it for it in self.attempts[1:] if it.number >= first)
        return self._replace(attempts=(self.attempts[0], *retries))


@attrs.frozen
class Diagram:
    """All that happened in a scope from the event ``since`` on. ``starts`` has each lane's state before it."""

    scope: DiagramScope
    since: int
    starts: Mapping[int, EventMark]
    marks: tuple[EventMark, ...]
    arrows: tuple[MessageArrow, ...]
    is_cut: bool = False
    """Whether the diagram begins later than its scope."""
    joins_elections: bool = False
    is_crowded: bool = False
    bars: tuple[ClientBar, ...] = ()

    @cached_property
    def crowded(self) -> "Diagram":
        """The diagram with its narrowest marks. Only important events keep their commit ticks."""
        named = {self.scope.focus, *(harm.event for harm in self.scope.harms)}
        marks = (
            it if it.is_result or it.number in named or it.number in self.scope.cited else it.terse
            for it in self.marks
        )
        return attrs.evolve(self, marks=tuple(it.crowded for it in marks), is_crowded=True)

    @cached_property
    def spots(self) -> list[Spot]:
        """The places of all marks and of the ends of all arrows, in order."""
        ends = (spot for arrow in self.arrows for spot in (arrow.start, arrow.goal) if spot)
        branch, spots = self.scope.end.branch, {*(mark.spot for mark in self.marks), *ends}
        goals = {arrow.goal for arrow in self.arrows}
        # A count that stays short follows the last message of its broadcast, in the same event.
        return sorted(
            (spot for spot in spots if spot[0] >= self.since),
            key=lambda spot: (spot[0], spot not in goals, spot[1] != branch[spot[0]].part, spot[1]),
        )
