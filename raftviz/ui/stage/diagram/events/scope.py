"""What a diagram is about. Events are given by their numbers."""

from bisect import bisect_right
from functools import cached_property

import attrs

from raftviz.core.changes.change import Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import changes_of
from raftviz.core.explain.event_words.message_words import MessageWords, stage_words
from raftviz.core.explain.harms.conflicts import harm_at, is_direct_harm
from raftviz.core.explain.harms.harm import NO_HARM, Harm
from raftviz.core.explain.pages.answer import RollLine, WhyAnswer, WhyStep
from raftviz.core.properties.properties import (
    CURRENT_READS,
    EXACTLY_ONCE_EXECUTION,
    LINEARIZABILITY,
    Violation,
    harmful,
)
from raftviz.core.sim.actions.messages import MessageAction
from raftviz.core.sim.clients.confirmations import response_in
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import NEVER
from raftviz.raft.log import Entry

_MOST_FRAMED = 8
"""Of the ``first_harms``, only this many recent ones are searched for tiles to mark in red."""


@attrs.frozen
class DiagramHeading:
    """The line above a diagram."""

    title: str = ""
    text: str = ""
    tone: str = ""
    """``broken``, ``good``, or another word for a neutral ``text``."""


@attrs.frozen
class DiagramFilter:
    """What an author has chosen to show."""

    servers: frozenset[int] = frozenset()
    """If there are any, only these servers have lanes."""
    entry: Entry | None = None
    """An entry to follow. Only the entries at its index and the ``deciding_entries`` get tiles."""
    has_combs: bool = False
    """Whether broadcasts fold even if there is room for their arrows."""
    is_strict: bool = False
    """Whether the ``deciding_entries`` get no tiles, although an ``entry`` is followed."""

    def excludes(self, server: int) -> bool:
        """Return whether an author has left out the lane of a server."""
        return bool(self.servers) and server > 0 and server not in self.servers


@attrs.frozen
class StoryOutline:
    """The sentences of a story, which divide its diagram into sections."""

    stops: tuple[int, ...] = ()
    """The number of events before the first sentence, and after each sentence."""
    numbers: tuple[str, ...] = ()
    """The numbers of these sentences, unless they are simply counted."""
    you: int = 0
    awaited: int | None = None
    """If a delay is the point, the delayed event. A bracket gives its time since the ``focus``."""
    delay_words: str = ""
    """What this bracket says instead, for example because times on the whiteboard mean nothing."""
    is_staged: bool = False
    """Whether a lesson or a slide tells the story beside the diagram, without numbered sentences."""

    def section_of(self, number: int) -> int:
        """Return the number of the sentence that tells an event, or 0 for the time before the story."""
        return bisect_right(self.stops[:-1], number)


@attrs.frozen
class Citations:
    """What a *Why?* answer refers to. In all other diagrams, the citations are empty."""

    answer: WhyAnswer | None = None
    events: frozenset[int] = frozenset()
    """The events that the answer mentions, including the ``blamed`` actions."""
    blamed: frozenset[int] = frozenset()
    clients: tuple[int, ...] = ()
    """The clients that have a lane."""
    outlined: frozenset[tuple[int, int, int]] = frozenset()
    """The server, the index and the term of each entry that the answer compares."""

    def __bool__(self) -> bool:
        return self.answer is not None

    def __contains__(self, number: int | None) -> bool:
        return number in self.events

    @property
    def lines(self) -> tuple[RollLine, ...]:
        """The lines of the answer's roll call, which say what each server did."""
        return self.answer.roll_call.lines if self.answer and self.answer.roll_call else ()

    @property
    def steps(self) -> tuple[WhyStep, ...]:
        """The answer's numbered steps. They are shown beside the lanes if there is no roll call."""
        return self.answer.steps if self.answer and not self.lines else ()


@attrs.frozen
class OtherRun:
    """What a compared run adds to a diagram. If no run is compared, ``end`` is None."""

    end: Moment | None = None
    unsent: tuple[Flight, ...] = ()
    """The responses that only the compared run has sent at the ``focus``."""
    instead: tuple[Change, ...] | None = None
    """What the compared run has changed at the ``focus``."""
    tickets: tuple[Flight, ...] = ()
    """The results from the shared past that the compared run tears."""
    tells_harm: bool = False
    """Whether one of two compared runs violates a property."""
    values: str = ""
    """The values of the step in which the two runs decide differently at the ``focus``."""


@attrs.frozen
class FailedTerms:
    """The ``events`` between the first and the last of many failed elections. A gap counts them."""

    events: range
    elections: int
    pre_votes: int


@attrs.frozen
class DiagramScope:
    """The events from ``first`` up to the moment ``end``, whose secrecy applies."""

    end: Moment
    first: int = 0
    violations: tuple[Violation, ...] = ()
    past: int = NEVER
    """If there is room, the diagram begins at this earlier event, which explains the ``focus``."""
    changes: tuple[int, ...] = ()
    """In the panel *Diagram*, the events that change something. Silences lie between them."""
    step: tuple[int, ...] = ()
    """The events to outline: the current step, or the difference that the user has gone to."""
    focus: int | None = None
    """The event that matters most, such as a decision. A line with the ``focus_words`` marks it."""
    focus_words: str = ""
    fork: int | None = None
    """The number of events that two compared branches share. The line then stands after them."""
    unread: int = 0
    """The number of first events that aren't read, because the sheet has no room for them."""
    continues: bool = False
    """Whether a further page follows. It names the messages that are in flight at the ``end``."""
    skipped: tuple[FailedTerms, ...] = ()
    is_page: bool = False
    """Whether the diagram must have all its events, even if its sheet then gets wider than was asked."""
    shows_disks: bool = False
    is_staged: bool = False
    """Whether the diagram illustrates the text of a lesson or a slide."""
    heading: DiagramHeading = DiagramHeading()
    filter: DiagramFilter = DiagramFilter()
    story: StoryOutline = StoryOutline()
    cited: Citations = Citations()
    other: OtherRun = OtherRun()

    @cached_property
    def harm(self) -> Harm:
        """What is red at the ``end``. A server that has merely stored a disputed entry has no red tile."""
        end = self.end
        if end.secrecy.hides_harm:
            return NO_HARM
        # Unless a promise is broken, the frames belong to the violations that have red notes.
        has_victim = any(map(is_direct_harm, self.harms))
        harm = harm_at(end, self.violations if has_victim else self.first_harms)
        if self.has_only_stale_reads:
            return attrs.evolve(harm, tiles=frozenset())
        repeats = [it for it in self.harms if it.property is EXACTLY_ONCE_EXECUTION]
        alike = repeats[-_MOST_FRAMED:] if has_victim else self.first_harms[-_MOST_FRAMED:-1]
        involved = {server for it in self.violations for server in it.servers}
        involved |= {end.branch[it.earlier].part for it in self.harms if it.earlier >= 0}
        tiles = frozenset(
            (server, index)
            for server, index in harm.tiles.union(*(harm_at(end, [it]).tiles for it in alike))
            if server in involved or index <= end.state.hosts[server].server.commit_index
        )
        return attrs.evolve(harm, tiles=tiles)

    @cached_property
    def has_only_stale_reads(self) -> bool:
        """Whether all harm is that reads have missed writes. Then no entry is at fault."""
        is_read = self.end.history.settings.options.blank.is_read

        def is_stale(harm: Violation) -> bool:
            response = response_in(self.end.branch[harm.event])
            is_wrong_read = response is not None and is_read(response[0].text)
            return harm.property is CURRENT_READS or (
                harm.property is LINEARIZABILITY and is_wrong_read
            )

        direct = [*filter(is_direct_harm, self.harms)]
        return bool(direct) and all(map(is_stale, direct))

    @cached_property
    def harms(self) -> list[Violation]:
        """The violations that can be red."""
        violations = () if self.end.secrecy.hides_harm else harmful(self.violations)
        return [violation for violation in violations if violation.event < self.end.count]

    @cached_property
    def first_harms(self) -> list[Violation]:
        """The violations of the first violated property. Other violations may only be effects."""
        return [harm for harm in self.harms if harm.property is self.harms[0].property]

    @cached_property
    def deciding_entries(self) -> set[Entry]:
        """The entries that decide whether the followed entry survives.

        These are the last entry of each commit that includes it, and the last entry of each server
        that wins an election without it, thanks to a higher last term.
        """
        entry, found = self.filter.entry, list[Entry]()
        if entry is None or self.filter.is_strict:
            return set()
        for record in self.end.branch.records(self.first, self.end.count):
            for change in changes_of(record):
                if change.kind is Kind.COMMIT and entry in change.entries:
                    found += change.entries[-1:]
                elif change.kind is Kind.WIN and isinstance(record.before, Host):
                    log = record.before.server.log
                    if log.term_at(entry.index) != entry.term and log.last_term > entry.term:
                        found += log.slice(log.last_index, log.last_index)
        return {it for it in found if it.index != entry.index}

    @cached_property
    def disputed(self) -> set[int]:
        """The indexes of the followed entry and of harmful violations. Each gets its own tile."""
        indexes = {it.index for it in self.violations if is_direct_harm(it)}
        return indexes | {self.filter.entry.index} if self.filter.entry else indexes

    @property
    def names_actions(self) -> bool:
        """Whether each action has its name. Stories, lessons and answers name theirs in sentences."""
        return not (self.story.stops or self.is_staged or self.cited or self.filter.entry)

    def is_focus(self, number: int, lane: int) -> bool:
        """Return whether a spot has the decision. Another lane can have a count at the same event."""
        return number == self.focus and self.end.branch[number].part in (0, lane)

    def step_concerns(self, flight: Flight, end: int | None) -> bool:
        """Return whether an event in ``step`` sends, delivers, loses or acts on this message."""
        if self.fork is None:
            return False
        events = (self.end.branch[number].event for number in self.step)
        return any(at in self.step for at in (flight.cause, end)) or any(
            isinstance(act, MessageAction) and act.choice.id == flight.id
            for act in (event.act for event in events if isinstance(event, ActionPerformed))
        )

    def is_in_decisive_move(self, number: int) -> bool:
        """Return whether an event belongs to a move in which a story parts from Raft, does its harm or ends."""
        if not (self.other.tells_harm and self.story.stops):
            return False
        decisive = self.focus or 0, *(harm.event for harm in self.harms), self.end.count - 1
        return self.story.section_of(number) in map(self.story.section_of, decisive)

    def follows(self, entry: Entry) -> bool:
        """Return whether an entry gets tiles."""
        is_followed = self.filter.entry is None or entry.index == self.filter.entry.index
        return is_followed or entry in self.deciding_entries

    def until(self, present: Moment) -> "DiagramScope":
        """Return this scope up to an earlier moment, or with another secrecy."""
        return self if present is self.end else attrs.evolve(self, end=present)

    def words_of(self, flight: Flight) -> MessageWords:
        """Return what a message says. Only the run that has sent a response knows its reason."""
        moment, secrecy = self.end, self.end.secrecy
        if self.other.end and flight in self.other.unsent:
            moment = attrs.evolve(self.other.end, secrecy=secrecy)
        return stage_words(moment, flight, has_terms=secrecy.shows_terms)
