"""Find *exchanges*: a request with its response. A diagram draws an exchange whole, or not at all."""

from collections.abc import Iterable, Iterator
from itertools import islice

from raftviz.core.changes.change import Change, ChangeKind
from raftviz.core.explain.wordings.message_words import decision_of, stage_words
from raftviz.core.session.retries import REQUESTS
from raftviz.core.sim.actions.types import Duplicate
from raftviz.core.sim.events import Acted, Delivered, Lost
from raftviz.core.sim.history import FLIGHTS_PER_EVENT, Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.raft.messages import (
    AppendEntriesResponse,
    InstallSnapshotResponse,
    Message,
    PreVoteResponse,
    RequestVoteResponse,
)
from raftviz.raft.reasons import COUNT_COPY, COUNT_VOTE, WIN_ELECTION
from raftviz.ui.stage.diagram.model import DiagramScope, Fate, MessageArrow

RESPONSES = AppendEntriesResponse, InstallSnapshotResponse, PreVoteResponse, RequestVoteResponse

DELAYED, DUPLICATE = "delayed", "duplicate"
NEVER_SENT, WAITS_FOR_DISK = "never sent", "waits for the disk"

_SEARCHED_EVENTS = 400
"""The other parts of an exchange or a majority are searched among this number of events."""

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
            if (
                flight.id not in self._exchanges
            ):  # A duplicate of a response is not found from its request.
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
            if result.kind is ChangeKind.WIN and record.has(COUNT_VOTE, WIN_ELECTION):
                found[flight.source] = self.at(number) + found.get(flight.source, ())
            elif result.kind is ChangeKind.COMMIT and (copy := record.find(COUNT_COPY)):
                index = copy.values.get("index")
                if isinstance(index, int) and index >= result.value:
                    found[flight.source] = self.at(number)
        if result.kind is ChangeKind.COMMIT and not found.keys() >= {*(result.counted or ())} - {
            me
        }:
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

    def _later(self, number: int) -> Iterator[tuple[int, Record]]:
        last = min(self._end.count, number + _SEARCHED_EVENTS)
        return ((at, self._branch[at]) for at in range(number, last))

    def _response(self, request: MessageArrow) -> Exchange:
        """Return the response to a request, or a stub if it has never left the disk."""
        asker, me = request.flight.source, request.flight.target
        if (
            request.end is None
            or request.fate != "arrived"
            or not isinstance(request.flight.message, REQUESTS)
        ):
            return ()
        record = self._branch[request.end]
        had = [*map(id, _waiting(record.before, asker))]
        message = next((new for new in _waiting(record.after, asker) if id(new) not in had), None)
        for number, later in self._later(request.end):
            for flight in later.flights if later.part == me else ():
                is_answer = (
                    flight.message is message if message else isinstance(flight.message, RESPONSES)
                )
                if is_answer and (flight.cause, flight.target) == (number, asker):
                    return (self._arrow(flight, request.origin),)
            if message is None:
                break
            is_gone = later.part == me and message not in _waiting(later.after, asker)
            if is_gone or number == self._end.count - 1:
                unsent = Flight(-1 - request.flight.id, me, asker, message, request.end, 0, 0)
                return (self.stub(unsent, NEVER_SENT if is_gone else WAITS_FOR_DISK),)
        return ()

    def stub(self, flight: Flight, note: str) -> MessageArrow:
        """Return the arrow of a response that was not sent."""
        words = stage_words(self._end, flight, has_terms=self._end.secrecy.shows_terms)
        return MessageArrow(flight, words, flight.cause, None, "unsent", flight.cause, note)

    def _arrow(self, flight: Flight, broadcast: int | None) -> MessageArrow:
        moment, origin = self._end, flight.cause
        decision = decision_of(moment, flight)
        if not self._scope.shows_disks and decision == self._branch.last_change(
            flight.source, origin
        ):
            latency_us = moment.network.quality.latency_us[0]
            is_short = flight.sent_us - self._branch[decision].time_us < latency_us
            origin = decision if is_short else origin
        endings = (
            at
            for at, record in self._later(flight.cause)
            if record.ended == flight.id and ended_flight(record)
        )
        end = self._endings.get(flight.id) or next(endings, None)
        fate: Fate = "flying"
        note = DELAYED if isinstance(moment.state.flights.get(flight.id), HeldFlight) else ""
        match None if end is None else self._branch[end].event:
            case Lost(why="untold"):
                end = None
            case Lost():
                fate = "lost"
            case Delivered(flight=arrived) if end is not None:
                fate, note = "arrived", DELAYED if is_delayed(arrived, end, moment) else ""
        created = self._branch[min(flight.id // FLIGHTS_PER_EVENT, moment.count - 1)].event
        if isinstance(created, Acted) and isinstance(created.act, Duplicate):
            note = DUPLICATE
        words = stage_words(moment, flight, has_terms=moment.secrecy.shows_terms)
        return MessageArrow(
            flight, words, origin, end, fate, origin if broadcast is None else broadcast, note
        )


def _waiting(host: object, target: int) -> list[Message]:
    """Return the responses to a server that wait for the disk of a host."""
    writes = host.disk.writes if isinstance(host, Host) else ()
    messages = (message for write in writes for to, message in write.messages if to == target)
    return [message for message in messages if isinstance(message, RESPONSES)]
