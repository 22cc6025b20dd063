"""Calculates the places of the cards and of the columns.

The size of a card depends on the room, on the number of servers, and on the lines that it keeps room for.
"""

from collections.abc import Iterator
from functools import lru_cache
from math import ceil, floor

from msgspec.structs import replace

from raftviz.core.session.selection import PickedEntry, PickedServer
from raftviz.raft.log import Entry, Log
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.stage.logs.columns import FOLD, SNAPSHOT, ColumnRoom, columns_for, wanted_width
from raftviz.ui.stage.logs.folding import (
    dense_indexes,
    has_steady_tiles,
    steady_indexes,
    with_small_snapshot,
)
from raftviz.ui.stage.logs.grid import (
    HEADING_LINE,
    INDENT,
    MARGIN,
    MENU_BUTTON,
    ONE_LINE_BELOW,
    SESSION_LINE,
    SLIDE_CARDS,
    TEXT_LINE,
    TWO_LINES_BELOW,
    CardNeeds,
    LogGrid,
    LogsRoom,
    RowPlaces,
    RowShape,
)
from raftviz.ui.stage.model.cards.sessions import MOST_SESSIONS
from raftviz.ui.stage.model.cards.state_machines import MachineView
from raftviz.ui.stage.model.cards.table import LogRow, LogsTable

_MOST_COLUMNS = 5_000_000
"""The user can scroll through at least this many of the last indexes. Qt cannot scroll much farther."""

_LARGEST_PX, _LARGEST_SLIDE_PX = 16, 60
"""The smallest texts grow with the room up to these sizes."""

_LOWEST, _WITH_BUTTONS = 1.8, 4.8
"""The least heights of cards. These and the following lengths are multiples of the text size."""

_ROOMY, _HIGHEST = 6.9, 10.0
_LOW_TILE, _HIGH_TILE = 2.4, 3.5
_HEAD, _BUTTONS_HEAD, _PLAIN_HEAD = 12.8, 12.4, 11.0
_COMMAND, _TERM_ONLY, _MACHINE, _TWO_SEATS = 3.55, 2.6, 10.0, 9.0
_AROUND_VALUE, _BEFORE_VALUES = 0.7, 1.3
_LEAST_NOTE, _SHORT_NOTE, _NOTE, _WIDEST_NOTE, _NARROW_CARD = 7, 11, 16, 26, 40

_LEAST_COLUMNS, _NARROW_MACHINE = 5, 7.0
"""To leave room for this number of columns, a state machine that is not the topic shrinks to this width.

Then it gives way, unless the run has chosen its kind or shows sessions.
"""

_SHORT_COMMAND, _ONE_SEAT, _DIGIT = 3.3, 5.6, 0.65
"""In free play: a column of a narrow card, the newest seat, and each digit of its number after the second."""

FEW_SERVERS = 3
_CARD, _SHORT_CARD = 69, 47
"""The text grows only if a card stays this wide. Few servers have larger text and fewer columns."""

_LEAST_CARD = 32
"""The text shrinks to keep a card this wide. A narrower card has no row of buttons."""

_ZOOMED, _ZOOMED_CARD = 0.75, 26
"""In free play, enlarged text keeps this part of the wanted size, as long as a card stays this wide.

The cards give up columns, their buttons and their second line for it.
"""

_PADDING, _BUTTON_ROW = 0.55, 1.9
"""The largest distance between two cards, and the height that buttons need below the tiles."""

_LEAST_PADDING, _NO_SHELVES = 2, (0, 0)

_TITLE, _DISK, _HIGHEST_MEMORY, _SAVING = 1.5, 2.96, 7.0, 4.0
"""In text sizes: the heights of the title, the disk and (at most) the memory, and a column's width.

They apply to cards that show memory and disk.
"""

_TERM_BESIDE, _MOST_SPARE = 1.7, 1.5
"""What a column can grow by: for a term, and to fill a slide."""

_BAND, _LOW_HEADING, _SEAT_MAP_GROWTH = 2.4, 3.4, 1.6
"""The height of a band of two lines, the least height of all headings, and what the seat map can grow by."""

_NARROW_SLIDE = 0.78
"""If this keeps all commands visible, the text of a slide can shrink to this part of the least size."""

_MOST_SLIDE_COLUMNS = 12
"""A slide folds longer logs instead of making its text even smaller."""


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
    room, extent, needs = _with_least_size(room, table), table.extent, room.needs
    last = max(
        max(extent.last_index, reach) + (1 if room.has_buttons and not needs else 0),
        table.used_index,
    )
    least_column = _COMMAND if table.has_commands else _TERM_ONLY
    has_notes = table.has_commands or any(row.note for row in table.rows)
    lines = (
        needs.lines
        if needs
        else 2
        if room.step
        else sum(1 for has in (has_notes, table.has_facts) if has)
    )
    small, shelves = _card_sizes(table, room, lines, max(last, 3) * least_column)
    places = _card_places(table, room, small, scroll[1], lines, shelves)
    left, tight = (
        _head_width(table, room, small),
        round((_SAVING if places.shelf else least_column) * small),
    )
    inset, has_notes = round(0.4 * small), has_notes and room.has_notes
    end = room.width - MARGIN - inset
    is_beside = has_notes and bool(lines or (needs and needs.note)) and not places.lines
    machine, notes = _end_widths(table, room, small, end - left, last, has_note=is_beside)
    free = max(end - left - machine - notes, tight)
    is_low = table.has_commands and places.high < round(_LOW_TILE * small)
    is_steady = has_steady_tiles(table, room)
    if is_steady and room.width < _NARROW_CARD * small and not (is_low or places.shelf):
        tight = round(_SHORT_COMMAND * small)
    if (room.prefers_entries or last <= _LEAST_COLUMNS) and free // tight == last - 1:
        tight = floor(free / last)
    fold = min(SNAPSHOT * small, free / 2) if extent.has_snapshot else FOLD * small
    # In a low tile, the command stands beside the term. So does the serial number of a request.
    term = _TERM_BESIDE * small if is_low or table.has_serials else 0
    if last and (needs or (room.fits_contents and not table.has_commands)):
        spare = free - _logs_width(table, last) * small - (last * term if is_low else 0.0)
        term += floor(min(max(0, spare / last), _MOST_SPARE * small))
    unused = (
        last if (room.has_narrow_ends or is_steady) and last > max(table.used_index, reach) else 0
    )
    changes = table.changes if table.has_commands else frozenset()
    # In a low band, two entries that are committed at one index stand side by side.
    marked = 2 * (_COMMAND + 1) * small if places.has_low_band and table.committed.conflicts else 0
    across = ColumnRoom(
        left, free, small, fold, tight, term, unused, marked, changes, _deleted(table)
    )
    if is_steady and extent.has_snapshot:
        across = with_small_snapshot(table, across, last, has_note=notes > 0)
    logs, whole = _column_contents(table)
    shown: range | tuple[int, ...]
    if scroll[0] is not None:
        shown = range(scroll[0] + 1, min(last, scroll[0] + across.capacity) + 1)
    elif is_steady:
        shown = steady_indexes(table, across, last, asked)
    else:
        shown = dense_indexes(table, across, last, asked, whole, room)
    columns = columns_for(across, logs, (extent.compacted, last), shown, whole)
    size = small if table.has_commands else round(1.25 * small)
    shape = RowShape(columns, left, places.high, size, small)
    if not (notes or needs or (is_steady and len(shown) < last)):
        machine = _widened(machine, table, end - shape.right, small)
    if not has_notes:
        end = min(end, shape.right + machine)
    note = _second_line(room, places, small, left, end)
    if not places.lines:
        note = Box(end - machine - notes + inset, 0, max(0, notes - inset), places.high)
    box = Box(end - machine + 2, 0, machine - 2, places.high)
    return LogGrid(
        room, shape, places, across.capacity, end + inset, note, box if machine else None
    )


def _with_least_size(room: LogsRoom, table: LogsTable) -> LogsRoom:
    """Allow smaller text for the line with the indexes, which would be dropped otherwise."""
    return room._replace(least=floor(_NARROW_SLIDE * room.least)) if table.names_indexes else room


def _card_sizes(
    table: LogsTable, room: LogsRoom, lines: int, log_width: float
) -> tuple[int, tuple[int, int]]:
    """Return the text size, and the heights of a card's title and disk.

    If room is short, the title is omitted first, and then the disk.
    """
    needs, size = room.needs, _text_size(table, room, lines, log_width)
    around = HEADING_LINE * (needs.headings + (1 if needs.has_key else 0) if needs else 4) + 0.6
    for title in (_TITLE, 0) if table.has_disks or (room.step and room.step.has_disks) else ():
        tight, usual = (
            floor(room.height / ((title + SLIDE_CARDS[below] + _DISK) * len(table.rows) + around))
            for below in (min(lines, 1), lines if needs else 2)
        )
        if tight >= room.least:
            size = max(room.least, min(size, usual))
            return size, (round(title * size), round(_DISK * size))
    return size, _NO_SHELVES


def _second_line(room: LogsRoom, places: RowPlaces, size: int, left: float, end: float) -> Box:
    """Return the place of a note below the tiles."""
    line = round(TEXT_LINE * size)
    start = left + 2
    if room.width < _NARROW_CARD * size and not places.has_buttons:
        # In a narrow card, the lines begin below the name.
        start = MARGIN + round((INDENT + (MENU_BUTTON + 0.4 if room.has_menus else 0.0)) * size)
    return Box(
        start, places.high + min(max(0, places.gap - line), line + size // 2), end - start, line
    )


def _deleted(table: LogsTable) -> tuple[Entry, ...]:
    """Return the deleted entries whose commands need room."""
    deletions = table.focus.deletions if table.has_commands else ()
    return tuple(entry for deletion in deletions for entry in deletion.entries)


def _column_contents(table: LogsTable) -> tuple[tuple[Log, ...], tuple[int, ...]]:
    """Return the logs whose commands need room, and the indexes whose columns need room for a harm."""
    logs, committed = table.extent.logs, table.committed
    if not table.has_commands:
        return (), committed.conflicts[:2]
    if table.extent.has_snapshot or table.harm:  # The cards can lack a committed command.
        logs += committed.parts
    return logs, tuple(dict.fromkeys(committed.conflicts + table.harmed_indexes))[:2]


def content_width(table: LogsTable, *, has_machine: bool) -> float:
    """Return the width of a card after its head, as a multiple of the text size."""
    return _logs_width(table, table.last_index) + (_machine_width(table) if has_machine else 0.0)


def least_machine_width(table: LogsTable) -> float:
    """Return the width to which a state machine can shrink without folding a value."""
    values = table.fullest_machine.values if table.fullest_machine else ()
    fits = all(
        value.seat and text_width(value.text, _LARGEST_PX) <= _COMMAND * _LARGEST_PX
        for value in values
    )
    return min(_machine_width(table), _ONE_SEAT if fits and len(values) < 2 else _MACHINE)


def still_rooms(table: LogsTable, room: LogsRoom, needs: CardNeeds) -> Iterator[LogsRoom]:
    """Yield rooms that just hold a picture which is scaled afterwards: with usual cards, and with low ones."""
    size, shapes = room.least, [(needs, SLIDE_CARDS[needs.lines] - (0.0 if needs.lines else 0.3))]
    wide = needs.width + _TERM_BESIDE * (table.last_index + 1)
    has_votes = any(row.head.vote for row in table.rows)
    is_plain = not (needs.lines or table.is_machine_topic or has_votes or table.has_disks)
    if is_plain and wide <= _NARROW_CARD:
        shapes.append((needs._replace(head=needs.head + _TERM_BESIDE, width=wide), _LOWEST + 0.3))
    for shape, card in shapes:
        wide = min(shape.width, _NARROW_CARD)
        shelves = _TITLE + _DISK + 0.4 if table.has_disks else 0.0
        high = (
            (card + shelves) * len(table.rows)
            + HEADING_LINE * (needs.headings + (1 if needs.has_key else 0))
            + 0.5
        )
        exact = shape._replace(width=wide, full_width=wide, note=0)
        yield room._replace(width=ceil(wide * size) + 1, height=high * size, needs=exact)


def _logs_width(table: LogsTable, last: int) -> float:
    if not table.has_commands:
        return last * _TERM_ONLY
    extent, size = table.extent, _LARGEST_PX
    term = _TERM_BESIDE * size if table.has_serials else 0
    # A tile can break its lists of members into lines, so it needs only the width of the longest.
    broken = (it._replace(lines=(max(it.lines, key=len, default=""),)) for it in table.changes)
    room = ColumnRoom(0, 0, size, 0, _COMMAND * size, term, changes=frozenset(broken))
    indexes = range(extent.compacted + 1, last + 1)[-_MOST_SLIDE_COLUMNS:]
    tiles = sum(wanted_width(extent.logs, index, room) for index in indexes) / size
    return tiles + (SNAPSHOT if extent.compacted else 0)


def grid_basis(table: LogsTable) -> object:
    """Return what the grid depends on. Tables of the same servers with an equal basis have equal grids."""
    focus = table.focus
    named = (
        focus.entries,
        focus.checks,
        focus.deletions,
        table.selected_check,
        table.counted_indexes,
    )
    rows = [row.head.label + row.head.site for row in table.rows], table.changes
    widths = _machine_width(table), _values_width(table.fullest_machine)
    parts = widths, table.is_machine_topic, table.has_sessions, table.has_facts, table.has_disks
    return (
        table.extent,
        named,
        focus.of_verdict,
        rows,
        parts,
        table.committed,
        table.harm,
        table.has_serials,
        table.you,
    )


def _machine_width(table: LogsTable) -> float:
    return _MACHINE if table.machine_title else 0


def _shrunk(machine: int, table: LogsTable, free: float, size: int, last: int) -> int:
    """Return the width of a state machine that shrinks to its newest value before an entry folds."""
    has_one_value = table.has_chosen_machine and machine < _TWO_SEATS * size
    if has_one_value or free - machine < last * round(_COMMAND * size):
        return min(machine, round((_ONE_SEAT + _DIGIT * len(str(last)[2:])) * size))
    return machine


def _widened(machine: int, table: LogsTable, free: float, size: int) -> int:
    """Return the width of the state machine, whose older values get the room that the logs leave."""
    if not machine:
        return 0
    return max(machine, min(ceil(_values_width(table.fullest_machine) * size), floor(free - size)))


@lru_cache(maxsize=16)
def _values_width(machine: MachineView | None) -> float:
    """Return the width in which a state machine folds no value, as a multiple of the text size.

    The values of a map change often, so only their number counts. They stand in two lines.
    Up to two values get no further room, so the result is then 0.
    """
    values = machine.values if machine else ()
    if values and values[0].seat:
        texts = ((f"seat {value.seat}", f"{value.seat}: {value.text}") for value in values)
        widths = (max(text_width(text, _LARGEST_PX) for text in pair) for pair in texts)
        width = sum(widths) / _LARGEST_PX + _AROUND_VALUE * len(values)
    else:
        width = ceil(len(values) / 2) * (_COMMAND + _AROUND_VALUE)
    return width + _BEFORE_VALUES if values[2:] else 0


def _topic_width(table: LogsTable, room: LogsRoom, size: int, free: float, last: int) -> int:
    """Return how much of the ``free`` width a state machine takes that is the topic."""
    column, machine = round(_COMMAND * size), round(_machine_width(table) * size)
    if room.has_narrow_ends and free - machine < min(last, _LEAST_COLUMNS - 1) * column:
        machine = round(_TWO_SEATS * size)
    if room.needs and room.needs.machine:
        beside_logs = free - (_logs_width(table, last) + room.needs.note) * size
        return min(machine, round(max(beside_logs, room.needs.machine * size)))
    return machine


def _end_widths(
    table: LogsTable, room: LogsRoom, size: int, free: float, last: int, *, has_note: bool
) -> tuple[int, int]:
    """Return how much of the ``free`` width the state machine takes, and the note of a card of one line."""
    column, machine = round(_COMMAND * size), round(_machine_width(table) * size)
    prefers_entries = room.prefers_entries
    if not table.is_machine_topic:
        needed = _LEAST_COLUMNS * column + ceil(FOLD * size)
        machine = min(machine, floor(max(free - needed, _NARROW_MACHINE * size)))
        if prefers_entries and not table.has_sessions:
            needed = max(3, last) * column
            if room.needs:
                is_optional = room.needs.full_width == room.needs.width
                needed = max(needed if is_optional else 0, floor(_logs_width(table, last) * size))
                machine = min(round(_machine_width(table) * size), max(machine, int(free - needed)))
        elif table.has_sessions or table.has_chosen_machine:
            needed = 3 * column + ceil(FOLD * size)
        if has_note or free - machine < needed:
            machine = 0
        machine = _shrunk(machine, table, free, size, last) if room.is_open_ended else machine
    else:
        machine = _topic_width(table, room, size, free, last)
    if free - machine < column:
        machine = 0
    free -= machine
    if room.needs and room.needs.note:
        spare = free - (_logs_width(table, last) + last * _MOST_SPARE) * size
        return machine, floor(max(spare, room.needs.note * size))
    # In free play, logs grow without end, and the room for a note is empty most of the time.
    usual = _SHORT_NOTE if has_steady_tiles(table, room) else _NOTE
    note = min(max(free - 8 * column, usual * size), _WIDEST_NOTE * size)
    beside_columns = free - _LEAST_COLUMNS * column - ceil(FOLD * size)
    if not prefers_entries and beside_columns >= _SHORT_NOTE * size:
        note = min(note, beside_columns)
    note = min(note, free - (last * _TERM_ONLY * size if prefers_entries else 3 * column))
    return machine, floor(note) if has_note and note >= _LEAST_NOTE * size else 0


def _text_size(table: LogsTable, room: LogsRoom, lines: int, log_width: float) -> int:
    """Return the size of the smallest texts. In free play, it does not depend on the width of the logs."""
    rows = len(table.rows)
    if needs := room.needs:
        across = room.width / needs.width_in(room.width, room.height, rows)
        if _NARROW_SLIDE * room.least <= across < room.least:
            return floor(across)
        return max(room.least, floor(min(across, needs.size_in(room.height, rows))))
    if room.fits_contents:
        machine = _machine_width(table) if table.is_machine_topic or rows <= FEW_SERVERS else 0
        across = room.width / (_HEAD + log_width + machine)
        wanted = min(across, room.height / (SLIDE_CARDS[lines] * rows + 7), _LARGEST_SLIDE_PX)
        wanted = max(wanted, min(room.size, across * 1.3))
    else:
        across = room.width / (_SHORT_CARD if rows <= FEW_SERVERS else _CARD)
        if step := room.step:
            machine_width = _MACHINE if step.has_machine else 0
            logs = max(step.entries + 1, _LEAST_COLUMNS) * _COMMAND + machine_width
            across = max(across, room.width / (_HEAD + 2 + logs))
        elif table.you:  # The logs of a decision do not grow.
            across = room.width / max(_LEAST_CARD, _HEAD + 2 + log_width)
        elif room.prefers_entries:
            logs = max(log_width, _LEAST_COLUMNS * _COMMAND) + _machine_width(table)
            across = max(across, room.width / (_HEAD + 2 + logs))
        wanted = max(room.size, min(across, room.height / (_ROOMY * rows + 7), _LARGEST_PX))
        wanted = min(wanted, room.width / _LEAST_CARD)
    if lines:  # The second line needs room beside the tiles, or else below them.
        below = room.height / ((ONE_LINE_BELOW + 0.1) * rows + 7)
        beside = _PLAIN_HEAD + log_width + _NOTE if room.fits_contents else _SHORT_CARD
        wanted = min(wanted, max(room.width / min(beside, _SHORT_CARD), below))
    if room.is_open_ended:
        wanted = max(wanted, min(round(_ZOOMED * room.size), room.width / _ZOOMED_CARD))
    return max(room.least, floor(min(wanted, room.height / (1.9 * rows + 7))))


def _head_width(table: LogsTable, room: LogsRoom, size: int) -> int:
    """Return the width before the tiles. It is the same for all roles and terms, so that no column moves."""
    if room.needs:
        return round(room.needs.head * size)
    heads = [row.head for row in table.rows if table.you in (0, row.server)]
    longest = max([len(head.name) + len(head.label) + len(head.site) for head in heads])
    has_buttons = room.has_menus and room.width >= _LEAST_CARD * size
    wide = _BUTTONS_HEAD if has_buttons else _PLAIN_HEAD
    is_wide = room.width >= _NARROW_CARD * size or (
        not room.is_open_ended and room.width >= _LEAST_CARD * size
    )
    if table.you or (is_wide and (has_buttons or table.has_commands)):
        wide = _HEAD
    wide = max(wide, room.least_head)
    return round(min((wide + 0.7 * max(0, longest - 5)) * size, max(wide * size, room.width / 3)))


def least_height(rows: int, size: int) -> int:
    """Return the height in which free play shows this number of cards without scrolling."""
    above = round(_LOW_HEADING * size) + 4
    return above + rows * floor(_LOWEST * size) + 3


@lru_cache(maxsize=16)
def _places(
    room: LogsRoom, size: int, rows: int, scrolled: int, lines: int, shelves: tuple[int, int]
) -> RowPlaces:
    """Divide the height among cards that use this number of ``lines`` below their tiles."""
    line, needs = round(HEADING_LINE * size), room.needs
    above = (needs.headings if needs else 3) * line + 4
    free = room.height - above - (line if not needs or needs.has_key else 0.0) - 3
    title, shelf = shelves
    free -= rows * (title + shelf)
    second_key_line = line + size // 2 if room.has_second_key_line else 0
    band, growth = _band_height(room, size, rows, free - second_key_line)
    above, free = above + growth, free - growth
    # The lines below the cards give way before a card does. If cards scroll anyway, one line says so.
    spare_height = free - rows * floor(_LOWEST * size)
    has_footer = not (room.is_open_ended and room.has_ring and -line <= spare_height < 0)
    if not has_footer:
        free += line
    elif spare_height >= second_key_line:
        free -= second_key_line
    highest = _HIGHEST if rows >= FEW_SERVERS else _ROOMY + 1
    if not (lines and room.has_notes):
        highest = TWO_LINES_BELOW if lines or needs else ONE_LINE_BELOW
    highest = min(highest, _HIGHEST_MEMORY) if shelf else highest
    pitch = floor(min(max(free / rows, _LOWEST * size), highest * size))
    has_room = pitch >= _WITH_BUTTONS * size and room.width >= _LEAST_CARD * size
    has_buttons = room.has_menus and has_room and rows < 7
    if pitch >= _ROOMY * size:
        lines = 2  # Deleted entries and a leader's indexes then leave the second line alone.
    lines = min(lines, sum(pitch >= least * size for least in (ONE_LINE_BELOW, TWO_LINES_BELOW)))
    used = min(lines, max(room.used_lines, bool(shelf)))
    texts = round(used * round(TEXT_LINE * size))
    spare = pitch - texts - _LOW_TILE * size
    padding = round(min(max(spare / 5, _LEAST_PADDING), _PADDING * size))
    inner = pitch - 3 * padding
    # Signs and labels reach beyond the lower edge of a tile.
    overhang = round(size // 2 / max(1, used)) if room.has_notes else 2
    high = min(inner - texts - overhang, round(_HIGH_TILE * size))
    high = max(high, round(_LOW_TILE * size)) if lines else inner
    if lines:
        begun = min(used, 1)
        below = used * round(TEXT_LINE * size) + begun * (size // 4)
        below = max(below, begun * _BUTTON_ROW * size if room.has_menus else 0.0)
        inner, lines = min(inner, high + round(below)), max(1, ceil(used))
        pitch = inner + 3 * padding
    count = min(rows, max(1, floor(free / pitch + 1e-6)))
    first, top = min(scrolled, rows - count), above + max(0, free - count * pitch) // 2
    unused = free - count * pitch
    pitch += title + shelf
    tops = tuple([top + 2 + padding + title + (at - first) * pitch for at in range(rows)])
    visible, bottom, gap = range(first, first + count), top + count * pitch, inner - high
    return RowPlaces(
        tops,
        visible,
        pitch,
        high,
        gap,
        top,
        bottom,
        line,
        has_buttons,
        lines,
        padding,
        band,
        title,
        shelf,
        spare=unused,
        has_footer=has_footer,
    )


def _card_places(
    table: LogsTable, room: LogsRoom, size: int, scrolled: int, lines: int, shelves: tuple[int, int]
) -> RowPlaces:
    """Return the places of the cards. While a step hides its disks, they keep the room of their shelves."""
    places = _places(room, size, len(table.rows), scrolled, lines, shelves)
    if room.step.has_sessions if room.step else table.has_serials and not table.you:
        places = _with_sessions(places, size)
    if table.has_disks or not places.shelf:
        return places
    tops = tuple(top - places.title for top in places.tops)
    return replace(
        places, tops=tops, gap=places.gap + places.title + places.shelf, title=0, shelf=0
    )


def _with_sessions(places: RowPlaces, size: int) -> RowPlaces:
    """Let the cards grow into the free height above and below them, until a table of sessions fits."""
    if not places.lines:
        return places
    wanted = ceil((SESSION_LINE * (MOST_SESSIONS + 1) + 0.5) * size) - places.gap
    count, first = len(places.visible), places.visible.start
    growth = max(0, min(wanted, floor(places.spare / count)))
    up = growth * count // 2
    return replace(
        places,
        tops=tuple(top - up + (at - first) * growth for at, top in enumerate(places.tops)),
        pitch=places.pitch + growth,
        gap=places.gap + growth,
        top=places.top - up,
        bottom=places.bottom - up + growth * count,
    )


def _band_height(room: LogsRoom, size: int, rows: int, free: float) -> tuple[int, int]:
    """Return the height of the band, and how much of the ``free`` height the cards give up for the seat map.

    They give up nothing that would cost them a line or their buttons. A low band returns height to them.
    """
    line, band = round(HEADING_LINE * size), round(_BAND * size)
    usual, low = 3 * line, round(_LOW_HEADING * size)
    is_fitted = room.needs or room.fits_contents
    # Only the columns of low tiles have room for a command beside its index.
    card_height = round(_LOW_TILE * size) + 3 * _LEAST_PADDING
    lowest = _LOWEST * size if is_fitted else card_height - (usual - low) / rows
    if free < lowest * rows and (not room.needs or room.needs.headings > 1):
        return line, low - usual
    for card in () if is_fitted else (_ROOMY, TWO_LINES_BELOW, _WITH_BUTTONS, ONE_LINE_BELOW):
        if (spare := floor(free - rows * ceil(card * size))) >= 0:
            return band, min(spare, round(_SEAT_MAP_GROWTH * size))
    return band, 0


def skipped_indexes(last_index: int) -> int:
    """Return up to which index the user cannot scroll back.

    The result rarely changes while the logs grow, so that the scroll position stays valid.
    """
    return max(0, last_index // _MOST_COLUMNS - 1) * _MOST_COLUMNS


def item_in_row(row: LogRow, index: int) -> PickedEntry | PickedServer:
    """Return the entry at ``index``. If the log has no such entry, return the server."""
    entries = row.body.log.slice_with_compacted(index, index)
    return PickedEntry(row.server, index, entries[0].term) if entries else PickedServer(row.server)
