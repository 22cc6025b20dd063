"""Arranges the lines above the columns: the indexes, the committed entries, and the receipts of clients."""

from collections.abc import Iterator
from typing import NamedTuple

from raftviz.core.explain.findings.receipts import Receipt
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.stage.logs.committed_row import committed_pieces
from raftviz.ui.stage.logs.grid import LogGrid
from raftviz.ui.stage.logs.pieces import (
    BAND_LABEL,
    CapsuleLook,
    CommittedLook,
    Piece,
    ScenePart,
    TextLook,
)
from raftviz.ui.stage.logs.row_pieces import fitting
from raftviz.ui.stage.logs.tile_marks import TileMarks
from raftviz.ui.stage.model.cards.heads import HIDDEN_COMMITS
from raftviz.ui.stage.model.cards.table import LogsTable
from raftviz.ui.stage.motion.piece_id import PieceId

_TOLD = "clients were told", "results"


class HeadingLines(NamedTuple):
    """The rectangles above the columns. The indexes follow the committed log, at its lower edge."""

    receipts: Box
    committed: Box
    indexes: Box


def heading_lines(grid: LogGrid, broken: tuple[Receipt, ...]) -> HeadingLines:
    """Divide the height above the rows.

    Two ``broken`` receipts for one index stand above each other. If there is no room above them,
    the committed log becomes a little lower, so that no card moves.
    """
    places, size, receipts = grid.places, grid.shape.small, receipts_line(grid)
    top, end = places.top, receipts.y + receipts.h
    if len(_stacks(broken)) < len(broken) and not places.has_low_band:
        start = max(0, receipts.y - receipts.h - 2)
        end = max(end, start + 2 * round(1.1 * size) + 2)
        receipts = receipts._replace(y=start, h=end - start)
    committed = receipts._replace(y=end + 1, h=top - end - 2)
    return HeadingLines(
        receipts, committed, receipts._replace(y=top - places.line + 1, h=places.line)
    )


def index_pieces(
    grid: LogGrid, line: Box, committed: int, used: int, machine_title: str
) -> Iterator[Piece]:
    """Yield the indexes after the ``committed`` one. After the index ``used``, the room for buttons has none."""
    shape, size = grid.shape, grid.shape.small
    for first, last, x, wide, is_fold in shape.columns:
        if first <= committed:
            continue
        if first > used and (grid.room.has_buttons or grid.room.needs):
            break
        text = str(last)
        texts = (
            (f"#{first}–{last}", "") if is_fold else (f"#{text}", text, f"…{text[-3:]}", text[-2:])
        )
        look, box = TextLook(fitting(texts, size, wide - 3), size), line._replace(x=x, w=wide)
        yield Piece(look, box, id=None if is_fold else PieceId("index", first))
    if machine_title and (machine := grid.machine):
        yield Piece(TextLook(machine_title, size), line._replace(x=machine.x, w=machine.w))


def heading_parts(table: LogsTable, grid: LogGrid) -> tuple[ScenePart, ...]:
    """Return the indexes, the committed log and the receipts. A ticket stands below a broken one."""
    broken = {receipt.number for receipt in table.harm.receipts}
    torn = [*table.harm.receipts, *[receipt for receipt in table.receipts if receipt.is_broken]]
    disputed = {it.entry.index for it in torn if it.entry} & {*grid.indexes}
    others = [receipt for receipt in table.receipts if receipt.number not in broken]
    tickets = [it for it in others if it.passenger and it.entry and it.entry.index in disputed]
    whole = *table.harm.receipts, *reversed(tickets)
    kept = tuple([receipt for receipt in others if receipt not in tickets])
    lines, committed = heading_lines(grid, whole), table.committed
    marks = TileMarks(
        has_terms=table.has_terms, has_commands=table.has_commands, has_roles=table.has_roles
    )
    label = BAND_LABEL if table.has_roles else (BAND_LABEL[0], "")
    ends = committed.last_index, table.used_index
    row = ScenePart(
        committed_pieces, (grid, lines.committed, committed, marks, label, table.committed_changes)
    )
    # A lesson or a slide can point at the heading before the first value.
    is_empty = grid.room.is_open_ended and not any(
        row.machine and (row.machine.values or row.machine.is_unknown) for row in table.rows
    )
    title = "" if is_empty else table.machine_title
    return (
        ScenePart(index_pieces, (grid, lines.indexes, *ends, title)),
        ScenePart(_hidden_row, (grid, lines.indexes)) if table.hides_committed_row else row,
        ScenePart(receipt_pieces, (grid, whole, kept, max(table.used_index, table.compared_index))),
    )


def _hidden_row(grid: LogGrid, line: Box) -> Iterator[Piece]:
    size, box = grid.shape.small, line._replace(x=2, w=grid.shape.left - 2)
    if words := fitting((HIDDEN_COMMITS, ""), size, box.w - 2):
        yield Piece(TextLook(words, size, align=-1), box)


def committed_tiles(table: LogsTable, grid: LogGrid) -> dict[CommittedLook, Box]:
    """Return the visible tiles of the committed log, with their places."""
    _, row, _ = heading_parts(table, grid)
    pieces = row.arrange(*row.arguments)
    return {piece.look: piece.box for piece in pieces if isinstance(piece.look, CommittedLook)}


def receipts_line(grid: LogGrid) -> Box:
    """Return the rectangle of the line above the committed entries."""
    line = grid.places.line
    return Box(0, grid.places.top - grid.places.band - line - 3, grid.room.width, line + 2)


def _receipt_look(receipt: Receipt, text: str, size: int) -> CapsuleLook:
    return CapsuleLook((text,), "error" if receipt.is_error else "receipt", size)


def receipt_pieces(
    grid: LogGrid, unabridged: tuple[Receipt, ...], kept: tuple[Receipt, ...], used: int = 0
) -> Iterator[Piece]:
    """Yield each receipt above its entry. The receipt of a fast read follows the columns.

    The ``unabridged`` receipts keep all their words. Those that are ``kept`` give way to them,
    but the latest one then follows the columns, because a caption can name it.
    The columns up to the index ``used`` have entries, so no other receipt grows into them.
    """
    whole, size, left = heading_lines(grid, unabridged).receipts, grid.shape.small, grid.shape.left
    line = _lowest_line(grid, whole)
    placed = [*_unabridged(grid, whole, unabridged)]
    taken = [piece.box for piece in placed]
    taken += filter(None, [_place(grid, line, receipt) for receipt in kept])
    end = grid.shape.end_of(used)
    for receipt in reversed(kept):
        box = _place(grid, line, receipt)
        free = _uncovered(box, placed, text_width(receipt.labels[-1], size) + 6) if box else None
        if free:
            box = free
            is_last = box.x + box.w + 2 >= end and all(other.x <= box.x for other in taken)
            if is_last and not receipt.passenger:  # It has room for its command.
                most = min(2 * box.w, line.w - box.x)
                needed = round(text_width(fitting(receipt.labels, size, most - 6), size)) + 8
                box = box._replace(w=max(box.w, min(needed, most)))
            text = fitting(receipt.labels, size, box.w - 6)
            name = PieceId("receipt", receipt.entry.index) if receipt.entry else None
            placed.append(Piece(_receipt_look(receipt, text, size), box, id=name))
        elif box and receipt is kept[-1] and receipt.entry and box.x > placed[0].box.x:
            text = f"#{receipt.entry.index} {receipt.labels[0]}"
            start = max(end, *[other.x + other.w for other in taken]) + 2
            box = box._replace(x=start, w=round(text_width(text, size)) + 8)
            if box.x + box.w <= line.w:
                placed.append(Piece(_receipt_look(receipt, text, size), box))
    if placed:
        titles = ("tickets",) if all(receipt.passenger for receipt in unabridged + kept) else _TOLD
        yield Piece(
            TextLook(fitting(titles, size, left - 4), size, align=1), line._replace(w=left - 4)
        )
    yield from placed


def _uncovered(box: Box, placed: list[Piece], least: float) -> Box | None:
    """Return the part of a place that other receipts leave, or None if they leave less than ``least``."""
    for other in [piece.box for piece in placed if piece.box.touches(box)]:
        start, end = box.x, box.x + box.w
        if other.x <= start:
            start = max(start, other.x + other.w + 2)
        else:
            end = min(end, other.x - 2)
        if end - start < least:
            return None
        box = box._replace(x=start, w=end - start)
    return box


def _lowest_line(grid: LogGrid, whole: Box) -> Box:
    """Return the part of the receipts' rectangle that single receipts take."""
    high = receipts_line(grid).h
    return whole._replace(y=whole.y + whole.h - high, h=high)


def _place(grid: LogGrid, line: Box, receipt: Receipt) -> Box | None:
    if receipt.entry is None:
        return line._replace(x=grid.machine.x, w=grid.machine.w) if grid.machine else None
    column = grid.shape.column_of(receipt.entry.index)
    if column is None or column.is_fold:
        return None
    return line._replace(x=column.x + 1, w=column.w - 2)


def _stacks(receipts: tuple[Receipt, ...]) -> list[list[Receipt]]:
    """Group the receipts by their index. The receipt of a fast read has none, and stands alone."""
    stacks: dict[int | Receipt, list[Receipt]] = {}
    for receipt in receipts:
        stacks.setdefault(receipt.entry.index if receipt.entry else receipt, []).append(receipt)
    return [*stacks.values()]


def _unabridged(grid: LogGrid, line: Box, receipts: tuple[Receipt, ...]) -> Iterator[Piece]:
    """Yield as many stacks of receipts as fit side by side, each as near to its place as possible."""
    size, x = grid.shape.small, grid.shape.left + 1
    free, wanted = line.w - x, []
    stacks = _stacks(receipts)
    if grid.places.has_low_band:
        stacks = [[receipt] for stack in stacks for receipt in stack]
    for first, *rivals in stacks:
        texts = [(first.labels[0], first.is_broken)]
        if rivals:
            names = " · ".join([rival.labels[0] for rival in rivals])
            texts.append((names, any(rival.is_broken for rival in rivals)))
        longest = max([text_width(text, size, bold=True) for text, _ in texts])
        wide = min(round(0.92 * longest + size), line.w - x - 2)
        place = _place(grid, line, first)
        if place and grid.places.has_low_band:  # The receipts of one index share its column.
            sharing = next(stack for stack in _stacks(receipts) if first in stack)
            part = (place.w + 2) // len(sharing)
            place = place._replace(x=place.x + part * sharing.index(first), w=part - 2)
        if place and first.passenger:
            wide = round(max(place.w, wide - size / 2))
        elif place and wide - size / 2 <= place.w:
            wide = round(min(wide, place.w))
        if wide + 2 <= free:
            start = place.x + (place.w - wide) // 2 if place else grid.shape.right
            wanted.append((start, wide, texts))
            free -= wide + 2
    for start, wide, texts in sorted(wanted):
        gap = min(max(0, start - x), free)
        box = line._replace(h=(line.h - 2) // 2) if texts[1:] else _lowest_line(grid, line)
        for text, is_broken in texts:
            look = CapsuleLook((text,), "harm" if is_broken else "receipt", size)
            yield Piece(look, box._replace(x=x + gap, w=wide))
            box = box.moved(0, box.h + 2)
        x, free = x + gap + wide + 2, free - gap
