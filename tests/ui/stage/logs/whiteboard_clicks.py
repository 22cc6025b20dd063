"""Finds and clicks places in the logs on the whiteboard."""

from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

LEFT = Qt.MouseButton.LeftButton


def middle(box):
    return QPoint(*map(round, box.at(0.5, 0.5)))


def thing(person, name):
    return next(found for found in person.window.logs.accessible_things() if found.name == name)


def click(person, *names):
    """Click the places with these tooltips, and watch each move to its end."""
    for name in names:
        QTest.mouseClick(person.window.logs.viewport(), LEFT, pos=middle(thing(person, name).box))
        person.wait(12, frames=50)


def open_mishaps(person, name):
    """Click the arrow beside the move with this tooltip, and return the menu."""
    arrow = thing(person, f"Lose or hold: {name}")
    QTest.mouseClick(person.window.logs.viewport(), LEFT, pos=middle(arrow.box))
    return QApplication.activePopupWidget()


def click_with_mishap(person, name, mishap):
    """Make a move with the mishap whose title begins with these words, such as “Hold the request”."""
    menu = open_mishaps(person, name)
    entry = next(entry for entry in menu.actions() if entry.text().startswith(mishap))
    QTest.mouseClick(menu, LEFT, pos=menu.actionGeometry(entry).center())
    person.window.controller.finish_move()
