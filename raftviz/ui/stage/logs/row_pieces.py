"""Arranges one row of the logs. The upper edge of its tiles is at y = 0."""

from collections.abc import Iterable, Iterator

from raftviz.core.explain.findings.member_changes import MemberChanges, change_at
from raftviz.core.sim.partial_state import UNKNOWN_COMMAND
from raftviz.core.sim.secrecy.viewpoint import PREVIOUS
from raftviz.raft.log import Entry
from raftviz.ui.base.theme.entry_tile import TileLook, serial_text, tile_text, with_change
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.base.theme.snapshot_frame import SnapshotLook
from raftviz.ui.base.theme.tile_shape import Commitment
from raftviz.ui.stage.logs.columns import Column, column_text
from raftviz.ui.stage.logs.grid import LogGrid, RowShape
from raftviz.ui.stage.logs.list_pointer import list_pointer
from raftviz.ui.stage.logs.pieces import (
    BlockLook,
    CapsuleLook,
    FactsLook,
    FoldLook,
    NoteLook,
    Piece,
    PointerLook,
    ProgressLook,
    RepeatArrowLook,
    TextLook,
)
from raftviz.ui.stage.logs.read_glyphs import flag_pieces
from raftviz.ui.stage.logs.session_glyphs import session_pieces
from raftviz.ui.stage.logs.tile_marks import TileMarks, is_committed_entry
from raftviz.ui.stage.model.cards.notes import wordings
from raftviz.ui.stage.model.cards.table import LogRow, RowBody
from raftviz.ui.stage.model.cards.used_lists import UsedList
from raftviz.ui.stage.model.cards.waits import NotePart
from raftviz.ui.stage.motion.piece_id import PieceId

POINTER_WORDS = {"match_index": "matchIndex", "next_index": "nextIndex", "read_index": "read index"}

_BELOW_TILE = 3
"""The distance between a tile and the entry that it has replaced, in pixels."""

_TWO_LINES = 2.4
"""The least height of a tile with its term above its command, as a multiple of the text size."""


def fitting(texts: tuple[str, ...], size: int, width: float) -> str:
    """Return the first text that fits into a width, or the last one."""
    return next((text for text in texts if text_width(text, size) - 2 <= width), texts[-1])


def body_pieces(body: RowBody, marks: TileMarks, shape: RowShape) -> Iterator[Piece]:
    """Yield the entries of a row."""
    log = body.log
    if "log" in body.unknown:
        box = Box(shape.left + 2, 0, 7 * shape.small, shape.high)
        yield Piece(TextLook("log unknown", shape.small, align=-1), box)
        return
    if log.snapshot_index:
        yield _snapshot(body, shape, marks)
    for column in shape.columns:
        index, box = column.first, shape.tile(column)
        if column.last < body.first:
            continue
        if column.is_fold:
            yield from _fold(body, shape, column)
        elif log.snapshot_index < index <= log.last_index:
            entry, has_term = log[index], marks.has_terms
            if not entry.term and entry.command is UNKNOWN_COMMAND:
                yield Piece(BlockLook(("?",), shape.size), box, entry, PieceId("unknown", index))
                continue
            has_text = not has_term or (marks.has_commands and box.w >= 2.4 * shape.small)
            look = TileLook(
                marks.shown_term(entry.term),
                column_text(entry) if has_text else "",
                (shape.size, shape.small if has_text else shape.size),
                has_term,
                is_no_op=has_text and entry.content is None,
                commit=commitment(index, body.known),
                is_in_memory=index > body.durable,
                serial=serial_text(entry, body.naming, is_numbered=marks.has_serials),
                is_skipped=index in body.skipped,
                is_configuration=entry.configuration is not None,
                is_harmed=index in marks.harmed,
                is_previous=entry.command is PREVIOUS,
                is_crashed=marks.is_crashed,
                differs=marks.marks_differences
                and is_committed_entry(log, index, marks.committed) is False,
            )
            look = with_change(look, change_at(body.changes, index))
            yield Piece(look, box, entry, PieceId("tile", index))
        elif index in marks.gaps:
            word = fitting(("missing", "–"), shape.small, column.w - 6)
            yield Piece(
                CapsuleLook((word,), "conflict", shape.small), box, id=PieceId("gap", index)
            )


def commitment(index: int, known: int | None) -> Commitment:
    """Return what a server with the commit index ``known`` believes, even if a bug has misled it."""
    if known is None:
        return "hidden"
    return "known" if index <= known else "open"


def beside_tiles(
    row: LogRow,
    deleted: tuple[Entry, ...],
    grid: LogGrid,
    marks: TileMarks,
    deleted_changes: MemberChanges = (),
) -> Iterator[Piece]:
    """Yield the deleted entries, the signs of indexes, and the two lines of a card."""
    size, lines, first, second = grid.shape.small, grid.places.lines, grid.facts, grid.note
    struck = [*_deleted(deleted, deleted_changes, row, grid, marks)]
    yield from struck
    yield from (_pointer(name, index, grid) for name, index in row.pointers)
    taken = [piece.box for piece in struck if piece.box.y]
    indexes = [f"{POINTER_WORDS[name]} {index}" for name, index in row.pointers]
    if row.index_owner:
        indexes[0] = f"{row.index_owner} tracks: {indexes[0]}"
    if row.machine_facts:  # A narrow line would omit plain texts before these facts.
        indexes = [NotePart(words, words) for words in indexes]
    facts = *row.facts, *indexes, *row.machine_facts
    flag = _flag(row, grid, taken, has_facts=bool(facts))
    yield from flag
    taken += [it.box.grown(0, -2) for it in flag if min(it.box.w, it.box.h) >= size]
    if row.incoming:
        facts = row.incoming.words, *facts
        if lines and not taken:
            taken.append(first._replace(w=3 * size).grown(0, -0.3 * size))
            yield Piece(ProgressLook(row.incoming.share), taken[0])
    pointer, facts = _with_pointer(facts, row, grid, taken)
    taken += [piece.box for piece in pointer]
    yield from pointer
    table = _sessions(row, grid, facts, taken)
    yield from table
    taken += map(_beside_texts, table)
    if facts and (lines > 1 or not row.note):
        if lines > 1 and not row.note:
            first = first._replace(h=2 * first.h)
        line = FactsLook(facts, size, not lines, grid.room.facts_ink)
        yield Piece(line, widest_span(first, taken), id=PieceId("facts"))
    elif lines > 1 and row.note and all(map(second.touches, taken)):
        # A long note can use both lines.
        is_long = 0.9 * text_width(" · ".join(row.note.lines), size) > second.w
        if first.w == second.w or (is_long and 2 * first.w > second.w):
            second = first._replace(y=second.y - second.h, h=2 * second.h)
    if row.note:
        look = NoteLook(row.note, size, facts if lines < 2 else (), is_beside=not lines)
        yield Piece(look, widest_span(second, taken), id=PieceId("note"))


def _sessions(row: LogRow, grid: LogGrid, facts: tuple[str, ...], taken: list[Box]) -> list[Piece]:
    """Return the table of sessions. It leaves room for the shortest texts, and for the ``taken`` boxes."""
    if row.sessions is None:
        return []
    size = grid.shape.small
    words = max([_least_note_width(row, size), *[text_width(fact, size) for fact in facts[:1]]])
    ends = [box.x + box.w - grid.note.x for box in taken]
    return [*session_pieces(row.sessions, grid, max([words + (size if words else 0.0), *ends]))]


def _beside_texts(piece: Piece) -> Box:
    """Return the room that a piece takes from the texts. An arrow takes only that of its last part and its label."""
    look, box = piece.look, piece.box
    if isinstance(look, RepeatArrowLook):
        label = text_width(look.label, look.size) + look.size / 2 if look.label else 0
        left = look.points[-2][0] - label
        return box._replace(x=box.x + left, w=box.w - left)
    return box


def _flag(row: LogRow, grid: LogGrid, taken: list[Box], *, has_facts: bool) -> list[Piece]:
    """Return the flag of a read. A harm keeps its line, and so do all other words once the read is answered."""
    if row.read is None:
        return []
    places, line, has_words = grid.places, grid.note, bool(row.note or has_facts)
    shares = bool(row.note and row.note.harm_lines) or (row.read.is_answered and has_words)
    room = None if shares else line
    if places.lines > shares:
        top = places.high + _BELOW_TILE + 1
        end = max(line.y + line.h, places.high + places.gap + places.padding // 2)
        bottom = line.y if shares and row.note else end
        room = widest_span(line._replace(y=top, h=bottom - top), taken)
    is_alone = not (has_facts or taken or (row.note and places.lines < 2))
    return [*flag_pieces(row.read, grid, room, is_alone=is_alone)]


def _with_pointer(
    facts: tuple[str, ...], row: LogRow, grid: LogGrid, taken: list[Box]
) -> tuple[list[Piece], tuple[str, ...]]:
    """Return the pointer at a list of members, and the other facts.

    If these do not fit beside the pointer, the list stays among them.
    """
    pointer = list_pointer(facts, grid)
    if pointer is None or any(map(pointer.box.touches, taken)):
        return [], facts
    others = tuple(fact for fact in facts if not isinstance(fact, UsedList))
    texts = (*row.note.lines, *others) if row.note and grid.places.lines < 2 else others
    free = widest_span(grid.facts, [*taken, pointer.box]).w
    fits = text_width(" · ".join(texts), grid.shape.small) <= free
    return ([pointer], others) if fits else ([], facts)


def widest_span(line: Box, taken: Iterable[Box]) -> Box:
    """Return the widest part of a line that none of the ``taken`` boxes covers."""
    spans, x = [], line.x
    for box in sorted(filter(line.touches, taken)):
        spans.append(line._replace(x=x, w=box.x - 4 - x))
        x = max(x, box.x + box.w + 4)
    spans.append(line._replace(x=x, w=max(0, line.x + line.w - x)))
    return max(spans, key=lambda span: span.w)


def _deleted(
    entries: tuple[Entry, ...],
    changes: MemberChanges,
    row: LogRow,
    grid: LogGrid,
    marks: TileMarks,
) -> Iterator[Piece]:
    sizes = grid.shape.size, grid.shape.small
    for entry, box in deleted_boxes(entries, row, grid):
        has_term, is_no_op = marks.has_terms, entry.content is None
        change = change_at(changes, entry.index)
        text = change.labels[0] if change else tile_text(entry)
        # In one line, the command matters more than the term, which the outline shows.
        is_low = box.y and box.h < _TWO_LINES * sizes[1]
        texts = f"t{entry.term}  {text}", text, ""
        if is_low and text and fitting(texts, sizes[1], box.w - 4) == text:
            has_term = False
        is_harmed = entry.index > row.body.log.last_index and entry.index in marks.harmed
        term = marks.shown_term(entry.term)
        look = TileLook(term, text, sizes, has_term, is_no_op, is_struck=True, is_harmed=is_harmed)
        yield Piece(with_change(look, change), box, id=PieceId("struck", entry.index))


def deleted_boxes(
    entries: tuple[Entry, ...], row: LogRow, grid: LogGrid
) -> Iterator[tuple[Entry, Box]]:
    """Yield the visible deleted entries with their places. A replaced entry stands below its successor.

    It takes the height of both lines, unless the note would then have no room.
    """
    log, shape, first = row.body.log, grid.shape, grid.facts
    columns = {column.first: column for column in shape.columns if not column.is_fold}
    high, replaced = min(shape.high, grid.places.gap - _BELOW_TILE), []
    for entry in entries:
        if entry.index in columns and log.slice(entry.index, entry.index) != (entry,):
            box = shape.tile(columns[entry.index])
            if entry.index > log.last_index:
                yield entry, box
            elif grid.places.gap:
                replaced.append((entry, box._replace(y=shape.high + _BELOW_TILE, h=high)))
    beside = widest_span(grid.note, [box for _, box in replaced])
    has_room = high > first.h and _least_note_width(row, shape.small) <= beside.w
    for entry, box in replaced:
        yield entry, box if has_room else box._replace(y=first.y, h=first.h)


def _least_note_width(row: LogRow, size: int) -> float:
    """Return the width of all that a note says about a harm, or else of its shortest wording."""
    if row.note is None:
        return 0
    *_, shortest = wordings(row.note.lines)
    return text_width(" · ".join(row.note.lines[: row.note.harm_lines] or shortest), size)


def _snapshot(body: RowBody, shape: RowShape, marks: TileMarks) -> Piece:
    index, size = body.log.snapshot_index, shape.small
    column = shape.column_of(index)
    assert column is not None  # the columns cover all indexes
    right = column.x + column.w
    if index < min(column.last, body.log.last_index):
        right -= _stub(shape)
    box = Box(shape.left + 2, 0, right - shape.left - 4, shape.high)
    if "entries" in body.unknown:
        return Piece(BlockLook((f"unknown up to #{index}", "unknown", "?"), size), box)
    term = body.log.snapshot_term if marks.has_terms else 0
    return Piece(SnapshotLook(index, term, size, body.parts), box, id=PieceId("snapshot"))


def _stub(shape: RowShape) -> int:
    """Return the width of the folded entries that follow a snapshot in the same column."""
    return round(1.3 * shape.size)


def _fold(body: RowBody, shape: RowShape, column: Column) -> Iterator[Piece]:
    log, box = body.log, shape.tile(column)
    last = min(log.last_index, column.last)
    if last < column.first or last <= log.snapshot_index:
        return
    if log.snapshot_index >= column.first:
        box = box._replace(x=box.x + box.w + 4 - _stub(shape), w=_stub(shape) - 4)
    yield Piece(FoldLook(shape.small, last if last < column.last else 0), box.grown(2, 0))


def _pointer(name: str, index: int, grid: LogGrid) -> Piece:
    """Return the sign of an index, on the lower edge of its tile."""
    shape = grid.shape
    half = round(0.36 * shape.small)
    if column := shape.column_of(index):
        aside = half if name == "next_index" else -half
        x = column.x + column.w / 2 + (aside if column.is_fold else 0)
        if grid.room.fits_contents and not column.is_fold:  # The command reaches the lower edge.
            x = column.x + 2 * half
    else:
        x = shape.right + half + 2 if index else shape.left
    x, y = min(x, grid.right - half), shape.high + 1
    return Piece(PointerLook(name), Box.around(x, y, half, half))
