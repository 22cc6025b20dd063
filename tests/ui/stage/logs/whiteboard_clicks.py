"""Finds and clicks places in the logs on the whiteboard."""

from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest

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
