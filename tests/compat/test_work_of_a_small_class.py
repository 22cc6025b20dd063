"""The files of a teacher and three students from the fifth edition of the lessons keep their meaning.

The release ce356921 has written everything in ``homework-5``, also the results in the JSON files. Never change
them. Ada has finished her homework and ten lessons in the window, and Ben has done half of his. Both have
practiced and taken a final test. Cleo has done the homework on its web page. ``twelve-lessons.zip`` has another
assignment, with the whole lessons 1 to 12, and the work of one student.
"""

import json
import shutil
from pathlib import Path

import pytest

from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.hand_in import submission_of
from raftviz.teaching.homework.page_form import hand_in_data
from raftviz.teaching.homework.submission import read_submission
from raftviz.teaching.lessons.progress.class_report import class_report
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.slides.class_plan import read_plan
from tests.compat import stored_meaning
from tests.course import shipped_lessons
from tests.teaching.homework.page_items import page_items
from tests.teaching.lessons.progress.skipped_work import keeps_first_step
from tests.ui.teaching.export.pages import block_of

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

FILES = Path(__file__).parents[1] / "data" / "homework-5"

in_the_window = pytest.mark.parametrize("student", ["Ada", "Ben"])


def stored(name: str):
    return json.loads((FILES / f"{name}.json").read_text(encoding="utf-8"))


def as_json(value):
    return json.loads(json.dumps(value))


@pytest.fixture
def work(tmp_path: Path) -> Path:
    shutil.unpack_archive(FILES / "work.zip", tmp_path)
    return tmp_path


@pytest.fixture
def assignment(work: Path) -> Assignment:
    return read_assignment((work / "week.plan.md").read_bytes())


def progress(work: Path, student: str = "") -> ProgressStore:
    return ProgressStore(work / "progress.sqlite", student)


class TestHomework:
    @pytest.mark.parametrize("student", ["Ada", "Ben", "Cleo"])
    def test_a_handed_in_file_keeps_its_points(self, work, assignment, student):
        handed_in = read_submission((work / f"{student}.raftviz-homework").read_bytes())
        assert stored_meaning.points(assignment, handed_in) == stored("points")[student]

    @in_the_window
    def test_work_that_is_handed_in_later_keeps_its_points(self, work, assignment, student):
        store = progress(work, student)
        handed_in = submission_of(store, assignment, student, store.student_id())
        assert stored_meaning.points(assignment, handed_in) == stored("points")[student]

    def test_whole_lessons_keep_their_points(self, tmp_path):
        shutil.unpack_archive(FILES / "twelve-lessons.zip", tmp_path)
        course = read_assignment((tmp_path / "course.plan.md").read_bytes())
        handed_in = read_submission((tmp_path / "work.raftviz-homework").read_bytes())
        points = json.loads((tmp_path / "points.json").read_bytes())
        assert stored_meaning.points(course, handed_in) == points

    def test_each_student_keeps_the_same_questions(self, assignment):
        expected = stored("questions")
        assert expected == {
            item.id: {
                student_id: stored_meaning.questions(item.lesson_for(student_id))
                for student_id in expected[item.id]
            }
            for item in assignment.items
        }

    def test_a_page_that_is_exported_again_finds_the_answers_in_the_browser(self, work, assignment):
        old = block_of(work / "week.html", "data")["handIn"]
        new = hand_in_data(assignment, page_items(assignment))
        assert stored_meaning.browser_keys(new) == stored_meaning.browser_keys(old)


class TestProgress:
    def test_the_export_keeps_its_scores(self, work):
        assert stored_meaning.scores(progress(work)) == stored("progress")["scores"]

    def test_the_class_report_counts_each_answer(self, work):
        rows = [row.split(",") for row in stored("progress")["scores"]]
        reports = class_report((found.lesson for found in shipped_lessons()), [progress(work)])
        assert sum(report.correct for report in reports) == sum(int(row[2]) for row in rows)

    def test_finished_lessons_stay_finished(self, work):
        finished = stored_meaning.finished_lessons(progress(work, "Ada"))
        assert {*finished} >= {*stored("progress")["Ada"]["finished"]}

    def test_half_done_lessons_stay_unfinished(self, work):
        finished = stored_meaning.finished_lessons(progress(work, "Ben"))
        assert finished == stored("progress")["Ben"]["finished"] == []

    def test_a_half_done_lesson_continues_after_its_first_step(self, work):
        store, finished = progress(work, "Ben"), stored("progress")["Ada"]["finished"]
        begun = {*finished} & stored("progress")["Ben"]["answers"].keys()
        lessons = (found.lesson.ids for found in shipped_lessons())
        assert {ids.name for ids in lessons if keeps_first_step(store, ids)} >= begun

    @in_the_window
    def test_the_first_answers_stay(self, work, student):
        answers = stored_meaning.first_answers(progress(work, student))
        assert answers == stored("progress")[student]["answers"]

    @in_the_window
    def test_practice_keeps_its_reviews(self, work, student):
        reviews = stored_meaning.reviews(progress(work, student))
        assert reviews == stored("progress")[student]["reviews"]


@pytest.mark.parametrize("number", range(3))
def test_a_slide_keeps_its_questions_and_chosen_stops(number):
    slide = read_plan((FILES / "stops.plan.md").read_bytes()).slides[number]
    assert stored_meaning.slide_contents(slide, FILES) == stored("slides")[number]
