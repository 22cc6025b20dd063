"""Calculates where the logs panel shows each log entry."""

from math import ceil, floor

import attrs

from raftviz.core.explain.unknown_values import UNKNOWN, value_or_unknown
from raftviz.core.session.selection import PickedEntry, PickedServer
from raftviz.core.sim.host import Status
from raftviz.core.sim.units import NEVER
from raftviz.raft.addresses import Naming
from raftviz.raft.log import Entry
from raftviz.raft.state_machine import command_words
from raftviz.system.immutable import value
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.logs.model import Cell, LogRow, LogsTable, cells

_MOST_COLUMNS = 5_000_000
"""The user can scroll through at least this many of the last indexes. Qt cannot scroll much farther."""

_FEWEST_COLUMNS = 6
_TILE = 32
"""Up to five servers have tiles of at least this width and height, if the room allows it."""
_NARROW, _NARROWEST = _TILE + 4, 25
"""The narrowest columns with commands, and with terms only."""
_LOWEST_MARKS = 10
"""The strip below a row shrinks to this height, if the tiles then have their full height."""
_LINE, _FOOTER_LINES = 15, 5
"""The height of a line of text below the rows, and the number of these lines."""

ONE_LINE_BELOW = 26
"""In a lower row, the role stands beside the name of the server instead of below it."""

_LOWEST_ROW = 19
"""If rows of this height do not fit, the user must scroll."""


@value
class LogGrid:
    """The positions of rows and columns in the logs, in pixels.

    ``left`` is the width of the servers' names and the fold, and ``top`` is the height of the
    indexes. Each row ends with a strip of the height ``marks`` for tags, next_index and match_index.
    The ``footer`` below the rows counts the copies of entries. Texts are ``unit`` times their normal size.

    The indexes up to ``folded`` have no columns.
    """

    left: float
    top: float
    column: float
    pitch: float
    marks: float
    width: float
    height: float
    folded: int = 0
    scroll_y: float = 0.0
    unit: float = 1.0
    footer: float = 0.0

    @classmethod
    def of(
        cls,
        rows: int,
        width: float,
        height: float,
        unit: float,
        columns: int = 0,
        narrowest: int = 0,
    ) -> "LogGrid":
        """Return the grid that fills this size. ``unit`` is 1 at the normal text size.

        Texts grow with the room, but never so much that a row or the sixth column is hidden. If more
        ``columns`` are wanted than usual, they are narrower, down to ``narrowest`` pixels.
        """
        rows = max(rows, 1)
        room = min(width / 390, height / (110 + 45 * max(rows, 5)))
        unit = max(1.0, min(max(unit, min(room, 1.6)), 1.15 * room))
        left, top, line = round(82 * unit), round(22 * unit), _LINE * unit
        footer = _FOOTER_LINES * line + 4
        if height - top - footer < max(rows * 26, 130):
            footer = line + 4
        pitch = floor(min(max((height - top - footer) / rows, _LOWEST_ROW), 68 * unit))
        if pitch < ONE_LINE_BELOW and width >= 420:
            left += 30
        across = max(width - left - 4, 40)
        usual = max(floor(across / (min(max(pitch, 44), 54 * unit) + 2)), _FEWEST_COLUMNS)
        most = max(1, floor(across / (narrowest or _NARROW)))
        column = floor(across / min(max(usual, columns), most))
        marks = round(min(0.27 * pitch, 16 * unit))
        if pitch - _TILE >= _LOWEST_MARKS:
            marks = min(marks, pitch - _TILE)
        return cls(left, top, column, pitch, marks, width, height, unit=unit, footer=footer)

    @property
    def fold(self) -> float:
        """The width of the sign for folded entries, at the end of ``left``."""
        return 19 * self.unit

    @property
    def line(self) -> float:
        """The height of a line of text in the footer."""
        return _LINE * self.unit

    def x(self, index: int) -> float:
        """Return the x coordinate of the left edge of the column for ``index``."""
        return self.left + (index - 1 - self.folded) * self.column

    def y(self, row: int) -> float:
        """Return the y coordinate of a row's top edge. The first row has the number 0."""
        return self.top + row * self.pitch - self.scroll_y

    @property
    def entry_height(self) -> float:
        """The height of a log entry: a row without the strip below it."""
        return self.pitch - self.marks

    def cell(self, index: int, y: float) -> Box:
        """Return the rectangle of a log entry in the row at ``y``."""
        return Box(self.x(index) + 2, y, self.column - 4, self.entry_height)

    @property
    def column_count(self) -> int:
        """The number of visible columns."""
        return max(1, floor((self.width - self.left - 2) / self.column))

    @property
    def row_count(self) -> int:
        """The number of rows that fit."""
        return max(1, floor((self.height - self.top - self.footer) / self.pitch + 1e-6))

    @property
    def columns(self) -> tuple[int, int]:
        """The first and the last log index that are visible."""
        return self.folded + 1, self.folded + self.column_count

    def rows(self, count: int) -> range:
        """Return the numbers of the visible rows. The grid has ``count`` rows."""
        first = ceil(self.scroll_y / self.pitch)
        return range(first, min(count, first + self.row_count))

    def farthest(self, last_index: int) -> int:
        """Return how many indexes must be folded, so that the last column shows ``last_index``."""
        return max(0, last_index - self.column_count)

    def index_at(self, x: float) -> int:
        """Return the index of the column at ``x``, or 0 for the column with the server names."""
        if x < self.left:
            return 0
        return self.folded + floor((x - self.left) / self.column) + 1

    def row_at(self, y: float, count: int) -> int | None:
        """Return the number of the row at ``y``. If there is no row, return None.

        The grid has ``count`` rows.
        """
        row = floor((y - self.top + self.scroll_y) / self.pitch)
        return row if y >= self.top and row in self.rows(count) else None

    def is_mark(self, y: float) -> bool:
        """Return whether ``y`` is in the strip that shows next_index and match_index."""
        return (y - self.top + self.scroll_y) % self.pitch > self.pitch - self.marks


def grid_for(table: LogsTable, width: float, height: float, unit: float, reach: int = 0) -> LogGrid:
    """Return the grid that shows the most interesting part of the logs, with columns up to ``reach``.

    Short logs are shown completely. Long logs show their end, unless a follower is being repaired
    before this end. Tiles become narrower if this shows where the logs begin to conflict.
    """
    rows, last = len(table.rows), max(table.last_index, reach)
    grid = LogGrid.of(rows, width, height, unit, last)
    if last > grid.column_count:
        conflict = _first_conflict(table)
        narrowest = _NARROWEST if rows > 5 else _NARROW
        grid = LogGrid.of(rows, width, height, unit, last if conflict else 0, narrowest)
        if conflict and last > grid.column_count:
            grid = LogGrid.of(rows, width, height, unit, last - conflict + 2, narrowest)
    if table.shows_indexes:
        # Make room for a second line below the tiles.
        marks = max(grid.marks, min(2 * grid.marks - 4, grid.pitch - _TILE))
        grid = attrs.evolve(grid, marks=marks)
    folded = grid.farthest(last)
    repairs = [check.index for check in table.replication.checks if not check.matches]
    repairs += [
        one.entries[0].index - 1
        for one in table.replication.arrivals
        if one.conflict or (one.arrives_us < NEVER and one.entries[0].index <= folded)
    ]
    if repairs and not reach:
        folded = min(folded, max(0, min(repairs) - 1))
    return attrs.evolve(grid, folded=folded)


def _first_conflict(table: LogsTable) -> int:
    """Return the first index at which two logs have different entries, or 0."""
    logs = [row.log for row in table.rows]
    longest = max(logs, key=lambda log: log.last_index)
    common = ((longest.last_common_index(log), log.last_index) for log in logs)
    return min((same + 1 for same, last in common if same < last), default=0)


def skipped_indexes(last_index: int) -> int:
    """Return up to which index the user cannot scroll back.

    The result rarely changes while the logs grow, so that the scroll position stays valid.
    """
    return max(0, last_index // _MOST_COLUMNS - 1) * _MOST_COLUMNS


def item_at(
    table: LogsTable, grid: LogGrid, x: float, y: float
) -> PickedEntry | PickedServer | None:
    """Return the entry or the server at a position, or None."""
    at = grid.row_at(y, len(table.rows))
    return None if at is None else item_in_row(table.rows[at], grid.index_at(x))


def item_in_row(row: LogRow, index: int) -> PickedEntry | PickedServer:
    """Return the entry at ``index``. If the log has no such entry, return the server."""
    entries = row.log.slice_with_compacted(index, index) if 0 < index <= row.log.last_index else ()
    if not entries:
        return PickedServer(row.server)
    return PickedEntry(row.server, index, entries[0].term)


def tooltip_at(table: LogsTable, grid: LogGrid, x: float, y: float) -> str:
    """Return a tooltip that describes the log entry or the server at a position.

    If there is nothing at this position, return an empty text.
    """
    at = grid.row_at(y, len(table.rows))
    index = grid.index_at(x)
    if at is None:
        return "\n".join(_copies_words(table, index)) if y > grid.top else ""
    row = table.rows[at]
    if not index:
        return row_words(row)
    marked = mark_words(table, row, index) if grid.is_mark(y) else ""
    return marked or cell_words(table, row, index)


def cell_words(table: LogsTable, row: LogRow, index: int) -> str:
    """Describe the entry at ``index`` in a server's log. If there is no such entry, return an empty text."""
    if "log" in row.unknown:
        return f"The recording does not contain the log of {row.naming.name(row.server)}."
    if 0 < index <= row.log.snapshot_index and "entries" in row.unknown:
        return f"The recording does not contain the entries of {row.naming.name(row.server)} up to entry {row.log.snapshot_index}."
    if 0 < index <= row.log.snapshot_index:
        return f"{row.naming.name(row.server)} has a snapshot of all entries up to entry {row.log.snapshot_index}."
    lines = []
    for cell in cells(row, index, index):
        if cell.entry is not None:
            committed = _committed(table, cell.entry, row.naming, is_committed=cell.committed)
            lines += [_title(cell.entry, row.naming), committed, _disk(row, cell.durable)]
            if cell.conflicts:
                lines.append(_conflict(table, row, cell.entry))
            if cell.known_committed and not cell.applied:
                lines.append(f"{row.naming.name(row.server)} has not applied the entry yet.")
        if cell.gone is not None:
            lines.append(
                f"Just deleted from the log of {row.naming.name(row.server)}: {_title(cell.gone, row.naming)}."
            )
    return "\n".join((*lines, *_replication_words(table, row, index)))


def _replication_words(table: LogsTable, row: LogRow, index: int) -> list[str]:
    """Describe the check of an entry, its copies, and the entry that is on its way to this place."""
    replication, name = table.replication, row.naming.name
    lines = [
        check.words(row.naming)
        for check in replication.checks
        if check.index == index and row.server in (check.leader, check.follower)
    ]
    for one in replication.arrivals:
        if one.follower != row.server:
            continue
        if 0 < one.conflict <= index <= row.log.last_index:
            lines.append(f"A request from {name(one.leader)} will delete this entry.")
        if one.entries[0].index <= index <= one.entries[-1].index:
            entry = one.entries[index - one.entries[0].index]
            lines.append(f"On its way from {name(one.leader)}: {_title(entry, row.naming)}.")
    return [*dict.fromkeys(lines), *_copies_words(table, index, row.server)]


def _copies_words(table: LogsTable, index: int, leader: int = 0) -> list[str]:
    """Say what this leader, or each leader, knows about the copies of its entry at ``index``."""
    return [
        tally.words(index, table.rows[0].naming)
        for tally in table.replication.tallies
        if leader in (0, tally.leader) and tally.first <= index <= tally.log.last_index
    ]


def entry_words(cell: Cell, naming: Naming) -> str:
    """Describe a log entry in a few words, without its index."""
    if cell.entry is None:
        return "just deleted"
    state = "committed" if cell.committed else "not committed"
    return f"{_title(cell.entry, naming).partition(', ')[2]}, {state}"


def _conflict(table: LogsTable, row: LogRow, entry: Entry) -> str:
    leader, log = row.naming.name(table.newest_leader or table.leader), row.leader_log
    term = log.term_at(entry.index) if log is not None else None
    held = "no entry" if term is None else f"an entry from term {term}"
    return f"The leader {leader} has {held} at this index."


def _title(entry: Entry, naming: Naming) -> str:
    changes = "" if entry.configuration is None else "members "
    words = command_words(entry.text) if entry.command is not None else entry.text_in(naming)
    return f"Entry {entry.index}, term {entry.term}, {changes}{words}"


def _committed(table: LogsTable, entry: Entry, naming: Naming, *, is_committed: bool) -> str:
    """Return a text that says whether an entry is committed, and which servers know this."""
    knowing = [
        naming.name(row.server)
        for row in table.rows
        if entry.index <= row.commit_index
        and row.log.snapshot_index < entry.index <= row.log.last_index
        and row.log[entry.index] == entry
    ]
    if is_committed and knowing:
        return f"Committed. Servers that know about the commit: {', '.join(knowing)}."
    if is_committed:
        return "Committed, but no running server knows about the commit."
    if knowing:
        return f"Not committed. Servers that treat the entry as committed: {', '.join(knowing)}."
    if all("commit_index" not in row.unknown for row in table.rows):
        return "Not committed."
    return "The recording does not show whether the entry is committed."


def _disk(row: LogRow, durable: bool) -> str:  # noqa: FBT001
    if "durable" in row.unknown:
        return "The recording does not show whether the entry is on disk."
    if durable:
        return "On disk."
    return "Not on disk yet. The entry would be lost if the server crashed now."


def mark_words(table: LogsTable, row: LogRow, index: int) -> str:
    """Return a tooltip with a follower's next_index and match_index, if one of them is ``index``."""
    if not table.leader or index not in (row.next_index, row.match_index):
        return ""
    marks = (row.match_index, row.next_index)
    match, following = (UNKNOWN if mark is None else mark for mark in marks)
    values = f"The leader {row.naming.name(table.leader)} stores for {row.naming.name(row.server)}"
    return f"{values}: match_index {match}, next_index {following}"


def row_words(row: LogRow) -> str:
    """Describe a server in one line: its status, its term, and how much of its log is committed."""
    standing = {
        Status.CRASHED: f"{row.role or 'crashed'} (this row shows the log on its disk)",
        Status.PAUSED: "paused",
    }
    what = standing.get(row.status, row.role or ("leader" if row.leads else "running"))
    if "durable" in row.unknown:
        what = what.partition(" (")[0]
    if "status" in row.unknown:
        what = "status unknown"
    term = value_or_unknown(row, "current_term", row.term)
    last = value_or_unknown(row, "log", row.log.last_index)
    commit = value_or_unknown(row, "commit_index", row.commit_index)
    applied = f"commit_index {commit}, last_applied {value_or_unknown(row, 'last_applied', row.last_applied)}"
    return f"{row.naming.name(row.server)}: {what}, term {term}, last entry {last}, {applied}"
