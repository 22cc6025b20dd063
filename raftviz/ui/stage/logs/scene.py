"""Arranges the picture of the logs: a row for each server, and a column for each log index.

The picture consists of parts. Each part is a function and its arguments, so a part that equals an earlier
one need not be arranged again.
"""

from collections.abc import Collection, Iterator, Mapping

from raftviz.core.session.selection import Picked, PickedEntry
from raftviz.core.sim.details import Details
from raftviz.core.sim.units import NEVER
from raftviz.system.immutable import frequent_value, replace
from raftviz.ui.base.theme.answer_mark import BADGE, AnswerMark
from raftviz.ui.base.theme.entry_tile import TileLook, tile_text
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.base.theme.theme import Stripes
from raftviz.ui.stage.logs.focus import Deletion
from raftviz.ui.stage.logs.ground import ground_and_marks
from raftviz.ui.stage.logs.layout import KEY_WORDS, LogGrid, RowShape, key_width
from raftviz.ui.stage.logs.model import LogsTable, RowBody
from raftviz.ui.stage.logs.pieces import (
    AnswerLook,
    FrameLook,
    Motion,
    Piece,
    ScenePart,
    SignLook,
    TextLook,
)
from raftviz.ui.stage.logs.replication import ArrivingEntries, ConsistencyCheck
from raftviz.ui.stage.logs.row_pieces import body_pieces, fitting, has_dashed_border, head_pieces
from raftviz.ui.stage.logs.tile_marks import TileMarks
from raftviz.ui.stage.model.motion import Start

DELETED, NO_ENTRIES, OLD_TERM = "deleted", "No entries yet.", "old term"

HALO = 4
"""The width of the halo around an entry, and the distance of the ring around a selected one."""


@frequent_value
class SceneRow:
    """The name and the entries of a row, which are moved down to ``y``."""

    server: int
    head: ScenePart
    body: ScenePart
    y: float


@frequent_value
class LogsScene:
    """The parts below the halos, the rows, and the parts above the rows.

    ``name_halo`` is the halo around the name in a row at y = 0.
    """

    below: tuple[ScenePart, ...]
    rows: list[SceneRow]
    above: tuple[ScenePart, ...]
    name_halo: Box


def logs_scene(table: LogsTable, grid: LogGrid) -> LogsScene:
    """Return the parts of the picture. Their number depends only on the number of visible rows."""
    shape, places, focus = grid.shape, grid.places, table.focus
    style = shape, table.details, table.stripes
    ground, marks = ground_and_marks(table, grid)
    snapshot_of, snapshot = focus.new_snapshot or (0, None)
    head, rows, flights = grid.head(0), [], []
    deleted: tuple[object, ...] = ()
    for at in places.visible:
        row, y = table.rows[at], places.tops[at]
        server = row.server
        body = ScenePart(
            body_pieces, (row.body, marks[at], *style, snapshot if server == snapshot_of else None)
        )
        name = ScenePart(head_pieces, (row.head, head.x, head.w, shape.high, shape.size))
        rows.append(SceneRow(server, name, body, y))
        if (deletion := focus.deletion) and deletion.server == server and places.has_deleted_line:
            deleted = deletion, y + places.pitch, places.pitch
        if row.arrivals:
            flights += [
                (arrival, places.tops[table.place_of(arrival.leader)], y)
                for arrival in row.arrivals
            ]
    is_empty = not shape.columns and not any("log" in row.body.unknown for row in table.rows)
    own_row = table.place_of(table.you) if table.you else -1
    return LogsScene(
        (ScenePart(_surroundings, (grid, own_row, is_empty)), *ground),
        rows,
        (
            ScenePart(_deleted, (*deleted, *style)) if deleted else _remark(table, grid),
            ScenePart(flying_entries, (shape, tuple(flights))),
        ),
        head._replace(y=0).grown(0, min(0, 0.95 * shape.size - head.h / 2)),
    )


def logs_pieces(table: LogsTable, grid: LogGrid, scene: LogsScene | None = None) -> list[Piece]:
    """Return the visible pieces in the order in which they are painted."""
    scene = scene or logs_scene(table, grid)
    pieces = [piece for part in scene.below for piece in part.arrange(*part.arguments)]
    for at, row in zip(grid.places.visible, scene.rows, strict=True):
        if row.server in table.focus.servers:
            pieces.append(Piece(SignLook("halo"), scene.name_halo.moved(0, row.y)))
        pieces += [
            Piece(SignLook("entry_halo"), box) for box in _halos(table, grid, at, row.server)
        ]
    pieces += [
        replace(piece, box=piece.box.moved(0, row.y))
        for row in scene.rows
        for part in (row.head, row.body)
        for piece in part.arrange(*part.arguments)
    ]
    return pieces + [piece for part in scene.above for piece in part.arrange(*part.arguments)]


def _halos(table: LogsTable, grid: LogGrid, at: int, server: int) -> Iterator[Box]:
    indexes = [index for holder, index in table.focus.copies if holder == server]
    if server in table.focus.servers:
        indexes = grid.indexes
    elif not indexes:
        return
    log, named = (
        table.rows[at].body.log,
        {(entry.index, entry.term) for entry in table.focus.entries},
    )
    for index in indexes:
        is_named = index > log.snapshot_index and (index, log.term_at(index)) in named
        if is_named and (box := grid.cell(index, at)):
            yield box.grown(HALO, HALO)


def user_marks(
    table: LogsTable,
    grid: LogGrid,
    selected: tuple[int, int],
    pointed: int,
    framed: int,
    highlighted: Collection[Picked],
) -> Iterator[Piece]:
    """Yield the frames around what the user has chosen.

    ``selected`` is a server and an index, or 0. The mouse points at the server ``pointed``, and the user
    has gone to the index ``framed``.
    """
    shape, places = grid.shape, grid.places
    for at in places.visible:
        row, head = table.rows[at], grid.head(at)
        whole = head._replace(w=shape.right - head.x + 3).grown(0, (places.pitch - head.h) / 2 - 1)
        if selected == (row.server, 0):
            yield Piece(FrameLook("text", 1.5), whole)
        elif row.server == pointed:
            yield Piece(FrameLook("faint", 1.0), whole)
        for index in grid.indexes if highlighted else ():
            entry = PickedEntry(row.server, index, row.body.log.term_at(index) or 0)
            if entry in highlighted and (box := grid.cell(index, at)):
                yield Piece(FrameLook("accent", 2.5), box.grown(1.5, 1.5))
        if row.server == selected[0] and (box := grid.cell(selected[1], at)):
            yield Piece(FrameLook("text", 2.0), box.grown(HALO - 1, HALO - 1))
    if (column := shape.column_of(framed)) and not column.is_fold:
        top = places.top - places.line
        yield Piece(FrameLook("accent", 1.6), Box(column.x, top, column.w, places.bottom - top))


def _own_row(grid: LogGrid, at: int) -> Iterator[Piece]:
    """Yield the halo behind the row of the server for which a student decides."""
    if at in grid.places.visible:
        head, margin = grid.head(at), min(HALO + 2, (grid.places.pitch - grid.shape.high) / 2 + 1)
        wide = max(grid.shape.right, grid.shape.left + 4 * grid.shape.size) - head.x + 2 * HALO
        yield Piece(SignLook("row"), head._replace(w=wide).grown(0, margin))


def answer_marks(
    table: LogsTable, grid: LogGrid, marks: Mapping[Picked, AnswerMark]
) -> Iterator[Piece]:
    """Yield the marks of a question. If a message brings a marked entry, its tile appears in advance."""
    rings = []
    for picked, mark in marks.items():
        at = table.place_of(picked.server) if isinstance(picked, PickedEntry) else -1
        if isinstance(picked, PickedEntry) and (box := _marked_tile(table, grid, picked)):
            sizes = grid.shape.size, grid.shape.small
            for entry in table.rows[at].body.expected:
                if (entry.index, entry.term) == (picked.index, picked.term):
                    yield Piece(TileLook(entry.term, tile_text(entry), sizes, is_dashed=True), box)
            # The ring replaces the border, which tells whether the entry is committed.
            row = table.rows[at]
            is_open = picked.index > row.body.committed
            is_dashed = has_dashed_border(picked.index, row.known, table.details, is_open=is_open)
            rings.append(Piece(AnswerLook(mark, is_dashed), box.grown(BADGE, BADGE)))
    # The sign on a ring reaches into the next column.
    yield from sorted(rings, key=lambda ring: (-ring.box.x, ring.box.y))


def _marked_tile(table: LogsTable, grid: LogGrid, entry: PickedEntry) -> Box | None:
    """Return the tile of an entry, also among the deleted ones. Return None if the entry is gone."""
    at, index, deletion = table.place_of(entry.server), entry.index, table.focus.deletion
    box, log = grid.cell(index, at), table.rows[at].body.log
    if table.you or (index > log.snapshot_index and log.term_at(index) == entry.term):
        return box
    if box and deletion and deletion.server == entry.server and grid.places.has_deleted_line:
        is_deleted = index >= deletion.first and deletion.log.term_at(index) == entry.term
        return box.moved(0, grid.places.pitch) if is_deleted else None
    return None


def _surroundings(grid: LogGrid, own_row: int, is_empty: bool) -> Iterator[Piece]:  # noqa: FBT001
    """Yield the halo of the student's row, the words for empty logs, and the key."""
    shape, places, size = grid.shape, grid.places, grid.shape.small
    yield from _own_row(grid, own_row)
    if is_empty:
        box = Box(shape.left + size, places.tops[places.visible[0]], 0, shape.high)
        yield Piece(TextLook(NO_ENTRIES, size, align=-1), box._replace(w=grid.room.width - box.x))
    for line, signs in enumerate(places.key, 1):
        y = places.bottom + line * places.line + 2
        x = min(grid.names_x + 4, grid.room.width - sum(key_width(sign, size) for sign in signs))
        for sign in signs:
            half = 0.36 * size, 0.36 * size
            yield Piece(SignLook(sign), Box.around(x + size / 2, y + places.line / 2, *half))
            box = Box(x + 1.2 * size, y, key_width(sign, size) - 1.2 * size, places.line)
            yield Piece(TextLook(KEY_WORDS[sign], size, align=-1), box)
            x += key_width(sign, size)


def _deleted(
    deletion: Deletion, y: float, pitch: int, shape: RowShape, details: Details, stripes: Stripes
) -> Iterator[Piece]:
    """Yield deleted entries. They fall by one row, to the given y."""
    body = RowBody(deletion.log, 0 if "commits" in details else NEVER, struck=deletion.first)
    fall = Motion("glide", deletion.start, -pitch)
    for piece in body_pieces(body, TileMarks(), shape, details, stripes, None):
        if piece.entry and piece.entry.index >= deletion.first:
            yield Piece(piece.look, piece.box.moved(0, y), fall)
    wide = text_width(DELETED, shape.small)
    x = max(wide, shape.left - 6)
    yield Piece(TextLook(DELETED, shape.small, align=1), Box(x - wide, y, wide, shape.high))


def check_pieces(grid: LogGrid, check: ConsistencyCheck, at: int) -> Iterator[Piece]:
    """Yield the result of a consistency check, on the corner of the compared entry."""
    if box := grid.cell(check.index, at):
        half = round(0.55 * grid.shape.small)
        yield Piece(SignLook("slot") if check.found is None else FrameLook("text", 1.5), box)
        sign = SignLook("match" if check.matches else "mismatch")
        yield Piece(sign, Box.around(box.x + half / 2, box.y - 1, half, half))


def _remark(table: LogsTable, grid: LogGrid) -> ScenePart:
    """Return the subject's consistency check, or the copies of the leader's entry that it is about."""
    focus = table.focus
    if focus.check:
        return ScenePart(check_pieces, (grid, focus.check, table.place_of(focus.check.follower)))
    for tally in table.tallies:
        index = tally.next_to_commit if tally.leader in focus.servers else 0
        for entry in focus.entries[-1:]:
            if entry.index >= tally.first and tally.log.term_at(entry.index) == entry.term:
                index = entry.index
        # In a committed column, the count of an old leader would seem to be about a committed entry.
        if index > table.commit.index:
            copies = () if tally.is_old(index) else tuple(tally.copies(index))
            # Until the leader has saved its own copy, there is nothing to count.
            if any(known for known, _ in copies) if copies else "terms" in table.details:
                at = table.place_of(tally.leader)
                return ScenePart(_copies, (grid, index, copies, at, tally.log.last_index == index))
    return ScenePart(tuple, ())


def _copies(
    grid: LogGrid,
    index: int,
    copies: tuple[tuple[int, int], ...],
    at: int,
    is_last: bool,  # noqa: FBT001
) -> Iterator[Piece]:
    """Yield how many copies of an entry the leader in the row ``at`` knows of and needs.

    The words stand beside the leader's entry if they can, because other logs can have another entry there.
    Without ``copies``, the entry is from an old term, and its copies do not count.
    """
    shape, places, size = grid.shape, grid.places, grid.shape.small
    column = shape.column_of(index)
    if column is None or column.is_fold:
        return
    known, needed = (" + ".join([str(copy[part]) for copy in copies]) for part in (0, 1))
    counts = f"{known} {'copy' if known == '1' else 'copies'} confirmed,", f"{known} confirmed,"
    second = f"needs {needed}"
    if len(copies) == 2:
        old, new = (
            f"{has} {age}, needs {needs}"
            for age, (has, needs) in zip(("old", "new"), copies, strict=True)
        )
        counts, second = (f"{old};",) * 2, new
    tile, x, line = grid.cell(index, at), column.x + column.w + HALO + 2, size + 2
    first = fitting(counts, size, grid.room.width - x)
    wide = max(text_width(first, size), text_width(second, size))
    is_free = is_last and grid.values is None
    if copies and is_free and tile and tile.h >= 2 * line and x + 0.9 * wide <= grid.room.width:
        for y, text in (
            (tile.y + tile.h / 2 - line, first),
            (tile.y + tile.h / 2, second),
        ):
            yield Piece(
                TextLook(text, size, align=-1), Box(x, y, min(wide, grid.room.width - x), line)
            )
        return
    texts = *[f"{count} {second}" for count in counts], f"{known} of {needed}"
    x = column.x + 5
    text = fitting(texts, size, grid.room.width - x) if copies else OLD_TERM
    wide = min(text_width(text, size), grid.room.width - x)
    yield Piece(TextLook(text, size, align=-1), Box(x, places.bottom - 1, wide, places.line))


def flying_entries(
    shape: RowShape, flights: tuple[tuple[ArrivingEntries, float, float], ...]
) -> Iterator[Piece]:
    """Yield a copy of each entry that is on its way between two rows."""
    for arrival, source, target in flights:
        if arrival.arrives_us < NEVER:
            motion = Motion("fly", Start(0, arrival.since_us), source - target, arrival.arrives_us)
            for entry in arrival.entries:
                column = shape.column_of(entry.index)
                if column and not column.is_fold:
                    yield Piece(
                        TileLook(entry.term, has_term=False), shape.tile(column, target), motion
                    )
