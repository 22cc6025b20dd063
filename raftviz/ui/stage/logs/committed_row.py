"""Arranges the committed log: a row above the cards, with a tile for each committed entry."""

from collections.abc import Iterator

from raftviz.core.explain.findings.member_changes import CommittedChanges
from raftviz.core.sim.committed_log import CommittedLog
from raftviz.core.sim.partial_state import UNKNOWN_COMMAND
from raftviz.raft.log import Entry
from raftviz.system.text_rules import for_display
from raftviz.ui.base.theme.entry_tile import NO_OP, tile_text
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.short_terms import short_terms
from raftviz.ui.stage.logs.grid import MARGIN, LogGrid
from raftviz.ui.stage.logs.pieces import BandLook, CommittedLook, FoldLook, Piece, TextLook
from raftviz.ui.stage.logs.row_pieces import fitting
from raftviz.ui.stage.logs.tile_marks import TileMarks
from raftviz.ui.stage.motion.piece_id import PieceId


def committed_pieces(
    grid: LogGrid,
    line: Box,
    committed: CommittedLog,
    marks: TileMarks,
    label: tuple[str, str],
    changes: CommittedChanges = (),
) -> Iterator[Piece]:
    """Yield the label, the tiles and the folds."""
    shape, size = grid.shape, grid.shape.small
    columns = [column for column in shape.columns if column.first <= committed.last_index]
    if not columns:
        return
    band = line._replace(x=MARGIN, w=columns[-1].x + columns[-1].w + 1 - MARGIN)
    yield Piece(BandLook(size, shape.left - MARGIN, label), band)
    _, y, _, high = line.grown(0, -max(1, line.h // 14))
    for first, last, x, wide, is_fold in columns:
        box, end = Box(x + 2, y, wide - 4, high), min(last, committed.last_index)
        if not is_fold:
            yield from _tiles(grid, box, committed, first, marks, changes)
        elif text := fitting((f"#{first} … #{end}" if first < end else f"#{end}", ""), size, box.w):
            yield Piece(TextLook(text, size), box.grown(2, 0))
        else:
            yield Piece(FoldLook(size, end if end < last else 0), box.grown(2, 0))


def _tiles(
    grid: LogGrid,
    box: Box,
    committed: CommittedLog,
    index: int,
    marks: TileMarks,
    changes: CommittedChanges,
) -> Iterator[Piece]:
    """Yield the tiles of an index. Rivals share its place in equal parts."""
    size, entries = grid.shape.small, committed.entries_at(index)
    count, name = len(entries), PieceId("committed", index)
    if not count:
        yield Piece(CommittedLook(index, 0, "?", size), box, id=name)
    for rank, entry in enumerate(entries):
        place, term = box, short_terms(f"t{entry.term}") if marks.has_terms and entry.term else ""
        if count > 1:
            down = 1 if grid.places.has_low_band else 2
            wide, high = box.w // -(-count // down), (box.h + 2) // down
            place = Box(box.x + rank // down * wide, box.y - 1 + rank % down * high, wide, high)
        command = _command(entry) if marks.has_commands else ""
        shorter: list[str] = []
        change = dict(changes).get(entry) if command and entry.configuration else None
        if change:
            command, *shorter = map(for_display, change.labels)
        look = CommittedLook(
            index,
            marks.shown_term(entry.term),
            command or term or "?",
            size,
            short_text=term,
            is_command=bool(command and entry.command),
            is_disputed=count > 1,
            rank=rank,
            shorter=tuple(shorter),
            lists=tuple(map(for_display, change.lines)) if change else (),
            is_joint=bool(change and change.is_joint),
        )
        yield Piece(look, place, id=name)


def _command(entry: Entry) -> str:
    if entry.command is UNKNOWN_COMMAND:
        return ""
    return NO_OP if entry.content is None else tile_text(entry)
