"""Work on the lessons 2, 5, 10, 15 and 18, on the challenges and on a hunt keeps its meaning, as do runs and slides.

The release 533d14da has written everything in ``homework-9``, also the results in the JSON files. Never change them.
The assignment ``week`` has the five lessons, all 17 challenges and a hunt. Ada has finished it. Ben has solved two
challenges, and has left two others, the hunt and each lesson in the middle. Cy has begun the assignment ``page``,
which also works in a browser. The other students have no assignment: Dan has finished the same items as Ada, Eve has
left each lesson after a wrong decision, and Fay has stopped late. Each student's first decision in a lesson is wrong.

``linked-stops`` does not contain its lessons. With ``{stops} current``, it rewords or removes each stop of the five
lessons. Its last five slides play a wrong decision. In ``home.raft``, the clients of the home page retry during a
partition and after a crash. ``strip`` has this run and a story from the whiteboard as slides, and ``draft.json`` is
the automatic copy of the first slide.
"""

import json
import shutil
from functools import cache
from pathlib import Path

import pytest
from click.testing import CliRunner

from raftviz.cli.commands import main
from raftviz.files.session_file import SessionLoader
from raftviz.system.generators import result_of
from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.hand_in import submission_of
from raftviz.teaching.homework.submission import read_submission
from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.slides.class_plan import Slide, read_plan, read_plan_bytes
from raftviz.teaching.slides.story_backup import StoryBackup
from tests.compat import stored_meaning
from tests.compat.stored_editions import REBUILT_LESSONS

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

FILES = Path(__file__).parents[1] / "data" / "homework-9"

REWRITTEN = {
    ("Eve", "election-timeouts"),
    ("Fay", "election-timeouts"),
    ("Fay", "batching-and-pipelining"),
    ("Fay", "figure-8"),
}
"""The half-done steps that have another run today, and so begin again."""

with_progress = pytest.mark.parametrize("student", ["Ada", "Ben", "Cy", "Dan", "Eve", "Fay"])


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
def assignment_in(path: Path) -> Assignment:
    return read_assignment(read_plan_bytes(path))


def assignment_of(work: Path, student: str) -> Assignment:
    return assignment_in(work / ("page.plan.md" if student == "Cy" else "week.plan.md"))


def progress(work: Path, student: str = "") -> ProgressStore:
    return ProgressStore(work / "progress.sqlite", student)


def slide(work: Path, name: str) -> Slide:
    plan, number = name.split()
    return read_plan((work / f"{plan}.plan.md").read_bytes()).slides[int(number) - 1]


class TestHomework:
    @pytest.mark.parametrize("student", ["Ada", "Ben", "Cy"])
    def test_a_handed_in_file_keeps_its_points(self, work, student):
        handed_in = read_submission((work / f"{student}.raftviz-homework").read_bytes())
        points = stored_meaning.points(assignment_of(work, student), handed_in)
        assert points == stored("points")[student]

    @pytest.mark.parametrize("student", ["Ben", "Cy", "Dan"])
    def test_work_that_is_handed_in_later_keeps_its_points(self, work, student):
        store, assignment = progress(work, student), assignment_of(work, student)
        handed_in = submission_of(store, assignment, student, store.student_id())
        assert stored_meaning.points(assignment, handed_in) == stored("points")[student]

    @with_places("Ben", "Cy")
    def test_a_half_done_step_keeps_its_progress(self, work, student, lesson):
        items = {item.id: item for item in assignment_of(work, student).items}
        store = progress(work, student)
        text = items[f"lesson:{lesson}"].text_for(store.student_id(), 0)
        resumed = stored_meaning.resumed_with_own_bug(store, text)
        assert resumed == stored("places")[student][lesson]


class TestProgress:
    def test_the_export_keeps_its_scores_and_numbers_of_actions(self, work):
        assert stored_meaning.scores(progress(work)) == stored("progress")["scores"]

    @with_progress
    def test_the_same_lessons_are_finished(self, work, student):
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

    @pytest.mark.parametrize("student", stored("challenges"))
    def test_a_challenge_keeps_its_best_solution(self, work, student):
        solutions = stored_meaning.best_solutions(progress(work, student))
        assert solutions == stored("challenges")[student]

    def test_the_bug_of_a_hunt_stays_found(self, work):
        hunt = LessonText.read(find_lesson("two-leaders")).parse()
        found = progress(work, "Dan").found_bugs(hunt.ids)
        assert sorted(found) == stored("progress")["Dan"]["bugs"]

    @with_places("Eve", "Fay")
    def test_a_half_done_step_of_an_installed_lesson_keeps_its_progress(
        self, work, student, lesson
    ):
        store, text = progress(work, student), LessonText.read(find_lesson(lesson))
        resumed = stored_meaning.resumed_with_own_bug(store, text)
        is_rewritten = (student, lesson) in REWRITTEN or lesson in REBUILT_LESSONS
        assert resumed == (None if is_rewritten else stored("places")[student][lesson])


class TestFilesOfATeacher:
    @pytest.mark.parametrize("name", stored("slides"))
    def test_a_slide_keeps_its_stops(self, work, name):
        assert stored_meaning.slide_stops(slide(work, name), work) == stored("slides")[name]

    @pytest.mark.usefixtures("qapp")
    @pytest.mark.parametrize("name", stored("wrong-answers"))
    def test_a_wrong_decision_keeps_its_stops(self, work, name):
        stops = stored_meaning.wrong_answer_stops(slide(work, name), work)
        assert stops == stored("wrong-answers")[name]

    def test_the_automatic_copy_of_a_story_gives_the_same_slide(self, work):
        story = result_of(StoryBackup.read((work / "draft.json").read_bytes()).restoring(()))
        (restored,) = result_of(story.finishing())
        assert stored_meaning.slide_stops(restored, work) == stored("slides")["strip 1"]

    @pytest.mark.usefixtures("qapp")
    def test_the_check_finds_no_error(self, work):
        result = CliRunner().invoke(main, ["lessons", "check", str(work / "strip.plan.md")])
        assert result.exit_code == 0, result.output


def test_a_run_from_the_home_page_keeps_its_events_and_retries(work):
    loader = SessionLoader((work / "home.raft").read_text(encoding="utf-8"))
    list(loader.working())
    assert not loader.notice
    assert stored_meaning.saved_run(loader.session) == stored("home")
