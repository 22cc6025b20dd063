"""Paints the logs panel: a row for each server, and a column for each log index.

Log entries that look the same are painted once and then copied.
"""

from collections.abc import Hashable

from PySide6.QtCore import QLineF, QPointF, QRectF, Qt
from PySide6.QtGui import QBrush, QColor, QFontMetricsF, QPainter

from raftviz.raft.addresses import Naming
from raftviz.raft.immutable import value
from raftviz.raft.log import Entry
from raftviz.raft.quorum import Configuration
from raftviz.sim.host import Status
from raftviz.system.text_rules import for_display
from raftviz.ui.common.chart_style import (
    LEFT,
    Style,
    clipped,
    colored,
    paint_not_durable,
    paint_selection,
    pen,
    write,
)
from raftviz.ui.common.theme import blend
from raftviz.ui.logs.layout import LogGrid
from raftviz.ui.logs.model import Cell, LogRow, LogsTable, cells
from raftviz.ui.widgets.pixmap_cache import PixmapCache

HINT = (
    "The label and the color of an entry show its term, such as t2 for term 2. Solid border: committed. Dashed border: "
    "not committed.\n"
    "◥ not on disk yet · ≠ conflicts with the leader's log · ▲ next_index · ● match_index\n"
    "Press F8 for the legend."
)

_MOST_DOTS = 12
"""The maximum number of dots in a log entry that changes the members of the cluster.

The entry has a dot for each server. If there are more servers, the entry shows a text instead.
"""

_PALE = 0.38
"""The opacity of an entry that is committed, if the server that stores the entry does not know this
yet.
"""

_MARK = 2.9
"""Half the height of the symbols for next_index and match_index."""

_STRIPES = Qt.BrushStyle.BDiagPattern


def paint_logs(
    painter: QPainter,
    table: LogsTable,
    grid: LogGrid,
    style: Style,
    selected: int,
    kept: PixmapCache,
    *,
    entry: int = 0,
    framed: int = 0,
) -> None:
    """Paint the visible part of the logs.

    ``selected`` is the selected server, and ``entry`` is the index of the selected entry in its log.
    There is a frame around the column ``framed``. ``kept`` stores images of log entries, so that they
    are painted faster the next time.
    """
    logs = LogParts(painter, table, grid, style, kept)
    theme, rows = style.theme, [(table.rows[at], grid.y(at)) for at in grid.rows(len(table.rows))]
    painter.setRenderHint(QPainter.RenderHint.Antialiasing, on=True)
    with clipped(painter, QRectF(0, grid.top - 1, grid.width, grid.height)):
        chosen = [y for row, y in rows if row.server == selected]
        for y in chosen:
            band = QRectF(4, y, grid.width - 8, grid.pitch)
            colored(painter, None, theme.raised).drawRoundedRect(band, 4, 4)
        painter.setClipRect(QRectF(grid.left - 2, grid.top - 1, grid.width, grid.height))
        for row, y in rows:
            logs.row(row, y)
        if table.last_committed:
            logs.commit_line(len(table.rows), table.last_committed)
    logs.indexes()
    logs.committed()
    with clipped(painter, QRectF(0, grid.top - 3, grid.left, grid.height)):
        for row, y in rows:
            logs.name(row, y)
        for y in chosen:
            name = QRectF(5, y + 3, grid.left - 17, grid.entry_height - 5)
            paint_selection(painter, name, theme, round_ends=False)
    if framed and grid.x(framed) >= grid.left - 1:
        above = 14 * style.unit
        high = grid.y(len(table.rows)) - grid.top + above
        frame = QRectF(grid.x(framed) - 1, grid.top - above, grid.column + 2, high)
        colored(painter, pen(theme.accent, 1.6 * style.unit)).drawRoundedRect(frame, 4, 4)
    if entry and chosen and grid.x(entry) >= grid.left - grid.column:
        painter.setClipRect(QRectF(grid.left - 3, grid.top - 2, grid.width, grid.height))
        paint_selection(painter, QRectF(*grid.cell(entry, chosen[0])), theme, round_ends=False)
        painter.setClipping(False)


@value(eq=False)
class LogParts:
    """Paints the parts of the logs panel."""

    painter: QPainter
    table: LogsTable
    grid: LogGrid
    style: Style
    kept: PixmapCache

    def indexes(self) -> None:
        """Write the index of each column."""
        painter, grid, style = self.painter, self.grid, self.style

        def paint(painter: QPainter, box: QRectF) -> None:
            write(painter, box, str(index), style.small, style.theme.muted)

        with clipped(painter, QRectF(grid.left - 2, 0, grid.width, grid.top)):
            height = 14 * style.unit
            for index in range(grid.columns[0], grid.columns[1] + 1):
                box = QRectF(grid.x(index), grid.top - height - 1, grid.column, height)
                self.kept.paint(painter, box, index, paint)

    def commit_line(self, rows: int, last: int = 0) -> None:
        """Paint a line through this number of rows, after the entry with the index ``last``."""
        grid, x = self.grid, self.grid.x(last + 1)
        self.painter.setPen(pen(self.style.theme.good, 2.0 * self.style.unit))
        self.painter.drawLine(QLineF(x, grid.top - 1, x, grid.y(rows) - 2))

    def committed(self) -> None:
        """Write the index of the last committed entry."""
        painter, grid, style = self.painter, self.grid, self.style
        if last := self.table.last_committed:
            room = QRectF(6 * style.unit, 0, grid.left - 8 * style.unit, grid.top)
            width = QFontMetricsF(style.small).horizontalAdvance
            texts = (f"committed up to {last}", f"committed {last}", str(last))
            text = next((text for text in texts if width(text) <= room.width()), str(last))
            write(painter, room, text, style.small, style.theme.good, LEFT)

    def name(self, row: LogRow, y: float) -> None:
        """Write the name and the status of a server."""
        painter, style, theme, unit = self.painter, self.style, self.style.theme, self.style.unit
        height, left = self.grid.entry_height, self.grid.left
        name = QFontMetricsF(style.bold).elidedText(
            row.naming.name(row.server), Qt.TextElideMode.ElideMiddle, left - 18 * unit
        )
        color = theme.muted if row.status is Status.CRASHED else theme.text
        write(painter, QRectF(14 * unit, y, left, height), name, style.bold, color, LEFT)
        word = row.status.value if row.status is not Status.UP else "leader" if row.leads else ""
        used = 14 * unit + QFontMetricsF(style.bold).horizontalAdvance(f"{name} ")
        room = QRectF(used + 3 * unit, y, left - used, height)
        write(painter, room, word, style.small, theme.text if row.leads else theme.muted, LEFT)
        if row.leads and row.status is Status.UP:
            colored(painter, pen(theme.term(row.term).line, 1.0), theme.term(row.term).solid)
            painter.drawRoundedRect(QRectF(6 * unit, y + 2, 4 * unit, height - 4), 1.5, 1.5)

    def row(self, row: LogRow, y: float) -> None:
        """Paint a server's log and, if it is a follower, the leader's next_index and match_index."""
        if row.log.snapshot_index or "log" in row.unknown:
            self.snapshot(row, y)
        for cell in cells(row, *self.grid.columns):
            box = QRectF(*self.grid.cell(cell.index, y))
            paint_cell(self.painter, row, cell, box, self.style, self.kept)
        if not self.table.leader or row.server == self.table.leader:
            return
        if row.match_index is not None:
            self.match_index(row.match_index, y)
        if row.next_index is not None:
            self.next_index(row.next_index, y)

    def match_index(self, index: int, y: float) -> None:
        """Paint the circle for a match_index below the row at ``y``."""
        grid, radius = self.grid, _MARK * self.style.unit
        # If match_index is 0, no entry of the follower is known to match. So paint the circle at the left
        # edge of the first column.
        x = grid.x(index) + grid.column / 2 if index else grid.x(1) + radius + 1
        colored(self.painter, None, self.style.theme.text)
        self.painter.drawEllipse(QPointF(x, y + grid.pitch - grid.marks / 2), radius, radius)

    def next_index(self, index: int, y: float) -> None:
        """Paint the triangle for a next_index below the row at ``y``."""
        grid, radius, wide = self.grid, _MARK * self.style.unit, 4.2 * self.style.unit
        at = QPointF(grid.x(index) + grid.column / 2, y + grid.pitch - grid.marks / 2)
        corners = ((0, -radius), (wide, radius), (-wide, radius))
        colored(self.painter, None, self.style.theme.accent)
        self.painter.drawPolygon([at + QPointF(*corner) for corner in corners])

    def snapshot(self, row: LogRow, y: float) -> None:
        """Paint the area of the entries that a snapshot has replaced, or that are unknown."""
        grid, text = self.grid, self.snapshot_text(row)
        # Qt cannot paint a rectangle that begins billions of pixels outside of the panel.
        left = max(grid.x(1), grid.left - grid.column) + 1.5
        right = grid.x(row.log.snapshot_index + 1) - 1.5
        if "log" in row.unknown:
            # The text “log unknown” needs the width of three columns.
            left, right = grid.left + 1.5, grid.left + 3 * grid.column - 1.5
        if right < grid.left:
            return
        box = QRectF(left, y + 1, right - left, grid.entry_height - 1)
        self.snapshot_area(box)
        seen = box.intersected(QRectF(grid.left, y, grid.width - grid.left, grid.pitch))
        if QFontMetricsF(self.style.small).horizontalAdvance(text) + 10 <= seen.width():
            self.snapshot_label(text, seen)

    @staticmethod
    def snapshot_text(row: LogRow) -> str:
        """Return the label of a snapshot or of unknown entries."""
        word = "unknown" if "entries" in row.unknown else "snapshot"
        return (
            "log unknown"
            if "log" in row.unknown
            else f"{word} up to entry {row.log.snapshot_index}"
        )

    def snapshot_area(self, box: QRectF) -> None:
        """Paint a hatched area."""
        theme = self.style.theme
        for fill in (QBrush(QColor(theme.raised)), QBrush(QColor(theme.link), _STRIPES)):
            colored(self.painter, pen(theme.muted, 1.2), fill).drawRoundedRect(box, 4, 4)

    def snapshot_label(self, text: str, box: QRectF) -> None:
        """Write a text in the middle of a hatched area."""
        style = self.style
        label = QRectF(
            0, 0, QFontMetricsF(style.small).horizontalAdvance(text) + 10, box.height() - 4
        )
        label.moveCenter(box.center())
        self.painter.fillRect(label, QColor(style.theme.raised))
        write(self.painter, label, text, style.small, style.theme.text)


def cell_key(row: LogRow, cell: Cell) -> Hashable:
    """Return a value that is equal for all log entries that look the same."""
    entry, gone = cell.entry, cell.gone
    states = cell.committed, cell.known_committed, cell.applied, cell.durable, cell.conflicts
    return (
        entry and (entry.text_in(row.naming), entry.term),
        gone and gone.text_in(row.naming),
        row.status is Status.CRASHED,
        *states,
    )


def paint_cell(
    painter: QPainter, row: LogRow, cell: Cell, box: QRectF, style: Style, kept: PixmapCache
) -> None:
    """Paint a log entry. If the entry has just replaced another entry, paint both entries side by side."""
    down, key = row.status is Status.CRASHED, cell_key(row, cell)
    kept.paint(
        painter, box, key, lambda p, room: _Cell(p, cell, style, row.naming).paint(room, down=down)
    )


@value(eq=False)
class _Cell:
    """Paints one log entry."""

    painter: QPainter
    cell: Cell
    style: Style
    naming: Naming

    def paint(self, box: QRectF, *, down: bool) -> None:
        """Paint the entry. If the server has crashed, ``down`` is True."""
        painter, cell, theme, unit = self.painter, self.cell, self.style.theme, self.style.unit
        if cell.entry is None:
            self.gone(box)
            return
        colors, knows = theme.term(cell.entry.term), cell.known_committed
        ink = colors.on_solid if knows else colors.on_fill
        part = 1.0 if knows else _PALE if cell.committed else 0.55
        fill = colors.solid if cell.committed or knows else colors.fill
        line = blend(theme.surface, colors.line, 0.6) if down else colors.line
        outline = pen(line, 1.4 * unit, *(() if cell.committed else (2.5, 2.0)))
        colored(painter, outline, blend(theme.surface, fill, part))
        painter.drawRoundedRect(box, 4 * unit, 4 * unit)
        room = box
        if cell.gone is not None:
            half = box.width() / 2
            self.gone(QRectF(box.left(), box.top(), half - 1, box.height()))
            room = box.adjusted(half - 6 * unit, 0, 0, 0)
        self.text(cell.entry, room, ink, narrow=cell.gone is not None)
        if not cell.durable:
            paint_not_durable(painter, box.topRight(), 7 * unit, theme)
        if cell.conflicts:
            self.conflict(box.bottomRight() - QPointF(6.5, 6) * unit)
        if knows and not cell.applied:
            at = box.bottomRight() - QPointF(5, 5) * unit
            colored(painter, pen(ink, 1.2)).drawEllipse(at, 2.2, 2.2)

    def text(self, entry: Entry, box: QRectF, ink: str, *, narrow: bool) -> None:
        """Write the term and the command. For new members, paint dots instead of a command."""
        painter, style, left = self.painter, self.style, 4 * self.style.unit
        if not narrow:
            term = f"t{entry.term}"
            write(painter, box.adjusted(left, 0, 0, 0), term, style.tiny, ink, LEFT)
            left += QFontMetricsF(style.tiny).horizontalAdvance(term)
        room = box.adjusted(left + 1, 0, -3 * style.unit, 0)
        members = entry.configuration
        if members is not None and members.members[-1] <= _MOST_DOTS:
            self.members(members, room, ink)
        else:
            self.elided(entry.text_in(self.naming), room, room.width(), ink)

    def elided(self, text: str, box: QRectF, width: float, ink: str) -> None:
        """Write a command. If it is wider than ``width``, shorten it."""
        code, right = self.style.code, Qt.TextElideMode.ElideRight
        text = QFontMetricsF(code).elidedText(for_display(text), right, width)
        write(self.painter, box, text, code, ink)

    def members(self, members: Configuration, room: QRectF, ink: str) -> None:
        """Paint the members of a new configuration: one dot for each server.

        The dot of a voter is filled, and the dot of a learner is a ring. Servers that are not members have tiny
        dots. During joint consensus, the old voters are above the new voters.
        """
        rows = [members.outgoing, members.voters] if members.outgoing else [members.voters]
        count = members.members[-1]
        pitch = min(room.width() / count, 7 * self.style.unit)
        size = min(0.38 * pitch, 0.36 * room.height() / len(rows))
        left = room.center().x() - pitch * (count - 1) / 2
        for at, voters in enumerate(rows):
            y = room.top() + room.height() * (at + 0.5) / len(rows)
            for server in range(1, count + 1):
                is_learner = server in members.learners
                colors = (pen(ink, 1.1), None) if is_learner else (None, ink)
                radius = size if server in voters or is_learner else 0.3 * size
                place = QPointF(left + pitch * (server - 1), y)
                colored(self.painter, *colors).drawEllipse(place, radius, radius)

    def conflict(self, at: QPointF) -> None:
        """Paint the ≠ symbol for an entry that conflicts with the leader's log."""
        painter, unit, theme = self.painter, self.style.unit, self.style.theme
        colored(painter, pen(theme.text, 1.0), theme.surface).drawEllipse(at, 5 * unit, 5 * unit)
        painter.setPen(pen(theme.text, 1.3 * unit))
        for x, y, dx, dy in ((-2.6, -1.3, 2.6, -1.3), (-2.6, 1.3, 2.6, 1.3), (-1.7, 3, 1.7, -3)):
            painter.drawLine(at + QPointF(x, y) * unit, at + QPointF(dx, dy) * unit)

    def gone(self, box: QRectF) -> None:
        """Paint an entry that was just deleted. Its text is crossed out."""
        painter, theme, unit, gone = self.painter, self.style.theme, self.style.unit, self.cell.gone
        if gone is None:
            return
        colored(painter, pen(theme.muted, 1.2, 1.5, 2.0), theme.surface)
        painter.drawRoundedRect(box, 4 * unit, 4 * unit)
        self.elided(gone.text_in(self.naming), box, box.width() - 2, theme.muted)
        painter.setPen(pen(theme.text, 1.6 * unit))
        y = box.center().y()
        painter.drawLine(QLineF(box.left() + 3, y, box.right() - 3, y))
