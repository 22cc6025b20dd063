"""Work that earlier releases have stored keeps its points and its answers, however the lessons change."""

import csv
import json
import sqlite3
import zipfile
from contextlib import closing
from itertools import product
from pathlib import Path

import pytest

from raftviz.teaching.homework.assignment import read_assignment
from raftviz.teaching.homework.hand_in import submission_of
from raftviz.teaching.homework.scoring import score
from raftviz.teaching.homework.submission import read_submission
from raftviz.teaching.lessons.progress.class_report import class_report, report_text
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from tests.course import shipped_lessons
from tests.teaching.lessons.progress.skipped_work import keeps_first_step
from tests.teaching.lessons.progress.student import Student
from tests.teaching.lessons.sample_lessons import lesson

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

FILES = Path(__file__).parents[2] / "data"

FIRST = FILES / "homework-1" / "progress-5.zip"
"""Written with cb035b32."""

SECOND = FILES / "homework-2" / "work.zip"
"""Written with 85237891: 18 lessons, tests and rounds. Ada has done all of it, and Ben half, with mistakes."""

THIRD = FILES / "homework-3" / "work.zip"
"""The same, written with c5929296, and with puzzles."""

FOURTH = FILES / "homework-4" / "work.zip"
"""The same, written with 37f9c8ef."""

each_course = pytest.mark.parametrize(
    "archive", [SECOND, THIRD, FOURTH], ids=["second", "third", "fourth"]
)


def store_in(archive, folder, student=""):
    with zipfile.ZipFile(archive) as opened:
        opened.extractall(folder)
    return ProgressStore(folder / "progress.sqlite", student)


def reports_of(store):
    return class_report((found.lesson for found in shipped_lessons()), [store])


def exported(store):
    text = store.as_csv(found.lesson.ids for found in shipped_lessons())
    return [*csv.DictReader(text.splitlines())]


def correct_in_file(folder):
    with closing(sqlite3.connect(folder / "progress.sqlite")) as database:
        return database.execute("SELECT SUM(right) FROM answer").fetchone()[0]


@pytest.mark.parametrize(
    ("archive", "student", "is_handed_in"),
    [
        *product([SECOND], ["Ada", "Ben"], [True, False]),
        (THIRD, "Ada", True),
        (THIRD, "Ben", False),
        (FOURTH, "Ada", True),
        (FOURTH, "Ben", False),
    ],
)
def test_homework_keeps_its_points(archive, student, is_handed_in, tmp_path):
    store = store_in(archive, tmp_path, student)
    assignment = read_assignment((tmp_path / "course.plan.md").read_bytes())
    if is_handed_in:
        work = read_submission((tmp_path / f"{student}.raftviz-homework").read_bytes())
    else:
        work = submission_of(store, assignment, student, store.student_id())
    points = json.loads(archive.with_name("points.json").read_text(encoding="utf-8"))
    assert [item.points for item in score(assignment, work).items] == points[student]


@each_course
def test_the_export_keeps_its_scores(archive, tmp_path):
    def scores(rows):
        return [(row["student"], row["lesson"], row["right"], row["asked"]) for row in rows]

    stored = archive.with_name("progress.csv").read_text(encoding="utf-8").splitlines()
    assert scores(exported(store_in(archive, tmp_path))) == scores(csv.DictReader(stored))


@each_course
def test_a_half_done_lesson_continues_after_its_first_step(archive, tmp_path):
    store = store_in(archive, tmp_path, "Ben")
    assert all(keeps_first_step(store, found.lesson.ids) for found in shipped_lessons()[:18])


@pytest.mark.parametrize(
    "archive", [FIRST, SECOND, THIRD, FOURTH], ids=["first", "second", "third", "fourth"]
)
class TestEachCorrectAnswerCountsOnce:
    def test_in_the_export(self, archive, tmp_path):
        rows = (row for row in exported(store_in(archive, tmp_path)) if row["lesson"] != "practice")
        assert sum(int(row["right"]) for row in rows) == correct_in_file(tmp_path)

    def test_in_the_class_report(self, archive, tmp_path):
        reports = reports_of(store_in(archive, tmp_path))
        correct = sum(report.correct for report in reports if report.lesson != "Practice")
        assert correct == correct_in_file(tmp_path)


@pytest.mark.parametrize(
    ("archive", "name"), [(FIRST, "first edition"), (SECOND, "second edition")]
)
def test_only_the_report_for_programs_names_the_edition(archive, name, tmp_path):
    reports = reports_of(store_in(archive, tmp_path))
    assert name in {report.edition for report in reports}
    assert "correct (on an earlier version of this lesson)" in report_text(reports)
    assert "edition" not in report_text(reports)


def test_the_report_includes_tests_on_topics_and_rounds(tmp_path):
    *_, test, rounds, practice = reports_of(store_in(SECOND, tmp_path))
    assert [(report.students, report.answers) for report in (test, rounds, practice)] == 3 * [
        (2, 8)
    ]


def test_the_report_quotes_a_question_that_its_lesson_no_longer_asks():
    student = Student(lesson("# Step\n```{predict} Is it old?\n- [x] Yes\n- [ ] No\n```\n"))
    student.answer(1)
    (report,) = class_report([lesson("# Step\nNo question.\n")], [student.store])
    assert "Is it old?" in report.mistakes[0].text
