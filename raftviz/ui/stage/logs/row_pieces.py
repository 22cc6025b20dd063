"""Arranges one row of the logs. The upper edge of its tiles is at y = 0."""

from collections.abc import Iterator

from raftviz.core.sim.details import Details
from raftviz.core.sim.partial_state import LATER_ENTRIES, UNKNOWN_COMMAND
from raftviz.core.sim.units import NEVER
from raftviz.ui.base.theme.entry_tile import TileLook, serial_text, tile_text
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.base.theme.short_terms import short_terms
from raftviz.ui.base.theme.theme import Stripes
from raftviz.ui.stage.logs.columns import Column
from raftviz.ui.stage.logs.layout import RowShape
from raftviz.ui.stage.logs.model import RowBody, RowHead
from raftviz.ui.stage.logs.pieces import (
    BlockLook,
    CapsuleLook,
    Ink,
    Motion,
    Piece,
    SignLook,
    TextLook,
)
from raftviz.ui.stage.logs.tile_marks import TileMarks, is_repeated
from raftviz.ui.stage.model.motion import Start


def fitting(texts: tuple[str, ...], size: int, width: float) -> str:
    """Return the first text that fits into a width, or the last one."""
    # The estimate of the width is generous, and the painter shortens a text that is still too wide.
    return next((text for text in texts if 0.9 * text_width(text, size) <= width), texts[-1])


def head_pieces(head: RowHead, x: float, wide: float, high: float, size: int) -> Iterator[Piece]:
    """Yield the name of a server, and the sign before it."""
    ink: Ink = "text"
    if head.is_broken:
        ink = "broken"
    elif head.sign == "crashed":
        ink = "muted"
    name = Box(x + 1.4 * size + 2, 0, wide - 1.4 * size - 2, high)
    yield Piece(TextLook(head.name, size, ink, -1, head.sign != "crashed"), name)
    if head.sign:
        half = (size // 2, size // 2 - 1) if head.sign == "crown" else (size // 2 - 1,) * 2
        yield Piece(SignLook(head.sign, head.term), Box.around(x + 0.75 * size, high / 2, *half))


def has_dashed_border(index: int, known: int, details: Details, *, is_open: bool) -> bool:
    """Return whether an entry looks uncommitted. ``known`` is its server's commit index, or ``NEVER``.

    The border tells what the server believes, even if a bug has misled it. If that is hidden, ``is_open`` decides.
    """
    return index > known if known < NEVER and "commits" in details else is_open


def body_pieces(
    body: RowBody,
    marks: TileMarks,
    shape: RowShape,
    details: Details,
    stripes: Stripes,
    new_snapshot: Start | None,
) -> Iterator[Piece]:
    """Yield the entries of a row, the slots of those that are on their way, and the signs of indexes."""
    log = body.log
    yield from _unknown_end(body, shape)
    if "log" in body.unknown:
        return
    if log.snapshot_index:
        yield _snapshot(body, shape, details, new_snapshot)
    expected = {entry.index: entry.term for entry in body.expected}
    patterns, term_before = dict(stripes), None
    for column in shape.columns:
        index = column.first
        if column.is_fold:
            yield from _fold(body, shape, column, min(body.committed, marks.known))
            term_before = None
        elif log.snapshot_index < index <= log.last_index:
            entry, box = log[index], shape.tile(column)
            has_terms, is_rival = "terms" in details, index in marks.rivals
            text = "" if has_terms and box.w < 2.4 * shape.size else tile_text(entry)
            is_open, is_compared = index > body.committed or is_rival, index in marks.compared
            is_dashed = has_dashed_border(index, marks.known, details, is_open=is_open)
            is_on_band = index <= marks.known < NEVER
            # Otherwise, an entry shows its term only at the beginning of a run of this term.
            needs_term = is_open or is_compared or not text or body.names_terms
            look = TileLook(
                entry.term,
                text,
                (shape.size, shape.small),
                entry.configuration,
                has_term=has_terms and (needs_term or entry.term != term_before),
                is_no_op=entry.content is None,
                is_dashed=is_dashed,
                is_struck=index >= body.struck,
                is_in_memory=index > body.durable,
                stripes=patterns.get(entry.term, 0),
                serial=serial_text(entry) if "sessions" in details else "",
                is_repeated=marks.shows_repeats and is_repeated(log, entry),
                is_harmed=index in marks.harmed,
                hides_commit=marks.is_foreign or not (is_dashed or is_on_band),
            )
            is_unknown = not entry.term and entry.command is UNKNOWN_COMMAND
            yield Piece(
                BlockLook(("?",), shape.size, is_fold=True) if is_unknown else look,
                box,
                None,
                entry,
            )
            term_before = entry.term
        elif index in marks.gaps:
            word = fitting(("missing", "–"), shape.small, column.w - 8)
            yield Piece(
                CapsuleLook((word,), "conflict", shape.small, is_dashed=True), shape.tile(column)
            )
        elif index in expected:
            yield Piece(SignLook("slot", expected[index]), shape.tile(column))
    for name, index in body.pointers:
        yield _pointer(name, index, shape)


def _unknown_end(body: RowBody, shape: RowShape) -> Iterator[Piece]:
    if LATER_ENTRIES in body.unknown:
        x = shape.end_of(body.log.last_index) + 0.4 * shape.size
        yield Piece(TextLook("?", shape.size, align=-1), Box(x, 0, shape.size, shape.high))
    elif "log" in body.unknown:
        box = Box(shape.left + 2, 0, max(shape.right - shape.left, 8 * shape.size) - 4, shape.high)
        yield Piece(BlockLook(("log unknown",), shape.small), box)


def _snapshot(body: RowBody, shape: RowShape, details: Details, start: Start | None) -> Piece:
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
    return Piece(BlockLook(lines, size), box, Motion("grow", start, box.w) if start else None)


def _stub(shape: RowShape) -> int:
    """Return the width of the folded entries that follow a snapshot in the same column."""
    return round(1.3 * shape.size)


def _fold(body: RowBody, shape: RowShape, column: Column, known: int) -> Iterator[Piece]:
    log, box = body.log, shape.tile(column)
    last = min(log.last_index, column.last)
    if last < column.first or last <= log.snapshot_index:
        return
    lines: tuple[str, ...] = ()
    if log.snapshot_index >= column.first:
        box = box._replace(x=box.x + box.w + 4 - _stub(shape), w=_stub(shape) - 4)
    elif last < column.last:
        lines = (fitting((f"to {last}", str(last)), shape.small, box.w - 4),)
    yield Piece(BlockLook(lines, shape.small, is_fold=True, is_dashed=last > known), box)


def _pointer(name: str, index: int, shape: RowShape) -> Piece:
    """Return the sign of an index, on the tile's lower edge."""
    half = round(0.36 * shape.small)
    if name == "read_index":  # It ends the entries to apply, and leaves room for the other signs.
        return Piece(
            SignLook(name), Box.around(shape.end_of(index), shape.high, 1.7 * half, 1.7 * half)
        )
    if column := shape.column_of(index):
        x = column.x + column.w / 2 + column.is_fold * (half if name == "next_index" else -half)
    else:
        x = shape.right + half + 2 if index else shape.left - half
    return Piece(SignLook(name), Box.around(x, shape.high + half / 2, half, half))
