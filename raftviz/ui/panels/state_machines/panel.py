"""The state machines panel: a table with the state of each server."""

from collections.abc import Callable, Iterator
from functools import partial

import attrs
from PySide6 import QtWidgets
from PySide6.QtCore import QAbstractTableModel, QObject, QRect, QRectF, Qt
from PySide6.QtGui import QColor, QFont, QFontMetrics, QPainter, QPen

from raftviz.core.session.branch_index import EventIndex, Indexes
from raftviz.core.session.selection import PickedServer
from raftviz.core.sim.history import Moment
from raftviz.raft.addresses import standard_name
from raftviz.system.platforms.keyboard import native_keys
from raftviz.system.text_rules import for_display
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.chart_style import LEFT, colored, write
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.buttons import tool_button
from raftviz.ui.base.widgets.indexed_panel import IndexedPage
from raftviz.ui.base.widgets.row_list import NO_DATA, ROOT, AnyIndex
from raftviz.ui.panels.state_machines import model
from raftviz.ui.panels.state_machines.table import WholeColumnsTable

LOOK = Qt.ItemDataRole.UserRole + 1
"""The Qt role for the appearance of a cell, which is a set of words such as ``"changed"``."""

_FIXED: tuple[tuple[str, Callable[[model.MachineRow], str], str], ...] = (
    (
        "applied",
        lambda row: (
            f"{row.last_applied} of {row.commit_index}"
            if row.commit_index > row.last_applied
            else str(row.last_applied)
        ),
        (
            "The index of the last applied entry. “3 of 5” means the server has applied entries 1 to 3 and "
            "knows that everything up to entry 5 is committed."
        ),
    ),
    (
        "last entry",
        lambda row: (
            f"{row.entry.index}: {row.entry.text_in(row.naming)}" if row.entry is not None else ""
        ),
        "The last applied entry's index and command",
    ),
    (
        "snapshot",
        lambda row: f"up to {row.snapshot_index}" if row.snapshot_index else "",
        "The last entry covered by the server's snapshot",
    ),
)
"""The columns that exist for every kind of state machine: their titles, texts and tooltips."""

_SNAPSHOT = 2
"""The number of the column with the snapshots."""


@attrs.frozen(eq=False)
class _Column:
    """A column of the table. If it shows a value of the state machine, ``value`` is its name."""

    title: str
    text: Callable[[model.MachineRow], str]
    about: Callable[[model.MachineRow], str]
    """The tooltip of a cell."""
    tip: str | None = None
    value: str = ""


def _columns(table: model.MachinesTable, *, sessions: bool) -> Iterator[_Column]:
    for title, text, tip in _FIXED:
        yield _Column(title, partial(_fixed, text), partial(_about_fixed, title, text), tip)
    for name in table.names:
        about = partial(model.cell_words, name=name, yardstick=table.yardstick)
        yield _Column(name, partial(model.value_words, name=name), about, value=name)
    for key in table.sessions if sessions else ():
        # A client has a number only if it has registered its session.
        title = f"session {key if key > 0 else standard_name(key)}"
        yield _Column(title, partial(_response, key), partial(_about_response, key))


def _fixed(text: Callable[[model.MachineRow], str], row: model.MachineRow) -> str:
    return "?" if row.compared is model.Compared.UNTOLD else text(row)


def _about_fixed(title: str, text: Callable[[model.MachineRow], str], row: model.MachineRow) -> str:
    return f"{row.naming.name(row.server)}, {title}: {_fixed(text, row) or 'none'}"


def _response(key: int, row: model.MachineRow) -> str:
    said = row.sessions.get(key)
    return f"#{said[0]}: {said[1] or '–'}" if said else ""


def _about_response(key: int, row: model.MachineRow) -> str:
    server, said = row.naming.name(row.server), row.sessions.get(key)
    client = f"client session {key}" if key > 0 else f"client {row.naming.name(key)}"
    if said is None:
        return f"{server} has no stored response for {client}."
    response = f"“{said[1]}”" if said[1] else "empty"
    return (
        f"{server} applied command {said[0]} from {client}, and the response was {response}.\nIf the client "
        f"retries this command, {server} just returns the same response."
    )


class MachinesModel(QAbstractTableModel):
    """The Qt model of the table."""

    def __init__(self, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self.rows: tuple[model.MachineRow, ...] = ()
        self._columns: tuple[_Column, ...] = ()

    def show_table(self, table: model.MachinesTable, *, sessions: bool) -> None:
        """Show new data. If ``sessions`` is True, add columns for client sessions.

        If the rows and columns stay the same, update only the texts in the cells.
        """
        columns, last = tuple(_columns(table, sessions=sessions)), len(table.rows) - 1
        titles, before = ([column.title for column in some] for some in (columns, self._columns))
        if titles == before and len(table.rows) == len(self.rows):
            self.rows, self._columns = table.rows, columns
            self.dataChanged.emit(self.index(0, 0), self.index(last, len(columns) - 1))
            self.headerDataChanged.emit(Qt.Orientation.Vertical, 0, last)
        else:
            self.beginResetModel()
            self.rows, self._columns = table.rows, columns
            self.endResetModel()

    @guarded(default=0)
    def rowCount(self, parent: AnyIndex = ROOT) -> int:
        """Return the number of servers."""
        return 0 if parent.isValid() else len(self.rows)

    @guarded(default=0)
    def columnCount(self, parent: AnyIndex = ROOT) -> int:
        """Return the number of columns."""
        return 0 if parent.isValid() else len(self._columns)

    @guarded(default=NO_DATA)
    def headerData(
        self, section: int, orientation: Qt.Orientation, role: int = Qt.ItemDataRole.DisplayRole
    ) -> object:
        """Return the name and the state of a server, or the title or tooltip of a column."""
        if orientation is Qt.Orientation.Vertical:
            row = self.rows[section]
            words = model.standing_words(row) or ("leader" if row.leads else "")
            title, tip = f"{row.naming.name(row.server)}  {words}".rstrip(), None
        else:
            title, tip = self._columns[section].title, self._columns[section].tip
        return {
            Qt.ItemDataRole.DisplayRole: title,
            Qt.ItemDataRole.AccessibleTextRole: title,
            Qt.ItemDataRole.ToolTipRole: tip,
        }.get(Qt.ItemDataRole(role))

    @guarded(default=NO_DATA)
    def data(self, index: AnyIndex, role: int = Qt.ItemDataRole.DisplayRole) -> object:
        """Return the text, description or appearance of a cell."""
        row, column = self.rows[index.row()], self._columns[index.column()]
        if role == Qt.ItemDataRole.DisplayRole:
            return column.text(row)
        if role in (Qt.ItemDataRole.ToolTipRole, Qt.ItemDataRole.AccessibleTextRole):
            return column.about(row)
        return _look(row, column.value) if role == LOOK else None


def _look(row: model.MachineRow, name: str) -> frozenset[str]:
    if row.compared in (model.Compared.DOWN, model.Compared.UNTOLD):
        return frozenset({"down"})
    if not name:
        return frozenset({"said"})
    looks = {
        "changed": name in row.was,
        "now": name in row.was and row.just_now,
        "stale": name in row.stale,
        "wrong": name in row.wrong,
    }
    return frozenset(look for look, applies in looks.items() if applies)


class CellDelegate(QtWidgets.QStyledItemDelegate):
    """Paints the cells of the table.

    Changed values are bold. If a value differs because the server is behind, the value has a dashed
    frame. If a value differs for another reason, the value is red.
    """

    def __init__(self, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self.theme: Theme = LIGHT

    @guarded
    def paint(
        self, painter: QPainter, option: QtWidgets.QStyleOptionViewItem, index: AnyIndex
    ) -> None:
        """Paint one cell."""
        theme, look, box = self.theme, index.data(LOOK), option.rect.adjusted(2, 1, -2, -1)
        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        if look & {"wrong", "changed"}:
            ground = theme.broken_soft if "wrong" in look else theme.accent_soft
            colored(painter, None, ground).drawRoundedRect(box, 4, 4)
            if "now" in look and "wrong" not in look:
                mark = QRect(box.left(), box.top(), 4, box.height())
                colored(painter, None, theme.accent).drawRoundedRect(mark, 1.5, 1.5)
        if "stale" in look:
            frame = QPen(QColor(theme.muted), 1.0, Qt.PenStyle.DashLine)
            colored(painter, frame).drawRoundedRect(box, 4, 4)
        font = QFont(option.font)
        font.setBold("changed" in look or "wrong" in look)
        font.setItalic("stale" in look)
        quiet = look & {"stale", "down", "said"}
        color = theme.muted if quiet else theme.text
        if "wrong" in look:
            color = theme.broken
        text, room = for_display(str(index.data())), box.adjusted(6, -2, -6, 2)
        text = f"≠ {text}" if "wrong" in look else text
        text = QFontMetrics(font).elidedText(text, Qt.TextElideMode.ElideRight, room.width())
        write(painter, QRectF(room), text, font, color, LEFT)
        if option.state & QtWidgets.QStyle.StateFlag.State_HasFocus:
            colored(painter, theme.accent).drawRoundedRect(box, 4, 4)
        painter.restore()


_HINT = (
    "A bold value changed the last time the server applied entries.\nA dashed frame means the value is stale "
    "because the server hasn't applied all committed entries yet.\n≠ means another server got a different "
    "value from the same entries.\nClick a server to select it."
)


class MachinesView(IndexedPage[EventIndex]):
    """A table with one row per server and one column per value of the state machines.

    Changed values, and values that differ between servers, are highlighted.
    """

    EMPTY = (
        "No commands have been applied yet. Press C to send one. Once the servers apply it, this table "
        "will show each server's data."
    )

    def __init__(self) -> None:
        super().__init__(lambda _: Indexes(model.applications))
        self._shown: tuple[model.MachinesTable, bool] | None = None
        self.model = MachinesModel(self)
        self._delegate = CellDelegate(self)
        self.table = self._make_table()
        tip = native_keys(
            "Show the last command number and response that each server stores for each client   Shift+F3"
        )
        self.switch = tool_button("Sessions", tip=tip, name="Client sessions")
        self._fill()

    def _make_table(self) -> WholeColumnsTable:
        table = WholeColumnsTable()
        table.setModel(self.model)
        table.setItemDelegate(self._delegate)
        table.setAccessibleName("State machines")
        table.setAccessibleDescription(
            "Each row is a server. Press Enter to go to the last time the selected server applied an entry."
        )
        table.setShowGrid(False)
        table.setWordWrap(False)
        table.setSelectionMode(QtWidgets.QAbstractItemView.SelectionMode.SingleSelection)
        table.setEditTriggers(QtWidgets.QAbstractItemView.EditTrigger.NoEditTriggers)
        across, down = table.horizontalHeader(), table.verticalHeader()
        across.setDefaultAlignment(Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter)
        across.setHighlightSections(False)
        down.setHighlightSections(False)
        down.setSectionResizeMode(QtWidgets.QHeaderView.ResizeMode.Fixed)
        down.sectionClicked.connect(self._pick)
        table.clicked.connect(lambda index: self._pick(index.row()))
        table.doubleClicked.connect(lambda index: self._go(index.row()))
        table.entered_row.connect(self._go)
        return table

    def _fill(self) -> None:
        self.switch.setCheckable(True)
        self.switch.setProperty("compact", "true")
        self.switch.toggled.connect(self._renew)
        self._lay_out(self.table, button=self.switch)
        self.setFocusProxy(self.table)

    # Update the displayed data

    def set_theme(self, theme: Theme) -> None:
        """Paint in the colors of ``theme``."""
        self._delegate.theme = theme
        self.table.viewport().update()

    def _show_moment(self, moment: Moment, index: EventIndex) -> None:
        table = model.machines_table(moment, index)
        self._show_page(filled=not table.is_empty)
        if (shown := (table, self.switch.isChecked())) == self._shown:
            return
        self._shown = shown
        kind = model.KINDS.get(table.kind, table.kind)
        self.table.setToolTip(f"The state machine is {kind}.\n{_HINT}")
        self.model.show_table(table, sessions=self.switch.isChecked())
        # The values come first, so that a narrow panel shows them without scrolling.
        across = self.table.horizontalHeader()
        for column in range(len(_FIXED)):
            across.moveSection(across.visualIndex(column), across.count() - 1)
        self.table.setColumnHidden(_SNAPSHOT, not any(row.snapshot_index for row in table.rows))
        self.table.fit_rows()
        self.table.measure_columns()

    # User input

    def _pick(self, at: int) -> None:
        self.picked.emit(PickedServer(self.model.rows[at].server))

    def _go(self, at: int) -> None:
        event = self.model.rows[at].applied_at
        if event is not None:
            self.event_wanted.emit(event)
