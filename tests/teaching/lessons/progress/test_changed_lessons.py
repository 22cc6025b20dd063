"""The progress has all that a report needs, however a lesson changes after an answer."""

import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from raftviz.teaching.lessons.library.source import GeneratedLesson, LessonText, final_test_source
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.progress import class_report as reports
from raftviz.teaching.lessons.progress.class_report import class_report, report_text
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from tests.teaching.lessons.progress.student import Student
from tests.teaching.lessons.sample_lessons import HEAD

QUESTION = """
# Step

```{predict} Can S2 win without the entry?
- [ ] Yes `believes: no_log_check`
- [ ] Perhaps
- [x] No
id: win
```
"""


def lesson(body: str, head: str = HEAD) -> Lesson:
    return LessonText.read(GeneratedLesson("mine", lambda: head + body)).parse()


ORIGINAL = lesson(QUESTION)
CHANGED = lesson(QUESTION.replace("Yes `believes: no_log_check`", "Never").replace("S2", "S3"))


@pytest.fixture
def path(tmp_path: Path) -> Path:
    """The progress of a student who has the wrong belief."""
    path = tmp_path / "progress.sqlite"
    Student(ORIGINAL, ProgressStore(path, "Ada")).answer(0)
    return path


def mistakes(lessons: list[Lesson], path: Path) -> list[str]:
    found = class_report(lessons, [ProgressStore(path)])
    return [mistake.text for report in found for mistake in report.mistakes]


def change(path: Path, script: str) -> None:
    with closing(sqlite3.connect(path)) as base:
        base.executescript(script)


@pytest.mark.parametrize("lessons", [[CHANGED], []], ids=["changed", "deleted"])
def test_the_report_names_the_belief_that_the_lesson_no_longer_has(path, lessons):
    (before,) = mistakes([ORIGINAL], path)
    assert "thinks that" in before
    assert mistakes(lessons, path) == [before]


def test_the_report_separates_the_answers_to_an_earlier_text(path):
    Student(CHANGED, ProgressStore(path, "Ben")).answer(2)
    current, earlier, _ = report_text(class_report([CHANGED], [ProgressStore(path)])).split("\n\n")
    assert current.endswith("100% of answers correct")
    assert earlier.endswith(" 0% of answers correct (on an earlier version of this lesson)")


@pytest.mark.slow
def test_the_report_does_not_generate_an_answered_test_again(monkeypatch):
    test = LessonText.read(final_test_source(1)).parse()
    student = Student(test)
    student.run.questions.answer(0)
    student.save()
    monkeypatch.delattr(reports, "final_test_source")
    (report,) = class_report([], [student.store])
    assert report.answers == len(test.ids.questions)


def test_a_file_of_version_12_gains_the_columns(path):
    drops = (
        f"ALTER TABLE asked DROP COLUMN {name};" for name in ("beliefs", "topic", "test_length")
    )
    change(path, f"{''.join(drops)} PRAGMA user_version = 12;")
    store = ProgressStore(path, "Ben")
    Student(ORIGINAL, store).answer(0)
    assert not store.problem
    assert mistakes([ORIGINAL], path)[0].startswith("2 of 2 students think")


@pytest.mark.parametrize("beliefs", ["{", "[1]", '{"Yes": "no such variant"}'])
def test_without_readable_beliefs_the_report_quotes_the_answer(path, beliefs):
    change(path, f"UPDATE asked SET beliefs = '{beliefs}', test_length = 'many'")
    assert "answered “Yes” to the question “Can S2 win" in mistakes([CHANGED], path)[0]
