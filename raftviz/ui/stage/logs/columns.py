"""Chooses which log indexes have a column, and how wide it is. The other indexes are folded."""

from collections.abc import Collection, Iterator
from functools import lru_cache
from math import ceil, floor
from typing import NamedTuple

import msgspec

from raftviz.raft.log import Log
from raftviz.ui.base.theme.entry_tile import tile_text
from raftviz.ui.base.theme.geometry import text_width

_NARROW, _USUAL, _WIDEST = 2.15, 5.4, 9.0
"""The widths of columns as multiples of the text size: for a term, and for short and long commands."""

_THINNEST, _FOLD = 1.9, 2.9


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
    harmed: tuple[int, ...] = (),
) -> tuple[Column, ...]:
    """Return a column for each index of ``shown``, and folds for the others.

    ``span`` is the index up to which all logs have a snapshot, and the last index. The first two
    ``harmed`` columns keep the room for their commands, if the others can still show their terms.
    If all other commands fit, short ones leave room for long ones.
    """
    (compacted, last), before = span, 0
    parts: list[tuple[int, int, float, bool]] = []
    for index in (*shown, last + 1):
        if index > before + 1:
            parts.append((before + 1, index - 1, _FOLD * room.size if parts else room.fold, True))
        if index <= last:
            wide = _NARROW * room.size if index <= compacted else _wanted(logs, index, room.size)
            parts.append((index, index, wide, False))
        before = index
    # The widest columns shrink first.
    free = room.width - sum([wide for _, _, wide, is_fold in parts if is_fold])
    wanted = {index: wide for index, _, wide, is_fold in parts if not is_fold}
    kept = {}
    for index in filter(wanted.__contains__, harmed[:2]):
        spare = free - (len(wanted) - 1) * _THINNEST * room.size
        if spare > _THINNEST * room.size:
            kept[index] = min(max(wanted.pop(index), _USUAL * room.size), spare)
            free -= kept[index]
    needed = {index: min(wide, _needed(logs, index, room.size)) for index, wide in wanted.items()}
    if sum(needed.values()) <= free:
        for index in sorted(needed, key=needed.__getitem__, reverse=True):
            if needed[index] > _width_limit(room, wanted.values(), free):
                kept[index] = needed[index]
                free -= needed[index]
                del wanted[index]
    most = _width_limit(room, wanted.values(), free)
    columns, x = [], room.left
    for first, end, wide, is_fold in parts:
        given = wide if is_fold else kept.get(first, min(wide, most))
        columns.append(Column(first, end, x, floor(given), is_fold))
        x += columns[-1].w
    return tuple(columns)


def _width_limit(room: ColumnRoom, widths: Collection[float], free: float) -> float:
    """Return the width to which the widest columns must shrink, so that all fit."""
    for at, wide in enumerate(sorted(widths)):
        if wide * (len(widths) - at) > free:
            return max(free / (len(widths) - at), room.size)
        free -= wide
    return room.width


def _commands(logs: tuple[Log, ...], index: int) -> list[str]:
    return [tile_text(log[index]) for log in logs if log.snapshot_index < index <= log.last_index]


def _needed(logs: tuple[Log, ...], index: int, size: int) -> int:
    """Return the width below which a command at an index would be cut."""
    widths = [text_width(text, size) + 8 for text in _commands(logs, index)]
    return ceil(max([_NARROW * size, *widths]))


def _wanted(logs: tuple[Log, ...], index: int, size: int) -> float:
    """Return the width that the entries at an index need."""
    texts = _commands(logs, index)
    longest = max([text_width(text, size, bold=True) for text in texts], default=0.0) + size
    return min(max(longest, _USUAL * size), _WIDEST * size)


def shown_indexes(
    room: ColumnRoom,
    last: int,
    conflicts: tuple[int, ...],
    important: list[int],
    named: tuple[int, ...] = (),
) -> range | tuple[int, ...]:
    """Return the indexes that have a column: ``named`` ones, ``conflicts``, ``important`` ones, the newest.

    If there is no room for all of these, the first ones stay.
    """
    size, count = room.size, room.capacity
    narrow, tight, everything = _THINNEST * size, room.tight, range(1, last + 1)
    if last * tight <= room.width + 1e-6 or (last <= count + 1 and last * narrow <= room.width):
        return everything
    wanted = [index for index in (*named, *conflicts, *important, last) if 0 < index <= last]
    # The entry before a conflict shows up to where the logs agree.
    first = min(*wanted, *[max(1, index - 1) for index in conflicts], last)
    if first > last - count:
        return range(max(1, last - count + 1), last + 1)
    # As in the figures of the paper, narrow tiles show only their terms.
    if conflicts and _width(room, range(first, last + 1), narrow, last) <= room.width:
        return everything if last * narrow <= room.width else range(first, last + 1)
    chosen: set[int] = set()
    for index in wanted:
        if not chosen or _width(room, chosen | {index}, narrow, last) <= room.width:
            chosen.add(index)
    for index in _neighbors(conflicts, last, count):
        if _width(room, chosen | {index}, tight, last) <= room.width:
            chosen.add(index)
    return tuple(sorted(chosen))


def _neighbors(conflicts: tuple[int, ...], last: int, count: int) -> Iterator[int]:
    yield from (index - 1 for index in conflicts if index > 1)
    yield from range(last, max(0, last - count), -1)


def _width(room: ColumnRoom, shown: Collection[int], column: float, last: int) -> float:
    """Return the width of these columns and of the folds between them."""
    if (wide := len(shown) * column) > room.width:
        return wide
    folds = sum([index < last and index + 1 not in shown for index in shown])
    return wide + folds * _FOLD * room.size + (0 if 1 in shown else room.fold)
