"""The draft for an answer of *Why?*, whose events can be any distance apart.

The cited events, the ends of their messages and the faults are *anchors*. The events between two anchors keep
only their signs, or become a gap. Long gaps are never read. To fit a width, the diagram gives up detail
instead of beginning later, because its first event is the root of the answer.
"""

from collections.abc import Iterator
from functools import cache
from itertools import islice, pairwise
from typing import NamedTuple

import attrs

from raftviz.core.explain.wordings.message_words import decision_of
from raftviz.core.sim.links.network import Flight
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.ui.stage.diagram.events.broadcasts import votes_among_rivals
from raftviz.ui.stage.diagram.events.cited_marks import plain_mark, with_numbers
from raftviz.ui.stage.diagram.events.draft import DiagramDraft, is_routine
from raftviz.ui.stage.diagram.events.faults import fault_words, faults_in, is_fault
from raftviz.ui.stage.diagram.events.gaps import gap_mark
from raftviz.ui.stage.diagram.events.messages import RESPONSES, MessageIndex, ended_flight
from raftviz.ui.stage.diagram.events.model import DOT, NETWORK, Diagram, EventMark, MessageArrow
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.events.starts import starting_marks
from raftviz.ui.stage.diagram.events.visibility import shows_message

_MOST_READ = 120
"""More events between two anchors are always a gap. A message is followed for this number of events."""


class _Detail(NamedTuple):
    most_marks: int
    """More marks between two anchors become a gap."""
    most_faults: int
    """More faults between two cited events become a part of a gap."""
    has_sent_messages: bool = False


_DETAILS = (
    _Detail(18, 12, has_sent_messages=True),
    _Detail(8, 12, has_sent_messages=True),
    _Detail(8, 12),
    _Detail(2, 12),
    _Detail(2, 3),
    _Detail(2, 0),
)


def draft_of(scope: DiagramScope) -> DiagramDraft:
    """Return the draft for any scope."""
    return AnswerDraft(scope) if scope.cited else DiagramDraft(scope)


class AnswerDraft(DiagramDraft):
    """The marks and arrows of a scope with cited events."""

    def _read(self) -> None:
        scope = self.scope
        self._cited = {number for events in scope.cited for number in events}
        received = {flight.id for number in self._cited for flight in self._way_to(number)}
        origins = {self._decision(it) for number in self._cited for it in self._way_to(number)}
        self.since = min(self._cited | origins, default=scope.end.count)
        near = {at for first in self._cited for at in range(first, scope.end.count)[:_MOST_READ]}
        self._messages = MessageIndex(scope, self.since, sorted(near | origins))
        self._mark_of = cache(self._read_mark)
        self.arrows = [*self._cited_arrows(received)]
        self._received = [arrow for arrow in self.arrows if arrow.flight.id in received]
        borders = pairwise([*sorted({self.since, *self._cited}), scope.end.count])
        self._faults = [faults_in(scope.end, range(left + 1, right)) for left, right in borders]
        self._starts = starting_marks(scope, self.since, self.arrows, self._maker.clients)
        self.marks = self._marks_with(_DETAILS[0], self.arrows)

    def diagrams(self) -> Iterator[Diagram]:
        """Yield the diagram with less and less detail. Each has all cited events."""
        for detail in _DETAILS:
            arrows = self.arrows if detail.has_sent_messages else self._received
            marks = self._marks_with(detail, arrows)
            yield Diagram(self.scope, self.since, self._starts, (*marks,), (*arrows,))

    def _decision(self, flight: Flight) -> int:
        decision = decision_of(self.scope.end, flight)
        return flight.cause if decision < 0 else decision

    def _way_to(self, number: int) -> Iterator[Flight]:
        """Yield the message between servers that ends in an event, and the request that it answers."""
        flight = ended_flight(self._branch[number])
        if flight and min(flight.source, flight.target) > 0:
            yield flight
            if isinstance(flight.message, RESPONSES):
                yield from self._way_to(self._decision(flight))

    def _cited_arrows(self, received: set[int]) -> Iterator[MessageArrow]:
        """Yield the ``received`` messages, and the news that cited events have sent before the last one."""
        messages, last = self._messages, max(self._cited, default=0)
        for request in messages.openers:
            for flight in (request, *messages.responses(request)):
                origin, message = self._decision(flight), flight.message
                is_heartbeat = isinstance(message, AppendEntriesRequest) and not message.entries
                is_sent = origin in self._cited and messages.endings.get(flight.id, last) < last
                if (
                    (flight.id in received or (is_sent and not is_heartbeat))
                    and self._lanes >= {flight.source, flight.target}
                    and shows_message(flight, self.scope.end.secrecy)
                ):
                    yield messages.arrow(flight, origin, self._decision(request))

    def _marks_with(self, detail: _Detail, arrows: list[MessageArrow]) -> list[EventMark]:
        anchors = self._cited.union(
            *(faults for faults in self._faults if len(faults) <= detail.most_faults),
            *((arrow.origin, arrow.end or arrow.origin) for arrow in arrows),
        )
        marks = {mark.spot: mark for mark in map(self._mark_of, anchors) if mark}
        for left, right in pairwise([self.since - 1, *sorted(anchors), self.scope.end.count]):
            marks |= {it.spot: it for it in self._between(range(left + 1, right), detail)}
        marks |= {it.spot: it for it in votes_among_rivals(self.scope, marks, arrows)}
        return [marks[spot] for spot in sorted(marks) if self._lanes]

    def _between(self, events: range, detail: _Detail) -> list[EventMark]:
        if len(events) <= _MOST_READ:
            marks = [*islice(filter(None, map(self._mark_of, events)), detail.most_marks + 1)]
            if len(marks) <= detail.most_marks:
                return marks
        return [gap_mark(self.scope.end, events, fault_words(self.scope.end, events))]

    def _read_mark(self, number: int) -> EventMark | None:
        """Return the mark of an event. Only cited events and faults have words."""
        scope, record, is_cited = self.scope, self._branch[number], number in self._cited
        if not is_cited and is_routine(record):
            return None
        request = ended_flight(record)
        responses = self._messages.responses(request) if request and is_cited else ()
        mark = self._maker.mark(number, next(iter(responses), None))
        if is_cited:
            mark = with_numbers(mark or plain_mark(scope, number), scope)
        elif is_fault(record):
            mark = mark or plain_mark(scope, number)
        elif mark and mark.signs != (DOT,):
            mark = attrs.evolve(mark, notes=(), is_quiet=True)
        else:
            return None
        return mark if mark.lane in (NETWORK, *self._lanes) else None
