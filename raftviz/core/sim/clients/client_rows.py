"""Gives each client a place in a row when it acts. The client keeps this place while others come and go."""

from bisect import bisect_left
from collections.abc import Iterator
from operator import itemgetter

from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.history import Branch, History, Moment
from raftviz.raft.addresses import Address

FEW_CLIENTS = 3
"""The number of places in the row, unless more clients need one at the same time."""

ClientRow = tuple[Address, ...]


def client_row(moment: Moment) -> ClientRow:
    """Return the last client that has taken each place."""
    branch = moment.branch
    if branch.client_rows is None:
        branch.client_rows = [*_rows(moment.history, branch)]
    rows = branch.client_rows
    return rows[bisect_left(rows, moment.count, key=itemgetter(0)) - 1][1]


def _rows(history: History, branch: Branch) -> Iterator[tuple[int, ClientRow]]:
    """Yield each event in which a client takes a place, with the row after this event."""
    row = [*history.start.clients]
    yield -1, tuple(row)
    for number in sorted(branch.act_numbers(0, len(branch))):
        if (client := branch[number].part) >= 0 or client in row:
            continue
        served = _served(history, branch, row, number)
        while len(row) > FEW_CLIENTS and row[-1] in served and len(served) > 1:
            served.remove(row.pop())
        if served and len(row) >= FEW_CLIENTS:
            row[row.index(served[0])] = client
        else:
            row.append(client)
        yield number, tuple(row)


def _served(history: History, branch: Branch, row: list[Address], count: int) -> list[Address]:
    """Return the passengers that need no place, the earliest first. The last client still shows its receipt."""
    clients = (history.part_at(branch, address, count) for address in row)
    idle = [client.id for client in clients if isinstance(client, Client) and not client.operation]
    idle.sort(key=lambda address: branch.last_change(address, count) or 0)
    passengers = history.passengers_in(branch)
    return [address for address in idle[:-1] if passengers.get(address)]
