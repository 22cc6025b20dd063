"""*Write Raft* is the last chapter: on Home, in the list of lessons, and after the summaries."""

import pytest
from PySide6.QtWidgets import QAbstractButton, QLabel

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.extras.check.window.dialog import TargetDialog
from raftviz.teaching.lessons.progress.course import Course
from raftviz.teaching.lessons.progress.progress_tables import FINISHED
from raftviz.teaching.write_raft.exercises import EXERCISES
from raftviz.ui.base.activities import Activities, Activity
from raftviz.ui.teaching.lessons.cards.exercise_offer import ExerciseOffer
from tests.teaching.lessons.sample_lessons import solve_exercises
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.slow

FIRST, SECOND, *_ = EXERCISES


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings()))


def solve(person: Person, rule: str) -> None:
    solve_exercises(person.window.lessons.progress.store, rule)


def shown_exercise(person: Person) -> str:
    assert person.window.context.get(Activities).current is Activity.EXERCISE
    return person.window.lab.rule


def open_summary(person: Person, name: str):
    lessons = person.window.lessons
    assert lessons.open(name)
    lessons.steps.go(len(lessons.run.lesson.steps) - 1)
    return person.window.panels["lessons"].view


def test_home_counts_the_solved_exercises(person: Person) -> None:
    solve(person, "quorum")
    person.home()
    texts = [label.text() for label in person.window.home.page.sheet.findChildren(QLabel)]
    assert any(text.endswith(f"\n1 of {len(EXERCISES)} exercises solved") for text in texts)


def test_home_opens_the_first_unsolved_exercise(person: Person) -> None:
    solve(person, FIRST)
    person.home()["write-raft"].click()
    assert shown_exercise(person) == SECOND


def test_the_list_marks_a_newly_solved_exercise(person: Person) -> None:
    person.home("learn")
    solve(person, "quorum")
    rows = person.home("learn")
    assert [rule for rule in EXERCISES if rows[rule].accessibleDescription() == "Solved"] == [
        "quorum"
    ]


def test_a_row_opens_its_exercise(person: Person) -> None:
    person.home("learn")["back_off"].click()
    assert shown_exercise(person) == "back_off"


@pytest.mark.parametrize("sheet", ["", "learn"])
def test_the_check_of_an_implementation_is_one_click_away(person: Person, sheet: str) -> None:
    person.home(sheet)["check-implementation"].click()
    dialog = person.window.findChild(TargetDialog)
    assert dialog.isVisible()
    dialog.reject()


@pytest.mark.long
def test_the_last_lesson_leads_to_the_chapter(person: Person) -> None:
    store = person.window.lessons.progress.store
    *earlier, last = Course(store).lessons
    for lesson in earlier:
        store.step_done(lesson.name, FINISHED)
    on = open_summary(person, last.name).buttons.on
    on.click()
    assert on.accessibleName() == "Next: Write Raft"
    on.click()
    assert shown_exercise(person) == FIRST


@pytest.mark.long
@pytest.mark.usefixtures("shipped")
def test_a_summary_opens_its_exercise_and_gets_the_student_back(person: Person) -> None:
    offer = open_summary(person, "who-may-lead").findChild(ExerciseOffer)
    summary = person.window.lessons.run.number
    offer.findChild(QAbstractButton, "log_is_up_to_date").click()
    assert shown_exercise(person) == "log_is_up_to_date"
    person.window.lab.go_back()
    assert person.window.lessons.run.number == summary
