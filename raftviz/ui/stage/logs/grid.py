"""The room that the cards get, and the grid in which drawing and input look up their places.

Unless stated otherwise, the constants are multiples of the text size.
"""

from math import floor
from typing import NamedTuple

import msgspec

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.logs.columns import Column
from raftviz.ui.stage.logs.pieces import Ink

ONE_LINE_BELOW, TWO_LINES_BELOW = 4.1, 5.5
"""The least heights of cards with lines of text below their tiles."""

SLIDE_CARDS = (3.2, ONE_LINE_BELOW + 0.1, TWO_LINES_BELOW + 0.1)
"""The heights of cards on a slide, by the number of lines below their tiles."""

_SMALL_TEXT, _LARGEST_TEXT = 1 / 26, 1 / 16
"""The text that the last row of a hall can still read, and the largest one, as fractions of a slide's height."""

HEADING_LINE = 1.5
"""The height of a line above the cards."""

INDENT = 0.7
"""The distance between the border of a card and its name."""

SYMBOL, _HEAD_HEIGHT = 2.7, 3.7
"""The largest diameter of a server's symbol, and the largest height of a card's head."""

TEXT_LINE = 1.25
"""The height of a line of text."""

SESSION_LINE = 1.45
"""The height of a row in the table of sessions, if there is room."""

MENU_BUTTON, MISHAP_ARROW = 1.6, 1.25
"""The width of the button that opens all moves of a row."""

_SEAT_MAP = 4.2
"""The largest height of the seat map."""

_TWO_LINKS = 46.5
"""The width from which the line below the cards has a second link."""

_WHOLE_KEY = 58
"""The width from which the key has room for the timer beside both links."""

MARGIN = 2
"""The room for outlines at the left and at the right edge, in pixels."""


class CardNeeds(NamedTuple):
    """What the cards of a slide need at any of its stops. The widths are multiples of the text size."""

    head: float
    width: float
    full_width: float
    """The width with a state machine that is useful, but is not the topic of the whole slide."""
    lines: int
    """The number of lines below the tiles."""
    headings: int
    """The number of lines above the cards."""
    has_key: bool
    note: float = 0
    """The width of the notes if they stand beside the tiles, in two lines."""
    machine: float = 0
    """The least width of a state machine that is the topic."""

    def arranged(self, width: float, height: float, rows: int) -> "CardNeeds":
        """Return the needs in this room. The notes move beside the tiles if this makes the text larger."""
        wide = self.width + self.note
        beside = self._replace(width=wide, full_width=wide, lines=0)
        size = min(width / wide, beside.size_in(height, rows))
        is_better = self.lines == 1 and floor(size) > self.size_in(height, rows)
        return beside if is_better and self.note else self._replace(note=0)

    def size_in(self, height: float, rows: int) -> float:
        """Return the largest text size with which this number of cards fits into a height."""
        around = HEADING_LINE * (self.headings + (1 if self.has_key else 0)) + 0.4
        return height * min(1 / (SLIDE_CARDS[self.lines] * rows + around), _LARGEST_TEXT)

    def legible_size(self, height: float, rows: int) -> float:
        """Return the text size below which a lack of width should not push the cards."""
        return min(self.size_in(height, rows), _SMALL_TEXT * height)

    def width_in(self, width: float, height: float, rows: int) -> float:
        """Return the full width if the text stays legible in this room, and otherwise the least one."""
        fits = self.full_width * floor(self.legible_size(height, rows)) <= width
        return self.full_width if fits else self.width


class StepRoom(NamedTuple):
    """What the cards keep room for during a lesson's step. It's the same for every answer, so it reveals none."""

    entries: int
    """The expected length of the longest log."""
    has_machine: bool = True
    has_disks: bool = False
    has_sessions: bool = False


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
    fits_contents: bool = False
    """Whether the text grows until it fills the tiles, and leaves no room for later entries."""
    has_notes: bool = True
    """Whether the cards leave room for notes, which can appear later. Otherwise they end with their contents."""
    least_head: float = 0
    """The least width of a row's name, role, term and vote, as a multiple of the text size."""
    prefers_entries: bool = False
    """Whether the state machine gives way, and tiles become a little narrower, before an entry is folded."""
    has_narrow_ends: bool = False
    """Whether the column of the next entry can shrink, and even a state machine that is the topic."""
    has_bar: bool = False
    """Whether the buttons stand in a bar outside the cards."""
    most_links: int = 2
    """The number of links for changing the members below the cards."""
    has_mishaps: bool = False
    """Whether each move that can go wrong has an arrow that opens its mishaps."""
    facts_ink: Ink = "muted"
    explains_timer: bool = False
    """Whether the key explains the arcs on the ring."""
    has_key_of_cards: bool = False
    """Whether the key explains each fill of the tiles, and nothing of the ring."""
    needs: CardNeeds | None = None
    """What the cards will show, if this is known in advance. They then keep no other room."""
    step: StepRoom | None = None
    """In a lesson, the sizes of the cards and their texts follow this instead of the contents."""
    used_lines: float = 2
    """The number of lines below the tiles for which the cards keep room. It is a fraction while they grow."""

    @property
    def is_open_ended(self) -> bool:
        """Whether the cards are fitted neither to a text nor to known contents, as in free play."""
        return not (self.prefers_entries or self.fits_contents or self.needs)

    @property
    def has_second_key_line(self) -> bool:
        """Whether the links leave the key so little width that the timer needs a line below them."""
        is_narrow = _TWO_LINKS * self.size <= self.width < _WHOLE_KEY * self.size
        return self.explains_timer and self.has_menus and self.most_links > 1 and is_narrow

    @property
    def has_menus(self) -> bool:
        """Whether a card has at least the button for its menu."""
        return self.has_buttons and not self.has_bar


class RowShape(msgspec.Struct, frozen=True, gc=False, cache_hash=True):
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

    The ``visible`` rows end at ``bottom``. The ``gap`` below the tiles holds up to two ``lines`` of text.
    The ``padding`` is the distance between two cards, and between a card's upper edge and its tiles.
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
    lines: int
    padding: int
    band: int
    """The height of the band, which ends at ``top``. The seat map stands above it."""
    title: int = 0
    shelf: int = 0
    """If cards show memory and disk: the height of the title row, and the height of the disk."""
    spare: float = 0
    """The height that the cards leave free, half above and half below them."""
    has_footer: bool = True
    """Whether the line below the cards has room."""

    @property
    def has_low_band(self) -> bool:
        """Whether the band has only one line."""
        return self.band <= self.line


class LogGrid(msgspec.Struct, frozen=True, gc=False, cache_hash=True):
    """The positions of rows and columns, in pixels.

    While the user scrolls, ``column_count`` indexes have a column.
    """

    room: LogsRoom
    shape: RowShape
    places: RowPlaces
    column_count: int
    right: float
    """The x coordinate at which the cards end."""
    note: Box
    """The place of the second line, if the tiles are at y = 0. A card of one line has it at its end."""
    machine: Box | None = None
    """The place of the state machine, if the tiles are at y = 0."""

    @property
    def indexes(self) -> list[int]:
        """The indexes that have a column."""
        return [column.first for column in self.shape.columns if not column.is_fold]

    @property
    def layout(self) -> tuple[object, ...]:
        """All that decides where tiles and values stand."""
        return self.shape, self.places, self.machine

    def cell(self, index: int, at: int, *, is_crashed: bool = False) -> Box | None:
        """Return the rectangle of a tile in the row ``at``, or None if it is folded or hidden.

        If cards show memory and disk, the tiles of a crashed server are on the disk.
        """
        column = self.shape.column_of(index)
        if column is None or column.is_fold or at not in self.places.visible:
            return None
        box, disk = self.shape.tile(column, self.places.tops[at]), self.disk_shelf.grown(0, -2)
        return box._replace(y=box.y + disk.y, h=disk.h) if is_crashed and self.places.shelf else box

    def card(self, at: int) -> Box:
        """Return the border of the card ``at``."""
        places = self.places
        top, high = places.tops[at] - places.padding - places.title, places.pitch - places.padding
        return Box(MARGIN, top, self.right - MARGIN, high)

    @property
    def disk_shelf(self) -> Box:
        """The rectangle of a card's disk, relative to the tiles in memory at y = 0."""
        places = self.places
        top = places.high + places.gap + places.padding - 1
        return Box(MARGIN + 3, top, self.right - MARGIN - 6, places.shelf - 2)

    def head(self, at: int) -> Box:
        """Return the rectangle of the name, the role, the term and the vote in the row ``at``."""
        size, places = self.shape.small, self.places
        x, high = MARGIN + round(INDENT * size), places.high
        box = Box(
            x, places.tops[at], self.shape.left - x - 2, min(high, round(_HEAD_HEIGHT * size))
        )
        has_menu = self.room.has_menus and not places.lines
        return box._replace(w=box.w - MENU_BUTTON * size) if has_menu else box

    @property
    def facts(self) -> Box:
        """The place of the first line, if the tiles are at y = 0. In a low card, both lines share one place."""
        note = self.note
        if self.places.lines < 2:
            return note
        return note._replace(y=min(note.y - note.h, self.shape.high + self.shape.small // 2))

    @property
    def band_line(self) -> Box:
        """The line above the cards in which the band grows."""
        return Box(0, self.places.top - self.places.band, self.room.width, self.places.band)

    @property
    def promise_line(self) -> Box:
        """The line above the band, for the seat map and the clients' results."""
        end = self.band_line.y - (2 if self.places.has_low_band else 4)
        high = min(end, round(_SEAT_MAP * self.shape.small))
        return Box(MARGIN, end - high, self.room.width - 2 * MARGIN, high)

    @property
    def footer(self) -> Box:
        """The line below the rows."""
        return Box(MARGIN, self.places.bottom + 2, self.room.width - 2 * MARGIN, self.places.line)

    @property
    def links(self) -> tuple[Box, ...]:
        """The places of *Add a server* and, if the key leaves room for it, of *Change membership…*."""
        size, line = self.shape.small, self.footer
        first = line._replace(w=9 * size)
        second = line._replace(x=first.x + first.w, w=13.5 * size)
        fitting = (first,) if line.w < _TWO_LINKS * size else (first, second)
        return fitting[: self.room.most_links] if self.places.has_footer else ()

    def index_at(self, x: float) -> int:
        """Return the index of the column at ``x``, or 0 for the names, folds and empty room."""
        found = (column for column in self.shape.columns if column.x <= x < column.x + column.w)
        return next((column.first for column in found if not column.is_fold), 0)

    def row_at(self, y: float) -> int | None:
        """Return the number of the row at ``y``, or None."""
        places = self.places
        tops = ((at, self.card(at).y) for at in places.visible)
        return next((at for at, top in tops if top <= y < top + places.pitch), None)
