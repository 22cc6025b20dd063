"""A ``{point}`` in the window, in a poll, on a handout and on a page."""

from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from raftviz.core.session.selection import PickedServer
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.running.step_progress import Poll
from raftviz.teaching.lessons.sharing.shared_run import shared_step
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.teaching.lessons.handouts.handout import handout
from raftviz.ui.teaching.lessons.picture_answers_form import verdict_icon
from raftviz.ui.teaching.lessons.question_card import PredictCard
from tests.teaching.lessons.point_lessons import ENTRIES, HEAD, LESSON, SERVERS
from tests.teaching.lessons.sample_lessons import lesson
from tests.ui.teaching.share.pages import everything_in, write_page
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.slow


@pytest.fixture
def person(shared_window: SharedWindow, tmp_path: Path) -> Person:
    person = shared_window.open(Session.of_settings(Settings()))
    (path := tmp_path / "point.md").write_text(LESSON, encoding="utf-8")
    assert person.window.lessons.open(str(path))
    person.window.lessons.audience.set_polling(polling=False)
    return person


def card(person: Person) -> PredictCard:
    return person.window.panels["lessons"].view.findChildren(PredictCard)[-1]


def test_the_stage_and_the_keyboard_change_the_same_marks(person: Person) -> None:
    controller, form = person.window.controller, card(person).pointer
    controller.picture_question.choose(PickedServer(1))
    controller.picture_question.choose(PickedServer(2))
    QTest.keyClick(form.buttons[1], Qt.Key.Key_Space)
    assert controller.picture_question.marked == {PickedServer(2)}
    assert [value for value, button in form.buttons.items() if button.isChecked()] == [2]


def test_the_answer_shows_right_wrong_and_missed_objects(person: Person) -> None:
    form = card(person).pointer
    for button in (form.buttons[1], form.buttons[8], form.confirm):
        button.click()
    verdicts = map(
        person.window.controller.picture_question.verdict, map(PickedServer, range(1, 6))
    )
    assert [*verdicts] == ["right", "missed", "missed", "wrong", None]
    assert card(person).pointer.buttons[2].property("missed")


def test_no_answer_is_suggested_before_a_mark(person: Person) -> None:
    assert not card(person).pointer.confirm.isEnabled()


def test_none_of_them_replaces_the_marks(person: Person) -> None:
    form = card(person).pointer
    for button in (form.buttons[1], form.none, form.confirm):
        button.click()
    assert [answer.value for answer in person.window.lessons.run.current.answers.values()] == [0]


def test_one_click_answers_a_question_with_one_right_object(person: Person) -> None:
    person.window.lessons.steps.go(1)
    asked = person.window.controller.picture_question
    asked.choose(max(asked.candidates, key=lambda picked: picked.flight_id))
    assert [answer.is_right for answer in person.window.lessons.run.current.answers.values()] == [
        True
    ]


def test_a_poll_marks_each_right_object(person: Person) -> None:
    person.window.lessons.audience.set_polling(polling=True)
    assert len(card(person).poll.hands) == 6
    person.window.lessons.steps.answer(1, Poll((9, 2, 8, 1, 0, 0)))
    assert ["✓" in row for row in card(person).result.rows] == [True] * 3 + [False] * 3


@pytest.mark.usefixtures("qapp")
def test_only_the_handout_with_answers_names_the_right_set() -> None:
    of, answer = lesson(ENTRIES, HEAD), "S2 entry 3, S2 entry 4"
    assert handout(of).count("☐") == 7
    assert answer not in handout(of)
    assert answer in handout(of, answers=True)


@pytest.mark.usefixtures("qapp")
def test_a_page_has_the_right_set(tmp_path: Path) -> None:
    text = everything_in(write_page(tmp_path / "a.html", shared_step(lesson(SERVERS, HEAD), 0)))
    assert '"isSeveral": true' in text
    assert '"correct": 7' in text


def test_the_buttons_have_the_signs_of_the_stage(person: Person) -> None:
    form = card(person).pointer
    for button in (form.buttons[1], form.buttons[8], form.confirm):
        button.click()
    for value, verdict in {1: "right", 2: "missed", 8: "wrong"}.items():
        shown = card(person).pointer.buttons[value].icon().pixmap(20)
        assert shown.toImage() == verdict_icon(verdict, LIGHT).pixmap(20).toImage()
