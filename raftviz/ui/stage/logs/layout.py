"""Calculates where the logs show each row and each column."""

from functools import lru_cache
from math import floor
from typing import NamedTuple

from raftviz.core.session.selection import PickedEntry, PickedServer
from raftviz.system.immutable import frequent_value
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.stage.logs.columns import (
    Column,
    ColumnRoom,
    columns_for,
    shown_indexes,
    tight_width,
)
from raftviz.ui.stage.logs.model import LogRow, LogsTable

_MOST_COLUMNS = 5_000_000
"""The user can scroll through at least this many of the last indexes. Qt cannot scroll much farther."""

_MOST_NAMED = 12
"""Of more entries of the subject, only these and the last one ask for a column."""

_LARGEST_PX = 20
"""Texts grow with the room up to this size."""

_LOWEST, _TWO_LINES, _HIGHEST = 1.6, 2.8, 3.9
"""The heights of rows, as multiples of the text size."""

USUAL_VALUES = 5.6
"""The width of the values, as a multiple of their text size."""

COMMITTED = "committed"

KEY_WORDS = {
    "match_index": "matchIndex",
    "next_index": "nextIndex",
    "read_index": "read index",
    "memory": "only in memory",
}
"""The words that explain the signs of details below the logs."""


class LogsRoom(NamedTuple):
    """The size of the logs' area, the text size that the user wants, and the smallest one, in pixels."""

    width: float
    height: float
    size: int = 12
    least: int = 12
    is_centered: bool = False
    has_buttons: bool = False
    """Whether the rows of a whiteboard leave room for the buttons that make moves."""
    is_slide: bool = False
    """Whether large text matters more than room for later entries and values."""
    has_fates: bool = False
    """Whether the rows of a whiteboard leave room for a word below each tile."""


@frequent_value
class RowShape:
    """What all rows have in common: their columns, the height of tiles, and the text sizes."""

    columns: tuple[Column, ...]
    left: float
    high: float
    size: int
    small: int

    @property
    def right(self) -> float:
        """The x coordinate at which the last column ends."""
        return self.columns[-1].x + self.columns[-1].w if self.columns else self.left

    def column_of(self, index: int) -> Column | None:
        """Return the column or the fold that contains an index."""
        for column in self.columns:
            if index <= column.last:
                return column if index >= column.first else None
        return None

    def end_of(self, index: int) -> float:
        """Return where the columns end that contain no index above this one."""
        for column in self.columns:
            if column.last > index:
                return column.x
        return self.right

    def tile(self, column: Column, y: float = 0.0) -> Box:
        """Return the rectangle of a tile in the row at ``y``."""
        return Box(column.x + 2, y, column.w - 4, self.high)


@frequent_value
class RowPlaces:
    """The vertical positions. ``tops`` has the upper edge of the tiles of each row, even of a hidden one.

    The ``visible`` rows end at ``bottom``. Lines of text follow; ``key`` has the signs that each of the
    last lines explains. If ``has_deleted_line`` is true, deleted entries have a line below their row.
    """

    tops: tuple[float, ...]
    visible: range
    pitch: int
    top: float
    bottom: float
    line: int
    key: tuple[tuple[str, ...], ...]
    has_deleted_line: bool


@frequent_value
class LogGrid:
    """The positions of rows and columns, in pixels. The names begin at ``names_x``.

    While the user scrolls, ``column_count`` indexes have a column.
    """

    room: LogsRoom
    shape: RowShape
    places: RowPlaces
    names_x: float
    column_count: int
    values: Column | None = None
    """The place of the values of the state machines."""

    @property
    def indexes(self) -> list[int]:
        """The indexes that have a column."""
        return [column.first for column in self.shape.columns if not column.is_fold]

    def cell(self, index: int, at: int) -> Box | None:
        """Return the rectangle of a tile in the row ``at``, or None if it is folded or hidden."""
        column = self.shape.column_of(index)
        if column is None or column.is_fold or at not in self.places.visible:
            return None
        return self.shape.tile(column, self.places.tops[at])

    def head(self, at: int) -> Box:
        """Return the rectangle of the name and the sign in the row ``at``."""
        wide = self.shape.left - self.names_x - 6
        return Box(self.names_x, self.places.tops[at], wide, self.shape.high)

    def index_at(self, x: float) -> int:
        """Return the index of the column at ``x``, or 0 for the names, folds and empty room."""
        found = (column for column in self.shape.columns if column.x <= x < column.x + column.w)
        return next((column.first for column in found if not column.is_fold), 0)

    def row_at(self, y: float) -> int | None:
        """Return the number of the row at ``y``, or None."""
        places = self.places
        middle = y - self.shape.high / 2
        near = (at for at in places.visible if abs(middle - places.tops[at]) <= places.pitch / 2)
        return next(near, None)


def grid_for(
    table: LogsTable, room: LogsRoom, reach: int = 0, scroll: tuple[int | None, int] = (None, 0)
) -> LogGrid:
    """Return the grid for a table, with columns up to the index ``reach`` at least.

    ``scroll`` has the numbers of indexes and of rows before the visible ones. If the first is None, the
    grid shows the most important indexes.
    """
    rows, extent, focus, details = table.rows, table.extent, table.focus, table.details
    size, small, names = _text_sizes(room, tuple([row.head.name for row in rows]))
    harmed = table.harmed_indexes
    logs, last, deleted_at = extent.logs, max(extent.last_index, reach, *harmed), -1
    important = important_indexes(table)
    if deletion := focus.deletion:
        logs, last = (*logs, deletion.log), max(last, deletion.log.last_index)
        deleted_at = table.place_of(deletion.server)
    signs = {"memory"} if "disks" in details else set()
    for row in rows:
        if expected := row.body.expected:
            important.append(expected[0].index)
            last = max(last, expected[-1].index)
        for name, _ in row.body.pointers:
            signs.add(name)
    fold = 2.9
    if extent.has_snapshot:
        fold = 9.5 if "snapshots" in details else 6.4
    fold, tight = min(fold * size, room.width / 3), tight_width(logs[0], size)
    beside = values_width(table, small)
    if not table.harm.values and room.width - names - beside < 18 * size:
        beside = 0
    across = ColumnRoom(names, room.width - names - size - beside, size, fold, tight)
    if scroll[0] is None:
        shown = shown_indexes(across, logs, last, extent.conflicts, important, table.named_indexes)
    else:
        shown = range(scroll[0] + 1, min(last, scroll[0] + across.capacity) + 1)
    columns = columns_for(across, logs, (extent.compacted, last), shown, harmed)
    shift = 0
    if room.is_centered and columns:
        shift = floor((room.width - columns[-1].x - columns[-1].w - beside) / 2)
        columns = tuple([column._replace(x=column.x + shift) for column in columns])
    headings = 3 if table.receipts or table.harm.receipts else 2
    places = _places(room, small, len(rows), headings, deleted_at, frozenset(signs), scroll[1])
    shape = RowShape(columns, names + shift, _tile_height(places.pitch, small), size, small)
    values = Column(0, 0, shape.right + size - 2, beside) if beside and columns else None
    return LogGrid(room, shape, places, 3 + shift, across.capacity, values)


def important_indexes(table: LogsTable) -> list[int]:
    """Return the indexes that need a column besides the named ones and the conflicts, by importance."""
    subject = [entry.index for entry in table.focus.entries[:_MOST_NAMED]]
    return [table.commit.index, *table.focus.compared, *table.harmed_indexes, *subject]


def values_width(table: LogsTable, size: int, *, for_all: bool = False) -> int:
    """Return the width of the values, or 0 if no row has any. Long values get more room if they conflict, or ``for_all``."""
    if not any(row.values for row in table.rows):
        return 0
    rows = [row for row in table.rows if for_all or row.server in table.harm.values]
    lines = [line for row in rows for line in row.values]
    longest = max([text_width(line, size) for line in lines], default=0.0)
    return round(min(max(longest + size, USUAL_VALUES * size), 10 * size))


@lru_cache(maxsize=16)
def _text_sizes(room: LogsRoom, names: tuple[str, ...]) -> tuple[int, int, int]:
    """Return the text size of commands, the size of other texts, and the width of the names."""
    lines = max(len(names), 5)
    roomy = min(room.width / 30, room.height / (3.2 * lines + 5), _LARGEST_PX)
    most = min(room.width / 27, room.height / (1.9 * lines + 5))
    size = max(room.least, floor(min(max(room.size, roomy), most)))
    small = max(room.least, min(room.size, size), round(0.86 * size))
    longest = max([text_width(name, size, bold=True) for name in names])
    heading = 0.95 * text_width(COMMITTED, small) + 6
    return size, small, round(max(min(longest, room.width / 5) + 1.4 * size + 12, heading))


@lru_cache(maxsize=16)
def _places(
    room: LogsRoom,
    size: int,
    rows: int,
    headings: int,
    deleted_at: int,
    signs: frozenset[str],
    scrolled: int,
) -> RowPlaces:
    line, key, lowest = round(1.65 * size), _key_lines(signs, size, room.width), _LOWEST * size
    above = headings * line + 2
    free = room.height - above - line * (1 + len(key)) - 2
    if free < rows * lowest:
        key, free = (), room.height - above - line
    has_deleted_line = deleted_at >= 0 and free >= (rows + 1) * lowest
    lines = rows + has_deleted_line
    # One more line is for a remark and for buttons, if the tiles keep room for two lines of text.
    if free - line >= lines * _TWO_LINES * size:
        free -= line
    pitch = floor(min(max(free / lines, lowest), _HIGHEST * size * 1.15))
    count = min(rows, max(1, floor(free / pitch + 1e-6)))
    first = min(scrolled, rows - count)
    # Deleted entries and the key move the rows above them only if the room below is too small.
    centered = (room.height - count * pitch) / 2
    top = round(max(above, min(centered, above + free - (lines - rows + count) * pitch)))
    margin = (pitch - _tile_height(pitch, size)) // 2
    tops = [
        top + pitch * (at + (has_deleted_line and at > deleted_at) - first) + margin
        for at in range(rows)
    ]
    bottom = round(top + (lines - rows + count) * pitch)
    visible = range(first, first + count)
    return RowPlaces(tuple(tops), visible, pitch, top, bottom, line, key, has_deleted_line)


def _tile_height(pitch: int, size: int) -> int:
    """Return the height of the tiles. The gap between rows shrinks before a tile loses its second line."""
    return pitch - min(max(3, pitch - round(2.45 * size)), round(0.24 * pitch))


def key_width(sign: str, size: int) -> float:
    """Return the width of a sign with its words."""
    return round(text_width(KEY_WORDS[sign], size) + 1.2 * size)


def _key_lines(signs: frozenset[str], size: int, width: float) -> tuple[tuple[str, ...], ...]:
    lines: list[tuple[str, ...]] = []
    for sign in filter(signs.__contains__, KEY_WORDS):
        if lines and sum(key_width(key_sign, size) for key_sign in (*lines[-1], sign)) < width - 12:
            lines[-1] += (sign,)
        else:
            lines.append((sign,))
    return tuple(lines)


def skipped_indexes(last_index: int) -> int:
    """Return up to which index the user cannot scroll back.

    The result rarely changes while the logs grow, so that the scroll position stays valid.
    """
    return max(0, last_index // _MOST_COLUMNS - 1) * _MOST_COLUMNS


def item_in_row(row: LogRow, index: int) -> PickedEntry | PickedServer:
    """Return the entry at ``index``. If the log has no such entry, return the server."""
    entries = row.body.log.slice_with_compacted(index, index)
    return PickedEntry(row.server, index, entries[0].term) if entries else PickedServer(row.server)
