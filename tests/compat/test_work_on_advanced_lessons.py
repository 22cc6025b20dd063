"""Work on the lessons about timeouts, safety, clients, reads, snapshots and members keeps its meaning.

The release def267a4 has written everything in ``homework-6``, also the results in the JSON files. Never change
them. The assignment ``course`` has the lessons 5, 12 to 18 and 44. Ada has finished it, and Ben has done half of
each lesson. Eve has studied the same lessons without an assignment, and has finished every second one.
The assignment ``week`` has the lessons 13, 14, 17 and 44. Cleo has done it in Chromium.
Dan has done its first three lessons in the window.
"""

import json
import shutil
from pathlib import Path

import pytest

from raftviz.teaching.exams.exam_file import read_exam
from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.hand_in import submission_of
from raftviz.teaching.homework.page_form import hand_in_data
from raftviz.teaching.homework.submission import read_submission
from raftviz.teaching.lessons.progress.class_report import class_report
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.slides.class_plan import read_plan, read_plan_bytes
from tests.compat import stored_meaning
from tests.course import shipped_lessons
from tests.teaching.homework.page_items import page_items
from tests.teaching.lessons.progress.skipped_work import keeps_first_step
from tests.ui.teaching.export.pages import block_of

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

FILES = Path(__file__).parents[1] / "data" / "homework-6"

with_progress = pytest.mark.parametrize("student", ["Ada", "Ben", "Eve"])


def stored(name: str):
    return json.loads((FILES / f"{name}.json").read_text(encoding="utf-8"))


@pytest.fixture
def work(tmp_path: Path) -> Path:
    shutil.unpack_archive(FILES / "work.zip", tmp_path)
    return tmp_path


def assignment(path: Path) -> Assignment:
    return read_assignment(read_plan_bytes(path))


def progress(work: Path, student: str = "") -> ProgressStore:
    return ProgressStore(work / "progress.sqlite", student)


class TestHomework:
    @pytest.mark.parametrize(
        ("student", "file"),
        [
            ("Ada", "course.plan.md"),
            ("Ben", "course.plan.md"),
            ("Cleo", "week.html"),
            ("Dan", "week.plan.md"),
        ],
    )
    def test_a_handed_in_file_keeps_its_points(self, work, student, file):
        handed_in = read_submission((work / f"{student}.raftviz-homework").read_bytes())
        points = stored_meaning.points(assignment(work / file), handed_in)
        assert points == stored("points")[student]

    @pytest.mark.parametrize("student", ["Ada", "Ben"])
    def test_work_that_is_handed_in_later_keeps_its_points(self, work, student):
        store, course = progress(work, student), assignment(work / "course.plan.md")
        handed_in = submission_of(store, course, student, store.student_id())
        assert stored_meaning.points(course, handed_in) == stored("points")[student]

    def test_the_lessons_keep_their_questions_answers_and_clusters(self, work):
        items = assignment(work / "course.plan.md").items
        asked = {item.id: stored_meaning.questions(item.lesson_for("1")) for item in items}
        assert asked == stored("questions")

    def test_a_page_that_is_exported_again_finds_the_answers_in_the_browser(self, work):
        week = assignment(work / "week.plan.md")
        old, new = block_of(work / "week.html", "data"), hand_in_data(week, page_items(week))
        assert stored_meaning.browser_keys(new) == stored_meaning.browser_keys(old["handIn"])


class TestProgress:
    def test_the_export_keeps_its_scores(self, work):
        assert stored_meaning.scores(progress(work)) == stored("progress")["scores"]

    def test_the_class_report_counts_each_answer(self, work):
        rows = [row.split(",") for row in stored("progress")["scores"]]
        reports = class_report((found.lesson for found in shipped_lessons()), [progress(work)])
        assert sum(report.correct for report in reports) == sum(int(row[2]) for row in rows)

    @with_progress
    def test_the_same_lessons_are_finished(self, work, student):
        finished = stored_meaning.finished_lessons(progress(work, student))
        assert finished == stored("progress")[student]["finished"]

    def test_a_half_done_lesson_continues_after_its_first_step(self, work):
        store, lessons = progress(work, "Ben"), (found.lesson.ids for found in shipped_lessons())
        begun = {ids.name for ids in lessons if keeps_first_step(store, ids)}
        assert begun >= {*stored("progress")["Ada"]["finished"]}

    @with_progress
    def test_the_first_answers_stay(self, work, student):
        answers = stored_meaning.first_answers(progress(work, student))
        assert answers == stored("progress")[student]["answers"]

    @with_progress
    def test_mistakes_still_return_in_practice(self, work, student):
        reviews = stored_meaning.reviews(progress(work, student))
        assert reviews == stored("progress")[student]["reviews"]


class TestClassPlan:
    def slide(self, work: Path, number: int):
        slide = read_plan((work / "class.plan.md").read_bytes()).slides[number]
        return stored_meaning.slide_contents(slide, work)

    @pytest.mark.parametrize("number", range(6))
    def test_a_slide_keeps_its_questions_and_chosen_stops(self, work, number):
        assert self.slide(work, number) == stored("slides")[number]

    @pytest.mark.parametrize("number", [6, 7])
    def test_a_slide_with_only_a_link_finds_its_lesson(self, work, number):
        assert self.slide(work, number)["steps"]


def test_an_exam_keeps_its_questions_and_key(work):
    parts = [*stored_meaning.exam_parts(read_exam(work / "exam.raftviz-exam"))]
    assert json.loads(json.dumps(parts)) == stored("exam")
