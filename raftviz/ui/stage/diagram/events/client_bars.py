"""The requests of clients as bars, each from the first attempt to the answer (§8).

A read is stale only if it begins after a write has ended, and a repeat belongs to a request that is still
open. Both are facts about the times of clients, which the lanes of servers cannot show.
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby
from typing import NamedTuple

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.sim.actions.clients import Wake
from raftviz.core.sim.clients.client import Client, Operation
from raftviz.core.sim.clients.confirmations import entries_with
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import NEVER
from raftviz.raft.log import Command
from raftviz.raft.messages import ClientRequest, ClientResponse
from raftviz.system.text_rules import elided
from raftviz.ui.stage.diagram.events.clients import LONGEST_TEXT, ClientNotes
from raftviz.ui.stage.diagram.events.messages import ended_flight
from raftviz.ui.stage.diagram.events.model import BarEvent, ClientBar, EventMark, LaneNote, Spot
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.events.visibility import shown_kinds

MOST_CLIENTS = 4
"""Further clients have no lane, so their tickets stay at the servers."""

AGAIN = "retry"


class _Request(NamedTuple):
    """The messages that a client has sent for a request, and the event that ends it, if any."""

    attempts: list[Flight]
    endings: list[int]


def client_bars(
    scope: DiagramScope, numbers: Sequence[int], marks: Mapping[Spot, EventMark], notes: ClientNotes
) -> list[ClientBar]:
    """Return the bars of the requests that are open in these events, if reads or repeats are the point."""
    end = scope.end
    if Kind.RESPONSE not in shown_kinds(end) or not end.secrecy.shows("other_servers"):
        return []
    if not numbers or not (main := [*main_clients(scope, numbers)]):
        return []
    requests = _requests(scope, numbers[0])
    harmed = (receipt.command.client for receipt in scope.harm.receipts)
    ranked = (*harmed, *reversed(main), *(command.client for command in reversed(requests)))
    clients = [*dict.fromkeys(ranked)][:MOST_CLIENTS]
    return [
        ClientBar(
            command.client,
            (*_attempts(scope, command, request, marks),),
            _answer(scope, request.endings[0], notes) if request.endings else None,
        )
        for command, request in requests.items()
        if command.client in clients
    ]


def main_clients(scope: DiagramScope, numbers: Sequence[int]) -> Iterator[int]:
    """Yield the clients whose read is open in these events, or whose repeat is the point of one.

    The regular requests of a workload count only in a run that harms a client.
    """
    end = scope.end
    is_read = end.history.settings.options.blank.is_read
    found = [
        it.client for it in _open_commands(end, min(numbers, default=end.count)) if is_read(it.text)
    ]
    for record in (end.branch[number] for number in numbers):
        operation = record.after.operation if isinstance(record.after, Client) else None
        flight = ended_flight(record)
        request = flight.message if flight and type(flight.message) is ClientRequest else operation
        if request and is_read(request.command.text):
            found.append(request.command.client)
        elif address := _repeating_client(record):
            found.append(address)
    for client in filter(None, map(end.state.own_clients.get, found)):
        if not client.every_us or scope.harm.receipts:
            yield client.id


def _repeating_client(record: Record) -> int:
    """Return the client that is told to ask again, loses its result, or reaches a log that has its request."""
    match record.event, record.after:
        case ActionPerformed(act=Wake() as wake), Client(operation=Operation()) if (
            not wake.only_waits
        ):
            return record.part
        case Lost(flight=Flight(message=ClientResponse(), target=client)), _:
            return client
        case Delivered(flight=Flight(message=ClientRequest(command=command))), _:
            is_known = isinstance(record.before, Host) and entries_with(command, record.before)
            return command.client if is_known else 0
    return 0


def _open_commands(end: Moment, count: int) -> list[Command]:
    """Return the requests that have no answer after ``count`` events."""
    clients = (end.history.part_at(end.branch, client, count) for client in end.state.own_clients)
    return [it.operation.command for it in clients if isinstance(it, Client) and it.operation]


def _requests(scope: DiagramScope, first: int) -> dict[Command, _Request]:
    """Return the requests that are open at the event ``first``, or in a later one."""
    end = scope.end
    requests = {command: _Request([], []) for command in _open_commands(end, first)}
    for number in sorted(_client_events(scope, first)):
        record = end.branch[number]
        if isinstance(record.before, Client) and isinstance(record.after, Client):
            old, new = record.before.operation, record.after.operation
            if old and old.command in requests and not (new and new.command == old.command):
                requests[old.command].endings.append(number)
        for flight in record.flights if isinstance(record.after, Client) else ():
            if isinstance(flight.message, ClientRequest) and flight.cause == number:
                request = requests.setdefault(flight.message.command, _Request([], []))
                request.attempts.append(flight)
    return requests


def _client_events(scope: DiagramScope, first: int) -> Iterator[int]:
    """Yield the events of all clients from ``first`` on, also those that a diagram does not read."""
    for client in scope.end.state.own_clients:
        number = scope.end.branch.last_change(client, scope.end.count)
        while number is not None and number >= first:
            yield number
            number = scope.end.branch.last_change(client, number)


def _attempts(
    scope: DiagramScope, command: Command, request: _Request, marks: Mapping[Spot, EventMark]
) -> Iterator[BarEvent]:
    """Yield the first attempt, and each later one that ends in a mark."""
    end = scope.end
    words = elided(command.text, LONGEST_TEXT)
    # Two runs can differ in how they treat equal commands, which only their numbers tell apart.
    is_numbered = end.secrecy.shows("sessions") or (scope.other.end and command.serial > 1)
    if is_numbered and not end.history.settings.options.blank.is_read(command.text):
        words = f"request {command.serial}: {words}"
    first = next(iter(request.attempts), None)
    sender = end.branch[first.cause].after if first else None
    if not (isinstance(sender, Client) and sender.operation and sender.operation.attempts == 1):
        first = None
        yield BarEvent(-1, LaneNote("request", words))
    # The network's duplicate of a request is no attempt of the client.
    for sent, copies in groupby(request.attempts, lambda flight: flight.cause):
        endings = sorted((end.branch.ending_of(it.id) or NEVER, it.target) for it in copies)
        spot = next((ending for ending in endings if ending in marks), None)
        is_first = first is not None and sent == first.cause
        if spot or is_first:
            yield BarEvent(sent, LaneNote("request", words if is_first else AGAIN), spot)


def _answer(scope: DiagramScope, number: int, notes: ClientNotes) -> BarEvent:
    flight = ended_flight(scope.end.branch[number])
    if not (flight and isinstance(flight.message, ClientResponse)):
        return BarEvent(number, LaneNote("request", "no response"))
    return BarEvent(number, notes.ticket(flight), (flight.cause, flight.source))
