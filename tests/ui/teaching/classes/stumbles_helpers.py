"""Helpers and samples that `test_stumbles.py` shares with other tests."""

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QWidget


def type_at(widget: QWidget, text: str) -> None:
    """Give a widget the focus, and type a text. Each key goes to the widget that then has the focus."""
    widget.activateWindow()
    widget.setFocus()
    for key in text:
        QApplication.processEvents()
        QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_Return if key == "\n" else key)
