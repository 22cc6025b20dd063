"""The points that a student sees when handing in are those that the teacher gets."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtWidgets import QLabel
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.homework.assignment import ONE_FILE_RULE
from raftviz.teaching.homework.scoring import score
from raftviz.teaching.homework.submission import read_submission
from raftviz.ui.teaching.homework.identity_dialog import IdentityDialog
from raftviz.ui.teaching.homework.item_list import ItemList
from tests.ui.teaching.homework.homework_window import correct, identify, open_item, save_in, shown
from tests.ui.user import Person, open_window

pytestmark = pytest.mark.slow

ROUNDS = "---\ntitle: Week\n---\n\n- 4 points: [Quiz](test:practice?topics=elections&questions=1)\n"


@pytest.fixture
def person(qtbot: QtBot, tmp_path: Path) -> Iterator[Person]:
    """A student who has answered a round correctly with the id “ab12”, and is handing in."""
    (tmp_path / "week.plan.md").write_text(ROUNDS, encoding="utf-8")
    with open_window(qtbot, Session.of_settings(Settings())) as student:
        lessons = student.window.lessons
        student.drop(tmp_path / "week.plan.md")
        identify(student, "Ada", "ab12")
        open_item(student, 0)
        qtbot.waitUntil(lambda: lessons.run is not None, timeout=60_000)
        lessons.steps.answer(
            lessons.run.questions.correct_answer(lessons.run.current.question).value
        )
        student.window.homework.hand_in()
        yield student


def graded(person: Person, folder: Path) -> float:
    submission = read_submission(save_in(person, folder).read_bytes())
    person.answer("close")
    return score(person.window.homework.assignment, submission).total


@pytest.mark.long
def test_the_dialog_says_that_one_file_counts(person: Person) -> None:
    dialog = shown(person, IdentityDialog)
    assert any(ONE_FILE_RULE in label.text() for label in dialog.findChildren(QLabel))
    dialog.reject()


@pytest.mark.long
def test_the_list_of_items_already_says_that_one_file_counts(person: Person) -> None:
    shown(person, IdentityDialog).reject()
    person.window.homework.show_list()
    labels = shown(person, ItemList).findChildren(QLabel)
    assert any(ONE_FILE_RULE in label.text() for label in labels)


@pytest.mark.long
def test_another_id_under_the_same_name_saves_nothing(person: Person) -> None:
    identify(person, "Ada", "ab21")
    assert shown(person, IdentityDialog).error.text()
    assert person.window.progress.student_id() == "ab12"
    shown(person, IdentityDialog).reject()


def back_to_list(person: Person) -> None:
    shown(person, IdentityDialog).reject()
    person.window.homework.show_list()


def test_the_rounds_of_a_corrected_id_are_open(person: Person) -> None:
    back_to_list(person)
    correct(person, "Ada", "ab21")
    assert shown(person, ItemList).states[0].left


def test_the_first_id_brings_its_rounds_back(person: Person, tmp_path: Path) -> None:
    back_to_list(person)
    correct(person, "Ada", "ab21")
    correct(person, "Ada", "ab12")
    shown(person, ItemList).hand_in.click()
    identify(person, "Ada", "ab12")
    assert graded(person, tmp_path) == 4


def test_another_name_and_case_keep_the_rounds(person: Person, tmp_path: Path) -> None:
    back_to_list(person)
    correct(person, "Ada Lovelace", "AB12")
    shown(person, ItemList).hand_in.click()
    identify(person, "Ada Lovelace", "AB12")
    assert graded(person, tmp_path) == 4
