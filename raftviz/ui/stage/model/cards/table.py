"""The table of the rows: a pure function of the stage's state, its subject and the selection.

The table contains only what is visible. So if two tables are equal, their pictures are equal, too.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import combinations
from operator import attrgetter
from typing import Literal

import attrs
import msgspec
from msgspec.structs import replace

from raftviz.core.explain.events.subject import NO_SUBJECT, SentenceSubject
from raftviz.core.explain.findings.election import ShownElection, clock_election
from raftviz.core.explain.findings.member_changes import (
    CommittedChanges,
    MemberChange,
    MemberChanges,
    changes_in_log,
    changes_in_request,
    committed_changes,
)
from raftviz.core.explain.findings.old_entries import overwritable_index
from raftviz.core.explain.findings.receipts import Receipt
from raftviz.core.explain.harms.harm import NO_HARM, Harm
from raftviz.core.session.moves import last_move, rests
from raftviz.core.session.selection import Picked, PickedMessage, PickedServer
from raftviz.core.sim.committed_log import NOTHING_COMMITTED, CommittedLog
from raftviz.core.sim.details import PAPER_DETAILS
from raftviz.core.sim.host import Host, shown_log
from raftviz.core.sim.links.network import NOTHING, Flight
from raftviz.core.sim.secrecy.rules import Viewpoint
from raftviz.core.sim.secrecy.viewpoint import (
    asked_flight,
    has_confirmed,
    is_without_logs,
    named_index,
)
from raftviz.core.sim.units import NEVER
from raftviz.raft.addresses import STANDARD_NAMING, Naming
from raftviz.raft.log import Log
from raftviz.raft.messages import AppendEntriesRequest, InstallSnapshotRequest
from raftviz.raft.server import Follower, Leader
from raftviz.ui.base.theme.snapshot_frame import SnapshotPart
from raftviz.ui.stage.model.cards.consistency_checks import ConsistencyCheck, check_of
from raftviz.ui.stage.model.cards.facts import cards_with_members, facts_of, uses_facts
from raftviz.ui.stage.model.cards.focus import LogsFocus, focus_of
from raftviz.ui.stage.model.cards.heads import RowHead, head_of
from raftviz.ui.stage.model.cards.known_commits import known_commit
from raftviz.ui.stage.model.cards.news import news_of, seen_news, shows_check
from raftviz.ui.stage.model.cards.notes import Lines, RowNote, note_of
from raftviz.ui.stage.model.cards.promises import (
    Promises,
    ReceiptFinder,
    promises_of,
    shows_promises,
)
from raftviz.ui.stage.model.cards.read_flags import ReadFlag, read_flag
from raftviz.ui.stage.model.cards.sessions import SessionTable, card_sessions, shows_sessions
from raftviz.ui.stage.model.cards.snapshots import snapshot_parts
from raftviz.ui.stage.model.cards.state_machines import (
    IncomingSnapshot,
    MachineView,
    heading_of_machines,
    incoming_snapshot,
    is_machine_topic,
    machine_facts,
    machine_title,
    machine_view,
    shown_skips,
)
from raftviz.ui.stage.model.cards.storage import DiskShelf, disk_shelf
from raftviz.ui.stage.model.cards.waits import (
    has_lost_election,
    is_superseded,
    lagging_learners,
    shows_saving,
    skipped_followers,
)
from raftviz.ui.stage.model.state import StageState

Pointer = Literal["match_index", "next_index"]
Pointers = tuple[tuple[Pointer, int], ...]


class RowBody(msgspec.Struct, frozen=True, gc=False):
    """The entries of a row. Servers with equal logs share its picture.

    ``known`` is the commit index of the server, or None if that is hidden or unknown. Entries after
    ``durable`` are not on its disk. ``parts`` are the content of the snapshot. The row of a request
    has no tiles before the index ``first``.
    """

    log: Log
    known: int | None = None
    durable: int = NEVER
    parts: tuple[SnapshotPart, ...] = ()
    unknown: frozenset[str] = NOTHING
    first: int = 0
    skipped: frozenset[int] = frozenset()
    naming: Naming = STANDARD_NAMING
    changes: MemberChanges = ()


class LogRow(msgspec.Struct, frozen=True, gc=False, cache_hash=True):
    """The row of a server."""

    server: int
    head: RowHead
    body: RowBody
    note: RowNote | None = None
    pointers: Pointers = ()
    machine: MachineView | None = None
    incoming: IncomingSnapshot | None = None
    facts: Lines = ()
    machine_facts: Lines = ()
    """What follows the facts for a short time. No line is reserved for it, so it moves nothing."""
    index_owner: str = ""
    """The name of the leader that stores the matchIndex and the nextIndex among the ``pointers``."""
    disk: DiskShelf | None = None
    sessions: SessionTable | None = None
    read: ReadFlag | None = None

    @property
    def drawn_body(self) -> RowBody:
        """The body with neutral tiles if the server has crashed, because it then knows of no commits."""
        return msgspec.structs.replace(self.body, known=None) if self.head.is_crashed else self.body


class Extent(msgspec.Struct, frozen=True, gc=False):
    """What the columns depend on. Each log is the beginning of one of ``logs``.

    At each index of ``conflicts``, two logs begin to differ. All logs have a snapshot up to ``compacted``.
    """

    logs: tuple[Log, ...]
    last_index: int
    conflicts: tuple[int, ...] = ()
    compacted: int = 0
    has_snapshot: bool = False
    ends: tuple[int, ...] = ()
    """The indexes of the servers' last tiles, the highest first."""


@attrs.frozen
class LogsTable:
    """The rows of all servers, always in the same order. A deciding server has rows only for what it knows.

    A student decides for the server ``you``, or it is 0.
    """

    rows: tuple[LogRow, ...]
    extent: Extent
    committed: CommittedLog = NOTHING_COMMITTED
    """What the band names. It is empty if commits are hidden or unknown."""
    focus: LogsFocus = attrs.Factory(LogsFocus)
    harm: Harm = NO_HARM
    you: int = 0
    machine_title: str = ""
    """The heading of the state machines, or "" if the cards do not show them."""
    compared_machines: tuple[MachineView | None, ...] = ()
    """The state machines of all pictures that stand side by side, and so must show the same seats."""
    is_machine_topic: bool = False
    has_chosen_machine: bool = False
    """Whether the run has another state machine than the usual map, which may thus be its topic."""
    has_sessions: bool = False
    has_commands: bool = True
    has_terms: bool = True
    has_serials: bool = False
    """Whether the tiles show the serial numbers of their commands."""
    has_commits: bool = True
    has_roles: bool = True
    has_heartbeats: bool = True
    has_timers: bool = False
    tells_election: bool = attrs.field(default=False, eq=False)
    receipts: tuple[Receipt, ...] = ()
    has_seat_map: bool = False
    """Whether the seat map is drawn even without tickets."""
    selected_check: ConsistencyCheck | None = None
    """The entries that the receiver of the selected request will compare."""
    faults: str = ""
    """The partition and the cut links in one line, for a picture without a ring."""
    bug_words: tuple[str, ...] = ()
    """The texts for the badge of the enabled bugs, for a picture without a ring."""
    has_facts: bool = False
    names_indexes: bool = False
    """Whether the paper's words are shown. Their line matters more than the size of the text."""
    """Whether this run, this step or the selection uses the first line below the logs."""
    hides_commits: bool = False
    """Whether the tiles are neutral because a question or a step hides commits."""
    hides_band: bool = False
    marks_differences: bool = True
    """Whether a tile that isn't the committed entry is marked. That could answer a question."""
    hides_disks: bool = False
    hides_network: bool = False
    hidden_values: str = ""
    """The heading of the state machines, if a question hides them."""
    counted_indexes: tuple[int, ...] = ()
    """The indexes that the tallies on the ring name."""
    committed_changes: CommittedChanges = ()
    time_us: float = 0
    """The time for the progress of writes. It is 0 without writes, so that tables compare equal."""

    def at_time(self, time_us: float) -> "LogsTable":
        """Return the table with the progress of its writes at a time before the next event."""
        is_saving = any(row.disk and row.disk.writes for row in self.rows)
        return attrs.evolve(self, time_us=time_us) if is_saving else self

    @property
    def has_disks(self) -> bool:
        """Whether the cards show memory and disk separately, if there is room."""
        return any(row.disk for row in self.rows)

    @property
    def last_index(self) -> int:
        """The last index of the longest log."""
        return self.extent.last_index

    @property
    def promises(self) -> Promises:
        """What the clients were told, including the receipts of the harm."""
        harm, has_seats = self.harm, self.has_seat_map
        return promises_of(self.receipts, harm.receipts, has_seats=has_seats, has_harm=bool(harm))

    @property
    def fullest_machine(self) -> MachineView | None:
        """The state machine with the most values, if any has one."""
        machines = self.compared_machines or [row.machine for row in self.rows]
        filled = [machine for machine in machines if machine and machine.values]
        return max(filled, key=lambda machine: machine.count, default=None)

    @property
    def harmed_indexes(self) -> tuple[int, ...]:
        """The indexes of the entries in conflict, and of the entries of broken receipts."""
        harm = self.harm
        promised = [receipt.entry.index for receipt in harm.receipts if receipt.entry]
        return tuple(sorted({*promised, *[index for _, index in harm.tiles | harm.gaps]}))

    @property
    def used_index(self) -> int:
        """The last index at which a row has an entry, a deleted entry or a gap."""
        ends = [deletion.entries[-1].index for deletion in self.focus.deletions]
        return max([self.last_index, self.committed.last_known, *self.harmed_indexes, *ends])

    @property
    def named_indexes(self) -> tuple[int, ...]:
        """The indexes that are folded last: the ends of the harm and of the subject's entries."""
        harmed, entries = self.harmed_indexes, self.focus.entries
        return *harmed[:1], *harmed[-1:], *[entry.index for entry in entries[-1:] + entries[:1]]

    @property
    def changes(self) -> frozenset[MemberChange]:
        """The changes of the members that tiles name. Their columns can be wider than others."""
        kept = [change for row in self.rows for change in row.body.changes]
        kept += [change for _, change in self.committed_changes]
        return frozenset(kept).union(*[deletion.changes for deletion in self.focus.deletions])

    def place_of(self, server: int) -> int:
        """Return the number of a server's row, from 0."""
        return [row.server for row in self.rows].index(server)


class RowBuilder:
    """Creates the rows of successive states. An event changes one server, so most rows can be used again."""

    def __init__(self) -> None:
        self.extent_of = lru_cache(maxsize=1)(extent_of)
        self.finder = ReceiptFinder()
        self._shared: object = None
        self._last: dict[int, tuple[Host, object, LogRow]] = {}

    def rows(
        self,
        state: StageState,
        news: Mapping[int, Lines],
        pointers: Mapping[int, Pointers],
        *,
        has_values: bool,
        index_owner: str,
    ) -> Iterator[LogRow]:
        """Yield the rows. All that a row depends on besides its host must be in ``shared`` or ``basis``."""
        moment, hosts = state.moment, state.cluster.hosts
        with_members = cards_with_members(state)
        has_machine_facts = has_values or shows_sessions(state)
        secrets = moment.secrecy, moment.staging, moment.hides_bug, moment.history.is_bug_hunt
        shared = moment.branch, moment.naming, secrets, state.backdrop, has_values, with_members
        # The note of a recording can also depend on the last event.
        if shared != self._shared or moment.history.is_recording:
            self._shared, self._last = shared, {}
        clients = [(client.id, client.contact) for client in state.clients if client.is_recent]
        committed = moment.committed
        for (server, host), shown in zip(hosts.items(), state.servers, strict=True):
            lines, indexes = news.get(server, ()), pointers.get(server, ())
            incoming, last = incoming_snapshot(state, host), self._last.get(server)
            tally = state.named_tallies.get(server)
            is_ahead = host.server.last_applied > committed.last_index
            leads = type(host.server.role) is Leader
            commits = (is_ahead or leads) and [known for _, known in committed.logs]
            lagging = leads and (
                lagging_learners(state, host.server),
                skipped_followers(state, host.server),
                is_superseded(state, host.server),
                overwritable_index(moment, host.server),
            )
            owner, read = index_owner if indexes else "", read_flag(state, host)
            count = tally, has_lost_election(state, host)
            basis = shown, lines, indexes, owner, incoming, commits, clients, count, lagging, read
            if last is None or last[0] is not host or last[1] != basis:
                skipped = shown_skips(state, host)
                body = _body(state, host, known_commit(state, host))
                row = LogRow(
                    server,
                    head_of(state, host),
                    replace(body, skipped=frozenset(skipped)) if skipped else body,
                    note_of(state, host, lines),
                    indexes,
                    self._machine(state, host) if has_values else None,
                    incoming,
                    facts_of(state, host, body.known),
                    machine_facts(state, host) if has_machine_facts or skipped else (),
                    owner,
                    disk_shelf(state, host),
                    sessions=card_sessions(state, host, skipped),
                    read=read,
                )
                last = self._last[server] = host, basis, row
            yield last[2]

    def _machine(self, state: StageState, host: Host) -> MachineView | None:
        """Return the end of a card."""
        for other, _, row in self._last.values():
            is_same = (
                other.server.replica is host.server.replica
                and other.server.last_applied == host.server.last_applied
                and (other.status, other.unknown) == (host.status, host.unknown)
            )
            if is_same and row.machine and not state.harm.values:
                return row.machine
        return machine_view(state, host)


def logs_table(
    state: StageState,
    subject: SentenceSubject = NO_SUBJECT,
    selected: Picked | None = None,
    builder: RowBuilder | None = None,
    *,
    adds_indexes: bool = True,
) -> LogsTable:
    """Return what the rows show. For many successive states, pass the same ``builder`` to save time.

    With ``adds_indexes``, a selected or sending leader shows its indexes even if they aren't among the details.
    """
    if viewpoint := state.moment.secrecy.viewpoint:
        return _seen_table(state, viewpoint)
    moment, hosts, details = state.moment, state.cluster.hosts, state.details
    request = _selected_request(state, selected)
    leaders, has_commits = leaders_of(hosts), "commits" in details
    focus = focus_of(state, subject)
    if checks := focus.checks:
        focus = replace(focus, checks=tuple(it for it in checks if shows_check(state, it, focus)))
    election = election_of(state, subject)
    has_indexes = adds_indexes or "indexes" in details
    leader, followers = _chosen_leader(state, leaders if has_indexes else [], selected, request)
    # On the card of another leader, the indexes would look like its own.
    pointers = _pointers(leader, {*followers}.difference(host.id for host in leaders))
    owner = moment.naming.name(leader.id) if leader else ""
    # On a slide, another line would change the size of all texts.
    is_chosen = request is not None or isinstance(selected, PickedServer)
    selects_pointers = bool(pointers) and is_chosen and not state.has_brief_notes
    news = news_of(state, focus, election)
    title = machine_title(state)
    builder = builder or RowBuilder()
    rows = tuple(builder.rows(state, news, pointers, has_values=bool(title), index_owner=owner))
    logs = _logs(rows)
    extent = builder.extent_of(tuple(logs))
    committed = moment.committed.log if has_commits else NOTHING_COMMITTED
    has_promises = shows_promises(state)
    return LogsTable(
        rows,
        extent,
        committed,
        focus,
        _with_all_copies(state.harm, rows, committed),
        has_terms="terms" in details,
        has_serials="sessions" in details,
        has_commits=has_commits,
        has_roles="roles" in details,
        has_heartbeats="heartbeats" in details,
        has_timers="timers" in details and not state.is_whiteboard,
        tells_election=election is not None,
        machine_title=title,
        is_machine_topic=bool(title) and is_machine_topic(state),
        has_chosen_machine=moment.history.settings.options.machine != "map",
        has_sessions=bool(title)
        and ("sessions" in details or any(row.body.skipped for row in rows)),
        receipts=builder.finder.receipts(state) if has_promises else (),
        has_seat_map=has_promises and moment.history.settings.options.machine == "seats",
        selected_check=check_of(request, hosts[request.target])
        if request and "log_checks" in state.details
        else None,
        faults="   ·   ".join(_faults(state)),
        bug_words=state.backdrop.bug_words,
        has_facts=selects_pointers or any(row.facts for row in rows) or uses_facts(state),
        names_indexes=details >= PAPER_DETAILS,
        committed_changes=committed_changes(moment) if has_commits else (),
        hides_commits=moment.secrecy.says_commits_hidden,
        hides_band=moment.secrecy.says_band_hidden and bool(extent.last_index),
        marks_differences=not moment.secrecy.hides_results,
        hides_disks=moment.secrecy.says_disks_hidden,
        hidden_values=heading_of_machines(state)
        if not title and moment.secrecy.says_values_hidden
        else "",
        counted_indexes=tuple([tally.entry_index for tally in state.tallies if tally.entry_index]),
    ).at_time(moment.time_us)


def _with_all_copies(harm: Harm, rows: Sequence[LogRow], committed: CommittedLog) -> Harm:
    """Return a harm whose entries are red on every server that has them. A broken rule only marks its server."""
    if not harm or (harm.servers and not committed.conflicts):
        return harm
    logs = {row.server: row.body.log for row in rows}
    entries = [entry for index in committed.conflicts for entry in committed.entries_at(index)]
    for server, index in () if harm.servers else harm.tiles:
        entries += logs[server].slice(index, index) if server in logs else ()
    copies = {
        (server, entry.index)
        for server, log in logs.items()
        for entry in entries
        if entry in log.slice(entry.index, entry.index)
    }
    return attrs.evolve(harm, tiles=harm.tiles | copies)


def _seen_table(state: StageState, viewpoint: Viewpoint) -> LogsTable:
    """Return the rows as the deciding server knows them: the message, its own log, and what it counts."""
    you, hosts, details = viewpoint.server, state.cluster.hosts, state.details
    me, has_indexes, news = hosts[you].server, "indexes" in details, seen_news(state, you)
    is_asked = not viewpoint.decision and state.moment.secrecy.features("indexes")
    next_index = me.role.next_index if is_asked and isinstance(me.role, Leader) else {}
    flight = asked_flight(state.moment)
    sender = flight.source if flight and flight.source in hosts else 0
    named = named_index(flight) if flight else None
    counts, first = named is None and not isinstance(me.role, Follower), named or 0
    if is_without_logs(state.moment.secrecy):
        counts, first = False, first + 1
    elif named is not None and "log_checks" in state.moment.secrecy.untaught:
        first += 1
    rows = []
    for server in hosts if counts else dict.fromkeys(filter(None, (sender, you))):
        host = hosts[server]
        log = host.server.log
        if flight and named is not None:
            changes = changes_in_request(state.moment, flight)
        else:
            changes = changes_in_log(state.moment, host)
        body = RowBody(log, first=first, naming=state.moment.naming, changes=changes)
        pointers: Pointers = ()
        if server == you:
            has_commits = state.moment.secrecy.shows_own_commits
            body = _body(state, host, me.commit_index if has_commits else None)
        elif has_confirmed(host):
            # The follower has the entries of the leader's snapshot, but perhaps no snapshot.
            body = msgspec.structs.replace(body, unknown=frozenset({"entries"}))
        if has_indexes and has_confirmed(host):
            pointers = (("match_index", log.last_index),)
        if has_indexes and server in next_index:
            pointers += (("next_index", next_index[server]),)
        note = note_of(state, host, news.get(server, ()))
        facts = facts_of(state, host, body.known)
        head, owner = head_of(state, host), state.moment.naming.name(you) if pointers else ""
        row = LogRow(server, head, body, note, pointers, facts=facts, index_owner=owner)
        read = read_flag(state, host) if server == you else None
        rows.append(replace(row, read=read, disk=disk_shelf(state, host)))
    # If the logs are long, the columns around the end of each known part stay visible.
    logs = _logs(tuple(rows))
    ends = {(named or 0) + 1, me.commit_index + 1, *[log.last_index for log in logs]} - {0, 1}
    found = extent_of(logs)
    extent = Extent(found.logs, found.last_index, tuple(sorted(ends)), 0, found.has_snapshot)
    return LogsTable(
        tuple(rows),
        extent,
        you=you,
        hides_network=state.network_view == "hidden",
        has_terms="terms" in details,
        has_serials="sessions" in details,
        has_commits="commits" in details,
        has_roles="roles" in details,
        has_facts=uses_facts(state),
        # On a slide, a key would change the size of all texts.
        hides_commits=state.moment.secrecy.says_commits_hidden
        and not (state.moment.secrecy.shows_own_commits or state.has_brief_notes),
    )


def _body(state: StageState, host: Host, known: int | None) -> RowBody:
    durable = durable_index(host) if shows_saving(state, host) else NEVER
    log = shown_log(host)
    return RowBody(
        log,
        known,
        durable if durable < log.last_index else NEVER,
        snapshot_parts(state, host),
        host.unknown,
        naming=state.moment.naming,
        changes=changes_in_log(state.moment, host),
    )


def _logs(rows: tuple[LogRow, ...]) -> list[Log]:
    return [row.body.log for row in rows] + [row.disk.stored.log for row in rows if row.disk]


def leaders_of(hosts: Mapping[int, Host]) -> list[Host]:
    """Return the running leaders, beginning with the one of the highest term."""
    found = [host for host in hosts.values() if type(host.server.role) is Leader and host.is_up]
    return sorted(found, key=_TERM, reverse=True) if len(found) > 1 else found


_TERM, _LAST_INDEX = attrgetter("server.current_term"), attrgetter("last_index")


def extent_of(logs: Sequence[Log]) -> Extent:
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
    if len({*snapshots}) > 1:  # Commands that another server has compacted still need their width.
        different.append(max(logs, key=lambda log: log.last_index - log.snapshot_index))
    ends = {log.last_index for log in logs if log.last_index > log.snapshot_index}
    return Extent(
        tuple(different),
        last,
        tuple(sorted(conflicts)),
        min(snapshots),
        any(snapshots),
        tuple(sorted(ends, reverse=True)),
    )


def durable_index(host: Host) -> int:
    """Return up to which index the shown log is on the disk. If this is unknown, assume the whole log."""
    log, stored = shown_log(host), host.disk.durable.log
    if "durable" in host.unknown:
        return log.last_index
    return max(log.last_common_index(stored), stored.snapshot_index)


def election_of(state: StageState, subject: SentenceSubject) -> ShownElection | None:
    """Return the election whose votes the cards tell, or None."""
    moment = state.moment
    if not moment.secrecy.shows_elections:
        return None
    if state.is_whiteboard:
        return state.whiteboard_election
    return (
        None
        if moment.secrecy.hides_explanations
        else clock_election(moment, state.cluster, subject.number)
    )


def _selected_request(state: StageState, selected: Picked | None) -> Flight | None:
    """Return the selected message, if a leader has sent it to a follower."""
    if not isinstance(selected, PickedMessage):
        return None
    flight = state.cluster.flights.get(selected.flight_id)
    is_request = flight and type(flight.message) in (AppendEntriesRequest, InstallSnapshotRequest)
    return flight if is_request else None


def _pointers(leader: Host | None, followers: set[int]) -> dict[int, Pointers]:
    """Return the indexes that one leader stores for its followers."""
    pointers: dict[int, Pointers] = {}
    if leader:
        role = leader.server.as_leader
        stored: dict[Pointer, Mapping[int, int]] = {
            "match_index": role.match_index,
            "next_index": role.next_index,
        }
        for server in followers:
            known = (name for name in stored if name not in leader.unknown)
            pointers[server] = tuple(
                [(name, stored[name][server]) for name in known if server in stored[name]]
            )
    return pointers


def _chosen_leader(
    state: StageState, leaders: list[Host], selected: Picked | None, request: Flight | None
) -> tuple[Host | None, Sequence[int]]:
    """Return the leader whose indexes the rows show, and the followers for which they show them."""
    moment, everyone = state.moment, [*state.cluster.hosts]
    sender, receivers = 0, everyone
    if isinstance(selected, PickedServer):
        sender = selected.id
    elif request:
        sender, receivers = request.source, [request.target]
    elif state.is_whiteboard and not rests(moment) and (move := last_move(moment)):
        reach = move.act.reach
        if reach and AppendEntriesRequest in reach.requests:
            sender, receivers = reach.sender, [*reach.receivers]
    chosen = next((host for host in leaders if host.id == sender), None)
    if "indexes" in state.details:
        return chosen or next(iter(leaders), None), everyone
    return chosen if moment.secrecy.shows_selected_indexes else None, receivers


def _faults(state: StageState) -> Iterator[str]:
    name, backdrop = state.moment.naming.name, state.backdrop
    if backdrop.groups:
        yield "Partition: " + " | ".join(" ".join(map(name, group)) for group in backdrop.groups)
    if cuts := sorted(backdrop.network.cuts):
        yield "Cut: " + ", ".join(f"{name(source)} → {name(target)}" for source, target in cuts)
