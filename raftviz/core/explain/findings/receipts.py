"""The receipts of the clients: what the cluster has promised them, and whether this still holds."""

from collections.abc import Collection, Iterable, Iterator
from heapq import merge
from itertools import islice

import attrs

from raftviz.core.sim.clients.client import Client, is_new_attempt
from raftviz.core.sim.clients.confirmations import (
    REFUSALS,
    client_events,
    confirmed_entry,
    is_entry_lost,
    is_ticket,
    response_in,
    response_to,
    servers_without,
)
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Branch, Moment
from raftviz.core.sim.host import Host
from raftviz.raft.addresses import Address
from raftviz.raft.log import Command, Entry
from raftviz.raft.messages import NotLeader
from raftviz.raft.server import Leader
from raftviz.raft.state_machine import SESSION_EXPIRED, Machine, SeatsMachine, passenger_of
from raftviz.system.plurals import counted
from raftviz.system.text_rules import for_display


@attrs.frozen
class Receipt:
    """The response that a client got in the event ``number``. A fast read has no ``entry``.

    The receipt ``is_broken`` if its entry is gone, or if a server has applied another one in its place.
    Whether a ticket is torn also depends on the violations, so pass tickets through ``with_torn_tickets``.
    """

    number: int
    command: Command
    result: str
    entry: Entry | None
    is_broken: bool
    machine: Machine | None = attrs.field(default=None, eq=False)

    @property
    def text(self) -> str:
        """The receipt in a few words."""
        return receipt_words(self.command.text, self.result, self.machine)

    @property
    def passenger(self) -> str:
        """If the receipt is the ticket for a seat, the name of its passenger. Otherwise an empty text."""
        return ticket_holder(self.command.text, self.result)

    @property
    def is_error(self) -> bool:
        """Whether the response says that the servers did not execute the request."""
        return self.result in REFUSALS

    @property
    def labels(self) -> tuple[str, ...]:
        """The texts for the receipt above the logs, the longest first."""
        is_count = isinstance(self.machine, SeatsMachine) and self.result.isdigit()
        if is_count and not self.is_broken:  # An old count must not look like a current value.
            return f"read: {self.result} sold", f"read: {self.result}"
        if self.is_error:
            return self.text, self.result, "error"
        if not self.passenger:
            return self.text, result_words(self.command.text, self.result)
        return (self.passenger,)

    @property
    def broken(self) -> "Receipt":
        """This receipt as a broken one."""
        return attrs.evolve(self, is_broken=True)


def with_torn_tickets(
    receipts: Iterable[Receipt], lost: Collection[Command]
) -> tuple[Receipt, ...]:
    """Return the receipts, with exactly those tickets torn whose bookings ``lost_bookings`` has returned."""
    return tuple(
        attrs.evolve(receipt, is_broken=receipt.command in lost) if receipt.passenger else receipt
        for receipt in receipts
    )


def ticket_holder(command: str, result: str) -> str:
    """If a response is the ticket for a seat, return the name of its passenger. Otherwise return ""."""
    return for_display(passenger_of(command)) if is_ticket(command, result) else ""


def result_words(command: str, result: str) -> str:
    """Return the result of a command, or words for an empty result."""
    return result or ("no seat" if passenger_of(command) else "empty")


def is_read_result(command: str, result: str) -> bool:
    """Return whether a response is the result of a read."""
    return command.partition(" ")[0] == "get" and result != SESSION_EXPIRED


def is_seat_count(command: str, result: str, machine: Machine | None) -> bool:
    """Return whether a response is the number of sold seats."""
    return (
        is_read_result(command, result) and isinstance(machine, SeatsMachine) and result.isdigit()
    )


def receipt_words(command: str, result: str, machine: Machine | None = None) -> str:
    """Return a response in a few words, such as “ok: x=1” or “read x: 1”."""
    result = result_words(command, result)
    if result == SESSION_EXPIRED:
        return result
    if is_seat_count(command, result, machine):
        return f"{counted(int(result), 'seat')} sold"
    if is_read_result(command, result):
        _, space, key = command.partition(" ")
        return for_display(f"read{space}{key}: {result}")
    if passenger := passenger_of(command):
        return for_display(f"{passenger}: {result}")
    return for_display(f"ok: {command}" if result == "ok" else f"{command} → {result}")


def last_response(moment: Moment, client: Address) -> tuple[str, str] | None:
    """Return the command and the result of a client's latest receipt. This reads no log, so it is fast."""
    for number in client_events(moment, client):
        if response := response_in(moment.branch[number]):
            return response[0].text, response[1]
    return None


def last_served(moment: Moment, clients: Iterable[Address]) -> Address:
    """Return the client that has got the latest receipt, or 0."""
    latest, served = -1, 0
    for client in clients:
        for number in client_events(moment, client):
            if number < latest:
                break
            if response_in(moment.branch[number]):
                latest, served = number, client
                break
    return served


def torn_ticket(moment: Moment, client: Address, lost: Collection[Command]) -> Receipt | None:
    """Return a client's latest receipt if it is for one of the ``lost`` bookings."""
    latest = next(_receipts_of(moment, client), None)
    return latest if latest and latest.command in lost else None


def ticket_flaw(moment: Moment, ticket: Receipt) -> str:
    """Return what has happened to the seat of a torn ticket, or "" if the tickets and logs do not tell."""
    if not (ticket.passenger and ticket.entry):
        return ""
    if tickets_for_one_seat(
        it for it in (ticket, *receipts_at(moment)) if it.result == ticket.result
    ):
        return "sold twice"
    if not is_entry_lost(moment, ticket.entry):
        return ""
    return "disputed" if _is_upheld(moment, ticket.entry) else "lost"


def _is_upheld(moment: Moment, entry: Entry) -> bool:
    """Return whether a majority stores an entry, or a leader of the latest term has committed it."""
    servers = [host.server for host in moment.state.hosts.values()]
    term = max(server.current_term for server in servers)
    return 2 * len(servers_without(moment, entry)) < len(servers) or any(
        isinstance(server.role, Leader)
        and server.current_term == term
        and server.commit_index >= entry.index
        and server.log.term_at(entry.index) == entry.term
        for server in servers
    )


def receipt_in(branch: Branch, number: int) -> Receipt | None:
    """Return the receipt that a client got in an event, or None."""
    record = branch[number]
    if (response := response_in(record)) is None or not isinstance(record.event, Delivered):
        return None
    (command, result), cause = response, record.event.flight.cause
    if cause < 0 or not isinstance(host := branch[cause].after, Host):
        return Receipt(number, command, result, None, is_broken=False)
    entry, machine = confirmed_entry(branch, number), host.server.replica.machine
    return Receipt(number, command, result, entry, is_broken=False, machine=machine)


def receipt_for(moment: Moment, command: Command) -> Receipt | None:
    """Return the receipt that confirms a command, however old it is, or None."""
    response = response_to(moment, command)
    if response is None or response[1] == SESSION_EXPIRED:
        return None
    return receipt_in(moment.branch, response[0])


def receipts_at(moment: Moment) -> list[Receipt]:
    """Return the latest receipts of all clients, oldest first."""
    found = (receipt for client in moment.state.clients for receipt in _receipts_of(moment, client))
    return sorted(found, key=lambda receipt: receipt.number)


def newest_receipts(moment: Moment, count: int) -> list[Receipt]:
    """Return the last few receipts of the newest clients, oldest first. It reads no log, so none is broken."""
    clients = [*moment.state.own_clients][-2 * count :]
    numbers = merge(*[client_events(moment, client) for client in clients], reverse=True)
    found = filter(None, (receipt_in(moment.branch, number) for number in numbers))
    return [*islice(found, count)][::-1]


def rival_receipts(moment: Moment) -> tuple[Receipt, ...]:
    """Return two receipts for different entries at one index as broken ones, if there are any."""
    first_at: dict[int, Receipt] = {}
    for receipt in receipts_at(moment):
        if receipt.entry:
            first = first_at.setdefault(receipt.entry.index, receipt)
            if first.entry != receipt.entry:
                return first.broken, receipt.broken
    return ()


def tickets_for_one_seat(receipts: Iterable[Receipt]) -> tuple[Receipt, ...]:
    """Return the first two tickets that give one seat to different passengers, if any."""
    first_for: dict[str, Receipt] = {}
    for receipt in receipts:
        if receipt.passenger:
            first = first_for.setdefault(receipt.result, receipt)
            if first.passenger != receipt.passenger:
                return first, receipt
    return ()


def _receipts_of(moment: Moment, client: Address) -> Iterator[Receipt]:
    for number in client_events(moment, client):
        if receipt := receipt_in(moment.branch, number):
            yield (
                receipt.broken
                if receipt.entry and is_entry_lost(moment, receipt.entry)
                else receipt
            )


def is_rejected(moment: Moment, client: Client) -> bool:
    """Return whether the server that a client asked last has responded that it is not the leader."""
    if (operation := client.operation) is None:
        return False
    for number in client_events(moment, client.id):
        record = moment.branch[number]
        if not isinstance(record.before, Client) or is_new_attempt(record.before, operation):
            break
        if isinstance(record.event, Delivered) and record.event.flight.source == operation.asked:
            message = record.event.flight.message
            if isinstance(message, NotLeader) and message.serial == operation.command.serial:
                return True
    return False
