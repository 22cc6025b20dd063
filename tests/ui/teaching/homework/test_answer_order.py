"""The order of the answers to a teacher's question, for students without a name."""

import pytest

from raftviz.teaching.homework.assignment import read_assignment
from raftviz.ui.teaching.lessons.questions.question_card import PredictCard
from tests.ui.answering import give_answer
from tests.ui.teaching.homework.homework_window import ASSIGNMENT, open_item, person
from tests.ui.user import Person

__all__ = ["person"]


@pytest.mark.slow
@pytest.mark.parametrize("first", [0, 1])
def test_without_a_name_each_answer_can_come_first(person: Person, first: int) -> None:
    lesson = read_assignment(ASSIGNMENT.encode()).items[0].lesson_for("")
    question, lessons = lesson.steps[0].predictions[0], person.window.lessons
    names = map(str, range(100))
    lessons.stand_in_name = next(name for name in names if question.order(name)[0] == first)
    open_item(person, 0)
    button = person.window.findChild(PredictCard).choices[0]
    assert button.text() == question.options[first].text
    give_answer(person.window, button.text())
    assert [answer.value for answer in lessons.run.current.answers.values()] == [first]
