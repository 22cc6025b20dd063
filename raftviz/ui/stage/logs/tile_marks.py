"""Compares entries with the committed entries and with the harm."""

import msgspec

from raftviz.core.sim.partial_state import UNKNOWN_COMMAND
from raftviz.raft.log import Entry, Log
from raftviz.ui.stage.model.cards.table import LogsTable


class TileMarks(msgspec.Struct, frozen=True, gc=False):
    """The indexes at which a row has red tiles, and red ``gaps`` at which an entry is missing.

    The other fields say which texts the tiles have.
    """

    harmed: tuple[int, ...] = ()
    gaps: tuple[int, ...] = ()
    has_commands: bool = True
    has_terms: bool = True
    has_serials: bool = False


def tile_marks(table: LogsTable) -> list[TileMarks]:
    """Return the marks of each row."""
    harm, texts = table.harm, (table.has_commands, table.has_terms, table.has_serials)
    if not (harm.tiles or harm.gaps):
        return [TileMarks((), (), *texts)] * len(table.rows)
    return [
        TileMarks(
            tuple(sorted([index for server, index in harm.tiles if server == row.server])),
            tuple(sorted([index for server, index in harm.gaps if server == row.server])),
            *texts,
        )
        for row in table.rows
    ]


def has_rival(log: Log, committed: Entry) -> bool:
    """Return whether a log has another entry at the index of a committed entry."""
    if not log.snapshot_index < committed.index <= log.last_index:
        return False
    entry = log[committed.index]
    if entry is committed or not entry.term:
        return False
    if entry.term != committed.term:
        return True
    return (
        UNKNOWN_COMMAND not in (entry.command, committed.command) and entry.text != committed.text
    )
