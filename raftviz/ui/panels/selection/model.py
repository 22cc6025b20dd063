"""The texts of *Selection*: the fields of the selected item, and its last event."""

from collections.abc import Iterator, Sequence

import attrs

from raftviz.core.explain.event_words.event_text import (
    ID_FIELDS,
    flight_title,
    is_unused_field,
    lost_words,
    message_field_text,
    message_fields,
)
from raftviz.core.explain.event_words.field_text import log_size, value_words
from raftviz.core.explain.event_words.setting_text import setting_rows
from raftviz.core.explain.event_words.unknown_values import UNKNOWN, value_or_unknown
from raftviz.core.explain.findings.committed_entries import committer, entry_of, is_shown
from raftviz.core.explain.findings.receipts import is_rejected
from raftviz.core.explain.findings.unsound_commits import unsound_committer
from raftviz.core.explain.findings.vote_states import VOTE_STATES, Votes, vote_title, votes_for
from raftviz.core.explain.majorities.elections import holders_group
from raftviz.core.reference.rulebook.differences import EXTRA_FIELDS
from raftviz.core.session import selection
from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Lost
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host, Status, shown_log
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.core.sim.members import cluster_at, members_known_to, role_in_cluster
from raftviz.core.sim.moment_counts import hides_rules, known_cluster, saved_part
from raftviz.core.sim.quorum_counts import Counted, count_quorum
from raftviz.core.sim.server_fields import CLIENT_FIELDS, SERVER_FIELDS
from raftviz.core.sim.units import NEVER, in_ms
from raftviz.raft.addresses import Naming
from raftviz.raft.extensions.leader_tasks import LeaderTasks
from raftviz.raft.log import Entry
from raftviz.raft.messages import Message
from raftviz.raft.phrases import entries_text
from raftviz.raft.sentences import Text, joined, say
from raftviz.raft.server import Candidate, Follower, Leader, PreCandidate
from raftviz.system.plurals import counted
from raftviz.ui.panels.selection.cluster_model import inspect_cluster, member_rows
from raftviz.ui.panels.selection.inspection import (
    EXTRA_FOOTNOTE,
    NO_VALUE,
    FollowerRow,
    Inspection,
    SelectionRow,
    event_text,
    field_row,
    first_lines,
    paper_row,
)
from raftviz.ui.stage.model.cards.notes import note_of
from raftviz.ui.stage.model.cards.sessions import session_table
from raftviz.ui.stage.model.cards.state_machines import shown_skips
from raftviz.ui.stage.model.detail_words import NO_MEMBERS, has_unrecorded_members
from raftviz.ui.stage.model.state import stage_state

_MOST_KEY_ROWS = 40
"""Further values of a state machine share one row, because many rows would slow playback down."""


def inspect(  # noqa: C901, PLR0911 - one return for each type
    moment: Moment, picked: selection.Picked | None, marked: Sequence[Bookmark] = ()
) -> Inspection:
    """Return the texts about the selected item. If nothing is selected, describe the cluster.

    ``marked`` contains the bookmarks of the session.
    """
    # The user may have selected this item in another session. If the item belongs to a server that
    # does not exist in this session, ignore it.
    if not selection.has_servers_of(picked, moment.servers):
        return inspect_cluster(moment, marked)
    match picked:
        case selection.PickedServer(id=server):
            return inspect_server(moment, server)
        case selection.PickedClient(id=address):
            client = moment.history.part_at(moment.branch, address, moment.count)
            if isinstance(client, Client):
                return _inspect_client(moment, client)
        case selection.PickedMessage(flight_id=flight):
            found = _inspect_flight(moment, flight)
            if found is not None:
                return found
        case selection.PickedLink(source=source, target=target):
            return _inspect_link(moment, source, target)
        case selection.PickedSite(name=site) if site in moment.network.sites.names:
            return _inspect_site(moment, site)
        case selection.PickedEntry():
            return _inspect_entry(moment, picked) or inspect_server(moment, picked.server)
        case selection.PickedCommit() if is_shown(moment, picked):
            return _inspect_commit(moment, picked)
        case selection.PickedMachine(server=server):
            return _inspect_machine(moment, server)
        case selection.PickedVote():
            return _inspect_vote(moment, picked)
    return inspect_cluster(moment, marked)


def _inspect_site(moment: Moment, site: str) -> Inspection:
    servers = [it for it in moment.servers if moment.network.sites.site_of(it) == site]
    row = SelectionRow("servers", moment.naming.names(servers) if servers else NO_VALUE)
    return Inspection(site, "site", (row,))


def _inspect_client(moment: Moment, client: Client) -> Inspection:
    operation = client.operation
    answered = client.answered
    rows = [field_row(client, CLIENT_FIELDS["answered"], str(answered), is_set=answered > 0)]
    if operation is not None:
        rows += [
            _client_row(client, "operation", operation.command.text, "command"),
            SelectionRow("serial number", str(operation.command.serial)),
            _client_row(client, "operation", moment.naming.name(operation.asked), "sent to"),
            _client_row(client, "operation", str(operation.attempts), "attempt"),
            SelectionRow("waiting for", f"{in_ms(moment.time_us - operation.invoked_us):.1f} ms"),
        ]
    leader = moment.naming.name(client.leader) if client.leader else NO_VALUE
    rows.append(_client_row(client, "leader", leader, "preferred server"))
    if client.every_us:
        rows.append(_client_row(client, "every_us", f"{in_ms(client.every_us):g} ms"))
    last = moment.branch.last_change(client.id, moment.count)
    waits = "waiting for a response" if operation else "no command in progress"
    if is_rejected(moment, client):
        waits = "rejected, waiting to retry"
    subtitle = "current command unknown" if "operation" in client.unknown else waits
    return Inspection(
        moment.naming.name(client.id), f"client, {subtitle}", tuple(rows), event_text(moment, last)
    )


def _client_row(client: Client, field: str, text: str, title: str = "") -> SelectionRow:
    return field_row(client, CLIENT_FIELDS[field], text, title)


def _inspect_flight(moment: Moment, flight_id: int) -> Inspection | None:
    flight = moment.branch.flights(moment.count).get(flight_id)
    if flight is not None:
        if isinstance(flight, HeldFlight):
            return _flight_page(
                moment, flight, "held", SelectionRow("held", _since(flight, moment))
            )
        is_lost = flight.lost_us is not None and not moment.secrecy.hides_conclusions
        left_us = (flight.due_us if is_lost else flight.arrives_us) - moment.time_us
        left = f"{in_ms(max(0, left_us)):.1f} ms"
        fate = SelectionRow("will be lost in" if is_lost else "arrives in", left)
        if flight.lost_why == "untold":
            fate = SelectionRow("arrives", UNKNOWN)
        return _flight_page(moment, flight, "in flight", fate)
    number = moment.branch.ending_of(flight_id)
    if number is None or number >= moment.count:
        return None
    event = moment.branch[number].event
    if isinstance(event, Lost):
        untold = event.why == "untold"
        fate = SelectionRow(
            "delivery", UNKNOWN if untold else lost_words(event.flight, event.why, moment.naming)
        )
        return _flight_page(moment, event.flight, "delivery unknown" if untold else "lost", fate)
    ended = getattr(event, "flight", None)
    if not isinstance(ended, Flight):
        return None
    at = SelectionRow("arrived at", moment.history.times.text(moment.branch[number].time_us, 1))
    return _flight_page(moment, ended, "arrived", at)


def _since(held: HeldFlight, moment: Moment) -> str:
    left = in_ms(held.caught.arrives_us - held.since_us)
    return f"since {moment.history.times.text(held.since_us, 1)}, arrives {left:.1f} ms after it's released"


def _flight_page(moment: Moment, flight: Flight, state: str, fate: SelectionRow) -> Inspection:
    message, is_plain = flight.message, moment.secrecy.precedes_terms
    rows = [
        paper_row(
            SelectionRow(
                field, value_or_unknown(flight, field, _field_words(message, field, moment.naming))
            )
        )
        for field in message_fields(message)
        if not (is_plain and field in ID_FIELDS)
    ]
    if not is_plain and any(row.name in EXTRA_FIELDS for row in rows):
        rows = [
            attrs.evolve(row, title=f"{row.title}*") if row.name in EXTRA_FIELDS else row
            for row in rows
        ]
        rows.append(SelectionRow(EXTRA_FOOTNOTE, "", comes_first=True))
    rows += [
        SelectionRow(
            "sent at",
            value_or_unknown(flight, "sent_us", moment.history.times.text(flight.sent_us, 1)),
        ),
        fate,
    ]
    return Inspection(
        flight_title(flight, moment.naming, is_plain=is_plain),
        f"message, {state}",
        tuple(rows),
        event_text(moment, flight.cause, "Sent after this {}"),
    )


def _inspect_entry(moment: Moment, picked: selection.PickedEntry) -> Inspection | None:
    """Return the texts about a log entry, or None if the server does not have the entry.

    For a crashed server, use the log on its disk.
    """
    host = moment.history.host_at(moment.branch, picked.server, moment.count)
    server, index = host.server, picked.index
    found = server.log.slice_with_compacted(
        index, index
    ) or host.disk.durable.log.slice_with_compacted(index, index)
    if not found or found[0].term != picked.term:
        return None
    entry = found[0]
    committed = _committed_words(moment, host, picked)
    title, rows = _entry_rows(moment, entry, committed)
    is_compacted = index <= host.disk.durable.log.snapshot_index
    on_disk = "only as part of a snapshot" if is_compacted else _yes(_is_on_disk(host, entry))
    durable = value_or_unknown(host, "durable", on_disk)
    rows += [
        SelectionRow(f"on {moment.naming.name(host.id)}'s disk", durable),
        SelectionRow(
            "applied", value_or_unknown(host, "last_applied", _yes(index <= server.last_applied))
        ),
    ]
    if index <= server.log.snapshot_index:
        rows.append(SelectionRow("replaced by a snapshot", "yes"))
    place = say(
        "{server}'s entry {index}[ · <term> {term}]",
        index=index,
        server=moment.naming.name(picked.server),
        term=picked.term,
    )
    return Inspection(title, place, tuple(rows))


def _inspect_commit(moment: Moment, picked: selection.PickedCommit) -> Inspection:
    """Return the texts about an entry of the committed log. Perhaps no server has it any more."""
    committed, naming = moment.committed.log, moment.naming
    place = say("committed entry {index}", index=picked.index)
    if picked.term:
        place = say("{place}[ · <term> {term}]", place=place, term=picked.term)
    by: Text = "yes"
    if leader := committer(moment, picked):
        by = say(
            "by {leader}[ in <term> {term}]",
            leader=naming.name(leader.id),
            term=leader.current_term,
        )
    if (entry := entry_of(committed, picked)) is None:
        return Inspection("unknown entry", place, (SelectionRow("committed", by),))
    title, rows = _entry_rows(moment, entry, by)
    if rivals := [it.text_in(naming) for it in committed.entries_at(entry.index) if it != entry]:
        rows.append(SelectionRow("conflicts with", first_lines(rivals), comes_first=True))
    return Inspection(title, place, tuple(rows))


def _entry_rows(moment: Moment, entry: Entry, committed: Text) -> tuple[str, list[SelectionRow]]:
    """Return the title of an entry, and the rows that concern no single server."""
    rows = [
        SelectionRow("stored on", _holders_words(moment, entry), name="holders", comes_first=True),
        SelectionRow("committed", committed, tells_commits=True, comes_first=True),
    ]
    title = entry.text_in(moment.naming)
    if members := entry.configuration:
        title = "joint configuration" if members.outgoing else "configuration"
        rows[:0] = member_rows(members, moment.naming, comes_first=True)
        if members.outgoing:
            rows.append(
                SelectionRow(
                    "decisions need", "a majority of the old voters and a majority of the new ones"
                )
            )
    command = entry.command
    if command is not None and command.client:
        rows.append(
            SelectionRow(
                "written by",
                f"{moment.naming.name(command.client)}, serial number {command.serial}",
            )
        )
    return title, rows


def _is_on_disk(host: Host, entry: Entry) -> bool:
    log = host.disk.durable.log
    return entry.index <= log.snapshot_index or log.term_at(entry.index) == entry.term


def _holders_words(moment: Moment, entry: Entry) -> str:
    """Return the servers that have an entry, those that have not saved it, and those that have compacted it."""
    hosts, names = moment.state.hosts, moment.naming.names
    if any(host.unknown & {"log", "entries"} for host in hosts.values()):
        return UNKNOWN
    servers = sorted(holders_group(moment, entry).servers)
    if len(entries := moment.committed.log.entries_at(entry.index)) > 1:
        # After a bug, a rival can have the same term, or be the entry that a snapshot covers.
        rivals = {*entries} - {entry}
        logs = {it: shown_log(hosts[it]) for it in servers}
        servers = [
            it
            for it in servers
            if rivals.isdisjoint(logs[it].slice_with_compacted(entry.index, entry.index))
        ]
    covered = [it for it in servers if entry.index <= shown_log(hosts[it]).snapshot_index]
    holders = [it for it in servers if it not in covered]
    unsaved = [
        server
        for server in holders
        if "durable" not in hosts[server].unknown and not _is_on_disk(hosts[server], entry)
    ]
    words = names(holders) if holders else "no server"
    if unsaved and moment.secrecy.shows_saving:
        words += f" (only in memory on {names(unsaved)})"
    return f"{words}, and in a snapshot on {names(covered)}" if covered else words


def _committed_words(moment: Moment, host: Host, picked: selection.PickedEntry) -> str:
    """Return whether an entry is committed, and whether the server that stores the entry knows this."""
    is_committed = moment.committed.event_of(picked.index, picked.term) is not None
    if "commit_index" in host.unknown:
        return "yes" if is_committed else UNKNOWN
    if is_committed and (leader := unsound_committer(moment, host.server.log, picked.index)):
        return f"according to {leader}"
    knows = picked.index <= host.server.commit_index
    if knows is is_committed or host.status is Status.CRASHED:
        return _yes(is_committed)
    server = moment.naming.name(picked.server)
    return (
        f"yes, but {server} doesn't know that yet"
        if is_committed
        else f"no, but {server} treats it as committed"
    )


def _yes(so: bool) -> str:  # noqa: FBT001 - the value is the only argument
    return "yes" if so else "no"


def _inspect_vote(moment: Moment, vote: selection.PickedVote) -> Inspection:
    candidate = moment.history.host_at(moment.branch, vote.candidate, moment.count)
    voter = moment.history.host_at(moment.branch, vote.voter, moment.count)
    rows = [
        SelectionRow("term", str(vote.term)),
        SelectionRow(
            "candidate's log now", value_or_unknown(candidate, "log", log_words(candidate))
        ),
    ]
    if voter.id != candidate.id:
        voter_log = value_or_unknown(voter, "log", log_words(voter))
        rows.append(SelectionRow("voter's log now", voter_log))
    if vote in votes_for(candidate.server, moment.history.settings.cluster):
        state = Votes.of(moment.state).of_voter(candidate, vote.voter)
        rows.insert(0, SelectionRow("vote", VOTE_STATES[state]))
    return Inspection(vote_title(vote, moment.naming), "vote", tuple(rows))


def _field_words(message: Message, field: str, naming: Naming) -> Text:
    if is_unused_field(message, field):
        return NO_VALUE
    value = getattr(message, field)
    if isinstance(value, tuple):
        entries = first_lines(
            say(
                "{content} (index {index}[, <term> {term}])",
                content=e.text_in(naming),
                index=e.index,
                term=e.term,
            )
            for e in value
        )
        return entries or "none (heartbeat)"
    return message_field_text(field, value, naming)


def _inspect_link(moment: Moment, source: int, target: int) -> Inspection:
    network, rows = moment.state.network, []
    for a, b in ((source, target), (target, source)):
        state = value_words("quality", network.quality_of(a, b), moment.naming)
        if "quality" in network.unknown and (a, b) not in network.links:
            state = "latency unknown"
        rows.append(
            SelectionRow(
                f"{moment.naming.name(a)} → {moment.naming.name(b)}",
                "cut" if network.is_cut(a, b) else state,
            )
        )
    return Inspection(
        f"{moment.naming.name(source)} ↔ {moment.naming.name(target)}", "link", tuple(rows)
    )


# The state of a server


def inspect_server(moment: Moment, server_id: int) -> Inspection:
    """Describe the state of a server at a moment, and its last event."""
    host = moment.history.host_at(moment.branch, server_id, moment.count)
    last = moment.branch.last_change(server_id, moment.count)
    initial = moment.history.settings.configuration
    settings = (SelectionRow(*row, name="setting") for row in setting_rows(moment, server_id))
    role = role_in_cluster(host.server, initial) if moment.secrecy.shows("roles") else "running"
    return Inspection(
        moment.naming.name(server_id),
        _server_subtitle(host, role),
        (*_card_rows(host, moment), *_server_rows(host, moment), *settings),
        event_text(moment, last),
        followers=tuple(_follower_rows(host, moment.naming)),
    )


def _inspect_machine(moment: Moment, server: int) -> Inspection:
    host = moment.history.host_at(moment.branch, server, moment.count)
    title = moment.naming.name(server)
    if host.status is Status.CRASHED:
        return Inspection(title, "state machine, lost in the crash", ())
    applied = _number_row(host, "last_applied")
    # The values can be many, so they stand below the actions.
    rows = applied, *_key_rows(host), *_card_rows(host, moment)
    return Inspection(title, "state machine", rows)


def _key_rows(host: Host) -> Iterator[SelectionRow]:
    """Yield a row for each value, so that a click can ask which entry has set it."""
    values = sorted(host.server.replica.values.items())
    for key, value in values[:_MOST_KEY_ROWS]:
        yield SelectionRow(key, str(value), selection.PickedValue(host.id, key), name="machine")
    if not values or values[_MOST_KEY_ROWS:]:
        yield _values_row(host, "other values" if values else "values", first=_MOST_KEY_ROWS)


def _values_row(host: Host, title: str = "", first: int = 0) -> SelectionRow:
    values = sorted(host.server.replica.values.items())[first:]
    text = ", ".join(f"{key}={value}" for key, value in values) or "empty"
    return _row(host, "machine", text, title, is_set=bool(values))


def _server_subtitle(host: Host, role: str) -> Text:
    if host.refuses:
        return host.refuses
    if host.status is Status.CRASHED:
        durable = "durable" not in host.unknown
        return "crashed, showing what's on its disk" if durable else "crashed"
    paused = "paused, " if host.status is Status.PAUSED else ""
    role = "role unknown" if "role" in host.unknown else role
    term = say("[ in <term> {term}]", term=host.server.current_term)
    return say(
        "{paused}{role}{term}",
        paused=paused,
        role=role,
        term=say(", <term> unknown") if "current_term" in host.unknown else term,
    )


def _card_rows(host: Host, moment: Moment) -> Iterator[SelectionRow]:
    """Yield what a server waits for and its sessions, in the full words of its card."""
    state = stage_state(moment)
    if host.id not in state.cluster.hosts:
        return
    if note := note_of(state, host, ()):
        yield SelectionRow("now", " · ".join(note.lines))
    if sessions := session_table(state, host, shown_skips(state, host)):
        yield SelectionRow("sessions", "\n".join(row.words for row in sessions.rows))


def _vote_rows(host: Host, moment: Moment) -> Iterator[SelectionRow]:
    """Yield the state of each vote that a candidate has requested. A click explains the vote."""
    asked = votes_for(host.server, moment.history.settings.cluster)
    if not asked or "votes" in host.unknown or not moment.secrecy.shows("votes"):
        return
    votes = Votes.of(moment.state)
    for vote in asked:
        if vote.voter != host.id:
            words = VOTE_STATES[votes.of_voter(host, vote.voter)]
            yield SelectionRow(str(vote_title(vote, moment.naming)), words, vote, name="vote")


def _server_rows(host: Host, moment: Moment) -> Iterator[SelectionRow]:
    server, role = host.server, host.server.role
    voted = moment.naming.name(server.voted_for) if server.voted_for else NO_VALUE
    yield _number_row(host, "current_term")
    yield paper_row(_row(host, "voted_for", voted, is_set=bool(server.voted_for)))
    yield paper_row(_row(host, "log", log_words(host), is_set=server.log.last_index > 0))
    is_crashed = host.status is Status.CRASHED  # A crashed server has lost all data in memory.
    if not is_crashed:
        yield _number_row(host, "commit_index")
        yield _number_row(host, "last_applied")
        yield from _role_rows(host, moment)
        yield from _vote_rows(host, moment)
        if isinstance(role, Leader):
            yield from _task_rows(host.id, role.tasks, moment)
    yield from _own_member_rows(host, moment)
    if host.is_up and (host.timer_us < NEVER or "timer" in host.unknown):
        title = "next heartbeat in" if isinstance(role, Leader) else "election timeout in"
        left = f"{in_ms(max(0, host.timer_us - moment.time_us)):.1f} ms"
        yield _row(host, "timer", left, title)
    yield _row(host, "durable", _disk_words(moment, host), "on disk")
    for field in SERVER_FIELDS.values():
        if field.shown and (value := field.value_in(host)):
            yield field_row(host, field, value_words(field.name, value, moment.naming))
    if not is_crashed:
        yield _values_row(host)


def _own_member_rows(host: Host, moment: Moment) -> Iterator[SelectionRow]:
    """Yield the members that a server knows of, unless all servers have always been voters."""
    initial, hosts = moment.history.settings.configuration, moment.state.hosts.values()
    have_changed = any(shown_log(other).configurations for other in hosts)
    if len(initial.voters) == len(hosts) and not have_changed:
        return
    if has_unrecorded_members(host):
        yield SelectionRow("voters", UNKNOWN)
    elif members := members_known_to(host, initial):
        yield from member_rows(members, moment.naming)
    else:
        yield SelectionRow("voters", NO_MEMBERS)


def _row(
    host: Host, field: str, text: Text, title: str = "", *, is_set: bool = True
) -> SelectionRow:
    return field_row(host, SERVER_FIELDS[field], text, title, is_set=is_set)


def _number_row(host: Host, field: str) -> SelectionRow:
    number = SERVER_FIELDS[field].value_in(host)
    return paper_row(_row(host, field, str(number), is_set=bool(number)))


def log_words(host: Host) -> Text:
    """Return what a server's log contains, and the term of its last entry."""
    log = host.server.log
    if not log.last_index:
        return "empty"
    if "entries" in host.unknown:
        return say(
            "up to entry {last:,}[, <term> {last_term}], contents unknown",
            last=log.last_index,
            last_term=log.last_term,
        )
    last = " last" if log.last_index > 1 else ""
    if log.snapshot_index:
        last = f" last index {log.last_index:,},"
    return say(
        "{log_size}[,{last} <term> {last_term}]",
        log_size=log_size(log),
        last=last,
        last_term=log.last_term,
    )


def _role_rows(host: Host, moment: Moment) -> Iterator[SelectionRow]:
    role, naming = host.server.role, moment.naming
    if isinstance(role, Follower):
        leader = naming.name(role.leader_id) if role.leader_id else "none known"
        yield _row(host, "leader", leader, is_set=bool(role.leader_id))
    elif isinstance(role, Candidate | PreCandidate):
        what = Counted.VOTES if isinstance(role, Candidate) else Counted.PRE_VOTES
        count = count_quorum(known_cluster(moment, host.id), host.server, what)
        voters = count.agreed if hides_rules(moment) else count.counted
        granted = naming.names(voters) if voters else NO_VALUE
        refused = naming.names(role.refused) if role.refused else NO_VALUE
        yield _row(host, "granted", granted, f"{what.value}s from", is_set=bool(voters))
        yield _row(host, "refused", refused, is_set=bool(role.refused))
    elif not role.next_index and not role.match_index and "next_index" in host.unknown:
        yield paper_row(SelectionRow("next_index", UNKNOWN))
        yield paper_row(SelectionRow("match_index", UNKNOWN))


def _follower_rows(host: Host, naming: Naming) -> Iterator[FollowerRow]:
    role = host.server.role
    if not isinstance(role, Leader) or host.status is Status.CRASHED:
        return
    for follower in sorted({*role.next_index, *role.match_index} - {host.id}):
        match = role.match_index.get(follower, UNKNOWN)
        is_known = isinstance(match, int) and match > 0
        asked = selection.PickedField(host.id, "match_index", follower) if is_known else None
        yield FollowerRow(
            naming.name(follower),
            SelectionRow("nextIndex", str(role.next_index.get(follower, UNKNOWN))),
            SelectionRow("matchIndex", str(match), asked),
        )


def _task_rows(leader: int, tasks: LeaderTasks, moment: Moment) -> Iterator[SelectionRow]:
    """Yield the leader's current tasks besides log replication, such as a membership change."""
    if tasks.transfer is not None:
        yield SelectionRow("leadership transfer", f"to {moment.naming.name(tasks.transfer.target)}")
    if tasks.change is not None:
        yield SelectionRow(
            "new members",
            f"{moment.naming.names(tasks.change.voters)} (catch-up round {tasks.change.round})",
        )
    if cluster_at(moment, leader).options.reads == "lease":
        beats = max(0, tasks.lease_until - tasks.beats)
        left = f"valid for {counted(beats, 'heartbeat interval')}" if beats else "not valid"
        yield SelectionRow("lease", left)


def _disk_words(moment: Moment, host: Host) -> Text:
    disk, server = saved_part(moment, host.id, host.disk.durable), host.server
    missing: list[Text] = []
    if disk.current_term != server.current_term:
        missing.append(say("the <term>"))
    if disk.voted_for != server.voted_for:
        missing.append("the vote")
    if disk.log.last_index < server.log.last_index or disk.log is not server.log:
        kept = disk.log.last_common_index(server.log)
        if kept < server.log.last_index:
            missing.append(entries_text(kept + 1, server.log.last_index))
        elif kept < disk.log.last_index:
            missing.append(
                say(
                    "the deletion of {entries}", entries=entries_text(kept + 1, disk.log.last_index)
                )
            )
    if disk.log.snapshot_index < server.log.snapshot_index:
        missing.append("the snapshot")
    stored = (
        say("<term>, vote, log, and snapshot")
        if disk.log.snapshot_index
        else say("<term>, vote, and log")
    )
    state = say("everything except {missing}", missing=joined(", ", missing)) if missing else stored
    if host.disk.bad_bits:
        state = say("{state} (damaged)", state=state)
    return say("{state} (disk full)", state=state) if host.disk.full else state
