"""A text field with line numbers, and with marks for the lines that have mistakes."""

from PySide6.QtCore import QEvent, QObject, QRect, Qt
from PySide6.QtGui import QColor, QPainter, QResizeEvent, QTextCursor, QTextFormat
from PySide6.QtWidgets import QPlainTextEdit, QTextEdit, QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import CODE_POINTS, mono_font
from raftviz.ui.base.theme.theme import LIGHT, Theme

ERROR, WARNING = "✕", "!"
"""The symbols of remarks about a line."""


class NumberedTextEdit(QPlainTextEdit):
    """Edits source text. ``name`` is its name for screen readers."""

    points = CODE_POINTS
    """The text size, for ``mono_font``."""

    def __init__(self, name: str) -> None:
        super().__init__()
        self.marks: list[tuple[QTextCursor, str]] = []
        """The position and the symbol of each remark. The positions move with the text."""
        self.first_number = 1
        """The number that the first line shows."""
        self._theme = LIGHT
        self._margin = QWidget(self)
        self._margin.installEventFilter(self)
        self.updateRequest.connect(lambda *_: self._margin.update())
        self.setAccessibleName(name)
        self.setTabChangesFocus(True)

    @property
    def source(self) -> str:
        """The text. Unlike ``toPlainText``, this keeps no-break spaces."""
        return self.document().toRawText().replace("\u2029", "\n").replace("\u2028", "\n")

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme and the current text size."""
        self._theme = theme
        self.setFont(mono_font(self.points))
        self._place_margin()
        self.show_marks(self.marks)

    def cursor_at(self, line: int) -> QTextCursor:
        """Return the beginning of the line with this number, or of the nearest line."""
        number = min(max(line - self.first_number, 0), self.blockCount() - 1)
        return QTextCursor(self.document().findBlockByNumber(number))

    def show_marks(self, marks: list[tuple[QTextCursor, str]]) -> None:
        """Replace ``marks``, and color their lines."""
        self.marks, selections = marks, []
        for cursor, symbol in {mark[0].blockNumber(): mark for mark in marks}.values():
            color = self._color_of(symbol)
            color.setAlpha(36)
            selection = QTextEdit.ExtraSelection()
            selection.cursor = cursor
            selection.format.setBackground(color)
            selection.format.setProperty(QTextFormat.Property.FullWidthSelection, True)  # noqa: FBT003
            selections.append(selection)
        self.setExtraSelections(selections)
        self._margin.update()

    def go_to(self, cursor: QTextCursor) -> None:
        """Scroll to a position, so that the user can type there."""
        self.setTextCursor(cursor)
        self.centerCursor()
        self.setFocus()

    def _color_of(self, symbol: str) -> QColor:
        theme = self._theme
        return QColor({ERROR: theme.broken, WARNING: theme.accent}.get(symbol, theme.muted))

    def _place_margin(self) -> None:
        width = self.fontMetrics().horizontalAdvance("x 0000")
        self.setViewportMargins(width, 0, 0, 0)
        area = self.viewport().geometry()
        self._margin.setGeometry(area.left() - width, area.top(), width, area.height())

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._place_margin()

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Paint the line numbers and the symbols of the remarks into the margin."""
        if event.type() != QEvent.Type.Paint or watched is not self._margin:
            return super().eventFilter(watched, event)
        symbols = {cursor.blockNumber(): symbol for cursor, symbol in self.marks}
        block = self.firstVisibleBlock()
        with QPainter(self._margin) as painter:
            painter.setFont(self.font())
            while block.isValid():
                top = self.blockBoundingGeometry(block).translated(self.contentOffset()).top()
                if top > self._margin.height():
                    break
                symbol = symbols.get(block.blockNumber(), "")
                row = QRect(0, round(top), self._margin.width() - 6, self.fontMetrics().height())
                painter.setPen(self._color_of(symbol))
                painter.drawText(row, Qt.AlignmentFlag.AlignLeft, symbol)
                painter.drawText(
                    row, Qt.AlignmentFlag.AlignRight, str(block.blockNumber() + self.first_number)
                )
                block = block.next()
        return True
