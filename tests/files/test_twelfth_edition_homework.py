"""Homework on the lessons 1, 4, 5, 7, 8, 11, 12, 15 and 16 keeps its points if they lose steps.

The release 0ecc9d418 has written ``homework.zip`` and the results in ``homework-12``. Never change them.
“Set homework…” has saved three assignments. ``week`` has the whole lessons, and is also for browsers. Its page has
2.5 MB, so only its ``browser-keys`` are stored. ``steps`` is only for the window, and has those steps from
``test_twelfth_edition.py`` that give points. ``three-steps`` has the steps 4.5, 5.5 and 15.12, also for browsers.

A ``WindowStudent`` has done the homework in the main window. Ada and Cy have made no mistake. Ben and Dora have
answered wrongly in every other step, and Dora has left some items unfinished.
"""

import json
import shutil
from functools import cache
from pathlib import Path

import pytest

from raftviz.teaching.classes.class_plan import read_plan_bytes
from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.hand_in import submission_of
from raftviz.teaching.homework.page_form import hand_in_data
from raftviz.teaching.homework.submission import read_submission
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from tests.files import stored_meaning
from tests.teaching.homework.page_items import page_items
from tests.ui.teaching.share.pages import block_of

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

FILES = Path(__file__).parent / "homework-12"


@cache
def stored(name: str):
    return json.loads((FILES / f"{name}.json").read_text(encoding="utf-8"))


@pytest.fixture(scope="module")
def work(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The stored files. All tests share them, so no test may store new work."""
    folder = tmp_path_factory.mktemp("work")
    shutil.unpack_archive(FILES / "homework.zip", folder)
    return folder


@cache
def assignment(path: Path) -> Assignment:
    return read_assignment(read_plan_bytes(path))


def exported_keys(path: Path):
    homework = assignment(path)
    return stored_meaning.browser_keys(hand_in_data(homework, page_items(homework)))


@pytest.mark.parametrize(
    ("plan", "file"), [(plan, file) for plan, files in stored("points").items() for file in files]
)
def test_a_handed_in_file_keeps_its_points(work, plan, file):
    handed_in = read_submission((work / "handed-in" / f"{file}.raftviz-homework").read_bytes())
    points = stored_meaning.points(assignment(work / f"{plan}.plan.md"), handed_in)
    assert points == stored("points")[plan][file]


@pytest.mark.parametrize(("file", "student"), [("week.plan.md", "Ben"), ("steps.html", "Dora")])
def test_work_that_is_handed_in_later_keeps_its_points(work, file, student):
    homework, store = assignment(work / file), ProgressStore(work / "progress.sqlite", student)
    handed_in = submission_of(store, homework, student, store.student_id())
    expected = stored("points")[file.partition(".")[0]][f"{student}-{store.student_id()}"]
    assert stored_meaning.points(homework, handed_in) == expected


@pytest.mark.parametrize("plan", ["steps", "three-steps"])
def test_a_page_opens_as_the_assignment_of_the_teacher(work, plan):
    page, own = assignment(work / f"{plan}.html"), assignment(work / f"{plan}.plan.md")
    assert (page.id, page.fingerprint) == (own.id, own.fingerprint)


def test_a_page_of_steps_that_is_exported_again_finds_the_answers_in_the_browser(work):
    old = block_of(work / "three-steps.html", "data")["handIn"]
    assert exported_keys(work / "three-steps.plan.md") == stored_meaning.browser_keys(old)


def test_a_page_of_lessons_that_is_exported_again_finds_the_answers_in_the_browser(work):
    assert [*exported_keys(work / "week.plan.md")] == stored("browser-keys")["week"]
