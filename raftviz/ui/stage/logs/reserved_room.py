"""The room that the cards need at any stop of a slide, so that all its stops share one grid."""

from collections.abc import Sequence

import attrs
from msgspec.structs import replace

from raftviz.ui.base.theme.geometry import text_width
from raftviz.ui.stage.logs.grid import CardNeeds, LogGrid, LogsRoom
from raftviz.ui.stage.logs.head_glyphs import LONGEST_NAME
from raftviz.ui.stage.logs.key import key_symbols
from raftviz.ui.stage.logs.layout import FEW_SERVERS, content_width, grid_for, least_machine_width
from raftviz.ui.stage.logs.pieces import BAND_HEAD
from raftviz.ui.stage.logs.seat_map import promises_width
from raftviz.ui.stage.model.cards.heads import RowHead
from raftviz.ui.stage.model.cards.table import LogRow, LogsTable, extent_of

_MEASURED_PX = 20
"""The size in which texts are measured."""

_SLIDE_SYMBOL = 2.4
"""The width of a server's symbol beside the low tiles of a slide, as a multiple of the text size."""

_LONG_LOGS = 22
"""Beside wider logs, a head has room only for “t2” instead of “term 2”. In multiples of the text size."""

_LONGEST_LINE, _WIDEST_HEAD = 22, 16
"""The most room that a line below a log and a head can ask for, as multiples of the text size."""


@attrs.frozen(eq=False)
class ReservedCards:
    """What the cards of all stops have in common. ``whole`` has each row and column that any stop has."""

    whole: LogsTable
    needs: CardNeeds

    def covers(self, table: LogsTable) -> bool:
        """Return whether a table has room. A run that goes beyond the stops can need more."""
        return (
            len(table.rows) <= len(self.whole.rows)
            and table.has_disks <= self.whole.has_disks
            and table.used_index <= self.whole.last_index
            and _heading_lines(table) <= self.needs.headings
            and not 0 < self.needs.machine < least_machine_width(table)
        )

    def grid(
        self,
        table: LogsTable,
        room: LogsRoom,
        scroll: tuple[int | None, int] = (None, 0),
        asked: tuple[int, ...] = (),
    ) -> LogGrid:
        """Return the grid of the slide for one of its tables."""
        if not self.covers(table):
            larger = reserve_for_cards((self.whole, table), self.needs)
            return larger.grid(table, room, scroll, asked)
        whole = self.whole
        room = room._replace(needs=self.needs.arranged(room.width, room.height, len(whole.rows)))
        grid = grid_for(whole, room, 0, scroll)
        folds = [column for column in grid.shape.columns if column.is_fold]
        if folds and folds[-1].last > whole.extent.compacted:
            # Not all entries fit, so each stop unfolds those that it is about.
            own = attrs.evolve(
                whole,
                extent=table.extent,
                committed=table.committed,
                focus=table.focus,
                harm=table.harm,
            )
            grid = grid_for(own, room, 0, scroll, asked)
        visible = grid.places.visible
        visible = range(visible.start, min(visible.stop, len(table.rows)))
        return replace(grid, places=replace(grid.places, visible=visible))


def reserve_for_cards(tables: Sequence[LogsTable], least: CardNeeds | None = None) -> ReservedCards:
    """Return the room for the tables of all stops. It is at least as large as ``least``."""
    whole, rows = _whole(tables), [row for table in tables for row in table.rows]
    is_short = content_width(whole, has_machine=False) > _LONG_LOGS
    head = min(max(_head_width(row.head, is_short=is_short) for row in rows), _WIDEST_HEAD)
    has_band = _needs_band(tables)
    if has_band:
        head = max(head, BAND_HEAD)
    lines = [" · ".join(row.note.lines) for row in rows if row.note]
    lines += [" · ".join(row.facts + row.machine_facts) for row in rows]
    lines += [row.sessions.rows[0].words for row in rows if row.sessions]
    has_tables = any(row.sessions for row in rows)
    line = min(max(map(_width, lines)), _LONGEST_LINE)
    # Beside the tiles, a note has two lines, but no word can be broken.
    beside = max([line / 2 + 2, *[_width(word) + 1 for word in " ".join(lines).split()]])
    line = max(line, *[promises_width(table.promises, _MEASURED_PX) for table in tables])
    is_useful = len(whole.rows) <= FEW_SERVERS or any(table.is_machine_topic for table in tables)
    machine = max(map(least_machine_width, tables)) if whole.is_machine_topic else 0
    needs = CardNeeds(
        head,
        max(head + content_width(whole, has_machine=False) + machine, line) + 1,
        max(head + content_width(whole, has_machine=whole.is_machine_topic or is_useful), line) + 1,
        max(2 if has_tables and len(whole.rows) <= FEW_SERVERS else 0, *map(_lines_below, rows)),
        max(2 if has_band else 1, *map(_heading_lines, tables)),
        has_key=any(any(key_symbols(table, of_cards=True)) for table in tables),
        note=0
        if has_tables or any(row.read or row.pointers or row.incoming for row in rows)
        else beside,
        machine=machine,
    )
    if whole.names_indexes and not has_tables:  # A second line would make all texts too small.
        needs = needs._replace(lines=1, note=0)
    if least:
        needs = CardNeeds._make(map(max, needs, least))
    return ReservedCards(whole, needs)


def _needs_band(tables: Sequence[LogsTable]) -> bool:
    """Return whether to leave room for the band. This room must not answer a question."""
    if any(table.hides_commits for table in tables):
        return any(table.has_commits for table in tables)
    return any(table.committed.last_index for table in tables)


def _whole(tables: Sequence[LogsTable]) -> LogsTable:
    logs = [row.body.log for table in tables for row in table.rows]
    logs += [log for table in tables for log in table.extent.logs]
    last = max(table.used_index for table in tables)
    with_disks_last = sorted(tables, key=lambda table: table.has_disks)
    rows = {row.server: row for table in with_disks_last for row in table.rows}
    title = max(table.machine_title for table in tables)
    return LogsTable(
        tuple(rows.get(at) or tables[0].rows[0] for at in range(1, max(rows) + 1)),
        replace(extent_of(logs), logs=tuple(logs), last_index=last),
        has_serials=any(table.has_serials for table in tables),
        machine_title=title,
        is_machine_topic=any(
            (table.is_machine_topic and not table.harm.tiles) or table.has_sessions
            for table in tables
        ),
        has_sessions=any(table.has_sessions for table in tables),
        has_facts=any(table.has_facts for table in tables),
        names_indexes=any(table.names_indexes for table in tables),
    )


def _width(text: str) -> float:
    return text_width(text, _MEASURED_PX) / _MEASURED_PX


def _head_width(head: RowHead, *, is_short: bool) -> float:
    # Between two stops, a server can be a candidate.
    role = max(_width(head.role), _width("candidate")) if head.role else 0
    name = 1.1 * _width(f"{head.name} ") if head.name[LONGEST_NAME:] else 0
    first = name + (role + (_width(f"{head.label} ") if head.label else 0)) * (
        1 if is_short else 1.1
    )
    first += _width(f" {head.site}") if head.site else 0
    # The third wording is a last resort, for which no room is planned.
    stored = head.stored_wordings[:2][-1] if is_short else head.stored
    symbol = _SLIDE_SYMBOL if head.form else 0
    return symbol + max(first, _width(stored)) + 0.8


def _lines_below(row: LogRow) -> int:
    """Return the lines that a row needs. Indexes also have signs, so a note can replace their line."""
    return max(
        (1 if row.note else 0)
        + (1 if row.sessions or row.facts or row.machine_facts or row.incoming else 0),
        int(bool(row.pointers)),
        max(1, len(row.read.conditions)) if row.read else 0,
    )


def _heading_lines(table: LogsTable) -> int:
    """Return the number of lines above the cards. The band takes two, and includes the indexes."""
    if table.promises.tickets or table.promises.results:
        return 3
    return 2 if table.committed.last_index else 1
