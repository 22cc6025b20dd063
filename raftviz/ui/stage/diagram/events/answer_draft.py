"""Chooses the events for the diagram of a *Why?* answer. They can be far apart in the run.

The diagram has the events that the answer cites, their messages, and the responses that counted
toward their results. It adds the crashes, restarts and heals without which the cited events would
look impossible.
If omitted events change a lane or take long, a gap stands for them. The events in a gap are never
read, so an old cause takes no longer to draw than a recent one.
"""

from collections.abc import Iterator
from functools import cached_property
from itertools import pairwise

import attrs

from raftviz.core.explain.causes.fates import Fate
from raftviz.core.explain.event_words.message_words import decision_of
from raftviz.core.sim.actions.network import Heal, Restore
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.host import shown_log
from raftviz.core.sim.links.network import Flight
from raftviz.raft.messages import agreement_of
from raftviz.ui.stage.diagram.events.broadcasts import without_implied_terms
from raftviz.ui.stage.diagram.events.cited_marks import plain_mark, with_citation
from raftviz.ui.stage.diagram.events.client_bars import client_bars
from raftviz.ui.stage.diagram.events.counts import with_counted
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.faults import faults_in, is_fault, status_change
from raftviz.ui.stage.diagram.events.gaps import gap_mark
from raftviz.ui.stage.diagram.events.lane_starts import starting_marks
from raftviz.ui.stage.diagram.events.lanes import lane_state
from raftviz.ui.stage.diagram.events.messages import RESPONSES, MessageIndex, ended_flight
from raftviz.ui.stage.diagram.events.model import (
    NETWORK,
    ClientBar,
    Diagram,
    EventMark,
    LaneNote,
    LaneSign,
    MessageArrow,
    Spot,
)
from raftviz.ui.stage.diagram.events.recent import RecentDraft
from raftviz.ui.stage.diagram.events.rivals import with_rivals
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.events.visibility import shows_message

_MOST_READ = 400
"""How many events before a result are searched for the responses that counted toward it."""


def draft_of(scope: DiagramScope) -> DiagramDraft:
    """Return the draft for any scope."""
    if scope.changes:
        return RecentDraft(scope)
    return AnswerDraft(scope) if scope.cited else DiagramDraft(scope)


class AnswerDraft(DiagramDraft):
    """The marks and arrows of a scope with cited events."""

    def _read(self) -> None:
        scope = self.scope
        self._lanes.update(scope.cited.clients if self._lanes else ())
        self._mere_starts = self._read_mere_starts()
        self._counts = self._read_counts()
        flights, events = self._flights_and_events()
        while begun := dict(self._begun_counts(events)):
            self._counts |= begun
            flights, events = self._flights_and_events()
        self.since = min(events, default=scope.end.count)
        self._messages = MessageIndex(scope, self.since, sorted(events))
        self.arrows = [*_without_repeated_labels(self._arrows_of(flights))]
        ends = {at for it in self.arrows for at in (it.origin, it.end or it.origin)}
        marks = map(self._mark, sorted({*events, *self._needed_faults(sorted(events))}))
        self._marks = {it.spot: it for it in marks if it and it.lane in (NETWORK, *self._lanes)}
        for request in self.arrows:
            if request.goal and (response := self._messages.answer(request.flight)):
                self._add_answer(request.goal, request, response)
        self._marks, self.arrows = with_rivals(scope, self._marks, self.arrows, self.since)
        gaps = self._gaps(sorted(ends.union(number for number, _ in self._marks)))
        self._marks |= {gap.spot: gap for gap in gaps}
        self.marks = [*without_implied_terms(self._marks, self.arrows)] if self._lanes else []

    @cached_property
    def _bars(self) -> list[ClientBar]:
        """The bars of the requests that have a part in a mark."""
        if self.scope.cited.clients:
            return []
        numbers = sorted(number for number, lane in self._marks if lane != NETWORK)
        bars = client_bars(self.scope, numbers, self._marks, self._maker.clients)
        return [
            bar
            for bar in bars
            if any(it.spot in self._marks or it.number in numbers for it in bar.events)
        ]

    def diagrams(self) -> list[Diagram]:
        """Return versions of the diagram with less and less detail at the start of the lanes.

        The lanes start with logs only if the answer compares entries.
        """
        whole = self.diagram()
        starts = starting_marks(self.scope, self.since, self.arrows, self._maker.clients)
        starts.pop(NETWORK, None)
        short = {lane: _without_log(mark) for lane, mark in starts.items()}
        bare = {lane: attrs.evolve(mark, signs=()) for lane, mark in starts.items()}
        choices = (starts, short, bare) if self.scope.cited.outlined else (short, bare)
        return [attrs.evolve(whole, starts=it) for it in choices]

    def outline(self) -> Diagram:
        """Return the narrowest version of the diagram.

        It keeps only the last gap, and omits the labels that the column beside the lanes repeats.
        """
        bare, cited = self.diagrams()[-1], self.scope.cited
        told = {at for step in cited.steps for at in step.events}
        ends = told.union(at for result in told for at, _ in self._counts.get(result, ()))
        arrows = [
            it
            for it in bare.arrows
            if not told or min(it.lanes) < 0 or (it.end or it.origin) in ends
        ]
        shown = (told or cited.events).union(*((it.origin, it.end or it.origin) for it in arrows))
        shown |= {
            at for it in (cited.answer.sentences if cited.answer else ()) for at in it.events[:1]
        }
        named = [] if told else [it.broadcast for it in (*arrows[:1], *arrows[-1:])]
        arrows = [it if it.broadcast in named else attrs.evolve(it, label="") for it in arrows]

        def outlined(mark: EventMark) -> EventMark:
            if mark.lane == NETWORK or mark.number in cited.blamed or not told:
                return mark
            numbers = (it._replace(text="", short="") for it in mark.notes if it.numbers)
            signs = tuple(sign for sign in mark.signs if sign.form != "term")
            return attrs.evolve(mark, signs=signs, notes=tuple(numbers))

        def is_kept(mark: EventMark) -> bool:
            if mark.covered:
                return mark is bare.marks[-1]
            return mark.number in shown or is_fault(self._branch[mark.number])

        marks = map(outlined, filter(is_kept, bare.marks))
        return attrs.evolve(bare, marks=tuple(marks), arrows=tuple(arrows))

    def _flights_and_events(self) -> tuple[dict[int, Flight], frozenset[int]]:
        """Return the messages to draw by their ids, and the numbers of the events to draw."""
        cited = self.scope.cited.events
        arrivals = {at for own in self._counts.values() for at, _ in own}
        received = (cited - self._mere_starts) | arrivals
        flights = {it.id: it for number in received for it in self._way_to(number)}
        flights |= {it.id: it for it in self._on_their_way() if self._is_shown(it)}
        origins = ((it.cause, self._decision(it)) for it in flights.values())
        return flights, cited.union(arrivals, *origins)

    def _begun_counts(self, events: frozenset[int]) -> Iterator[tuple[int, tuple[Spot, ...]]]:
        """Yield each uncited result whose requests are partly drawn, with its counted responses.

        Without these responses, the result would seem to lack a majority.
        """
        for before, number in pairwise(sorted(events)):
            if number not in self._counts and (counted := self._counted_by(number)):
                flights = (it for at, _ in counted for it in self._way_to(at))
                if min(map(self._decision, flights), default=number) <= before:
                    yield number, counted

    def _counted_by(self, number: int) -> tuple[Spot, ...]:
        mark = self._maker.mark(number)
        found = with_counted(self.scope, mark, max(0, number - _MOST_READ)).counted if mark else ()
        return tuple(arrival for arrival in found if arrival[0] >= 0)

    def _read_mere_starts(self) -> set[int]:
        """Return the results, such as a win, that are cited only as the start of a server's line.

        The responses that led to such a result do not matter for the answer.
        """
        cited = self.scope.cited
        sentences = cited.answer.sentences if cited.answer else ()
        starts = {at for line in cited.lines for at in line.events[:1] if at in cited}.difference(
            *(it.events for it in sentences), *(line.events[1:] for line in cited.lines)
        )
        return {at for at in starts if (mark := self._maker.mark(at)) and mark.is_result}

    def _read_counts(self) -> dict[int, tuple[Spot, ...]]:
        """Return the responses that each cited event has counted, even if they were too few."""
        scope = self.scope
        counts = {at: self._counted_by(at) for at in scope.cited.events - self._mere_starts}
        taken = {arrival for own in counts.values() for arrival in own}
        for line in (line for line in scope.cited.lines if line.fate is Fate.COUNTED):
            for number in scope.cited.events.intersection(line.events):
                flight, arrival = ended_flight(self._branch[number]), (number, line.server)
                if (
                    flight
                    and flight.source == line.server
                    and _agrees(flight)
                    and arrival not in taken
                ):
                    counts[number] = *counts.get(number, ()), arrival
        return counts

    def _decision(self, flight: Flight) -> int:
        decision = decision_of(self.scope.end, flight)
        return flight.cause if decision < 0 else decision

    def _is_shown(self, flight: Flight) -> bool:
        has_lanes = self._lanes >= {flight.source, flight.target}
        return has_lanes and shows_message(flight, self.scope.end.secrecy)

    def _way_to(self, number: int) -> Iterator[Flight]:
        """Yield the message that ends in an event, and the request that it answers."""
        if (flight := ended_flight(self._branch[number])) and self._is_shown(flight):
            yield flight
            if isinstance(flight.message, RESPONSES):
                yield from self._way_to(self._decision(flight))

    def _on_their_way(self) -> Iterator[Flight]:
        """Yield the messages in flight that the roll call mentions.

        Without a roll call, yield the messages of cited events that are still in flight at the end.
        """
        cited = self.scope.cited
        flying = self._branch.flights(self.scope.end.count).values()
        yield from (it for it in flying if it.cause in cited and not cited.lines)
        for line in (line for line in cited.lines if line.fate is Fate.ON_ITS_WAY):
            for number in cited.events.intersection(line.events):
                sent = (it for it in self._branch[number].flights if it.cause == number)
                yield from (it for it in sent if line.server in (it.source, it.target))

    def _arrows_of(self, flights: dict[int, Flight]) -> Iterator[MessageArrow]:
        messages, secrecy = self._messages, self.scope.end.secrecy
        for request in messages.openers:
            broadcast = self._decision(request)
            for flight in (
                it for it in (request, *messages.responses(request)) if it.id in flights
            ):
                yield (arrow := messages.arrow(flight, self._decision(flight), broadcast))
                if secrecy.shows_saving and self._is_being_saved(arrow):
                    yield from messages.unsent_responses(arrow)

    def _is_being_saved(self, request: MessageArrow) -> bool:
        lines = self.scope.cited.lines
        return any(it.fate is Fate.BEING_SAVED and request.end in it.events for it in lines)

    def _needed_faults(self, events: list[int]) -> Iterator[int]:
        """Yield the server stops and starts between ``events``, and repairs of blamed faults."""
        end, is_disturbed = self.scope.end, False
        for left, right in pairwise([*events, end.count]):
            between = range(left + 1, right)
            yield from (at for server in end.servers for at in status_change(end, server, between))
            is_disturbed |= left in self.scope.cited.blamed and self._branch[left].part == NETWORK
            for number in sorted(faults_in(end, between)) if is_disturbed else ():
                event = self._branch[number].event
                if (
                    is_disturbed
                    and isinstance(event, ActionPerformed)
                    and isinstance(event.act, Heal | Restore)
                ):
                    is_disturbed = isinstance(event.act, Restore)
                    yield number

    def _mark(self, number: int) -> EventMark | None:
        """Return the mark of an event, or None if its arrows already show what happened."""
        scope, record = self.scope, self._branch[number]
        arrows = [it for it in self.arrows if number in (it.origin, it.flight.cause, it.end)]
        request = ended_flight(record)
        mark = self._maker.mark(number, self._messages.answer(request) if request else None)
        if ended := next((it for it in arrows if it.end == number), None):
            if mark is None or ended.fate == "lost":
                mark = EventMark(number, ended.flight.target, signs=())
        elif mark is None and arrows:
            mark = EventMark(number, arrows[0].flight.source, signs=())
        mark = mark or plain_mark(scope, number)
        if any(min(it.lanes) < 0 for it in arrows):  # These arrows have the words.
            notes = (it for it in mark.notes if it.form not in ("request", "ticket"))
            signs = (sign._replace(reason="") for sign in mark.signs)
            mark = attrs.evolve(mark, signs=tuple(signs), notes=tuple(notes))
        mark = with_citation(attrs.evolve(mark, counted=self._counts.get(number, ())), scope)
        is_lost = ended is not None and ended.fate == "lost"
        if not (mark.signs or is_lost or mark.lane == NETWORK) and (mark.notes or mark.counted):
            return attrs.evolve(mark, signs=(LaneSign("symbol"),))
        return mark if mark.signs or mark.notes else None

    def _gaps(self, drawn: list[int]) -> Iterator[EventMark]:
        end = self.scope.end
        least_us = end.history.settings.election_timeout_us[0]

        def state(count: int) -> object:
            hosts = end.history.hosts_at(self._branch, count).items()
            lanes = [(lane_state(end, at, count), shown_log(it).last_index) for at, it in hosts]
            return lanes, end.history.network_at(self._branch, count).groups

        for left, right in pairwise([*drawn, end.count]):
            until_us = self._branch[right].time_us if right < end.count else end.time_us
            is_timed = not end.history.network_at(self._branch, right).is_whiteboard
            is_long = is_timed and until_us - self._branch[left].time_us >= least_us
            is_crossed = any(it.origin <= left < (it.end or 0) for it in self.arrows)
            if right - left > 1 and (
                is_long or not (is_crossed or state(left + 1) == state(right))
            ):
                gap = gap_mark(end, range(left + 1, right))
                # Without the plus, its duration would read as a time like those of the faults.
                yield attrs.evolve(gap, notes=(LaneNote("words", f"+{gap.words}"),))


def _agrees(flight: Flight) -> bool:
    return isinstance(flight.message, RESPONSES) and agreement_of(flight.message) is not False


def _without_repeated_labels(arrows: Iterator[MessageArrow]) -> Iterator[MessageArrow]:
    """Yield the arrows, but label a repeated broadcast, such as a heartbeat, only once."""
    named: dict[int, MessageArrow] = {}
    for arrow in arrows:
        first = named.get(source := arrow.flight.source)
        if arrow.is_response or min(arrow.lanes) < 0:
            yield arrow
        elif (
            first
            and first.broadcast < arrow.broadcast
            and (first.label, first.term) == (arrow.label, arrow.term)
        ):
            yield attrs.evolve(arrow, label="")
        else:
            named[source] = arrow
            yield arrow


def _without_log(start: EventMark) -> EventMark:
    signs = tuple(sign for sign in start.signs if not sign.indexes)
    return (
        start if signs == start.signs else attrs.evolve(start, signs=(LaneSign("gap", "…"), *signs))
    )
