"""Follow the messages between servers: where each begins and ends, and which request it answers."""

from collections import defaultdict
from collections.abc import Iterable, Iterator

from raftviz.core.explain.causes.fates import request_arrival, saved_responses, waiting_for_disk
from raftviz.core.explain.event_words.message_words import decision_of
from raftviz.core.sim.actions.messages import Release
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost
from raftviz.core.sim.history import FLIGHTS_PER_EVENT, Part, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.raft import messages as raft
from raftviz.raft.addresses import LOAD_CLIENTS
from raftviz.raft.server import Leader
from raftviz.ui.stage.diagram.events.model import Fate, MessageArrow
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.events.tiles import entry_label

RESPONSES = (
    raft.AppendEntriesResponse,
    raft.InstallSnapshotResponse,
    raft.PreVoteResponse,
    raft.RequestVoteResponse,
)

ELECTING = (
    raft.RequestVoteRequest,
    raft.RequestVoteResponse,
    raft.PreVoteRequest,
    raft.PreVoteResponse,
)

DELAYED, DUPLICATE, WAITED_FOR_DISK = "delayed", "duplicate", "waited for the disk"
SENT_BEFORE = "sent earlier"
NOT_SENT, NEVER_SENT, WAITS_FOR_DISK = "not sent", "never sent", "waiting for the disk"
COPY, STILL_LEADER, STORED, SAVING = "copy", "leader?", "stored", "still saving"


def ended_flight(record: Record) -> Flight | None:
    """Return the message that was handled or lost in an event, if its sending is known."""
    match record.event:
        case Delivered(flight=flight, waits=False) | Lost(flight=flight) if flight.cause >= 0:
            return flight
    return None


def serves_load(flight: Flight | None) -> bool:
    """Return whether a message is from or to a client of a load."""
    return flight is not None and min(flight.source, flight.target) in LOAD_CLIENTS


def serves_read(message: raft.Message, leader: Part | None, follower: int) -> bool:
    """Return whether a read waits at a leader for a heartbeat to this follower, or for its response."""
    role = leader.server.role if isinstance(leader, Host) else None
    if not (isinstance(role, Leader) and role.tasks.reads):
        return False
    confirmed, sent = role.tasks.confirmed.get(follower, 0), raft.round_of(message)
    return any(confirmed < read.round <= sent for read in role.tasks.reads)


class MessageIndex:
    """The messages between servers that were on their way at the event ``since``, or in later ``events``."""

    def __init__(self, scope: DiagramScope, since: int, events: Iterable[int]) -> None:
        self._scope, self._end, self._branch = scope, scope.end, scope.end.branch
        self.endings: dict[int, int] = {}
        """For the id of each message, the event in which it was handled or lost."""
        self._held_at: dict[int, int] = {}
        flights = {**self._branch.flights(since)}
        for number in events:
            record = self._branch[number]
            for flight in record.flights:
                flights[flight.id] = flight
                if isinstance(flight, HeldFlight):
                    self._held_at.setdefault(flight.id, number)
            if ended := ended_flight(record):
                flights[ended.id], self.endings[ended.id] = ended, number
        self.openers: list[Flight] = []
        """The requests, and the responses to requests that arrived before ``since``, in order."""
        self._responses = defaultdict[int, list[Flight]](list)
        self._originals: dict[object, int] = {}
        for _, flight in sorted(flights.items()):
            lane = min(flight.source, flight.target)
            if (lane > 0 or lane in scope.cited.clients) and flight.cause >= 0:
                self._add(flight, since)

    def _add(self, flight: Flight, since: int) -> None:
        self._originals.setdefault(_identity(flight), flight.id)
        arrival = (
            request_arrival(self._end, flight) if isinstance(flight.message, RESPONSES) else -1
        )
        is_answer = arrival >= since and ended_flight(self._branch[arrival])
        (self._responses[arrival] if is_answer else self.openers).append(flight)

    def responses(self, request: Flight) -> list[Flight]:
        """Return the response to a request, with its duplicates."""
        return self._responses.get(self.endings.get(request.id, -1), [])

    def answer(self, request: Flight) -> Flight | None:
        """Return the response to a request, even if it waited for a write and was never sent."""
        return next(iter(self.responses(request) or self._saved_first(request)), None)

    def _saved_first(self, request: Flight) -> Iterator[Flight]:
        """Yield a request's responses that waited for a write, as if they were sent at once."""
        if (end := self.endings.get(request.id)) is None:
            return
        for message in saved_responses(self._branch[end], request):
            if isinstance(message, RESPONSES):
                yield Flight(-1 - request.id, request.target, request.source, message, end, 0, 0)

    def note_of(self, flight: Flight) -> tuple[str, int]:
        """Return a note on a message, and the event from which the note holds, or ``("", -1)``.

        The note says that the message was duplicated, delayed, or sent before its link was cut.
        """
        end, last = self.endings.get(flight.id), self._end.count - 1
        if self._originals[_identity(flight)] != flight.id:
            return DUPLICATE, max(flight.cause, min(flight.id // FLIGHTS_PER_EVENT, last))
        is_late = isinstance(flight, HeldFlight) if end is None else self._is_delayed(flight, end)
        if not is_late and end is not None and self._passes_cut(flight, end):
            return SENT_BEFORE, end
        return (DELAYED, self._held_at.get(flight.id, end or last)) if is_late else ("", -1)

    def _passes_cut(self, flight: Flight, end: int) -> bool:
        """Return whether a message arrives although its link was cut while it was on its way."""
        old, new = (self._end.history.network_at(self._branch, at) for at in (flight.cause, end))
        link, arrives = (
            (flight.source, flight.target),
            isinstance(self._branch[end].event, Delivered),
        )
        return arrives and new.is_cut(*link) and not old.is_cut(*link)

    def _is_delayed(self, flight: Flight, end: int) -> bool:
        """Return whether a message was held back, overtaken by a move, or unusually slow."""
        if self._end.history.is_recording and flight.since_us < 0:
            return False  # The usual latency is unknown.
        network = self._end.history.network_at(self._branch, end)
        if network.is_whiteboard:
            last = self._branch[end - 1].event
            is_released = isinstance(last, ActionPerformed) and isinstance(last.act, Release)
            is_overtaken = any(self._branch.act_numbers(flight.cause + 1, end - 1))
            return flight.since_us >= 0 and (is_released or is_overtaken)
        slowest_us = network.quality_of(flight.source, flight.target).latency_us[1]
        return self._branch[end].time_us - flight.sent_us > 2 * slowest_us

    def arrow(self, flight: Flight, origin: int, broadcast: int) -> MessageArrow:
        """Return the arrow of a message."""
        end = self.endings.get(flight.id)
        fate: Fate = "flying"
        match None if end is None else self._branch[end].event:
            case Lost(why="untold"):
                end = None
            case Lost():
                fate = "lost"
            case Delivered():
                fate = "arrived"
        is_response, term = isinstance(flight.message, RESPONSES), self._term_of(flight)
        label = self._label(flight, term, end if fate == "arrived" else None)
        note, noted_at = self.note_of(flight)
        if note != DUPLICATE and origin >= flight.cause and self._outlives_role(flight):
            secrecy = self._end.secrecy
            tells_disk = secrecy.shows_saving and not secrecy.hides_explanations
            notes = dict.fromkeys((WAITED_FOR_DISK if tells_disk else DELAYED, note))
            note, noted_at = ", ".join(filter(None, notes)), max(noted_at, flight.cause)
        return MessageArrow(
            flight, origin, end, fate, broadcast, is_response, label, term, note, noted_at
        )

    def _outlives_role(self, flight: Flight) -> bool:
        """Return whether the sender's role or term changed while a message waited for a write."""
        decision = decision_of(self._end, flight)
        if decision in (-1, flight.cause) or flight.source < 0:
            return False
        old, new = (self._branch[number].after for number in (decision, flight.cause))
        assert isinstance(old, Host)
        assert isinstance(new, Host)
        is_same_term = old.server.current_term == new.server.current_term
        return not (is_same_term and type(old.server.role) is type(new.server.role))

    def _term_of(self, flight: Flight) -> int:
        is_known = self._end.secrecy.shows_terms and "term" not in flight.unknown
        is_known &= min(flight.source, flight.target) > 0
        return raft.term_of(flight.message) if is_known else 0

    def _label(self, flight: Flight, term: int, arrival: int | None) -> str:
        """Return what a message says. It names its term if it asks for votes, or if this term is over."""
        words, message = self._scope.words_of(flight), flight.message
        if words.is_refusal_by_term and term:
            return f"no, term {term}"
        label, sender = words.label, self._branch[flight.cause].after
        if words.entries and isinstance(sender, Host):
            label = f"{COPY} {entry_label(words.entries[-1], sender.server.log, self._end)}"
            label = COPY if words.entries[1:] else label
        elif words.names_stored_index:
            label = STORED
        elif words.is_routine and serves_read(message, sender, flight.target):
            label = STILL_LEADER
        is_rpc = flight.source > 0 and flight.target > 0 and not isinstance(message, RESPONSES)
        if is_rpc and self._end.secrecy.shows("rpc_names"):
            name = raft.message_name(message)
            label = f"{name}: {label}" if label == STILL_LEADER else name
        receiver = None if arrival is None else self._branch[arrival].before
        is_stale = isinstance(receiver, Host) and receiver.server.current_term > term
        names_term = term and (is_stale or isinstance(message, raft.RequestVoteRequest))
        return f"{label}{'' if label.endswith('?') else ','} term {term}" if names_term else label

    def unsent_responses(self, request: MessageArrow) -> Iterator[MessageArrow]:
        """Yield a stub for the response to a request if it has never left the receiver's disk."""
        if request.end is None or request.is_response or self.responses(request.flight):
            return
        (asker, me), record = request.lanes, self._branch[request.end]
        for flight in self._saved_first(request.flight):
            later = enumerate(self._branch.records(request.end, self._end.count), request.end)
            own = ((number, event.after) for number, event in later if event.part == me)
            saving = ((at, waiting_for_disk(host, asker, RESPONSES)) for at, host in own)
            gone = next((at for at, messages in saving if flight.message not in messages), -1)
            is_slow = self._end.time_us - record.time_us > self._end.network.quality.latency_us[0]
            if gone >= 0 or is_slow or self._scope.shows_disks:
                yield self.stub(flight, WAITS_FOR_DISK if gone < 0 else NEVER_SENT, gone)

    def stub(self, flight: Flight, note: str, noted_at: int = -1) -> MessageArrow:
        """Return the arrow of a response that was not sent."""
        term, origin = self._term_of(flight), flight.cause
        label = self._label(flight, term, None)
        if label == STORED and note != NOT_SENT:  # Such a response waits for its write.
            label = SAVING
        return MessageArrow(
            flight,
            origin,
            None,
            "unsent",
            origin,
            is_response=True,
            label=label,
            term=term,
            note=note,
            noted_at=noted_at,
        )


def _identity(flight: Flight) -> object:
    """Return a value that only a message and its duplicates share."""
    return flight.cause, flight.target, id(flight.message)
