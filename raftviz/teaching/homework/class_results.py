"""Collect graded files, choose one file for each student, and count the mistakes of the class."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from pathlib import PurePosixPath

import attrs

from raftviz.system.text_rules import alphabetical, for_display, without_control_characters
from raftviz.teaching.homework.assignment import Assignment, AssignmentItem
from raftviz.teaching.homework.code_checks import RuleCode
from raftviz.teaching.homework.gradebook import (
    AnswerResult,
    Cause,
    FileChoice,
    FileProblem,
    Gradebook,
    GradeColumn,
    GradeRow,
    ItemScore,
    PointChange,
    QuestionSummary,
    Score,
    WrongAnswer,
)
from raftviz.teaching.homework.identical_work import identical_groups
from raftviz.teaching.homework.item_versions import is_same_text
from raftviz.teaching.homework.roster import Roster, RosterStudent, id_key
from raftviz.teaching.homework.roster_matching import RosterIndex, upload_of, with_leading_zeros
from raftviz.teaching.homework.scoring import with_checked_code
from raftviz.teaching.homework.submission import Submission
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
    submission: Submission | None = attrs.field(default=None, repr=False)
    handed_in_s: int = 0
    """The time on the student's computer, in seconds since 1970. It is 0 if the file lacks it."""


@attrs.define
class _Student:
    """What is known about a student while a gradebook is built. The first of the ``files`` counts."""

    id: str
    name: str
    listed: RosterStudent | None = None
    files: list[GradedFile] = attrs.Factory(list)
    changes: dict[str, PointChange] = attrs.Factory(dict)

    @property
    def label(self) -> str:
        return f"{self.name} ({self.id})"

    def fact(self, cause: Cause, sentence: str) -> FileProblem:
        one = problem(self.files[0].file if self.files else "", cause, sentence, is_graded=True)
        return attrs.evolve(one, student_id=self.id)


class ClassResults:
    """Builds a gradebook that does not depend on the order in which the files are added. It replays nothing."""

    def __init__(self, assignment: Assignment) -> None:
        self._assignment = assignment
        self._files: list[GradedFile] = []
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
        self._files.append(attrs.evolve(outcome, score=Score(items)))

    def codes(self) -> list[RuleCode]:
        """Return the different codes that the students have written."""
        return sorted({code for one in self._files for code in one.codes.values()})

    def add_check(self, code: RuleCode, result: RuleResult) -> None:
        """Store the result of a code's check."""
        self._checks[code] = attrs.evolve(result, session="")

    def gradebook(
        self,
        roster: Roster | None = None,
        choice: FileChoice = FileChoice.BEST,
        changes: Sequence[PointChange] = (),
    ) -> Gradebook:
        """Return the result. By default, a student's file with the most points counts.

        So no one can lower the points of a student by handing in a file with this student's id.
        """
        problems = [one for one in self._problems if not _is_about(one, roster)]
        if roster:
            roster, zeros = with_leading_zeros(roster, [one.student_id for one in self._files])
            sentences = filter(None, (zeros, _ignored_rows(roster)))
            problems += (problem("", Cause.ROSTER, one, is_graded=True) for one in sentences)
        index = RosterIndex(roster) if roster else None
        students = self._students(roster, index)
        for student in students:
            problems += _choose_file(student, choice)
            problems += _student_facts(student, index)
        students.sort(key=lambda one: (alphabetical(one.name), alphabetical(one.id)))
        problems += self._assign_changes(students, index, changes)
        problems += [*self._outdated_items(students), *self._identical_work(students)]
        columns = tuple(
            GradeColumn(one.id, one.title, one.points) for one in self._assignment.items
        )
        chosen = [student.files[0] for student in students if student.files]
        return Gradebook(
            self._assignment.title,
            columns,
            tuple(_row(one, columns, has_roster=roster is not None) for one in students),
            tuple(sorted(self._questions(chosen), key=lambda question: -question.wrong)),
            tuple(sorted(problems, key=lambda one: (one.is_graded, one.file, one.sentence))),
            roster,
        )

    def graded_file(self, row: GradeRow) -> GradedFile | None:
        """Return the file that counts in a row, with the points for checked code."""
        files = [self._with_checks(one) for one in self._files if for_display(one.file) == row.file]
        # Files from different folders can have the same name.
        return max(
            files,
            key=lambda one: (one.student_id == row.student_id, _points(one) == row.computed),
            default=None,
        )

    def _students(self, roster: Roster | None, index: RosterIndex | None) -> list[_Student]:
        listed = roster.students if roster else ()
        students = {id_key(one.id): _Student(one.id, one.name, one) for one in listed}
        for file in sorted(map(self._with_checks, self._files), key=_rank):
            owner = index and (
                index.uploader(upload_of(file.file))
                or index.with_id(file.student_id)
                or index.with_name(file.name)
            )
            key = id_key(owner.id if owner else file.student_id)
            students.setdefault(key, _Student(file.student_id, file.name)).files.append(file)
        return [*students.values()]

    def _assign_changes(
        self, students: list[_Student], index: RosterIndex | None, changes: Sequence[PointChange]
    ) -> list[FileProblem]:
        # A change that was made without the roster has the id that the student has typed.
        by_id = {id_key(file.student_id): one for one in students for file in one.files}
        by_id |= {id_key(one.id): one for one in students}
        facts = []
        for change in changes:
            listed = index and index.with_id(change.student_id)
            student = by_id.get(id_key(listed.id if listed else change.student_id))
            item = self._item_of(change)
            if item and student:
                student.changes[item.id] = change
            else:
                reason = "no row has this student" if item else "the assignment lacks this item"
                words = (
                    f"your change for {change.name} ({change.student_id}) in "
                    f"“{item.title if item else change.item_id}” is not used, because {reason}"
                )
                facts.append(problem("", Cause.CHANGED_POINTS, words, is_graded=True))
        for item in self._assignment.items:
            for student in students:
                if (one := student.changes.get(item.id)) and one.possible != item.points:
                    words = (
                        f"you gave {student.label} {one.points:g} of {one.possible:g} points in "
                        f"“{item.title}”. This now counts as {one.points_of(item.points):g} of {item.points:g}"
                    )
                    facts.append(student.fact(Cause.CHANGED_POINTS, words))
        return facts

    def _item_of(self, change: PointChange) -> AssignmentItem | None:
        """Return the item of a change. If an id comes from a text, correcting a typo changes the id."""
        if item := self._assignment.item(change.item_id):
            return item
        versions = ({one.id for one in old.items} for old in self._assignment.former_versions)
        siblings = {id_ for ids in versions if change.item_id in ids for id_ in ids}
        items = (one for one in self._assignment.items if one.id not in siblings)
        found = [one for one in items if is_same_text(one.id, change.item_id)]
        return found[0] if len(found) == 1 else None

    def _outdated_items(self, students: list[_Student]) -> Iterator[FileProblem]:
        for at, item in enumerate(self._assignment.items):
            if names := [
                one.label
                for one in students
                if one.files
                and one.files[0].score.items[at].is_changed
                and item.id not in one.changes
            ]:
                words = (
                    f"“{item.title}” was added or has changed its meaning since these students worked. Set their points, drop "
                    f"the item, or ask them to hand in again: {', '.join(names)}"
                )
                yield FileProblem(
                    "", Cause.CHANGED_ITEM, without_control_characters(words), is_graded=True
                )

    def _identical_work(self, students: list[_Student]) -> Iterator[FileProblem]:
        by_id = {one.id: one for one in students}
        works = {
            one.id: (file.submission, file.score)
            for one in students
            for file in one.files[:1]
            if file.submission
        }
        has_test = any(item.is_personal_test for item in self._assignment.items)
        exception = ", except for the test" if has_test else ""
        for ids in identical_groups(self._assignment, works):
            for id_ in ids:
                others = ", ".join(by_id[other].label for other in ids if other != id_)
                words = (
                    f"the work of {by_id[id_].label} is identical to that of {others}{exception}"
                )
                yield by_id[id_].fact(Cause.IDENTICAL, words)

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
            scores = [one for file in files if (one := file.score.items[at]).is_checked]
            for one_score in scores:
                for answer in one_score.answers:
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
                    len(scores),
                    sum(one.is_correct for one in given),
                    tuple(WrongAnswer(text, n, why) for (text, why), n in wrong.most_common()),
                    sum(one.is_shown for one in given),
                )


def _rank(file: GradedFile) -> tuple[float, int, str, str]:
    """Sort by the points that a file can have. Otherwise, code that was not checked would count as 0."""
    return -_most_points(file), _points(file).count(None), file.file, file.name


def _most_points(file: GradedFile) -> float:
    return file.score.total + sum(
        item.possible for item in file.score.items if item.is_unchecked_code
    )


def _points_text(file: GradedFile) -> str:
    most = _most_points(file)
    return f"{most:g}" if most == file.score.total else f"up to {most:g}"


def _points(file: GradedFile) -> tuple[float | None, ...]:
    return tuple(item.points if item.is_checked else None for item in file.score.items)


def _row(student: _Student, columns: Sequence[GradeColumn], *, has_roster: bool) -> GradeRow:
    changes = tuple(student.changes.get(one.item_id) for one in columns)
    blank = Score(tuple(ItemScore(one.item_id, one.possible, 1, 0) for one in columns))
    file = student.files[0] if student.files else GradedFile("", "", "", blank, {}, ())
    # A student without a file has no grade, until the teacher gives points for an item.
    computed = _points(file) if student.files or any(changes) else (None,) * len(columns)
    points = tuple(
        change.points_of(column.possible) if change else own
        for column, change, own in zip(columns, changes, computed, strict=True)
    )
    return GradeRow(
        student.id,
        student.name,
        points,
        for_display(file.file),
        tuple(item.effort for item in file.score.items),
        tuple(item.forfeits for item in file.score.items),
        computed,
        changes,
        tuple(item.is_changed for item in file.score.items),
        item_ids=tuple(one.item_id for one in columns),
        has_unchecked_code=any(
            item.is_unchecked_code and item.item_id not in student.changes
            for item in file.score.items
        ),
        is_late=_is_late(student),
        is_unknown=has_roster and student.listed is None,
    )


def _is_late(student: _Student) -> bool:
    if not student.files:
        return False
    upload, listed = upload_of(student.files[0].file), student.listed
    # In Moodle, the worksheet of another assignment has other numbers.
    is_marked = listed is not None and listed.is_late and upload.upload_id in ("", listed.upload_id)
    return upload.is_late or is_marked


def _is_about(one: FileProblem, roster: Roster | None) -> bool:
    """Return whether a file is listed only because the roster lies among the students' files."""
    is_roster = roster is not None and PurePosixPath(one.file).name == roster.name
    return is_roster and one.cause is Cause.OTHER_FILE


def _ignored_rows(roster: Roster) -> str:
    rows = "; ".join(roster.ignored)
    return rows and f"these rows of {roster.name} lack a name or an id, and are ignored: {rows}"


def _student_facts(student: _Student, index: RosterIndex | None) -> Iterator[FileProblem]:
    if not student.files:
        yield student.fact(Cause.MISSING, f"no file of {student.label} was graded")
        return
    file = student.files[0]
    yield from (attrs.evolve(note, student_id=student.id) for note in file.notes)
    if _is_late(student):
        yield student.fact(Cause.LATE, f"the platform marks the work of {student.label} as late")
    if index is None:
        return
    if student.listed is None:
        words = (
            f"the roster has no student {student.label}. Tables for Moodle and Canvas omit this row"
        )
        yield student.fact(Cause.UNKNOWN_ID, words)
    elif (typed := index.with_id(file.student_id)) is not student.listed:
        is_uploader = index.uploader(upload_of(file.file)) is not None
        reason = "who has uploaded it" if is_uploader else "who has the same name"
        owner = f"belongs to {typed.name}" if typed else "is not in the roster"
        words = f"the id {file.student_id} in this file {owner}. The file counts for {student.label}, {reason}"
        # Some rosters have only email addresses. Then no typed id can be compared.
        if typed or student.listed.number:
            yield student.fact(Cause.OTHER_ID if typed else Cause.UNKNOWN_ID, words)


def _choose_file(student: _Student, choice: FileChoice) -> list[FileProblem]:
    """Move the file that counts to the front, and return the facts about the choice."""
    if len(student.files) < 2:
        return []
    reason = "no other has more points"
    if choice is not FileChoice.BEST:
        if ordered := _in_order(student.files, is_reversed=choice is FileChoice.LAST):
            student.files, source = ordered
            reason = f"it is the {choice} {source}"
        else:
            reason += f". The files do not show which of them is the {choice}"
    best, *others = student.files
    if student.listed is None:
        student.id, student.name = best.student_id, best.name
    words = (
        f"{len(others) + 1} files belong to the student id {student.id}. This file of {best.name} counts, "
        f"because {reason}"
    )
    facts = [student.fact(Cause.DUPLICATE, words)]
    for one in others:
        words = (
            f"this file of {one.name} belongs to the same student id {student.id} as {best.file}, which "
            f"counts instead. Points: {_points_text(one)} here, and {_points_text(best)} there"
        )
        facts.append(attrs.evolve(problem(one.file, Cause.DUPLICATE, words), student_id=student.id))
    return facts


def _in_order(files: list[GradedFile], *, is_reversed: bool) -> tuple[list[GradedFile], str] | None:
    """Sort files by time, and say what shows the time. Copying a file can change the date on the disk."""
    sources = {
        "that was uploaded": [upload_of(one.file).order for one in files],
        "by the clock of the student's computer": [one.handed_in_s for one in files],
    }
    for source, times in sources.items():
        if all(times) and len(set(times)) > 1:
            places = sorted(range(len(files)), key=times.__getitem__, reverse=is_reversed)
            return [files[at] for at in places], source
    return None
