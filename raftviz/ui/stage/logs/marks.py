"""The outlines in the rows: around the subject, the selection, and the answers to a question."""

from collections.abc import Collection, Iterator, Mapping

from raftviz.core.compare.state_differences import differing_entries
from raftviz.core.session.selection import (
    Picked,
    PickedCommit,
    PickedEntry,
    PickedMachine,
    PickedServer,
    server_of,
)
from raftviz.raft.log import Log
from raftviz.ui.base.theme.answer_mark import BADGE, VERDICTS, AnswerMark
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.logs.grid import LogGrid
from raftviz.ui.stage.logs.headings import band_entries
from raftviz.ui.stage.logs.pieces import SELECTION, SUBJECT, AnswerLook, OutlineLook, Piece
from raftviz.ui.stage.logs.row_pieces import deleted_boxes, widest_span
from raftviz.ui.stage.model.cards.table import LogsTable
from raftviz.ui.stage.motion.piece_id import PieceId

OUTLINE = 3
"""The distance between a shape and the outer edge of its outline."""


def subject_marks(table: LogsTable, grid: LogGrid) -> Iterator[Piece]:
    """Yield the outlines of the cards and entries that the sentence names, and of the entries that a request compares."""
    for at in grid.places.visible:
        server, log = table.rows[at].server, table.rows[at].body.log
        if table.focus.outlines_cards and server in table.focus.servers:
            yield card_outline(table, grid, at)
        indexes = table.focus.outlined_indexes(server, log)
        if (check := table.selected_check) and server in (check.leader, check.follower):
            indexes.add(check.index)
        for index in sorted(indexes):
            box = grid.cell(index, at, is_crashed=table.rows[at].head.is_crashed)
            if log.snapshot_index < index <= log.last_index and box:
                name = PieceId("outline", index, server)
                yield Piece(SUBJECT, box.grown(OUTLINE, OUTLINE), id=name)
        for entry in table.focus.deleted_by(server):
            if (server, entry.index, entry.term) in table.focus.of_verdict:
                yield from user_marks(table, grid, [PickedEntry(server, entry.index, entry.term)])


def card_outline(table: LogsTable, grid: LogGrid, at: int, look: OutlineLook = SUBJECT) -> Piece:
    """Return the outline of the card at a place."""
    return Piece(OutlineLook(look.ink, table.rows[at].head.is_crashed), grid.card(at))


def differing(table: LogsTable, grid: LogGrid, others: Mapping[int, Log]) -> Iterator[PickedEntry]:
    """Yield the unfolded entries that their server does not have in another branch."""
    for row in table.rows if others else ():
        log, other = row.body.log, others.get(row.server, Log())
        for shown in grid.indexes:
            for index in differing_entries(log, other, shown, min(shown, log.last_index)):
                yield PickedEntry(row.server, index, log[index].term)


def user_marks(
    table: LogsTable,
    grid: LogGrid,
    highlighted: Collection[Picked],
    selected: Picked | None = None,
) -> Iterator[Piece]:
    """Yield the outlines of what a lesson or a panel highlights, and of the selection."""
    for picked in (*highlighted, selected):
        if picked is not None and (box := box_of(picked, table, grid)):
            look = SELECTION if picked == selected else SUBJECT
            if isinstance(picked, PickedServer):
                yield card_outline(table, grid, table.place_of(picked.id), look)
            else:
                yield Piece(look, box.grown(OUTLINE, OUTLINE), id=_outline_id(picked))
        elif isinstance(picked, PickedMachine):  # The card has no room for it.
            yield from user_marks(table, grid, (), PickedServer(picked.server))


def _outline_id(picked: Picked) -> PieceId | None:
    """Return the identity with which an outline follows its tile."""
    if isinstance(picked, PickedEntry):
        return PieceId("outline", picked.index, picked.server)
    return PieceId("outline", picked.index) if isinstance(picked, PickedCommit) else None


def answer_marks(
    table: LogsTable,
    grid: LogGrid,
    marks: Mapping[Picked, AnswerMark],
    pointed: Picked | None = None,
) -> list[Piece]:
    """Return the marks of a question, and an outline around the object at which the user points.

    A deciding server can also choose a free place in its log. A fold has the marks of its entries.
    """
    pieces = []
    for picked, mark in marks.items():
        box = box_of(picked, table, grid)
        if isinstance(picked, PickedEntry) and picked.server == table.you:
            box = grid.cell(picked.index, table.place_of(picked.server))
        elif isinstance(picked, PickedServer) and box:
            box = grid.card(table.place_of(picked.id)).grown(-2, -2)
        box = box or fold_of(picked, table, grid)
        if box and picked == pointed:
            pieces.append(Piece(SUBJECT, box.grown(2 * OUTLINE, 2 * OUTLINE)))
        if box and isinstance(picked, PickedEntry) and mark in VERDICTS:
            box = _beside_deleted(picked, table, grid, box)
        if box:
            pieces.append(Piece(AnswerLook(mark), box.grown(BADGE + 1, BADGE + 1)))
    # A tick or a cross reaches into the next column.
    return sorted(dict.fromkeys(pieces), key=lambda piece: (-piece.box.x, piece.box.y))


def _beside_deleted(picked: PickedEntry, table: LogsTable, grid: LogGrid, box: Box) -> Box:
    """Move the sign of a deleted entry away from the tile above, which it would seem to judge, and off the note."""
    deleted = {entry.index: entry.term for entry in table.focus.deleted_by(picked.server)}
    if deleted.get(picked.index) != picked.term:
        return box
    row = table.rows[table.place_of(picked.server)]
    placed = deleted_boxes(table.focus.deleted_by(row.server), row, grid)
    note = widest_span(grid.note, [tile for _, tile in placed if tile.y])
    is_before_note = row.note is not None and note.x > box.x
    if picked.index + 1 not in deleted and not is_before_note:
        return box.moved(1.5 * BADGE, box.h / 2)
    if picked.index - 1 not in deleted and box.x - 2.5 * BADGE > grid.note.x:
        return box.moved(-box.w - BADGE, box.h / 2)
    return box.moved(-0.7 * BADGE if is_before_note else 0, box.h - BADGE)


def fold_of(picked: Picked, table: LogsTable, grid: LogGrid) -> Box | None:
    """Return the fold that hides an entry, or None."""
    column = grid.shape.column_of(picked.index) if isinstance(picked, PickedEntry) else None
    for at in grid.places.visible:
        if column and column.is_fold and table.rows[at].server == server_of(picked):
            return grid.shape.tile(column, grid.places.tops[at])
    return None


def commit_boxes(table: LogsTable, grid: LogGrid) -> dict[PickedCommit, Box]:
    """Return the entries that the band names, with their places."""
    tiles = band_entries(table, grid).items()
    return {PickedCommit(look.index, look.term, look.rank): box for look, box in tiles}


def box_of(picked: Picked | None, table: LogsTable, grid: LogGrid) -> Box | None:
    """Return the place of a server's head, a state machine or an entry, even a deleted one, or None."""
    if isinstance(picked, PickedCommit):
        return commit_boxes(table, grid).get(picked)
    for at in grid.places.visible:
        row = table.rows[at]
        if picked == PickedServer(row.server):
            return grid.head(at).grown(2, 0)
        if picked == PickedMachine(row.server) and grid.machine:
            return grid.machine.moved(0, grid.places.tops[at])
        if not isinstance(picked, PickedEntry) or picked.server != row.server:
            continue
        log, index = row.body.log, picked.index
        if index > log.snapshot_index and log.term_at(index) == picked.term:
            return grid.cell(index, at, is_crashed=row.head.is_crashed)
        for entry, box in deleted_boxes(table.focus.deleted_by(row.server), row, grid):
            if (entry.index, entry.term) == (index, picked.term):
                return box.moved(0, grid.places.tops[at])
    return None
