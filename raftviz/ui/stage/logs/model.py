"""The table of all logs: a pure function of the stage's state and of its subject.

The table contains only what is visible. So if two tables are equal, their pictures are equal, too.
"""

from collections.abc import Mapping
from itertools import combinations
from operator import attrgetter
from typing import Literal

import attrs

from raftviz.core.explain.subject import NO_SUBJECT, SentenceSubject
from raftviz.core.sim.commit_history import Committed
from raftviz.core.sim.details import USUAL_DETAILS, Details
from raftviz.core.sim.host import CRASHED, PAUSED, UP, Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.secrecy import Viewpoint
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.viewpoint import has_confirmed
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.server import Leader
from raftviz.system.immutable import NOTHING, frequent_value, value
from raftviz.system.text_rules import for_display
from raftviz.ui.base.theme.theme import Stripes
from raftviz.ui.stage.logs.focus import LogsFocus, focus_of, shown_log
from raftviz.ui.stage.logs.replication import ArrivingEntries, CopyTally, arrival_of, tally_of
from raftviz.ui.stage.model.islands import Groups, Regrouping
from raftviz.ui.stage.model.motion import Start
from raftviz.ui.stage.model.state import StageState

_MOST_FLIGHTS = 1_000
"""If more messages are in flight, the logs do not follow single messages, to save time."""

_LONGEST_STATE = 80

Pointer = Literal["commit_index", "match_index", "next_index"]
Pointers = tuple[tuple[Pointer, int], ...]


@frequent_value
class RowHead:
    """The name of a server, and the sign before it. A crown has the color of its ``term``."""

    name: str
    sign: Literal["crown", "crashed", "paused"] | None = None
    term: int = 0
    is_broken: bool = False


@frequent_value
class RowBody:
    """The entries of a row. Servers with equal logs share its picture.

    Entries up to ``committed`` are committed, even if the server does not know this, and entries up to
    ``durable`` are on its disk. Both are ``NEVER`` if this detail is hidden. A request in flight brings the
    ``expected`` entries. Those from ``struck`` on are deleted. ``state`` is the content of the snapshot.
    """

    log: Log
    committed: int = NEVER
    durable: int = NEVER
    expected: tuple[Entry, ...] = ()
    struck: int = NEVER
    pointers: Pointers = ()
    state: str = ""
    is_crashed: bool = False
    unknown: frozenset[str] = NOTHING
    names_terms: bool = False
    """Whether each committed entry shows its term, too."""


@frequent_value
class LogRow:
    """The row of a server. The band of committed entries reaches the index ``band_end`` in this row."""

    server: int
    head: RowHead
    body: RowBody
    band_end: int = 0
    arrivals: tuple[ArrivingEntries, ...] = ()


@frequent_value
class Commit:
    """The last committed index, and the event in which it has grown from the index ``before``."""

    index: int = 0
    before: int = 0
    start: Start | None = None


@frequent_value
class Extent:
    """What the columns depend on. Each log is the beginning of one of ``logs``.

    At each index of ``conflicts``, two logs begin to differ. All logs have a snapshot up to ``compacted``.
    """

    logs: tuple[Log, ...]
    last_index: int
    conflicts: tuple[int, ...] = ()
    compacted: int = 0
    has_snapshot: bool = False


@frequent_value
class _Inputs:
    """What a table was calculated from. The next table keeps each part whose inputs are the same."""

    shared: tuple[object, ...]
    hosts: Mapping[int, Host]
    leaders: list[Host]
    flights: Mapping[int, list[Flight]]
    subject: SentenceSubject
    pointers: Mapping[int, Pointers]


@value
class LogsTable:
    """The logs of all servers. ``rows`` are in the order of the islands, which are the ``groups``.

    ``tallies`` begins with the leader of the highest term. A student decides for the server ``you``, or it is 0.
    """

    rows: tuple[LogRow, ...]
    extent: Extent
    commit: Commit = attrs.Factory(Commit)
    tallies: tuple[CopyTally, ...] = ()
    focus: LogsFocus = attrs.Factory(LogsFocus)
    details: Details = USUAL_DETAILS
    stripes: Stripes = ()
    groups: Groups = ()
    regrouping: Regrouping | None = None
    inputs: _Inputs | None = attrs.field(default=None, eq=False)
    you: int = 0

    @property
    def last_index(self) -> int:
        """The last index of the longest log."""
        return self.extent.last_index

    def place_of(self, server: int) -> int:
        """Return the number of a server's row, from 0."""
        return [row.server for row in self.rows].index(server)


def logs_table(
    state: StageState,
    subject: SentenceSubject = NO_SUBJECT,
    selected: int = 0,
    previous: LogsTable | None = None,
) -> LogsTable:
    """Return what the logs show. ``previous`` can be any table; it only saves time.

    The row of the ``selected`` server shows its next_index and match_index.
    """
    if viewpoint := state.moment.secrecy.viewpoint:
        return _seen_table(state, viewpoint)
    moment, hosts, setting = state.moment, state.cluster.hosts, state.setting
    committed, flights, details = moment.committed, _requests(state), setting.around.details
    commits = [commits[known - 1] for commits, known in committed.logs]
    is_past = subject.number < moment.count
    shared = setting, moment.branch, selected, moment.history.own_rules, commits, is_past
    old = previous.inputs if previous else None
    if previous is None or old is None or old.shared != shared:
        previous = old = None
    elif old.hosts is hosts and old.flights == flights and old.subject is subject:
        return previous
    leaders = leaders_of(hosts)
    inputs = _Inputs(
        shared, hosts, leaders, flights, subject, _pointers(hosts, leaders, details, selected)
    )
    rows = _rows(state, committed, inputs, previous)
    if previous and (rows == previous.rows or _logs(rows) == _logs(previous.rows)):
        extent = previous.extent
    else:
        extent = extent_of(_logs(rows))
    if previous and old and [*map(id, leaders)] == [*map(id, old.leaders)]:
        tallies = previous.tallies
    else:
        counted = leaders if "commits" in details else ()
        tallies = tuple([tally for host in counted if (tally := tally_of(moment, committed, host))])
    has_same_subject = old and old.subject is subject
    return LogsTable(
        rows,
        extent,
        previous.commit if previous else _commit(state, committed),
        tallies,
        previous.focus if previous and has_same_subject else focus_of(moment, subject),
        details,
        state.stripes,
        setting.groups,
        setting.regrouping,
        inputs,
    )


def _seen_table(state: StageState, viewpoint: Viewpoint) -> LogsTable:
    """Return the logs as the deciding server knows them. It has no band, only its own commit index."""
    you = viewpoint.server
    hosts, flights, rows = state.cluster.hosts, _requests(state).get(you, ()), []
    me, has_indexes = hosts[you].server, "indexes" in state.details
    for server, host in hosts.items():
        log = host.server.log
        if server == you:
            arrivals = [
                arrival for flight in flights if (arrival := arrival_of(state.moment, flight, host))
            ]
            expected = tuple([entry for arrival in arrivals for entry in arrival.entries])
            durable = durable_index(host) if "disks" in state.details else NEVER
            has_bar = me.commit_index and viewpoint.decision != "vote"
            pointers: Pointers = (("commit_index", me.commit_index),) if has_bar else ()
            body = RowBody(
                log,
                me.commit_index,
                durable,
                expected,
                pointers=pointers,
                names_terms=True,
                state=snapshot_state(host) if "snapshots" in state.details else "",
            )
        else:
            pointers = (
                (("match_index", log.last_index),) if has_indexes and has_confirmed(host) else ()
            )
            body = RowBody(
                log, me.commit_index, pointers=pointers, unknown=host.unknown, names_terms=True
            )
        rows.append(LogRow(server, _head(state, host), body))
    # If the logs are long, the columns around the end of each known part stay visible.
    logs = _logs(tuple(rows))
    told = [
        getattr(flight.message, "prev_log_index", 0) + 1
        for flight in state.cluster.flights.values()
    ]
    ends = {*told, me.commit_index + 1, *[log.last_index for log in logs]} - {0, 1}
    found = extent_of(logs)
    extent = Extent(found.logs, found.last_index, tuple(sorted(ends)), 0, found.has_snapshot)
    return LogsTable(tuple(rows), extent, details=state.details, stripes=state.stripes, you=you)


def _rows(
    state: StageState, committed: Committed, now: _Inputs, previous: LogsTable | None
) -> tuple[LogRow, ...]:
    hosts, flights, pointers = now.hosts, now.flights, now.pointers
    if previous is None or (old := previous.inputs) is None:
        order = [server for group in state.setting.groups for server in group] or hosts
        return tuple([_row(state, committed, now, server) for server in order])
    rows = [*previous.rows]
    has_same_marks = old.flights == flights and old.pointers == pointers
    for at, row in enumerate(rows):
        server = row.server
        was, host = old.hosts[server], hosts[server]
        is_same = was is host or (server not in flights and _has_same_row(was, host, state.details))
        if not is_same or not (
            has_same_marks
            or (old.flights.get(server), old.pointers.get(server))
            == (flights.get(server), pointers.get(server))
        ):
            fresh = _row(state, committed, now, server)
            rows[at] = row if fresh == row else fresh
    return tuple(rows)


def _has_same_row(was: Host, host: Host, details: Details) -> bool:
    """Return whether all that ``_row`` reads of a running server is the same in two of its states."""
    old, new = was.server, host.server
    return (
        old.log is new.log
        and was.status is host.status is UP
        and old.snapshot is new.snapshot
        and type(old.role) is type(new.role)
        and old.current_term == new.current_term
        and was.unknown == host.unknown
        and (was.disk is host.disk or "disks" not in details)
        and (old.commit_index == new.commit_index or "commit_index" not in details)
    )


def _logs(rows: tuple[LogRow, ...]) -> list[Log]:
    return [row.body.log for row in rows]


def leaders_of(hosts: Mapping[int, Host]) -> list[Host]:
    """Return the running leaders, beginning with the one of the highest term."""
    found = [host for host in hosts.values() if type(host.server.role) is Leader and host.is_up]
    return sorted(found, key=_TERM, reverse=True) if len(found) > 1 else found


_TERM, _LAST_INDEX = attrgetter("server.current_term"), attrgetter("last_index")


def extent_of(logs: list[Log]) -> Extent:
    """Return how long the logs are, and where they differ."""
    different: list[Log] = []
    for log in sorted(logs, key=_LAST_INDEX, reverse=True):
        for longer in different:
            if log.last_common_index(longer) >= log.last_index:
                break
        else:
            different.append(log)
    conflicts = {log.last_common_index(other) + 1 for log, other in combinations(different, 2)}
    snapshots = [log.snapshot_index for log in logs]
    last = different[0].last_index
    return Extent(tuple(different), last, tuple(sorted(conflicts)), min(snapshots), any(snapshots))


def durable_index(host: Host) -> int:
    """Return up to which index the shown log is on the disk. If this is unknown, assume the whole log."""
    log, stored = shown_log(host), host.disk.durable.log
    if "durable" in host.unknown:
        return log.last_index
    return max(log.last_common_index(stored), stored.snapshot_index)


def _requests(state: StageState) -> dict[int, list[Flight]]:
    """Return the requests with entries that are in flight, by their receiver."""
    flights, found = state.cluster.flights, dict[int, list[Flight]]()
    for flight in flights.values() if len(flights) <= _MOST_FLIGHTS else ():
        message = flight.message
        if type(message) is AppendEntriesRequest and message.entries and not flight.unknown:
            found.setdefault(flight.target, []).append(flight)
    return found


def _pointers(
    hosts: Mapping[int, Host], leaders: list[Host], details: Details, selected: int
) -> dict[int, Pointers]:
    """Return the indexes that the newest leader, or the selected one, stores for each follower."""
    if not leaders or not ("indexes" in details or (selected and "terms" in details)):
        return {}
    role = next((host for host in leaders if host.id == selected), leaders[0]).server.as_leader
    stored: dict[Pointer, Mapping[int, int]] = {
        "match_index": role.match_index,
        "next_index": role.next_index,
    }
    return {
        server: tuple([(name, of[server]) for name, of in stored.items() if server in of])
        for server in (hosts if "indexes" in details else hosts.keys() & {selected})
        if hosts[server].server.role is not role
    }


def _commit(state: StageState, committed: Committed) -> Commit:
    if "commits" not in state.details:
        return Commit()
    branch = state.moment.branch
    event = max([commits[known - 1].event for commits, known in committed.logs], default=-1)
    if event < 0:
        return Commit(committed.last_index)
    start = Start(event, branch[event].time_us)
    return Commit(committed.last_index, branch.committed(event).last_index, start)


def _row(state: StageState, committed: Committed, inputs: _Inputs, server: int) -> LogRow:
    host, details = inputs.hosts[server], state.setting.around.details
    log, flights, pointers = (
        shown_log(host),
        inputs.flights.get(server, ()),
        inputs.pointers.get(server, ()),
    )
    arrivals = [coming for flight in flights if (coming := arrival_of(state.moment, flight, host))]
    expected = [entry for arrival in arrivals for entry in arrival.entries]
    own, band_end = NEVER, 0
    if "commits" in details:
        own, band_end = committed.last_index_in(log), committed.last_index
        # The band leaves out a row that has or expects another entry at a committed index.
        if own < band_end and (
            own < log.last_index
            or any(
                entry.index <= band_end and committed.event_of(entry.index, entry.term) is None
                for entry in expected
            )
        ):
            band_end = own
    is_crashed = host.status is CRASHED
    if "commit_index" in details and not is_crashed and "commit_index" not in host.unknown:
        pointers = ("commit_index", host.server.commit_index), *pointers
    body = RowBody(
        log,
        own,
        durable_index(host) if "disks" in details else NEVER,
        tuple(expected),
        NEVER,
        pointers,
        snapshot_state(host) if "snapshots" in details else "",
        is_crashed,
        host.unknown,
        state.moment.secrecy.shows_only_facts,
    )
    return LogRow(server, _head(state, host), body, band_end, tuple(arrivals))


def _head(state: StageState, host: Host) -> RowHead:
    server, status = host.server, host.status
    shown = state.servers[server.id - 1]
    name, is_broken = shown.name, shown.is_broken
    if status is CRASHED or status is PAUSED:
        return RowHead(name, "crashed" if status is CRASHED else "paused", 0, is_broken)
    if type(server.role) is Leader and "roles" in state.details:
        return RowHead(name, "crown", server.current_term, is_broken)
    return RowHead(name, None, 0, is_broken)


def snapshot_state(host: Host) -> str:
    """Return the first values in the snapshot of a server, such as “x=1 y=2”, or "" if they are unknown."""
    snapshot = (host.disk.durable if host.status is CRASHED else host.server).snapshot
    if snapshot is None or not host.unknown.isdisjoint(("snapshot", "replica", "entries")):
        return ""
    values = snapshot.replica.machine.values
    text = " ".join([f"{key}={values[key]}" for key in sorted(values)[:_LONGEST_STATE]])
    return for_display(text[:_LONGEST_STATE] + "…" * (len(text) > _LONGEST_STATE))
