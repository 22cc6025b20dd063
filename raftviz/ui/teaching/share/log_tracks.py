"""Lists which pieces the logs of a shared page show after each event.

The pieces come from ``scene_of``. A part of the scene is arranged only if it differs from the same part
after the previous event, and rows with equal entries are arranged only once.
"""

from collections import defaultdict
from collections.abc import Iterable
from functools import lru_cache

from raftviz.core.explain.subject import SentenceSubject
from raftviz.core.session.stretch import Stretch
from raftviz.raft.log import Entry, Log
from raftviz.system.immutable import replace
from raftviz.ui.base.theme.entry_tile import TileLook, tile_text
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.theme import first_with_color
from raftviz.ui.stage.layout import StageLayout
from raftviz.ui.stage.logs.forms import grid_of, scene_of, table_of
from raftviz.ui.stage.logs.glyphs import band_color, draw_look
from raftviz.ui.stage.logs.layout import LogGrid, LogsRoom
from raftviz.ui.stage.logs.model import LogsTable
from raftviz.ui.stage.logs.pieces import (
    BlockLook,
    Look,
    Motion,
    Piece,
    ScenePart,
    ServerLook,
    SignLook,
)
from raftviz.ui.stage.logs.scene import HALO, LogsScene
from raftviz.ui.stage.logs.whiteboard.model import WhiteboardTable
from raftviz.ui.stage.logs.words import entry_words
from raftviz.ui.stage.model.state import StageState
from raftviz.ui.teaching.help.legend_model import kinds_of_piece
from raftviz.ui.teaching.share.diagram_tracks import start_on_page
from raftviz.ui.teaching.share.drawings import THEMES, Drawings, Table, Track

EARLIER_ENTRIES = 200
"""The maximum number of log entries from the time before its start that a page shows in each log."""

_COLUMN = 4
"""The width of a column while the reader scrolls, as a multiple of the text size."""


class LogTracks:
    """Collects what the logs show. Pass all states to ``note``, in order.

    Each entry also has a track of its own, so that the reader can scroll back to folded entries.
    """

    def __init__(
        self, drawings: Drawings, family: str, stretch: Stretch, areas: StageLayout
    ) -> None:
        self._drawings, self._typeface, self._stretch = drawings, QtTypeface(family), stretch
        servers, self._start = stretch.history.start.hosts, stretch.moment(stretch.start.count)
        self._room = LogsRoom(areas.logs.w, max(areas.logs.h, 20 * len(servers) + 90))
        self._whole = LogsRoom(areas.size[0], max(areas.size[1], 24 * len(servers) + 100))
        self._table: LogsTable | None = None
        self._grid: LogGrid | None = None
        self._first = 0
        self.kinds: set[str] = set()
        """The ids of the rows of the legend that explain the pieces so far."""
        self._lists = Table(())
        self._parts: dict[object, ScenePart] = {}
        self._tracks: dict[object, Track] = defaultdict(Track)
        self._layers: dict[str, dict[int, Track]] = defaultdict(lambda: defaultdict(Track))
        self._logs = dict.fromkeys(servers, Log())
        self._cells: dict[int, dict[int, Track]] = {
            server: defaultdict(Track) for server in servers
        }
        self._row_list = lru_cache(maxsize=16)(self._list)
        self._spot = lru_cache(maxsize=256)(self._new_spot)
        self._cell = lru_cache(maxsize=64)(self._cell_symbol)

    @property
    def data(self) -> dict[str, object]:
        """The tracks, as the script of the page reads them."""
        tracks, naming, grid = self._tracks, self._stretch.history.naming, self._grid
        assert grid is not None
        size = grid.shape.size
        return {
            "size": self._room[:2],
            "whole": self._whole[:2],
            "grid": (grid.shape.left, _COLUMN * size, grid.shape.small, HALO),
            "bands": [band_color(theme) for theme in THEMES],
            "first": self._first,
            "snapshot": self._symbol(
                BlockLook(("snap.",), 12), _COLUMN * size - 4, grid.shape.high
            ),
            "lists": self._lists.rows,
            "below": [*self._layers["below"].values()],
            "above": [*self._layers["above"].values()],
            **{name: tracks[name] for name in ("places", "views", "whiteboard")},
            "rows": {
                server: {
                    "name": naming.name(server),
                    "cells": cells,
                    **{name: tracks[name, server] for name in ("head", "body", "ends")},
                }
                for server, cells in self._cells.items()
            },
        }

    def note(self, steps: Iterable[tuple[int, StageState, SentenceSubject]]) -> None:
        """Add the logs of the next states. Each step begins with its number of events in the page."""
        # Separate loops are faster, because the code of each one stays in the processor's cache.
        tables, before = {}, self._table
        for count, state, subject in steps:
            table = table_of(state, subject, 0, before)
            if table is not before and table != before:
                tables[count] = table
            before = table
        grids = [
            grid_of(table, self._whole if isinstance(table, WhiteboardTable) else self._room)
            for table in tables.values()
        ]
        for (count, table), grid in zip(tables.items(), grids, strict=True):
            self._note_table(count, table, grid)
        self._table = before

    def _note_table(self, count: int, table: LogsTable, grid: LogGrid) -> None:
        before, self._table = self._table, table
        scene, tracks = scene_of(table, grid), self._tracks
        tracks["whiteboard"].note(count, int(isinstance(table, WhiteboardTable)))
        for name, parts in (("below", scene.below), ("above", scene.above)):
            for at, part in enumerate(parts):
                if self._changes((name, at), part):
                    self._layers[name][at].note(count, self._list(part))
        if before is None:
            self._first = max(1, table.last_index - EARLIER_ENTRIES)
        if grid != self._grid:
            self._grid = grid
            tracks["views"].note(count, self._view(grid, scene.name_halo))
        self._note_rows(count, scene, table)

    def _note_rows(self, count: int, scene: LogsScene, table: LogsTable) -> None:
        tracks, places = self._tracks, []
        for part, row in zip(scene.rows, table.rows, strict=True):
            server, head, body = part.server, part.head, part.body
            places.append((server, part.y))
            if self._changes(("head", server), head):
                tracks["head", server].note(count, self._row_list(head))
            if self._changes(("body", server), body):
                log = row.body.log
                tracks["body", server].note(count, self._row_list(body))
                tracks["ends", server].note(count, (log.snapshot_index, row.band_end or 0))
                if log is not self._logs[server]:
                    self._note_cells(count, server, log)
        tracks["places"].note(count, places)

    def _changes(self, key: object, part: ScenePart) -> bool:
        before, self._parts[key] = self._parts.get(key), part
        return before != part

    def _view(self, grid: LogGrid, name: Box) -> int:
        """Return the last index, the name's halo with its place, and the index, x and halo of each column."""
        shape, halo = grid.shape, SignLook("entry_halo")
        columns = [
            (
                column.first,
                column.x + 2 - HALO,
                self._symbol(halo, column.w - 4 + 2 * HALO, shape.high + 2 * HALO),
            )
            for column in shape.columns
            if not column.is_fold
        ]
        last = shape.columns[-1].last if shape.columns else 0
        head = self._symbol(SignLook("halo"), name.w, name.h), name.x, name.y
        return self._lists.number((last, grid.places.pitch, head, *columns))

    def _note_cells(self, count: int, server: int, log: Log) -> None:
        old, tracks, self._logs[server] = self._logs[server], self._cells[server], log
        assert self._grid is not None
        same = log.last_common_index(old) if log.snapshot_index >= old.snapshot_index else 0
        has_terms = self._table is not None and "terms" in self._table.details
        for entry in log.slice(max(same + 1, self._first), log.last_index):
            tracks[entry.index].note(
                count, self._cell(entry, self._grid.shape.high, has_term=has_terms)
            )
        for index in range(max(log.last_index + 1, self._first), old.last_index + 1):
            tracks[index].note(count, 0)

    def _cell_symbol(self, entry: Entry, high: float, *, has_term: bool) -> int:
        assert self._grid is not None
        shape, members = self._grid.shape, entry.configuration
        sizes, is_no_op = (shape.size, shape.small), entry.content is None
        look = TileLook(entry.term, tile_text(entry), sizes, members, has_term, is_no_op)
        return self._symbol(look, _COLUMN * shape.size - 4, high, self._about(entry, ""))

    def _list(self, part: ScenePart) -> int:
        return self._lists.number(
            tuple([self._spot(piece) for piece in part.arrange(*part.arguments)])
        )

    def _new_spot(self, piece: Piece) -> tuple[object, ...]:
        """Return the symbol and the position of a piece, followed by its index and its motion."""
        look, (x, y, wide, high), entry = piece.look, piece.box, piece.entry
        self.kinds.update(kinds_of_piece(look))
        about = ""
        if entry and type(look) is TileLook:
            is_told = self._table is not None and "commits" in self._table.details
            state = ", not known to be committed" if look.is_dashed else ", committed"
            about = self._about(entry, state if is_told else "")
        elif type(look) is ServerLook:
            about = ", ".join(filter(None, (look.name, look.role, *look.stored)))
        spot = self._symbol(look, wide, high, about), round(x, 1), round(y, 1)
        if piece.motion:
            return *spot, entry.index if entry else 0, self._motion(piece.motion)
        return (*spot, entry.index) if entry else spot

    def _about(self, entry: Entry, state: str) -> str:
        words = entry_words(entry, self._stretch.history.naming)
        has_terms = self._table is not None and "terms" in self._table.details
        return str(words if has_terms else words.without("terms")) + state

    def _motion(self, motion: Motion) -> tuple[object, ...]:
        """Return the kind, the start, the distance, and the duration of a flight."""
        start = motion.start
        told = motion.kind, start_on_page(start, self._start), round(motion.distance, 1)
        return (*told, motion.end_us - start.time_us) if motion.kind in ("fly", "travel") else told

    def _symbol(self, look: Look, wide: float, high: float, about: str = "") -> int:
        key = look, wide, high, about
        return self._drawings.known(key) or self._drawings.symbol(
            key,
            Box(-2, -2, wide + 4, high + 4),
            lambda theme: draw_look(look, Box(0, 0, wide, high), theme, self._typeface),
            about,
            # The tiles of all terms with the same color can share a drawing.
            (replace(look, term=first_with_color(look.term)), str(look.term))
            if type(look) is TileLook
            else look,
        )
