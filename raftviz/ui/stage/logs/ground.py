"""Arranges what lies behind and around the rows, both beside the ring and on the whiteboard."""

from collections.abc import Iterator, Sequence

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.logs.headings import (
    commit_pieces,
    heading_lines,
    index_pieces,
    receipt_pieces,
)
from raftviz.ui.stage.logs.layout import LogGrid
from raftviz.ui.stage.logs.model import Commit, LogsTable
from raftviz.ui.stage.logs.pieces import (
    BandLook,
    CapsuleLook,
    Motion,
    Piece,
    ScenePart,
    SignLook,
    TextLook,
)
from raftviz.ui.stage.logs.tile_marks import TileMarks, tile_marks
from raftviz.ui.stage.model.islands import Groups

_Band = tuple[float, int, Commit | None]
"""The y of a row, its commit index, and the commit that it made."""


def ground_and_marks(
    table: LogsTable, grid: LogGrid
) -> tuple[tuple[ScenePart, ...], list[TileMarks]]:
    """Return the parts around the rows, and the marks of each row. Broken receipts are always shown."""
    commit, indexes, harm = table.commit, grid.indexes, table.harm
    committed = commit.entries_at(indexes)
    marks = tile_marks(table, indexes, committed)
    disputed = frozenset(table.harmed_indexes).union(*[row.rivals for row in marks])
    bands, values = [], []
    for at in grid.places.visible:
        row, y = table.rows[at], grid.places.tops[at]
        if row.band_end:
            has_committed = row.head.sign == "crown" and row.band_end == commit.index
            bands.append((y, row.band_end, commit if has_committed else None))
        if row.values:
            values.append((y, row.values, row.server in harm.values))
    broken = {receipt.number for receipt in harm.receipts}
    kept = tuple([receipt for receipt in table.receipts if receipt.number not in broken])
    lines = heading_lines(grid, harm.receipts)
    parts = (
        ScenePart(_bands, (grid, tuple(bands))),
        ScenePart(_borders, (grid, table.groups)),
        ScenePart(_values, (grid, lines.indexes, tuple(values))),
        ScenePart(index_pieces, (grid, lines.indexes)),
        ScenePart(
            commit_pieces,
            (grid, lines.committed, commit.index, committed, disputed, "terms" in table.details),
        ),
        ScenePart(receipt_pieces, (grid, harm.receipts, kept)),
    )
    return parts, marks


def _bands(grid: LogGrid, bands: Sequence[_Band]) -> Iterator[Piece]:
    shape = grid.shape
    gap = grid.places.pitch - shape.high
    margin = min((gap - 1) / 2, max(round(0.36 * shape.small), gap // 3), round(0.75 * shape.small))
    for y, end, commit in bands:
        known = [column for column in shape.columns if column.first <= end]
        if not known:
            continue
        left, last = known[0].x, known[-1]
        # A band that ends among folded entries ends in the middle of their fold.
        right = last.x + (last.w if last.last <= end else last.w // 2)
        motion = None
        if commit and commit.start and last.last > commit.before:
            motion = Motion("grow", commit.start, right - max(left, shape.end_of(commit.before)))
        yield Piece(BandLook(), Box(left, y, right - left, shape.high).grown(1.5, margin), motion)


def _borders(grid: LogGrid, groups: Groups) -> Iterator[Piece]:
    """Yield lines between the sides of a partition. If their rows alternate, lines would show too many sides."""
    places, shape = grid.places, grid.shape
    if any(max(group) - min(group) >= len(group) for group in groups):
        return
    for at in sorted(map(max, groups)):
        if at - 1 in places.visible and at in places.visible:
            y = places.tops[at] - (places.pitch - shape.high) // 2 - 1
            yield Piece(SignLook("border"), Box(grid.names_x, y, shape.right - grid.names_x + 6, 2))


def _values(
    grid: LogGrid, line: Box, rows: Sequence[tuple[float, tuple[str, ...], bool]]
) -> Iterator[Piece]:
    column, size = grid.values, grid.shape.small
    if column and rows:
        title = line._replace(x=column.x, w=column.w)
        yield Piece(TextLook("values", size), title)
        for y, lines, is_harmed in rows:
            look = CapsuleLook(lines, "conflict" if is_harmed else "plain", size)
            yield Piece(look, grid.shape.tile(column, y))
