"""Collect graded files, and build the gradebook of the class."""

from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import PurePosixPath

import attrs

from raftviz.system.text_rules import alphabetical, for_display, without_control_characters
from raftviz.teaching.homework.assignment import Assignment, AssignmentItem
from raftviz.teaching.homework.code_checks import RuleCode
from raftviz.teaching.homework.file_owners import claims_of, students_with_files
from raftviz.teaching.homework.gradebook import (
    AnswerResult,
    Author,
    FileChoice,
    FileProblem,
    Gradebook,
    GradeColumn,
    GradeRow,
    ItemScore,
    PointChange,
    ProblemCause,
    QuestionSummary,
    Score,
    WrongAnswer,
    row_key,
)
from raftviz.teaching.homework.graded_file import GradedFile, item_points, rank
from raftviz.teaching.homework.identical_work import identical_groups
from raftviz.teaching.homework.item_versions import AssignmentVersion, is_same_text, read_version
from raftviz.teaching.homework.roster import Roster, id_key, ungrouped
from raftviz.teaching.homework.roster_matching import RosterIndex, with_leading_zeros
from raftviz.teaching.homework.scoring import with_checked_code
from raftviz.teaching.homework.second_tries import count_earliest_answers, second_tries
from raftviz.teaching.homework.shared_ids import shared_ids
from raftviz.teaching.homework.split_work import (
    additions,
    is_superseded,
    split_work,
    with_additions,
)
from raftviz.teaching.homework.student_record import (
    StudentRecord,
    choose_file,
    is_late,
    student_problems,
)
from raftviz.teaching.homework.submission_files import problem
from raftviz.teaching.homework.work_matching import why_unmatched
from raftviz.teaching.write_raft.exercises import NOT_CHECKED, SURVIVED
from raftviz.teaching.write_raft.rule_search import RuleResult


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
        return sorted({code for file in self._files for code in file.codes.values()})

    def versions(self) -> list[AssignmentVersion]:
        """Return the versions of the assignment that the files describe, unless two files contradict each other."""
        described: dict[str, set[AssignmentVersion]] = {}
        for file in self._files:
            if file.submission and (version := read_version(file.submission.version)):
                described.setdefault(version.fingerprint, set()).add(
                    attrs.evolve(version, lists_rewordings=True)
                )
        return [versions.pop() for _, versions in sorted(described.items()) if len(versions) == 1]

    def add_check(self, code: RuleCode, result: RuleResult) -> None:
        """Store the result of a code's check."""
        self._checks[code] = attrs.evolve(result, session="", run=None)

    def gradebook(
        self,
        roster: Roster | None = None,
        choice: FileChoice = FileChoice.ALL,
        changes: Sequence[PointChange] = (),
        authors: Sequence[Author] = (),
    ) -> Gradebook:
        """Return the result. By default, a student's file with the most points counts, plus work that it's missing.

        Where the student's files have different first answers, the earliest one counts in all of them.
        ``changes`` and ``authors`` are the teacher's corrections.
        """
        problems = [
            file_problem for file_problem in self._problems if not _is_about(file_problem, roster)
        ]
        if roster:
            typed = [file.student_id for file in self._files]
            roster, zeros = with_leading_zeros(roster, typed)
            sentences = filter(None, (zeros, _grouped_ids(roster, typed), _ignored_rows(roster)))
            problems += (
                problem("", ProblemCause.ROSTER, sentence, is_graded=True) for sentence in sentences
            )
        files = sorted(map(self._with_checks, self._files), key=rank)
        index = RosterIndex(roster, [file.file for file in files])
        claims = claims_of(files, index, authors)
        students, problems = students_with_files(roster, index, claims, problems)
        rescored: dict[tuple[str, int], Score] = {}
        for student in students:
            handed_in, outcome = student.files, ""
            if choice is FileChoice.ALL and not student.is_undecided:
                outcome = count_earliest_answers(self._assignment, student)
            if student.retried:
                rescored |= {file.key: file.score for file in student.files}
            if choice in (FileChoice.ALL, FileChoice.BEST_PLUS) and not student.is_undecided:
                student.additions = additions(self._assignment, student)
            problems += choose_file(student, choice)
            problems += student_problems(student, has_roster=roster is not None)
            problems += second_tries(self._assignment, student, handed_in, outcome)
            if student.additions:
                student.files[0] = with_additions(student)
        students.sort(key=lambda record: (alphabetical(record.name), alphabetical(record.id)))
        problems += self._assign_changes(students, index, changes)
        problems += [*self._outdated_items(students), *self._identical_work(students)]
        columns = tuple(
            GradeColumn(item.id, item.title, item.points) for item in self._assignment.items
        )
        chosen = [student.files[0] for student in students if student.files]
        decided = (record for record in students if not record.is_undecided)
        return Gradebook(
            self._assignment.title,
            columns,
            tuple(_row(record, columns, has_roster=roster is not None) for record in students),
            tuple(sorted(self._questions(chosen), key=lambda question: -question.wrong)),
            tuple(
                sorted(
                    problems,
                    key=lambda file_problem: (
                        file_problem.is_graded,
                        file_problem.file,
                        file_problem.sentence,
                    ),
                )
            ),
            roster,
            tuple(filter(None, (split_work(self._assignment, record) for record in decided))),
            tuple(shared_ids(claims)),
            rescored,
        )

    def graded_files(self, book: Gradebook, row: GradeRow) -> list[GradedFile | None]:
        """Return the file whose work counts for each item of a row, with the points for checked code."""
        files = [self._counting_file(book, row)] * len(book.columns)
        for at, name in book.other_sources(row.key).items():
            named = (self._as_counted(book, file) for file in self._files if file.file == name)
            given = row.points[at] or 0
            files[at] = min(named, key=lambda file: abs(file.score.items[at].points - given))
        return files

    def _as_counted(self, book: Gradebook, file: GradedFile) -> GradedFile:
        file = self._with_checks(file)
        return attrs.evolve(file, score=book.rescored.get(file.key, file.score))

    def _counting_file(self, book: Gradebook, row: GradeRow) -> GradedFile | None:
        files = [
            self._as_counted(book, file)
            for file in self._files
            if for_display(file.file) == row.file
        ]
        # Two files in one archive can have the same name.
        return max(
            files,
            key=lambda file: (file.student_id == row.student_id, item_points(file) == row.computed),
            default=None,
        )

    def _assign_changes(
        self,
        students: list[StudentRecord],
        index: RosterIndex,
        changes: Sequence[PointChange],
    ) -> list[FileProblem]:
        """Give each student the points that the teacher has changed.

        Return a problem for each change that fits no student or item, or whose item now has other points.
        """
        # A change that was made without the roster has the id that the student has typed.
        decided = [record for record in students if not record.is_undecided]
        by_id = {id_key(file.student_id): record for record in decided for file in record.files}
        by_id |= {id_key(record.key): record for record in students}
        problems = []
        for change in changes:
            listed = index.with_id(change.student_id)
            by_name = by_id.get(id_key(row_key(change.student_id, change.name, is_undecided=True)))
            student = by_name or by_id.get(id_key(listed.id if listed else change.student_id))
            item = self._item_of(change)
            if item and student:
                if not is_superseded(student, self._assignment.items.index(item), change):
                    student.changes[item.id] = change
            else:
                reason = (
                    "that student isn't in the table"
                    if item
                    else "that item isn't in the assignment"
                )
                words = (
                    f"your change to “{item.title if item else change.item_id}” for {change.name} "
                    f"({change.student_id}) was ignored because {reason}"
                )
                problems.append(problem("", ProblemCause.CHANGED_POINTS, words, is_graded=True))
        for at, item in enumerate(self._assignment.items):
            for student in students:
                if (
                    point_change := student.changes.get(item.id)
                ) and point_change.possible != item.points:
                    points = point_change.points_of(item.points, student.scores(at))
                    words = (
                        f"you gave {student.label} {point_change.points:g} of {point_change.possible:g} points "
                        f"for “{item.title}”. That now counts as {points:g} of {item.points:g}"
                    )
                    problems.append(student.problem(ProblemCause.CHANGED_POINTS, words))
        return problems

    def _item_of(self, change: PointChange) -> AssignmentItem | None:
        """Return the item of a change. If an id comes from a text, correcting a typo changes the id."""
        if item := self._assignment.item(change.item_id):
            return item
        versions = (
            {version.id for version in old.items} for old in self._assignment.former_versions
        )
        siblings = {id_ for ids in versions if change.item_id in ids for id_ in ids}
        items = (item for item in self._assignment.items if item.id not in siblings)
        found = [item for item in items if is_same_text(item.id, change.item_id)]
        return found[0] if len(found) == 1 else None

    def _outdated_items(self, students: list[StudentRecord]) -> Iterator[FileProblem]:
        for at, item in enumerate(self._assignment.items):
            names: dict[str, list[str]] = {}
            for student in students:
                for file in student.files[:1]:
                    if file.score.items[at].is_changed and item.id not in student.changes:
                        reason = why_unmatched(self._assignment, file.submission, item)
                        names.setdefault(reason, []).append(student.label)
            for reason, labels in names.items():
                words = (
                    f"“{item.title}” {reason} You can enter the points yourself, remove the item, or ask these "
                    f"students to hand in their work again: {', '.join(labels)}"
                )
                yield FileProblem(
                    "", ProblemCause.CHANGED_ITEM, without_control_characters(words), is_graded=True
                )

    def _identical_work(self, students: list[StudentRecord]) -> Iterator[FileProblem]:
        by_id = {record.key: record for record in students}
        works = {
            record.key: (file.submission, file.score)
            for record in students
            for file in record.files[:1]
            if file.submission
        }
        has_test = any(item.is_personal_test for item in self._assignment.items)
        exception = ", apart from tests and practice rounds" if has_test else ""
        for ids in identical_groups(self._assignment, works):
            for id_ in ids:
                others = ", ".join(by_id[other].label for other in ids if other != id_)
                words = f"{by_id[id_].label} handed in exactly the same work as {others}{exception}"
                yield by_id[id_].problem(ProblemCause.IDENTICAL, words)

    def _with_checks(self, file: GradedFile) -> GradedFile:
        passes, notes = {}, [*file.notes]
        for item in self._assignment.items:
            if item.id not in file.codes or not (result := self._checks.get(file.codes[item.id])):
                continue
            if result.verdict == NOT_CHECKED:
                words = f"the code for “{item.title}” wasn't checked: {result.message}. Try grading again"
                notes.append(problem(file.file, ProblemCause.UNCHECKED_CODE, words, is_graded=True))
                continue
            passes[item.id] = result.verdict == SURVIVED
            if not passes[
                item.id
            ]:  # Students hand in only code that has passed on their computers.
                words = f"the code for “{item.title}” failed: {result.message.rstrip('.')}"
                notes.append(problem(file.file, ProblemCause.FAILED_CODE, words, is_graded=True))
        return attrs.evolve(file, score=with_checked_code(file.score, passes), notes=tuple(notes))

    def _questions(self, files: list[GradedFile]) -> Iterator[QuestionSummary]:
        for at, item in enumerate(self._assignment.items):
            answers: dict[str, list[AnswerResult]] = {}
            scores = [score for file in files if (score := file.score.items[at]).is_checked]
            for one_score in scores:
                for answer in one_score.answers:
                    answers.setdefault(answer.key, []).append(answer)
            for given in answers.values():
                wrong = Counter(
                    (result.answer, result.misconception)
                    for result in given
                    if result.answer and not result.is_correct
                )
                yield QuestionSummary(
                    item.title,
                    given[0].question,
                    len(scores),
                    sum(result.is_correct for result in given),
                    tuple(WrongAnswer(text, n, why) for (text, why), n in wrong.most_common()),
                    sum(result.is_shown for result in given),
                )


def _row(student: StudentRecord, columns: Sequence[GradeColumn], *, has_roster: bool) -> GradeRow:
    """Return a student's row: the points in the file that counts, with the teacher's changes."""
    changes = tuple(student.changes.get(column.item_id) for column in columns)
    blank = Score(tuple(ItemScore(column.item_id, column.possible, 1, 0) for column in columns))
    file = student.files[0] if student.files else GradedFile("", "", "", blank, {}, ())
    # A student without a file has no grade, until the teacher gives points for an item.
    computed = item_points(file) if student.files or any(changes) else (None,) * len(columns)
    points = tuple(
        change.points_of(columns[at].possible, student.scores(at)) if change else computed[at]
        for at, change in enumerate(changes)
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
        item_ids=tuple(column.item_id for column in columns),
        has_unchecked_code=any(
            item.is_unchecked_code and item.item_id not in student.changes
            for item in file.score.items
        ),
        is_late=is_late(student),
        is_unknown=has_roster and student.listed is None,
        has_refused_upload=student.has_refused_upload,
        is_undecided=student.is_undecided,
    )


def _is_about(file_problem: FileProblem, roster: Roster | None) -> bool:
    """Return whether a file is listed only because the roster lies among the students' files."""
    is_roster = roster is not None and PurePosixPath(file_problem.file).name == roster.name
    return is_roster and file_problem.cause is ProblemCause.OTHER_FILE


def _grouped_ids(roster: Roster, typed_ids: Sequence[str]) -> str:
    for student in roster.students:
        if student.id not in typed_ids and ungrouped(student.id) in typed_ids:
            return (
                f"{roster.name} has IDs like {student.id}, which the student typed as {ungrouped(student.id)}. "
                "If a spreadsheet added the separators, export the roster again and use it without editing it"
            )
    return ""


def _ignored_rows(roster: Roster) -> str:
    rows = "; ".join(roster.ignored)
    return (
        rows
        and f"these rows in {roster.name} were skipped because they're missing a name or an ID: {rows}"
    )
