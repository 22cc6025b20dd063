"""The course leads past its optional lesson, and offers it after a later lesson."""

import pytest
from PySide6.QtWidgets import QAbstractButton, QLabel

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.parsing.outline import lesson_numbers, main_path, shipped_summaries
from raftviz.teaching.lessons.progress.course import Course
from raftviz.teaching.lessons.progress.progress_tables import FINISHED
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.rounds.topics import TOPICS
from raftviz.ui.home.tiles import CourseProgress
from tests.teaching.lessons.sample_lessons import complete_steps, solve_exercises
from tests.ui.user import Person, SharedWindow

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

BEFORE, OPTIONAL, OFFERING = "split-votes", "election-timeouts", "replicating-a-command"


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings()))


def finish(store: ProgressStore, *numbers: int) -> ProgressStore:
    for name, number in lesson_numbers().items():
        if number in numbers:
            store.step_done(name, FINISHED)
    return store


def suggested_after(store: ProgressStore, name: str = "") -> int:
    return Course(store).next_step(str(find_lesson(name)) if name else "").number


def end_of(person: Person, name: str) -> tuple[str, str]:
    """Return the main button and the texts of the closing screen of a lesson."""
    lessons = person.window.lessons
    lessons.open(name)
    panel = person.window.panels["lessons"].view
    lessons.steps.go(len(lessons.run.lesson.steps) - 1)
    panel.buttons.on.click()
    labels = (label for label in panel.findChildren(QLabel) if label.isVisibleTo(panel))
    return panel.buttons.on.accessibleName(), " ".join(label.text() for label in labels)


def test_only_lesson_5_is_not_on_the_main_path():
    numbers = lesson_numbers()
    assert [numbers[name] for name in numbers if name not in main_path()] == [5]


@pytest.mark.parametrize(
    ("finished", "last", "following"),
    [
        ((1, 2, 3, 4), BEFORE, 6),
        ((1, 2, 3, 4), "", 6),
        ((1, 2, 3, 4, 6), OFFERING, 7),
        ((1, 2, 3, 4, 5), OPTIONAL, 6),
        ((1, 2, 3, 4, 5, 6), OPTIONAL, 7),
        ((1, 2, 4, 5, 6), OPTIONAL, 3),
        ((1, 2, 3, 4, *range(6, 20)), "where-do-the-servers-go", 5),
    ],
)
def test_the_main_path_comes_first(finished, last, following):
    store = finish(ProgressStore(), *finished)
    solve_exercises(store)
    assert suggested_after(store, last) == following


@pytest.mark.parametrize(("last", "following"), [(OPTIONAL, 5), (BEFORE, 6)])
def test_a_begun_optional_lesson_continues_until_the_student_opens_another(last, following):
    store = finish(ProgressStore(), 1, 2, 3, 4)
    complete_steps(store, OPTIONAL)
    assert suggested_after(store, last) == following


def test_the_challenges_of_its_chapter_lead_past_it():
    store = finish(ProgressStore(), 4)
    for item in Course(store).chapters["Elections"]:
        if item.is_challenge:
            store.step_done(item.name, FINISHED)
    assert suggested_after(store, "leaderless") == 6


def test_a_finished_optional_lesson_is_not_offered():
    assert Course(finish(ProgressStore(), 5)).optional_after(OFFERING) == []


@pytest.mark.parametrize(
    ("finished", "name", "skipped"),
    [((), BEFORE, [5]), ((5,), BEFORE, []), ((), OFFERING, []), ((), "leaderless", [])],
)
def test_it_is_skipped_only_after_the_lesson_before_it(finished, name, skipped):
    course = Course(finish(ProgressStore(), *finished))
    assert [item.number for item in course.skipped_after(name)] == skipped


def test_the_lesson_before_it_says_that_it_is_skipped(person):
    assert "We'll skip lesson 5" in end_of(person, BEFORE)[1]


def test_the_end_of_a_lesson_leads_to_the_practice_of_its_rules(person):
    end_of(person, "a-leader-falls")
    person.window.panels["lessons"].view.findChild(QAbstractButton, "practice").click()
    assert person.window.home.page.sheet.id == "practice"


def test_a_lesson_without_a_rule_to_practice_does_not_offer_practice(person):
    assert "Practice" not in end_of(person, "why-agree")[1]


def test_no_case_and_no_topic_of_practice_needs_an_optional_lesson():
    needed = {found.needs or found.optional_after for found in shipped_summaries()} - {""}
    needed.update(*(topic.place.lessons for topic in TOPICS.values()))
    assert needed & lesson_numbers().keys() <= {*main_path()}


@pytest.mark.long
def test_the_count_and_the_bar_agree_with_the_ticks_in_the_list(person):
    finish(person.window.lessons.progress.store, 1, 2, 3, 4, 5)
    person.home("")
    bar = person.window.home.page.sheet.findChild(CourseProgress)
    assert bar.accessibleName().startswith("5 of 19 lessons finished\n")
    assert bar.part == 5 / 19


@pytest.mark.long
def test_the_course_says_when_to_take_it(person):
    description = person.home("learn")[OPTIONAL].accessibleDescription()
    assert description.startswith("Optional; do lesson 6 first")


def test_the_advice_ends_once_the_student_has_followed_it():
    assert Course(finish(ProgressStore(), 6)).numbered_lessons[4].result == "optional"


@pytest.mark.parametrize("last", ["who-may-lead", "what-is-committed"])
def test_no_new_lesson_is_suggested_while_an_earlier_one_is_left_out(last):
    assert suggested_after(finish(ProgressStore(), 1, 2, 9), last) == 3


def test_a_student_who_enters_the_course_later_goes_on_from_there():
    assert suggested_after(finish(ProgressStore(), 9), "who-may-lead") == 10


def test_a_begun_lesson_is_suggested_before_an_earlier_one():
    store = finish(ProgressStore(), 1, 2)
    complete_steps(store, "what-is-committed")
    assert suggested_after(store, "what-is-committed") == 10


@pytest.mark.long
def test_the_lesson_before_it_offers_the_challenges_of_the_chapter(person):
    _, texts = end_of(person, BEFORE)
    assert ("lesson:leaderless" in texts, f"lesson:{OPTIONAL}" in texts) == (True, False)


@pytest.mark.long
def test_a_later_lesson_offers_it_beside_the_next_lesson(person):
    button, texts = end_of(person, OFFERING)
    assert button.endswith(read_file(find_lesson("partitions")).title)
    assert f"lesson:{OPTIONAL}" in texts
