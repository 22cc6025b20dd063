"""The first twelve lessons tell a story, so most of their steps continue the run of the step before."""

from itertools import pairwise

import pytest

from raftviz.teaching.lessons.library.catalog import LessonFile
from raftviz.teaching.lessons.parsing.outline import lesson_numbers
from tests.course import shipped_lessons

COURSE = [found for found in shipped_lessons() if 1 <= lesson_numbers().get(found.name, 0) <= 12]


def test_the_course_has_twelve_lessons() -> None:
    assert len(COURSE) == 12


@pytest.mark.parametrize("found", COURSE, ids=lambda found: found.name)
def test_at_most_a_quarter_of_the_steps_begin_a_new_scene(found: LessonFile) -> None:
    assert found.lesson is not None
    steps = found.lesson.steps
    # After the student has chosen a rule, a branch only continues the story without the harm.
    scenes = [
        step.title
        for before, step in pairwise(steps)
        if step.begins_scene and not before.fix and step.id != "choose-a-side"
    ]
    assert len(scenes) <= len(steps) / 4, scenes
