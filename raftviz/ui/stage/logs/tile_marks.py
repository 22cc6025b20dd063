"""Compares the visible entries with each other, with the committed entries, and with the harm."""

from collections.abc import Sequence
from operator import attrgetter

from raftviz.core.sim.partial_state import UNKNOWN_COMMAND
from raftviz.core.sim.units import NEVER
from raftviz.raft.log import Entry, Log
from raftviz.system.immutable import frequent_value
from raftviz.ui.stage.logs.model import LogsTable

_COMMAND = attrgetter("command")

_MOST_EARLIER = 64
"""The original of a repeated command is searched among this number of entries before it."""


@frequent_value
class TileMarks:
    """The indexes at which a row has special tiles. Its server knows of the commits up to ``known``.

    ``compared`` tiles show their term. At the index of each of the ``rivals``, another entry was
    committed first. ``harmed`` tiles are red, and so are the ``gaps``, at which an entry is missing.
    """

    known: int = NEVER
    compared: tuple[int, ...] = ()
    rivals: tuple[int, ...] = ()
    harmed: tuple[int, ...] = ()
    gaps: tuple[int, ...] = ()
    shows_repeats: bool = False
    is_foreign: bool = False
    """Whether a student decides for another server, which cannot see the commit index of this one."""


def tile_marks(
    table: LogsTable, indexes: Sequence[int], committed: Sequence[Entry]
) -> list[TileMarks]:
    """Return the marks of each row. ``committed`` has the committed entries at the visible ``indexes``."""
    compared, harm = _compared(table, indexes), table.harm
    return [
        TileMarks(
            row.known,
            compared,
            tuple([entry.index for entry in committed if has_rival(row.body.log, entry)]),
            tuple([index for server, index in harm.tiles if server == row.server]),
            tuple(sorted([index for server, index in harm.gaps if server == row.server])),
            table.shows_repeats,
            is_foreign=table.you not in (0, row.server),
        )
        for row in table.rows
    ]


def _compared(table: LogsTable, indexes: Sequence[int]) -> tuple[int, ...]:
    """Return the indexes at which logs differ, and those that a server compares for a request or a vote."""
    found = {*table.harmed_indexes, *table.focus.compared}
    if conflicts := table.extent.conflicts:
        found.update([index for index in indexes if index >= conflicts[0] - 1])
    for row in table.rows:
        found.update([index - 1 for name, index in row.body.pointers if name == "next_index"])
    if any(row.head.is_candidate for row in table.rows):
        found.update([row.body.log.last_index for row in table.rows])
    return tuple(sorted(found))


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


def is_repeated(log: Log, entry: Entry) -> bool:
    """Return whether an earlier entry of a log has the same request of the same client."""
    command = entry.command
    if command is None or not command.client:
        return False
    before = log.slice(max(log.snapshot_index + 1, entry.index - _MOST_EARLIER), entry.index - 1)
    return command in map(_COMMAND, before)
