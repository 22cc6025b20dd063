"""Arranges the picture of the logs: a row for each server, and a column for each log index."""

from collections.abc import Collection, Iterator
from itertools import groupby
from operator import attrgetter

from raftviz.core.session.selection import Picked, PickedEntry
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Status
from raftviz.core.sim.units import NEVER, ms
from raftviz.raft.log import Command, Entry
from raftviz.system.immutable import value
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.stage.logs.layout import ONE_LINE_BELOW, LogGrid
from raftviz.ui.stage.logs.model import (
    Cell,
    LogRow,
    LogsTable,
    cells,
    commit_words,
    no_entries_words,
)
from raftviz.ui.stage.logs.pieces import (
    AreaLook,
    CopiesLook,
    Ink,
    Motion,
    Piece,
    SignLook,
    SnapshotLook,
    TextLook,
    TileLook,
)
from raftviz.ui.stage.logs.row_notes import Tag, index_pieces, tag_of, tag_pieces

ON_ITS_WAY, COMMITTED = "on its way", "committed"
COMPARED = "compared"
NOTHING_COMMITTED = "nothing", COMMITTED

SELECTION_GAP = 4.0
"""The distance between a selected entry and the box of its frame, in pixels."""

_HALO = 2.5
"""The width of the halo around a highlighted entry, in pixels."""

_SLIDE_US = ms(3)
"""The simulated time in which the commit line moves to its next place."""


def logs_pieces(
    table: LogsTable,
    grid: LogGrid,
    selected: int = 0,
    *,
    entry: int = 0,
    framed: int = 0,
    pointed: int = 0,
    highlighted: Collection[Picked] = (),
) -> list[Piece]:
    """Return the visible pieces in the order in which they are painted.

    ``selected`` is the selected server, and ``entry`` is the index of the selected entry in its log.
    There is a frame around the column ``framed``. The mouse points at the server ``pointed``.
    The entries in ``highlighted`` have a halo.
    """
    scene, pieces = LogsScene(table, grid), list[Piece]()
    rows, (first, last) = grid.rows(len(table.rows)), scene.columns
    for at in rows:
        server, band = table.rows[at].server, _band(grid, at)
        if server in (selected, pointed):
            pieces.append(Piece(AreaLook("accent_soft" if server == pointed else "raised"), band))
        if server == selected and not entry:
            pieces.append(Piece(AreaLook("text", 1.2), band))
        pieces += scene.halos(at, highlighted)
        pieces += (*scene.names(at), *scene.folds(at), *scene.tiles(at))
    pieces += scene.commit_line()
    for at in rows:
        pieces += scene.marks(at)
        if table.rows[at].server == selected and first <= entry <= last:
            box = grid.cell(entry, grid.y(at)).grown(SELECTION_GAP, SELECTION_GAP)
            pieces.append(Piece(SignLook("selection"), box))
    if first <= framed <= last:
        box = Box(grid.x(framed), 2, grid.column, scene.bottom - 2)
        pieces.append(Piece(AreaLook("accent", 1.6 * grid.unit), box))
    return [*pieces, *scene.header(), *scene.counts(), *scene.sentence()]


def _band(grid: LogGrid, at: int) -> Box:
    return Box(2, grid.y(at) - 2, grid.width - 4, grid.pitch)


def empty_note(table: LogsTable, grid: LogGrid, moment: Moment) -> list[Piece]:
    """If all logs are known to be empty, return the text that says so."""
    if table.last_index or not table.has_all_logs:
        return []
    room = Box(grid.left + 12, grid.top + 8, grid.width - grid.left - 24, 5 * grid.line)
    return [Piece(TextLook(no_entries_words(moment), 13 * grid.unit, wraps=True), room)]


def tile_of(row: LogRow, cell: Cell, *, struck: bool = False) -> TileLook:
    """Return the look of an entry. If the entry was just deleted, it is struck out."""
    if cell.entry is None:
        assert cell.gone is not None  # ``cells`` returns no empty cells
        return TileLook(_plain(cell.gone), struck=True, crashed=True, has_term=row.shows_terms)
    pale, crashed = cell.committed and not cell.known_committed, row.status is Status.CRASHED
    committed = cell.committed or cell.known_committed
    return TileLook(
        _plain(cell.entry), committed, pale, struck, cell.durable, crashed, row.shows_terms
    )


def _plain(entry: Entry) -> Entry:
    """Return an entry without the fields that its tile does not show."""
    return Entry(0, entry.term, entry.command and Command(entry.command.text), entry.configuration)


@value(eq=False)
class LogsScene:
    """Yields the pieces of each part of the logs. ``at`` is the number of a row, from 0."""

    table: LogsTable
    grid: LogGrid

    @property
    def columns(self) -> tuple[int, int]:
        """The first and the last index with tiles. If more entries follow, the last column is a fold."""
        first, last = self.grid.columns
        return first, last - (self.table.last_index > last > first)

    @property
    def bottom(self) -> float:
        """The y coordinate of the lower edge of the last visible row."""
        return self.grid.y(self.grid.rows(len(self.table.rows)).stop)

    def header(self) -> Iterator[Piece]:
        """Yield the index of each column, and the indexes that are folded."""
        grid, (first, last) = self.grid, self.columns
        size, high = 13 * grid.unit, grid.top - 3
        for index in range(first, last + 1):
            text = str(index)
            if text_width(text, 9) > grid.column + 4:
                text = f"…{text[-3:]}"
            yield Piece(TextLook(text, size), Box(grid.x(index), 0, grid.column, high))
        before = "entry" if first == 1 else "1 …" if first == 2 else f"1–{first - 1} …"
        yield Piece(TextLook(before, 12 * grid.unit, align=1), Box(2, 0, grid.left - 5, high))
        if last < grid.columns[1]:
            after = TextLook(f"… {self.table.last_index}", 12 * grid.unit)
            yield Piece(after, Box(grid.x(last + 1), 0, grid.column, high))

    def names(self, at: int) -> Iterator[Piece]:
        """Yield the name and the role of a server."""
        grid, row, unit = self.grid, self.table.rows[at], self.grid.unit
        name, y, left = row.naming.name(row.server), grid.y(at), 7 * unit
        wide = grid.left - left - (grid.fold if grid.folded else 0) - 2
        ink: Ink = "muted" if row.status is Status.CRASHED else "text"
        role_ink: Ink = "text" if row.leads else "muted"
        high = min(grid.pitch - 3, 34 * unit)
        if grid.pitch >= ONE_LINE_BELOW:
            top, size = y + max(-1, (grid.entry_height - high) / 2), min(17 * unit, 0.52 * high)
            above = Box(left, top, wide, 0.55 * high)
            below = Box(left, top + above.h, wide, 0.45 * high)
        else:
            size, used = 12.0, min(text_width(name, 12, bold=True), wide)
            above = Box(left, y, used, grid.entry_height)
            below = Box(left + used, y, wide - used, grid.entry_height)
        yield Piece(TextLook(name, size, ink, -1, bold=True), above)
        if row.role and below.w > 36:
            small = min(12 * unit, 0.8 * size)
            yield Piece(TextLook(row.role, small, role_ink, -1, bold=row.leads), below)
        after = text_width(name, size, bold=True) + 1
        if row.leads and after + size <= above.w:
            crown = Box(left + after, above.y + (above.h - 0.7 * size) / 2, size, 0.7 * size)
            yield Piece(SignLook("crown", row.term), crown)

    def folds(self, at: int) -> Iterator[Piece]:
        """Yield what stands for the entries that are folded, in a snapshot, or unknown."""
        grid, row, (first, last) = self.grid, self.table.rows[at], self.columns
        log, size, cell = row.log, 12 * grid.unit, grid.cell(first, grid.y(at))
        whole = cell._replace(w=(last - first) * grid.column + cell.w)
        if "log" in row.unknown:
            yield Piece(SnapshotLook("log unknown", size), whole)
            return
        stubs = []
        if grid.folded and log.last_index:
            stubs.append(cell._replace(x=grid.left - grid.fold, w=grid.fold - 2))
        if log.last_index > last:
            stubs.append(grid.cell(last + 1, grid.y(at)))
        for stub in stubs:
            yield Piece(AreaLook("muted", 0.8), stub.grown(-0.5, -0.5))
            yield Piece(TextLook("…", size, bold=True), stub)
        if log.snapshot_index >= first:
            area = cell._replace(w=(min(log.snapshot_index, last) - first) * grid.column + cell.w)
            word = "unknown" if "entries" in row.unknown else "snapshot"
            text = f"{word} up to entry {log.snapshot_index}"
            yield Piece(SnapshotLook(text if text_width(text, size) < area.w else word, size), area)
        if 0 < log.last_index < first - 1 and not self.arriving(row) and row.gone is None:
            yield Piece(TextLook(f" ends at entry {log.last_index}", size, align=-1), whole)

    def halos(self, at: int, highlighted: Collection[Picked]) -> Iterator[Piece]:
        """Yield a halo for each highlighted entry of a server."""
        row, (first, last) = self.table.rows[at], self.columns
        for one in highlighted:
            if not isinstance(one, PickedEntry) or one.server != row.server:
                continue
            if first <= one.index <= last and row.log.term_at(one.index) == one.term:
                box = self.grid.cell(one.index, self.grid.y(at)).grown(_HALO, _HALO)
                yield Piece(AreaLook("accent", _HALO), box)

    def tiles(self, at: int) -> Iterator[Piece]:
        """Yield the entries of a server."""
        row, y = self.table.rows[at], self.grid.y(at)
        doomed = self._first_doomed(row)
        for cell in cells(row, *self.columns):
            look = tile_of(row, cell, struck=cell.index >= doomed)
            yield Piece(look, self.grid.cell(cell.index, y))

    def marks(self, at: int) -> Iterator[Piece]:
        """Yield what happens in a row: entries on their way, checks, and the leader's indexes."""
        yield from self.still_marks(at)
        yield from self.landing(at)

    def landing(self, at: int) -> Iterator[Piece]:
        """Yield the tiles that land in a row."""
        grid, row = self.grid, self.table.rows[at]
        for index, (entry, lands_us, arrives_us) in self.arriving(row).items():
            if lands_us < NEVER:
                motion = Motion(lands_us, arrives_us, 0.25 * grid.column, 0.0, appears=True)
                look = TileLook(_plain(entry), has_term=row.shows_terms)
                yield Piece(look, grid.cell(index, grid.y(at)), motion)

    def still_marks(self, at: int) -> Iterator[Piece]:
        """Yield the marks of a row that do not move."""
        grid, row, y = self.grid, self.table.rows[at], self.grid.y(at)
        first, last = self.columns
        doomed = self._first_doomed(row)
        tags = {c.index: tag_of(row, c, doomed) for c in cells(row, first, last)}
        yield from self._slots(at, tags)
        for check in self.table.replication.checks:
            if not first <= check.index <= last:
                continue
            ink: Ink = "accent" if check.matches else "text"
            if row.server == check.follower:
                tags[check.index] = check.label, ink
            elif row.server == check.leader and row.log.term_at(check.index) == check.term:
                tags[check.index] = COMPARED, ink
            else:
                continue
            yield Piece(AreaLook(ink, 2 * grid.unit), grid.cell(check.index, y).grown(0.5, 0.5))
        high = min(14 * grid.unit, max(12, grid.marks), 18)
        top = min(grid.entry_height - 1, grid.pitch - high - 2)
        if self.table.shows_indexes and row.server != self.table.leader:
            line = min(13 * grid.unit, max(9, grid.marks / 2))
            # Without a frame, the indexes could seem to belong to the next row.
            yield Piece(AreaLook("muted", 0.4), _band(grid, at))
            yield from index_pieces(grid, self.columns, row, y + grid.pitch - line - 3, line)
            top = min(top, grid.pitch - line - high - 2)
            if top < grid.entry_height - 6:
                # Tags would cover the commands, so keep only those that tell what happens now.
                tags = {index: tag for index, tag in tags.items() if tag and tag[1] != "muted"}
        yield from tag_pieces(grid, tags, y + top, high)

    def _first_doomed(self, row: LogRow) -> int:
        """Return the first index of the entries that a request in flight will delete, or ``NEVER``."""
        arrivals = self.table.replication.arrivals
        return min(
            (one.conflict for one in arrivals if one.follower == row.server and one.conflict),
            default=NEVER,
        )

    def arriving(self, row: LogRow) -> dict[int, tuple[Entry, int, int]]:
        """Return the visible entries that are on their way, with the times of landing."""
        found: dict[int, tuple[Entry, int, int]] = {}
        first, last = self.columns
        mine = [one for one in self.table.replication.arrivals if one.follower == row.server]
        for one in sorted(mine, key=attrgetter("lands_us"), reverse=True):
            start = one.entries[0].index
            for entry in one.entries[max(0, first - start) : max(0, last - start + 1)]:
                is_stored = row.log.term_at(entry.index) == entry.term
                if entry.index > row.log.snapshot_index and not is_stored:
                    found[entry.index] = entry, one.lands_us, one.arrives_us
        return found

    def _slots(self, at: int, tags: dict[int, Tag | None]) -> Iterator[Piece]:
        """Yield a slot for each entry that is on its way."""
        grid, row = self.grid, self.table.rows[at]
        for index in self.arriving(row):
            if index not in tags:
                box = grid.cell(index, grid.y(at)).grown(-0.5, -0.5)
                yield Piece(AreaLook("muted", 1.2, dotted=True), box)
                # The words stand below the slot, so that they stay while the tile lands.
                tags[index] = ON_ITS_WAY, "text"

    def commit_line(self) -> Iterator[Piece]:
        """Yield the line after the last committed entry, and its label."""
        grid, table, (first, last) = self.grid, self.table, self.columns
        index, unit, moved = table.last_committed, grid.unit, table.replication
        if not index:
            # Both values are empty if commits are unknown, or if an open question hides them.
            is_known = len(moved.tallies) == 1 or (moved.lacks_leader and table.last_index)
            if is_known and grid.footer >= 2 * grid.line:
                words = NOTHING_COMMITTED if moved.tallies else (" ".join(NOTHING_COMMITTED),)
                for at, word in enumerate(words):
                    box = Box(
                        2, self.bottom + at * grid.line, text_width(word, 12 * unit), grid.line
                    )
                    yield Piece(TextLook(word, 12 * unit, "good", -1), box)
            return
        x, motion = grid.x(min(max(index + 1, first), last + 1)), None
        text = f"{COMMITTED} up to {index}"
        if first - 1 <= index <= last:
            text, start = COMMITTED, grid.x(max(moved.committed_before + 1, first))
            if moved.commit_us < NEVER and start < x:
                motion = Motion(moved.commit_us, moved.commit_us + _SLIDE_US, start - x, 0.0)
            line = Box(
                x - 1.25 * unit, grid.top - 4, 2.5 * unit, self.bottom + grid.line - grid.top + 4
            )
            if motion and not any(table.diverged[:1]):
                # Only the top of the line slides, so that a paused frame shows the line's true place.
                yield Piece(AreaLook("good"), line._replace(h=4.0).grown(2 * unit, 0), motion)
            yield from (Piece(AreaLook("good"), part) for part in self._line_parts(line))
        wide = min(text_width(text, 13 * unit, bold=True), x - 7)
        if index < first - 1:
            text = f"up to {index}"
            yield Piece(
                TextLook(text, 12 * unit, "good", 1),
                Box(2, self.bottom + grid.line, x - 7, grid.line),
            )
            text = COMMITTED
        look = TextLook(text, 13 * unit, "good", 1, bold=True)
        yield Piece(look, Box(x - 5 - wide, self.bottom, wide, grid.line))

    def _line_parts(self, line: Box) -> Iterator[Box]:
        """Yield the parts of the commit line. It skips rows in which it would commit a wrong entry."""
        grid, diverged, top = self.grid, self.table.diverged, line.y
        for at in grid.rows(len(diverged)):
            if diverged[at]:
                if at and grid.y(at) - 4 > top:
                    yield line._replace(y=top, h=grid.y(at) - 4 - top)
                top = grid.y(at + 1) - 4
        yield line._replace(y=top, h=line.y + line.h - top)

    def counts(self) -> Iterator[Piece]:
        """Yield below each uncommitted entry of a leader how many copies it knows of and needs."""
        grid, table, (first, last) = self.grid, self.table, self.columns
        tallies, size = table.replication.tallies[:2], 12 * grid.unit
        is_low = grid.footer < 2 * grid.line
        for place, tally in enumerate(tallies[:1] if is_low else tallies):
            y = self.bottom + (0 if is_low else 1 + place) * grid.line
            # Left of the commit line, the count of an old leader would seem to be about committed entries.
            start = max(first, tally.first, table.last_committed + 1)
            indexes = range(start, min(last, tally.log.last_index) + 1)
            if len(tallies) > 1 and indexes and not is_low and table.last_committed >= first - 1:
                name = f"{table.rows[0].naming.name(tally.leader)}:"
                yield Piece(
                    TextLook(name, size, "text", 1), Box(2, y, grid.x(start) - 2, grid.line)
                )
            for is_old, run in groupby(indexes, tally.is_old):
                same = [*run]
                for index in same[:1] if is_old else same:
                    box = Box(
                        grid.x(index), y, grid.column * (len(same) if is_old else 1), grid.line
                    )
                    labels = tally.labels(index)
                    if len(labels) > 1 and (is_low or len(tallies) > 1):
                        labels = (" ".join(label.split()[1] for label in labels),)
                    if is_old and len(same) > 1:
                        yield Piece(
                            TextLook(labels[0], size, "text", framed=True), box.grown(-3, 0)
                        )
                        continue
                    if box.w < 47:
                        labels = tuple(
                            one.removesuffix(" term").replace(" of ", "/") for one in labels
                        )
                    for line, label in enumerate(labels):
                        yield Piece(
                            TextLook(label, size, "text"),
                            box.moved(0, line * grid.line).grown(-2, 0),
                        )
                    has_room = not (is_low or place) and index > table.last_committed
                    if has_room and not is_old and len(tally.groups) == 1:
                        dots = CopiesLook(*tally.copies(index)[0], tally.term)
                        yield Piece(dots, box.moved(0, -grid.line).grown(-3, 0))

    def sentence(self) -> Iterator[Piece]:
        """Yield the text that says why the next entry is not committed yet."""
        grid, tallies = self.grid, self.table.replication.tallies
        lines = 3 if len(tallies) > 1 or any(len(one.groups) > 1 for one in tallies) else 2
        y = self.bottom + (lines if tallies else 1) * grid.line + 2
        if grid.footer > 2 * grid.line and (words := commit_words(self.table)):
            high = min(grid.height - y - 1, 4 * grid.line)
            # If the logs scroll, the room below the names is for buttons.
            left = grid.left if grid.farthest(self.table.last_index) else 7 * grid.unit
            box = Box(left, y, grid.width - left - 4, high)
            yield Piece(TextLook("\n".join(words[:2]), 13 * grid.unit, "text", wraps=True), box)
