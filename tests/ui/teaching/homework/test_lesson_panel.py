"""What the Lessons panel shows and asks while a student does homework."""

import pytest
from PySide6.QtWidgets import QLabel

from raftviz.ui.base.widgets.labels import ElidedLabel
from raftviz.ui.teaching.homework.item_list import ItemList
from raftviz.ui.teaching.lessons.column.step_navigation import StepIndicator
from tests.ui.teaching.homework.homework_window import (
    answer,
    click_show_me,
    open_item,
    person,
    shown,
)
from tests.ui.teaching.lessons.student import Student
from tests.ui.user import Person

# The assignment embeds no lesson. So the catalog has its lessons only in the first edition.
pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("first_edition_course")]

__all__ = ["person"]


def texts(person: Person) -> list[str]:
    labels = Student(person).place.findChildren(QLabel)
    return [label.text() for label in labels if label.isVisible()]


def caption(person: Person) -> str:
    return Student(person).place.findChild(ElidedLabel).accessibleName()


def left_in_step(person: Person) -> str:
    person.window.homework.bar.list.click()
    return shown(person, ItemList).states[2].left


def open_from_catalog(person: Person) -> None:
    """Open the lesson of the assigned step, as a student would after a restart."""
    shown(person, ItemList).reject()
    person.window.homework.assignment = None
    assert person.window.lessons.open("split-votes")


@pytest.mark.long
@pytest.mark.parametrize(("first", "verdict"), [("Three", "correct"), ("Five", "wrong")])
def test_a_finished_question_shows_the_answer_that_counts(
    person: Person, first: str, verdict: str
) -> None:
    answer(person, 0, first)
    open_item(person, 0)
    assert f"already answered “{first}”, which was {verdict}" in Student(person).card.note


def test_a_finished_question_leads_back_without_another_answer(person: Person) -> None:
    answer(person, 0, "Three")
    open_item(person, 0)
    Student(person).place.buttons.on.click()
    assert shown(person, ItemList).states


def test_only_a_second_answer_has_a_note_about_the_first(person: Person) -> None:
    open_item(person, 0)
    steps = person.window.lessons.steps
    steps.answer(1)
    assert not Student(person).card.note
    steps.reset()
    steps.answer(0)
    assert "“Five”" in Student(person).card.note


def test_a_question_says_that_its_solution_was_shown(person: Person) -> None:
    open_item(person, 0)
    click_show_me(person)
    person.answer("show-solution")
    person.window.lessons.steps.reset()
    assert "can't earn points" in Student(person).card.note


def test_a_question_of_the_teacher_is_not_called_a_lesson(person: Person) -> None:
    open_item(person, 1)
    person.window.lessons.steps.answer(0)
    assert caption(person) == "Homework item 2 · 3 points"
    assert not [text for text in texts(person) if "redict" in text or "lesson" in text.lower()]


def test_an_assigned_step_has_the_heading_of_its_item(person: Person) -> None:
    open_item(person, 2)
    assert caption(person) == "Homework item 3 · 4 points"
    assert person.window.lessons.run.current.step.title in texts(person)


def test_a_lesson_from_the_catalog_continues_after_the_assigned_step(person: Person) -> None:
    open_item(person, 2)
    person.window.lessons.ask_to_open("split-votes", "two-and-two")
    assert caption(person).startswith("Lesson 4")
    assert Student(person).place.buttons.on.text() == "Next"


@pytest.mark.long
@pytest.mark.parametrize(("choice", "left"), [("cancel", "1 question left"), ("skip", "")])
def test_skipping_takes_points_only_if_the_student_agrees(
    person: Person, choice: str, left: str
) -> None:
    open_from_catalog(person)
    person.window.lessons.steps.go(3)
    person.answer(choice)
    assert left_in_step(person) == left


def test_skipping_steps_without_points_does_not_ask(person: Person) -> None:
    open_from_catalog(person)
    person.window.lessons.steps.go(2)
    assert not person.is_asked()
    assert left_in_step(person)


def test_going_back_to_a_skipped_step_costs_nothing(person: Person) -> None:
    open_from_catalog(person)
    person.window.lessons.steps.begin_at(3)
    person.window.lessons.steps.back()
    assert not person.is_asked()
    assert not person.window.lessons.run.current.is_done
    assert left_in_step(person)


def test_show_me_asks_in_a_lesson_from_the_catalog(person: Person) -> None:
    open_from_catalog(person)
    person.window.lessons.steps.begin_at(2)
    person.window.lessons.steps.show_me()
    assert person.is_asked()


def test_an_item_of_one_step_shows_no_other_steps(person: Person) -> None:
    open_item(person, 2)
    assert Student(person).place.findChild(StepIndicator).isHidden()
