"""What a student does before opening an assignment costs no points."""

import sqlite3
from contextlib import closing

import pytest

from raftviz.compat.archived_lessons import first_edition
from raftviz.teaching.homework.hand_in import submission_of
from raftviz.teaching.lessons.library.source import GeneratedLesson, LessonText
from raftviz.teaching.lessons.running.step_progress import Poll
from raftviz.ui.teaching.homework.controller import HomeworkController
from raftviz.ui.teaching.homework.item_list import ItemList
from tests.ui.teaching.homework.homework_window import open_item, shown, state
from tests.ui.teaching.homework.later_assignment import person, receive
from tests.ui.user import Person

__all__ = ["person"]  # fixtures

pytestmark = pytest.mark.slow

WRONG, CORRECT = 0, 1
FAILURES = {
    "show me": lambda steps: steps.show_me(),
    "wrong answer": lambda steps: steps.answer(WRONG),
    "skip": lambda steps: steps.go(1),
    "vote": lambda steps: steps.answer(CORRECT, Poll((0, 1, 0))),
}


def study(person: Person):
    """Open the lesson outside of the homework, and return the controller of its steps."""
    name, text = first_edition("a-leader-falls")
    person.window.lessons.active.start(LessonText.read(GeneratedLesson(name, lambda: text)))
    return person.window.lessons.steps


def points_after(person: Person, answer: int) -> float:
    person.window.homework.show_list()
    open_item(person, 0)
    person.window.lessons.steps.answer(answer)
    return state(person, 0).score.points


@pytest.mark.long
@pytest.mark.parametrize("failure", FAILURES)
def test_a_failed_try_before_the_homework_costs_nothing(person, tmp_path, failure) -> None:
    FAILURES[failure](study(person))
    receive(person, tmp_path)
    assert points_after(person, CORRECT) == 1


def test_a_correct_answer_before_the_homework_counts(person, tmp_path) -> None:
    study(person).answer(CORRECT)
    receive(person, tmp_path)
    assert state(person, 0).score.points == 1


def test_a_reset_before_the_homework_is_not_reported(person, tmp_path) -> None:
    store = person.window.progress
    study(person).answer(WRONG)
    person.window.lessons.close()
    store.forget()
    receive(person, tmp_path)
    assert not submission_of(store, person.window.homework.assignment, "Ada", "7").left_out


@pytest.mark.long
@pytest.mark.parametrize("title", ["Week", "Other"])
def test_opening_homework_again_gives_no_second_try(person, tmp_path, title) -> None:
    receive(person, tmp_path)
    points_after(person, WRONG)
    person.window.homework.close()
    receive(person, tmp_path, title)
    assert points_after(person, CORRECT) == 0


@pytest.mark.long
@pytest.mark.parametrize(("is_closed", "points"), [(True, 1), (False, 0)])
def test_homework_begins_for_each_student_of_a_computer(
    person, tmp_path, is_closed, points
) -> None:
    receive(person, tmp_path)
    if is_closed:
        person.window.homework.close()
    person.window.students.choose(person.window.progress.add_student("Bob"))
    study(person).answer(WRONG)
    receive(person, tmp_path)
    assert points_after(person, CORRECT) == points


@pytest.mark.parametrize("version", [8, 9])
def test_homework_of_an_earlier_release_keeps_its_first_answers(person, tmp_path, version) -> None:
    receive(person, tmp_path)
    points_after(person, WRONG)
    person.window.lessons.close()
    with closing(sqlite3.connect(tmp_path / "progress.sqlite")) as base:
        base.executescript(f"DROP TABLE assigned; PRAGMA user_version = {version}")
        if version == 8:
            base.execute("DROP TABLE assignment")
    HomeworkController(person.window.context).show_list()
    shown(person, ItemList).reject()
    assert not state(person, 0).left


@pytest.mark.long
def test_a_locked_file_gives_no_second_try(person, tmp_path) -> None:
    receive(person, tmp_path)
    points_after(person, WRONG)
    with closing(sqlite3.connect(tmp_path / "progress.sqlite")) as base:
        base.execute("BEGIN EXCLUSIVE")
        points_after(person, CORRECT)
    assert state(person, 0).score.points == 0
