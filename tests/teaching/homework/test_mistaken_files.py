"""The grader names the files that students hand in instead of their answers."""

import pytest

from raftviz.teaching.homework.gradebook import ProblemCause
from raftviz.teaching.homework.submission import MAX_SIZE, SUFFIX
from raftviz.ui.teaching.export.page_html import page_html
from tests.teaching.homework.graded_class import PLAN, grade

PAGE = page_html("homework", "Week 1", assignment={"text": PLAN}, data={})

FILES = {
    "week.html": (PAGE, "the assignment's web page"),
    "large.html": (PAGE + b" " * MAX_SIZE, "the assignment's web page"),
    "utf-16.html": (PAGE.decode().encode("utf-16"), "the assignment's web page"),
    f"renamed{SUFFIX}": (PAGE, "the assignment's web page"),
    "week.plan.md": (PLAN.encode(), "an assignment or a class plan"),
    "login.html": (b"<!DOCTYPE html><p>Log in", "a web page"),
    "run.raft": (b"raft 1\ncluster 3\n", "a saved run"),
}


@pytest.mark.parametrize("name", FILES)
def test_the_grader_says_what_a_file_is_and_which_file_it_needs(tmp_path, name):
    data, what = FILES[name]
    (tmp_path / name).write_bytes(data)
    (problem,) = grade(tmp_path).problems
    assert problem.cause is ProblemCause.OTHER_FILE
    assert what in problem.sentence
    assert SUFFIX in problem.sentence
