"""A student who does homework with a page in the window, only with the buttons that the page also has."""

from PySide6.QtWidgets import QPushButton

from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.teaching.lessons.column.step_navigation import StepButtons
from tests.ui.user import Person


def run_of(person: Person) -> LessonRun:
    return person.window.lessons.run


def buttons_of(person: Person) -> StepButtons:
    return person.window.panels["lessons"].view.buttons


def watch(person: Person) -> None:
    """Wait until the playback has stopped."""
    for _ in range(1000):
        person.wait(5, frames=2)
        if not person.session.playback.playing:
            return
    raise AssertionError("the playback does not stop")


def press(person: Person, button: QPushButton) -> None:
    assert button.isEnabled()
    assert not button.isHidden()
    button.click()
    watch(person)
