"""The data of the state machines panel: each server's state, and how the states differ.

All servers are compared with the server that has applied the most entries (``yardstick``). A server
is *behind* if it has applied fewer entries, but would reach the same state by applying the missing
ones. If it would reach another state, it *differs*. This never happens in correct Raft.
"""

from collections.abc import Iterable, Mapping
from enum import Enum

import attrs

from raftviz.core.session.branch_index import EventIndex
from raftviz.core.sim.history import Branch, Moment, Record, hosts_at
from raftviz.core.sim.host import Host, Status
from raftviz.raft.addresses import STANDARD_NAMING, Naming
from raftviz.raft.log import Entry
from raftviz.raft.phrases import entries_text
from raftviz.raft.server import Leader, Server
from raftviz.raft.state_machine import Replica
from raftviz.system.plurals import counted

MOST_REPLAYED = 100
"""To compare two servers, at most this many entries are applied to a copy of a state machine.

These are the entries that one server has applied and the other has not. If more entries are
missing, the states are not compared, and the server counts as behind.
"""

KINDS = {
    "map": "a key-value map",
    "counter": "a counter",
    "lock": "a lock",
    "seats": "a list of seats",
}
"""A description of each kind of state machine."""


class Compared(Enum):
    """How a server's state compares with that of the server that has applied the most entries."""

    SAME = "same"
    BEHIND = "behind"
    DIFFERS = "differs"
    DOWN = "crashed"
    """The server has crashed and lost its memory.

    The table shows the snapshot on the server's disk.
    """
    UNTOLD = "unknown"
    """The recording does not contain the state or the ``last_applied`` of this server."""


@attrs.frozen
class MachineRow:
    """The row of one server in the table of state machines.

    ``values`` contains the values in the state machine, by name. ``sessions`` contains, for
    each client session, the number of its last command and the response to this command.

    ``applied_at`` is the number of the last event in which the server applied entries or a snapshot, or None
    if it has restarted since then. If this event was the latest one, ``just_now`` is True. ``was`` contains
    the values that the event changed, as they were before, and ``changed_by`` names what changed them.

    ``stale`` contains the names of the values that differ because the server is behind.
    ``wrong`` contains the names of the values that differ for another reason.
    """

    server: int
    status: Status
    leads: bool
    last_applied: int
    commit_index: int
    snapshot_index: int
    values: Mapping[str, str]
    sessions: Mapping[int, tuple[int, str]]
    compared: Compared
    behind: int = 0
    stale: frozenset[str] = frozenset()
    wrong: frozenset[str] = frozenset()
    entry: Entry | None = None
    was: Mapping[str, str | None] = attrs.field(factory=dict)
    changed_by: str = ""
    applied_at: int | None = None
    just_now: bool = False
    naming: Naming = STANDARD_NAMING


@attrs.frozen
class MachinesTable:
    """The state machines of all servers.

    ``names`` contains the names of the values on all servers. ``sessions`` contains the keys of all
    client sessions, as in ``Replica.sessions``. ``yardstick`` is the server with the most applied
    entries, or 0 if all servers have crashed.
    """

    kind: str
    yardstick: int
    names: tuple[str, ...]
    sessions: tuple[int, ...]
    rows: tuple[MachineRow, ...]

    @property
    def is_empty(self) -> bool:
        """Whether no server has applied an entry yet.

        If a server's state is unknown, this is False.
        """
        return not any(row.last_applied or row.compared is Compared.UNTOLD for row in self.rows)


def applications(branch: Branch, parent: EventIndex | None) -> EventIndex:
    """Return an object that finds the events in which a server applied entries.

    The object also finds the events in which a server installed a snapshot, or restarted.
    """
    return EventIndex(_applied_on, branch, parent)


def _applied_on(record: Record) -> Iterable[int]:
    before, after = record.before, record.after
    if isinstance(before, Host) and isinstance(after, Host) and after.is_up:
        was, now = before.server, after.server
        if was.last_applied != now.last_applied or before.status is Status.CRASHED:
            return (record.part,)
    return ()


def machines_table(moment: Moment, index: EventIndex) -> MachinesTable:
    """Return the table of all state machines at this point of the simulation.

    ``index`` is the result of ``applications`` for the same branch.
    """
    hosts = hosts_at(moment)
    best = _yardstick(hosts)
    rows = tuple(_row(host, best, moment, index) for host in hosts.values())
    names = sorted({name for row in rows for name in (*row.values, *row.was)})
    keys = sorted({key for row in rows for key in row.sessions}, key=lambda it: (it > 0, abs(it)))
    kind = moment.history.settings.options.machine
    return MachinesTable(kind, best.id if best else 0, tuple(names), tuple(keys), rows)


def _yardstick(hosts: Mapping[int, Host]) -> Server | None:
    """Return the running server that has applied the most entries.

    The panel compares all other servers with this server. If several servers have applied the same
    number of entries, prefer the leader.
    """
    known = [host for host in hosts.values() if not host.unknown & _TOLD]
    running = [host.server for host in known if host.status is not Status.CRASHED]
    running.sort(key=lambda s: (s.last_applied, isinstance(s.role, Leader), -s.id))
    return running[-1] if running else None


_TOLD = frozenset({"machine", "last_applied"})
"""A recording must contain these fields of a server.

Otherwise, the server's state machine is not shown.
"""


def _row(host: Host, best: Server | None, moment: Moment, index: EventIndex) -> MachineRow:
    server = host.server
    row = MachineRow(
        host.id,
        host.status,
        isinstance(server.role, Leader) and host.status is not Status.CRASHED,
        server.last_applied,
        server.commit_index,
        server.log.snapshot_index,
        server.replica.values,
        server.replica.sessions,
        Compared.DOWN,
        naming=moment.naming,
    )
    if host.status is not Status.CRASHED and host.unknown & _TOLD:
        return attrs.evolve(row, compared=Compared.UNTOLD)
    if host.status is Status.CRASHED or best is None:
        return row
    row = _compared(row, server, best, replay="language" not in host.unknown)
    number = index.last(host.id, moment.count)
    if number is None:
        return row
    record = moment.branch[number]
    assert isinstance(record.before, Host)
    assert isinstance(record.after, Host)
    if record.before.status is Status.CRASHED:
        return row
    was, now = record.before.server, record.after.server
    return attrs.evolve(
        row,
        entry=_entry(server),
        was=_changed(was.replica.values, now.replica.values),
        changed_by=str(entries_text(was.last_applied + 1, now.last_applied)),
        applied_at=number,
        just_now=number == moment.count - 1,
    )


def _entry(server: Server) -> Entry | None:
    """Return the entry that a server applied last.

    If the server's log no longer contains this entry, return None.
    """
    found = server.log.slice_with_compacted(server.last_applied, server.last_applied)
    return found[0] if found else None


def _changed(was: Mapping[str, str], now: Mapping[str, str]) -> dict[str, str | None]:
    """Return the values that an event changed in a state machine, as they were before the event.

    The keys are the names of the values.
    """
    return {name: was.get(name) for name in (*was, *now) if was.get(name) != now.get(name)}


def _compared(row: MachineRow, server: Server, best: Server, *, replay: bool) -> MachineRow:
    """Compare the states of ``server`` and ``best``. Return a copy of ``row`` that contains the result."""
    mine, theirs = server.replica, best.replica
    lacks = best.last_applied - server.last_applied
    caught_up: Replica | None = mine
    if lacks:
        caught_up = _caught_up(server, best, lacks) if replay else None
    if caught_up is not None and not _same(caught_up, theirs):
        wrong = _unlike(caught_up, theirs)
        return attrs.evolve(row, compared=Compared.DIFFERS, behind=lacks, wrong=wrong)
    if lacks:
        stale = _unlike(mine, theirs)
        return attrs.evolve(row, compared=Compared.BEHIND, behind=lacks, stale=stale)
    return attrs.evolve(row, compared=Compared.SAME)


def _caught_up(server: Server, best: Server, lacks: int) -> Replica | None:
    """Apply the missing entries to a copy of a server's state machine, and return this copy.

    If too many entries are missing, or if the log no longer contains them, return None.
    """
    entries = best.log.slice_with_compacted(server.last_applied + 1, best.last_applied)
    if lacks > MOST_REPLAYED or len(entries) < lacks:
        return None
    replica = attrs.evolve(server.replica, fails=False)
    for entry in entries:
        if entry.command is not None:
            replica, _ = replica.apply(entry.command)
    return replica


def _same(replica: Replica, other: Replica) -> bool:
    return replica.values == other.values and replica.sessions == other.sessions


def _unlike(replica: Replica, other: Replica) -> frozenset[str]:
    """Return the names of the values that differ between two state machines."""
    names = {*replica.values, *other.values}
    return frozenset(name for name in names if replica.values.get(name) != other.values.get(name))


# Describe servers and values


def standing_words(row: MachineRow) -> str:
    """Return a short text that compares a server with the other servers, such as “3 entries behind”."""
    if row.compared is Compared.SAME:
        return "paused" if row.status is Status.PAUSED else ""
    if row.compared is Compared.BEHIND:
        return f"{counted(row.behind, 'entry')} behind"
    return str(row.compared.value)


def value_words(row: MachineRow, name: str) -> str:
    """Return the text of a table cell: a value and, if it has just changed, the previous value."""
    if row.compared is Compared.UNTOLD:
        return "?"
    value = row.values.get(name)
    shown = "–" if value is None else value
    if name in row.was and row.compared is not Compared.DOWN:
        before = row.was[name]
        return f"{'–' if before is None else before} → {shown}"
    return shown


def cell_words(row: MachineRow, name: str, yardstick: int) -> str:
    """Return the tooltip for one value in the table."""
    me, value = row.naming.name(row.server), row.values.get(name)
    if row.compared is Compared.UNTOLD:
        return f"The recording doesn't include {me}'s state."
    if row.compared is Compared.DOWN:
        kept = (
            f"The snapshot on its disk has {name} = {value}."
            if value is not None
            else f"Its disk doesn't have a snapshot with a value for {name}."
        )
        return f"{me} crashed and lost everything in memory. {kept}"
    lines = [f"{me}: {name} = {value}" if value is not None else f"{me}: {name} has no value"]
    if name in row.was:
        before = row.was[name]
        was = "It didn't have a value before." if before is None else f"Previous value: {before}."
        lines.append(f"Changed by {row.changed_by}. {was}")
    if name in row.stale:
        lines.append(f"{me} is {counted(row.behind, 'entry')} behind {row.naming.name(yardstick)}.")
    if name in row.wrong:
        lines.append(
            f"{row.naming.name(yardstick)} has a different value after applying the same number of entries."
        )
    return "\n".join(lines)
