"""Lists which pieces the logs of a shared page show after each event.

The pieces come from ``LogsScene``. A long run repeats the same few situations at ever higher indexes. So
each part of the scene is arranged only once for each situation, which is counted from the first column.
"""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable
from operator import attrgetter, is_
from typing import NamedTuple

import attrs
from PySide6.QtCore import QRectF

from raftviz.core.sim.history import Moment
from raftviz.core.sim.units import NEVER
from raftviz.raft.log import Log
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.theme import first_with_color
from raftviz.ui.stage.logs.layout import LogGrid, entry_words, grid_for
from raftviz.ui.stage.logs.model import (
    Cell,
    LogRow,
    LogsTable,
    TableSequence,
    cells,
)
from raftviz.ui.stage.logs.painter import paint_look
from raftviz.ui.stage.logs.pieces import Look, Piece, SnapshotLook, TextLook, TileLook
from raftviz.ui.stage.logs.scene import LogsScene, empty_note, tile_of
from raftviz.ui.teaching.share.drawings import Drawings, Table, Track

EARLIER_ENTRIES = 200
"""The maximum number of log entries from the time before its start that a page shows in each log."""


_SHOWN = attrgetter(*attrs.fields_dict(LogRow).keys() - {"next_index", "match_index"})
"""The values of a row that a page can show."""


_CONFLICT = attrgetter("conflict")

_TILE_STATES = attrgetter(*(name for name in attrs.fields_dict(TileLook) if name != "entry"))


class _Messages(NamedTuple):
    """What messages mean for each server: marks, counted from the first column, and entries on their way."""

    marks: dict[int, tuple[Hashable, ...]]
    arrivals: dict[int, tuple[Hashable, ...]]


class LogTracks:
    """Collects what the logs show. Call ``note`` for each moment, in order.

    Each entry has a track of its own, so that the reader can scroll back to folded entries.
    """

    def __init__(
        self, drawings: Drawings, family: str, start: Moment, size: tuple[float, float]
    ) -> None:
        self._drawings, self._family, self._start_us = drawings, family, int(start.time_us)
        self._tables = TableSequence(start)
        self._table = self._tables.table
        rows, (width, height) = self._table.rows, size
        while (grid := LogGrid.of(len(rows), width, height, 1.0)).row_count < len(rows):
            height += grid.pitch
        self._grid = grid
        self._first = max(1, self._table.last_index - EARLIER_ENTRIES)
        self._lists = Table()
        self._arranged: dict[Hashable, int] = {}
        """The number of a list of pieces, by the part of the scene and its situation."""
        self._rows: dict[Hashable, tuple[int, int]] = {}
        """The numbers of the lists with the folds and the marks of a row, by its situation."""
        self._named: list[object] = [None] * len(rows)
        self._tiles: dict[Hashable, int] = {}
        self._messages = _Messages({}, {})
        self._doomed = [NEVER] * len(rows)
        self._diverged: list[bool] = []
        self._empty = Track()
        self._views, self._header, self._line, self._counts, self._words = (
            Track() for _ in range(5)
        )
        self._names, self._folds, self._marks, self._snapshots = (
            [Track() for _ in rows] for _ in range(4)
        )
        self._landing = [Track() for _ in rows]
        self._landed: list[object] = [None] * len(rows)
        """For each row, what its last list of landing tiles was arranged from."""
        self._compared: dict[int, tuple[Log, Log | None, int]] = {}
        self._cells: list[dict[int, Track]] = [defaultdict(Track) for _ in rows]

    @property
    def data(self) -> dict[str, object]:
        """The tracks, as the script of the page reads them."""
        grid, rows = self._grid, self._table.rows
        cell = grid.cell(grid.folded + 1, grid.top)
        return {
            "size": (grid.width, grid.height),
            "grid": (cell.x, grid.top, grid.pitch, grid.left),
            "first": self._first,
            "servers": [row.naming.name(row.server) for row in rows],
            "lists": self._lists.rows,
            "views": self._views,
            "cells": self._cells,
            "snapshots": self._snapshots,
            "snapshot": self._symbol(SnapshotLook("snapshot", 12), cell),
            "folds": [*self._folds, self._header],
            "marks": [self._line, *self._marks, *self._landing, self._counts],
            "fixed": [*self._names, self._words, self._empty],
        }

    def note(self, count: int, moment: Moment) -> None:
        """Add the logs after the first ``count`` events of the page."""
        if count and not self._tables.follow(moment):
            return
        before, old_grid = self._table, self._grid
        table = self._table = self._tables.table
        if not (count and _has_same_columns(table, before)):
            self._grid = grid_for(table, old_grid.width, old_grid.height, 1.0)
        grid, scene = self._grid, LogsScene(table, self._grid)
        first, end = scene.columns
        view = grid.column, grid.folded, end, max(table.last_index, end)
        is_moved = not count or view != self._views[-1]
        if is_moved:
            self._views.note(count, view)
            self._header.note(count, self._list(scene.header()))
        shape = grid.column, end - first, grid.folded > 0
        is_resized = not count or grid.column != old_grid.column or grid.folded < old_grid.folded
        old_marks, old_arrivals = self._messages
        marks, arrivals = self._messages = _messages(table, first)
        has_conflict = any(map(_CONFLICT, table.replication.arrivals))
        for at, (row, old) in enumerate(zip(table.rows, before.rows, strict=True)):
            server = row.server
            if (
                is_moved
                or marks.get(server) != old_marks.get(server)
                or arrivals.get(server) != old_arrivals.get(server)
                or (row is not old and not all(map(is_, _SHOWN(row), _SHOWN(old))))
            ):
                self._note_row(count, scene, at, shape)
                start = self._first if not count else _first_change(row, old)
                start = min(start, first) if is_resized else start
                if start < NEVER or has_conflict or self._doomed[at] < NEVER:
                    self._note_cells(count, at, old, start)
        if not (count and before.last_index and table.last_index):
            self._empty.note(count, self._list(empty_note(table, grid, moment)))
        now, was = table.replication, before.replication
        is_moved |= table.last_committed != before.last_committed or now.commit_us != was.commit_us
        was_diverged, self._diverged = self._diverged, table.diverged
        if is_moved or not table.last_committed or self._diverged != was_diverged:
            self._line.note(count, self._list(scene.commit_line()))
        if is_moved or now.lacks_leader or was.lacks_leader or now.tallies != was.tallies:
            self._note_counts(count, scene, shape)

    def _note_counts(self, count: int, scene: LogsScene, shape: Hashable) -> None:
        folded, tallies = scene.grid.folded, scene.table.replication.tallies
        if len(tallies) == 1 and not tallies[0].is_old(tallies[0].first):
            (tally,) = tallies
            ends = tally.first, tally.log.last_index, scene.table.last_committed + 1
            groups = [_counted_from(folded, sorted(group)) for group in tally.groups]
            situation = "counts", shape, tally.term, _counted_from(folded, ends), *groups
            self._counts.note(count, self._once(situation, scene.counts))
        else:
            self._counts.note(count, self._list(scene.counts()))
        self._words.note(count, self._list(scene.sentence()))

    def _note_row(self, count: int, scene: LogsScene, at: int, shape: Hashable) -> None:
        row, folded = scene.table.rows[at], scene.grid.folded
        marked, expects = (
            self._messages.marks.get(row.server),
            row.server in self._messages.arrivals,
        )
        name = row.role, row.status, row.leads, row.term, folded > 0
        if name != self._named[at]:
            self._named[at] = name
            self._names[at].note(count, self._list(scene.names(at)))
        self._snapshots[at].note(count, row.log.snapshot_index)
        arriving = scene.arriving(row) if expects else {}
        landing = arriving and (arriving, folded, shape)
        if landing != self._landed[at]:
            self._landed[at] = landing
            self._landing[at].note(count, self._list(scene.landing(at)))
        if not (marked or expects) and _is_folded_away(row, folded):
            behind = "behind", at, row.log.last_index, shape
            folds, marks = self._once(behind, lambda: scene.folds(at)), self._list(())
        elif (situation := self._situation(at, row, folded)) is None:
            folds, marks = self._list(scene.folds(at)), self._list(scene.still_marks(at))
        else:
            slots = _counted_from(folded, arriving) if arriving else ()
            key = at, situation, shape, slots, marked
            if (known := self._rows.get(key)) is None:
                known = self._rows[key] = (
                    self._list(scene.folds(at)),
                    self._list(scene.still_marks(at)),
                )
            folds, marks = known
        self._folds[at].note(count, folds)
        self._marks[at].note(count, marks)

    def _situation(self, at: int, row: LogRow, folded: int) -> tuple[Hashable, ...] | None:
        """Return ``_situation``. Compare the row's log with the leader's only if one of them has changed."""
        log, leader_log, same = self._compared.get(at, (None, None, 0))
        if log is not row.log or leader_log is not row.leader_log:
            same = _same_until(row.log, row.leader_log)
            self._compared[at] = row.log, row.leader_log, same
        return _situation(row, folded, same)

    def _note_cells(self, count: int, at: int, old: LogRow, start: int) -> None:
        row, tracks = self._table.rows[at], self._cells[at]
        arrivals = self._table.replication.arrivals
        doomed = NEVER
        for one in arrivals:
            if one.conflict and one.follower == row.server:
                doomed = min(doomed, one.conflict)
        if doomed != self._doomed[at]:
            start, self._doomed[at] = min(start, doomed, self._doomed[at]), doomed
        if start >= NEVER:
            return
        start = max(start, min(self._first, self._grid.folded + 1), row.log.snapshot_index + 1)
        last = max(_last_index(row), _last_index(old))
        for cell in cells(row, start, last):
            tracks[cell.index].note(count, self._tile(row, cell, struck=cell.index >= doomed))
        for index in range(max(start, _last_index(row) + 1), last + 1):
            tracks[index].note(count, 0)

    def _tile(self, row: LogRow, cell: Cell, *, struck: bool) -> int:
        entry, grid = cell.entry, self._grid
        states = cell.committed, cell.known_committed, cell.durable, struck, row.status
        key = id(entry or cell.gone), entry is None, grid.column, states
        if key not in self._tiles:
            look, box = tile_of(row, cell, struck=struck), grid.cell(1, 0)
            self._tiles[key] = self._symbol(
                look, box, entry_words(cell, row.naming), cell.committed
            )
        return self._tiles[key]

    def _once(self, situation: Hashable, arrange: Callable[[], Iterable[Piece]]) -> int:
        number = self._arranged.get(situation)
        if number is None:
            number = self._arranged[situation] = self._list(arrange())
        return number

    def _list(self, pieces: Iterable[Piece]) -> int:
        return self._lists.number(tuple(map(self._spot, pieces)))

    def _spot(self, piece: Piece) -> tuple[float, ...]:
        """Return the symbol and the position of a piece, followed by its motion if it has one."""
        look, box, motion = piece.look, piece.box, piece.motion
        about = look.text if type(look) is TextLook and look.wraps else ""
        spot = self._symbol(look, box, about), round(box.x, 1), round(box.y, 1)
        if motion is None:
            return spot
        times = motion.start_us - self._start_us, motion.end_us - motion.start_us
        return *spot, *times, round(motion.dx, 1), round(motion.dy, 1), int(motion.appears)

    def _symbol(self, look: Look, box: Box, about: str = "", *states: bool) -> int:
        """Return the symbol of a look. ``states`` are what else its description depends on."""
        _, _, wide, high = box
        key = look, wide, high, *states
        return self._drawings.known(key) or self._drawings.symbol(
            key,
            Box(-2, -2, wide + 4, high + 4),
            lambda p, theme: paint_look(p, look, QRectF(0, 0, wide, high), theme, self._family),
            about,
            _tile_values(look) if type(look) is TileLook else None,
        )


def _tile_values(look: TileLook) -> Hashable:
    """Return what a tile shows. The tiles of all terms with the same color can share a drawing."""
    entry = look.entry
    term = first_with_color(entry.term), str(entry.term)
    return entry.command and entry.command.text, *term, entry.configuration, *_TILE_STATES(look)


def _has_same_columns(table: LogsTable, before: LogsTable) -> bool:
    """Return whether two tables certainly have the same grid: both only extend logs without a repair."""
    if table.last_index != before.last_index or not table.leader:
        return False
    for one in (table, before):
        for check in one.replication.checks:
            if not check.matches:
                return False
        for arrival in one.replication.arrivals:
            is_repair = arrival.arrives_us < NEVER and arrival.entries[0].index < one.last_index - 1
            if arrival.conflict or is_repair:
                return False
    for row, old in zip(table.rows, before.rows, strict=True):
        if row.log is not old.log and not (
            row.leader_log is old.leader_log and _is_prefix(old) and _is_prefix(row)
        ):
            return False
    return True


def _is_prefix(row: LogRow) -> bool:
    """Return whether a follower's log is the beginning of the leader's log."""
    return row.leader_log is not None and _same_until(row.log, row.leader_log) == row.log.last_index


def _messages(table: LogsTable, first: int) -> _Messages:
    """Return what messages mean for each row that they concern."""
    marks: dict[int, tuple[Hashable, ...]] = {}
    arrivals: dict[int, tuple[Hashable, ...]] = {}
    logs = {row.server: row.log for row in table.rows} if table.replication.checks else {}
    for check in table.replication.checks:
        column, follower, leader = check.index - first, check.follower, check.leader
        marks[follower] = *marks.get(follower, ()), (column, check.label)
        is_compared = logs[leader].term_at(check.index) == check.term
        marks[leader] = *marks.get(leader, ()), (column, check.matches, is_compared)
    for one in table.replication.arrivals:
        follower = one.follower
        if one.conflict:
            marks[follower] = *marks.get(follower, ()), one.conflict - first
        if one.entries[-1].index >= first:
            way = id(one.entries), one.lands_us, one.arrives_us
            arrivals[follower] = *arrivals.get(follower, ()), way
    return _Messages(marks, arrivals)


def _counted_from(folded: int, indexes: Iterable[int]) -> tuple[int, ...]:
    return tuple([index - folded if index > folded else 0 for index in indexes])


def _is_folded_away(row: LogRow, folded: int) -> bool:
    """Return whether a log ends before the first column, as that of a server that crashed long ago."""
    return row.log.last_index < folded and row.gone is None and not row.unknown


def _situation(row: LogRow, folded: int, same_as_leader: int) -> tuple[Hashable, ...] | None:
    """Return where the states of a log's entries change, counted from the first column.

    Return None for a log with rare features, whose pieces also depend on other things.
    """
    log = row.log
    if (
        row.gone is not None
        or row.unknown
        or log.snapshot_index > folded
        or log.last_index < folded
    ):
        return None
    ends = (
        log.last_index,
        _same_until(log, row.durable),
        same_as_leader,
        row.commit_index,
        row.last_applied,
        row.last_committed,
    )
    return _counted_from(folded, ends), row.status, row.leads


def _same_until(log: Log, other: Log | None) -> int:
    return log.last_index if other is None or other is log else log.last_common_index(other)


def _last_index(row: LogRow) -> int:
    return max(row.log.last_index, row.gone.last_index if row.gone else 0)


def _first_change(row: LogRow, old: LogRow) -> int:
    """Return the lowest index at which an entry can have another tile than in the previous row."""
    if old.status is not row.status or old.gone is not row.gone:
        return 0
    same = NEVER
    for was, now in ((old.log, row.log), (old.durable, row.durable)):
        if was is not now:
            is_compacted = was.snapshot_index != now.snapshot_index
            same = min(same, 0 if is_compacted else was.last_common_index(now))
    if old.commit_index != row.commit_index:
        same = min(same, old.commit_index, row.commit_index)
    if old.last_committed != row.last_committed:
        same = min(same, old.last_committed, row.last_committed)
    return same + 1
