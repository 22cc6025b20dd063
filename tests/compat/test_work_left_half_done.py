"""Half-done lessons, homework, slides, and a teacher's lesson and study keep their meaning.

The release 14078a34 has written or checked everything in ``homework-7``, and has calculated the results in the
JSON files. Never change them. The assignment ``course`` has the lessons 1 to 18, 22, 40 and 44. Ada has finished it,
and Ben has left each lesson in the middle of a step. Eve and Fay have begun the same lessons without an assignment.
Eve has taken detours and stopped early, and Fay has stopped late. Eve has also finished three other lessons.
The assignment ``week`` has the lessons 6, 10 and 17. Cleo has done it in Chromium.

A teacher has saved the included classes as ``first-class`` and ``second-class``, and has kept the slides of
``what-ifs`` during talks. The slides of ``moments`` have the stops that raftviz chooses. ``edited-stops`` and
``linked-stops`` reword or remove each stop of some lessons. ``linked-class`` is a copy of the first class's file.
The two linked plans do not contain their lessons.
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
from raftviz.teaching.homework.page_form import hand_in_data
from raftviz.teaching.homework.submission import read_submission
from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.slides.class_plan import read_plan, read_plan_bytes
from tests.compat import stored_meaning
from tests.compat.stored_editions import REBUILT_LESSONS
from tests.teaching.homework.page_items import page_items
from tests.ui.teaching.export.pages import block_of

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

FILES = Path(__file__).parents[1] / "data" / "homework-7"

REWRITTEN = {
    "Eve": (
        "why-agree",
        "split-votes",
        "reads-with-read-index",
        "election-timeouts",
        "partitions",
        "why-raft-is-safe",
        "clients",
        "changing-members",
    ),
    "Fay": (
        "election-timeouts",
        "partitions",
        "reads-with-read-index",
        "split-votes",
        "reads-with-leases",
        "why-raft-is-safe",
        "clients",
        "changing-members",
    ),
}
"""The lessons in which the half-done steps of Eve and Fay have other directives today."""

REPLACED_QUESTIONS = {
    "who-may-continue": {"disks-that-the-seller-knows-of": 1, "which-side-may-sell": 1},
    "decide-appendentriesresponse-s2-s1": {"commit-after-a-lost-response": 2},
    "you-are-s1-and-want-to-finish-early-click-every-entry-for-your-third-request-to-s2": {
        "where-the-third-request-ends": 2
    },
}
"""A question before Fay's step in lesson 1 or 18, and the answers that the lesson gives for her to today's questions."""

with_progress = pytest.mark.parametrize("student", ["Ada", "Ben", "Eve", "Fay"])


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
            ("Cleo", "week.plan.md"),
            ("Cleo", "week.html"),
        ],
    )
    def test_a_handed_in_file_keeps_its_points(self, work, student, file):
        handed_in = read_submission((work / f"{student}.raftviz-homework").read_bytes())
        points = stored_meaning.points(assignment(work / file), handed_in)
        assert points == stored("points")[student]

    @pytest.mark.parametrize("student", ["Ben", "Eve"])
    def test_work_that_is_handed_in_later_keeps_its_points(self, work, student):
        store, course = progress(work, student), assignment(work / "course.plan.md")
        handed_in = submission_of(store, course, student, store.student_id())
        assert stored_meaning.points(course, handed_in) == stored("points")[student]

    @pytest.mark.parametrize("lesson", stored("places")["Ben"])
    def test_a_half_done_step_keeps_its_progress(self, work, lesson):
        items = {item.id: item for item in assignment(work / "course.plan.md").items}
        store = progress(work, "Ben")
        text = items[f"lesson:{lesson}"].text_for(store.student_id(), 0)
        assert stored_meaning.resumed_work(store, text) == stored("places")["Ben"][lesson]

    def test_a_page_that_is_exported_again_finds_the_answers_in_the_browser(self, work):
        week = assignment(work / "week.plan.md")
        old, new = block_of(work / "week.html", "data"), hand_in_data(week, page_items(week))
        assert stored_meaning.browser_keys(new) == stored_meaning.browser_keys(old["handIn"])


class TestProgress:
    def test_the_export_keeps_its_scores(self, work):
        assert stored_meaning.scores(progress(work)) == stored("progress")["scores"]

    @with_progress
    def test_the_same_lessons_are_finished(self, work, student):
        finished = stored_meaning.finished_lessons(progress(work, student))
        # These lessons no longer have the only step that was unfinished.
        shortened = ["changing-members", "clients"] if student == "Fay" else []
        assert finished == sorted([*stored("progress")[student]["finished"], *shortened])

    @with_progress
    def test_the_first_answers_stay(self, work, student):
        answers = stored_meaning.first_answers(progress(work, student))
        assert answers == stored("progress")[student]["answers"]

    @pytest.mark.parametrize("student", ["Eve", "Fay"])
    @pytest.mark.parametrize("lesson", stored("places")["Eve"])
    def test_a_half_done_step_of_an_installed_lesson_keeps_its_progress_unless_it_has_changed(
        self, work, student, lesson
    ):
        store, text = progress(work, student), LessonText.read(find_lesson(lesson))
        is_rewritten = lesson in (*REWRITTEN[student], *REBUILT_LESSONS)
        expected = None if is_rewritten else stored("places")[student][lesson]
        if student == "Fay" and lesson in ("why-agree", "batching-and-pipelining"):
            answers = dict(expected["answers"])
            for former in answers.keys() & REPLACED_QUESTIONS:
                del answers[former]
                answers |= {id_: [value, True] for id_, value in REPLACED_QUESTIONS[former].items()}
            expected = expected | {"answers": answers}
        assert stored_meaning.resumed_work(store, text) == expected


class TestFilesOfATeacher:
    @pytest.mark.parametrize("name", stored("slides"))
    def test_a_slide_keeps_its_stops(self, work, name):
        plan, number = name.split()
        slides = read_plan((work / f"{plan}.plan.md").read_bytes()).slides
        assert stored_meaning.slide_stops(slides[int(number) - 1], work) == stored("slides")[name]

    @pytest.mark.usefixtures("qapp")
    @pytest.mark.parametrize("file", ["links.md", "what-ifs.plan.md"])
    def test_the_check_finds_no_error(self, work, file):
        """``links.md`` has each kind of link. If a link quotes words that have changed, the check may warn."""
        result = CliRunner().invoke(main, ["lessons", "check", str(work / file)])
        assert result.exit_code == 0, result.output

    def test_a_study_gives_the_same_numbers(self, work):
        command = ["experiment", "sweep", str(work / "cut-off.story"), "--json"]
        rows = json.loads(CliRunner().invoke(main, command).stdout)
        keys = "value", "last_response_ms", "messages", "elections"
        assert [[row[key] for key in keys] for row in rows] == stored("story")
