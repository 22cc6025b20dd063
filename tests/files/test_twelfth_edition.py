"""Progress in the lessons 1, 4, 5, 7, 8, 11, 12, 15 and 16 keeps its meaning if they lose steps.

The release 0ecc9d418 has written everything in ``homework-12``, also the results in the JSON files. Never change them.
A ``WindowStudent`` has played the lessons in its main window, with some wrong answers. Dan has finished all of them.
Eve, Fay, Gus, Hal and Ida have left the steps 4.5, 4.6, 5.1, 5.3, 5.5, 5.6, 5.9, 7.2, 7.8, 7.10, 8.8, 12.7, 15.5,
15.10, 15.12 and 16.5 unfinished. Jan, Kim, Lea and Max have left at the end of these steps, and of step 1.5.

A finished lesson has no place, so no place is at the end of a last step. Step 11.9 finishes its lesson as soon as
it opens, so Jan has left at the step before it.
"""

import json
import shutil
from functools import cache
from pathlib import Path

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.progress.carried_places import left_step
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from tests.files import stored_meaning, stored_results
from tests.ui.user import SharedWindow

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

FILES = Path(__file__).parent / "homework-12"


@cache
def stored(name: str):
    return json.loads((FILES / f"{name}.json").read_text(encoding="utf-8"))


with_progress = pytest.mark.parametrize("student", ["Dan", *stored("places")])
with_places = pytest.mark.parametrize(
    ("student", "lesson"),
    [(student, lesson) for student, places in stored("places").items() for lesson in places],
)


@pytest.fixture(scope="module")
def work(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The stored files. All tests share them, so no test may store new work."""
    folder = tmp_path_factory.mktemp("work")
    shutil.unpack_archive(FILES / "work.zip", folder)
    return folder


@pytest.fixture(scope="module")
def lessons(qapp):
    shared = SharedWindow()
    yield shared.open(Session.of_settings(Settings())).window.lessons
    shared.close()


def progress(work: Path, student: str = "") -> ProgressStore:
    return ProgressStore(work / "progress.sqlite", student)


def installed(lesson: str) -> LessonText:
    return LessonText.read(find_lesson(lesson))


def test_the_export_keeps_its_scores(work):
    assert stored_meaning.scores(progress(work)) == stored("progress")["scores"]


def test_the_class_report_keeps_its_numbers(work):
    report = stored_results.report(progress(work), stored("places")["Jan"])
    assert report == stored("progress")["report"]


def test_finished_lessons_stay_finished(work):
    finished = stored_meaning.finished_lessons(progress(work, "Dan"))
    assert finished == stored("progress")["Dan"]["finished"]


@with_progress
def test_the_first_answers_stay(work, student):
    answers = stored_meaning.first_answers(progress(work, student))
    assert answers == stored("progress")[student]["answers"]


@with_progress
def test_mistakes_still_return_in_practice(work, student):
    assert stored_meaning.reviews(progress(work, student)) == stored("progress")[student]["reviews"]


@with_places
def test_the_same_steps_are_finished(work, student, lesson):
    ids = installed(lesson).parse().ids
    finished = progress(work, student).standing(ids).steps
    expected = stored("progress")[student]["steps"][lesson]
    assert {*map(ids.step_index, finished)} == {*map(ids.step_index, expected)}


@with_places
def test_a_place_opens_at_the_step_to_which_its_id_leads(work, tmp_path, lessons, student, lesson):
    shutil.copy(work / "progress.sqlite", tmp_path)
    text = installed(lesson)
    lessons.progress.store = progress(tmp_path, student)
    left = left_step(lessons.progress.store, text)
    assert left.number is not None
    assert left.number == text.parse().ids.step_index(stored("places")[student][lesson]["step"])
    assert lessons.resume(lesson)
    opened = lessons.run.number
    lessons.close()
    assert opened in (left.number, left.following)


@pytest.mark.parametrize("student", ["Fay", "Kim"])
def test_a_step_with_another_cluster_keeps_no_moves(work, student):
    """Step 5.3 has another run, to which the stored moves do not apply."""
    text = installed("election-timeouts")
    assert text.parse().steps[left_step(progress(work, student), text).number].id == "a-late-vote"
    assert stored_meaning.resumed_work(progress(work, student), text) is None


@with_places
def test_a_place_keeps_its_moves_as_long_as_its_step_exists(work, student, lesson):
    text, expected = installed(lesson), stored("places")[student][lesson]
    resumed = stored_meaning.resumed_work(progress(work, student), text)
    assert resumed == (expected if expected["step"] in text.parse().ids.steps else None)
