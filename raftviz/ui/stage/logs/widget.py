"""The widget that shows all servers' logs in a grid."""

from functools import partial

import attrs
from PySide6.QtCore import QEvent, QPointF, QRect, QRectF, Qt, Signal
from PySide6.QtGui import QAccessible, QKeyEvent, QMouseEvent, QPainter, QResizeEvent, QWheelEvent

from raftviz.core.explain.termless_text import text_without_terms
from raftviz.core.reference.panel_titles import panel_title
from raftviz.core.session.selection import Picked, PickedEntry, PickedServer
from raftviz.core.sim.history import Moment
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.accessibility import Thing
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.widgets.buttons import tool_button
from raftviz.ui.base.widgets.painted_area import PaintedArea, set_scroll_range
from raftviz.ui.stage.logs import layout
from raftviz.ui.stage.logs.goto_entry import GoToEntry
from raftviz.ui.stage.logs.model import (
    LogsTable,
    commit_words,
)
from raftviz.ui.stage.logs.pieces import Piece
from raftviz.ui.stage.logs.renderer import LogsRenderer
from raftviz.ui.stage.logs.scene import empty_note, logs_pieces
from raftviz.ui.stage.logs.table_reader import TableReader


class LogsView(PaintedArea):
    """The logs of all servers at one point of the simulation.

    Entries with the same index are in the same column.
    """

    SIZE = (390, 410)
    PAINTS_BACKGROUND = True

    picked = Signal(object)
    """Emitted when the user selects an entry or a server, with a mouse click or the arrow keys."""
    scrolled = Signal(int)
    """Emitted when the user scrolls horizontally. The argument is the scroll position in columns."""
    pointed = Signal(int)
    """Emitted when the mouse enters or leaves a row. The argument is its server, or 0."""

    def __init__(self) -> None:
        super().__init__()
        self._style = Style.of(self._theme, self.font())
        self._renderer = LogsRenderer(self._style)
        self._grid = layout.LogGrid.of(5, *self.SIZE, self._style.unit)
        self._reduced_motion = False
        self._pointed = self._under_mouse = 0
        self.table: LogsTable | None = None
        self._moment: Moment | None = None
        self._selected = 0
        self._entry = 0
        self._highlights: dict[str, frozenset[Picked]] = {}
        self._follows = True
        self._moves_itself = False
        self._reach = 0
        self._reader = TableReader()
        self._shown: tuple[int, ...] = ()
        self.setAccessibleName(panel_title("logs"))
        self.horizontalScrollBar().valueChanged.connect(self._scrolled)
        self.verticalScrollBar().valueChanged.connect(self._fit)
        tip = native_keys("Keep the newest entries visible   End")
        self._button = tool_button("Newest →", tip=tip, name="Follow the newest entry")
        self._button.setParent(self.viewport())
        self._button.setCursor(Qt.CursorShape.PointingHandCursor)
        self._button.clicked.connect(self.follow_head)
        self._button.hide()
        self._marked = self._turned = 0
        self.going = GoToEntry(self.viewport())
        self.going.wanted.connect(self.go_to)
        self.going.resized.connect(self._place_button)
        self.going.left.connect(self.setFocus)
        self._apply_theme()

    # Update the displayed data

    def show_moment(self, moment: Moment) -> None:
        """Show the logs at this point of the simulation. If only the time has changed, this is fast."""
        before, self._moment = self._moment, moment
        if before is None or moment.history is not before.history:
            self._follows, self._marked = True, 0
        table = self._reader.read(moment, self._selected)
        if table is not self.table:
            self.table = table
            self._fit()
            self._describe(table)
        if self._renderer.set_time(None if self._reduced_motion else moment.time_us):
            self.viewport().update()

    def set_reduced_motion(self, *, reduced: bool) -> None:
        """Set whether entries and the commit line appear at their places without moving."""
        self._reduced_motion = reduced
        if self._moment is not None:
            self.show_moment(self._moment)

    def set_pointed(self, server: int) -> None:
        """Mark the row of the server at which the mouse points. 0 removes the mark."""
        if server != self._pointed:
            self._pointed = server
            self._repaint()

    def set_highlighted(self, highlighted: frozenset[Picked], by: str = "") -> None:
        """Highlight entries. This replaces the earlier highlights of the feature ``by``."""
        self._highlights[by] = highlighted
        self._repaint()

    def _repaint(self) -> None:
        self._renderer.clear()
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
        self._repaint()

    def show_servers(self, servers: tuple[int, ...]) -> None:
        """Scroll until the rows of these servers are visible. If not all rows fit, show the first one."""
        self._shown = servers
        grid, down = self.grid, self.verticalScrollBar()
        rows = self.table.rows if self.table is not None else ()
        for at in reversed([at for at, row in enumerate(rows) if row.server in servers]):
            down.setValue(min(max(down.value(), at + 1 - grid.row_count), at))

    def _bring_into_view(self, index: int) -> None:
        (first, last), across = self.grid.columns, self.horizontalScrollBar()
        if not first <= index <= last - (across.value() < across.maximum()):
            wanted = index - 1 - self._skipped - self.grid.column_count // 2
            across.setValue(min(max(0, wanted), across.maximum()))

    def follow_head(self) -> None:
        """Scroll to the newest entries. Continue to do this when new entries appear."""
        self._follows, self._marked = True, 0
        self._fit()

    def ask_entry(self) -> None:
        """Show the input field in which the user enters the index of an entry."""
        self.going.ask()

    def go_to(self, index: int) -> None:
        """Scroll to the entries with this index, and put a frame around them."""
        self._follows, self._marked = False, index
        across = self.horizontalScrollBar()
        wanted = index - 1 - self._skipped - self.grid.column_count // 2
        self._moves_itself = True
        across.setValue(min(max(0, wanted), across.maximum()))
        self._moves_itself = False
        self._fit()

    def reach_to(self, index: int) -> None:
        """Add empty columns up to this index.

        When the user compares two simulations, their logs scroll together and need the same number
        of columns.
        """
        if index != self._reach:
            self._reach = index
            self._fit()

    def _describe(self, table: LogsTable) -> None:
        name = table.rows[0].naming.name
        leader = f"Leader: {name(table.leader)}" if table.leader else "No leader"
        words = f"{leader}. Last committed entry: {table.last_committed or 'none'}. Last entry: {table.last_index or 'none'}."
        words = " ".join((words, *commit_words(table)))
        if words != self.accessibleDescription():
            self.setAccessibleDescription(words)

    def _apply_theme(self) -> None:
        theme, self._renderer = self._style.theme, LogsRenderer(self._style, self._renderer.time_us)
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

    # Scrolling

    @property
    def grid(self) -> layout.LogGrid:
        """The current positions of rows and columns."""
        return self._grid

    @property
    def _last_index(self) -> int:
        return max(self.table.last_index if self.table else 0, self._reach)

    @property
    def _skipped(self) -> int:
        return layout.skipped_indexes(self._last_index)

    def _fit(self) -> None:
        """Calculate the grid and the ranges of the scroll bars, which count columns and rows.

        Until the user scrolls, the most interesting entries stay visible.
        """
        table, size, skipped = self.table, self.viewport().size(), self._skipped
        if table is None or self._moves_itself:
            return
        grid = layout.grid_for(table, size.width(), size.height(), self._style.unit, self._reach)
        across, down = self.horizontalScrollBar(), self.verticalScrollBar()
        self._moves_itself = True
        set_scroll_range(
            across, grid.column_count - 1, 1, grid.farthest(self._last_index) - skipped
        )
        set_scroll_range(down, grid.row_count, 1, max(0, len(table.rows) - grid.row_count))
        if self._follows:
            across.setValue(max(0, grid.folded - skipped))
        self._moves_itself = False
        folded = grid.folded if self._follows else skipped + across.value()
        self.going.set_last(table.last_index)
        self._grid = attrs.evolve(grid, folded=folded, scroll_y=down.value() * grid.pitch)
        self._place_button()
        self._repaint()

    def _scrolled(self, value: int) -> None:
        """Scroll the logs. If the newest entries are now visible, also show new entries from now on."""
        if not self._moves_itself:
            self.scrolled.emit(value)
            self._follows = value >= self.horizontalScrollBar().maximum() and self._shows_end
            self._fit()

    @property
    def _shows_end(self) -> bool:
        """Whether the most interesting entries are the newest entries."""
        table, grid = self.table, self.grid
        if table is None:
            return True
        best = layout.grid_for(table, grid.width, grid.height, self._style.unit, self._reach)
        return best.columns[1] >= self._last_index

    def _place_button(self) -> None:
        """Place the buttons “Newest” and “Go to…” below the names. Hide the buttons that are not needed.

        If the footer is too low, the buttons stand side by side.
        """
        grid = self.grid
        left, bottom = 4, round(grid.height) - 1
        self._button.setVisible(not self._follows)
        self.going.setVisible(self.horizontalScrollBar().maximum() > 0 or self.going.is_asking)
        for widget in (self.going, self._button):
            if widget.isHidden():
                continue
            wide, high = widget.sizeHint().width(), widget.sizeHint().height()
            widget.setGeometry(QRect(left, bottom - high, wide, high))
            if grid.footer > 2 * grid.line:
                bottom -= high + 2
            else:
                left += wide + 4

    # Handle Qt events

    def _paint(self, painter: QPainter, area: QRectF) -> None:
        self._renderer.paint(painter, area, self._pieces)

    def _pieces(self) -> list[Piece]:
        table, grid = self.table, self.grid
        if table is None:
            return []
        pointed = self._under_mouse or self._pointed
        pieces = logs_pieces(
            table,
            grid,
            self._selected,
            entry=self._entry,
            framed=self._marked,
            pointed=pointed,
            highlighted=frozenset[Picked]().union(*self._highlights.values()),
        )
        if self._moment is not None:
            pieces += empty_note(table, grid, self._moment)
        return pieces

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

    @guarded
    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """Mark the row at the mouse position."""
        rows = self.table.rows if self.table is not None else ()
        at = self.grid.row_at(event.position().y(), len(rows))
        self._point_at(0 if at is None else rows[at].server)

    @guarded
    def leaveEvent(self, event: QEvent) -> None:  # noqa: ARG002
        """Remove the mark from the row that the mouse has left."""
        self._point_at(0)

    def _point_at(self, server: int) -> None:
        if server != self._under_mouse:
            self._under_mouse = server
            self._repaint()
            self.pointed.emit(server)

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
        # A touchpad sends many small steps, each of which is less than a column.
        self._turned += turned.y() or turned.x()
        steps = int(self._turned / 60)
        self._turned -= 60 * steps
        bar.setValue(bar.value() - steps)
        event.accept()

    def accessible_things(self) -> list[Thing]:
        """Return the visible servers and entries for screen readers."""
        table, grid = self.table, self.grid
        if table is None or self._moment is None:
            return []
        plain = partial(text_without_terms, moment=self._moment)
        first, last = grid.columns
        things = []
        for at in grid.rows(len(table.rows)):
            row = table.rows[at]
            server, y = row.server, grid.y(at)
            head = Box(0, y, grid.left, grid.pitch)
            pick = partial(self.picked.emit, PickedServer(server))
            marks = (
                layout.mark_words(table, row, row.next_index or 0)
                if self._selected == table.leader
                else ""
            )
            about = ". ".join(filter(None, (plain(layout.row_words(row)), marks)))
            things.append(Thing((server, 0), about, head, pick))
            for index in range(first, min(last, table.last_index) + 1):
                words = plain(layout.cell_words(table, row, index))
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
        if self.table is None or self._moment is None:
            return ""
        words = layout.tooltip_at(self.table, self.grid, position.x(), position.y())
        return text_without_terms(words, self._moment)
