"""Tests of lessons in presenter mode, with polls and notes for the teacher."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.ui.teaching.lessons.column.panel import LessonPanel
from raftviz.ui.teaching.lessons.questions.question_card import PredictCard
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.slow


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    person = shared_window.open(Session.of_settings(Settings(seed=4)))
    person.window.lessons.open("a-leader-falls")
    return person


def place(person: Person) -> LessonPanel:
    view = person.window.panels["lessons"].view
    assert isinstance(view, LessonPanel)
    return view


def card(person: Person) -> PredictCard:
    return place(person).findChildren(PredictCard)[-1]


def words(person: Person) -> str:
    labels = place(person).findChildren(QLabel)
    return "\n".join(label.text() for label in labels if label.isVisible())


def raise_hands(person: Person, *hands: int) -> None:
    """The teacher types a number a row, goes on with Enter, and lets the model answer with it, too."""
    form = card(person).poll
    assert form is not None
    form.hands[0].setFocus()
    form.hands[0].selectAll()
    for count in hands:
        QTest.keyClicks(person.window.focusWidget(), str(count))
        QTest.keyClick(person.window.focusWidget(), Qt.Key.Key_Return)
    QTest.keyClick(person.window.focusWidget(), Qt.Key.Key_Return)
    while person.session.playback.playing:
        person.wait(0.25, frames=1)


def to_the_question(person: Person) -> None:
    """Go to the second step, and crash the leader."""
    person.window.lessons.steps.go(1)
    person.press("1")
    person.press("K")


class TestBeforeAHall:
    @pytest.mark.long
    def test_the_lesson_stays_beside_the_picture_and_its_words_are_larger(
        self, person: Person
    ) -> None:
        def size() -> float:
            (text,) = (x for x in place(person).findChildren(QLabel) if "heartbeat" in x.text())
            return text.font().pointSizeF()

        before = size()
        person.press("F11")
        panels = person.window.panels
        assert panels["lessons"].isVisible()
        assert not panels["inspector"].isVisible()
        assert size() > 1.2 * before
        person.press("F11")
        assert size() == pytest.approx(before)
        assert panels["lessons"].isVisible()

    def test_without_a_lesson_there_is_only_the_picture(self, person: Person) -> None:
        person.press("Ctrl+Shift+W")
        person.press("F11")
        assert not person.window.context.panel_widgets["lessons"].isVisible()


class TestAPoll:
    @pytest.mark.long
    def test_hands_are_counted_and_stand_beside_the_models_answer(self, person: Person) -> None:
        person.press("F11")
        to_the_question(person)
        form = card(person).poll
        assert form is not None
        rows = [field.accessibleName() for field in form.hands]
        right = next(at for at, row in enumerate(rows) if "Ask the other servers" in row)
        raise_hands(person, *(17 if at == right else 4 for at in range(3)))
        assert "17 of 25 students" in words(person)
        result = card(person).result
        assert result is not None
        assert [row.is_right for row in result.rows] == [at == right for at in range(3)]

    @pytest.mark.long
    def test_it_can_be_had_in_the_window_too_and_be_left_again(self, person: Person) -> None:
        to_the_question(person)
        assert card(person).poll is None
        person.press("Ctrl+Alt+V")
        assert card(person).poll is not None
        person.window.command_actions["leave-mode"].trigger()
        assert len(card(person).choices) == 3

    @pytest.mark.long
    @pytest.mark.parametrize("commands", [["poll"], ["leave-mode", "poll"], ["theme"], ["present"]])
    def test_the_numbers_stay(self, person: Person, commands: list[str]) -> None:
        to_the_question(person)
        person.press("Ctrl+Alt+V")
        card(person).poll.hands[1].setValue(7)
        for command in commands:
            person.window.command_actions[command].trigger()
        assert [hands.value() for hands in card(person).poll.hands] == [0, 7, 0]

    @pytest.mark.long
    def test_what_a_class_foretells_is_nobodys_progress(self, person: Person) -> None:
        person.press("F11")
        to_the_question(person)
        raise_hands(person, 9, 0, 0)
        lessons = person.window.lessons
        assert lessons.run is not None
        assert lessons.progress.store.progress_in(lessons.run.lesson.ids).answered_questions == 0

    @pytest.mark.long
    def test_a_class_that_votes_again_sees_both_results(self, person: Person) -> None:
        person.press("F11")
        to_the_question(person)
        form = card(person).poll
        assert form is not None
        for field, count in zip(form.hands, (9, 8, 7), strict=True):
            field.setValue(count)
        QTest.mouseClick(form.again, Qt.MouseButton.LeftButton)

        second = card(person).poll
        assert second is not None
        assert not second.again.isVisible()
        assert [field.value() for field in second.hands] == [0, 0, 0]
        raise_hands(person, 1, 20, 3)
        result = card(person).result
        assert result is not None
        counts = [label.text() for label in result.findChildren(QLabel) if label.text().isdigit()]
        assert counts == ["9", "1", "8", "20", "7", "3"]

    @pytest.mark.long
    def test_a_draw_is_answered_as_well(self, person: Person) -> None:
        person.press("F11")
        to_the_question(person)
        raise_hands(person, 0, 2, 2)
        assert "2 of 4 students" in words(person)


class TestNotes:
    @pytest.mark.long
    def test_they_are_shown_when_asked_for_and_follow_the_steps(self, person: Person) -> None:
        person.press("F11")
        note = person.window.presenter.note
        assert "This question repeats" not in words(person)
        person.press("F9")
        assert "This question repeats the main rule" in note.text()
        to_the_question(person)
        assert "This question repeats" not in note.text()
        person.press("F9")
        assert not note.isVisible()

    def test_a_student_never_sees_them(self, person: Person) -> None:
        person.press("F9")
        assert "This question repeats" not in person.window.presenter.note.text()
        assert "This question repeats" not in words(person)

    def test_leaving_the_stage_takes_them_away(self, person: Person) -> None:
        person.press("F11")
        person.press("F9")
        person.press("F11")
        assert not person.window.presenter.note.isVisible()
