"""Read the column of a challenge, and type actions."""

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel

from raftviz.ui.stage.ring.dialogs import ActPrompt
from raftviz.ui.teaching.lessons.column.panel import LessonPanel
from tests.ui.user import Person


def place(person: Person) -> LessonPanel:
    view = person.window.panels["lessons"].view
    assert isinstance(view, LessonPanel)
    return view


def words(person: Person) -> str:
    labels = place(person).findChildren(QLabel)
    return "\n".join(label.text() for label in labels if label.isVisible())


def type_action(person: Person, text: str) -> None:
    """Type an action into the dialog that the key : opens."""
    person.press(":")
    (prompt,) = (d for d in person.window.findChildren(ActPrompt) if d.isVisible())
    prompt.line.setText(text)
    QTest.keyClick(prompt.line, Qt.Key.Key_Return)
    person.return_to_window()
