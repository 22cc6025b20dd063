"""The list of exercises. The selected row also shows the result of the student's rule."""

from collections.abc import Sequence

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QColor
from PySide6.QtWidgets import QStyle, QStyledItemDelegate, QStyleOptionViewItem

from raftviz.teaching.write_raft.exercises import ERROR, MARKS, SURVIVED, UNTRIED, VIOLATES
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.row_list import ROW, AnyIndex, RowList, RowModel
from raftviz.ui.teaching.write_raft.model import RuleRow


def color_of(state: str, theme: Theme) -> str:
    """Return the color for a state in a theme."""
    if state in (VIOLATES, ERROR):
        return theme.broken
    return theme.good if state == SURVIVED else theme.muted


class RuleModel(RowModel):
    """The Qt model of the list."""

    rows: Sequence[RuleRow]
    theme = LIGHT
    selected = ""
    """The name of the selected rule. Only this row has a second line, so that more rows fit."""

    def row_data(self, row: RuleRow, role: int) -> object:
        """Return the text or the color of a row, or the text of its tooltip."""
        if role == Qt.ItemDataRole.DisplayRole:
            has_result = row.rule == self.selected and row.state != UNTRIED
            return f"{MARKS[row.state]}  {row.title}" + (f"\n     {row.text}" if has_result else "")
        if role == Qt.ItemDataRole.ForegroundRole:
            return QColor(color_of(row.state, self.theme))
        if role in (Qt.ItemDataRole.AccessibleTextRole, Qt.ItemDataRole.ToolTipRole):
            return f"{row.title}\n{row.text}"
        return None


class _EvenRows(QStyledItemDelegate):
    """Gives a row the same height with each mark. A mark can come from another font with higher lines."""

    @guarded(default=QSize())
    def sizeHint(self, option: QStyleOptionViewItem, index: AnyIndex) -> QSize:
        marked = QStyleOptionViewItem(option)
        self.initStyleOption(marked, index)
        # Qt hides the second line unless it has as much room as the first line.
        marks = "".join(MARKS.values())
        marked.text = "\u2028".join(marks + line for line in marked.text.splitlines())
        kind, widget = QStyle.ContentsType.CT_ItemViewItem, option.widget
        height = widget.style().sizeFromContents(kind, marked, QSize(), widget).height()
        return QSize(super().sizeHint(option, index).width(), height)


class RuleList(RowList):
    """The list of exercises with their results."""

    chosen = Signal()
    """Emitted when another row is selected."""

    def __init__(self) -> None:
        self.rules = RuleModel()
        super().__init__("Exercises", self.rules)
        self.setItemDelegate(_EvenRows(self))
        self.setSpacing(2)

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of ``theme``."""
        self.rules.theme = theme
        super().set_theme(theme)

    @property
    def row(self) -> RuleRow | None:
        """The selected row, or None."""
        row = self.currentIndex().data(ROW)
        return row if isinstance(row, RuleRow) else None

    def show_rows(self, rows: Sequence[RuleRow]) -> None:
        """Show these rows. If only their texts differ, keep the selection."""
        if [row.rule for row in rows] != [row.rule for row in self.rules.rows]:
            before = self.row.rule if self.row is not None else ""
            self.rules.set_rows(rows)
            self.choose(before)
        elif rows != self.rules.rows:
            self.rules.rows = rows
            self._update_rows()

    def _update_rows(self) -> None:
        self.rules.dataChanged.emit(self.rules.index(0), self.rules.index(len(self.rules.rows) - 1))
        self.scheduleDelayedItemsLayout()

    def choose(self, rule: str) -> None:
        """Select a rule by its name. If the list does not contain it, select the first rule."""
        names = [row.rule for row in self.rules.rows]
        at = names.index(rule) if rule in names else 0
        self.setCurrentIndex(self.rules.index(at, 0))

    @guarded
    def currentChanged(self, current: AnyIndex, previous: AnyIndex) -> None:
        """Emit ``chosen``, and show the result in the selected row."""
        super().currentChanged(current, previous)
        self.rules.selected = self.row.rule if self.row is not None else ""
        self._update_rows()
        self.chosen.emit()

    @guarded(default=QSize(320, 200))
    def sizeHint(self) -> QSize:
        """Return the preferred size, with room for a few rows."""
        return QSize(320, 200)
