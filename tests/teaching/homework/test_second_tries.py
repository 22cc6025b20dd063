"""The files of one student have different first answers."""

import attrs
import pytest

from raftviz.teaching.homework.gradebook import AnswerResult, FileChoice, ProblemCause
from raftviz.teaching.homework.second_tries import differing_answers
from tests.teaching.homework.given_scores import gradebook_of, graded
from tests.teaching.homework.graded_class import HEAD
from tests.teaching.homework.sample_assignments import as_page, with_lessons

RIGHT = AnswerResult("majority", "How many?", "Three", is_correct=True)
WRONG = attrs.evolve(RIGHT, answer="Four", is_correct=False)
UNANSWERED = attrs.evolve(WRONG, answer="")


def listed(browser, window, choice=FileChoice.BEST, **changes):
    book = gradebook_of(
        graded("Ada", *browser, file="browser", handed_in_s=1, **changes),
        graded("Ada", *window, file="window", handed_in_s=2),
        choice=choice,
    )
    return [
        problem.sentence for problem in book.problems if problem.cause is ProblemCause.SECOND_TRY
    ]


@pytest.mark.parametrize("choice", FileChoice)
def test_the_fact_names_the_question_the_answers_and_the_files(choice):
    [sentence] = listed([WRONG], [RIGHT], choice)
    assert all(part in sentence for part in ("How many?", "Four", "Three", "browser", "window"))


def test_an_answer_after_a_shown_solution_is_listed():
    assert listed([attrs.evolve(UNANSWERED, is_shown=True)], [RIGHT])


@pytest.mark.parametrize(
    ("first", "second"),
    [(WRONG, WRONG), (UNANSWERED, RIGHT), (RIGHT, attrs.evolve(RIGHT, answer="3"))],
)
def test_equal_missing_or_only_correct_answers_are_not_listed(first, second):
    assert not listed([first], [second])


def test_work_that_was_not_checked_is_not_compared():
    assert not listed([WRONG], [RIGHT], is_checked=False)


def test_each_question_has_its_own_problem():
    files = ([attrs.evolve(first, key=key) for key in "abc"] for first in (WRONG, RIGHT))
    assert len(listed(*files)) == 3


@pytest.mark.long
def test_only_the_same_variant_of_a_test_is_compared():
    homework = with_lessons(as_page(f"{HEAD}- 6 points: [Test](test:questions?questions=3)\n"))
    variant = homework.items[0].variant
    for student_id in "123456":
        files = graded("1", WRONG), graded(student_id, RIGHT)
        assert bool(differing_answers(homework, 0, files)) == (variant(student_id) == variant("1"))
