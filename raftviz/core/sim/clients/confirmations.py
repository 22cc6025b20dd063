"""Find the entries whose results clients have received, and whether these entries are lost."""

from collections.abc import Iterator

from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Branch, Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.repeats import skipped_between
from raftviz.raft.addresses import Address
from raftviz.raft.log import Command, Entry
from raftviz.raft.messages import ClientResponse
from raftviz.raft.state_machine import INVALID_COMMAND, SESSION_EXPIRED, passenger_of

REFUSALS = (SESSION_EXPIRED, INVALID_COMMAND)

_MOST_EVENTS = 200
"""Only this number of the last events of each client is searched for receipts."""

_MOST_ENTRIES = 500
"""The entry of a receipt is searched among this number of the last entries."""


def is_ticket(command: str, result: str) -> bool:
    """Return whether a response gives a passenger a seat."""
    return bool(passenger_of(command) and result) and result not in REFUSALS


def confirmations_at(moment: Moment) -> Iterator[tuple[Entry, str]]:
    """Yield the latest entries whose results the clients have received, with these results."""
    for client in moment.state.clients:
        for number in client_events(moment, client):
            response = response_in(moment.branch[number])
            if response and (entry := confirmed_entry(moment.branch, number)):
                yield entry, response[1]


def confirmed_entry(branch: Branch, number: int) -> Entry | None:
    """If a client gets the result of an entry in this event, return the entry."""
    record = branch[number]
    if (response := response_in(record)) is None or not isinstance(record.event, Delivered):
        return None
    cause = record.event.flight.cause
    if cause < 0 or not isinstance(host := branch[cause].after, Host):
        return None
    return _entry_of(response[0], branch[cause].before, host)


def client_events(moment: Moment, client: Address) -> Iterator[int]:
    """Yield the numbers of the last events of a client, newest first."""
    count = moment.count
    for _ in range(_MOST_EVENTS):
        if (number := moment.branch.last_change(client, count)) is None:
            return
        yield number
        count = number


def response_in(record: Record) -> tuple[Command, str] | None:
    """If a client gets a result in this event, return its command and the result."""
    before, after, event = record.before, record.after, record.event
    if not (
        isinstance(before, Client) and isinstance(after, Client) and isinstance(event, Delivered)
    ):
        return None
    message = event.flight.message
    if before.operation is None or after.operation or not isinstance(message, ClientResponse):
        return None
    return before.operation.command, "?" if "result" in event.flight.unknown else message.result


def entries_with(command: Command, host: Host) -> list[Entry]:
    """Return the recent entries of a server that contain a request, oldest first."""
    log = host.server.log
    entries = log.slice_with_compacted(max(1, log.last_index - _MOST_ENTRIES), log.last_index)
    return [entry for entry in entries if entry.command == command]


def _entry_of(command: Command, before: object, responder: Host) -> Entry | None:
    """Return the entry that gave a response its result. A skipped repeat has the result of the first entry."""
    entries = entries_with(command, responder)
    if entries[1:] and isinstance(before, Host):
        old, new = before.server, responder.server
        skipped = skipped_between(old, new)
        for entry in entries:
            if old.last_applied < entry.index <= new.last_applied and entry.index not in skipped:
                return entry
    return entries[0] if entries else None


def is_entry_lost(moment: Moment, entry: Entry) -> bool:
    """Return whether no server has an entry, or one has applied another. A deleted copy is no loss."""
    servers = [host.server for host in moment.state.hosts.values()]
    lacking = [
        server
        for server in servers
        if entry.index > server.log.snapshot_index and server.log.term_at(entry.index) != entry.term
    ]
    return len(lacking) == len(servers) or any(
        min(server.last_applied, server.log.last_index) >= entry.index for server in lacking
    )
