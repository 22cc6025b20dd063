"""Helpers and samples that `test_panel.py` shares with other tests."""

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel

from raftviz.ui.base.widgets.buttons import OptionButton
from raftviz.ui.teaching.lessons.panel import LessonPanel
from raftviz.ui.teaching.lessons.question_card import PredictCard
from tests.ui.user import Person


def card(place: LessonPanel) -> PredictCard:
    return place.findChildren(PredictCard)[-1]


def choice(place: LessonPanel, text: str) -> OptionButton:
    """The answer with this text, wherever it stands."""
    return next(button for button in card(place).choices if text in button.text().split())


def words(place: LessonPanel) -> str:
    return "\n".join(label.text() for label in place.findChildren(QLabel) if label.isVisible())


def click(button: object) -> None:
    QTest.mouseClick(button, Qt.MouseButton.LeftButton)


def runs(person: Person, server: int) -> bool:
    return person.state.hosts[server].is_up


def play(person: Person) -> None:
    """Play until playback pauses."""
    while person.session.playback.playing:
        person.wait(0.25, frames=1)
