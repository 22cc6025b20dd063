"""Find what two compared branches both have, even if it happens at slightly different times."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import TypeVar

import attrs

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.sim.history import Record
from raftviz.core.sim.units import NEVER
from raftviz.raft.messages import AppendEntriesResponse
from raftviz.ui.stage.diagram.events.messages import SENT_BEFORE, ended_flight
from raftviz.ui.stage.diagram.events.model import (
    NETWORK,
    Diagram,
    EventMark,
    LaneNote,
    LaneSign,
    MessageArrow,
    Spot,
)

_Thing = TypeVar("_Thing")

_SAME_COLUMN_US = 30_000
"""Equal events share a column only within this time, so that a longer delay stays visible."""


@attrs.frozen
class SharedParts:
    """The marks and the messages of a diagram that the compared branch has, too."""

    marks: frozenset[Spot]
    notes: frozenset[Spot]
    """The shared marks whose notes are equal, too. Two equal wins can name different voters."""
    flights: frozenset[int]


def is_fault(mark: EventMark) -> bool:
    """Return whether a mark stops a server or changes the network."""
    return mark.kind in (Kind.CRASH, Kind.PAUSE) or (mark.lane == NETWORK and not mark.covered)


def mark_content(mark: EventMark) -> object:
    """Return a key for comparing marks. It ignores the notes of a result."""
    return mark.lane, mark.kind, _timeless(mark.signs), mark.is_result or _timeless(mark.notes)


def _timeless(parts: Iterable[LaneSign | LaneNote]) -> object:
    return tuple(it._replace(harmed_at=0) if it.harmed_at < NEVER else it for it in parts)


class Twins:
    """The pairs of equal marks and of equal messages in two diagrams.

    The times of a pair differ by less than the shortest election timeout.
    """

    def __init__(self, diagrams: Sequence[Diagram]) -> None:
        self._diagrams = diagrams
        self._longest_us = diagrams[0].scope.end.history.settings.election_timeout_us[0]
        self._marks = [*self._pairs(self._described_marks)]
        self._arrows = [*self._pairs(_described_arrows)]

    def _pairs(
        self, described: Callable[[Diagram], Iterable[tuple[object, int, _Thing]]]
    ) -> Iterator[tuple[_Thing, _Thing]]:
        """Yield pairs of equal items from the two diagrams, the closest in time first."""
        above, below = (it.scope.end for it in self._diagrams)
        upper, lower = ([*described(it)] for it in self._diagrams)
        places = defaultdict[object, list[int]](list)
        for place, (content, _, _) in enumerate(lower):
            places[content].append(place)
        candidates = sorted(
            (abs(above.branch[number].time_us - below.branch[lower[other][1]].time_us), own, other)
            for own, (content, number, _) in enumerate(upper)
            for other in places[content]
        )
        taken = set[tuple[int, int]]()
        for delay_us, own, other in candidates:
            if delay_us < self._longest_us and taken.isdisjoint(pair := ((0, own), (1, other))):
                taken.update(pair)
                yield upper[own][2], lower[other][2]

    @staticmethod
    def _described_marks(diagram: Diagram) -> Iterator[tuple[object, int, EventMark]]:
        """Yield a key, the event number and the mark for each mark.

        With the clock, a fault's key includes its time, which can be the only difference between
        the runs. The key of a “yes” or a “no” includes the server that has asked.
        """
        end = diagram.scope.end
        askers = {it.goal: it.flight.source for it in diagram.arrows if not it.is_response}
        for mark in diagram.marks:
            is_timed = is_fault(mark) and not end.network.is_whiteboard
            time_us = end.branch[mark.number].time_us if is_timed else None
            is_answer = any(sign.form in ("yes", "no") for sign in mark.signs)
            asker = askers.get(mark.spot) if is_answer else None
            yield (mark_content(mark), time_us, asker), mark.number, mark

    def shared(self, side: int) -> SharedParts:
        """Return the parts of the diagram ``side`` that the other diagram has, too.

        A message is shared only if it has the same fate in both, and counts toward a result in both
        or in neither.
        """
        counted = [{at for mark in it.marks for at in mark.counted} for it in self._diagrams]
        flights = (
            pair[side].flight.id
            for pair in self._arrows
            if len({(_ending(it), it.arrival in counted[at]) for at, it in enumerate(pair)}) == 1
        )
        ticks = {*self._shared_ticks(side)}
        heartbeats = (it.flight.id for it in self._diagrams[side].arrows if it.goal in ticks)
        marks = frozenset(pair[side].spot for pair in self._marks)
        alike = (it for it in self._marks if _timeless(it[0].notes) == _timeless(it[1].notes))
        notes = frozenset(pair[side].spot for pair in alike)
        return SharedParts(marks | ticks, notes | ticks, frozenset((*flights, *heartbeats)))

    def _shared_ticks(self, side: int) -> Iterator[Spot]:
        """Yield the spots where a follower learns of a commit that it learns in both branches."""
        own, other = self._diagrams[side], self._diagrams[1 - side].scope.end
        for mark in (it for it in own.marks if it.kind is Kind.KNOWN_COMMIT):
            record = own.scope.end.branch[mark.number]
            first, stop = (other.branch.count_at(record.time_us - back) for back in (1, 0))
            numbers = range(first, min(stop, other.count))
            if any(_delivery(other.branch[at]) == _delivery(record) for at in numbers):
                yield mark.spot

    def upper_spots(self) -> dict[Spot, Spot]:
        """Map spots of the lower diagram to the spots of the upper one that share their column."""
        pairs: list[tuple[Spot | None, Spot | None]] = [
            *((upper.spot, lower.spot) for upper, lower in self._marks),
            *((upper.start, lower.start) for upper, lower in self._arrows),
            *((upper.goal, lower.goal) for upper, lower in self._arrows),
            *self._pairs(_described_spots),
        ]
        spots, taken = dict[Spot, Spot](), set[Spot]()
        above, below = (it.scope.end.branch for it in self._diagrams)
        for upper, lower in pairs:
            if not (upper and lower) or upper in taken or lower in spots:
                continue
            if abs(above[upper[0]].time_us - below[lower[0]].time_us) <= _SAME_COLUMN_US:
                spots[lower] = upper
                taken.add(upper)
        return spots


def _delivery(record: Record) -> object:
    flight = ended_flight(record)
    return record.part, kinds_of(record), flight and (flight.source, flight.message)


def _ending(arrow: MessageArrow) -> object:
    """Return a message's fate and note. Ignore a cut of its link that came too late to stop it."""
    return arrow.fate, "" if arrow.note == SENT_BEFORE else arrow.note


def _described_arrows(diagram: Diagram) -> Iterator[tuple[object, int, MessageArrow]]:
    for arrow in diagram.arrows:
        message = arrow.flight.message
        index = message.match_index if isinstance(message, AppendEntriesResponse) else 0
        yield (arrow.lanes, type(message), arrow.label, arrow.term, index), arrow.origin, arrow


def _described_spots(diagram: Diagram) -> Iterator[tuple[object, int, Spot]]:
    for number, lane in diagram.spots:
        yield (lane, diagram.scope.end.branch[number].time_us), number, (number, lane)
