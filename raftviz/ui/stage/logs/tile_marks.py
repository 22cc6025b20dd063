"""Compares entries with the committed entries and with the harm."""

import msgspec

from raftviz.core.sim.partial_state import UNKNOWN_COMMAND
from raftviz.raft.log import Entry, Log
from raftviz.ui.stage.model.cards.table import LogsTable


class TileMarks(msgspec.Struct, frozen=True, gc=False):
    """The indexes at which a row has red tiles, and red ``gaps`` at which an entry is missing.

    The tiles of a figure have no commands, as in the paper.
    """

    harmed: tuple[int, ...] = ()
    gaps: tuple[int, ...] = ()
    has_commands: bool = True


def tile_marks(table: LogsTable) -> list[TileMarks]:
    """Return the marks of each row."""
    harm = table.harm
    if not (harm.tiles or harm.gaps):
        return [TileMarks((), (), table.has_commands)] * len(table.rows)
    return [
        TileMarks(
            tuple(sorted([index for server, index in harm.tiles if server == row.server])),
            tuple(sorted([index for server, index in harm.gaps if server == row.server])),
            table.has_commands,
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
