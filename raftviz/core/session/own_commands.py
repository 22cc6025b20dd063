"""Tell the user's own commands from background traffic.

A command is the user's own if the action ``request`` sent it, also in a scenario or a lesson. It stays
so until its client has the response.
"""

from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch
from raftviz.raft.addresses import Address
from raftviz.raft.log import Command


def own_request(branch: Branch, count: int, client: Address, serial: int = 0) -> int | None:
    """Return the action whose response a client still awaits after ``count`` events, as an event number.

    Return None if the client is idle, if no action sent its request, or if the request does not have
    this ``serial`` number. 0 means any serial number.
    """
    number = branch.last_change(client, count) if client < 0 else None
    state = None if number is None else branch[number].after
    operation = state.operation if isinstance(state, Client) else None
    if operation is None or serial not in (0, operation.command.serial):
        return None
    since_us = operation.invoked_us
    number = branch.last_change(client, min(count, branch.count_at(since_us)))
    while number is not None and (record := branch[number]).time_us == since_us:
        before = record.before if isinstance(record.before, Client) else Client(client)
        if before.operation is None or before.operation.command != operation.command:
            if before.waiting:  # The client had to open a session first.
                return own_request(branch, number, client)
            return number if isinstance(record.event, ActionPerformed) else None
        number = branch.last_change(client, number)
    return None


def request_of(branch: Branch, count: int, command: Command | None) -> int | None:
    """Return the action that sent a command, if the command is the user's own after ``count`` events."""
    return None if command is None else own_request(branch, count, command.client, command.serial)
