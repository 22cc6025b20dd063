"""The data of the logs panel: the logs of all servers at one point of the simulation."""

from collections.abc import Mapping

import attrs

from raftviz.core.sim.commit_history import Committed
from raftviz.core.sim.events import Acted, Delivered, Lost
from raftviz.core.sim.history import Moment, Record, hosts_at
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.links.partition import side_members
from raftviz.core.sim.members import Members, role_in_cluster
from raftviz.raft.addresses import STANDARD_NAMING, Naming
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.server import Leader, Server, role_name
from raftviz.system.immutable import NOTHING, frequent_value, value
from raftviz.ui.stage.logs.replication import Replication, ReplicationReader, check_of, rules_at

NO_ENTRIES = "No entries yet."
FIRST_LEADER_APPENDS = f"{NO_ENTRIES} The first leader will append an entry."


@value
class LogRow:
    """A server's log and state, for one row of the logs panel.

    ``log`` is the server's log, or the log on its disk if the server has crashed. Entries up to
    ``last_committed`` are committed, even if the server does not know this.

    ``next_index`` and ``match_index`` are the leader's values for this server, or None.
    ``leader_log`` is the log of the newest leader, or None if there is no leader besides this server.

    If the last event deleted entries of this log, ``gone`` is the log before this event. The
    deleted entries are those after the index ``gone_after``. ``unknown`` contains the names of the
    fields that a recording does not contain.

    Logs are compared by identity, because comparing their entries would be slow.
    """

    server: int
    status: Status
    term: int
    leads: bool
    log: Log = attrs.field(eq=id)
    durable: Log = attrs.field(eq=id)
    commit_index: int
    last_applied: int
    last_committed: int
    next_index: int | None = None
    match_index: int | None = None
    gone: Log | None = attrs.field(default=None, eq=id)
    gone_after: int = 0
    unknown: frozenset[str] = NOTHING
    leader_log: Log | None = attrs.field(default=None, eq=id)
    naming: Naming = STANDARD_NAMING
    role: str = ""
    """The role or the status, such as ``leader`` or ``crashed``. Empty if it is unknown."""
    shows_terms: bool = True


@value
class LogsTable:
    """The logs of all servers at one point of the simulation.

    ``leader`` is the server whose next_index and match_index are in the rows, or 0. ``last_committed`` is
    the index of the last committed entry, or 0. ``last_index`` is the index of the last column that
    is not empty.
    """

    rows: tuple[LogRow, ...]
    leader: int
    last_committed: int
    last_index: int
    newest_leader: int = 0
    """The leader of the highest term. An entry conflicts if its log contains another one."""
    replication: Replication = attrs.Factory(Replication)
    shows_indexes: bool = False
    """Whether ``leader`` is selected, so that its next_index and match_index are shown."""

    @property
    def diverged(self) -> list[bool]:
        """For each row, whether it has or expects an uncommitted entry at an index that is committed elsewhere."""
        ends: dict[int, int] = {}
        committed = self.last_committed
        for one in self.replication.arrivals:
            if one.leader != self.newest_leader != 0:
                ends[one.follower] = max(ends.get(one.follower, 0), one.entries[-1].index)
        return [
            (own := row.last_committed) < committed
            and (own < row.log.last_index or own < ends.get(row.server, 0))
            for row in self.rows
        ]

    @property
    def has_all_logs(self) -> bool:
        """Whether the logs of all servers are known. In a recording, some logs can be missing."""
        return not any("log" in row.unknown for row in self.rows)


@frequent_value
class Cell:
    """The log entry of a server at one index.

    ``gone`` is the entry that the last event deleted at this index. ``known_committed`` is True if
    the server knows that the entry is committed. ``conflicts`` is True if the leader has no entry
    or a different entry at this index.
    """

    index: int
    entry: Entry | None
    committed: bool
    known_committed: bool
    applied: bool
    durable: bool
    gone: Entry | None = None
    conflicts: bool = False


def table_at(moment: Moment, selected: int = 0) -> LogsTable:
    """Collect all that the logs show at a moment, including the entries that are being replicated."""
    hosts = hosts_at(moment)
    network = moment.history.network_at(moment.branch, moment.count)
    members = side_members(hosts, network, moment.history.settings.cluster.configuration)
    table = table_of(hosts, moment.last, moment.committed, selected, moment.naming, members)
    replication = ReplicationReader(moment, hosts).replication(moment)
    last = max([table.last_index, *(one.entries[-1].index for one in replication.arrivals)])
    table = attrs.evolve(table, last_index=last, replication=replication)
    if moment.secrecy.hides_terms:
        rows = tuple(attrs.evolve(row, shows_terms=False) for row in table.rows)
        return attrs.evolve(table, rows=rows, replication=attrs.evolve(replication, checks=()))
    return attrs.evolve(table, shows_indexes=0 < selected == table.leader)


class TableSequence:
    """Follows the moments of a run, in order. ``table`` always equals ``table_at`` of the last moment.

    The table keeps the rows that an event has not changed.
    """

    def __init__(self, start: Moment) -> None:
        self.table, self._secrecy = table_at(start), start.secrecy
        self._hosts = hosts_at(start)
        self._reader: ReplicationReader | None = None

    def follow(self, moment: Moment) -> bool:
        """Read the next moment. Return False if the table is certainly the same."""
        last, before, reader = moment.branch[moment.count - 1], self.table, self._reader
        if isinstance(last.after, Host):
            self._hosts[last.part] = last.after
        is_same_secrecy, self._secrecy = moment.secrecy is self._secrecy, moment.secrecy
        is_routine = is_same_secrecy and _keeps_roles(last)
        if reader and not (is_routine and reader.follow(moment, last)):
            reader = self._reader = None
        if is_same_secrecy and is_unchanged_by(before, last):
            return False
        table = self.table = self._table_after(moment, last, reader) if reader else table_at(moment)
        if not (is_routine and table.leader) or moment.secrecy.hides_terms or _has_gone(table):
            self._reader = None
        elif not reader:
            self._reader = ReplicationReader(moment, self._hosts)
        return True

    def _table_after(self, moment: Moment, last: Record, reader: ReplicationReader) -> LogsTable:
        before, hosts, leader = self.table, self._hosts, self.table.leader
        replication, committed = reader.replication(moment), reader.committed
        leads, rows = hosts[leader].server, [*before.rows]
        view, was = leads.as_leader, (before.last_committed, before.replication.commit_us)
        has_commit = was != (committed.last_index, replication.commit_us)
        for at, old in enumerate(rows):
            server = old.server
            log = None if server == leader else leads.log
            if (
                has_commit
                or server == last.part
                or (
                    last.part == leader
                    and (
                        old.leader_log is not log
                        or old.next_index != view.next_index.get(server)
                        or old.match_index != view.match_index.get(server)
                    )
                )
            ):
                rows[at] = _row(hosts[server], leads, last, committed, log, old.naming, old.role)
        end = max(map(_last_column, rows))
        for one in replication.arrivals:
            end = max(end, one.entries[-1].index)
        return LogsTable(tuple(rows), leader, committed.last_index, end, leader, replication)


def _has_gone(table: LogsTable) -> bool:
    for row in table.rows:  # noqa: SIM110 - a generator takes three times as long
        if row.gone is not None:
            return True
    return False


def _keeps_roles(record: Record) -> bool:
    """Return whether an event has kept the network, the members, and each server's role and term."""
    before, after = record.before, record.after
    if record.part < 0 or before is after:
        return True
    return (
        type(before) is Host
        and type(after) is Host
        and before.status is after.status
        and type(before.server.role) is type(after.server.role)
        and before.server.current_term == after.server.current_term
        and before.server.log.configurations == after.server.log.configurations
    )


def _last_column(row: LogRow) -> int:
    # This runs for each row after each event. With ``max``, it would take twice as long.
    last, following = row.log.last_index, row.next_index
    if following and following > last:
        last = following - 1
    return last if row.gone is None else max(last, row.gone.last_index)


def is_unchanged_by(table: LogsTable, record: Record) -> bool:
    """Return whether a table is certainly the same after the next event, as after most heartbeats."""
    event, before, after = record.event, record.before, record.after
    # -1 stands for a check that only the last event or a disk write keeps visible.
    if type(event) is Acted or -1 in table.replication.responses:
        return False
    flights = record.flights
    if type(event) is Delivered or type(event) is Lost:
        if event.flight.id in table.replication.responses or check_of(record):
            return False
        flights = (*flights, event.flight)
    for flight in flights:
        if type(flight.message) is AppendEntriesRequest and flight.message.entries:
            return False
    if _has_gone(table):
        return False
    if isinstance(before, Host) and isinstance(after, Host):
        return before is after or _shown_state(before) == _shown_state(after)
    return record.part < 0 or before is after


def _shown_state(host: Host) -> tuple[object, ...]:
    server, role = host.server, host.server.role
    indexes = (role.next_index, role.match_index) if type(role) is Leader else type(role)
    numbers = server.current_term, server.commit_index, server.last_applied
    return id(server.log), id(host.disk), host.status, host.unknown, numbers, indexes


def commit_words(table: LogsTable) -> list[str]:
    """Say for each leader why its next entry is not committed yet, or say that there is no leader."""
    replication = table.replication
    if replication.lacks_leader and any(r.log.last_index > r.last_committed for r in table.rows):
        return ["No leader: the dashed entries cannot be committed now."]
    naming = table.rows[0].naming
    return [
        tally.words(tally.next_to_commit, naming)
        if tally.leader == table.newest_leader or tally.next_to_commit > table.last_committed
        else f"{naming.name(tally.leader)} is an old leader. Its own entry {tally.next_to_commit} is not committed."
        for tally in replication.tallies
    ]


def table_of(
    hosts: Mapping[int, Host],
    last: Record | None,
    committed: Committed,
    selected: int = 0,
    naming: Naming = STANDARD_NAMING,
    members: Mapping[int, Members] | None = None,
) -> LogsTable:
    """Collect the logs and the states of the servers. ``last`` is the last event."""
    leader = _leader(hosts, selected)
    leads = hosts[leader].server if leader else None
    # A leader of an older term can have entries that the newest leader deletes.
    newest = _leader(hosts, 0)
    log = hosts[newest].server.log if newest else None
    rows = tuple(
        _row(
            host,
            leads,
            last,
            committed,
            None if host.id == newest else log,
            naming,
            _role(host, members),
        )
        for host in hosts.values()
    )
    return LogsTable(
        rows, leader, committed.last_index, max(map(_last_column, rows), default=0), newest
    )


def no_entries_words(moment: Moment) -> str:
    """Return the text that the logs panel shows if all logs are empty."""
    if moment.history.is_recording or moment.secrecy.hides_conclusions:
        return NO_ENTRIES
    if rules_at(moment).begins_with_no_op(moment.history.settings.options.no_op):
        return FIRST_LEADER_APPENDS
    return f"{NO_ENTRIES} The leader will append an entry for each command from a client."


def _leader(hosts: Mapping[int, Host], selected: int) -> int:
    leaders = [h for h in hosts.values() if h.is_up and isinstance(h.server.role, Leader)]
    chosen = max(leaders, key=lambda h: (h.id == selected, h.server.current_term), default=None)
    return chosen.id if chosen else 0


def _row(
    host: Host,
    leads: Server | None,
    last: Record | None,
    committed: Committed,
    leader_log: Log | None,
    naming: Naming,
    role: str,
) -> LogRow:
    server, log = host.server, _held(host)
    view = leads.role if leads is not None and type(leads.role) is Leader else None
    gone, gone_after = _gone(host, last)
    return LogRow(
        server.id,
        host.status,
        server.current_term,
        type(server.role) is Leader and host.status is not Status.CRASHED,
        log,
        _durable(host),
        server.commit_index,
        server.last_applied if "last_applied" not in host.unknown else server.commit_index,
        committed.last_index_in(log),
        view.next_index.get(server.id) if view else None,
        view.match_index.get(server.id) if view else None,
        gone,
        gone_after,
        host.unknown,
        leader_log,
        naming,
        role,
    )


def _role(host: Host, members: Mapping[int, Members] | None) -> str:
    if host.status is not Status.UP and "status" not in host.unknown:
        return host.status_word
    if host.unknown & {"status", "role"}:
        return ""
    if members is None:
        return role_name(host.server)
    return role_in_cluster(host, members[host.id].configuration)


def _held(host: Host) -> Log:
    return _durable(host) if host.status is Status.CRASHED else host.server.log


def _durable(host: Host) -> Log:
    """Return the log on a server's disk.

    If a recording does not contain this log, assume that all entries are on the disk.
    """
    return host.server.log if "durable" in host.unknown else host.disk.durable.log


def _gone(host: Host, last: Record | None) -> tuple[Log | None, int]:
    """Return a server's log before the last event, and the index of the last entry that was kept.

    If the last event deleted no entries, return (None, 0).
    """
    if "log" in host.unknown:  # entries that become unknown were not deleted
        return None, 0
    if last is None or last.part != host.id or not isinstance(last.before, Host):
        return None, 0
    before, after = _held(last.before), _held(host)
    if before is after or before.last_index <= after.snapshot_index:
        return None, 0
    stayed = max(before.last_common_index(after), after.snapshot_index)
    if "entries" in last.before.unknown and stayed < before.snapshot_index:
        return None, 0  # the recording does not contain the deleted entries
    return (before, stayed) if stayed < before.last_index else (None, 0)


def cells(row: LogRow, first: int, last: int) -> tuple[Cell, ...]:
    """Return the log entries of a server from index ``first`` to ``last``.

    The result does not contain entries that a snapshot has replaced.
    """
    first = max(first, row.log.snapshot_index + 1)
    until = row.log.last_index if row.gone is None else max(row.log.last_index, row.gone.last_index)
    return tuple([_cell(row, index) for index in range(first, min(last, until) + 1)])


def _cell(row: LogRow, index: int) -> Cell:
    entry = row.log[index] if index <= row.log.last_index else None
    return Cell(
        index,
        entry,
        index <= row.last_committed,
        index <= row.commit_index,
        index <= row.last_applied,
        entry is not None and _holds(row.durable, entry),
        row.gone[index] if row.gone and row.gone_after < index <= row.gone.last_index else None,
        entry is not None and _conflicts(row, entry),
    )


def _conflicts(row: LogRow, entry: Entry) -> bool:
    """Return whether the leader's log has no entry or a different entry at this index (§5.3)."""
    log = row.leader_log
    if log is None or entry.index <= log.snapshot_index:
        return False
    return log.term_at(entry.index) != entry.term


def _holds(log: Log, entry: Entry) -> bool:
    if entry.index <= log.snapshot_index:
        return True
    if entry.index > log.last_index:
        return False
    held = log[entry.index]
    return held is entry or held == entry
