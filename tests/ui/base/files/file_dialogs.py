"""Operates file dialogs, and provides a clock that advances at each call."""

import os
from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QFileDialog, QLineEdit

from tests.ui.user import Person


def file_dialog(person: Person) -> QFileDialog:
    (dialog,) = (d for d in person.window.findChildren(QFileDialog) if d.isVisible())
    return dialog


def choose_file(person: Person, path: Path) -> None:
    """Choose a file where one is asked for: what Qt's own dialog says when that is done."""
    dialog = file_dialog(person)
    dialog.filesSelected.emit([os.fspath(path)])
    dialog.fileSelected.emit(os.fspath(path))
    dialog.reject()
    person.return_to_window()


def type_file(person: Person, path: Path) -> None:
    """Type the name of a new file where one is asked for."""
    line = file_dialog(person).findChild(QLineEdit)
    assert line is not None
    line.setText(os.fspath(path))  # key by key, a list of proposals would grab the keyboard
    QTest.keyClick(line, Qt.Key.Key_Return)
    person.return_to_window()


class FastClock:
    """A clock that advances by 0.1 seconds at each call, so that every task seems to take long."""

    def __init__(self) -> None:
        self.now_s = 0.0

    def __call__(self) -> float:
        self.now_s += 0.1
        return self.now_s
