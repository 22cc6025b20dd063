"""Operates the panel for writing Raft, with a trial whose reports a test chooses."""

from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QFileDialog, QPushButton

from raftviz.tools.search.search_process import News
from raftviz.ui.teaching.write_raft.panel import LabView
from tests.ui.user import Person


class Trial:
    """A trial whose reports a test chooses."""

    def __init__(self, request: object) -> None:
        self.request = request
        self.reports: list[News] = []

    def poll(self) -> News | None:
        return self.reports.pop(0) if self.reports else None

    def stop(self) -> None:
        pass


def panel(person: Person) -> LabView:
    view = person.window.panels["write-raft"].view
    assert isinstance(view, LabView)
    return view


def click(person: Person, name: str) -> None:
    button = panel(person).findChild(QPushButton, name)
    assert button is not None
    assert button.isVisible(), f"{name} is hidden"
    QTest.mouseClick(button, Qt.MouseButton.LeftButton)
    QApplication.processEvents()


def pick(person: Person, button_name: str, words: str) -> None:
    """Choose the entry with these words from a button's menu."""
    menu = panel(person).findChild(QPushButton, button_name).menu()
    menu.aboutToShow.emit()
    (entry,) = (action for action in menu.actions() if words in action.text())
    entry.trigger()
    QApplication.processEvents()


def choose(person: Person, path: Path) -> None:
    """Choose a file in the open dialog."""
    (dialog,) = (d for d in person.window.findChildren(QFileDialog) if d.isVisible())
    dialog.fileSelected.emit(str(path))
    dialog.reject()
    person.return_to_window()
