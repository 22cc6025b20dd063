"""What a diagram is about, and what it consists of. Events are given by their numbers."""

from bisect import bisect_right
from functools import cached_property
from typing import Literal

import attrs

from raftviz.core.changes.change import Change, ChangeKind
from raftviz.core.explain.harms.conflicts import harm_at
from raftviz.core.explain.harms.harm import NO_HARM, Harm
from raftviz.core.explain.wordings.message_words import MessageWords, stage_words
from raftviz.core.properties.properties import Violation
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import NEVER
from raftviz.raft.addresses import Address
from raftviz.raft.log import Entry

CLIENTS = 0
"""The lane that all clients share. The lane of a server has its number."""


def lane_of(address: Address) -> int:
    """Return the lane of a server or a client."""
    return max(address, CLIENTS)


@attrs.frozen
class DiagramScope:
    """The events from ``first`` up to the moment ``end``, whose secrecy applies."""

    end: Moment
    first: int = 0
    violations: tuple[Violation, ...] = ()
    causes: frozenset[int] = frozenset()
    """Further events to show, because they explain the later ones."""
    rivals: frozenset[int] = frozenset()
    """The ``causes`` in which the first of two leaders has won. Their marks stay, even if the room is scarce."""
    servers: frozenset[int] = frozenset()
    """If there are any, only these servers have lanes."""
    entry: Entry | None = None
    """An entry to follow. Its copies get tiles, and other entries are left out."""
    stops: tuple[int, ...] = ()
    """In a story, the number of events before its first sentence, and after each sentence."""
    numbers: tuple[str, ...] = ()
    """The numbers of these sentences, unless they are simply counted."""
    focus: int | None = None
    """The event that matters most, such as a decision. A line with the ``focus_words`` marks it."""
    focus_words: str = ""
    awaited: int | None = None
    """If a delay is the point, the delayed event. A bracket gives its time since the ``focus``."""
    delay_words: str = ""
    """What this bracket says instead, for example because times on the whiteboard mean nothing."""
    you: int = 0
    shows_disks: bool = False
    other_end: Moment | None = None
    """The end of the compared run."""
    unsent: tuple[Flight, ...] = ()
    """The responses that only the compared run has sent at the ``focus``."""
    instead: tuple[Change, ...] | None = None
    """What the compared run has changed at the ``focus``."""
    quiet_from: int = NEVER
    """From this event on, only results and tickets are drawn."""
    is_explanation: bool = False
    """Whether the diagram shows only the causes of its last event. Their marks then matter more than arrows."""
    title: str = ""
    text: str = ""
    tone: str = ""
    """``broken``, ``good``, or another word for a neutral ``text``."""

    @cached_property
    def harm(self) -> Harm:
        """What is red at the ``end``."""
        return NO_HARM if self.end.secrecy.hides_harm else harm_at(self.end, self.violations)

    def until(self, present: Moment) -> "DiagramScope":
        """Return this scope up to an earlier moment, or with another secrecy."""
        return self if present is self.end else attrs.evolve(self, end=present)

    def words_of(self, flight: Flight) -> MessageWords:
        """Return what a message says. Only the run that has sent a response knows its reason."""
        moment, secrecy = self.end, self.end.secrecy
        if self.other_end and flight in self.unsent:
            moment = attrs.evolve(self.other_end, secrecy=secrecy)
        return stage_words(moment, flight, has_terms=secrecy.shows_terms)

    def section_of(self, number: int) -> int:
        """Return the number of the sentence that tells an event, or 0 for the time before the story."""
        return bisect_right(self.stops[:-1], number)


@attrs.frozen
class EventMark:
    """A symbol on a lane, with its words. It is red from the event ``harmed_at`` on."""

    number: int
    lane: int
    kind: ChangeKind
    term: int
    words: str = ""
    tile: str = ""
    """The text inside the symbol of an entry or a ticket."""
    harmed_at: int = NEVER
    timeouts: int = 0
    """If the mark stands for repeated timeouts, their number."""
    named: tuple[int, ...] = ()
    """The servers that its words name in place of their arrows."""


Fate = Literal["arrived", "lost", "flying", "unsent"]


@attrs.frozen(eq=False)
class MessageArrow:
    """A message from the event ``origin`` to the event ``end``, in which it has arrived or was lost.

    Where disks do not matter, a message that has waited for a short write begins at the sender's decision.
    """

    flight: Flight
    words: MessageWords
    origin: int
    end: int | None
    fate: Fate
    broadcast: int
    """The ``origin`` of the request. The requests of one event share a token, and so do their equal responses."""
    note: str = ""
    """What has happened to the message on its way, such as “delayed”."""
    noted_at: int = -1
    """The event that makes the ``note`` true. A growing diagram must not tell it earlier."""

    @cached_property
    def lanes(self) -> tuple[int, int]:
        """The lanes of the sender and the receiver."""
        return lane_of(self.flight.source), lane_of(self.flight.target)

    @cached_property
    def bundle(self) -> tuple[object, ...]:
        """A value that is equal for the arrows that share a token, and count as one."""
        kind = type(self.flight.message)
        entries = tuple((entry.index, entry.term) for entry in self.words.entries)
        return self.broadcast, kind, self.words.label, entries, self.note


@attrs.frozen
class Diagram:
    """The marks and arrows that were selected. It ``is_cut`` if it shows only the end of its scope."""

    scope: DiagramScope
    marks: tuple[EventMark, ...]
    arrows: tuple[MessageArrow, ...]
    is_cut: bool = False
    has_causes: bool = True
    """False if there was no room for the ``causes`` of the scope."""

    @property
    def events(self) -> list[int]:
        """The events that are drawn, in order."""
        ends = (number for arrow in self.arrows for number in (arrow.origin, arrow.end))
        numbers = {*(mark.number for mark in self.marks), *ends}
        return sorted(number for number in numbers if number is not None)

    @property
    def lanes(self) -> set[int]:
        """The lanes that take part. A comparison also needs the named ones, or a minority could look like a majority."""
        ends = (lane for arrow in self.arrows for lane in arrow.lanes)
        named = (lane for mark in self.marks for lane in mark.named if self.scope.other_end)
        return {*(mark.lane for mark in self.marks), *ends, *named}
