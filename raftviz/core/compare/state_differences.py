"""Find the values of servers, clients and the network that differ between two states of a cluster."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import NamedTuple

from raftviz.core.compare.event_equality import (
    applies_without_ids,
    flights_without_ids,
    writes_without_ids,
)
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.history import NETWORK, Moment, Part
from raftviz.core.sim.host import Host
from raftviz.core.sim.server_fields import CLIENT_FIELDS, NETWORK_FIELDS, SERVER_FIELDS, PartField
from raftviz.raft.addresses import Address
from raftviz.raft.log import Entry, Log
from raftviz.raft.server import Leader


class StateField(NamedTuple):
    """The name of a field of a server, a client or the network.

    A leader has one ``match_index`` and one ``next_index`` for each follower. For these fields, ``of`` is
    the number of the follower. For the field ``entry``, ``of`` is the index of the log entry.
    """

    name: str
    of: int = 0


ENTRY = "entry"
"""The name of the field for a single log entry. The field ``log`` contains all entries."""

OPTIONS = StateField("options")
"""The field of the network that contains the cluster options that changed after the start."""

RULES = StateField("variants")
"""The field of the network that contains the enabled bugs in the Raft algorithm."""

TIMERS = StateField("timing")
"""The field of the network that contains the changed timers, disks and clocks of all servers."""

SETTINGS = (RULES, StateField("server_variants"), StateField("overrides"), TIMERS, OPTIONS)
"""The fields of the network that determine how the servers work, and not how messages travel."""


def value_of(part: Part | None, field: StateField) -> object:
    """Return the value of a field, or None if this field does not exist."""
    if field.name == ENTRY:
        return entry_at(part.server.log, field.of) if isinstance(part, Host) else None
    read = _COMPARED.get(field.name)
    if read is not None and isinstance(part, Host):
        return read(part)
    row = _fields_of(part).get(field.name)
    value = row.value_in(part) if row is not None else None
    return value.get(field.of) if field.name in _BY_FOLLOWER and value is not None else value


def entry_at(log: Log, index: int) -> Entry | None:
    """Return the log entry with this index, or None if the log does not contain it."""
    return log[index] if log.snapshot_index < index <= log.last_index else None


def differing_fields(a: Part | None, b: Part | None) -> tuple[StateField, ...]:
    """Return the fields in which two states differ. The most important field comes first.

    Fields that are unknown in a recording do not count as differences.
    """
    if a is b:
        return ()
    rows = _fields_of(a or b)
    return tuple(
        field
        for field in _fields(rows, a, b)
        if _differ(value_of(a, field), value_of(b, field))
        and all(part is None or rows[field.name].is_known(part) for part in (a, b))
    )


def _differ(x: object, y: object) -> bool:
    # A missing field is equal to an empty one, such as the pending reads of a candidate.
    return x != y and (bool(x or y) or None not in (x, y))


def _fields_of(part: Part | None) -> Mapping[str, PartField]:
    if isinstance(part, Host):
        return SERVER_FIELDS
    return CLIENT_FIELDS if isinstance(part, Client) else NETWORK_FIELDS


def _fields(rows: Iterable[str], a: Part | None, b: Part | None) -> Iterator[StateField]:
    followers = sorted(_followers(a) | _followers(b))
    for name in rows:
        if name in _BY_FOLLOWER:
            yield from (StateField(name, follower) for follower in followers)
        elif name not in _REPEATED:
            yield StateField(name)


def _followers(part: Part | None) -> set[int]:
    role = part.server.role if isinstance(part, Host) else None
    return set(role.next_index) if isinstance(role, Leader) else set()


_BY_FOLLOWER = ("match_index", "next_index", "flow")
"""The fields of a leader that have a value for each follower."""

_REPEATED = ("last_log_index", "last_log_term", "snapshot_index", "durable", "tasks")
"""The fields of a server that only repeat values of other fields."""

_COMPARED: dict[str, Callable[[Host], object]] = {
    "writes": lambda host: writes_without_ids(host.disk.writes),
    "applies": lambda host: applies_without_ids(host.applies),
    "backlog": lambda host: flights_without_ids(host.backlog),
}
"""The fields of a server that contain ids, with functions that return a value without these ids."""


def parts_at(left: Moment, right: Moment) -> Iterator[tuple[Address, Part | None, Part | None]]:
    """Yield the id of each server, of the network and of each client, with the state at each moment.

    ``left`` and ``right`` are the two moments to compare. If a server or client does not exist at a
    moment, its state is None.
    """
    servers = {*left.servers, *right.servers}
    clients = {
        part
        for moment in (left, right)
        for part in {*moment.history.start.clients, *moment.branch.parts(moment.count)}
        if part < 0
    }
    for part in (*sorted(servers), NETWORK, *sorted(clients, reverse=True)):
        a, b = (
            moment.history.part_at(moment.branch, part, moment.count) for moment in (left, right)
        )
        yield part, a, b


def differing_entries(a: Log, b: Log, first: int, last: int) -> Iterator[int]:
    """Yield the indexes from ``first`` to ``last`` at which two logs have different entries.

    If one of the logs has compacted an entry, this entry does not count as different.
    """
    begin = max(first, a.snapshot_index + 1, b.snapshot_index + 1)
    for index in range(max(begin, a.last_common_index(b) + 1), last + 1):
        if entry_at(a, index) != entry_at(b, index):
            yield index
