"""Lists which pieces the logs of a shared page show after each event.

The pieces come from ``logs_scene``. A part of the scene is arranged only if it differs from the same part
after the previous event, and rows with equal entries are arranged only once.
"""

import re
from collections import defaultdict
from collections.abc import Hashable, Iterable, Mapping, Sequence
from functools import lru_cache

from msgspec.structs import replace

from raftviz.core.explain.event_words.field_text import entry_words
from raftviz.core.explain.events.subject import SentenceSubject
from raftviz.core.explain.findings.member_changes import MemberChange, change_at
from raftviz.core.session.stretch import Stretch
from raftviz.core.sim.committed_log import NOTHING_COMMITTED
from raftviz.raft.log import Entry, Log
from raftviz.ui.base.theme.entry_tile import TileLook, tile_text, with_change
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.theme import first_with_color
from raftviz.ui.base.theme.tile_shape import COMMIT_WORDS, Commitment
from raftviz.ui.help.legend_model import kinds_of_piece
from raftviz.ui.stage.layout import StageLayout
from raftviz.ui.stage.logs.card_picture import CardPicture
from raftviz.ui.stage.logs.columns import Column
from raftviz.ui.stage.logs.glyphs import draw_look
from raftviz.ui.stage.logs.grid import LogGrid, LogsRoom
from raftviz.ui.stage.logs.headings import band_entries
from raftviz.ui.stage.logs.key import DIFFERS_SAMPLE
from raftviz.ui.stage.logs.layout import grid_basis, grid_for
from raftviz.ui.stage.logs.marks import OUTLINE, card_outline
from raftviz.ui.stage.logs.motions import card_motions
from raftviz.ui.stage.logs.pieces import (
    BAND_LABEL,
    SUBJECT,
    BandLook,
    BlockLook,
    CapsuleLook,
    CommittedLook,
    FactsLook,
    FlagLook,
    HeadLook,
    ListPointerLook,
    Look,
    MachineLook,
    NoteLook,
    Piece,
    ScenePart,
    SessionsLook,
)
from raftviz.ui.stage.logs.scene import LogsScene, arranged, logs_scene, scene_pieces
from raftviz.ui.stage.logs.words import DIFFERS_WORDS
from raftviz.ui.stage.model.cards.notes import wordings
from raftviz.ui.stage.model.cards.read_flags import answers_read
from raftviz.ui.stage.model.cards.table import LogsTable, RowBody, RowBuilder, logs_table
from raftviz.ui.stage.model.state import StageState
from raftviz.ui.stage.motion.cues import Cue
from raftviz.ui.teaching.export.drawings import Drawings, Table, ValueTrack
from raftviz.ui.teaching.export.motion_tracks import MotionTrack
from raftviz.ui.teaching.export.shape_symbols import ShapeSymbols

EARLIER_ENTRIES = 200
"""The maximum number of log entries from the time before its start that a page shows in each log."""

_COLUMN = 4
"""The width of a column while the reader scrolls, as a multiple of the text size."""

_NOT_AN_INDEX = re.compile(r"(?<![#0-9])[0-9]+")

_COMMIT_WORDS = {"hidden": ""} | {commit: f", {words}" for commit, words in COMMIT_WORDS.items()}


class LogTracks:
    """Collects what the logs show. Pass all states to ``observe``, in order.

    Each entry also has a track of its own, so that the reader can scroll back to folded entries.
    """

    def __init__(
        self, drawings: Drawings, family: str, stretch: Stretch, areas: StageLayout
    ) -> None:
        """Begin with empty tracks. ``family`` names the font, and ``areas`` gives the logs their size."""
        self._drawings, self._typeface, self._stretch = drawings, QtTypeface(family), stretch
        servers = stretch.moment(stretch.end.count).servers
        self._room = LogsRoom(areas.logs.w, max(areas.logs.h, 22 * len(servers) + 100))
        self._table: LogsTable | None = None
        self._grid: LogGrid | None = None
        self._last_grid: tuple[object, LogGrid] | None = None
        self._scene: tuple[LogsScene, LogGrid] | None = None
        self._motions = MotionTrack(ShapeSymbols(drawings, family))
        self._builder = RowBuilder()
        self._basis: tuple[object, ...] = ()
        self._first = 0
        self.kinds: set[str] = set()
        """The ids of the rows of the legend that explain the pieces so far."""
        self._lists = Table(())
        self._parts: dict[object, object] = {}
        self._tracks: dict[object, ValueTrack] = defaultdict(ValueTrack)
        self._around: dict[int, ValueTrack] = defaultdict(ValueTrack)
        self._logs = dict.fromkeys(servers, Log())
        self._knows_commits: dict[int, bool] = {}
        self._cells: dict[int, dict[int, ValueTrack]] = {
            server: defaultdict(ValueTrack) for server in servers
        }
        self._committed = NOTHING_COMMITTED
        self._committed_cells: dict[int, ValueTrack] = defaultdict(ValueTrack)
        self._row_list = lru_cache(maxsize=16)(self._list)
        self._spot = lru_cache(maxsize=256)(self._new_spot)
        self._shown = lru_cache(maxsize=64)(self._shown_symbol)
        self._cell = lru_cache(maxsize=64)(self._cell_symbol)

    @property
    def data(self) -> dict[str, object]:
        """The tracks, as the script of the page reads them."""
        tracks, naming, grid = self._tracks, self._stretch.history.naming, self._grid
        assert grid is not None
        size = grid.shape.small
        return {
            "size": self._room[:2],
            "right": grid.machine.x if grid.machine else grid.right,
            "grid": (grid.shape.left, _COLUMN * size, size, OUTLINE),
            "first": self._first,
            "snapshot": self._symbol(
                BlockLook(("snap.",), 12), _COLUMN * size - 4, grid.shape.high
            ),
            "differs": self._symbol(DIFFERS_SAMPLE, 1.2 * size, 1.2 * size, DIFFERS_WORDS),
            "lists": self._lists.rows,
            "around": [*self._around.values()],
            **{name: tracks[name] for name in ("places", "views", "whiteboard", "band")},
            "committed": self._committed_cells,
            "motions": self._motions.data,
            "rows": {
                server: {
                    "name": naming.name(server),
                    "cells": cells,
                    **{name: tracks[name, server] for name in ("head", "body", "side", "ends")},
                }
                for server, cells in self._cells.items()
            },
        }

    def observe(
        self,
        steps: Iterable[tuple[int, StageState, SentenceSubject]],
        cues: Mapping[int, Sequence[Cue]] = {},
    ) -> None:
        """Add the logs of the next states. Each step begins with its number of events, by which it finds its cues."""
        # Separate loops are faster, because the code of each one stays in the processor's cache.
        tables, before = {}, self._table
        for count, state, subject in steps:
            basis = (
                state.backdrop,
                state.moment.secrecy,
                state.clients,
                state.named_tallies,
                subject,
            )
            is_same, self._basis = basis == self._basis, basis
            if is_same and before and _survives_event(before, state):
                continue
            table = logs_table(state, subject, builder=self._builder)
            self._tracks["whiteboard"].observe(count, int(state.is_whiteboard))
            if table != before or count in cues:
                tables[count] = table
            before = table
        grids = [*map(self._grid_for, tables.values())]
        scenes = [*map(logs_scene, tables.values(), grids)]
        changes = [
            self._next_pictures(count, scene, grid, cues.get(count, ()))
            for count, grid, scene in zip(tables, grids, scenes, strict=True)
        ]
        motions = [[*card_motions(*change)] if change else [] for change in changes]
        for count, grid, scene, starting in zip(tables, grids, scenes, motions, strict=True):
            self._motions.observe(count, starting)
            self._observe_table(count, tables[count], grid, scene)
        self._table = before

    def _next_pictures(
        self, count: int, scene: LogsScene, grid: LogGrid, cues: Sequence[Cue]
    ) -> tuple[CardPicture, CardPicture, Sequence[Cue]] | None:
        """Return the arguments of ``card_motions`` if anything moves. A new layout ends earlier motions."""
        before, self._scene = self._scene, (scene, grid)
        if before is None:
            return None
        old_scene, old_grid = before
        if has_other_layout := grid.layout != old_grid.layout:
            self._motions.end_all(count)
        if not cues:
            return None
        servers = None if has_other_layout else {cue.part for cue in cues}
        old = CardPicture(scene_pieces(old_scene, servers), old_grid, self._typeface)
        return old, CardPicture(scene_pieces(scene, servers), grid, self._typeface), cues

    def _grid_for(self, table: LogsTable) -> LogGrid:
        basis = grid_basis(table)
        if self._last_grid is None or self._last_grid[0] != basis:
            self._last_grid = basis, grid_for(table, self._room)
        return self._last_grid[1]

    def _observe_table(self, count: int, table: LogsTable, grid: LogGrid, scene: LogsScene) -> None:
        before, self._table, tracks = self._table, table, self._tracks
        if before is None:
            self._first = max(1, table.last_index - EARLIER_ENTRIES)
        for at, part in enumerate(scene.around):
            if self._changes(at, part):
                pieces = arranged(part)
                self._around[at].observe(count, self._lists.number(tuple(map(self._spot, pieces))))
                if pieces and type(pieces[0].look) is BandLook:
                    self._observe_committed(count, table, grid, pieces[0])
        if not table.committed.last_index:
            tracks["band"].observe(count, None)
        if grid != self._grid:
            self._grid = grid
            tracks["views"].observe(count, self._view(grid))
        self._observe_rows(count, scene, table, grid)

    def _observe_committed(self, count: int, table: LogsTable, grid: LogGrid, band: Piece) -> None:
        """Add the band and its new entries, as they look while the reader scrolls."""
        old, new, (x, y, _, high) = self._committed, table.committed, band.box
        symbol = self._symbol(band.look, grid.right - x, high)
        self._tracks["band"].observe(count, (symbol, x, y, new.last_index))
        if new == old:
            return
        self._committed, wide = new, _COLUMN * grid.shape.small
        first = max(self._first, min([old.last_known + 1, *new.conflicts]))
        for index in range(first, new.last_known + 1):
            if index > old.last_known or new.entries_at(index) != old.entries_at(index):
                shape = replace(grid.shape, columns=(Column(index, index, 0, wide, is_fold=False),))
                tiles = band_entries(table, replace(grid, shape=shape)).items()
                spots = [self._spot(Piece(look, box.moved(0, -y))) for look, box in tiles]
                self._committed_cells[index].observe(count, spots)

    def _observe_rows(self, count: int, scene: LogsScene, table: LogsTable, grid: LogGrid) -> None:
        tracks, places = self._tracks, []
        cards = grid.places, grid.right, [(row.server, row.head.is_crashed) for row in table.rows]
        have_moved = self._changes("places", cards)
        for at, (part, row) in enumerate(zip(scene.rows, table.rows, strict=True)):
            server, log = part.server, row.body.log
            if have_moved:
                places.append((server, part.y, self._spot(card_outline(table, grid, at))))
            if not self._changes(("row", server), part):
                continue
            for name, shown in (("head", part.head), ("body", part.body), ("side", part.side)):
                if self._changes((name, server), shown):
                    tracks[name, server].observe(count, self._row_list(shown))
                    if name == "body":
                        ends = log.snapshot_index, row.body.known or 0, *_shared_ends(log, table)
                        tracks["ends", server].observe(count, ends)
            knows_commits = row.drawn_body.known is not None
            if self._knows_commits.setdefault(server, knows_commits) != knows_commits:
                # A crash makes all tiles neutral, and a restart gives them their colors again.
                self._knows_commits[server] = knows_commits
                self._observe_cells(count, server, row.drawn_body, renews_all=True)
            elif log is not self._logs[server]:
                self._observe_cells(count, server, row.drawn_body)
        if have_moved:
            tracks["places"].observe(count, places)

    def _changes(self, key: object, part: object) -> bool:
        before, self._parts[key] = self._parts.get(key), part
        return before != part

    def _view(self, grid: LogGrid) -> int:
        """Return the last index, and the index, x and outline of each column."""
        shape = grid.shape
        columns = [
            (
                column.first,
                column.x + 2 - OUTLINE,
                self._symbol(SUBJECT, column.w - 4 + 2 * OUTLINE, shape.high + 2 * OUTLINE),
            )
            for column in shape.columns
            if not column.is_fold
        ]
        last = shape.columns[-1].last if shape.columns else 0
        return self._lists.number((last, *columns))

    def _observe_cells(
        self, count: int, server: int, body: RowBody, *, renews_all: bool = False
    ) -> None:
        """Add two tiles for each new entry: before and after the server knows that it is committed."""
        log, is_told = body.log, body.known is not None
        old, tracks, self._logs[server] = self._logs[server], self._cells[server], log
        assert self._grid is not None
        keeps_old = not renews_all and log.snapshot_index >= old.snapshot_index
        same = log.last_common_index(old) if keeps_old else 0
        has_terms = self._table is not None and self._table.has_terms
        for entry in log.slice(max(same + 1, self._first), log.last_index):
            high = self._grid.shape.high
            kinds = ("open", "known") if is_told else ("hidden", "hidden")
            change = change_at(body.changes, entry.index)
            tiles = [
                self._cell(entry, change, high, commit, has_term=has_terms) for commit in kinds
            ]
            tracks[entry.index].observe(count, tiles)
        for index in range(max(log.last_index + 1, self._first), old.last_index + 1):
            tracks[index].observe(count, 0)

    def _cell_symbol(
        self,
        entry: Entry,
        change: MemberChange | None,
        high: float,
        commit: Commitment,
        *,
        has_term: bool,
    ) -> int:
        assert self._grid is not None
        shape = self._grid.shape
        sizes, is_no_op = (shape.small, shape.small), entry.content is None
        look = TileLook(entry.term, tile_text(entry), sizes, has_term, is_no_op, commit)
        look = with_change(look, change)
        return self._symbol(
            look, _COLUMN * shape.small - 4, high, self._about(entry, _COMMIT_WORDS[commit])
        )

    def _list(self, part: ScenePart) -> int:
        return self._lists.number(tuple(map(self._spot, arranged(part))))

    def _new_spot(self, piece: Piece) -> tuple[object, ...]:
        """Return the symbol and the position of a piece, followed by the index of a tile, and its identity."""
        (x, y, wide, high), entry = piece.box, piece.entry
        spot = self._shown(piece.look, wide, high, entry), round(x, 1), round(y, 1)
        if piece.id is None:
            return spot
        return *spot, entry.index if entry else 0, f"{piece.id.kind} {piece.id.column}"

    def _shown_symbol(self, look: Look, wide: float, high: float, entry: Entry | None) -> int:
        self.kinds.update(kinds_of_piece(look))
        about = look.meaning if type(look) is CapsuleLook else ""
        if entry and type(look) is TileLook:
            about = self._about(entry, _COMMIT_WORDS[look.commit])
            about += f". {DIFFERS_WORDS}" if look.differs else ""
        elif type(look) is CommittedLook:
            about = f"#{look.index} {look.text}, {' '.join(BAND_LABEL)}"
        elif type(look) is HeadLook:
            about = ", ".join(filter(None, (look.head.name, look.head.role, look.head.stored)))
        elif type(look) is NoteLook:
            about = ", ".join(look.note.lines + look.facts)
        elif type(look) is ListPointerLook:
            about = look.words
        elif type(look) is FlagLook:
            about = ", ".join(look.flag.words)
        elif type(look) is FactsLook:
            about = ", ".join(look.facts)
        elif type(look) is MachineLook:
            about = ", ".join(value.words for value in look.machine.values)
        elif type(look) is SessionsLook:
            about = ", ".join(row.words for row in look.rows)
        return self._symbol(look, wide, high, about)

    def _about(self, entry: Entry, state: str) -> str:
        words = entry_words(entry, self._stretch.history.naming_in(self._stretch.branch))
        has_terms = self._table is not None and self._table.has_terms
        return str(words if has_terms else words.without("terms")) + state

    def _symbol(self, look: Look, wide: float, high: float, about: str = "") -> int:
        key = look, wide, high, about
        return self._drawings.known(key) or self._drawings.symbol(
            key,
            Box(-2, -2, wide + 4, high + 4),
            lambda theme: draw_look(look, Box(0, 0, wide, high), theme, self._typeface),
            about,
            _drawing_basis(look),
        )


def _shared_ends(log: Log, table: LogsTable) -> tuple[int, int]:
    """Return up to which index a log has the committed entries, and up to which it then has marked ones."""
    committed = table.committed
    same = max([log.last_common_index(part) for part in committed.parts], default=0)
    marked = min(log.last_index, committed.last_known) if table.marks_differences else 0
    return min(same, committed.last_index), marked


def _survives_event(table: LogsTable, state: StageState) -> bool:
    """Return whether the last event changed only timers and messages, and the table before it shows neither."""
    moment = state.moment
    if table.tells_election or table.you or state.is_whiteboard or moment.history.is_recording:
        return False
    # The flag of an answered read appears and expires while its server stays the same.
    if moment.last is None or answers_read(moment.last) or any(row.read for row in table.rows):
        return False
    return not table.time_us and moment.last.keeps_server


def _drawing_basis(look: Look) -> Hashable:
    """Return what a drawing depends on. Tiles of one color share it, and so do notes that differ in indexes."""
    if type(look) is TileLook:
        return replace(look, term=first_with_color(look.term)), str(look.term)
    if type(look) is CommittedLook:
        return replace(look, index=0, term=0), str(look.index)
    if type(look) is NoteLook and not look.facts:
        whole, *shorter = wordings(look.note.lines)
        texts = " ".join(map(" ".join, (whole, *shorter)))
        fixed = tuple(map(int, _NOT_AN_INDEX.findall(texts)))
        return replace(look, note=replace(look.note, lines=whole)), fixed
    return look
