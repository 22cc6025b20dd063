"""Helpers and samples that `test_slide_layout.py` shares with other tests."""

from PySide6.QtWidgets import QApplication

from tests.ui.user import Person


def resize(person: Person, width: int, height: int) -> None:
    person.window.showNormal()
    person.window.resize(width, height)
    for _ in range(3):
        QApplication.processEvents()
