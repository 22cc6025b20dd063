"""Reads and clicks the rows of *History*."""

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.ui.panels.history.rows import HistoryRowKind


def history(person):
    return person.window.panels["story"].view


def rows(person, *kinds):
    """Return the rows of these kinds, or all rows."""
    return [row for row in history(person).list.rows if row.kind in (kinds or HistoryRowKind)]


def row_with(person, words):
    return next(row for row in rows(person) if words in row.text)


def focus(person, row):
    """Make a row the current one, and return the list."""
    listed = history(person).list
    listed.setFocus()
    listed.setCurrentRow(listed.rows.index(row))
    return listed


def click_row(person, row, part="text"):
    """Click the text, the link or “Why?” of a row."""
    QApplication.processEvents()
    listed = history(person).list
    at = listed.rows.index(row)
    listed.scrollToItem(listed.item(at))
    box = listed.parts(at)[("text", "note", "link", "why").index(part)]
    place = listed.visualItemRect(listed.item(at)).topLeft() + box.center()
    QTest.mouseClick(listed.viewport(), Qt.MouseButton.LeftButton, pos=place)
