"""Work on the challenges that count actions keeps its meaning, although they have other runs and goals today.

The release 533d14da has written everything in ``homework-9-challenges``. Never change these files.
Ada has played the solutions. Ben has split votes without asking a voter, and has lost commands by wiping disks.
The assignment ``week`` contains its challenges. The plan ``linked`` only names them and their stops.
"""

import json
import shutil
from pathlib import Path

import pytest

from raftviz.files.session_file import SessionLoader
from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.hand_in import submission_of
from raftviz.teaching.homework.submission import read_submission
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.ui.teaching.lessons.control.solution_story import story_of_solution
from tests.compat import stored_meaning

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

FILES = Path(__file__).parents[1] / "data" / "homework-9-challenges"
STORED = json.loads((FILES / "results.json").read_text(encoding="utf-8"))


@pytest.fixture
def work(tmp_path: Path) -> Path:
    shutil.unpack_archive(FILES / "work.zip", tmp_path)
    return tmp_path


@pytest.fixture
def assignment(work: Path) -> Assignment:
    return read_assignment((work / "week.plan.md").read_bytes())


@pytest.fixture(params=["Ada", "Ben"])
def store(request: pytest.FixtureRequest, work: Path) -> ProgressStore:
    return ProgressStore(work / "progress.sqlite", request.param)


def test_the_challenges_stay_solved(store):
    assert stored_meaning.finished_lessons(store) == STORED[store.student]["finished"]


def test_the_solutions_keep_their_counts_and_runs(store):
    assert stored_meaning.best_solutions(store) == STORED[store.student]["solutions"]


def test_each_solution_plays_in_the_installed_challenge(store):
    for name, (best, _) in STORED[store.student]["solutions"].items():
        run = LessonRun(read_file(find_lesson(name)))
        loader = SessionLoader(store.best_session(run.lesson.ids))
        list(loader.working())
        assert story_of_solution(run, loader.session, best).moves == best, name


def test_a_handed_in_file_keeps_its_points(work, store, assignment):
    handed_in = read_submission((work / f"{store.student}.raftviz-homework").read_bytes())
    assert stored_meaning.points(assignment, handed_in) == STORED[store.student]["points"]


def test_work_that_is_handed_in_later_keeps_its_points(store, assignment):
    handed_in = submission_of(store, assignment, store.student, store.student_id())
    assert stored_meaning.points(assignment, handed_in) == STORED[store.student]["points"]


@pytest.mark.parametrize("plan", STORED["slides"])
def test_a_plan_keeps_its_stops(work, plan):
    slides = read_plan((work / f"{plan}.plan.md").read_bytes()).slides
    assert [stored_meaning.slide_stops(slide, work) for slide in slides] == STORED["slides"][plan]
