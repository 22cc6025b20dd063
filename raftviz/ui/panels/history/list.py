"""The list of *History*, which paints its rows and reports clicks and keys."""

from functools import lru_cache
from typing import NamedTuple

from PySide6.QtCore import QEvent, QModelIndex, QPersistentModelIndex, QRect, QSize, Qt, Signal
from PySide6.QtGui import (
    QColor,
    QFont,
    QFontMetrics,
    QKeyEvent,
    QMouseEvent,
    QPaintDevice,
    QPainter,
    QResizeEvent,
)
from PySide6.QtWidgets import QListWidget, QStyle, QStyledItemDelegate, QStyleOptionViewItem

from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.menu_keys import keep_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.whole_lines import lines_of, without_cut_lines
from raftviz.ui.panels.history.rows import HistoryRowKind, Row

_Index = QModelIndex | QPersistentModelIndex
_Parts = tuple[QRect, QRect, QRect, QRect]
_WRAPPED = Qt.TextFlag.TextWordWrap
_BAR, _GAP, _PADDING = 3, 8, 3
"""In pixels: the width of a term's bar, the space between columns or terms, and above and below a text."""

_ENTER = (Qt.Key.Key_Return, Qt.Key.Key_Enter)
_DELETE = (Qt.Key.Key_Delete, Qt.Key.Key_Backspace)

_WHY = "Why?"
_CACHED_ROWS = 4_096


class _RowStyle(NamedTuple):
    """All that the size of a row depends on, except its content. The longest margin has ``digits`` digits."""

    width: int
    digits: int
    font: QFont
    device: QPaintDevice
    dpi: int


def _row_parts(row: Row, top: int, style: _RowStyle) -> _Parts:
    metrics = QFontMetrics(style.font, style.device)
    height = metrics.height()
    left = _BAR + _GAP + metrics.horizontalAdvance("0" * style.digits) + _GAP
    width = metrics.horizontalAdvance(_WHY) + 2 * _PADDING if row.is_line else _PADDING
    why = QRect(style.width - width - 2, top, width, height)
    width = metrics.horizontalAdvance(row.link) + _GAP if row.link else 0
    link = QRect(why.left() - width, top, width, height)
    room = QRect(left, top, max(1, link.left() - left), 10_000)
    text, note = QRect(room), QRect(room)
    text.setHeight(metrics.boundingRect(room, _WRAPPED, row.text).height())
    note.moveTop(text.bottom() + 1)
    note.setHeight(metrics.boundingRect(room, _WRAPPED, row.note).height() if row.note else 0)
    return text, note, link, why


class _RowDelegate(QStyledItemDelegate):
    """Paints a row: the color of its term, its time, its text and its link."""

    def __init__(self, view: "HistoryList") -> None:
        super().__init__(view)
        self._view = view

    @guarded(default=QSize())
    def sizeHint(self, option: QStyleOptionViewItem, index: _Index) -> QSize:  # noqa: ARG002 - Qt's signature
        note = self._view.parts(index.row())[1]
        return QSize(1, note.top() + note.height() + _PADDING)

    @guarded
    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: _Index) -> None:
        view, at = self._view, index.row()
        row, theme = view.rows[at], view.theme
        text, note, link, why = view.parts(at)
        whole = QRect(0, 0, view.viewport().width(), option.rect.height())
        whole.setTop(text.top() - _PADDING)
        is_pointed = bool(option.state & QStyle.StateFlag.State_MouseOver)
        has_focus = bool(option.state & QStyle.StateFlag.State_HasFocus)
        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.translate(option.rect.topLeft())
        lines = (
            *lines_of(text, view.fontMetrics().lineSpacing()),
            *lines_of(note, view.fontMetrics().lineSpacing()),
        )
        shown = without_cut_lines(view.viewport().rect().translated(-option.rect.topLeft()), lines)
        painter.setClipRect(shown if shown.bottom() > text.top() else QRect())
        bar = theme.term(row.term).line if row.term else theme.faint
        painter.fillRect(QRect(0, whole.top(), _BAR, whole.height()), QColor(bar))
        box = whole.adjusted(_BAR + 3, 0, -1, 0)
        painter.setPen(QColor(theme.accent) if has_focus else Qt.PenStyle.NoPen)
        if at == view.present_row:
            painter.setBrush(QColor(theme.accent_soft))
        elif is_pointed:
            painter.setBrush(QColor(theme.raised))
        painter.drawRoundedRect(box.adjusted(0, 1, 0, -1), 6, 6)
        painter.setFont(view.font())
        painter.setPen(QColor(self._color(row, at)))
        painter.drawText(text, _WRAPPED, row.text)
        painter.setPen(QColor(theme.broken if row.is_violation else theme.muted))
        if row.note:
            painter.drawText(note, _WRAPPED, row.note)
        right = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter
        painter.drawText(QRect(0, text.top(), text.left() - _GAP, why.height()), right, row.margin)
        painter.setPen(QColor(theme.accent))
        if row.link:
            painter.drawText(link, right, row.link)
        if row.is_line and (is_pointed or has_focus or at == view.present_row):
            painter.drawText(why, Qt.AlignmentFlag.AlignCenter, _WHY)
        painter.restore()

    def _color(self, row: Row, at: int) -> str:
        theme = self._view.theme
        if row.kind in (HistoryRowKind.FORK, HistoryRowKind.EARLIER):
            return theme.accent
        if row.is_line and at > self._view.last_past_row:
            return theme.muted
        return (
            theme.broken if row.is_violation and row.kind is not HistoryRowKind.MOVE else theme.text
        )


class HistoryList(QListWidget):
    """Shows rows. The lines after ``last_past_row`` have not happened at the displayed time.

    Each signal is emitted with a row.
    """

    chosen = Signal(object)
    link_chosen = Signal(object)
    why_wanted = Signal(object)
    edit_wanted = Signal(object)
    delete_wanted = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self.rows: list[Row] = []
        self.present_row = self.last_past_row = -1
        self.theme = LIGHT
        self._digits = 0
        self._keeps_present = False
        self.verticalScrollBar().actionTriggered.connect(self._release_present)
        self._row_parts = lru_cache(_CACHED_ROWS)(_row_parts)
        self.setAccessibleName("History")
        self.setAccessibleDescription(
            native_keys(
                "Press Enter to go to a line, and press it again to ask why it happened. Press Shift+Enter to "
                "expand or compare."
            )
        )
        self.setStyleSheet("QListView { border: none; outline: none; }")
        self.setItemDelegate(_RowDelegate(self))
        self.setResizeMode(QListWidget.ResizeMode.Adjust)
        self.setWordWrap(True)
        self.setAutoScroll(False)
        self.setVerticalScrollMode(QListWidget.ScrollMode.ScrollPerItem)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setMouseTracking(True)
        self.viewport().setCursor(Qt.CursorShape.PointingHandCursor)

    @property
    def current(self) -> Row | None:
        """The row that the keyboard acts on."""
        return self.rows[self.currentRow()] if self.currentRow() >= 0 else None

    def parts(self, at: int) -> _Parts:
        """Return the rectangles of the text, the note, the link and “Why?” within a row.

        They are cached, because Qt asks for all heights after each new row. Do not change them.
        """
        row = self.rows[at]
        top = _PADDING + (_GAP if at and row.term != self.rows[at - 1].term else 0)
        style = _RowStyle(
            self.viewport().width(), self._digits, self.font(), self, self.logicalDpiY()
        )
        return self._row_parts(row, top, style)

    def show_rows(self, rows: list[Row], count: int, told: int) -> None:
        """Show these rows after ``count`` events, and mark the last line among the first ``told`` events."""
        past = [at for at, row in enumerate(rows) if row.is_line and row.number < max(count, told)]
        present = next((at for at in reversed(past) if rows[at].number < told), -1)
        old, current = self.rows, self.current
        if (last_past := max(past, default=-1)) != self.last_past_row:
            self.last_past_row = last_past
            self.viewport().update()
        if present == self.present_row and (rows is old or rows == old):
            return
        # If the user has scrolled away to read, only another present line scrolls the list.
        was_present = old[self.present_row].number if self.present_row >= 0 else -1
        follows = present >= 0 and rows[present].number != was_present
        if (
            follows
            and present == self.present_row
            and rows[present].kind is not HistoryRowKind.LAST_SIGNIFICANT
        ):
            follows = self.visualItemRect(self.item(present)).intersects(self.viewport().rect())
        while self.count() > len(rows):
            self.takeItem(self.count() - 1)
        self.rows, self.present_row = rows, present
        if rows != old:
            self._name_items(old)
        self.viewport().update()
        if follows:
            self.setCurrentRow(present)
            self._scroll_to(present)
        elif current in rows:
            self.setCurrentRow(rows.index(current))

    def _scroll_to(self, at: int) -> None:
        """Show a row. The list begins with a whole row, unless this one is too high to be read that way."""
        self._keeps_present = at == self.present_row
        modes = QListWidget.ScrollMode
        is_too_high = self.isVisible() and self.sizeHintForRow(at) > self.viewport().height()
        self.setVerticalScrollMode(modes.ScrollPerPixel if is_too_high else modes.ScrollPerItem)
        self.scrollToItem(self.item(at))

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Keep the present line in view, unless the user has scrolled away from it."""
        super().resizeEvent(event)
        if self._keeps_present and self.present_row >= 0:
            self._scroll_to(self.present_row)

    def _release_present(self) -> None:
        self._keeps_present = False

    @guarded
    def scrollContentsBy(self, dx: int, dy: int) -> None:
        """Paint all rows again, because the edges cut other lines."""
        super().scrollContentsBy(dx, dy)
        self.viewport().update()

    def _name_items(self, old: list[Row]) -> None:
        """Give each row an item with its text for screen readers."""
        self._digits = max(len(row.margin) for row in self.rows) if self.rows else 0
        for at, row in enumerate(self.rows):
            if at >= len(old):
                self.addItem(_spoken(row))
            elif row != old[at]:
                self.item(at).setText(_spoken(row))
        self.scheduleDelayedItemsLayout()

    @guarded
    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Report a click on a row, on its link or on “Why?”."""
        super().mouseReleaseEvent(event)
        place = event.position().toPoint()
        at = self.indexAt(place).row()
        if at < 0 or at != self.currentRow() or event.button() is not Qt.MouseButton.LeftButton:
            return
        row, (_, _, link, why) = self.rows[at], self.parts(at)
        if row.is_line and place.x() >= why.left():
            self.why_wanted.emit(row)
        elif row.link and place.x() >= link.left():
            self.link_chosen.emit(row)
        else:
            self.chosen.emit(row)

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Keep the keys that act on the current row, although they are also shortcuts of the window."""
        if event.type() != QEvent.Type.ShortcutOverride or self.current is None:
            return super().event(event)
        has_name = self.current.kind in (HistoryRowKind.FORK, HistoryRowKind.BOOKMARK)
        keys = (*_ENTER, *_DELETE, Qt.Key.Key_F2) if has_name else _ENTER
        return keep_keys(event, keys) or super().event(event)

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Act on the current row. The arrow keys make the moves that they pass."""
        row, key = self.current, event.key()
        if row and key in _ENTER:
            has_shift = event.modifiers() & Qt.KeyboardModifier.ShiftModifier
            (self.link_chosen if has_shift else self.chosen).emit(row)
        elif row and key in (*_DELETE, Qt.Key.Key_F2):
            (self.delete_wanted if key in _DELETE else self.edit_wanted).emit(row)
        else:
            super().keyPressEvent(event)
            if self.current is not None and self.current is not row:
                self._scroll_to(self.currentRow())
                is_other = self.currentRow() != self.present_row
                if self.current.kind is HistoryRowKind.MOVE and is_other:
                    self.chosen.emit(self.current)


def _spoken(row: Row) -> str:
    """Return a row for screen readers."""
    term = f"Term {row.term}" if row.is_line and row.term else ""
    return ", ".join(filter(None, (row.margin, row.text, row.note, row.link, term)))
