"""What the rows of the servers show, and whether they suggest harm."""

from collections.abc import Iterable, Sequence
from itertools import takewhile

import msgspec

from raftviz.raft.server import Leader, Server
from raftviz.raft.state_machine import passenger_of

Booking = tuple[int, int]
"""The client and the serial number of a command. An entry without a command has 0 and its term."""


class ServerRow(msgspec.Struct, frozen=True, gc=False):
    """A server's term, whether it leads, the entries in its log, and those that it has applied."""

    term: int
    leads: bool
    entries: tuple[Booking, ...]
    applied: tuple[Booking, ...]


def row_of(server: Server) -> ServerRow:
    """Return the row of a server that has no snapshot."""
    entries = tuple(
        (entry.command.client, entry.command.serial) if entry.command else (0, entry.term)
        for entry in server.log
    )
    # An entry that has overwritten an applied one was never executed, so its passenger has no seat.
    seated = {"", *server.replica.values.values()}
    passengers = (passenger_of(entry.text) for entry in server.log.slice(1, server.last_applied))
    applied = entries[: len([*takewhile(seated.__contains__, passengers)])]
    return ServerRow(server.current_term, type(server.role) is Leader, entries, applied)


def suggests_harm(rows: Sequence[ServerRow], confirmed: Iterable[Booking]) -> bool:
    """Return whether the rows show a lost booking, two leaders of one term, or different applied commands."""
    terms = [row.term for row in rows if row.leads]
    longest = max([row.applied for row in rows], key=len)
    return (
        any(_is_lost(booking, rows) for booking in confirmed)
        or len(set(terms)) < len(terms)
        or any(row.applied != longest[: len(row.applied)] for row in rows)
    )


def _is_lost(booking: Booking, rows: Sequence[ServerRow]) -> bool:
    """Return whether no log has a booking, or a server has applied another command in its place."""
    for holder in rows:
        if booking in holder.entries:
            at = holder.entries.index(booking)
            return any(len(row.applied) > at and booking not in row.applied for row in rows)
    return True
