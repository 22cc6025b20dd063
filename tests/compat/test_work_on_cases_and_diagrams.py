"""Work on the lessons 1, 2, 6, 7 and 12 and on cases keeps its meaning, as do a teacher's diagrams and classes.

The release a1f570099 has written everything in ``homework-11``, also the results in the JSON files. Never change them.
The assignment ``week`` has three cases and lesson 7. Ada has finished it. Ben has solved one case, accused a legal
move in the others, and left the lesson in the middle. The other students have no assignment. Dan has finished the
lessons and all cases. Eve has left each lesson and three cases after a wrong answer. Fay has left each lesson during
a step with a task, and Gus at the end of a step.

A teacher has typed the lesson ``bobs-booking`` and the plan ``diagrams``, which use ``lanes`` and ``follow``.
The two other plans are copies of the included classes, with moved slides and with reworded and removed stops.
"""

import json
import shutil
from functools import cache
from pathlib import Path

import pytest

from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.hand_in import submission_of
from raftviz.teaching.homework.submission import read_submission
from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.progress.carried_places import left_step
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.slides.class_plan import Slide, read_plan
from tests.compat import stored_meaning, stored_results
from tests.compat.stored_editions import REBUILT_LESSONS

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

FILES = Path(__file__).parents[1] / "data" / "homework-11"

ANSWERED_BY_LESSON = {
    "why-agree": {"who-stores-a-copy": [3, True]},
    "partitions": {
        "accept-in-the-minority": [1, True],
        "click-every-entry-that-will-be-committed": [2, True],
    },
}
"""The questions whose steps have other actions today. The lesson answers them on the way to a stored place."""

REMOVED_STEPS = {"harmless", "only-one-side-may-continue", "what-each-side-believes"}
"""A place in such a step has no progress to keep. The step that inherits its id begins instead."""

REBUILT_STEPS = {"the-cut-heals"}
"""These steps begin with other actions today, so a stored place begins its step again."""

REMOVED_QUESTIONS = {"the-vote-from-the-majority"}
"""The questions whose steps no longer exist, so that a stored place resumes without their answers."""

REPLACED_QUESTIONS = {
    "how-many-of-four-may-continue": {
        "disks-that-the-seller-knows-of": [1, True],
        "which-side-may-sell": [1, True],
    }
}
"""A former question, and the answers that the lesson gives to the questions that have been added instead."""

with_progress = pytest.mark.parametrize("student", ["Ada", "Ben", "Dan", "Eve", "Fay", "Gus"])


@cache
def stored(name: str):
    return json.loads((FILES / f"{name}.json").read_text(encoding="utf-8"))


def with_places(*students: str) -> pytest.MarkDecorator:
    places = [(student, lesson) for student in students for lesson in stored("places")[student]]
    return pytest.mark.parametrize(("student", "lesson"), places)


def with_slides(results: str) -> pytest.MarkDecorator:
    titles = [(plan, title) for plan, titles in stored(results).items() for title in titles]
    return pytest.mark.parametrize(("plan", "title"), titles)


@pytest.fixture(scope="module")
def work(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The stored files. All tests share them, so no test may store new work."""
    folder = tmp_path_factory.mktemp("work")
    shutil.unpack_archive(FILES / "work.zip", folder)
    return folder


@cache
def assignment(work: Path) -> Assignment:
    return read_assignment((work / "week.plan.md").read_bytes())


def progress(work: Path, student: str = "") -> ProgressStore:
    return ProgressStore(work / "progress.sqlite", student)


def installed(lesson: str) -> LessonText:
    return LessonText.read(find_lesson(lesson))


@cache
def slides(work: Path, plan: str) -> dict[str, Slide]:
    data = (work / f"{plan}.plan.md").read_bytes()
    return {slide.title: slide for slide in read_plan(data).slides}


class TestHomework:
    @pytest.mark.parametrize("file", stored("points"))
    def test_a_handed_in_file_keeps_its_points(self, work, file):
        handed_in = read_submission((work / "handed-in" / f"{file}.raftviz-homework").read_bytes())
        assert stored_meaning.points(assignment(work), handed_in) == stored("points")[file]

    @pytest.mark.parametrize("student", ["Ada", "Ben"])
    def test_work_that_is_handed_in_later_keeps_its_points(self, work, student):
        store = progress(work, student)
        handed_in = submission_of(store, assignment(work), student, store.student_id())
        points = stored_meaning.points(assignment(work), handed_in)
        assert points == stored("points")[f"{student}-{store.student_id()}"]

    @with_places("Ben")
    def test_a_half_done_item_keeps_its_place(self, work, student, lesson):
        store = progress(work, student)
        text = assignment(work).item(f"lesson:{lesson}").text_for(store.student_id(), 0)
        assert stored_meaning.resumed_work(store, text) == stored("places")[student][lesson]


class TestProgress:
    def test_the_export_keeps_its_scores(self, work):
        assert stored_meaning.scores(progress(work)) == stored("progress")["scores"]

    def test_the_class_report_keeps_its_numbers(self, work):
        lessons = [*stored("places")["Eve"]]
        assert stored_results.report(progress(work), lessons) == stored("progress")["report"]

    @with_progress
    def test_the_same_lessons_and_cases_are_finished(self, work, student):
        finished = stored_meaning.finished_lessons(progress(work, student))
        assert finished == stored("progress")[student]["finished"]

    @with_progress
    def test_the_first_answers_stay(self, work, student):
        answers = stored_meaning.first_answers(progress(work, student))
        assert answers == stored("progress")[student]["answers"]

    @with_progress
    def test_mistakes_still_return_in_practice(self, work, student):
        reviews = stored_meaning.reviews(progress(work, student))
        assert reviews == stored("progress")[student]["reviews"]

    @with_places("Fay", "Gus")
    def test_the_same_steps_are_finished(self, work, student, lesson):
        ids = installed(lesson).parse().ids
        finished = progress(work, student).progress_in(ids).steps
        expected = stored("progress")[student]["steps"][lesson]
        assert {*map(ids.step_index, finished)} == {*map(ids.step_index, expected)}

    @with_places("Eve", "Fay", "Gus")
    def test_the_step_of_a_place_still_exists(self, work, student, lesson):
        text = installed(lesson)
        number = left_step(progress(work, student), text).number
        assert number is not None
        assert number == text.parse().ids.step_index(stored("places")[student][lesson]["step"])

    @with_places("Eve", "Fay", "Gus")
    def test_a_place_keeps_its_progress(self, work, student, lesson):
        resumed = stored_meaning.resumed_work(progress(work, student), installed(lesson))
        expected = stored("places")[student][lesson]
        if expected["step"] in REMOVED_STEPS | REBUILT_STEPS or lesson in REBUILT_LESSONS:
            assert resumed is None
            return
        by_lesson = ANSWERED_BY_LESSON.get(lesson, {})
        answers = {
            id_: by_lesson.get(id_, own)
            for id_, own in expected["answers"].items()
            if id_ not in REMOVED_QUESTIONS
        }
        for former in answers.keys() & REPLACED_QUESTIONS:
            del answers[former]
            answers |= REPLACED_QUESTIONS[former]
        assert resumed == expected | {"answers": answers}


class TestOwnLesson:
    @pytest.fixture
    def lesson(self, work):
        return LessonText.read(work / "bobs-booking.md").parse()

    def test_it_keeps_its_question(self, lesson):
        assert stored_meaning.questions(lesson) == stored("own-lesson")["questions"]

    def test_its_diagrams_keep_their_events_servers_and_entries(self, lesson):
        assert stored_results.lesson_diagrams(lesson) == stored("own-lesson")["diagrams"]


class TestClassPlans:
    @pytest.mark.parametrize("plan", stored("outlines"))
    def test_a_plan_keeps_its_slides(self, work, plan):
        outline = [
            [slide.minutes, title, slide.lesson or slide.picture]
            for title, slide in slides(work, plan).items()
        ]
        assert outline == stored("outlines")[plan]

    @with_slides("slides")
    def test_a_slide_keeps_its_stops(self, work, plan, title):
        stops = stored_meaning.slide_stops(slides(work, plan)[title], work)
        assert stops == stored("slides")[plan][title]

    @with_slides("diagrams")
    def test_a_diagram_keeps_its_events_servers_and_entry(self, work, plan, title):
        diagrams = stored_results.slide_diagrams(slides(work, plan)[title], work)
        assert diagrams == stored("diagrams")[plan][title]

    @with_slides("wrong-answers")
    @pytest.mark.usefixtures("qapp")
    def test_a_wrong_decision_keeps_its_stops(self, work, plan, title):
        stops = stored_meaning.wrong_answer_stops(slides(work, plan)[title], work)
        assert stops == stored("wrong-answers")[plan][title]
