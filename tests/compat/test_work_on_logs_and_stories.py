"""Work on the lessons 6, 10, 12 and 17 and on the challenges, and stories from the strip, keep their meaning.

The release dd6296eb has written everything in ``homework-8``, also the results in the JSON files. Never change them.
The assignment ``week`` has the four lessons and all seven challenges. Ada has finished it, with some wrong answers.
Ben has solved two challenges, and has left a third one and each lesson in the middle. The other students have no
assignment: Dan has finished the same lessons and challenges, Eve has stopped early, and Fay has stopped late.

``linked-stops`` does not contain its lessons. With ``{stops} current``, it rewords or removes each stop of the four
lessons, and of one step of each. A teacher has played one story on the whiteboard and one with the clock.
The strip has saved them as the slides of ``strip``, and as the lessons ``my-lost-entry`` and ``my-new-leader``.
"""

import json
import shutil
from functools import cache
from pathlib import Path

import pytest
from click.testing import CliRunner

from raftviz.cli.commands import main
from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.hand_in import submission_of
from raftviz.teaching.homework.submission import read_submission
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.progress.carried_places import left_step
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.slides.class_plan import read_plan, read_plan_bytes
from tests.compat import stored_meaning
from tests.compat.stored_editions import REBUILT_LESSONS

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

FILES = Path(__file__).parents[1] / "data" / "homework-8"

REWRITTEN = {
    "Eve": ("why-raft-is-safe", "figure-8"),
    "Fay": ("why-raft-is-safe", "changing-members"),
}
"""The lessons in which the half-done steps of Eve and Fay have other directives today."""

with_progress = pytest.mark.parametrize("student", ["Ada", "Ben", "Dan", "Eve", "Fay"])


@cache
def stored(name: str):
    return json.loads((FILES / f"{name}.json").read_text(encoding="utf-8"))


@pytest.fixture(scope="module")
def work(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The stored files. All tests share them, so no test may store new work."""
    folder = tmp_path_factory.mktemp("work")
    shutil.unpack_archive(FILES / "work.zip", folder)
    return folder


@cache
def week(work: Path) -> Assignment:
    return read_assignment(read_plan_bytes(work / "week.plan.md"))


def progress(work: Path, student: str = "") -> ProgressStore:
    return ProgressStore(work / "progress.sqlite", student)


class TestHomework:
    @pytest.mark.parametrize("student", ["Ada", "Ben"])
    def test_a_handed_in_file_keeps_its_points(self, work, student):
        handed_in = read_submission((work / f"{student}.raftviz-homework").read_bytes())
        assert stored_meaning.points(week(work), handed_in) == stored("points")[student]

    @pytest.mark.parametrize("student", ["Ben", "Dan"])
    def test_work_that_is_handed_in_later_keeps_its_points(self, work, student):
        store = progress(work, student)
        handed_in = submission_of(store, week(work), student, store.student_id())
        assert stored_meaning.points(week(work), handed_in) == stored("points")[student]

    @pytest.mark.parametrize("lesson", stored("places")["Ben"])
    def test_a_half_done_step_keeps_its_progress(self, work, lesson):
        items, store = {item.id: item for item in week(work).items}, progress(work, "Ben")
        text = items[f"lesson:{lesson}"].text_for(store.student_id(), 0)
        assert stored_meaning.resumed_work(store, text) == stored("places")["Ben"][lesson]


class TestProgress:
    def test_the_export_keeps_its_scores_and_numbers_of_actions(self, work):
        assert stored_meaning.scores(progress(work)) == stored("progress")["scores"]

    @with_progress
    def test_the_same_lessons_are_finished(self, work, student):
        finished = stored_meaning.finished_lessons(progress(work, student))
        # The lesson no longer has the only step that was unfinished.
        shortened = ["changing-members"] if student in ("Ben", "Fay") else []
        assert finished == sorted([*stored("progress")[student]["finished"], *shortened])

    @with_progress
    def test_the_first_answers_stay(self, work, student):
        answers = stored_meaning.first_answers(progress(work, student))
        assert answers == stored("progress")[student]["answers"]

    @with_progress
    def test_mistakes_still_return_in_practice(self, work, student):
        reviews = stored_meaning.reviews(progress(work, student))
        assert reviews == stored("progress")[student]["reviews"]

    @pytest.mark.parametrize("student", stored("challenges"))
    def test_a_challenge_keeps_its_best_solution(self, work, student):
        solutions = stored_meaning.best_solutions(progress(work, student))
        assert solutions == stored("challenges")[student]

    @pytest.mark.parametrize(
        ("student", "lesson"),
        [(student, lesson) for student in ("Eve", "Fay") for lesson in stored("places")[student]],
    )
    def test_a_half_done_step_of_an_installed_lesson_keeps_its_progress_unless_it_has_changed(
        self, work, student, lesson
    ):
        store, text = progress(work, student), LessonText.read(find_lesson(lesson))
        is_rewritten = lesson in (*REWRITTEN[student], *REBUILT_LESSONS)
        expected = None if is_rewritten else stored("places")[student][lesson]
        if (student, lesson) == ("Eve", "changing-members"):
            # A step that lay ahead of her comes before her step today, so she continues there.
            assert left_step(store, text).following == 1
            expected = None
        assert stored_meaning.resumed_work(store, text) == expected


class TestFilesOfATeacher:
    @pytest.mark.parametrize("name", stored("slides"))
    def test_a_slide_keeps_its_stops(self, work, name):
        plan, number = name.split()
        slides = read_plan((work / f"{plan}.plan.md").read_bytes()).slides
        assert stored_meaning.slide_stops(slides[int(number) - 1], work) == stored("slides")[name]

    @pytest.mark.parametrize("file", stored("questions"))
    def test_a_lesson_from_the_strip_keeps_its_question(self, work, file):
        assert stored_meaning.questions(read_file(work / file)) == stored("questions")[file]

    @pytest.mark.usefixtures("qapp")
    @pytest.mark.parametrize("file", ["strip.plan.md", *stored("questions")])
    def test_the_check_finds_no_error(self, work, file):
        result = CliRunner().invoke(main, ["lessons", "check", str(work / file)])
        assert result.exit_code == 0, result.output
