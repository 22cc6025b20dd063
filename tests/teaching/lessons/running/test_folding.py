"""Passages without a window: their grouping, and the clicks that they cost."""

import pytest

from raftviz.teaching.lessons.model.passages import folded_line
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import begin_steps, walk_step
from tests.course import shipped_lessons
from tests.teaching.lessons.sample_lessons import lesson

TASK = "```{until} Crash S1.\ncrashed(S1)\n```\n"


@pytest.mark.parametrize(
    ("between", "lengths"),
    [("", [3, 0]), ("More.\n", [2, 2, 0]), ("```{do}\nrun 1ms\n```\n", [2, 2, 0])],
)
def test_only_tasks_that_follow_each_other_share_a_passage(between, lengths):
    (step,) = lesson(f"# A\nText.\n{TASK}{between}{TASK}").steps
    assert [*map(len, step.passages)] == lengths


def test_a_folded_line_has_no_markup():
    (step,) = lesson("# A\n- [S1](card:S1) *leads*.\n- It\n  waits.\n").steps
    assert folded_line(step.blocks) == "S1 leads. It waits."


@pytest.mark.long
@pytest.mark.usefixtures("shipped")
@pytest.mark.parametrize("found", shipped_lessons(), ids=lambda found: found.name)
def test_a_shipped_step_needs_continue_at_most_once(found):
    run = LessonRun(found.lesson)
    for number in begin_steps(run, range(len(found.lesson.steps))):
        clicks = 0
        for part in walk_step(run):
            if part.answer:
                run.passages.show_explanation()
                assert run.passages.explanation in run.folding.unfolded
                clicks += run.passages.waits
                run.reveals.leave()
        assert clicks <= 1, f"step {number + 1}"
