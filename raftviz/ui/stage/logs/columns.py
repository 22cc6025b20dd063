"""Chooses which log indexes have a column, and how wide it is. The other indexes are folded."""

from collections.abc import Collection, Iterator
from functools import lru_cache
from math import ceil, floor
from typing import NamedTuple

import msgspec

from raftviz.core.explain.findings.member_changes import MemberChange
from raftviz.core.sim.secrecy.viewpoint import PREVIOUS
from raftviz.raft.log import Entry, Log
from raftviz.raft.state_machine import session_limit
from raftviz.ui.base.theme.entry_tile import tile_text
from raftviz.ui.base.theme.geometry import text_width

_THINNEST, _NAMED, _MARKED, _WIDEST = 1.9, 3.0, 5.0, 9.0
"""The widths of columns as multiples of the text size: for a term, a name, a marked tile, and a long command."""

FOLD, SNAPSHOT = 1.7, 10.0
"""The widths of a fold, and of the columns that a snapshot covers."""


class Column(NamedTuple):
    """The place of one index, or a fold for the indexes from ``first`` to ``last``."""

    first: int
    last: int
    x: float
    w: float
    is_fold: bool = False


class ColumnRoom(msgspec.Struct, frozen=True, gc=False):
    """In pixels: the total room, the text size, and the widths of the first fold and a command."""

    left: float
    width: float
    size: int
    fold: float
    tight: float
    term: float = 0
    """The additional width of a term that stands beside its command."""
    spare: int = 0
    """The index that has only the button for the next entry. Its column shrinks first."""
    marked: float = 0
    """The width of the rival entries above a marked column."""
    changes: frozenset[MemberChange] = frozenset()
    deleted: tuple[Entry, ...] = ()
    """The entries that are drawn struck through."""

    @property
    def spare_gain(self) -> float:
        """The width that the column of the next entry can give to the others."""
        return self.tight - _THINNEST * self.size if self.spare else 0

    @property
    def capacity(self) -> int:
        """The number of columns with commands that fit beside the first fold."""
        return max(1, floor((self.width - self.fold) / self.tight))


@lru_cache(maxsize=8)
def columns_for(
    room: ColumnRoom,
    logs: tuple[Log, ...],
    span: tuple[int, int],
    shown: range | tuple[int, ...],
    marked: tuple[int, ...] = (),
) -> tuple[Column, ...]:
    """Return a column for each index of ``shown``, and folds for the others.

    ``span`` is the index up to which all logs have a snapshot, and the last index. The ``marked``
    columns keep the room for a harm, if the others can still show their terms.
    """
    (compacted, last), before = span, 0
    parts: list[tuple[int, int, float, bool]] = []
    for index in (*shown, last + 1):
        if index > before + 1:
            parts.append((before + 1, index - 1, FOLD * room.size if parts else room.fold, True))
        if index <= last:
            wide = wanted_width(logs, index, room)
            if index <= compacted:
                wide = max(wide, room.fold / compacted)
            parts.append((index, index, wide, False))
        before = index
    # The widest columns shrink first.
    free = room.width - sum([wide for _, _, wide, is_fold in parts if is_fold])
    wanted = {index: wide for index, _, wide, is_fold in parts if not is_fold}
    if room.spare in wanted and (lack := len(wanted) * room.tight - free) > 0:
        wanted[room.spare] = max(room.tight - lack, _THINNEST * room.size)
    kept, mark = {}, _marked_width(room, wanted, marked, free)
    for index in filter(wanted.__contains__, marked):
        spare = free - (len(wanted) - 1) * _THINNEST * room.size
        if index != marked[-1] and marked[-1] in wanted:  # Two marked columns share this room.
            spare = (spare + _THINNEST * room.size) / 2
        if spare > _THINNEST * room.size:
            kept[index] = min(max(wanted.pop(index), mark), spare)
            free -= kept[index]
    kept |= _shrunk_widths(room, logs, wanted, free)
    columns, x = [], room.left
    for first, end, wide, is_fold in parts:
        given = wide if is_fold else kept[first]
        columns.append(Column(first, end, x, floor(given), is_fold))
        x += columns[-1].w
    return tuple(columns)


def _shrunk_widths(
    room: ColumnRoom, logs: tuple[Log, ...], wanted: dict[int, float], free: float
) -> dict[int, float]:
    """Return widths that fit. A registration keeps its word, if the other columns then keep their names."""
    most = _width_limit(room, wanted.values(), free)
    for index, wide in wanted.items():
        word = _registration_width(logs, index, room.size) if wide > most else 0
        if most < word <= free - (len(wanted) - 1) * _NAMED * room.size:
            others = {other: width for other, width in wanted.items() if other != index}
            return {index: word} | _shrunk_widths(room, logs, others, free - word)
    return {index: min(wide, most) for index, wide in wanted.items()}


def _entries_at(logs: tuple[Log, ...], index: int) -> list[Entry]:
    return [log[index] for log in logs if log.snapshot_index < index <= log.last_index]


def _registration_width(logs: tuple[Log, ...], index: int, size: int) -> float:
    """Return the width of a client's registration, whose word must not be cut, or 0 for other entries."""
    for entry in _entries_at(logs, index):
        if entry.command and session_limit(entry.command.text):
            return text_width(tile_text(entry), size) + 5
    return 0


def column_text(entry: Entry) -> str:
    """Return the text of a tile in a card. A request only names the entry before its own ones."""
    return f"after {entry.index}" if entry.command is PREVIOUS else tile_text(entry)


def _marked_width(
    room: ColumnRoom, wanted: dict[int, float], marked: tuple[int, ...], free: float
) -> float:
    """Return the width of a marked column. It is narrower, if the others then keep their names."""
    others = [
        min(wide, _NAMED * room.size) for index, wide in wanted.items() if index not in marked
    ]
    share = (free - sum(others)) / max(1, len(wanted) - len(others))
    usual = _MARKED * room.size
    widest = min(max(usual, room.marked), _WIDEST * room.size)
    return min(share, widest) if share >= _NAMED * room.size else usual


def _width_limit(room: ColumnRoom, widths: Collection[float], free: float) -> float:
    """Return the width to which the widest columns must shrink, so that all fit."""
    for at, wide in enumerate(sorted(widths)):
        if wide * (len(widths) - at) > free + 1e-6:
            return max(free / (len(widths) - at), room.size)
        free -= wide
    return room.width


def wanted_width(logs: tuple[Log, ...], index: int, room: ColumnRoom) -> float:
    """Return the width of a column. Only a long text asks for more than the usual width."""
    entries = _entries_at(logs, index) or [it for it in room.deleted if it.index == index]
    texts = [tile_text(entry) for entry in entries if entry.command]
    # The spaces keep a text away from the border, which is thick around a harm.
    changes = [change for change in room.changes if change.entry_index == index]
    texts += [f"  {' '.join(change.lines) or change.labels[0]}  " for change in changes]
    texts += [f" {column_text(entry)} " for entry in entries if entry.command is PREVIOUS]
    widths = [text_width(text, room.size) + 5 for text in texts]
    return min(ceil(max([room.tight, *widths])), _WIDEST * room.size) + room.term


def shown_indexes(
    room: ColumnRoom,
    last: int,
    conflicts: tuple[int, ...],
    important: list[int],
    named: tuple[int, ...] = (),
    marked: tuple[int, ...] = (),
) -> range | tuple[int, ...]:
    """Return the indexes that have a column: ``named`` ones, ``conflicts``, ``important`` ones, the newest.

    If there is no room for all of these, the first ones stay. Two ``marked`` columns keep room for their receipts.
    """
    size, count = room.size, room.capacity
    narrow, tight, everything = _THINNEST * size, room.tight, range(1, last + 1)
    if last * tight <= room.width + 1e-6:
        return everything
    wanted = [index for index in (*named, *conflicts, *important, last) if 0 < index <= last]
    # The entry before a conflict shows up to where the logs agree.
    first = min(*wanted, *[max(1, index - 1) for index in conflicts], last)
    if first > last - count:
        return range(max(1, last - count + 1), last + 1)
    # As in the figures of the paper, narrow tiles show only their terms.
    rest = room.width - (len(marked) * (_MARKED - _THINNEST) * size if marked[1:] else 0)
    if conflicts and _width(room, range(first, last + 1), narrow, last) <= rest:
        return everything if last * narrow <= rest else range(first, last + 1)
    chosen: set[int] = set()
    for index in wanted:
        if not chosen or _width(room, chosen | {index}, narrow, last) <= room.width:
            chosen.add(index)
    for index in _neighbors(conflicts, last, count):
        if _width(room, chosen | {index}, tight, last) <= room.width:
            chosen.add(index)
    return tuple(sorted(chosen))


@lru_cache(maxsize=8)
def wide_indexes(
    room: ColumnRoom, last: int, required: tuple[int, ...], wanted: tuple[int, ...]
) -> range | tuple[int, ...]:
    """Return the ``required`` indexes, then the ``wanted`` and the newest ones that make no tile narrower."""
    if full_width(room, range(1, last + 1), last) <= room.width:
        return range(1, last + 1)
    count = floor((room.width - room.fold + room.spare_gain) / room.tight)
    if min(filter(None, required + wanted)) > last - count:
        return range(last - count + 1, last + 1)
    chosen: set[int] = set()
    for index in required:
        fits = _width(room, chosen | {index}, _THINNEST * room.size, last) <= room.width
        if 0 < index <= last and (fits or not chosen):
            chosen.add(index)
    for index in dict.fromkeys((*wanted, *range(last, last - count, -1))):
        if 0 < index <= last and full_width(room, chosen | {index}, last) <= room.width:
            chosen.add(index)
    return tuple(sorted(chosen))


def full_width(room: ColumnRoom, shown: Collection[int], last: int) -> float:
    """Return the width that these columns need for their commands, with the folds between them."""
    return _width(room, shown, room.tight, last) - room.spare_gain


def _neighbors(conflicts: tuple[int, ...], last: int, count: int) -> Iterator[int]:
    yield from (index - 1 for index in conflicts if index > 1)
    yield from range(last, max(0, last - count), -1)


def _width(room: ColumnRoom, shown: Collection[int], column: float, last: int) -> float:
    """Return the width of these columns and of the folds between them."""
    if (wide := len(shown) * column) > room.width + column:
        return wide + room.fold
    folds = sum([index < last and index + 1 not in shown for index in shown])
    return wide + folds * FOLD * room.size + (0 if 1 in shown else room.fold)
