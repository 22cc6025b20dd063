"""Arranges the lines above the columns: the indexes, the committed entries, and the receipts of clients."""

from collections.abc import Iterator
from itertools import groupby

from raftviz.core.explain.receipts import Receipt
from raftviz.raft.log import Entry
from raftviz.ui.base.theme.entry_tile import NO_OP, tile_text
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.base.theme.short_terms import short_terms
from raftviz.ui.stage.logs.layout import COMMITTED, LogGrid
from raftviz.ui.stage.logs.pieces import CapsuleLook, CommitLook, Piece, TextLook
from raftviz.ui.stage.logs.row_pieces import fitting

_TOLD = "clients were told", "client got"


def index_pieces(grid: LogGrid) -> Iterator[Piece]:
    """Yield the indexes above the columns."""
    shape, places, size = grid.shape, grid.places, grid.shape.small
    for first, last, x, wide, is_fold in shape.columns:
        texts = (f"{first}–{last}", f"…{last}", "…") if first < last else (str(first),)
        text = texts[0] if last < 10 else fitting(texts, size, wide)
        if not is_fold and last > 99:
            text = fitting((text, f"…{text[-3:]}", text[-2:]), size, wide)
        yield Piece(TextLook(text, size), Box(x, places.top - places.line + 1, wide, places.line))


def commit_pieces(
    grid: LogGrid,
    last: int,
    entries: tuple[Entry, ...],
    disputed: frozenset[int],
    has_terms: bool,  # noqa: FBT001
) -> Iterator[Piece]:
    """Yield a bar above each run of committed ``entries`` of one term, up to the index ``last``.

    An entry at a ``disputed`` index has a bar of its own, which also names its command.
    """
    shape, places, size = grid.shape, grid.places, grid.shape.small
    columns = [column for column in shape.columns if column.last <= last]
    line = Box(0, places.top - 2 * places.line + 3, shape.left - 4, places.line - 2)
    if columns:
        yield Piece(TextLook(COMMITTED, size, align=1), line)
    bars = {
        entry.index: (entry.term, entry if entry.index in disputed else None) for entry in entries
    }
    for (term, entry), run in groupby(columns, lambda column: bars.get(column.first, (0, None))):
        spanned = [*run]
        box = line._replace(x=spanned[0].x + 2, w=sum([column.w for column in spanned]) - 4)
        short = short_terms(f"t{term}") if term and has_terms else ""
        texts = short, short[1:]
        if entry:
            texts = f"{short} {tile_text(entry) or NO_OP}".strip(), short
        yield Piece(CommitLook(term, fitting(texts, size, box.w - 2), size), box)


def receipts_line(grid: LogGrid) -> Box:
    """Return the rectangle of the line above the committed entries."""
    line = grid.places.line
    return Box(0, grid.places.top - 3 * line - 1, grid.room.width, line + 2)


def receipt_pieces(
    grid: LogGrid, broken: tuple[Receipt, ...], kept: tuple[Receipt, ...]
) -> Iterator[Piece]:
    """Yield each receipt above its entry. The receipt of a fast read follows the columns.

    A ``broken`` receipt is red, and keeps all its words. Those that are ``kept`` give way to it,
    but the latest one then follows the others, because a caption can name it.
    """
    line, size, left = receipts_line(grid), grid.shape.small, grid.shape.left
    placed = [*_broken_receipts(grid, broken)]
    taken = [piece.box for piece in placed]
    taken += filter(None, [_place(grid, receipt) for receipt in kept])
    for receipt in reversed(kept):
        box = _place(grid, receipt)
        if box and not any(box.touches(piece.box) for piece in placed):
            if all(other.x <= box.x for other in taken):  # The last one has room for its command.
                needed = min(round(text_width(receipt.text, size)) + 8, 2 * box.w, line.w - box.x)
                box = box._replace(w=max(box.w, needed))
            text = fitting((receipt.text, receipt.result), size, box.w - 6)
            placed.append(Piece(CapsuleLook((text,), "receipt", size), box))
        elif box and receipt is kept[-1] and receipt.entry and box.x > placed[0].box.x:
            text = f"#{receipt.entry.index} {receipt.text}"
            start = max(other.x + other.w for other in taken) + 2
            box = box._replace(x=start, w=round(text_width(text, size)) + 8)
            if box.x + box.w <= line.w:
                placed.append(Piece(CapsuleLook((text,), "receipt", size), box))
    if placed:
        yield Piece(
            TextLook(fitting(_TOLD, size, left - 4), size, align=1), line._replace(w=left - 4)
        )
    yield from placed


def _place(grid: LogGrid, receipt: Receipt) -> Box | None:
    column = grid.shape.column_of(receipt.entry.index) if receipt.entry else grid.values
    if column is None or column.is_fold:
        return None
    return receipts_line(grid)._replace(x=column.x + 1, w=column.w - 2)


def _broken_receipts(grid: LogGrid, receipts: tuple[Receipt, ...]) -> Iterator[Piece]:
    """Yield as many receipts as fit side by side, each as near to its place as possible."""
    line, size, x = receipts_line(grid), grid.shape.small, grid.shape.left + 1
    free, wanted = line.w - x, []
    indexes = [receipt.entry.index for receipt in receipts if receipt.entry]
    for receipt in receipts:
        text = receipt.text
        if receipt.entry and indexes.count(receipt.entry.index) > 1:
            text = f"#{receipt.entry.index} {text}"  # Only one of them fits above its column.
        wide = min(round(0.92 * text_width(text, size, bold=True) + size), line.w - x - 2)
        if wide + 2 <= free:
            place = _place(grid, receipt)
            start = place.x + (place.w - wide) // 2 if place else grid.shape.right
            wanted.append((start, wide, text))
            free -= wide + 2
    for start, wide, text in sorted(wanted):
        gap = min(max(0, start - x), free)
        yield Piece(CapsuleLook((text,), "harm", size), line._replace(x=x + gap, w=wide))
        x, free = x + gap + wide + 2, free - gap
