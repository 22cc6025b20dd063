"""Calculates where the logs panel shows each log entry."""

from math import ceil, floor

from raftviz.explain.unknown_values import UNKNOWN, value_or_unknown
from raftviz.raft.addresses import Naming
from raftviz.raft.immutable import value
from raftviz.raft.log import Entry
from raftviz.raft.state_machine import command_words
from raftviz.session.selection import PickedEntry, PickedServer
from raftviz.sim.host import Status
from raftviz.ui.common.geometry import Box
from raftviz.ui.logs.model import Cell, LogRow, LogsTable, cells

_MOST_COLUMNS = 5_000_000
"""The grid shows at least this many of the last indexes. Qt cannot scroll through many more columns."""


@value
class LogGrid:
    """The positions of rows and columns in the logs panel, in pixels.

    ``left`` is the width of the column with the servers' names, and ``top`` is the height of the
    row with the indexes. This column and this row do not scroll. Below each row, a strip with the
    height ``marks`` shows next_index and match_index.

    If the logs have very high indexes, the grid has no columns for the indexes up to ``skipped``.
    """

    left: float
    top: float
    column: float
    pitch: float
    marks: float
    width: float
    height: float
    scroll_x: float = 0.0
    scroll_y: float = 0.0
    skipped: int = 0

    @classmethod
    def of(cls, rows: int, width: float, height: float, unit: float) -> "LogGrid":
        """Return the grid for a widget of this size. ``unit`` is 1 at the normal text size."""
        top = 19 * unit
        pitch = min(max((height - top - 2) / max(rows, 1), 23 * unit), 30 * unit)
        return cls(94 * unit, top, 70 * unit, pitch, 7.5 * unit, width, height)

    def x(self, index: int) -> float:
        """Return the x coordinate of the left edge of the column for ``index``."""
        return self.left + (index - 1 - self.skipped) * self.column - self.scroll_x

    def y(self, row: int) -> float:
        """Return the y coordinate of a row's top edge. The first row has the number 0."""
        return self.top + row * self.pitch - self.scroll_y

    @property
    def entry_height(self) -> float:
        """The height of a log entry: a row without the strip below it."""
        return self.pitch - self.marks

    def cell(self, index: int, y: float) -> Box:
        """Return the rectangle of a log entry in the row at ``y``."""
        return Box(self.x(index) + 1.5, y + 1, self.column - 3, self.entry_height - 1)

    @property
    def columns(self) -> tuple[int, int]:
        """The first and the last log index that are visible."""
        first = floor(self.scroll_x / self.column) + 1
        last = floor((self.scroll_x + self.width - self.left) / self.column) + 1
        return max(1, first) + self.skipped, last + self.skipped

    def rows(self, count: int) -> range:
        """Return the numbers of the visible rows. The grid has ``count`` rows."""
        first = max(0, floor(self.scroll_y / self.pitch))
        last = floor((self.scroll_y + self.height - self.top) / self.pitch)
        return range(first, min(count - 1, last) + 1)

    def farthest(self, last_index: int) -> int:
        """Return the maximum horizontal scroll position. At this position, the last column is empty."""
        beyond = self.left + (last_index - self.skipped + 1) * self.column + 8 - self.width
        return max(0, ceil(ceil(beyond / self.column) * self.column))

    def lowest(self, count: int) -> int:
        """Return the vertical scroll position at which the last of ``count`` rows is visible."""
        beyond = self.top + count * self.pitch - self.height - 2
        return max(0, ceil(ceil(beyond / self.pitch) * self.pitch))

    def index_at(self, x: float) -> int:
        """Return the index of the column at ``x``, or 0 for the column with the server names."""
        if x < self.left:
            return 0
        return self.skipped + floor((x - self.left + self.scroll_x) / self.column) + 1

    def row_at(self, y: float, count: int) -> int | None:
        """Return the number of the row at ``y``. If there is no row, return None.

        The grid has ``count`` rows.
        """
        row = floor((y - self.top + self.scroll_y) / self.pitch)
        return row if y >= self.top and 0 <= row < count else None

    def is_mark(self, y: float) -> bool:
        """Return whether ``y`` is in the strip that shows next_index and match_index."""
        return (y - self.top + self.scroll_y) % self.pitch > self.pitch - self.marks


def skipped_indexes(last_index: int) -> int:
    """Return up to which index the grid needs no columns.

    The result rarely changes while the logs grow, so that the columns stay where they are.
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
    if at is None:
        return ""
    row, index = table.rows[at], grid.index_at(x)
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
    for cell in cells(row, index, index):
        lines = []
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
        return "\n".join(lines)
    return ""


def entry_words(cell: Cell, naming: Naming) -> str:
    """Describe a log entry in a few words, without its index."""
    if cell.entry is None:
        return "just deleted"
    state = "committed" if cell.committed else "not committed"
    return f"{_title(cell.entry, naming).partition(', ')[2]}, {state}"


def _conflict(table: LogsTable, row: LogRow, entry: Entry) -> str:
    leader, log = row.naming.name(table.newest_leader or table.leader), row.leader_log
    term = log.term_at(entry.index) if log is not None else None
    if term is None:
        return (
            f"The leader {leader} has no entry with this index yet. The next entries of {leader} will "
            "replace this entry."
        )
    return (
        f"The leader {leader} has an entry from term {term} at this index. The leader's entry will "
        "replace this entry."
    )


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
        Status.CRASHED: "crashed (this row shows the log on its disk)",
        Status.PAUSED: "paused",
    }
    what = standing.get(row.status, "leader" if row.leads else "running")
    if "durable" in row.unknown:
        what = what.partition(" (")[0]
    if "status" in row.unknown:
        what = "status unknown"
    term = value_or_unknown(row, "current_term", row.term)
    last = value_or_unknown(row, "log", row.log.last_index)
    commit = value_or_unknown(row, "commit_index", row.commit_index)
    applied = f"commit_index {commit}, last_applied {value_or_unknown(row, 'last_applied', row.last_applied)}"
    return f"{row.naming.name(row.server)}: {what}, term {term}, last entry {last}, {applied}"
