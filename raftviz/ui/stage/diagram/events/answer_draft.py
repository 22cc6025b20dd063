"""The draft for an answer of *Why?*, whose events can be any distance apart.

The cited events, the ends of their messages and the faults are *anchors*. The events between two anchors keep
only their signs, or become a gap. Long gaps are never read. To fit a width, the diagram gives up detail
instead of beginning later, because its first event is the root of the answer.
"""

from collections.abc import Iterator
from functools import cache
from itertools import pairwise
from typing import Literal, NamedTuple

import attrs

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.explain.wordings.message_words import decision_of
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import NEVER
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.reasons import SEND_HEARTBEAT
from raftviz.ui.stage.diagram.events.broadcasts import votes_among_rivals
from raftviz.ui.stage.diagram.events.cited_marks import plain_mark, with_numbers
from raftviz.ui.stage.diagram.events.comparison import broadcast_of
from raftviz.ui.stage.diagram.events.draft import DiagramDraft, is_routine
from raftviz.ui.stage.diagram.events.faults import faults_in, is_fault
from raftviz.ui.stage.diagram.events.gaps import gap_mark
from raftviz.ui.stage.diagram.events.messages import RESPONSES, MessageIndex, ended_flight
from raftviz.ui.stage.diagram.events.model import (
    DOT,
    NETWORK,
    Diagram,
    EventMark,
    LaneSign,
    MessageArrow,
)
from raftviz.ui.stage.diagram.events.recent import RecentDraft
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
    messages: Literal["all", "received", "last"]
    """Whether cited events have all their messages or only the received ones, or only the last event has one."""
    starts_with_logs: bool = True


_DETAILS = (
    _Detail(18, 12, "all"),
    _Detail(8, 12, "all"),
    _Detail(4, 12, "all"),
    _Detail(4, 12, "received"),
    _Detail(4, 12, "received", starts_with_logs=False),
    _Detail(2, 12, "last", starts_with_logs=False),
    _Detail(2, 3, "received", starts_with_logs=False),
    _Detail(2, 0, "received", starts_with_logs=False),
    _Detail(1, 0, "last", starts_with_logs=False),
)


def draft_of(scope: DiagramScope) -> DiagramDraft:
    """Return the draft for any scope."""
    if scope.changes:
        return RecentDraft(scope)
    return AnswerDraft(scope) if scope.cited else DiagramDraft(scope)


class AnswerDraft(DiagramDraft):
    """The marks and arrows of a scope with cited events."""

    def _read(self) -> None:
        scope = self.scope
        self._cited = {number for events in scope.cited.events for number in events}
        self._last = max(self._cited, default=0)
        ways = [flight for number in self._cited for flight in self._way_to(number)]
        senders = self._cited.union(map(self._decision, ways))
        self.since = min(senders, default=scope.end.count)
        near = {at for first in senders for at in range(first, scope.end.count)[:_MOST_READ]}
        self._messages = MessageIndex(scope, self.since, sorted(near))
        self._mark_of = cache(self._read_mark)
        self.arrows = [*self._cited_arrows({flight.id for flight in ways})]
        borders = pairwise(sorted({self.since, *self._cited}))
        self._faults = [faults_in(scope.end, range(left + 1, right)) for left, right in borders]
        self.marks = self._marks_with(_DETAILS[0], self.arrows, self.since)

    def diagrams(self) -> Iterator[Diagram]:
        """Yield the diagram with less and less detail. Each has all cited events."""
        for detail in _DETAILS:
            ends = self._cited if detail.messages == "received" else {self._last}
            arrows = [it for it in self.arrows if detail.messages == "all" or it.end in ends]
            since = min(self._cited.union(it.origin for it in arrows), default=self.since)
            starts = starting_marks(self.scope, since, arrows, self._maker.clients)
            if not detail.starts_with_logs:
                starts = {lane: _without_log(mark) for lane, mark in starts.items()}
            marks = self._marks_with(detail, arrows, since)
            yield Diagram(self.scope, since, starts, (*marks,), (*arrows,))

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
        """Yield the ``received`` messages, the news that cited events send, and what cited results count."""
        messages = self._messages
        results = {at for at in self._cited if (mark := self._mark_of(at)) and mark.is_result}
        senders = {at for at in self._cited - results if not self._branch[at].has(SEND_HEARTBEAT)}
        counted_at = {broadcast_of(self.scope.end, at): at for at in sorted(results)}
        for request in messages.openers:
            broadcast = self._decision(request)
            for flight in (request, *messages.responses(request)):
                origin = broadcast if flight is request else self._decision(flight)
                message = flight.message
                end = messages.endings.get(flight.id, NEVER)
                is_heartbeat = isinstance(message, AppendEntriesRequest) and not message.entries
                is_news = origin in senders and end < self._last and not is_heartbeat
                if (
                    (flight.id in received or is_news or end < counted_at.get(broadcast, 0))
                    and self._lanes >= {flight.source, flight.target}
                    and shows_message(flight, self.scope.end.secrecy)
                ):
                    yield messages.arrow(flight, origin, broadcast)

    def _marks_with(
        self, detail: _Detail, arrows: list[MessageArrow], since: int
    ) -> list[EventMark]:
        anchors = self._cited.union(
            *(faults for faults in self._faults if len(faults) <= detail.most_faults),
            *((arrow.origin, arrow.end or arrow.origin) for arrow in arrows),
        )
        anchors = {number for number in anchors if number >= since}
        marks = {mark.spot: mark for mark in map(self._mark_of, anchors) if mark}
        for spot in marks.keys() & {arrow.goal for arrow in arrows if arrow.fate == "lost"}:
            marks[spot] = attrs.evolve(marks[spot], signs=())  # The arrow has the cross.
        for left, right in pairwise([*sorted(anchors), self.scope.end.count]):
            marks |= {it.spot: it for it in self._between(range(left + 1, right), detail)}
        marks |= {it.spot: it for it in votes_among_rivals(self.scope, marks, arrows)}
        return [marks[spot] for spot in sorted(marks) if self._lanes]

    def _between(self, events: range, detail: _Detail) -> list[EventMark]:
        if len(events) > _MOST_READ:
            return [gap_mark(self.scope.end, events)]
        marks = [mark for mark in map(self._mark_of, events) if mark and not _is_idle(mark)]
        return (
            marks if len(marks) <= detail.most_marks else [gap_mark(self.scope.end, events, marks)]
        )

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


def _is_idle(mark: EventMark) -> bool:
    """Return whether a server only turns away a leader or a client. Without its arrow, this “no” reads as a vote."""
    return mark.kind in (Kind.REJECTION, Kind.REDIRECT) and len(mark.signs) == 1


def _without_log(start: EventMark) -> EventMark:
    signs = tuple(sign for sign in start.signs if not sign.indexes)
    return (
        start if signs == start.signs else attrs.evolve(start, signs=(LaneSign("gap", "…"), *signs))
    )
