"""Compare the drawn boxes of clients and their tickets with the events of the simulator."""

from collections import Counter
from collections.abc import Iterator

from raftviz.core.sim.events import Delivered
from raftviz.raft.messages import NotLeader
from raftviz.raft.state_machine import SESSION_EXPIRED
from raftviz.ui.stage.logs.pieces import CapsuleLook


def _records(moment, client, count):
    """Return the records of a client among the first ``count`` events, the newest first."""
    records = []
    while (count := moment.branch.last_change(client.id, count)) is not None:
        records.append(moment.branch[count])
    return records


def _name(moment, client) -> str:
    operations = (record.after.operation for record in _records(moment, client, len(moment.branch)))
    commands = {operation.command.text for operation in operations if operation}
    passengers = [text.removeprefix("book ") for text in commands if text.startswith("book ")]
    return passengers[0] if len(passengers) == 1 else f"C{-client.id}"


def _is_rejected(moment, client) -> bool:
    operation = client.operation
    for record in _records(moment, client, moment.count):
        if record.before is None or record.before.operation != operation:
            break
        if isinstance(record.event, Delivered):
            source, message = record.event.flight.source, record.event.flight.message
            if isinstance(message, NotLeader) and (source, message.serial) == (
                operation.asked,
                client.serial,
            ):
                return True
    return False


def _is_true(status: str, moment, client) -> bool:
    if (operation := client.operation) is None:
        befores = (record.before for record in _records(moment, client, moment.count))
        commands = (old.operation.command.text for old in befores if old and old.operation)
        has_read = next(commands, "").startswith("get") and client.last_result != SESSION_EXPIRED
        return status.startswith("read" if has_read else "got ") and client.last_result in status
    verb = "rejected by" if _is_rejected(moment, client) else "waiting on"
    return status.partition(" for ")[0] == f"{verb} S{operation.asked}"


def active_clients(moment, *, with_seated=False) -> set[int]:
    """Return the clients that wait, have a message in flight or a faulty link, or were served last.

    A passenger leaves once the ticket is on the seat map, but ``with_seated`` still counts the last one.
    """
    state = moment.state
    served = (
        record.part
        for record in moment.branch.records_before(moment.count)
        if record.part in state.clients and record.before
        if record.before.operation and not record.after.operation
    )
    links = [(flight.source, flight.target) for flight in state.flights.values()]
    latest = next(served, 0)
    is_seated = latest and state.clients[latest].last_result.startswith("seat")
    named = {0 if is_seated and not with_seated else latest}.union(
        *links, *state.network.cuts, *state.network.links
    )
    return {
        it.id for it in state.clients.values() if it.operation or (it.serial and it.id in named)
    }


def _box_faults(drawn, moment) -> Iterator[str]:
    clients = moment.state.clients
    shown = Counter(sign.client.id for sign in drawn.ring.clients)
    active = Counter(active_clients(moment))
    yield from (f"C{-address} has a box too many" for address in shown - active)
    yield from (f"C{-address} has no box" for address in active - shown)
    for box in (sign.client for sign in drawn.ring.clients if sign.client.id in clients):
        client = clients[box.id]
        if box.name != _name(moment, client) or not _is_true(box.status, moment, client):
            yield f"C{-box.id} says {box.words}"


def is_ticket(piece) -> bool:
    """Return whether a piece of the logs is a ticket on the seat map."""
    look = piece.look
    return isinstance(look, CapsuleLook) and look.kind == "receipt" and ": seat " in look.meaning


def _ticket_faults(drawn, moment) -> Iterator[str]:
    """The seat map has the tickets that have arrived, or at least the last three."""
    sold = {
        (record.before.operation.command.text.removeprefix("book "), record.after.last_result)
        for client in moment.state.clients.values()
        for record in _records(moment, client, moment.count)
        if record.before and record.after.answered > record.before.answered
        if record.after.last_result.startswith("seat")
    }
    by_seat = sorted((int(seat.removeprefix("seat ")), name) for name, seat in sold)
    wanted = [f"{seat} {name}" for seat, name in by_seat]
    tickets = filter(is_ticket, drawn.pieces)
    shown = [" ".join(piece.look.lines).removeprefix("seat ") for piece in tickets]
    if shown != wanted[-max(3, len(shown)) :]:
        yield f"the seat map has {shown} instead of {wanted}"


def client_faults(drawn, moment) -> list[str]:
    """Return what the picture of a run without bugs says wrongly about its clients."""
    has_tickets = moment.history.settings.options.machine == "seats"
    return [*_box_faults(drawn, moment), *(_ticket_faults(drawn, moment) if has_tickets else ())]
