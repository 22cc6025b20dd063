"""A slice of the random student's campaign."""

from pathlib import Path

import pytest

from raftviz.teaching.lessons.library.catalog import read_file
from tests.course import shipped_lessons
from tests.random_runs import runs
from tests.teaching.lessons.running.random_student import RandomStudent

pytestmark = pytest.mark.slow

FRAGILE = Path(__file__).parents[3] / "data" / "lesson-with-a-fragile-step.md"
"""The question of step 4 does not fit some ways to win the game of step 3."""


@pytest.mark.parametrize(("ends_detours", "faults"), [(False, [(4, "no verdict")]), (True, [])])
def test_a_detour_costs_the_next_verdict_unless_it_ends(ends_detours, faults):
    student = RandomStudent(read_file(FRAGILE), 3, ends_detours=ends_detours)
    student.run.go(2)
    assert student.play(steps=2) == faults


@pytest.mark.long
@pytest.mark.usefixtures("shipped")
@pytest.mark.parametrize("found", shipped_lessons()[: runs(4, None)], ids=lambda found: found.name)
def test_the_random_student_finishes_a_lesson(found):
    assert RandomStudent(found.lesson, 0).play() == []
