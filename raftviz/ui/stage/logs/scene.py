"""Arranges the picture of the rows: a row for each server, and a column for each log index.

The picture consists of parts. Each part is a function and its arguments, so a part that equals an earlier
one need not be arranged again. Nothing moves: a tile is in its row exactly while its entry is in the log.
"""

from collections.abc import Iterator

import msgspec
from msgspec.structs import replace

from raftviz.ui.base.theme.entry_tile import Commitment, TileLook
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.stage.logs.headings import heading_parts
from raftviz.ui.stage.logs.layout import LogGrid
from raftviz.ui.stage.logs.marks import subject_marks
from raftviz.ui.stage.logs.model import LogsTable
from raftviz.ui.stage.logs.pieces import HeadLook, Piece, PointerLook, ScenePart, TextLook
from raftviz.ui.stage.logs.row_pieces import POINTER_WORDS, beside_tiles, body_pieces
from raftviz.ui.stage.logs.tile_marks import tile_marks

_COMMIT_KEYS: tuple[dict[Commitment, str], ...] = (
    {"known": "this server knows that it is committed", "open": "it does not know"},
    {"known": "known as committed", "open": "not known"},
)

_LINK = 9.5
"""The width that the key leaves for “Add a server”, as a multiple of the text size."""


class SceneRow(msgspec.Struct, frozen=True, gc=False):
    """The head, the entries and the other pieces of a row, which are moved down to ``y``."""

    server: int
    head: ScenePart
    body: ScenePart
    side: ScenePart
    y: float


class LogsScene(msgspec.Struct, frozen=True, gc=False):
    """The rows, and the parts above and below them."""

    around: tuple[ScenePart, ...]
    rows: list[SceneRow]


def logs_scene(table: LogsTable, grid: LogGrid) -> LogsScene:
    """Return the parts of the picture. Their number depends only on the number of visible rows."""
    shape, places, rows = grid.shape, grid.places, []
    marks, box = tile_marks(table), grid.head(0)._replace(y=0)
    for at in places.visible:
        row = table.rows[at]
        head = ScenePart(tuple, ((Piece(HeadLook(row.head, shape.small), box),),))
        body = ScenePart(body_pieces, (row.body, marks[at], shape, table.details))
        deleted, is_harmed = table.focus.deleted_by(row.server), row.server in table.harm.values
        side = ScenePart(tuple, ())
        if row.note or row.pointers or row.values or deleted:
            side = ScenePart(beside_tiles, (row, deleted, is_harmed, grid, table.details))
        rows.append(SceneRow(row.server, head, body, side, places.tops[at]))
    known = [row.body.known for row in table.rows if row.body.log.last_index]
    has_commits = bool(known) and None not in known
    sides = [
        row.side for at, row in zip(places.visible, rows, strict=True) if table.rows[at].pointers
    ]
    looks = [piece.look for side in sides for piece in side.arrange(*side.arguments)]
    pointers = {look.name for look in looks if isinstance(look, PointerLook)}
    key = grid, has_commits, frozenset(pointers), table.faults
    return LogsScene((*heading_parts(table, grid), ScenePart(_key, key)), rows)


def logs_pieces(table: LogsTable, grid: LogGrid) -> list[Piece]:
    """Return the visible pieces in the order in which they are painted."""
    scene = logs_scene(table, grid)
    pieces = [piece for part in scene.around for piece in part.arrange(*part.arguments)]
    pieces += [
        replace(piece, box=piece.box.moved(0, row.y))
        for row in scene.rows
        for part in (row.head, row.body, row.side)
        for piece in part.arrange(*part.arguments)
    ]
    return [*pieces, *subject_marks(table, grid)]


def _key(
    grid: LogGrid,
    has_commits: bool,  # noqa: FBT001
    pointers: frozenset[str],
    faults: str,
) -> Iterator[Piece]:
    """Yield the line below the rows. It explains the signs that have no words, and the fills of tiles."""
    size, line = grid.shape.small, grid.footer
    left = line.x + _LINK * size * grid.room.has_buttons
    if faults and not grid.room.has_ring:
        wide = min(text_width(faults, size, bold=True), line.w)
        yield Piece(TextLook(faults, size, "text", -1, bold=True), line._replace(w=wide))
        left = line.x + wide
    keys: list[list[tuple[PointerLook | TileLook, str]]] = []
    if pointers:
        keys.append([(PointerLook(name), POINTER_WORDS[name]) for name in sorted(pointers)])
    keys += [
        [(TileLook(0, has_term=False, commit=kind), text) for kind, text in words.items()]
        for words in (_COMMIT_KEYS if has_commits else ())
    ]
    for key in keys:
        widths = [round(text_width(text, size) + 1.8 * size) for _, text in key]
        if (x := line.x + line.w - sum(widths)) >= left:
            for (look, text), wide in zip(key, widths, strict=True):
                half = (0.5 if isinstance(look, TileLook) else 0.36) * size
                yield Piece(look, Box.around(x + size / 2, line.at(0, 0.5)[1], half, half))
                box = line._replace(x=x + 1.4 * size, w=wide - 1.4 * size)
                yield Piece(TextLook(text, size, align=-1), box)
                x += wide
            return
