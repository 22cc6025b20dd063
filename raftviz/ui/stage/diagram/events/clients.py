"""The notes about clients: their tickets, and the requests whose time or repetition matters."""

from bisect import bisect_left
from collections.abc import Iterator

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.explain.event_words.change_words import LABELS
from raftviz.core.explain.event_words.message_words import answered_command
from raftviz.core.explain.findings.copies import is_duplicated
from raftviz.core.explain.findings.receipts import receipt_words, receipts_at, tickets_for_one_seat
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.sim.actions.types import Request
from raftviz.core.sim.clients.client import FOLLOW_HINT, Client
from raftviz.core.sim.events import ActionPerformed, Lost
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import NEVER
from raftviz.raft.messages import ClientRequest, ClientResponse, NotLeader
from raftviz.raft.state_machine import passenger_of, session_limit
from raftviz.system.plurals import counted
from raftviz.system.text_rules import elided
from raftviz.ui.stage.diagram.events.messages import ended_flight
from raftviz.ui.stage.diagram.events.model import EventMark, LaneNote, LaneSign
from raftviz.ui.stage.diagram.events.scope import DiagramScope

LONGEST_TEXT, _MOST_TICKETS = 22, 2

RESENT = "(resent)"
DUPLICATED = "duplicated"

_SEARCHED_ENTRIES = 50
"""A request counts as repeated if a log has it among this number of last entries."""


class ClientNotes:
    """Makes the notes of a scope."""

    def __init__(self, scope: DiagramScope) -> None:
        self._scope, self._end = scope, scope.end
        twice = tickets_for_one_seat(receipts_at(scope.end)) if scope.harms else ()
        arrivals = (scope.end.branch[receipt.number] for receipt in (*scope.harm.receipts, *twice))
        self.torn = {flight.id: flight for flight in map(ended_flight, arrivals) if flight}
        """The responses that are a part of the harm, by their ids."""
        reason = LABELS[Kind.REDIRECT] if scope.end.secrecy.shows("roles") else ""
        self.redirection = LaneSign("no", "no", reason=reason)
        """The sign with which a server tells a client that it is not the leader."""

    def ticket(self, flight: Flight) -> LaneNote:
        """Return the note for a response to a client."""
        message, host = flight.message, self._end.branch[flight.cause].after
        assert isinstance(message, ClientResponse)
        command = answered_command(self._end, flight, message.serial)
        machine = host.server.replica.machine if isinstance(host, Host) else None
        is_known = command and "result" not in flight.unknown
        text = receipt_words(command, message.result, machine) if is_known else "response"
        if is_known and session_limit(command):
            text = f"{self._end.naming.name(flight.target)} has a session"
        lost = {(lost.client, lost.serial) for lost in self._scope.harm.lost}
        is_torn = flight.id in self.torn or (flight.target, message.serial) in lost
        harms = self._scope.harms
        if self._scope.has_only_stale_reads:
            is_torn = self._is_stale(flight, command)
        harmed_at = harms[-1].event if is_torn and harms else NEVER
        resent = f" {RESENT}" if self._is_resent(flight, message.serial) else ""
        text = elided(text, LONGEST_TEXT) + resent
        return LaneNote("ticket", text, harmed_at=harmed_at)

    def _is_stale(self, response: Flight, command: str) -> bool:
        """Return whether a response is a stale read. The write that it has missed is correct."""
        numbers = response.cause, self._end.branch.ending_of(response.id)
        is_read = self._end.history.settings.options.blank.is_read(command)
        return is_read and any(harm.event in numbers for harm in self._scope.harms)

    def _is_resent(self, response: Flight, serial: int) -> bool:
        """Return whether a server has sent the same result for the same request before."""
        end = self._end

        def serial_at(count: int) -> int:
            client = end.history.part_at(end.branch, response.target, count)
            return client.serial if isinstance(client, Client) else 0

        asked = bisect_left(range(response.cause), serial, key=serial_at)
        return "result" not in response.unknown and any(
            flight.target == response.target and flight.message == response.message
            for record in end.branch.records(asked, response.cause)
            for flight in record.flights
        )

    def tickets(self, number: int) -> list[LaneNote]:
        """Return the results that an event has sent. Many results share a note, unless they are torn."""
        sent = {
            (flight.target, flight.message): flight
            for flight in reversed(self._end.branch[number].flights)
            if flight.cause == number and isinstance(flight.message, ClientResponse)
        }
        if not sent:
            return []
        notes = [*map(self.ticket, reversed(sent.values()))]
        torn = [note for note in notes if note.harmed_at < NEVER][:_MOST_TICKETS]
        if len(notes) <= _MOST_TICKETS:
            return notes
        commands = (
            answered_command(self._end, flight, result.serial)
            for (_, result), flight in sent.items()
        )
        noun = "ticket" if all(map(passenger_of, commands)) else "result"
        return [*torn, LaneNote("ticket", counted(len(notes) - len(torn), noun))]

    def requests(self, number: int, *, has_tile: bool) -> Iterator[LaneNote]:
        """Yield the request that has arrived in an event, unless its tile says all, and its redirect."""
        end, flight = self._end, ended_flight(self._end.branch[number])
        if not (flight and isinstance(flight.message, ClientRequest)) or end.secrecy.hides_clients:
            return
        command, hosts = flight.message.command, moment_after(end, number).state.hosts.values()
        serials = {
            entry.command.serial
            for host in hosts
            for entry in host.server.log.slice(
                max(1, host.server.log.last_index - _SEARCHED_ENTRIES), host.server.log.last_index
            )
            if entry.command
            and (entry.command.client, entry.command.text) == (command.client, command.text)
        }
        again = " again" if command.serial in serials else ""
        is_redirected = self._scope.names_actions and end.branch[flight.cause].has(FOLLOW_HINT)
        text = "" if has_tile and not is_redirected else self._scope.words_of(flight).label
        if session_limit(command.text):
            text = f"{end.naming.name(command.client)} asks for a session"
        # Two runs can differ in how they treat equal commands, which only their numbers tell apart.
        # Servers without sessions ignore the number, and an author's idea may count in another way.
        bugs = moment_after(end, number).network.variants_of(flight.target)
        is_compared = serials and self._scope.other.end and "no_sessions" not in bugs
        if is_duplicated(end.branch, number):
            text = DUPLICATED
        elif end.secrecy.shows("sessions") or is_compared:
            text = ": ".join(filter(None, (f"request {command.serial}{again}", text)))
        elif again:
            text = f"{text or 'asks'}{again}"
        if text:
            yield LaneNote("request", text)
        for sent in end.branch[number].flights if self._scope.names_actions else ():
            leader = sent.message.leader_id if isinstance(sent.message, NotLeader) else 0
            if leader and self.redirection.reason and "leader_id" not in sent.unknown:
                yield LaneNote("words", f"redirects to {end.naming.name(leader)}")

    def refusal(self, number: int) -> EventMark | None:
        """Return the “no” to a request that the whiteboard does not send, because its receiver does not lead."""
        end, event = self._end, self._end.branch[number].event
        act = event.act if isinstance(event, ActionPerformed) else None
        if (
            not (isinstance(act, Request) and isinstance(act.target, int))
            or end.secrecy.hides_clients
        ):
            return None
        before = moment_after(end, number)
        host = before.state.hosts.get(act.target)
        if (
            not (before.network.is_whiteboard and host and host.is_up)
            or host.server.leader_id == host.id
        ):
            return None
        note = LaneNote("request", elided(act.command, LONGEST_TEXT))
        return EventMark(number, host.id, Kind.REDIRECT, (self.redirection,), (note,))

    def loss(self, number: int) -> EventMark | None:
        """Return the cross of a client's request or result that the network has lost in an event."""
        event = self._end.branch[number].event
        if not isinstance(event, Lost) or event.why == "untold":
            return None
        flight = event.flight
        if isinstance(flight.message, ClientResponse):
            command = answered_command(self._end, flight, flight.message.serial)
            words = "ticket lost" if passenger_of(command) else "result lost"
        elif isinstance(flight.message, NotLeader) and self._scope.names_actions:
            words = "redirect lost"
        elif isinstance(flight.message, ClientRequest) and self._is_drawn_attempt(flight):
            words = f"“{self._scope.words_of(flight).label}” never arrives"
        else:
            return None
        cross, lane = LaneSign("symbol", kind=Kind.LOST_MESSAGE), max(flight.source, flight.target)
        return EventMark(number, lane, Kind.LOST_MESSAGE, (cross,), (LaneNote("words", words),))

    def wait(self, number: int) -> EventMark | None:
        """Return the mark of an awaited result, or of a request that is on its way at the end."""
        scope, record = self._scope, self._end.branch[number]
        if number == scope.story.awaited and (result := ended_flight(record)):
            note = LaneNote("words", "result arrives")
            return EventMark(number, result.source, Kind.DETAIL, notes=(note,))
        ends_story = scope.other.end and number == scope.end.count - 1
        for flight in record.flights:
            is_open = (
                isinstance(flight.message, ClientRequest) and flight.id in scope.end.state.flights
            )
            if not (ends_story or (is_open and scope.names_actions and flight.cause == number)):
                continue
            note = LaneNote("request", f"{scope.words_of(flight).label}, on its way")
            return EventMark(number, flight.target, Kind.REQUEST, (), (note,))
        return None

    def _is_drawn_attempt(self, request: Flight) -> bool:
        """Return whether a lost request gets a cross. Beside sentences, only the first attempt does."""
        return request.cause >= 0 and (
            self._scope.names_actions or Kind.RETRY not in kinds_of(self._end.branch[request.cause])
        )
