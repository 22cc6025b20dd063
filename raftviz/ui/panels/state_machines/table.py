"""The widget of the table of state machines. It fits whole columns into its width."""

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QFontMetrics, QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QTableView

from raftviz.ui.base.qt.qt_guard import guarded

_MOST_LETTERS = 20
"""The width of the widest column. A cell shortens a longer text, and has a tooltip."""

_PADDING_PX = 18


class WholeColumnsTable(QTableView):
    """A table whose right edge never cuts a column. The user can press Enter to choose a row."""

    entered_row = Signal(int)
    """Emitted with the number of the row on which the user presses Enter."""

    def __init__(self) -> None:
        super().__init__()
        self._needed: dict[str, int] = {}
        """The widths of the columns by their titles. They only grow, so the table stays calm."""
        self._widths: list[int] = []
        self.setHorizontalScrollMode(QTableView.ScrollMode.ScrollPerItem)

    def measure_columns(self) -> None:
        """Make each column as wide as its texts."""
        model, font = self.model(), self.font()
        font.setBold(True)
        metrics = QFontMetrics(font)
        most, mark = _MOST_LETTERS * metrics.averageCharWidth(), metrics.horizontalAdvance("≠ ")
        before, self._needed, self._widths = self._needed, {}, []
        for column in range(model.columnCount()):
            title = str(model.headerData(column, Qt.Orientation.Horizontal))
            cells = (str(model.index(row, column).data()) for row in range(model.rowCount()))
            widest = max((mark + metrics.horizontalAdvance(text) for text in cells), default=0)
            wide = min(max(widest, metrics.horizontalAdvance(title)) + _PADDING_PX, most)
            self._needed[title] = max(wide, before.get(title, 0))
            self._widths.append(self._needed[title])
        self._fit_columns()

    def _fit_columns(self) -> None:
        """If a column does not fit, widen the columns before it. The user can scroll to it."""
        across, room = self.horizontalHeader(), self.viewport().width()
        if across.count() != len(self._widths):
            return
        order = (across.logicalIndex(place) for place in range(across.count()))
        widths = {at: min(self._widths[at], room) for at in order if not self.isColumnHidden(at)}
        fitting: list[int] = []
        for column, width in widths.items():
            if width > room:
                for place, other_column in enumerate(fitting):
                    widths[other_column] += (room + place) // len(fitting)
                break
            room -= width
            fitting.append(column)
        for column, width in widths.items():
            across.resizeSection(column, width)

    def fit_rows(self) -> None:
        """Move the rows closer together if the table is too low to show all servers."""
        metrics, down = self.fontMetrics(), self.verticalHeader()
        least, most = metrics.ascent() + 1, metrics.lineSpacing() + 6
        down.setMinimumSectionSize(least)
        height = self.viewport().height() // max(1, down.count())
        down.setDefaultSectionSize(min(max(least, height), most))

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Fit the rows and the columns into the new size."""
        super().resizeEvent(event)
        self.fit_rows()
        self._fit_columns()

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """If the user presses Enter, emit the signal ``entered_row``."""
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and self.currentIndex().isValid():
            self.entered_row.emit(self.currentIndex().row())
        else:
            super().keyPressEvent(event)
