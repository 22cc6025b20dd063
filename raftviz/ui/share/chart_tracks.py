"""Lists what the logs and the timeline of a shared page show. The window's code paints all their symbols."""

from collections.abc import Callable, Generator, Iterable, Sequence
from operator import attrgetter, is_

import attrs
from PySide6.QtGui import QFont, QPainter

from raftviz.session.bookmarks import Bookmark
from raftviz.session.branch_index import SLICE
from raftviz.session.stretch import Stretch
from raftviz.sim.history import Moment
from raftviz.sim.units import NEVER
from raftviz.ui.common.chart_style import Style
from raftviz.ui.common.geometry import Box
from raftviz.ui.common.theme import Theme
from raftviz.ui.common.time_axis import TimeScale
from raftviz.ui.logs.layout import LogGrid, entry_words
from raftviz.ui.logs.model import Cell, LogRow, LogsTable, cells, table_of
from raftviz.ui.logs.painter import paint_pieces
from raftviz.ui.logs.pieces import AreaLook, Piece, SnapshotLook, TextLook
from raftviz.ui.logs.scene import LogsScene, tile_of
from raftviz.ui.share.drawings import THEMES, Drawings, Track
from raftviz.ui.timeline import marker_painter
from raftviz.ui.timeline.branches_and_bookmarks import TimelineContext
from raftviz.ui.timeline.index import TimelineIndex
from raftviz.ui.timeline.lane_painter import paint_chart
from raftviz.ui.timeline.renderer import crashes_in, picture_of, placed_labels
from raftviz.ui.widgets.pixmap_cache import NoCache

EARLIER_ENTRIES = 200
"""The maximum number of log entries from the time before its start that a page shows in each log."""

_FIELDS = attrgetter(*attrs.fields_dict(LogRow))
"""Reads all fields of a row. Comparing their identities is much faster than comparing two rows."""

_SNAPSHOT_COLUMNS = 20
"""The maximum width of the area of a snapshot. A page never shows more columns at once."""

_WIDTHS = (350, 620, 1200)
"""The widths of the timeline for a phone, a side of a comparison and a laptop. A page scales the nearest."""

_PX_PER_ARROW = 4
"""The timeline shows the messages only if it has this many pixels for each of them."""


class ChartSymbols:
    """Paints the symbols of charts, which need a ``Style`` instead of a theme."""

    def __init__(self, drawings: Drawings, font: QFont) -> None:
        self.drawings = drawings
        self._styles = {theme.name: Style.of(theme, font) for theme in THEMES}
        self.style = self._styles[THEMES[0].name]
        """A style for measurements, which are the same in all themes."""

    def number(
        self, key: object, box: Box, paint: Callable[[QPainter, Style], object], about: str = ""
    ) -> int:
        """Return the number of a symbol, as ``Drawings.symbol`` does."""

        def themed(painter: QPainter, theme: Theme) -> None:
            paint(painter, self._styles[theme.name])

        return self.drawings.symbol(key, box, themed, about)


class LogTracks:
    """Collects what the logs show. Call ``note`` for each moment, in order.

    Symbols in the columns are painted for the first column of the first row. The script moves them.
    """

    def __init__(self, symbols: ChartSymbols, start: Moment) -> None:
        self._symbols = symbols
        hosts = start.state.hosts
        self._grid = LogGrid.of(len(hosts), 400, 101 + 44 * len(hosts), 1.0)
        longest = max(host.server.log.last_index for host in hosts.values())
        self._first = max(1, longest - EARLIER_ENTRIES)
        self._table = LogsTable((), 0, 0, 0)
        self._ends = Track()
        self._rows = [Track() for _ in hosts]
        self._cells: list[dict[int, Track]] = [{} for _ in hosts]

    @property
    def data(self) -> dict[str, object]:
        """The tracks, as the script of the page reads them."""
        grid, style = self._grid, self._symbols.style
        line = Box(grid.left - 1, grid.top - 4, 2.5, len(self._rows) * grid.pitch)
        return {
            "grid": [grid.left, grid.top, grid.column, grid.pitch, style.small.pixelSize()],
            "size": (400, grid.y(len(self._rows)) + 2),
            "first": self._first,
            "names": [row.naming.name(row.server) for row in self._table.rows],
            "ends": self._ends,
            "rows": self._rows,
            "cells": self._cells,
            "line": self._part([Piece(AreaLook("good"), line)], line),
            "marks": [0, 0, 0],
        }

    def _part(self, pieces: Iterable[Piece], box: Box, about: str = "") -> int:
        every = tuple(pieces)
        return self._symbols.number(
            (every, about),
            box.grown(2, 2),
            lambda painter, style: paint_pieces(painter, every, style, NoCache()),
            about,
        )

    def note(self, count: int, moment: Moment, *, is_quiet: bool) -> None:
        """Add the logs after the first ``count`` events of the page, like ``DiagramTracks.note``."""
        if is_quiet and all(row.gone is None for row in self._table.rows):
            return
        table = table_of(moment.state.hosts, moment.last, moment.committed, naming=moment.naming)
        before, self._table = self._table, table
        last = table.last_committed
        box = Box(2, 0, self._grid.left - 4, self._grid.top)
        words = TextLook(f"committed {last}" if last else "", 12, "good")
        label = self._part([Piece(words, box)], box)
        self._ends.note(count, (table.last_index, last, label))
        for at, row in enumerate(table.rows):
            old = before.rows[at] if before.rows else None
            if (
                old is None
                or table.leader != before.leader
                or not all(map(is_, _FIELDS(row), _FIELDS(old)))
            ):
                self._note_row(count, at, row)
                self._note_cells(count, self._cells[at], row, old)

    def _note_row(self, count: int, at: int, row: LogRow) -> None:
        grid, log = self._grid, row.log
        names = LogsScene(LogsTable((row,), 0, 0, 0), grid).names(0)
        title = self._part(names, Box(0, grid.top, grid.left, grid.pitch))
        snapshot = None
        if log.snapshot_index or "log" in row.unknown:
            snapshot = self._snapshot(row)
        self._rows[at].note(count, (title, None, None, snapshot))

    def _snapshot(self, row: LogRow) -> tuple[int, int, int]:
        """Return the last index of a snapshot, its area, and its label."""
        grid, index = self._grid, row.log.snapshot_index if "log" not in row.unknown else 3
        cell = grid.cell(1, grid.top)
        text = "unknown" if row.unknown & {"log", "entries"} else "snapshot"
        wider = min(index - 1, _SNAPSHOT_COLUMNS) * grid.column
        area = Box(cell.x - wider, cell.y, cell.w + wider, cell.h)
        return index, self._part([Piece(SnapshotLook(text, 12), area)], area), 0

    def _note_cells(
        self, count: int, tracks: dict[int, Track], row: LogRow, old: LogRow | None
    ) -> None:
        # The entries that a snapshot has replaced are hidden below its area.
        first = max(self._first, _first_change(row, old), row.log.snapshot_index + 1)
        last = max(_last_index(row), _last_index(old) if old else 0)
        shown = {cell.index: self._cell(row, cell) for cell in cells(row, first, last)}
        for index in range(first, last + 1):
            tracks.setdefault(index, Track()).note(count, shown.get(index, 0))

    def _cell(self, row: LogRow, cell: Cell) -> int:
        box = self._grid.cell(1, self._grid.top)
        return self._part([Piece(tile_of(row, cell), box)], box, entry_words(cell, row.naming))


def _last_index(row: LogRow) -> int:
    return max(row.log.last_index, row.gone.last_index if row.gone else 0)


def _first_change(row: LogRow, old: LogRow | None) -> int:
    """Return the lowest index at which an entry can look different than in the previous row."""
    if old is None or old.status is not row.status:
        return 0
    if old.gone is not row.gone or (old.leader_log is None) != (row.leader_log is None):
        return 0
    same = [NEVER]
    for was, now in (
        (old.log, row.log),
        (old.durable, row.durable),
        (old.leader_log, row.leader_log),
    ):
        if was is not None and now is not None and was is not now:
            is_compacted = was.snapshot_index != now.snapshot_index
            same.append(0 if is_compacted else was.last_common_index(now))
    for field in ("commit_index", "last_applied", "last_committed"):
        indexes = {getattr(old, field), getattr(row, field)}
        same += indexes if len(indexes) > 1 else ()
    return min(same) + 1


def timelines(
    symbols: ChartSymbols, stretch: Stretch, bookmarks: Sequence[Bookmark]
) -> Generator[None, None, list[dict[str, object]]]:
    """Return the timeline of a stretch in several widths."""
    index = TimelineIndex(stretch.history, stretch.branch)
    # Read no later events, because the timeline would show the messages that they lose.
    while not index.knows(stretch.end.count):
        index.extend(min(SLICE, stretch.end.count - index.read))
        yield
    return [_timeline(symbols, stretch, index, bookmarks, width) for width in _WIDTHS]


def _timeline(
    symbols: ChartSymbols,
    stretch: Stretch,
    index: TimelineIndex,
    bookmarks: Sequence[Bookmark],
    width: int,
) -> dict[str, object]:
    style, start_us, end_us = symbols.style, stretch.start.time_us, int(stretch.end.time_us)
    left, wide = style.gutter, width - style.gutter - 10
    height = min(62 + max(84, 17 * index.servers), 260) + 15 * bool(bookmarks)
    scale = TimeScale(start_us, max(1.0, end_us - start_us) / wide, wide)
    lanes = style.lanes(index.servers, height, flags=bool(bookmarks))
    picture = picture_of(
        index, scale, lanes, end_us, style, TimelineContext(marked=tuple(bookmarks))
    )
    picture = attrs.evolve(
        picture,
        arrows=picture.arrows if picture.legs * _PX_PER_ARROW <= wide else None,
        density=None,
        marks=tuple(mark for mark in picture.marks if mark.event >= stretch.start.count),
    )
    violations = [
        (one.time_us, sorted(one.servers), one.property.title)
        for one in stretch.violations
        if one.event >= stretch.start.count
    ]
    pills, words = placed_labels(index, picture, style, violations)

    def paint(painter: QPainter, style: Style) -> None:
        painter.translate(left, 0)
        paint_chart(painter, picture, style)
        marker_painter.paint_signs(painter, picture, style, crashes_in(index, picture), violations)
        marker_painter.paint_terms(painter, pills, style, NoCache())

    def paint_frame(painter: QPainter, style: Style) -> None:
        marker_painter.paint_names(
            painter, picture, style, index.history.naming, clients=index.has_clients
        )
        painter.translate(left, 0)
        marker_painter.paint_axis(painter, picture, style, -NEVER)

    def paint_words(painter: QPainter, style: Style) -> None:
        painter.translate(left, 0)
        marker_painter.paint_labels(painter, picture, style)
        marker_painter.paint_words(painter, words, style)

    def paint_cursor(painter: QPainter, style: Style) -> None:
        marker_painter.paint_cursor(painter, picture, style, int(start_us))

    whole = Box(0, 0, width, height)
    parts = (
        (paint, whole),
        (paint_frame, whole),
        (paint_words, whole),
        (paint_cursor, Box(-9, 0, 18, height)),
    )
    numbers = [symbols.number(function, box, function) for function, box in parts]
    return {"size": [width, height], "left": left, "wide": wide, "symbols": numbers}
