"""Describes the table of the cards in words, for tooltips and screen readers."""

from collections.abc import Iterable, Iterator

from raftviz.core.explain.event_words.field_text import entry_words
from raftviz.core.explain.event_words.unknown_values import UNKNOWN
from raftviz.core.explain.findings.committed_entries import commits_at, entry_of
from raftviz.core.explain.findings.member_changes import MemberChanges, change_at
from raftviz.core.session.selection import PickedCommit
from raftviz.core.sim.partial_state import UNKNOWN_COMMAND
from raftviz.core.sim.secrecy.viewpoint import LAST, PREVIOUS
from raftviz.raft.addresses import Naming
from raftviz.raft.log import Entry
from raftviz.raft.sentences import Text, as_phrase, say
from raftviz.system.word_lists import listed
from raftviz.ui.stage.logs.shelves import queue_tokens
from raftviz.ui.stage.logs.tile_marks import is_committed_entry
from raftviz.ui.stage.model.cards.snapshots import parts_words
from raftviz.ui.stage.model.cards.table import LogRow, LogsTable

DIFFERS_WORDS = "A different entry is committed at this index."


def table_words(table: LogsTable) -> str:
    """Name the leaders, the last entry, the band, and what the clients were told."""
    if table.you:
        return f"What {table.rows[table.place_of(table.you)].head.name} knows about the logs."
    parts, committed = [], table.committed
    if leaders := [row.head.name for row in table.rows if row.head.is_leader]:
        parts.append(f"{'Leaders' if len(leaders) > 1 else 'Leader'}: {listed(leaders)}.")
    if committed.last_index:
        parts.append(f"Committed: entries up to {committed.last_index}.")
    parts += [f"Different entries were committed at index {at}." for at in committed.conflicts]
    parts.append(f"Last entry: {table.last_index or 'none'}.")
    tickets, results, confirmed, _ = table.promises
    parts += [f"{'Torn ticket' if it.is_broken else 'Ticket'} for {it.words}." for it in tickets]
    for result in sorted({*confirmed, *results}):
        title = "Broken receipt" if result.is_broken else "Receipt"
        place = f" for entry {result.entry_index}" if result.entry_index else ""
        parts.append(f"{title}{place}: {result.text}.")
    return " ".join(parts)


def cards_text(table: LogsTable) -> str:
    """Describe all cards with their entries, as the alternative text of an image."""
    lines = [table_words(table)]
    for index in range(table.extent.compacted + 1, table.committed.last_known + 1):
        lines += [commit_words(table, it) for it in commits_at(table.committed, index)]
    for row in table.rows:
        indexes = range(row.body.log.snapshot_index + 1, table.used_index + 1)
        lines += row_words(table, row), *(cell_words(table, row, index) for index in indexes)
    return " ".join(f"{line.removesuffix('.')}." for text in lines for line in text.splitlines())


def commit_words(table: LogsTable, picked: PickedCommit) -> str:
    """Describe an entry of the band."""
    entry = entry_of(table.committed, picked) or Entry(picked.index, 0, UNKNOWN_COMMAND)
    changes = tuple(change for other, change in table.committed_changes if other == entry)
    title = _title(entry, table.rows[0].body.naming, changes)
    lines: list[Text] = [say("Committed: {title}", title=title)]
    if len(table.committed.entries_at(picked.index)) > 1:
        lines.append(
            "This entry is red because a different entry was also committed at the same index."
        )
    return _text(table, lines)


def row_words(table: LogsTable, row: LogRow, details: Iterable[str] = ()) -> str:
    """Describe a card: its server, its facts, its state machine, its note and its indexes."""
    head, body = row.head, row.body
    parts = [head.role, f"term {head.term_text}" if head.term_text else ""]
    if head.is_crashed and body.unknown.isdisjoint(("durable", "status")):
        parts[0] += " (this row shows the log on its disk)"
    if table.you in (0, row.server):
        parts.append(f"last entry {UNKNOWN if 'log' in body.unknown else body.log.last_index}")
    if body.known is not None and not head.is_crashed:
        parts.append(f"commitIndex {body.known}")
    parts += head.vote, head.label, head.site, "marked in red" if head.is_broken else ""
    about = ", ".join(filter(None, parts))
    title = f"{head.name}: {about}" if about else head.name
    note = ", ".join(row.note.lines) if row.note else ""
    lines = (
        title,
        *_disk_lines(row),
        *row.facts,
        *_machine_lines(table, row),
        note,
        *(row.read.words if row.read else ()),
        *_pointer_lines(row),
    )
    return _text(table, (*lines, *details))


def _disk_lines(row: LogRow) -> Iterator[str]:
    if disk := row.disk:
        yield from disk.words
        if row.head.is_crashed:
            yield "Its memory is empty"
        if disk.queue:
            yield f"Waiting for the disk: {', '.join(text for text, _ in queue_tokens(disk.queue))}"


def _pointer_lines(row: LogRow) -> Iterator[str]:
    names = {"match_index": "matchIndex", "next_index": "nextIndex"}
    if stored := [f"{names[name]} {index}" for name, index in row.pointers if name in names]:
        yield f"The leader, {row.index_owner}, keeps these values for {row.head.name}: {', '.join(stored)}"


def _machine_lines(table: LogsTable, row: LogRow) -> Iterator[str]:
    """Describe the state machine of a card, its skipped entries, and its snapshots."""
    log = row.body.log
    if log.snapshot_index and row.body.unknown.isdisjoint(("log", "entries")):
        term = f" from term {log.snapshot_term}" if row.head.term_text else ""
        values = f" ({parts_words(row.body.parts)})" if row.body.parts else ""
        yield f"Snapshot up to entry {log.snapshot_index}{term}{values}"
    if row.machine and row.machine.values:
        texts = [chip.words for chip in row.machine.values]
        if older := row.machine.count - len(texts):
            texts.append(f"and {older} more")
        yield f"{table.machine_title.capitalize()}: {', '.join(texts)}"
    yield from map(str, row.machine_facts)
    if row.sessions:
        yield f"Sessions: {', '.join(session.words for session in row.sessions.rows)}"
    if row.body.skipped:
        yield "Skipped as duplicates: " + ", ".join(f"#{at}" for at in sorted(row.body.skipped))
    if row.incoming:
        yield f"{row.head.name} {row.incoming.words}"


def cell_words(table: LogsTable, row: LogRow, index: int, details: Iterable[str] = ()) -> str:
    """Describe the place of an index in a row. If nothing is there, return an empty text."""
    name, body, log = row.head.name, row.body, row.body.log
    if table.you and index <= log.snapshot_index:
        return f"Entry {index} is in a snapshot."
    if "log" in body.unknown:
        return "" if table.you else f"The recording doesn't include {name}'s log."
    if index <= log.snapshot_index and "entries" in body.unknown:
        return f"The recording doesn't include {name}'s entries up to entry {log.snapshot_index}."
    if index <= log.snapshot_index:
        words = f"{name} has a snapshot that covers everything up to entry {log.snapshot_index}."
        return f"{words}\nIt contains {parts_words(body.parts)}" if body.parts else words
    has_tile = body.first <= index <= log.last_index
    title = _title(log[index], body.naming, body.changes) if has_tile else ""
    return _text(table, (title, *details, *_mark_lines(table, row, index)))


def _mark_lines(table: LogsTable, row: LogRow, index: int) -> Iterator[Text]:
    naming = row.body.naming
    if (
        table.marks_differences
        and is_committed_entry(row.body.log, index, table.committed) is False
    ):
        yield DIFFERS_WORDS
    if index in row.body.skipped:
        yield "Skipped because the client's session shows that this request was already executed."
    for deletion in table.focus.deletions:
        for entry in deletion.entries:
            if (deletion.server, entry.index) == (row.server, index):
                yield say(
                    "Just {verb} from {name}'s log: {title}.",
                    verb=deletion.verb,
                    name=row.head.name,
                    title=_title(entry, naming, deletion.changes),
                )
    for check in table.focus.checks:
        if check.index == index and row.server in (check.leader, check.follower):
            yield check.words(naming)
    if (row.server, index) in table.harm.tiles:
        yield "This entry is marked in red."
    if (row.server, index) in table.harm.gaps:
        yield f"Entry {index} is missing, and the gap is marked in red."


def _title(entry: Entry, naming: Naming, changes: MemberChanges = ()) -> Text:
    if entry.command is UNKNOWN_COMMAND and not entry.term:
        return f"Entry {entry.index}, unknown"
    if entry.command is PREVIOUS or entry.command is LAST:
        return say("{index:Entry}[, <term> {term}]", index=entry.index, term=entry.term)
    title = say("{index:Entry}, {entry}", index=entry.index, entry=entry_words(entry, naming))
    if (change := change_at(changes, entry.index)) and change.words:
        return say("{title} ({change})", title=title, change=change.words)
    return title


def _text(table: LogsTable, lines: Iterable[Text]) -> str:
    """Join the lines that are neither empty nor repeated. If the cards show no terms, omit them."""
    if not any(row.head.term_text for row in table.rows):
        lines = [as_phrase(line).without("terms") for line in lines]
    return "\n".join(dict.fromkeys(filter(None, map(str, lines))))
