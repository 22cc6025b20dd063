"""Assignments to correct or to set as a page, and a student's answers to them."""

from pathlib import Path

from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.hand_in import submission_of
from raftviz.teaching.homework.packing import packed
from raftviz.teaching.homework.submission import Submission, read_submission
from raftviz.teaching.homework.work_matching import carry_over
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.progress.work_recorder import record_work
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.slides.class_plan import read_plan
from tests.teaching.homework.graded_class import HEAD, assignment, with_pools

THREE, FOUR, FIVE = "  - [x] Three\n", "  - [ ] Four\n", "  - [ ] Five\n"
QUESTION = f"""{HEAD}- 2 points: **Majority**

  ```{{predict}} How many servrs are needed?
  id: majority
{THREE}{FOUR}{FIVE}  ```
"""
WITHOUT_ID = QUESTION.replace("  id: majority\n", "")
OTHER = "\n- 1 point: **Other**\n\n  ```{predict} Is it?\n  - [x] Yes\n  - [ ] No\n  ```\n"
KEY = (THREE + FOUR, "  - [ ] Three\n  - [x] Four\n")


def answered(text: str, *values: int, store: ProgressStore | None = None) -> ProgressStore:
    store = store or ProgressStore()
    carry_over(store, assignment(text))
    run = LessonRun(assignment(text).items[0].lesson_for("1"))
    for value in values:
        run.questions.answer(value)
        record_work(store, run)
        run.next()
    return store


def file_of(text: str, store: ProgressStore) -> Submission:
    return submission_of(store, assignment(text), "Ada", "1")


def file_without_version() -> Submission:
    """Written with cb035b32: correct answers to ``WITHOUT_ID + OTHER``."""
    return read_submission(
        (
            Path(__file__).parents[2] / "data" / "before-a-typo-was-corrected.raftviz-homework"
        ).read_bytes()
    )


def as_page(text: str) -> str:
    return text.replace("---\n", "---\nform: page\n", 1)


def with_lessons(text: str) -> Assignment:
    return read_assignment(with_pools(packed(read_plan(text.encode()), None, [])).text.encode())
