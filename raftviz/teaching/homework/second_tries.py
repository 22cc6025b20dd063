"""Find questions that have different first answers in the files of one student.

Each browser and each computer stores its own first answers. Only a comparison of the files shows a second try.
"""

from collections.abc import Iterator, Sequence

import attrs

from raftviz.teaching.homework.assignment import Assignment
from raftviz.teaching.homework.gradebook import AnswerResult, FileProblem, ProblemCause
from raftviz.teaching.homework.graded_file import GradedFile
from raftviz.teaching.homework.scoring import WRONG_IN_TEST
from raftviz.teaching.homework.student_record import StudentRecord

_FirstAnswers = dict[AnswerResult, GradedFile]
"""The different first answers to one question, each with a file that contains it."""


def second_tries(assignment: Assignment, student: StudentRecord) -> Iterator[FileProblem]:
    """Yield a problem for each question to which the student's files have different first answers."""
    if len(student.files) < 2:
        return
    for at, item in enumerate(assignment.items):
        for answers in differing_answers(assignment, at, student.files):
            words = (
                f"{student.label} handed in files with different first answers for “{item.title}”. "
                f"{_question_text(student, answers)}"
            )
            yield student.problem(ProblemCause.SECOND_TRY, words)


def differing_answers(
    assignment: Assignment, at: int, files: Sequence[GradedFile]
) -> list[_FirstAnswers]:
    """Return the first answers to each question of an item on which the files differ, unless all are correct."""
    item = assignment.items[at]
    questions: dict[tuple[int, str, str], _FirstAnswers] = {}
    for file in files:
        score = file.score.items[at]
        if not (score.is_checked and score.answers):
            continue
        # A file with a mistyped id can have another variant of a test.
        variant = item.test_number(file.student_id) if item.is_personal_test else 0
        for result in score.answers:
            if result.answer or result.is_shown:
                answers = questions.setdefault((variant, result.key, result.question), {})
                answers.setdefault(attrs.evolve(result, misconception=""), file)
    return [
        answers
        for answers in questions.values()
        if len(answers) > 1 and not all(result.is_correct for result in answers)
    ]


def _question_text(student: StudentRecord, answers: _FirstAnswers) -> str:
    places = (
        f"{_answer_text(result)} in {student.file_label(file)}" for result, file in answers.items()
    )
    return f"For “{next(iter(answers)).question}”, the student {' and '.join(places)}"


def _answer_text(result: AnswerResult) -> str:
    if result.is_shown:
        return "saw the solution instead of answering"
    if result.answer == WRONG_IN_TEST:
        return "gave a wrong answer"
    return f"gave the {'correct' if result.is_correct else 'wrong'} answer “{result.answer}”"
