"""List the requests of clients with their results, and find the reads that returned a stale value."""

from collections.abc import Iterator

import attrs

from raftviz.core.properties.client_operations import changed_operations, received_result
from raftviz.core.sim.clients.client import Client, Operation
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Branch, History
from raftviz.raft.server import Server


@attrs.frozen
class RequestOutcome:
    """The ``result`` that a client received at ``time_us``. Without a result, this is the time of its request."""

    command: str
    time_us: int
    is_read: bool
    result: str | None = None
    is_stale: bool = False


def reads_and_writes(
    history: History, branch: Branch, start_us: int, end_us: int
) -> list[RequestOutcome]:
    """Return the outcomes of the requests in a time range. If no client has read, return none.

    A read is stale if a server already had a newer value when it confirmed a write, and this confirmation
    arrived before the read began.
    """
    count, is_read = branch.count_at(end_us), history.settings.options.blank.is_read
    clients = (record.after for record in branch.records(0, count))
    operations = (client.operation for client in clients if isinstance(client, Client))
    if not any(operation and is_read(operation.command.text) for operation in operations):
        return []
    return [outcome for outcome in _outcomes(history, branch, count) if outcome.time_us >= start_us]


def _outcomes(history: History, branch: Branch, count: int) -> Iterator[RequestOutcome]:
    """Yield the outcome of each request that got a result, and then of each request that still waits."""
    is_read = history.settings.options.blank.is_read
    newest: Server | None = None  # the newest state in which a server has confirmed a write
    waiting: dict[int, tuple[Operation, Server | None]] = {}  # by client
    for record in branch.records(0, count):
        if not isinstance(record.after, Client):
            continue
        ended, begun = changed_operations(record)
        confirmed = waiting.pop(record.part)[1] if ended else None
        result = received_result(record)
        if ended and result is not None and isinstance(record.event, Delivered):
            command, flight = ended.command.text, record.event.flight
            server = history.host_at(branch, flight.source, flight.cause + 1).server
            is_stale = (
                is_read(command)
                and confirmed is not None
                and server.last_applied < confirmed.last_applied
                and confirmed.replica.machine.execute(command)[1] != result
            )
            yield RequestOutcome(command, record.time_us, is_read(command), result, is_stale)
            if not is_read(command) and (not newest or server.last_applied > newest.last_applied):
                newest = server
        if begun:
            waiting[record.part] = begun, newest
    for operation, _ in waiting.values():
        command = operation.command.text
        yield RequestOutcome(command, operation.invoked_us, is_read(command))
