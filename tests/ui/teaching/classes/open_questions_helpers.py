"""Helpers and samples that `test_open_questions.py` shares with other tests."""

from tests.ui.teaching.classes.class_window import press
from tests.ui.user import Person


def next_stop(person: Person) -> None:
    press(person, "present-next")
    if person.session.playback.playing:
        press(person, "present-next")
