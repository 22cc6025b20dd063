"""Collect graded files, choose one file for each student, and count the mistakes of the class."""

from collections import Counter
from collections.abc import Iterator, Mapping

import attrs

from raftviz.system.text_rules import alphabetical, for_display, normal_id
from raftviz.teaching.homework.assignment import Assignment
from raftviz.teaching.homework.code_checks import RuleCode
from raftviz.teaching.homework.gradebook import (
    AnswerResult,
    Cause,
    FileProblem,
    Gradebook,
    GradeColumn,
    GradeRow,
    QuestionSummary,
    Score,
    WrongAnswer,
)
from raftviz.teaching.homework.scoring import with_checked_code
from raftviz.teaching.homework.submission_files import problem
from raftviz.teaching.write_raft.exercises import NOT_CHECKED, SURVIVED
from raftviz.teaching.write_raft.rule_search import RuleResult


@attrs.frozen
class GradedFile:
    """The points in one file, without those for the exercises in ``codes``."""

    file: str
    student_id: str
    name: str
    score: Score
    codes: Mapping[str, RuleCode]
    notes: tuple[FileProblem, ...]


class ClassResults:
    """Builds a gradebook that does not depend on the order in which the files are added."""

    def __init__(self, assignment: Assignment) -> None:
        self._assignment = assignment
        self._files: dict[str, list[GradedFile]] = {}
        self._problems: list[FileProblem] = []
        self._checks: dict[RuleCode, RuleResult] = {}
        self._answers: dict[AnswerResult, AnswerResult] = {}
        """One object for each answer, which all students with this answer share."""

    def add(self, outcome: GradedFile | FileProblem) -> None:
        """Add the outcome of one file."""
        if isinstance(outcome, FileProblem):
            self._problems.append(outcome)
            return
        items = tuple(
            attrs.evolve(item, answers=tuple(self._answers.setdefault(a, a) for a in item.answers))
            for item in outcome.score.items
        )
        student = "".join(normal_id(outcome.student_id).split()).casefold()
        self._files.setdefault(student, []).append(attrs.evolve(outcome, score=Score(items)))

    def codes(self) -> list[RuleCode]:
        """Return the different codes that the students have written."""
        files = (one for files in self._files.values() for one in files)
        return sorted({code for one in files for code in one.codes.values()})

    def add_check(self, code: RuleCode, result: RuleResult) -> None:
        """Store the result of a code's check."""
        self._checks[code] = attrs.evolve(result, session="")

    def gradebook(self) -> Gradebook:
        """Return the result. Of a student's files, the one with the most points counts.

        So no one can lower the points of a student by handing in a file with this student's id.
        """
        chosen, problems = list[GradedFile](), [*self._problems]
        for files in self._files.values():
            best, *others = sorted(map(self._with_checks, files), key=_rank)
            chosen.append(best)
            problems += [*best.notes, *_duplicates(best, others)]
        chosen.sort(key=lambda one: (alphabetical(one.name), alphabetical(one.student_id)))
        items = self._assignment.items
        return Gradebook(
            self._assignment.title,
            tuple(GradeColumn(item.id, item.title, item.points) for item in items),
            tuple(map(_row, chosen)),
            tuple(sorted(self._questions(chosen), key=lambda question: -question.wrong)),
            tuple(sorted(problems, key=lambda one: (one.is_graded, one.file, one.sentence))),
        )

    def _with_checks(self, file: GradedFile) -> GradedFile:
        passes, notes = {}, [*file.notes]
        for item in self._assignment.items:
            if item.id not in file.codes or not (result := self._checks.get(file.codes[item.id])):
                continue
            if result.verdict == NOT_CHECKED:
                words = (
                    f"in “{item.title}”, the code was not checked: {result.message}. Grade again"
                )
                notes.append(problem(file.file, Cause.UNCHECKED_CODE, words, is_graded=True))
                continue
            passes[item.id] = result.verdict == SURVIVED
            if not passes[
                item.id
            ]:  # Students hand in only code that has passed on their computers.
                words = f"in “{item.title}”, the code fails: {result.message.rstrip('.')}"
                notes.append(problem(file.file, Cause.FAILED_CODE, words, is_graded=True))
        return attrs.evolve(file, score=with_checked_code(file.score, passes), notes=tuple(notes))

    def _questions(self, files: list[GradedFile]) -> Iterator[QuestionSummary]:
        for at, item in enumerate(self._assignment.items):
            answers: dict[str, list[AnswerResult]] = {}
            for file in files:
                for answer in file.score.items[at].answers:
                    answers.setdefault(answer.key, []).append(answer)
            for given in answers.values():
                wrong = Counter(
                    (one.answer, one.misconception)
                    for one in given
                    if one.answer and not one.is_correct
                )
                yield QuestionSummary(
                    item.title,
                    given[0].question,
                    len(files),
                    sum(one.is_correct for one in given),
                    tuple(WrongAnswer(text, n, why) for (text, why), n in wrong.most_common()),
                    sum(one.is_shown for one in given),
                )


def _rank(file: GradedFile) -> tuple[float, str, str]:
    """Sort by the points that a file can have. Otherwise, code that was not checked would count as 0."""
    return -_most_points(file), file.file, file.name


def _most_points(file: GradedFile) -> float:
    return file.score.total + sum(item.possible for item in file.score.items if not item.is_checked)


def _points_text(file: GradedFile) -> str:
    most = _most_points(file)
    return f"{most:g}" if most == file.score.total else f"up to {most:g}"


def _row(file: GradedFile) -> GradeRow:
    points = tuple(item.points if item.is_checked else None for item in file.score.items)
    efforts = tuple(item.effort for item in file.score.items)
    forfeits = tuple(item.forfeits for item in file.score.items)
    return GradeRow(file.student_id, file.name, points, for_display(file.file), efforts, forfeits)


def _duplicates(best: GradedFile, others: list[GradedFile]) -> Iterator[FileProblem]:
    if others:
        words = (
            f"{len(others) + 1} files have the student id {best.student_id}. This file of {best.name} "
            "counts, because no other has more points"
        )
        yield problem(best.file, Cause.DUPLICATE, words, is_graded=True)
    for one in others:
        words = (
            f"this file of {one.name} has the same student id {one.student_id} as {best.file}, which "
            f"counts instead. Points: {_points_text(one)} here, and {_points_text(best)} there"
        )
        yield problem(one.file, Cause.DUPLICATE, words)
