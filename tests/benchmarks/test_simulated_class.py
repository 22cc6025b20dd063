"""Simulated students do the work that real students would hand in."""

from random import Random

import pytest

from raftviz.benchmarks.simulated_class import simulated_work
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.progress.evidence_replay import replay


@pytest.mark.slow
@pytest.mark.usefixtures("shipped")
def test_a_student_answers_the_questions_after_a_fix() -> None:
    lesson = read_file(find_lesson("a-leader-falls"))
    result = replay(simulated_work(lesson, Random(0), skill=1), lambda _: lesson)
    questions = {question.id for step in lesson.steps for question in step.predictions}
    assert result.answers.keys() == questions
