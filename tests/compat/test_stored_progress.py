"""Stored progress keeps its meaning if lessons change or lose steps.

A ``WindowStudent`` has played the lessons in the main window, with some wrong answers. Dan has finished all of them.
A finished lesson has no place, so no place is at the end of a last step, or in a last step without work.

Edition 12 has the lessons 1, 4, 5, 7, 8, 11, 12, 15 and 16. Eve, Fay, Gus, Hal and Ida have left the steps 4.5, 4.6,
5.1, 5.3, 5.5, 5.6, 5.9, 7.2, 7.8, 7.10, 8.8, 12.7, 15.5, 15.10, 15.12 and 16.5 unfinished. Jan, Kim, Lea and Max have
left at the end of these steps, and of the steps 1.5 and 11.8.

Edition 13 has every step of the lessons 7, 13, 14, 16 and 17. Eve has left the first step of each lesson unfinished,
Fay the second, and so on until Ned. Oda has left at the end of the first step, Pia of the second, and so on until Wes.

Edition 14 has every step of the 18 lessons of the course, and Dan got every question wrong. Jan left each lesson in its
first step, Kim in the second, and so on. They answered the earlier steps correctly, and left right after a wrong answer.
In a step without a question, they left after their first move.

Edition 15 was played in the same way. In a *Fix it*, the wrong answer is a bad rule. Two lessons end with a question,
so Tom left them at the start of their last step.
"""

from itertools import product
from pathlib import Path

import pytest

from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.model.evidence import step_ids
from raftviz.teaching.lessons.progress.carried_places import left_step
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from tests.compat import stored_meaning, stored_results
from tests.compat.changed_steps import LessonChange, lesson_of
from tests.compat.stored_editions import (
    EDITIONS,
    REBUILT_LESSONS,
    stored,
    unpacked,
    with_keys,
)

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

with_editions = pytest.mark.parametrize("edition", EDITIONS)
with_progress = pytest.mark.parametrize(
    ("edition", "student"),
    [(edition, student) for edition in EDITIONS for student in ("Dan", *stored(edition, "places"))],
)
with_places = with_keys("places", "student", "lesson")


@pytest.fixture
def work(edition: int, tmp_path_factory: pytest.TempPathFactory) -> Path:
    return unpacked(edition, "work", tmp_path_factory)


def progress(work: Path, student: str = "") -> ProgressStore:
    return ProgressStore(work / "progress.sqlite", student)


def installed(lesson: str) -> LessonText:
    return LessonText.read(find_lesson(lesson))


def change_of(work: Path, student: str, lesson: str) -> LessonChange:
    (place,) = progress(work, student).places(lesson).values()
    today = installed(lesson).data.decode()
    return LessonChange(lesson_of(lesson, place.text), lesson_of(lesson, today))


@with_editions
def test_the_export_keeps_its_scores(edition, work):
    assert stored_meaning.scores(progress(work)) == stored(edition, "progress")["scores"]


@with_editions
def test_the_class_report_keeps_its_numbers(edition, work):
    report = stored_results.report(progress(work), stored(edition, "places")["Jan"])
    assert report == stored(edition, "progress")["report"]


@with_editions
def test_finished_lessons_stay_finished(edition, work):
    finished = stored_meaning.finished_lessons(progress(work, "Dan"))
    assert finished == stored(edition, "progress")["Dan"]["finished"]


@with_progress
def test_the_first_answers_stay(edition, work, student):
    answers = stored_meaning.first_answers(progress(work, student))
    assert answers == stored(edition, "progress")[student]["answers"]


@with_progress
def test_mistakes_still_return_in_practice(edition, work, student):
    assert (
        stored_meaning.reviews(progress(work, student))
        == stored(edition, "progress")[student]["reviews"]
    )


@with_places
def test_the_same_steps_are_finished(edition, work, student, lesson):
    change, done = change_of(work, student, lesson), stored(edition, "progress")[student]["steps"]
    finished = progress(work, student).progress_in(change.today.ids).steps
    heirs = {change.heir(id_).id for id_ in done[lesson]}
    if heirs >= {change.heir(id_).id for id_ in change.former.ids.steps}:
        # An update has removed all that the student had left to do, so the lesson can be finished.
        assert finished in (heirs, {*change.today.ids.steps})
    else:
        assert finished == heirs


@pytest.mark.parametrize("edition", [12])
@pytest.mark.parametrize(
    ("student", "lesson"),
    [("Jan", "what-must-be-on-disk"), *product(["Gus", "Kim"], ["pre-vote-and-check-quorum"])],
)
def test_a_lesson_that_an_update_once_finished_stays_finished_with_new_steps(work, student, lesson):
    ids = installed(lesson).parse().ids
    assert progress(work, student).progress_in(ids).steps == {*ids.steps}


@with_places
def test_a_place_is_at_the_step_to_which_its_id_leads(edition, work, student, lesson):
    text = installed(lesson)
    left = left_step(progress(work, student), text)
    assert left.number is not None
    assert left.number == text.parse().ids.step_index(
        stored(edition, "places")[student][lesson]["step"]
    )


@pytest.mark.parametrize(("edition", "student"), [(12, "Fay"), (12, "Kim")])
def test_a_step_with_another_cluster_keeps_no_progress(work, student):
    """Step 5.3 has another run, to which the stored progress does not apply."""
    text = installed("election-timeouts")
    assert text.parse().steps[left_step(progress(work, student), text).number].id == "a-late-vote"
    assert stored_meaning.resumed_work(progress(work, student), text) is None


@pytest.mark.parametrize("edition", [14])
@pytest.mark.parametrize(("student", "following"), [("Max", "the-cut-heals"), ("Ned", "summary")])
def test_a_student_who_has_answered_a_rebuilt_step_continues_after_it(work, student, following):
    text = installed("partitions")
    assert text.parse().ids.steps[left_step(progress(work, student), text).following] == following


@with_places
def test_a_place_keeps_its_progress_if_its_step_begins_as_it_did(edition, work, student, lesson):
    change, left = change_of(work, student, lesson), stored(edition, "places")[student][lesson]
    resumed = stored_meaning.resumed_work(progress(work, student), installed(lesson))
    step = change.heir(left["step"])
    # Opening a last step without work finishes the lesson, so it has no progress to keep.
    is_end = step is change.today.steps[-1] and not step.has_work
    added = None if is_end or lesson in REBUILT_LESSONS else change.added_contents(left["step"])
    if added is None:
        assert resumed is None
        return
    unchanged = change.unchanged_work() | {*left["answers"]} & {*step_ids(step)}
    own = {id_: answer for id_, answer in left["answers"].items() if id_ in unchanged}
    # On the way to the place, the lesson answers the questions that are new or changed.
    given = {id_: [value, True] for id_, (value, _) in resumed["answers"].items()}
    expected = left | {"step": step.id, "answers": given | own}
    if added and left["step"] in stored(edition, "progress")[student]["steps"][lesson]:
        # The student had finished the step, so they go on to what it has gained.
        expected["question"] = next((id_ for id_ in added[0] if id_ in step_ids(step)), None)
    if step.id != left["step"]:  # The moves of the merged steps come first.
        expected["moves"] = [*resumed["moves"][: -len(left["moves"])], *left["moves"]]
    assert resumed == expected
