"""The editor for the body of a student's function."""

import re

from PySide6.QtCore import QEvent, QMimeData, QSize, Qt, Signal
from PySide6.QtGui import QFocusEvent, QKeyEvent, QKeySequence, QTextCursor

from raftviz.teaching.write_raft.function_text import INDENT
from raftviz.ui.base.qt.menu_keys import keep_from_shortcuts
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import TYPED_CODE_POINTS
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.numbered_text import ERROR, NumberedTextEdit
from raftviz.ui.base.widgets.python_code import PythonHighlighter

_Key, _Modifier, _Standard = Qt.Key, Qt.KeyboardModifier, QKeySequence.StandardKey
_ENTER = (_Key.Key_Return, _Key.Key_Enter)
_TABS = (_Key.Key_Tab, _Key.Key_Backtab)
_COMMAND = _Modifier.ControlModifier | _Modifier.AltModifier | _Modifier.MetaModifier
_OWN_SHORTCUTS = (_Standard.Undo, _Standard.Redo, _Standard.Save)
_ENDS_BLOCK = re.compile(r"\s*(return|raise|break|continue|pass)\b")
_FEWEST_LINES, _USUAL_LINES = 2, 10
_FRAME_PX = 22

KEYS_HELP = "Tab indents. To leave the editor, press Esc and then Tab."


class CodeEditor(NumberedTextEdit):
    """Edits Python code, with colors and automatic indentation."""

    edited = Signal()
    """Emitted when the student has changed the text."""
    submitted = Signal()
    save_wanted = Signal()

    points = TYPED_CODE_POINTS

    def __init__(self) -> None:
        super().__init__("Your code")
        self.setAccessibleDescription(KEYS_HELP)
        self.setPlaceholderText(f"Write the function's body here.\n{KEYS_HELP}")
        self.setLineWrapMode(self.LineWrapMode.NoWrap)
        self.setTabChangesFocus(False)
        self._colors = PythonHighlighter(self.document(), LIGHT)
        self._known = ""
        """The text when it was last set or reported. Qt also reports new colors as a change."""
        self.textChanged.connect(self._report)
        self.blockCountChanged.connect(self.updateGeometry)

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme and the current text size."""
        super().set_theme(theme)
        self._colors.set_theme(theme)
        self.setTabStopDistance(self.fontMetrics().horizontalAdvance(INDENT))

    def show_code(self, code: str) -> None:
        """Replace the text as one step that the student can undo."""
        if code != self.source:
            cursor, position = self.textCursor(), self.textCursor().position()
            self._known = code
            cursor.select(QTextCursor.SelectionType.Document)
            cursor.insertText(code)
            cursor.setPosition(min(position, cursor.position()))
            self.setTextCursor(cursor)

    def mark_error(self, line: int) -> None:
        """Mark the line with this number. If the editor doesn't have that line, mark none."""
        self.show_marks([(self.cursor_at(line), ERROR)] if self.has_line(line) else [])

    def has_line(self, line: int) -> bool:
        """Return whether the editor shows a line with this number."""
        return 0 <= line - self.first_number < self.blockCount()

    def _report(self) -> None:
        if self.source != self._known:
            self._known = self.source
            self.edited.emit()

    @guarded(default=QSize())
    def minimumSizeHint(self) -> QSize:
        return self._size_for(min(self.blockCount(), 2 * _FEWEST_LINES))

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        """Ask only for the lines with code. The editor gets empty lines from the room that's left."""
        return self._size_for(min(self.blockCount(), _USUAL_LINES))

    def _size_for(self, lines: int) -> QSize:
        return QSize(0, max(lines, _FEWEST_LINES) * self.fontMetrics().lineSpacing() + _FRAME_PX)

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Keep the keys for typing and editing from the window's shortcuts."""
        if isinstance(event, QKeyEvent) and _is_for_editor(event) and keep_from_shortcuts(event):
            return True
        return super().event(event)

    @guarded
    def focusOutEvent(self, event: QFocusEvent) -> None:
        self.setTabChangesFocus(False)
        super().focusOutEvent(event)

    @guarded
    def insertFromMimeData(self, source: QMimeData) -> None:
        """Paste with spaces for tabs, because Python rejects a mixture of both."""
        self.insertPlainText(source.text().expandtabs(len(INDENT)))
        self.ensureCursorVisible()

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        key, cursor = event.key(), self.textCursor()
        if key != _Key.Key_Shift:
            self.setTabChangesFocus(key == _Key.Key_Escape)
        if key == _Key.Key_Escape:
            cursor.clearSelection()
            self.setTextCursor(cursor)
        elif key in _ENTER and event.modifiers() & _Modifier.ControlModifier:
            self.submitted.emit()
        elif event.matches(_Standard.Save):
            self.save_wanted.emit()
        elif self.isReadOnly() or not self._indent(event, cursor):
            super().keyPressEvent(event)

    def _indent(self, event: QKeyEvent, cursor: QTextCursor) -> bool:
        """Handle a key that changes the indentation. Return whether it is such a key."""
        key, before = event.key(), _text_before(cursor)
        if event.modifiers() & _COMMAND:
            return False
        if key in _ENTER:
            cursor.insertText("\n" + " " * _depth_after(before))
        elif key == _Key.Key_Tab and not (cursor.hasSelection() or event.modifiers()):
            cursor.insertText(INDENT[len(before) % len(INDENT) :])
        elif key in _TABS:
            self._shift_lines(cursor, is_deeper=key == _Key.Key_Tab and not event.modifiers())
        elif key == _Key.Key_Backspace and before.isspace() and not cursor.hasSelection():
            start = cursor.position() - (len(before) - 1) % len(INDENT) - 1
            cursor.setPosition(start, QTextCursor.MoveMode.KeepAnchor)
            cursor.removeSelectedText()
        else:
            return False
        self.ensureCursorVisible()
        return True

    def _shift_lines(self, cursor: QTextCursor, *, is_deeper: bool) -> None:
        """Indent the selected lines by one level more or less."""
        document, start = self.document(), cursor.selectionStart()
        last = document.findBlock(max(start, cursor.selectionEnd() - 1)).blockNumber()
        cursor.beginEditBlock()
        for number in range(document.findBlock(start).blockNumber(), last + 1):
            line = QTextCursor(document.findBlockByNumber(number))
            if is_deeper:
                line.insertText(INDENT)
            else:
                for _ in range(min(_depth_of(line.block().text()), len(INDENT))):
                    line.deleteChar()
        cursor.endEditBlock()


def _is_for_editor(event: QKeyEvent) -> bool:
    if event.key() in _ENTER or any(map(event.matches, _OWN_SHORTCUTS)):
        return True
    return not (event.modifiers() & _COMMAND or _Key.Key_F1 <= event.key() <= _Key.Key_F35)


def _text_before(cursor: QTextCursor) -> str:
    """Return the part of the line before the cursor or its selection."""
    start = QTextCursor(cursor)
    start.setPosition(cursor.selectionStart())
    start.movePosition(QTextCursor.MoveOperation.StartOfBlock, QTextCursor.MoveMode.KeepAnchor)
    return start.selectedText()


def _depth_of(line: str) -> int:
    return len(line) - len(line.lstrip(" "))


def _depth_after(line: str) -> int:
    """Return the number of spaces with which the next line should begin."""
    code, depth = line.partition("#")[0].rstrip(), _depth_of(line)
    if code.endswith((":", "(", "[", "{")):
        return depth + len(INDENT)
    return max(0, depth - len(INDENT)) if _ENDS_BLOCK.match(code) else depth
