"""Describes the logs in words, for tooltips and screen readers."""

from collections.abc import Iterator

from raftviz.core.explain.commit_bracket import unsound_committer
from raftviz.core.explain.copy_tally import why_uncommitted
from raftviz.core.explain.tooltips import item_lines
from raftviz.core.explain.unknown_values import UNKNOWN, value_or_unknown
from raftviz.core.session.selection import PickedServer
from raftviz.core.sim.host import CRASHED, Host, shown_log
from raftviz.raft.addresses import Naming
from raftviz.raft.log import Entry
from raftviz.raft.sentences import Phrase, Text, joined, paragraph, say
from raftviz.raft.state_machine import command_words
from raftviz.ui.stage.logs.tile_marks import has_rival
from raftviz.ui.stage.model.cards.known_commits import known_commit, shows_knowledge
from raftviz.ui.stage.model.cards.state_machines import machine_title, shown_skips
from raftviz.ui.stage.model.cards.table import LogRow, LogsTable, durable_index, leaders_of
from raftviz.ui.stage.model.state import StageState


def table_words(state: StageState, table: LogsTable) -> str:
    """Name the leader and the last entries, and say why each leader's next entry is not committed."""
    if table.you:
        return f"The logs, as far as {state.moment.naming.name(table.you)} knows them."
    naming, leaders = state.moment.naming, leaders_of(state.cluster.hosts)
    leader = f"Leader: {naming.name(leaders[0].id)}" if leaders else "No leader"
    committed = state.moment.committed.last_index
    commits = f" Last committed entry: {committed or 'none'}." if "commits" in table.details else ""
    if table.commit.committer:
        commits = f" {table.commit.committer} committed the entries up to {table.commit.end}."
    words = f"{leader}.{commits} Last entry: {table.last_index or 'none'}."
    counts = [
        tally.words(tally.next_to_commit, naming)
        if tally.leader == leaders[0].id or tally.next_to_commit > committed
        else f"{naming.name(tally.leader)} is an old leader. Its own entry {tally.next_to_commit} is not committed."
        for tally in table.tallies
    ]
    return str(paragraph(words, *counts))


def row_words(state: StageState, row: LogRow) -> Text:
    """Describe a card: its server, its facts, its state machine, its note and its indexes."""
    if state.moment.secrecy.viewpoint:
        seen = item_lines(state.moment, 0, PickedServer(row.server))
        label, note = state.moment.staging.label_of(row.server), row.note.lines if row.note else ()
        return joined("\n", filter(None, (seen, label, *map(str, row.facts), *note)))
    host = state.cluster.hosts[row.server]
    shown = next(server_state for server_state in state.servers if server_state.id == row.server)
    what, server = shown.word or shown.role, host.server
    if host.status is CRASHED and not host.unknown & {"durable", "status"}:
        what = f"{what} (this row shows the log on its disk)"
    term = value_or_unknown(host, "current_term", server.current_term)
    last = value_or_unknown(host, "log", row.body.log.last_index)
    commit = value_or_unknown(host, "commit_index", server.commit_index)
    applied = value_or_unknown(host, "last_applied", server.last_applied)
    words = say(
        "{name}: {what}[, <term> {term}], last {last:entry}, commitIndex {commit}, lastApplied "
        "{applied}",
        name=row.head.name,
        what=what,
        term=term,
        last=last,
        commit=commit,
        applied=applied,
    )
    words = joined(", ", filter(None, (words, row.head.vote, row.head.label)))
    words = joined("\n", (words, *map(str, row.facts), *_machine_lines(state, row)))
    if row.server in state.named_tallies:
        tally = next(tally for tally in state.tallies if tally.server == row.server)
        words = joined("\n", (words, tally.words))
    if row.note:
        words = joined("\n", (words, ", ".join(row.note.lines)))
    pointers = dict(row.pointers)
    if read_index := pointers.pop("read_index", 0):
        words = joined(", ", (words, f"a read waits with the read index {read_index}"))
    if pointers:
        match, following = pointers.get("match_index", UNKNOWN), pointers.get("next_index", UNKNOWN)
        stored = f"The leader stores for {row.head.name}: matchIndex {match}, nextIndex {following}"
        return joined("\n", (words, stored))
    return words


def _machine_lines(state: StageState, row: LogRow) -> Iterator[str]:
    """Describe the state machine of a card, its skipped entries, and its snapshots."""
    log = row.body.log
    if log.snapshot_index and row.body.unknown.isdisjoint(("log", "entries")):
        term = f" of term {log.snapshot_term}" if "terms" in state.details else ""
        values = f": {row.body.state}" if row.body.state else ""
        yield f"Snapshot up to entry {log.snapshot_index}{term}{values}"
    if row.machine and row.machine.values:
        texts = [chip.words for chip in row.machine.values]
        if older := row.machine.count - len(texts):
            texts.append(f"and {older} more")
        yield f"{machine_title(state).capitalize()}: {', '.join(texts)}"
    yield from map(str, row.machine_facts)
    if row.body.skipped:
        yield "Skipped as repeated: " + ", ".join(f"#{at}" for at in sorted(row.body.skipped))
    if row.incoming:
        yield f"{row.head.name} {row.incoming.words}"


def cell_words(state: StageState, table: LogsTable, row: LogRow, index: int) -> Text:
    """Describe the place of an index in a row. If nothing is there, return an empty text."""
    if table.you:
        from raftviz.core.explain.viewpoint_text import seen_entry_text  # noqa: PLC0415 - only needed for decisions

        return seen_entry_text(state.moment, row.server, index)
    host, name, log = state.cluster.hosts[row.server], row.head.name, row.body.log
    naming = state.moment.naming
    if "log" in host.unknown:
        return f"The recording does not contain the log of {name}."
    if index <= log.snapshot_index and "entries" in host.unknown:
        return f"The recording does not contain the entries of {name} up to entry {log.snapshot_index}."
    if index <= log.snapshot_index:
        values = row.body.state
        words = f"{name} has a snapshot of all entries up to entry {log.snapshot_index}."
        return f"{words}\nIt contains: {values}" if values else words
    lines = _entry_lines(state, host, log[index]) if index <= log.last_index else []
    check = table.focus.check
    lines += [
        say(
            "Just {verb} from the log of {name}: {title}.",
            verb=deletion.verb,
            name=name,
            title=_title(entry, naming),
        )
        for deletion in table.focus.deletions
        for entry in deletion.entries
        if (deletion.server, entry.index) == (row.server, index)
    ]
    if check and check.index == index and row.server in (check.leader, check.follower):
        lines.append(check.words(naming))
    lines += copies_words(table, index, naming, row.server)
    return joined("\n", dict.fromkeys(filter(None, lines)))


def copies_words(table: LogsTable, index: int, naming: Naming, leader: int = 0) -> list[Text]:
    """Say what this leader, or each leader, knows about the copies of its entry at ``index``."""
    return [
        tally.words(index, naming)
        for tally in table.tallies
        if leader in (0, tally.leader) and tally.first <= index <= tally.log.last_index
    ]


def entry_words(entry: Entry, naming: Naming) -> Phrase:
    """Describe a log entry in a few words, without its index."""
    changes = "" if entry.configuration is None else "members "
    words = command_words(entry.text) if entry.command is not None else entry.text_in(naming)
    return say("[<term> {term}, ]{changes}{words}", term=entry.term, changes=changes, words=words)


def _title(entry: Entry, naming: Naming) -> Text:
    return say("{index:Entry}, {entry}", index=entry.index, entry=entry_words(entry, naming))


def _entry_lines(state: StageState, host: Host, entry: Entry) -> list[Text]:
    naming, index, server = state.moment.naming, entry.index, host.server
    lines, concludes = [_title(entry, naming)], not state.moment.secrecy.shows_only_facts
    first = state.moment.committed.first_entry_at(index) if "commits" in state.details else None
    if first and first.term and has_rival(shown_log(host), first):
        other = entry_words(first, naming)
        template = "Not committed. Another entry was committed at this index: {other}."
        if index <= (known_commit(state, host) or 0):
            template = (
                "{me} treats it as committed, but another entry was committed first: {other}."
            )
        lines.append(say(template, me=naming.mention(host.id), other=other))
    elif "commits" in state.details:
        lines += _commit_words(state, host, entry), why_uncommitted(state.moment, index, entry.term)
    if index in shown_skips(state, host):
        lines.append("Skipped: the client's session shows that this request was executed before.")
    if "durable" in host.unknown:
        lines.append("The recording does not show whether the entry is on disk.")
    elif index <= durable_index(host):
        lines.append("On disk.")
    else:
        loss = " The entry would be lost if the server crashed now." if concludes else ""
        lines.append(f"Not on disk yet.{loss}")
    for leader in leaders_of(state.cluster.hosts)[:1] if concludes else ():
        term = leader.server.log.term_at(index)
        if index > leader.server.log.snapshot_index and term != entry.term:
            held = "no entry" if term is None else say("an entry[ from <term> {term}]", term=term)
            lines.append(
                say(
                    "The leader {leader} has {held} at this index.",
                    leader=naming.mention(leader.id),
                    held=held,
                )
            )
    if server.last_applied < index <= server.commit_index and "last_applied" not in host.unknown:
        lines.append(say("{server} has not applied the entry yet.", server=naming.mention(host.id)))
    return lines


def _commit_words(state: StageState, host: Host, entry: Entry) -> Text:
    """Say whether an entry is committed, and which servers know this."""
    hosts, index = state.cluster.hosts.values(), entry.index
    knowing = joined(
        ", ",
        (
            state.moment.naming.mention(other_host.id)
            for other_host in hosts
            if index <= other_host.server.commit_index
            and shown_log(other_host).slice(index, index) == (entry,)
        ),
    )
    if index <= state.moment.committed.last_index_in(shown_log(host)):
        committer = unsound_committer(state.moment, [shown_log(host)], index)
        if committer or not shows_knowledge(state):
            return f"{committer} committed this entry." if committer else "Committed."
        if knowing:
            return say("Committed. Servers that know about the commit: {knowing}.", knowing=knowing)
        return "Committed, but no running server knows about the commit."
    if knowing:
        return say(
            "Not committed. Servers that treat the entry as committed: {knowing}.", knowing=knowing
        )
    if all("commit_index" not in other_host.unknown for other_host in hosts):
        return "Not committed."
    return "The recording does not show whether the entry is committed."
