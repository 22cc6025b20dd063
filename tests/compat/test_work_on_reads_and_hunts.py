"""Work on the lessons 4, 12, 14 and 16, on “Reads with leases” and on three hunts keeps its meaning, as do slides.

The release efeb46bc has written everything in ``homework-10``, also the results in the JSON files. Never change them.
The assignment ``week`` has two hunts. Ada has finished both, and Ben has left both in the middle. Cy has handed in
each hunt from another computer, and the teacher has chosen “Use best results”. The other students have no assignment,
and have made mistakes. Dan has finished the lessons and hunts. Eve has left each after a wrong answer, and Fay during
a task.

Two class plans reword or remove each stop of these lessons and hunts. Their last five slides play a wrong decision
or idea. ``copied`` contains its lessons, whereas ``linked`` only names them, with ``{stops} current``.
"""

import json
import shutil
from functools import cache
from pathlib import Path

import attrs
import pytest

from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.changed_points import changes_path, read_changes
from raftviz.teaching.homework.class_results import ClassResults
from raftviz.teaching.homework.gradebook import FileChoice
from raftviz.teaching.homework.grading import grade_files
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

FILES = Path(__file__).parents[1] / "data" / "homework-10"

REWRITTEN = {
    ("Eve", "reads-with-read-index"),
    ("Fay", "reads-with-read-index"),
    ("Eve", "split-votes"),
    ("Fay", "split-votes"),
    ("Eve", "reads-with-leases"),
}
"""The students and lessons whose steps have another run today, and so lose their progress."""

with_progress = pytest.mark.parametrize("student", ["Ada", "Ben", "Cy", "Dan", "Eve", "Fay"])
with_plans = pytest.mark.parametrize("plan", ["copied", "linked"])
with_drawn_bugs = pytest.mark.parametrize("hunt", ["two-leaders", "a-lost-command"])


@cache
def stored(name: str):
    return json.loads((FILES / f"{name}.json").read_text(encoding="utf-8"))


def with_places(*students: str) -> pytest.MarkDecorator:
    places = [(student, lesson) for student in students for lesson in stored("places")[student]]
    return pytest.mark.parametrize(("student", "lesson"), places)


@pytest.fixture(scope="module")
def work(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The stored files. All tests share them, so no test may store new work."""
    folder = tmp_path_factory.mktemp("work")
    shutil.unpack_archive(FILES / "work.zip", folder)
    return folder


@cache
def assignment(work: Path) -> Assignment:
    return read_assignment((work / "week.plan.md").read_bytes())


@cache
def graded(work: Path) -> ClassResults:
    results = ClassResults(assignment(work))
    list(grade_files(assignment(work), [work / "handed-in"], jobs=0, results=results))
    return results


def progress(work: Path, student: str = "") -> ProgressStore:
    return ProgressStore(work / "progress.sqlite", student)


def installed(lesson: str) -> LessonText:
    return LessonText.read(find_lesson(lesson))


@cache
def slides(work: Path, plan: str) -> dict[str, Slide]:
    data = (work / f"{plan}.plan.md").read_bytes()
    return {slide.lesson: slide for slide in read_plan(data).slides}


class TestHomework:
    @pytest.mark.parametrize("file", stored("points"))
    def test_a_handed_in_file_keeps_its_points(self, work, file):
        handed_in = read_submission((work / "handed-in" / f"{file}.raftviz-homework").read_bytes())
        assert stored_meaning.points(assignment(work), handed_in) == stored("points")[file]

    @pytest.mark.parametrize("student", ["Ada", "Ben", "Cy"])
    def test_work_that_is_handed_in_later_keeps_its_points(self, work, student):
        store = progress(work, student)
        handed_in = submission_of(store, assignment(work), student, store.student_id())
        points = stored_meaning.points(assignment(work), handed_in)
        assert points == stored("points")[f"{student}-{store.student_id()}"]

    def test_the_same_files_count(self, work):
        book = graded(work).gradebook(choice=FileChoice.BEST)
        assert stored_results.grades(book) == stored("grades")["computed"]

    def test_split_work_gets_its_best_results_by_default(self, work):
        assert stored_results.grades(graded(work).gradebook()) == stored("grades")["best results"]

    def test_a_best_result_keeps_its_points_and_its_file(self, work):
        changes = read_changes(changes_path(work / "week.plan.md"), assignment(work).id)
        book = graded(work).gradebook(changes=changes)
        assert stored_results.grades(book) == stored("grades")["best results"]

    @with_places("Ben")
    def test_a_half_done_hunt_keeps_its_progress(self, work, student, lesson):
        store = progress(work, student)
        text = assignment(work).item(f"lesson:{lesson}").text_for(store.student_id(), 0)
        resumed = stored_meaning.resumed_with_own_bug(store, text)
        assert resumed == stored("places")[student][lesson]


class TestProgress:
    def test_the_export_keeps_its_scores(self, work):
        assert stored_meaning.scores(progress(work)) == stored("progress")["scores"]

    def test_the_class_report_keeps_its_numbers(self, work):
        lessons = [*stored("places")["Eve"]]
        assert stored_results.report(progress(work), lessons) == stored("progress")["report"]

    @with_progress
    def test_the_same_lessons_and_hunts_are_finished(self, work, student):
        finished = stored_meaning.finished_lessons(progress(work, student))
        assert finished == sorted(stored("progress")[student]["finished"])

    @with_progress
    def test_the_first_answers_stay(self, work, student):
        answers = stored_meaning.first_answers(progress(work, student))
        assert answers == stored("progress")[student]["answers"]

    @with_progress
    def test_mistakes_still_return_in_practice(self, work, student):
        reviews = stored_meaning.reviews(progress(work, student))
        assert reviews == stored("progress")[student]["reviews"]

    @with_drawn_bugs
    def test_the_bug_of_a_finished_hunt_stays_found(self, work, hunt):
        found = progress(work, "Dan").found_bugs(installed(hunt).parse().ids)
        assert sorted(found) == stored("progress")["Dan"]["bugs"][hunt]

    @with_drawn_bugs
    @pytest.mark.parametrize("student", ["Eve", "Fay"])
    def test_a_half_done_hunt_hides_the_same_bug(self, work, student, hunt):
        text = installed(hunt)
        lesson = attrs.evolve(text, draw=left_step(progress(work, student), text).draw).parse()
        assert lesson.hidden_variant == stored("progress")["hidden bugs"][student][hunt]

    @with_places("Eve", "Fay")
    def test_a_half_done_lesson_continues_at_the_step_with_the_same_id(self, work, student, lesson):
        text = installed(lesson)
        number = left_step(progress(work, student), text).number
        assert number is not None
        assert number == text.parse().ids.step_index(stored("places")[student][lesson]["step"])

    def test_a_lesson_whose_steps_have_got_new_ids_continues_at_the_students_step(self, work):
        left = left_step(progress(work, "Fay"), installed("reads-with-read-index"))
        assert (left.is_rebuilt, left.number, left.following) == (False, 9, None)

    @with_places("Eve", "Fay")
    def test_a_half_done_step_keeps_its_progress(self, work, student, lesson):
        resumed = stored_meaning.resumed_with_own_bug(progress(work, student), installed(lesson))
        is_rewritten = (student, lesson) in REWRITTEN or lesson in REBUILT_LESSONS
        expected = stored("places")[student][lesson]
        if (student, lesson) == ("Fay", "why-raft-is-safe"):
            # A question before her step was removed.
            answers = dict(expected["answers"])
            del answers["terms-of-a-newer-entry-without-the-booking"]
            expected = expected | {"answers": answers}
        assert resumed == (None if is_rewritten else expected)


class TestClassPlans:
    @with_plans
    @pytest.mark.parametrize("link", stored("slides"))
    def test_a_slide_keeps_its_stops(self, work, plan, link):
        assert stored_meaning.slide_stops(slides(work, plan)[link], work) == stored("slides")[link]

    @with_plans
    @pytest.mark.usefixtures("qapp")
    @pytest.mark.parametrize("link", stored("wrong-answers"))
    def test_a_wrong_decision_keeps_its_stops(self, work, plan, link):
        stops = stored_meaning.wrong_answer_stops(slides(work, plan)[link], work)
        assert stops == stored("wrong-answers")[link]

    @pytest.mark.usefixtures("qapp")
    @pytest.mark.parametrize("link", stored("ideas"))
    def test_a_wrong_idea_in_a_copied_lesson_keeps_its_stops_and_sentences(self, work, link):
        stops = stored_results.idea_stops(slides(work, "copied")[link], work)
        assert stops == stored("ideas")[link]
