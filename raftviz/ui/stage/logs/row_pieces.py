"""Arranges one row of the logs. The upper edge of its tiles is at y = 0."""

from collections.abc import Iterator
from itertools import product

from raftviz.core.sim.details import Details
from raftviz.core.sim.partial_state import UNKNOWN_COMMAND
from raftviz.core.sim.viewpoint import PREVIOUS
from raftviz.raft.log import Entry, Log
from raftviz.ui.base.theme.entry_tile import Commitment, TileLook, serial_text, tile_text
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.base.theme.short_terms import short_terms
from raftviz.ui.stage.logs.columns import Column
from raftviz.ui.stage.logs.layout import LogGrid, RowShape
from raftviz.ui.stage.logs.model import LogRow, RowBody
from raftviz.ui.stage.logs.pieces import (
    BlockLook,
    CapsuleLook,
    NoteLook,
    Piece,
    PointerLook,
    TextLook,
)
from raftviz.ui.stage.logs.tile_marks import TileMarks, is_repeated

POINTER_WORDS = {"match_index": "matchIndex", "next_index": "nextIndex", "read_index": "read index"}


def fitting(texts: tuple[str, ...], size: int, width: float) -> str:
    """Return the first text that fits into a width, or the last one."""
    # The estimate of the width is generous, and the painter shortens a text that is still too wide.
    return next((text for text in texts if 0.9 * text_width(text, size) <= width), texts[-1])


def body_pieces(
    body: RowBody, marks: TileMarks, shape: RowShape, details: Details
) -> Iterator[Piece]:
    """Yield the entries of a row."""
    log = body.log
    if "log" in body.unknown:
        yield Piece(TextLook("log unknown", shape.small, align=-1), _unknown_log_box(shape))
        return
    if log.snapshot_index:
        yield _snapshot(body, shape, details)
    for column in shape.columns:
        index, box = column.first, shape.tile(column)
        if column.last < body.first:
            continue
        if column.is_fold:
            yield from _fold(body, shape, column)
        elif log.snapshot_index < index <= log.last_index:
            entry, has_term = log[index], "terms" in details
            if not entry.term and entry.command is UNKNOWN_COMMAND:
                yield Piece(BlockLook(("?",), shape.size, is_fold=True), box, entry)
                continue
            has_text = not has_term or (marks.has_commands and box.w >= 2.4 * shape.small)
            text = f"after {index}" if entry.command is PREVIOUS else tile_text(entry)
            look = TileLook(
                entry.term,
                text if has_text else "",
                (shape.size, shape.small if has_text else shape.size),
                entry.configuration,
                has_term,
                is_no_op=has_text and entry.content is None,
                commit=commitment(index, body.known),
                is_in_memory=index > body.durable,
                serial=serial_text(entry) if "sessions" in details else "",
                is_repeated=marks.shows_repeats and is_repeated(log, entry),
                is_harmed=index in marks.harmed,
                is_previous=entry.command is PREVIOUS,
            )
            yield Piece(look, box, entry)
        elif index in marks.gaps:
            word = fitting(("missing", "–"), shape.small, column.w - 8)
            yield Piece(CapsuleLook((word,), "conflict", shape.small), box)


def _unknown_log_box(shape: RowShape) -> Box:
    return Box(shape.left + 2, 0, 7 * shape.small, shape.high)


def commitment(index: int, known: int | None) -> Commitment:
    """Return what a server with the commit index ``known`` believes, even if a bug has misled it."""
    if known is None:
        return "hidden"
    return "known" if index <= known else "open"


def beside_tiles(
    row: LogRow,
    deleted: tuple[Entry, ...],
    has_harmed_values: bool,  # noqa: FBT001
    grid: LogGrid,
    details: Details,
) -> Iterator[Piece]:
    """Yield the deleted entries, the values, the note and the signs of indexes.

    The gap below the tiles holds only one of these: a deleted entry, or else the note, or else the indexes.
    """
    shape, size, side = grid.shape, grid.shape.small, grid.side(0)
    if "log" in row.body.unknown and not side.y:
        text = _unknown_log_box(shape)
        overlap = max(0, text.x + text.w - side.x)
        side = side._replace(x=side.x + overlap, w=side.w - overlap)
    struck = [*_deleted(deleted, row.body, grid, details)]
    yield from struck
    if row.values and grid.values:
        look = CapsuleLook(row.values, "conflict" if has_harmed_values else "plain", size)
        yield Piece(look, shape.tile(grid.values))
    is_gap_free = bool(grid.places.gap) and not any(piece.box.y for piece in struck)
    if row.note and side.w >= 3 * size and (is_gap_free or not side.y):
        if not (side.y or row.pointers) and 1.25 * size * len(row.note.lines) > side.h + 2:
            side = side._replace(h=grid.places.pitch - 2)
        yield Piece(NoteLook(row.note, size), side)
        if side.y:
            return
    if is_gap_free or not grid.places.gap:
        signs = [_pointer(name, index, grid) for name, index in row.pointers]
        yield from signs
        if signs and is_gap_free:
            yield from _pointer_words(row, signs, grid)


def _deleted(
    entries: tuple[Entry, ...], body: RowBody, grid: LogGrid, details: Details
) -> Iterator[Piece]:
    sizes, shown = (grid.shape.size, grid.shape.small), {*grid.indexes}
    for entry in entries:
        is_gone = entry.index in shown and body.log.slice(entry.index, entry.index) != (entry,)
        if is_gone and (box := deleted_box(entry.index, body.log, grid)):
            has_term, is_no_op = "terms" in details, entry.content is None
            text = tile_text(entry)
            # In the gap, the command matters more than the term, which the outline shows.
            if (
                box.y
                and text
                and fitting((f"t{entry.term}  {text}", text, ""), sizes[1], box.w - 4) == text
            ):
                has_term = False
            yield Piece(
                TileLook(entry.term, text, sizes, None, has_term, is_no_op, is_struck=True), box
            )


def deleted_box(index: int, log: Log, grid: LogGrid) -> Box | None:
    """Return the place of a deleted entry. If another entry has replaced it, it is in the gap below that one."""
    column, gap = grid.shape.column_of(index), grid.places.gap
    if column is None or column.is_fold or (index <= log.last_index and not gap):
        return None
    box = grid.shape.tile(column)
    return box if index > log.last_index else box._replace(y=box.h + 2, h=gap - 2)


def _snapshot(body: RowBody, shape: RowShape, details: Details) -> Piece:
    index, size = body.log.snapshot_index, shape.small
    column = shape.column_of(index)
    assert column is not None  # the columns cover all indexes
    right = column.x + column.w
    if index < min(column.last, body.log.last_index):
        right -= _stub(shape)
    box = Box(shape.left + 2, 0, right - shape.left - 4, shape.high)
    word = "unknown" if "entries" in body.unknown else "snapshot"
    texts: tuple[str, ...] = f"{word} up to {index}", f"{word} {index}", word, word[:4] + ".", ""
    if "snapshots" in details and "terms" in details and word == "snapshot":
        last = f"{index}, {short_terms(f't{body.log.snapshot_term}')}"
        texts = f"snapshot up to {last}", f"snapshot {last}", f"up to {last}", *texts
    lines: tuple[str, ...] = (fitting(texts, size, box.w - 6),)
    if body.state:
        lines = (*lines, body.state) if box.h >= 2.3 * size else (f"{lines[0]}: {body.state}",)
    return Piece(BlockLook(lines, size, is_solid=commitment(index, body.known) == "known"), box)


def _stub(shape: RowShape) -> int:
    """Return the width of the folded entries that follow a snapshot in the same column."""
    return round(1.3 * shape.size)


def _fold(body: RowBody, shape: RowShape, column: Column) -> Iterator[Piece]:
    log, box = body.log, shape.tile(column)
    last = min(log.last_index, column.last)
    if last < column.first or last <= log.snapshot_index:
        return
    lines: tuple[str, ...] = ()
    if log.snapshot_index >= column.first:
        box = box._replace(x=box.x + box.w + 4 - _stub(shape), w=_stub(shape) - 4)
    elif last < column.last:
        lines = (fitting((f"to {last}", str(last)), shape.small, box.w - 4),)
    is_solid = commitment(last, body.known) == "known"
    yield Piece(BlockLook(lines, shape.small, is_fold=True, is_solid=is_solid), box)


def _pointer(name: str, index: int, grid: LogGrid) -> Piece:
    """Return the sign of an index, below its tile or else on the tile's lower edge."""
    shape = grid.shape
    half = round(0.36 * shape.small)
    if name == "read_index":  # It ends the entries to apply, and leaves room for the other signs.
        x = shape.end_of(index)
    elif column := shape.column_of(index):
        x = column.x + column.w / 2 + column.is_fold * (half if name == "next_index" else -half)
    else:
        x = shape.right + half + 2 if index else shape.left
    y = shape.high + (0.7 * shape.small if grid.places.gap else 0)
    return Piece(PointerLook(name), Box.around(min(x, grid.room.width - half), y, half, half))


def _pointer_words(row: LogRow, signs: list[Piece], grid: LogGrid) -> Iterator[Piece]:
    """Yield the label of each index beside its sign, or else one label for all."""
    shape, size = grid.shape, grid.shape.small
    words = [f"{POINTER_WORDS[name]} {index}" for name, index in row.pointers]
    xs, texts = zip(*sorted(zip([sign.box.x for sign in signs], words, strict=True)), strict=True)
    starts, ends = [shape.left, *[x + size for x in xs]], [*xs, grid.room.width]
    spans = [
        Box(start, shape.high + 1, end - start - 4, round(1.25 * size))
        for start, end in zip(starts, ends, strict=True)
    ]
    for aligns in product((-1, 1), repeat=len(texts)):
        pieces, free = [], [span.w for span in spans]
        for number, (text, align) in enumerate(zip(texts, aligns, strict=True)):
            at, wide = number + (align < 0), text_width(text, size)
            x = spans[at].x + (spans[at].w - wide) * (align > 0)
            pieces.append(Piece(TextLook(text, size, align=align), spans[at]._replace(x=x, w=wide)))
            free[at] -= wide
            if free[at] < 0:
                break
        else:
            yield from pieces
            return
    # In this order, the word that touches a sign is the name of this sign.
    span = max(reversed(spans), key=lambda span: span.w)
    yield Piece(
        TextLook(" · ".join(reversed(texts)), size, align=-1 if span is spans[-1] else 1), span
    )
