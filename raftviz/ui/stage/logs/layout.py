"""Calculates the places of the rows and of the columns."""

from functools import lru_cache
from math import floor
from typing import NamedTuple

import msgspec

from raftviz.core.session.selection import PickedEntry, PickedServer
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.stage.logs.columns import (
    Column,
    ColumnRoom,
    columns_for,
    shown_indexes,
)
from raftviz.ui.stage.logs.model import LogRow, LogsTable

_MOST_COLUMNS = 5_000_000
"""The user can scroll through at least this many of the last indexes. Qt cannot scroll much farther."""

_MOST_NAMED = 12
"""Of more entries of the subject, only these and the last one ask for a column."""

_LARGEST_PX, _LARGEST_SLIDE_PX = 16, 60
"""The smallest texts grow with the room up to these sizes."""

_LOWEST, _WITH_GAP, _WITH_BUTTONS, _HIGHEST = 1.7, 3.8, 5.3, 6.8
"""The heights of rows. These and the following lengths are multiples of the text size."""

_HEAD, _NARROW_HEAD, _NARROW_ROOM = 13.0, 10.0, 34
_COMMAND, _TERM_ONLY, _VALUES, _NOTE, _LEAST_NOTE = 3.5, 2.6, 5.6, 14, 11

MENU_BUTTON = 1.8
"""The width of the button that opens all moves of a row."""

MARGIN = 4
"""The room for outlines at the left and at the right edge, in pixels."""


class LogsRoom(NamedTuple):
    """The size of the rows' area, the text size that the user wants, and the smallest one, in pixels."""

    width: float
    height: float
    size: int = 12
    least: int = 12
    has_ring: bool = True
    """Whether a ring shows the network. Otherwise a line below the rows tells of partitions."""
    has_buttons: bool = False
    """Whether the rows leave room for buttons, and for the leader's next entry."""
    is_slide: bool = False
    """Whether large text matters more than room for later entries."""
    has_notes: bool = True
    """Whether the rows leave room for notes, which can appear later."""
    least_head: float = 0
    """The least width of a row's name, role, term and vote, as a multiple of the text size."""


class RowShape(msgspec.Struct, frozen=True, gc=False):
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


class RowPlaces(msgspec.Struct, frozen=True, gc=False):
    """The vertical positions. ``tops`` has the upper edge of the tiles of each row, even of a hidden one.

    The ``visible`` rows end at ``bottom``. The ``gap`` below the tiles of a row holds a line of text, or is 0.
    """

    tops: tuple[float, ...]
    visible: range
    pitch: int
    high: int
    gap: int
    top: float
    bottom: float
    line: int
    has_buttons: bool
    """Whether each row has room for buttons below its name."""


class LogGrid(msgspec.Struct, frozen=True, gc=False):
    """The positions of rows and columns, in pixels.

    While the user scrolls, ``column_count`` indexes have a column.
    """

    room: LogsRoom
    shape: RowShape
    places: RowPlaces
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
        """Return the rectangle of the name, the role, the term and the vote in the row ``at``."""
        size, places = self.shape.small, self.places
        box = Box(MARGIN, places.tops[at], self.shape.left - 2 * MARGIN, self.shape.high)
        if places.has_buttons:
            return box._replace(h=round(2.9 * size))
        has_menu = self.room.has_buttons and not self.room.is_slide
        high = max(box.h, min(places.pitch - 4, round(2.7 * size)))
        return box._replace(w=box.w - MENU_BUTTON * size * has_menu, h=high)

    def side(self, y: float) -> Box:
        """Return the rectangle for the note and the moves of the row at ``y``.

        It is right of the tiles. If they leave too little room, it is the gap below them.
        """
        shape, gap, right = self.shape, self.places.gap, self.room.width - MARGIN
        x = (self.values.x + self.values.w if self.values else shape.right) + 0.6 * shape.small
        if gap and right - x < _LEAST_NOTE * shape.small:
            return Box(shape.left + 2, y + shape.high + 1, right - shape.left - 2, gap)
        return Box(x, y, max(0, right - x), shape.high)

    @property
    def footer(self) -> Box:
        """The line below the rows."""
        return Box(MARGIN, self.places.bottom + 2, self.room.width - 2 * MARGIN, self.places.line)

    def index_at(self, x: float) -> int:
        """Return the index of the column at ``x``, or 0 for the names, folds and empty room."""
        found = (column for column in self.shape.columns if column.x <= x < column.x + column.w)
        return next((column.first for column in found if not column.is_fold), 0)

    def row_at(self, y: float) -> int | None:
        """Return the number of the row at ``y``, or None."""
        places = self.places
        tops = ((at, places.tops[at]) for at in places.visible)
        return next((at for at, top in tops if top - 2 <= y < top - 2 + places.pitch), None)


def grid_for(
    table: LogsTable,
    room: LogsRoom,
    reach: int = 0,
    scroll: tuple[int | None, int] = (None, 0),
    asked: tuple[int, ...] = (),
) -> LogGrid:
    """Return the grid for a table, with columns up to the index ``reach`` at least.

    ``scroll`` has the numbers of indexes and of rows before the visible ones. If the first is None, the
    grid shows the most important indexes, first the ``asked`` ones of a question.
    """
    extent, harmed = table.extent, table.harmed_indexes
    last = max(max(extent.last_index, reach) + room.has_buttons, table.used_index)
    least_column = _COMMAND if table.has_commands else _TERM_ONLY
    small = _text_size(room, len(table.rows), max(last, 3) * least_column, _values_width(table, 1))
    left, size = _head_width(table, room, small), round(1.25 * small)
    free, tight = room.width - left - MARGIN, least_column * small
    values = round(_values_width(table, small))
    if not table.harm.values and free - values < min(last, 5) * tight:
        values = 0
    free = max(free - values, tight)
    # Tiles become narrower to leave room for notes, but no entry is folded for them.
    has_notes = room.has_notes and (not table.you or any(row.note for row in table.rows))
    notes = _NOTE * small if table.has_commands and has_notes and not room.is_slide else 0
    if last * tight <= free - _LEAST_NOTE * small or not table.has_commands:
        free = min(free, max(last * tight, free - notes if table.has_commands else 0))
    fold = 2.9
    if extent.has_snapshot:
        fold = 9.5 if "snapshots" in table.details else 6.4
    across = ColumnRoom(left, free, small, min(fold * small, free / 3), tight)
    shown: range | tuple[int, ...]
    if scroll[0] is None:
        important, conflicts = _important_indexes(table), table.extent.conflicts
        shown = shown_indexes(across, last, conflicts, important, asked + table.named_indexes)
    else:
        shown = range(scroll[0] + 1, min(last, scroll[0] + across.capacity) + 1)
    span = extent.compacted, last
    columns = columns_for(across, extent.logs, span, shown, harmed if table.has_commands else ())
    places = _places(room, small, len(table.rows), scroll[1])
    narrowest = min([column.w for column in columns if not column.is_fold], default=free)
    if table.has_commands and (narrowest < 4.4 * small or places.high < 3 * small):
        size = small
    shape = RowShape(columns, left, places.high, size, small)
    beside = Column(0, 0, shape.right + 2, values) if values else None
    return LogGrid(room, shape, places, across.capacity, beside)


def grid_basis(table: LogsTable) -> object:
    """Return what the grid depends on. Tables of the same servers with an equal basis have equal grids."""
    focus = table.focus
    named = focus.entries, focus.check, focus.deletions, table.selected_check
    rows = [(row.head.label, row.values) for row in table.rows]
    return table.extent, named, rows, table.commit, table.harm, table.details, table.you


def _important_indexes(table: LogsTable) -> list[int]:
    """Return the indexes that need a column besides the named ones and the conflicts, by importance."""
    subject = [entry.index for entry in table.focus.entries[:_MOST_NAMED]]
    checked = [table.selected_check.index] if table.selected_check else []
    return [table.commit.index, *table.focus.compared, *checked, *table.harmed_indexes, *subject]


def _values_width(table: LogsTable, size: int) -> float:
    """Return the width of the values, or 0 if no row has any."""
    widths = [text_width(line, 10) / 10 for row in table.rows for line in row.values]
    return min(max(max(widths) + 1, _VALUES), 10) * size if widths else 0


def _text_size(room: LogsRoom, rows: int, *widths: float) -> int:
    """Return the size of the smallest texts. Only on a slide does it depend on the ``widths`` of the contents."""
    wanted = max(room.size, min(room.width / 66, _LARGEST_PX))
    if room.is_slide:
        across = room.width / (_HEAD + 1 + sum(widths))
        wanted = min(across, room.height / (4.1 * rows + 7), _LARGEST_SLIDE_PX)
        wanted = max(wanted, min(room.size, across * 1.3))
    else:
        wanted = min(wanted, room.width / 31)  # Five entries fit beside a fold.
    return max(room.least, floor(min(wanted, room.height / (1.9 * rows + 7))))


def _head_width(table: LogsTable, room: LogsRoom, size: int) -> int:
    """Return the width before the tiles. It is the same for all roles and terms, so that no column moves."""
    heads = [row.head for row in table.rows if table.you in (0, row.server)]
    longest = max([len(head.name) + len(head.label) for head in heads])
    wide = _NARROW_HEAD if room.width < _NARROW_ROOM * size and not room.is_slide else _HEAD
    if not room.has_buttons or room.is_slide:
        wide = min(wide, 11.0)
    wide = max(wide, room.least_head)
    return round(min((wide + 0.7 * max(0, longest - 5)) * size, max(wide * size, room.width / 3)))


@lru_cache(maxsize=16)
def _places(room: LogsRoom, size: int, rows: int, scrolled: int) -> RowPlaces:
    line = round(1.6 * size)
    above = 3 * line + 4
    free = room.height - above - line - 3
    pitch = floor(min(max(free / rows, _LOWEST * size), _HIGHEST * size))
    has_room = pitch >= _WITH_BUTTONS * size and room.width >= _NARROW_ROOM * size
    has_buttons = room.has_buttons and has_room and rows < 7 and not room.is_slide
    if not has_buttons:
        pitch = min(pitch, floor(6.0 * size))
    gap = round(1.25 * size) if pitch >= _WITH_GAP * size else 0
    high = min(pitch - gap - (1 if gap else 4), round(4.7 * size))
    if gap:
        high = max(high - 4, round(2.45 * size))
        gap = pitch - high - 2
    count = min(rows, max(1, floor(free / pitch + 1e-6)))
    first, top = min(scrolled, rows - count), above + max(0, free - count * pitch) // 2
    tops = tuple([top + 2 + (at - first) * pitch for at in range(rows)])
    visible, bottom = range(first, first + count), top + count * pitch
    return RowPlaces(tops, visible, pitch, high, gap, top, bottom, line, has_buttons)


def skipped_indexes(last_index: int) -> int:
    """Return up to which index the user cannot scroll back.

    The result rarely changes while the logs grow, so that the scroll position stays valid.
    """
    return max(0, last_index // _MOST_COLUMNS - 1) * _MOST_COLUMNS


def item_in_row(row: LogRow, index: int) -> PickedEntry | PickedServer:
    """Return the entry at ``index``. If the log has no such entry, return the server."""
    entries = row.body.log.slice_with_compacted(index, index)
    return PickedEntry(row.server, index, entries[0].term) if entries else PickedServer(row.server)
