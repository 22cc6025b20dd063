"""The sums, the order and the counted mistakes of a gradebook, from given scores."""

import attrs
import pytest

from raftviz.teaching.homework.class_results import ClassResults
from raftviz.teaching.homework.code_checks import RuleCode
from raftviz.teaching.homework.gradebook import (
    AnswerResult,
    Gradebook,
    GradeColumn,
    GradeRow,
    ItemScore,
    ProblemCause,
    Score,
    WrongAnswer,
)
from raftviz.teaching.homework.graded_file import GradedFile
from raftviz.teaching.lessons.model.evidence import Attempt, Evidence, ProgressChange, TimedAction
from raftviz.teaching.write_raft.exercises import NOT_CHECKED, SURVIVED, VIOLATES
from raftviz.teaching.write_raft.rule_search import RuleResult
from tests.teaching.homework.given_scores import gradebook_of, graded
from tests.teaching.homework.graded_class import assignment, submission


def answer(text, key="first", **changes):
    return AnswerResult(key, f"{key}?", text, text == "right", **changes)


@pytest.mark.parametrize(
    ("parts", "correct_parts", "points"), [(3, 2, 3.33), (4, 1, 1.25), (0, 0, 0)]
)
def test_points_are_the_share_of_correct_parts_with_two_decimal_places(
    parts, correct_parts, points
):
    assert ItemScore("item", 5, parts, correct_parts).points == points


def test_the_total_is_the_sum_of_the_rounded_points():
    assert Score((ItemScore("item", 1, 3, 1),) * 3).total == 0.99


def test_each_sum_has_two_decimal_places():
    numbers = 0.1, 0.2, 1.014
    sums = (
        Score(tuple(ItemScore("item", number, 1, 1) for number in numbers)).possible,
        GradeRow("1", "Ada", numbers, "").total,
        Gradebook(
            "", tuple(GradeColumn("item", "", number) for number in numbers), (), (), ()
        ).possible,
    )
    assert sums == (1.31, 1.31, 1.31)


def test_a_row_with_unchecked_code_has_a_sum_but_no_final_total():
    row = GradeRow("1", "Ada", (2, None, 0), "")
    assert (row.total, row.final_total) == (2, None)


def test_each_student_is_counted_as_correct_wrong_or_unanswered():
    given = [*map(answer, ["right", "right", "a", "b", "b", ""]), answer("", is_shown=True)]
    [question] = gradebook_of(
        *(graded(str(at), answers) for at, answers in enumerate(given))
    ).questions
    assert (
        question.asked,
        question.correct,
        question.wrong,
        question.unanswered,
        question.shown,
    ) == (7, 2, 3, 2, 1)
    assert question.wrong_answers == (WrongAnswer("b", 2, ""), WrongAnswer("a", 1, ""))


def test_the_question_with_the_most_wrong_answers_comes_first():
    book = gradebook_of(graded("Ada", answer("right"), answer("a", key="second")))
    assert [question.question for question in book.questions] == ["second?", "first?"]


def test_ids_that_differ_only_in_case_and_spaces_belong_to_one_student():
    book = gradebook_of(graded("Ada", student_id="ab 1"), graded("Ada", student_id="AB1"))
    assert len(book.rows) == 1


@pytest.mark.parametrize("better", [{"correct_parts": 3}, {"is_checked": False}])
def test_of_two_files_the_one_that_can_have_more_points_counts(better):
    files = (
        graded("Ada", correct_parts=2, student_id="1"),
        graded("Ada Lee", student_id="1", **better),
    )
    assert [row.name for row in gradebook_of(*files).rows] == ["Ada Lee"]


def test_all_files_of_a_student_are_listed_and_the_graded_one_is_last():
    files = [graded("Ada", student_id="x", file=f"{name}.file") for name in ("Ada", "Bob", "Cem")]
    problems = gradebook_of(*files).problems
    assert [(problem.file, problem.cause, problem.is_graded) for problem in problems] == [
        ("Bob.file", ProblemCause.DUPLICATE, False),
        ("Cem.file", ProblemCause.DUPLICATE, False),
        ("Ada.file", ProblemCause.DUPLICATE, True),
    ]
    assert "3" in problems[-1].sentence


@pytest.mark.parametrize(
    ("verdict", "points", "causes"),
    [
        (SURVIVED, 6, []),
        (VIOLATES, 0, [ProblemCause.FAILED_CODE]),
        (NOT_CHECKED, None, [ProblemCause.UNCHECKED_CODE]),
    ],
)
def test_a_file_is_graded_whatever_the_check_of_its_code_says(verdict, points, causes):
    homework = assignment()
    items = tuple(
        attrs.evolve(homework.items[0], id=id_) for id_ in ("empty", "checked", "correct")
    )
    results = ClassResults(attrs.evolve(homework, items=items))
    score = Score(
        tuple(ItemScore(item.id, 6, 1, 0, is_checked=item.id == "empty") for item in items)
    )
    codes = {id_: RuleCode("rule", id_) for id_ in ("checked", "correct")}
    results.add(GradedFile("file", "1", "Ada", score, codes, ()))
    results.add_check(codes["checked"], RuleResult("rule", verdict))
    results.add_check(codes["correct"], RuleResult("rule", SURVIVED))
    book = results.gradebook()
    assert book.rows[0].points == (0, points, 6)
    assert [problem.cause for problem in book.problems if problem.is_graded] == causes


def test_a_file_with_unchecked_code_is_not_said_to_have_fewer_points():
    unchecked = graded("Ada", student_id="x", is_checked=False)
    problems = gradebook_of(
        unchecked, graded("Ada", student_id="x", file="b", correct_parts=1)
    ).problems
    assert "b from Ada (score: 2)" in problems[0].sentence
    assert "Ada.file (score: up to 6)" in problems[0].sentence


def test_a_file_that_was_handed_in_again_counts_instead_of_one_with_a_changed_item():
    old = graded("Ada", file="a", is_changed=True, is_checked=False)
    assert gradebook_of(old, graded("Ada", file="b")).rows[0].file == "b"


@pytest.mark.parametrize(
    ("answers", "times_us", "is_listed"),
    [
        (["right"] * 5, (), False),
        (["wrong"], (), False),
        (["wrong"] * 3, (), True),
        ([], (0, 9), False),
        ([], (3, 5), True),
    ],
)
def test_equal_work_is_listed_only_if_chance_does_not_explain_it(answers, times_us, is_listed):
    actions = tuple(TimedAction(1, time_us, "crash S1") for time_us in times_us)
    work = Evidence((Attempt((), (ProgressChange("answer", actions=actions, time_us=9),)),))
    files = (
        attrs.evolve(graded(name, *map(answer, answers)), submission=submission(evidence=work))
        for name in ("Ada", "Bob")
    )
    assert [problem.cause for problem in gradebook_of(*files).problems] == [
        ProblemCause.IDENTICAL
    ] * 2 * is_listed
