"""Tests of ``raftviz lessons grades`` after a teacher has edited the assignment in a text editor."""

import json
from functools import partial

import pytest
from click.testing import CliRunner

from raftviz.cli.lessons import lessons
from raftviz.teaching.homework import grading
from tests.teaching.homework import sample_assignments as texts
from tests.teaching.homework.graded_class import hand_in

ORIGINAL = texts.WITHOUT_ID + texts.OTHER


@pytest.fixture
def grades(tmp_path, monkeypatch):
    monkeypatch.setattr(grading, "grade_files", partial(grading.grade_files, jobs=0))
    monkeypatch.chdir(tmp_path)
    (tmp_path / "original.plan.md").write_text(ORIGINAL, encoding="utf-8")
    (tmp_path / "week.plan.md").write_text(ORIGINAL.replace("Three", "Thre"), encoding="utf-8")

    def run(submission, *options):
        file = str(hand_in(tmp_path, submission))
        result = CliRunner().invoke(lessons, ["grades", "week.plan.md", file, "--json", *options])
        return json.loads(result.stdout)["rows"][0]["points"], result.stderr

    return run


def current_file():
    return texts.file_of(ORIGINAL, texts.answered(ORIGINAL, 0))


def test_a_changed_choice_is_listed_with_the_option_that_confirms_it(grades):
    points, warnings = grades(current_file())
    assert (points, "--reworded" in warnings) == ([None, 0], True)


def test_one_confirmation_is_enough(grades):
    assert grades(current_file(), "--reworded")[0] == grades(current_file())[0] == [2, 0]


def test_a_file_without_a_version_is_listed_with_the_option_that_grades_it(grades):
    assert "--original" in grades(texts.file_without_version())[1]


def test_the_original_grades_the_untouched_question_of_a_file_without_a_version(grades):
    assert grades(texts.file_without_version(), "--original", "original.plan.md")[0] == [None, 1]
