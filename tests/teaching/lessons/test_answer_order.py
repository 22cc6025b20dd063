"""Tests of the random order of answers, which is always the same for the same student."""

from collections import Counter

import pytest

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.questions import Question
from tests.teaching.lessons.sample_lessons import lesson


def question(text: str = "Which?", more: str = "") -> Question:
    """Return a question with three answers."""
    answers = "- One `if term == 1`\n- Two `if term == 2`\n- Three `if term == 3`\n"
    read = lesson(f"\n# A step\n\nText.\n\n```{{predict}} {text}\n{answers}{more}```\n")
    return read.steps[0].predictions[0]


def test_a_student_sees_the_same_order_on_every_computer() -> None:
    assert question().order("Ada") == [0, 2, 1]
    assert question().order() == [1, 2, 0]


@pytest.mark.long
def test_each_answer_is_equally_often_the_first_answer() -> None:
    firsts = Counter(question(f"Question {n}?").order("Ada")[0] for n in range(300))
    students = Counter(question().order(f"Student {n}")[0] for n in range(300))
    assert min(firsts.values()) > 80
    assert min(students.values()) > 80


def test_a_question_can_have_a_fixed_order_of_answers() -> None:
    assert question(more="shuffle: no\n").order("Ada") == [0, 1, 2]


def test_the_setting_shuffle_accepts_only_yes_and_no() -> None:
    with pytest.raises(ScriptError, match="yes or no"):
        question(more="shuffle: perhaps\n")
