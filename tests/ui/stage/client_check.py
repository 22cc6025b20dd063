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


def active_clients(moment) -> set[int]:
    """Return the clients that wait, have a message in flight or a faulty link, or were served last."""
    state = moment.state
    served = (
        record.part
        for record in moment.branch.records_before(moment.count)
        if record.part in state.clients and record.before
        if record.before.operation and not record.after.operation
    )
    links = [(flight.source, flight.target) for flight in state.flights.values()]
    named = {next(served, 0)}.union(*links, *state.network.cuts, *state.network.links)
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
    """Return whether a piece of the logs is a receipt with only a name."""
    look = piece.look
    return isinstance(look, CapsuleLook) and look.kind == "receipt" and look.lines[0].isalpha()


def _ticket_faults(drawn, moment) -> Iterator[str]:
    """Each ticket that has arrived stands above a column with its booking, unless this column is folded."""
    sold = {
        record.before.operation.command
        for client in moment.state.clients.values()
        for record in _records(moment, client, moment.count)
        if record.before and record.after.answered > record.before.answered
        if record.after.last_result.startswith("seat")
    }
    tickets = [*filter(is_ticket, drawn.pieces)]
    entries = [*map(moment.committed.first_entry_at, range(1, moment.committed.last_index + 1))]
    for command in sold:
        name = command.text.removeprefix("book ")
        indexes = {entry.index for entry in entries if entry and entry.command == command}
        own = next((piece for piece in tickets if piece.look.lines == (name,)), None)
        if own is not None:
            tickets.remove(own)
            if drawn.grid.index_at(own.box.at(0.5, 0.5)[0]) not in indexes:
                yield f"the ticket of {name} stands above another entry"
        elif indexes <= {*drawn.grid.indexes}:
            yield f"{name} has no ticket"
    yield from (f"{piece.look.lines[0]} has a ticket too many" for piece in tickets)


def client_faults(drawn, moment) -> list[str]:
    """Return what the picture of a run without bugs says wrongly about its clients."""
    has_tickets = moment.history.settings.options.machine == "seats"
    return [*_box_faults(drawn, moment), *(_ticket_faults(drawn, moment) if has_tickets else ())]
