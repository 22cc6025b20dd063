"""Types a value into the editor of a setting."""

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

LEFT, Key = Qt.MouseButton.LeftButton, Qt.Key


def type_value(editor, text):
    editor.field.setFocus()
    editor.field.selectAll()
    QTest.keyClicks(editor.field, text)
    QTest.keyClick(editor.field, Key.Key_Return)
