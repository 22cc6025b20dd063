"""The widget that shows all servers' logs in a grid."""

from functools import partial

import attrs
from PySide6.QtCore import QPointF, QRect, QRectF, Qt, Signal
from PySide6.QtGui import QAccessible, QKeyEvent, QMouseEvent, QPainter, QResizeEvent, QWheelEvent

from raftviz.reference.panel_titles import panel_title
from raftviz.session.selection import PickedEntry, PickedServer
from raftviz.sim.history import Moment, hosts_at
from raftviz.ui.common.accessibility import Thing
from raftviz.ui.common.chart_style import Style, write
from raftviz.ui.common.geometry import Box
from raftviz.ui.common.painted_area import PaintedArea, set_scroll_range
from raftviz.ui.common.qt_guard import guarded
from raftviz.ui.logs import layout
from raftviz.ui.logs.goto_entry import GoToEntry
from raftviz.ui.logs.model import LogsTable, no_entries_words, table_of
from raftviz.ui.logs.painter import HINT, paint_logs
from raftviz.ui.widgets.buttons import tool_button
from raftviz.ui.widgets.pixmap_cache import PixmapCache


class LogsView(PaintedArea):
    """The logs of all servers at one point of the simulation.

    Entries with the same index are in the same column.
    """

    SIZE = (720, 180)  # five rows

    picked = Signal(object)
    """Emitted when the user selects an entry or a server, with a mouse click or the arrow keys."""
    scrolled = Signal(int)
    """Emitted when the user scrolls horizontally. The argument is the scroll position in pixels."""

    def __init__(self) -> None:
        super().__init__()
        self._style = Style.of(self._theme, self.font())
        self._kept = PixmapCache()
        self.table: LogsTable | None = None
        self._moment: Moment | None = None
        self._selected = 0
        self._entry = 0
        self._follows = True
        self._moves_itself = False
        self._reach = 0
        self._shown: tuple[int, ...] = ()
        self.setAccessibleName(panel_title("logs"))
        self.setToolTip(HINT)
        self.horizontalScrollBar().valueChanged.connect(self._scrolled)
        tip = "Keep the newest entries visible   End"
        self._button = tool_button("Newest →", tip=tip, name="Follow the newest entry")
        self._button.setParent(self.viewport())
        self._button.setCursor(Qt.CursorShape.PointingHandCursor)
        self._button.clicked.connect(self.follow_head)
        self._button.hide()
        self._marked = 0
        self.going = GoToEntry(self.viewport())
        self.going.wanted.connect(self.go_to)
        self.going.resized.connect(self._place_button)
        self.going.left.connect(self.setFocus)
        self._apply_theme()

    # Update the displayed data

    def show_moment(self, moment: Moment) -> None:
        """Show the logs at this point of the simulation."""
        if self._moment is None or moment.history is not self._moment.history:
            self._follows, self._marked = True, 0
        self._moment = moment
        table = table_of(
            hosts_at(moment), moment.last, moment.committed, self._selected, moment.naming
        )
        if table == self.table:  # No log has changed, for example after a heartbeat.
            return
        self.table = table
        self._fit()
        self._describe(self.table)
        self.viewport().update()

    def _restyle(self) -> None:
        self._style = Style.of(self._theme, self.font())
        self._apply_theme()
        self._fit()

    def set_selected(self, server: int, entry: int = 0) -> None:
        """Highlight the row of a server, and an entry in this row.

        ``server`` or ``entry`` is 0 if nothing must be highlighted. If the server is a leader, the
        panel shows its next_index and match_index for each follower.
        """
        self._selected, self._entry = server, entry
        if self._moment is not None:
            self.show_moment(self._moment)
        if entry:
            self._bring_into_view(entry)
        if server:
            self.show_servers((server,))
        self.viewport().update()

    def show_servers(self, servers: tuple[int, ...]) -> None:
        """Scroll until the rows of these servers are visible. If not all rows fit, show the first one."""
        self._shown = servers
        grid, down = self.grid, self.verticalScrollBar()
        rows = self.table.rows if self.table is not None else ()
        for at in reversed([at for at, row in enumerate(rows) if row.server in servers]):
            whole_rows = max(1, int((grid.height - grid.top) / grid.pitch))
            first = max(0, at + 1 - whole_rows)
            down.setValue(round(min(max(down.value(), first * grid.pitch), at * grid.pitch)))

    def _bring_into_view(self, index: int) -> None:
        grid, across = self.grid, self.horizontalScrollBar()
        left, right = grid.x(index), grid.x(index + 1)
        if left < grid.left:
            across.setValue(max(0, across.value() - round(grid.left - left)))
        elif right > grid.width:
            across.setValue(across.value() + round(right - grid.width))

    def follow_head(self) -> None:
        """Scroll to the newest entries. Continue to do this when new entries appear."""
        self._follows, self._marked = True, 0
        self._fit()
        self.viewport().update()

    def ask_entry(self) -> None:
        """Show the input field in which the user enters the index of an entry."""
        self.going.set_last(self.table.last_index if self.table is not None else 0)
        self.going.ask()

    def go_to(self, index: int) -> None:
        """Scroll to the entries with this index, and put a frame around them."""
        grid = self.grid
        self._follows, self._marked = False, index
        half = (grid.width - grid.left) / 2
        wanted = (index - grid.skipped - 0.5) * grid.column - half
        self._moves_itself = True
        column = max(0, round(wanted / grid.column))
        self.horizontalScrollBar().setValue(column * round(grid.column))
        self._moves_itself = False
        self._place_button()
        self.viewport().update()

    def reach_to(self, index: int) -> None:
        """Add empty columns up to this index.

        When the user compares two simulations, their logs scroll together and need the same number
        of columns.
        """
        if index != self._reach:
            self._reach = index
            self._fit()

    def _describe(self, table: LogsTable) -> None:
        leader = f"Leader: S{table.leader}" if table.leader else "No leader"
        words = f"{leader}. Last committed entry: {table.last_committed or 'none'}. Last entry: {table.last_index or 'none'}."
        if words != self.accessibleDescription():
            self.setAccessibleDescription(words)

    def _apply_theme(self) -> None:
        theme, self._kept = self._style.theme, PixmapCache()
        for widget in (self._button, self.going.button, self.going.field):
            widget.setFont(self._style.small)
        sheet = (
            f"QToolButton {{ color: {theme.accent}; background: {theme.accent_soft};"
            f" border: 1px solid {theme.accent}; border-radius: 4px; padding: 1px 6px; }}"
            f" QToolButton:hover, QToolButton:focus {{ border-width: 2px; padding: 0px 5px; }}"
            f" QLineEdit {{ border: 2px solid {theme.accent}; border-radius: 4px; padding: 0 4px; }}"
        )
        self._button.setStyleSheet(sheet)
        self.going.setStyleSheet(sheet)
        self._place_button()

    @property
    def _no_entries(self) -> str:
        """The text that the panel shows if all logs are empty."""
        told = self.table is not None and self.table.has_all_logs
        return no_entries_words(self._moment) if told and self._moment is not None else ""

    # Scrolling

    @property
    def grid(self) -> layout.LogGrid:
        """The current positions of rows and columns."""
        count = len(self.table.rows) if self.table else 5
        size = self.viewport().size()
        grid = layout.LogGrid.of(count, size.width(), size.height(), self._style.unit)
        last = max(self.table.last_index if self.table else 0, self._reach)
        across, down = self.horizontalScrollBar().value(), self.verticalScrollBar().value()
        return attrs.evolve(
            grid, scroll_x=across, scroll_y=down, skipped=layout.skipped_indexes(last)
        )

    def _fit(self) -> None:
        """Update the range of the scroll bars.

        If the newest entries were visible before, keep them visible.
        """
        table, grid = self.table, self.grid
        last, count = (table.last_index, len(table.rows)) if table else (0, 0)
        across, down = self.horizontalScrollBar(), self.verticalScrollBar()
        self._moves_itself = True
        most = grid.farthest(max(last, self._reach))
        set_scroll_range(across, grid.width - grid.left, grid.column, most)
        set_scroll_range(down, grid.height - grid.top, grid.pitch, grid.lowest(count))
        if self._follows:
            across.setValue(across.maximum())
        self._moves_itself = False
        self._place_button()

    def _scrolled(self, value: int) -> None:
        """Scroll the logs. If the newest entries are now visible, also show new entries from now on."""
        if not self._moves_itself:
            self.scrolled.emit(value)
            self._follows = value >= self.horizontalScrollBar().maximum()
            self._place_button()
            self.viewport().update()

    def _place_button(self) -> None:
        """Place the buttons “Newest” and “Go to…” at the top right. Hide the buttons that are not needed."""
        right = self.viewport().width() - 8
        self._button.setVisible(not self._follows)
        self.going.setVisible(self.horizontalScrollBar().maximum() > 0 or self.going.is_asking)
        for widget in (self.going, self._button):
            size = widget.sizeHint()
            widget.setGeometry(QRect(right - size.width(), 1, size.width(), size.height()))
            if not widget.isHidden():
                right -= size.width() + 4

    # Handle Qt events

    def _paint(self, painter: QPainter, area: QRectF) -> None:
        if self.table is None:
            return
        style, grid = self._style, self.grid
        marks = {"entry": self._entry, "framed": self._marked}
        paint_logs(painter, self.table, grid, style, self._selected, self._kept, **marks)
        if not self.table.last_index:
            room = area.adjusted(grid.left, grid.top, 0, 0)
            write(painter, room, self._no_entries, style.small, style.theme.muted)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:  # noqa: ARG002
        """Adjust the scroll bars to the new size.

        The servers to which ``show_servers`` has scrolled stay visible.
        """
        self._fit()
        self.show_servers(self._shown)

    # Handle mouse and keyboard input

    @guarded
    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Select the entry or the server at the mouse position."""
        found = self._found(event.position())
        if event.button() == Qt.MouseButton.LeftButton and found is not None:
            self.picked.emit(found)

    def _found(self, position: QPointF) -> PickedEntry | PickedServer | None:
        """Return the entry or server at a position in the widget."""
        if self.table is None:
            return None
        return layout.item_at(self.table, self.grid, position.x(), position.y())

    def _context_at(self, at: QPointF | None) -> tuple[object, QPointF]:
        if at is not None:
            return self._found(at), at
        rows = self.table.rows if self.table is not None else ()
        chosen = [
            layout.item_in_row(row, self._entry) for row in rows if row.server == self._selected
        ]
        return next(iter(chosen), None), QPointF(self.viewport().rect().center())

    @guarded
    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Accept the event. The entry was already selected when the user pressed the button."""
        event.accept()

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Scroll with End, Page Up and Page Down, and select a server with Up and Down."""
        across = self.horizontalScrollBar()
        match event.key():
            case Qt.Key.Key_End:
                self.follow_head()
            case Qt.Key.Key_PageUp:
                across.setValue(across.value() - across.pageStep())
            case Qt.Key.Key_PageDown:
                across.setValue(across.value() + across.pageStep())
            case Qt.Key.Key_Up | Qt.Key.Key_Down if self.table is not None:
                step = 1 if event.key() == Qt.Key.Key_Down else -1
                chosen = min(max(self._selected + step, 1), len(self.table.rows))
                self.picked.emit(PickedServer(chosen))
            case _:
                event.ignore()

    @guarded
    def wheelEvent(self, event: QWheelEvent) -> None:
        """Scroll the logs horizontally.

        If Shift is pressed or if all columns are visible, scroll vertically instead.
        """
        turned = event.angleDelta()
        across, down = self.horizontalScrollBar(), self.verticalScrollBar()
        vertical = event.modifiers() & Qt.KeyboardModifier.ShiftModifier and down.maximum() > 0
        bar = down if vertical or across.maximum() == 0 else across
        delta = turned.y() or turned.x()
        bar.setValue(bar.value() - round(delta / 120 * 2 * bar.singleStep()))
        event.accept()

    def accessible_things(self) -> list[Thing]:
        """Return the visible servers and entries for screen readers."""
        table, grid = self.table, self.grid
        if table is None:
            return []
        first, last = grid.columns
        things = []
        for at in grid.rows(len(table.rows)):
            row = table.rows[at]
            server, y = row.server, grid.y(at)
            head = Box(0, y, grid.left, grid.pitch)
            pick = partial(self.picked.emit, PickedServer(server))
            things.append(Thing((server, 0), layout.row_words(row), head, pick))
            for index in range(first, min(last, table.last_index) + 1):
                words = layout.cell_words(table, row, index)
                if words:
                    words = f"{row.naming.name(server)}: {words}"
                    box = Box(grid.x(index), y, grid.column, grid.pitch)
                    pick = partial(self.picked.emit, layout.item_in_row(row, index))
                    role = QAccessible.Role.Cell
                    things.append(Thing((server, index), words, box, pick, role=role))
        return things

    def words_at(self, position: QPointF) -> str:
        """Return a tooltip that describes the log entry or the server at this position.

        If there is nothing at this position, return an empty text.
        """
        if self.table is None:
            return ""
        return layout.tooltip_at(self.table, self.grid, position.x(), position.y())
