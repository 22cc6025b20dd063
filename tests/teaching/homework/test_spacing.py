"""Homework keeps its points if an editor changes only the spacing of the assignment."""

import re
from functools import cache

import attrs
import pytest

from raftviz.teaching.homework.hand_in import submission_of
from raftviz.teaching.homework.item_versions import read_version
from raftviz.teaching.homework.opening import open_assignment
from raftviz.teaching.homework.page_form import hand_in_data
from raftviz.teaching.homework.scoring import score
from raftviz.teaching.homework.submission import Submission
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.progress.work_recorder import record_work
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.compat.stored_meaning import browser_keys
from tests.teaching.homework.graded_class import assignment
from tests.teaching.homework.page_items import page_items

pytestmark = pytest.mark.slow

PLAN = """---
title: Week 2
id: 4d2a
---

- 2 points: [Votes](lesson:votes)

  ```{file} votes.md
  | ---
  | title: Votes
  | servers: 3
  | ---
  |
  | # A majority
  |
  | ```{watch}
  | highlight: S1
  | show: commit_index
  | ```
  |
  | ```{predict} How many votes win?
  | - [x] Two votes
  | - [ ] Three votes `because: One server can be down.`
  | because: Two are a majority.
  | ```
  ```

- 1 point: **Terms**

  ```{predict} Can a term decrease?
  - [x] It cannot
  - [ ] It can `because: Terms only grow.`
  because: Servers store their terms.
  ```
"""

EDITS = {
    "one space": (r"\{watch\}", "{watch} "),
    "trailing spaces": (r"\n", "  \n"),
    "trailing tabs": (r"\n", "\t\n"),
    "line ends": (r"\n", "\r\n"),
    "tabs": (r"\n  ", "\n\t"),
    "indented lesson": (r"\| (?!---)", "|  "),
    "indented settings": (r" (show|because):", r"   \1:"),
    "empty lines": (r"\{watch\}\n", "{watch} \n  |\n"),
    "double spaces": (r"(Two|It|many) ", r"\1  "),
    "no-break spaces": (r"(Two|It|many) ", "\\1\u00a0"),
    "tab before an explanation": (r" `because", "\t`because"),
}


@pytest.fixture(params=EDITS)
def edited(request: pytest.FixtureRequest) -> str:
    return re.sub(*EDITS[request.param], PLAN)


def finished(text: str) -> ProgressStore:
    store, homework = ProgressStore(), assignment(text)
    open_assignment(store, homework)
    for item in homework.items:
        run = LessonRun(item.lesson_for("1"))
        run.questions.answer(0)
        record_work(store, run)
    return store


@cache
def handed_in(text: str) -> Submission:
    return submission_of(finished(text), assignment(text), "Ada", "1")


def corrected(text: str) -> str:
    return text.replace("2 points", "4 points")


def test_the_teacher_can_grade_with_an_edited_copy(edited):
    assert score(assignment(edited), handed_in(PLAN)).total == 3


def test_a_student_can_work_on_an_edited_copy(edited):
    assert score(assignment(PLAN), handed_in(edited)).total == 3


def test_a_correction_can_remove_the_spacing(edited):
    assert score(assignment(corrected(PLAN)), handed_in(edited)).total == 5


def test_a_file_of_an_earlier_release_counts_after_a_correction_with_other_spacing(edited):
    version = read_version(handed_in(PLAN).version)
    items = tuple(attrs.evolve(item, even_frame="") for item in version.items)
    old = attrs.evolve(handed_in(PLAN), version=attrs.evolve(version, items=items).text)
    assert score(assignment(corrected(edited)), old).total == 5


def test_a_student_who_opens_an_edited_copy_keeps_the_work(edited):
    store, homework = finished(PLAN), assignment(edited)
    open_assignment(store, homework)
    assert score(homework, submission_of(store, homework, "Ada", "1")).total == 3


def test_other_spacing_hides_no_other_cluster(edited):
    other = assignment(edited.replace("servers: 3", "servers: 5"))
    assert score(other, handed_in(PLAN)).items[0].is_changed


def page_data(text: str) -> dict:
    homework = assignment(text.replace("id: 4d2a", "id: 4d2a\nform: page"))
    return hand_in_data(homework, page_items(homework))


def test_the_page_of_an_edited_copy_finds_the_answers_in_the_browser():
    assert browser_keys(page_data(PLAN.replace("\n", " \n"))) == browser_keys(page_data(PLAN))


def test_a_page_knows_the_key_that_an_earlier_release_gave_to_an_edited_copy():
    data = page_data(PLAN.replace("\n", " \n"))
    (asked,) = data["items"]["lesson:votes"][0]["questions"]
    assert data["formerKeys"] == {"4450d4fa6f405920": asked["key"]}
