"""Find *exchanges*: a request with its response. A diagram draws an exchange whole, or not at all."""

from bisect import bisect_left
from collections.abc import Callable, Iterable, Iterator
from itertools import islice

from msgspec.structs import replace

from raftviz.core.changes.change import Change, ChangeKind
from raftviz.core.explain.wordings.message_words import decision_of
from raftviz.core.session.retries import REQUESTS
from raftviz.core.sim.actions.types import Duplicate
from raftviz.core.sim.events import Acted, Delivered, Lost
from raftviz.core.sim.history import FLIGHTS_PER_EVENT, Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    InstallSnapshotResponse,
    Message,
    PreVoteResponse,
    RequestVoteResponse,
)
from raftviz.raft.reasons import COUNT_COPY, COUNT_VOTE, WIN_ELECTION
from raftviz.raft.server import Leader
from raftviz.ui.stage.diagram.model import DiagramScope, Fate, MessageArrow

RESPONSES = AppendEntriesResponse, InstallSnapshotResponse, PreVoteResponse, RequestVoteResponse

DELAYED, DUPLICATE = "delayed", "duplicate"
NOT_SENT, NEVER_SENT, WAITS_FOR_DISK = "not sent", "never sent", "waits for the disk"

_SEARCHED_EVENTS = 400
"""A search for the end of a message or for a majority reads at most this number of successive events."""

Exchange = tuple[MessageArrow, ...]


def ended_flight(record: Record) -> Flight | None:
    """Return the message that was handled or lost in an event, if its sending is known."""
    match record.event:
        case Delivered(flight=flight, waits=False) | Lost(flight=flight) if flight.cause >= 0:
            return flight
    return None


def is_delayed(flight: Flight, number: int, moment: Moment) -> bool:
    """Return whether a message that ends in an event was overtaken by a move, or was unusually slow."""
    if flight.since_us < 0:  # No action has touched it.
        return False
    network = moment.history.network_at(moment.branch, number)
    took_us = moment.branch[number].time_us - flight.sent_us
    if network.is_whiteboard:
        return any(moment.branch.act_numbers(flight.cause + 1, number - 1))
    return took_us > 2 * network.quality.latency_us[1]


class ExchangeFinder:
    """Finds the exchanges of a scope. It knows where the messages of the given ``events`` end."""

    def __init__(self, scope: DiagramScope, events: Iterable[int]) -> None:
        self._scope, self._end, self._branch = scope, scope.end, scope.end.branch
        self._endings = {
            flight.id: at for at in events if (flight := ended_flight(self._branch[at]))
        }
        self._flying = scope.end.state.flights
        self._exchanges: dict[int, Exchange] = {}

    def at(self, number: int) -> Exchange:
        """Return the exchange of the message that ends in an event. It is empty for other events."""
        if (flight := ended_flight(self._branch[number])) is None:
            return ()
        self._endings[flight.id] = number
        return self.of(flight)

    def of(self, flight: Flight) -> Exchange:
        """Return the exchange to which a message belongs."""
        if flight.id not in self._exchanges:
            decision = (
                decision_of(self._end, flight) if isinstance(flight.message, RESPONSES) else -1
            )
            asked = self.at(decision) if decision >= 0 else ()
            # A duplicate of a response is not found from its request.
            if flight.id not in self._exchanges:
                arrow = self._arrow(flight, asked[0].origin if asked else None)
                exchange = (*asked[:1], arrow, *self._response(arrow))
                for part in exchange:
                    self._exchanges.setdefault(part.flight.id, exchange)
        return self._exchanges[flight.id]

    def majority(self, result: Change) -> Exchange:
        """Return the exchanges that a server has counted for a win or a commit, or nothing if one is unknown."""
        me, found = result.record.part, dict[int, Exchange]()
        for number in islice(self._own_events(result), _SEARCHED_EVENTS):
            record = self._branch[number]
            if not (flight := ended_flight(record)):
                continue
            if result.kind is ChangeKind.WIN and _counts_vote(record, flight.message, result.term):
                found[flight.source] = self.at(number) + found.get(flight.source, ())
            elif (
                result.kind is ChangeKind.COMMIT
                and _confirmed(record, flight.message, result.term) >= result.value
            ):
                found[flight.source] = self.at(number)
        if result.kind is ChangeKind.COMMIT and not {me, *found}.issuperset(result.counted or ()):
            return ()
        return tuple(arrow for exchange in found.values() for arrow in exchange)

    def _own_events(self, result: Change) -> Iterator[int]:
        """Yield the events of a server backwards, as long as it had the term and the entry of a result."""
        number: int | None = result.number
        while number is not None and isinstance(host := self._branch[number].after, Host):
            if host.server.current_term != result.term or host.server.log.last_index < result.value:
                return
            yield number
            number = self._branch.last_change(host.id, number)

    def _first_event(self, first: int, holds: Callable[[int], bool]) -> int:
        """Return the event after which a lasting condition on the count first ``holds``, or else the last count."""
        return first + bisect_left(range(first + 1, self._end.count + 1), 1, key=holds)

    def _ending(self, flight: Flight) -> int | None:
        """Return the event in which a message was handled or lost."""
        if flight.id in self._endings:
            return self._endings[flight.id]
        if flight.id in self._flying:
            return None

        def is_over(count: int) -> bool:
            host = self._end.history.part_at(self._branch, flight.target, count)
            backlog = host.backlog if isinstance(host, Host) else ()
            return flight.id not in (*self._branch.flights(count), *(it.id for it in backlog))

        def search(first: int) -> int | None:
            records = self._branch.records(first, min(self._end.count, first + _SEARCHED_EVENTS))
            return next(
                (
                    at
                    for at, record in enumerate(records, first)
                    if record.ended == flight.id and ended_flight(record)
                ),
                None,
            )

        return search(flight.cause) or search(self._first_event(flight.cause, is_over))

    def _response(self, request: MessageArrow) -> Exchange:
        """Return the response to a request, or a stub if it has never left the disk."""
        asker, me = request.flight.source, request.flight.target
        if (
            request.end is None
            or request.fate != "arrived"
            or not isinstance(request.flight.message, REQUESTS)
            or (self._scope.is_explanation and request.end == self._scope.focus)
        ):
            return ()
        record = self._branch[request.end]
        had = [*map(id, _waiting(record.before, asker))]
        message = next((new for new in _waiting(record.after, asker) if id(new) not in had), None)

        def has_left(count: int) -> bool:
            host = self._end.history.part_at(self._branch, me, count)
            return all(waiting is not message for waiting in _waiting(host, asker))

        number = self._first_event(request.end, has_left) if message else request.end
        still_waits = number == self._end.count
        for flight in () if still_waits else self._branch[number].flights:
            is_answer = (
                flight.message is message if message else isinstance(flight.message, RESPONSES)
            )
            if is_answer and (flight.cause, flight.target) == (number, asker):
                return (self._arrow(flight, request.origin),)
        if message is None:
            return ()
        unsent = Flight(-1 - request.flight.id, me, asker, message, request.end, 0, 0)
        if still_waits:
            return (self.stub(unsent, WAITS_FOR_DISK),)
        return (self.stub(unsent, NEVER_SENT, number),)

    def stub(self, flight: Flight, note: str, noted_at: int = -1) -> MessageArrow:
        """Return the arrow of a response that was not sent."""
        words, origin = self._scope.words_of(flight), flight.cause
        return MessageArrow(flight, words, origin, None, "unsent", origin, note, noted_at)

    def _arrow(self, flight: Flight, broadcast: int | None) -> MessageArrow:
        moment, origin = self._end, flight.cause
        decision = decision_of(moment, flight)
        if not self._scope.shows_disks and decision == self._branch.last_change(
            flight.source, origin
        ):
            latency_us = moment.network.quality.latency_us[0]
            is_short = flight.sent_us - self._branch[decision].time_us < latency_us
            origin = decision if is_short else origin
        end = self._ending(flight)
        fate: Fate = "flying"
        note = DELAYED if isinstance(self._flying.get(flight.id), HeldFlight) else ""
        match None if end is None else self._branch[end].event:
            case Lost(why="untold"):
                end = None
            case Lost():
                fate = "lost"
            case Delivered(flight=arrived) if end is not None:
                fate, note = "arrived", DELAYED if is_delayed(arrived, end, moment) else ""
        noted_at = self._delaying_event(flight, end) if note else -1
        created = min(flight.id // FLIGHTS_PER_EVENT, moment.count - 1)
        if isinstance(event := self._branch[created].event, Acted) and isinstance(
            event.act, Duplicate
        ):
            note, noted_at = DUPLICATE, created
        words = self._scope.words_of(flight)
        if moment.secrecy.shows("heartbeats") and _serves_read(flight, self._branch[flight.cause]):
            words = replace(words, is_routine=False)
        broadcast = origin if broadcast is None else broadcast
        return MessageArrow(flight, words, origin, end, fate, broadcast, note, noted_at)

    def _delaying_event(self, flight: Flight, end: int | None) -> int:
        """Return the event that has held a delayed message, or else its last event."""
        last = self._end.count - 1 if end is None else end
        records = self._branch.records(flight.cause, min(last, flight.cause + _SEARCHED_EVENTS))
        for number, record in enumerate(records, flight.cause):
            if any(it.id == flight.id and isinstance(it, HeldFlight) for it in record.flights):
                return number
        return last


def _serves_read(flight: Flight, sending: Record) -> bool:
    """Return whether a message asks a follower to confirm its leader, at which a read waits."""
    role = sending.after.server.role if isinstance(sending.after, Host) else None
    has_reads = isinstance(role, Leader) and bool(role.tasks.reads)
    return has_reads and isinstance(flight.message, AppendEntriesRequest)


def _counts_vote(record: Record, message: Message, term: int) -> bool:
    """Return whether a candidate has counted a vote. If a recording lacks the reasons, the message decides."""
    if record.because:
        return record.has(COUNT_VOTE, WIN_ELECTION)
    return (
        isinstance(message, RequestVoteResponse) and message.vote_granted and message.term == term
    )


def _confirmed(record: Record, message: Message, term: int) -> int:
    """Return the index that a leader has counted for a follower, or 0."""
    if not record.because and isinstance(message, AppendEntriesResponse):
        return message.match_index if message.success and message.term == term else 0
    index = copy.values.get("index") if (copy := record.find(COUNT_COPY)) else 0
    return index if isinstance(index, int) else 0


def _waiting(host: object, target: int) -> list[Message]:
    """Return the responses to a server that wait for the disk of a host."""
    writes = host.disk.writes if isinstance(host, Host) else ()
    messages = (message for write in writes for to, message in write.messages if to == target)
    return [message for message in messages if isinstance(message, RESPONSES)]
