"""Arranges the picture of the rows: a row for each server, and a column for each log index.

The picture consists of parts. Each part is a function and its arguments, so a part that equals an earlier
one need not be arranged again. A tile is in its row exactly while its entry is in the log.
"""

from collections.abc import Container, Iterable
from functools import lru_cache
from itertools import chain

import msgspec
from msgspec.structs import replace

from raftviz.ui.base.theme.geometry import text_width
from raftviz.ui.stage.logs.grid import LogGrid
from raftviz.ui.stage.logs.headings import heading_parts
from raftviz.ui.stage.logs.key import bug_badge, key_line, key_symbols
from raftviz.ui.stage.logs.marks import subject_marks
from raftviz.ui.stage.logs.pieces import (
    CardLook,
    HeadLook,
    MachineLook,
    Piece,
    PointerLook,
    ScenePart,
)
from raftviz.ui.stage.logs.row_pieces import beside_tiles, body_pieces
from raftviz.ui.stage.logs.shelves import shelf_pieces
from raftviz.ui.stage.logs.tile_marks import TileMarks, tile_marks
from raftviz.ui.stage.model.cards.focus import Deletion
from raftviz.ui.stage.model.cards.heads import RowHead
from raftviz.ui.stage.model.cards.state_machines import MachineView
from raftviz.ui.stage.model.cards.table import LogRow, LogsTable
from raftviz.ui.stage.motion.piece_id import PieceId


class SceneRow(msgspec.Struct, frozen=True, gc=False):
    """The parts of a card, which are moved down to ``y``. The ``head`` includes border and state machine."""

    server: int
    head: ScenePart
    body: ScenePart
    side: ScenePart
    y: float


class LogsScene(msgspec.Struct, frozen=True, gc=False):
    """The rows, and the parts above and below them."""

    around: tuple[ScenePart, ...]
    rows: list[SceneRow]


class _Shared(msgspec.Struct, frozen=True, gc=False, cache_hash=True):
    """What a card depends on besides its row: the ``crowded`` heads, the ``longest`` name, and the ``fullest`` machine."""

    grid: LogGrid
    crowded: tuple[RowHead, ...]
    longest: str
    fullest: MachineView | None
    time_us: float


def logs_scene(table: LogsTable, grid: LogGrid) -> LogsScene:
    """Return the parts of the picture. Their number depends only on the number of visible rows."""
    marks, wide, focus = tile_marks(table), grid.head(0).w, table.focus
    fullest = table.fullest_machine
    if fullest and not fullest.values[0].seat:
        fullest = None
    heads = [row.head for row in table.rows]
    crowded = tuple([head for head in heads if _is_crowded(head, grid.shape.small, wide)])
    longest = max([head.name for head in heads if head.form], key=len, default="")
    shared, rows = _Shared(grid, crowded, longest, fullest, table.time_us), []
    deletions = {deletion.server: deletion for deletion in reversed(focus.deletions)}
    for at in grid.places.visible:
        row = table.rows[at]
        rows.append(_scene_row(row, at, marks[at], deletions.get(row.server), shared))
    room = grid.room
    symbols = key_symbols(
        table,
        has_ring=room.has_ring,
        of_cards=room.has_key_of_cards,
        explains_timer=room.explains_timer,
    )
    badge = None if room.has_ring else bug_badge(table, grid)
    key = grid, () if room.needs and not room.needs.has_key else symbols, table.faults, badge
    return LogsScene((*heading_parts(table, grid), ScenePart(key_line, key)), rows)


@lru_cache(maxsize=64)  # An event changes at most one server.
def _scene_row(
    row: LogRow, at: int, marks: TileMarks, deletion: Deletion | None, shared: _Shared
) -> SceneRow:
    grid, fullest = shared.grid, shared.fullest
    shape, places = grid.shape, grid.places
    term, is_excluded = row.head.term if row.head.is_leader else 0, bool(row.head.exclusion)
    card = CardLook(term, row.head.is_crashed, row.head.side, is_excluded)
    border = grid.card(0)._replace(y=-places.padding - places.title)
    frame = [Piece(card, border, id=PieceId("card"))]
    if row.disk and places.shelf:
        frame += shelf_pieces(row, row.disk, grid, marks, row.disk.share(shared.time_us))
        row = _in_memory(row, row.disk.saving)
    else:
        is_unsaved = bool(row.disk and any(row.disk.unsaved))
        name = HeadLook(row.head, shape.small, shared.crowded, is_unsaved, shared.longest)
        frame.append(Piece(name, grid.head(0)._replace(y=0), id=PieceId("head")))
    if row.machine and grid.machine:
        ahead = fullest if row.machine.count and row.machine != fullest else None
        machine = MachineLook(row.machine, shape.small, ahead)
        frame.append(Piece(machine, grid.machine, id=PieceId("machine")))
    head = ScenePart(tuple, (tuple(frame),))
    body = ScenePart(body_pieces, (row.drawn_body, marks, shape))
    if row.head.is_crashed and row.disk and places.shelf:
        body = ScenePart(tuple, ())
    side = ScenePart(tuple, ())
    has_words = row.note or row.facts or row.machine_facts
    if has_words or row.sessions or row.read or row.pointers or row.incoming or deletion:
        deleted, changes = (deletion.entries, deletion.changes) if deletion else ((), ())
        side = ScenePart(beside_tiles, (row, deleted, grid, marks, changes))
    return SceneRow(row.server, head, body, side, places.tops[at])


def _in_memory(row: LogRow, saving: tuple[str, ...]) -> LogRow:
    """Return a row without the note lines in ``saving`` and, after a crash, its state machine."""
    lines = tuple(line for line in row.note.lines if line not in saving) if row.note else ()
    note = replace(row.note, lines=lines) if row.note and lines else None
    return replace(row, note=note, machine=None if row.head.is_crashed else row.machine)


@lru_cache(maxsize=256)
def _is_crowded(head: RowHead, size: int, width: float) -> bool:
    """Return whether a head may lack the room for its vote. Only the typeface can tell exactly."""
    return bool(head.vote and (head.label or text_width(head.stored_wordings[-1], size) > width))


def logs_pieces(table: LogsTable, grid: LogGrid) -> list[Piece]:
    """Return the visible pieces in the order in which they are painted."""
    return signs_last((*scene_pieces(logs_scene(table, grid)), *subject_marks(table, grid)))


def scene_pieces(scene: LogsScene, servers: Container[int] | None = None) -> list[Piece]:
    """Return the pieces around the rows, and those of all rows or of the rows of some servers."""
    pieces = [*chain.from_iterable(map(arranged, scene.around))]
    for row in scene.rows:
        if servers is None or row.server in servers:
            for part in (row.head, row.body, row.side):
                pieces += _placed(part, row.server, row.y)
    return pieces


@lru_cache(maxsize=512)  # A page reads the parts of many events twice.
def arranged(part: ScenePart) -> tuple[Piece, ...]:
    """Return the pieces of a part. Servers with equal logs share them."""
    return tuple(part.arrange(*part.arguments))


@lru_cache(maxsize=64)
def _placed(part: ScenePart, server: int, y: float) -> tuple[Piece, ...]:
    """Move a part to its row. An event changes at most one server, so most parts are used again."""
    return tuple(
        Piece(it.look, it.box.moved(0, y), it.entry, it.id and PieceId(*it.id[:2], server))
        for it in arranged(part)
    )


def signs_last(pieces: Iterable[Piece]) -> list[Piece]:
    """Move the signs of indexes to the end, so that the outline of their tile does not cover them."""
    return sorted(pieces, key=lambda piece: type(piece.look) is PointerLook)
