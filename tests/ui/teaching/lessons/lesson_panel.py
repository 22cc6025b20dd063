"""Reads and operates the lesson panel and the lesson that runs in it."""

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel

from raftviz.core.sim.actions.types import Crash
from raftviz.teaching.lessons.parsing.editions import work_keys
from raftviz.ui.base.widgets.buttons import OptionButton
from raftviz.ui.teaching.lessons.column.panel import LessonPanel
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.questions.question_card import PredictCard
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


def panel(person: Person) -> LessonPanel:
    person.window.context.show_panel("lessons")
    view = person.window.panels["lessons"].view
    assert isinstance(view, LessonPanel)
    return view


def crash_leader(lessons: LessonController) -> None:
    lessons.run.session.dispatch(Crash(1))
    lessons.run.observe()
    lessons.active.update()


def earned(lessons: LessonController) -> int:
    return len(lessons.progress.store.evidence.attempts(work_keys(lessons.run.lesson)))


def reopen(lessons: LessonController):
    name = str(lessons.source)
    lessons.close()
    lessons.resume(name)
    return lessons.run
