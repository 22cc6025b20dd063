"""The students and their progress in each lesson: finished steps, answers and solved challenges."""

import re
from collections.abc import Collection, Iterable, Iterator
from contextlib import AbstractContextManager
from io import StringIO
from itertools import count
from pathlib import Path
from typing import Any

import attrs

from raftviz.compat.progress_tables import PASSED_OVER, give_ids, id_of
from raftviz.system.text_rules import (
    alphabetical,
    as_spreadsheet_text,
    id_fault,
    name_fault,
    normal_id,
    spelling_key,
)
from raftviz.teaching.lessons.model.final_test_numbers import number_of_test
from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.parsing.outline import shipped_summaries
from raftviz.teaching.lessons.progress.answer_editions import belongs_to
from raftviz.teaching.lessons.progress.asked_question import AskedQuestion
from raftviz.teaching.lessons.progress.database_file import DatabaseFile, Statement
from raftviz.teaching.lessons.progress.evidence_store import FORMER_NAME, EvidenceStore
from raftviz.teaching.lessons.progress.place import LessonPlace
from raftviz.teaching.lessons.progress.progress_tables import (
    FINISHED,
    STUDENT_TABLES,
)
from raftviz.teaching.lessons.progress.review_store import Review, ReviewStore
from raftviz.teaching.write_raft.code_history import CodeHistory

_FOUND = "found "
"""Bugs that a student has found are stored like finished steps, under ids that begin with this
text. The ids of steps contain no spaces, so the two kinds of ids cannot be equal.
"""

_BEST_IS_FINAL = "best is final"
"""This mark of a challenge is stored like a finished step, too."""

_IN_ORDER = "ORDER BY id LIKE '#%', answer.rowid"
"""Sorts rows by their age. As in ``give_ids``, a row with an id wins against a row with a position."""


class StudentNameError(ValueError):
    """The name of a student is invalid. The message says why, without a full stop."""


def is_unnamed(student: str) -> bool:
    """Return whether a student hasn't entered a name. Work that was set aside belongs to “No name 1” and so on."""
    return not student or bool(re.fullmatch(r"No name \d+", student))


@attrs.frozen
class LessonProgress:
    """A student's progress in a lesson.

    ``steps`` contains the ids of finished steps. ``correct_answers`` counts the questions that the
    student answered correctly at the first attempt. ``best`` is the smallest number of actions with
    which the student solved a challenge, or 0.
    """

    steps: frozenset[str] = frozenset()
    correct_answers: int = 0
    answered_questions: int = 0
    best: int = 0


@attrs.frozen
class StudentAnswer:
    """The first answer of a student to a question. ``question`` is the id of the question.

    ``chosen`` is the text of the answer. It is empty if it is unknown.
    """

    student: str
    question: str
    is_right: bool
    chosen: str
    asked: AskedQuestion


class ProgressStore:
    """Loads and saves the progress of students in lessons. The current student is ``student``.

    The methods that read progress never change it. If ``path`` is None, the progress is lost when the window closes.
    """

    def __init__(self, path: Path | None = None, student: str = "") -> None:
        self.student = student
        self._file = DatabaseFile(path)

    @property
    def file(self) -> DatabaseFile:
        """The database with the progress of all students."""
        return self._file

    @property
    def evidence(self) -> EvidenceStore:
        """The evidence of the current student's work, from which homework is graded."""
        return EvidenceStore(self._file.execute, self.student)

    def all_evidence(self) -> list[EvidenceStore]:
        """Return the evidence of each student on this computer, also without a name and under former names."""
        students = {"", FORMER_NAME, *self.students()}
        return [EvidenceStore(self._file.execute, student) for student in students]

    def opened_version(self, assignment_id: str) -> str:
        """Return the text that describes the version of an assignment that was opened last, if any."""
        rows = self._file.execute("SELECT version FROM assignment WHERE id = ?", assignment_id)
        return "".join(str(text) for (text,) in rows)

    def set_opened_version(self, assignment_id: str, text: str) -> None:
        """Store the result of ``opened_version``."""
        self._file.execute("INSERT OR REPLACE INTO assignment VALUES (?, ?)", assignment_id, text)

    @property
    def reviews(self) -> ReviewStore:
        """The current student's answers that determine the schedule of practice."""
        return ReviewStore(self._file.execute, self.student)

    @property
    def code(self) -> CodeHistory:
        """The current student's Python files, with their drafts and earlier versions."""
        return CodeHistory(self)

    def code_files(self, confirmed: Iterable[str]) -> list[Path]:
        """Return the student's Python files, the last opened one first. The user has ``confirmed`` these paths."""
        from raftviz.compat.code_files import unnoted_files  # noqa: PLC0415 - not needed at start

        return [*self.code.files(), *unnoted_files(self._file.execute, self.student, confirmed)]

    @property
    def problem(self) -> str:
        """A message that says why the student's progress cannot be saved, or an empty text."""
        return self._file.problem

    def check(self) -> str:
        """Check whether progress can be saved. If not, return a message that says why."""
        self._file.execute("SELECT COUNT(*) FROM student")
        return self.problem

    # Store the progress of students

    def step_done(self, lesson: str, step: str) -> None:
        """Store that the student has finished the step with this id."""
        self._insert("step", self.student, lesson, step)

    def settle(self, lesson: LessonIds) -> None:
        """Store the progress in a lesson so that it stays correct if the steps of the lesson change.

        Call this method when the student works on the lesson. It replaces the positions that older
        versions of raftviz stored by ids, and stores whether the student has finished the lesson.
        """
        give_ids(self._file.execute, lesson)
        is_marked = FINISHED in self._stored_steps(lesson, self.student)
        if lesson.steps and not is_marked and self._done(lesson, self.student) >= {*lesson.steps}:
            self._insert("step", self.student, lesson.name, FINISHED)

    def found_bug(self, lesson: str, variant: str) -> None:
        """Store that the student has found the bug that a lesson hid."""
        self.step_done(lesson, f"{_FOUND}{variant}")

    def answered(self, lesson: str, question: str, *, right: bool, chosen: str = "") -> None:
        """Store an answer and whether it was correct. Only the first answer to a question is stored.

        ``chosen`` is the text of the answer.
        """
        self._insert("answer", self.student, lesson, question, int(right), chosen)

    def asked(self, lesson: str, id_: str, question: AskedQuestion) -> None:
        """Store an answered question, for reports after the lesson has changed."""
        self._insert("asked", self.student, lesson, id_, *question.to_row())

    def challenge_done(self, lesson: str, acts: int, session: str) -> None:
        """If the student's solution of a challenge needs fewer actions than earlier solutions, store it."""
        self._file.execute(
            "INSERT INTO challenge VALUES (?, ?, ?, ?) ON CONFLICT (student, lesson) DO UPDATE "
            "SET acts = excluded.acts, session = excluded.session WHERE excluded.acts < acts",
            *(self.student, lesson, acts, session),
        )

    def make_best_final(self, lesson: str) -> None:
        """Store that the student has seen the solution of a challenge after solving it."""
        self.step_done(lesson, _BEST_IS_FINAL)

    def set_place(self, lesson: str, edition: str, place: LessonPlace | None) -> None:
        """Store where the student is in this edition of a lesson. None deletes the places in all editions."""
        if place is not None:
            row = self.student, lesson, edition, place.step, place.to_json()
            self._file.execute(f"INSERT OR REPLACE INTO place VALUES {_marks(row)}", *row)
        elif self._select("step FROM place", LessonIds(lesson)):
            where, of = _where(LessonIds(lesson), self.student)
            self._file.execute(f"DELETE FROM place {where}", *of)

    def _insert(self, table: str, *row: object) -> None:
        """Add a row to a table, unless the table already has a row for the same thing."""
        self._file.execute(f"INSERT OR IGNORE INTO {table} VALUES {_marks(row)}", *row)

    def forget(self, lesson: LessonIds | None = None) -> None:
        """Delete the student's progress in one lesson, or in all lessons and in practice. Their ``code`` stays."""
        if lesson is not None:
            give_ids(self._file.execute, lesson)
            self._keep_other_parts_finished(lesson)
        self.evidence.forget(lesson)
        answered = [*self.answers(lesson)] if lesson else []
        for table in ("step", "answer", "asked", "challenge", "place", "review"):
            delete = f"DELETE FROM {table} WHERE student = ?"
            if lesson is None:
                self._file.execute(delete, self.student)
                continue
            self._file.execute(f"{delete} AND lesson = ?", self.student, lesson.name)
            delete += f" AND lesson IN {_marks(lesson.former_names)}"
            # Two lessons can have had the same name in earlier versions. So under such an old name,
            # delete only the rows with the ids of this lesson.
            ids = (FINISHED, *lesson.steps, *lesson.former_steps, *answered)
            parts = ids if table in ("step", "answer", "asked") else ()
            delete += f" AND id IN {_marks(parts)}" if parts else ""
            self._file.execute(delete, self.student, *lesson.former_names, *parts)

    def _keep_other_parts_finished(self, lesson: LessonIds) -> None:
        """The parts of a split lesson share the mark that it was finished. Give the other parts their own."""
        for other in (summary.ids for summary in shipped_summaries()):
            is_part = other.name != lesson.name and {*other.former_names} & {*lesson.former_names}
            if is_part and FINISHED in self._stored_steps(other, self.student):
                self._insert("step", self.student, other.name, FINISHED)

    # Read the progress of students

    def reading(self) -> AbstractContextManager[None]:
        """Return a context in which many queries open the file only once."""
        return self._file.reading()

    def progress_in(self, lesson: LessonIds, student: str | None = None) -> LessonProgress:
        """Return the progress of a student in this lesson. By default, this is the current student.

        Answers of all editions count. Ignore steps that no longer exist. A lesson that the student has finished once stays finished,
        even if it now has other steps.
        """
        student = self.student if student is None else student
        where, of = _where(lesson, student)
        with self.reading():
            answers = [answer.is_right for answer in self.first_answers(lesson, student)]
            ((best,),) = self._file.execute(f"SELECT MIN(acts) FROM challenge {where}", *of)
            done = self._done(lesson, student)
        asked = len(lesson.questions) if answers and number_of_test(lesson.name) else len(answers)
        return LessonProgress(done, sum(answers), asked, best or 0)

    def _done(self, lesson: LessonIds, student: str) -> frozenset[str]:
        """Return the ids of the finished steps. A removed step counts for the step to which it leads."""
        steps, stored = frozenset(lesson.steps), self._stored_steps(lesson, student)
        done = steps & {lesson.former_steps.get(id_, id_) for id_ in stored}
        # The steps of a final test never change, and files can mark an unfinished test as finished.
        if done == steps or number_of_test(lesson.name):
            return done
        is_finished = FINISHED in stored or all(PASSED_OVER + id_ in stored for id_ in steps - done)
        return steps if is_finished else done

    def first_unfinished_step(self, lesson: LessonIds) -> int:
        """Return the index of the first step that the student has not finished, or 0.

        A step that has only inherited the progress of a removed step is new to the student, so it is returned, too.
        """
        done = self._done(lesson, self.student)
        if done < {*lesson.steps}:
            done &= self._stored_steps(lesson, self.student)
        return next((at for at, step in enumerate(lesson.steps) if step not in done), 0)

    def places(self, lesson: str) -> dict[str, LessonPlace]:
        """Return where the student has left each edition of a lesson, the latest place first."""
        rows = self._select("edition, run FROM place", LessonIds(lesson), "ORDER BY rowid DESC")
        return {edition: place for edition, run in rows if (place := LessonPlace.from_json(run))}

    def shown_steps(self, lesson: LessonIds) -> dict[str, str]:
        """Return the editions of a lesson that the student has left, each with the id of the step, as in ``places``."""
        named = LessonIds(self.name_of_places(lesson))
        return dict(self._select("edition, step FROM place", named, "ORDER BY rowid DESC"))

    def name_of_places(self, lesson: LessonIds) -> str:
        """Return the name that a lesson had when the student left it."""
        if not lesson.former_names:
            return lesson.name
        for name, step in self._select("lesson, step FROM place", lesson, "ORDER BY rowid DESC"):
            if name == lesson.name or lesson.step_index(step) is not None:
                # The end of a lesson deletes only the places under its current name.
                has_ended = lesson.steps[-1] in self._done(lesson, self.student)
                return lesson.name if has_ended else str(name)
        return lesson.name

    def answers(self, lesson: LessonIds) -> dict[str, bool]:
        """Return the ids of the answered questions, and whether the first answer to each was correct."""
        answers = self.first_answers(lesson, self.student)
        return {answer.question: answer.is_right for answer in answers}

    def counted_answers(self, lesson: LessonIds) -> dict[str, bool]:
        """Return the ``answers`` that count in the student's own score. Guesses don't."""
        answers = self.answers(lesson).items()
        return {id_: is_right for id_, is_right in answers if id_ not in lesson.guesses}

    def _stored_steps(self, lesson: LessonIds, student: str) -> set[str]:
        """Return the ids of the finished steps, including steps that no longer exist."""
        where, of = _where(lesson, student)
        rows = self._file.execute(f"SELECT id FROM step {where}", *of)
        return {
            id_ for (stored,) in rows if (id_ := id_of(lesson, "step", str(stored))) is not None
        }

    def first_answers(self, lesson: LessonIds, student: str | None = None) -> list[StudentAnswer]:
        """Return the first answer to each question of all editions, of one student or else of each student."""
        names = (lesson.name, *lesson.former_names)
        rows = self._file.execute(
            "SELECT student, lesson, id, right, chosen, edition, question, beliefs, topic, test_length "
            "FROM answer LEFT JOIN asked USING (student, lesson, id) "
            f"WHERE student = COALESCE(?, student) AND lesson IN {_marks(names)} {_IN_ORDER}",
            *(student, *names),
        )
        found: dict[tuple[str, str], StudentAnswer] = {}
        for owner, name, stored, right, chosen, *row in rows:
            question = id_of(lesson, "answer", str(stored))
            if question is not None and belongs_to(lesson, name, question):
                asked = AskedQuestion.from_row(row)
                answer = StudentAnswer(owner, question, bool(right), str(chosen), asked)
                found.setdefault((owner, question), answer)
        return [*found.values()]

    def rounds(self, student: str) -> list[Review]:
        """Return a student's answers in rounds of practice."""
        reviews = ReviewStore(self._file.execute, student).all()
        return [review for review in reviews if not review.lesson]

    def found_bugs(self, lesson: LessonIds) -> set[str]:
        """Return the bugs of a lesson that the student has found."""
        rows = self._select("id FROM step", lesson)
        return {id_.removeprefix(_FOUND) for (id_,) in rows if id_.startswith(_FOUND)}

    def is_best_final(self, lesson: LessonIds) -> bool:
        """Return whether the student has seen the solution of a challenge after solving it."""
        return (_BEST_IS_FINAL,) in self._select("id FROM step", lesson)

    def best_session(self, lesson: LessonIds) -> str:
        """Return the session file of the student's best solution of a challenge, or an empty text."""
        rows = self._select("session FROM challenge", lesson, "ORDER BY acts LIMIT 1")
        return "".join(session for (session,) in rows)

    def _select(self, columns: str, lesson: LessonIds, order: str = "") -> list[tuple[Any, ...]]:
        """Return the rows of a table about the current student's progress in a lesson."""
        where, of = _where(lesson, self.student)
        return self._file.execute(f"SELECT {columns} {where} {order}", *of)

    # Add, remove and list students

    def students(self) -> list[str]:
        """Return the names of all students in alphabetical order.

        An empty name means a student without a name.
        """
        rows = self._file.execute(
            "SELECT name FROM student UNION SELECT student FROM step "
            "UNION SELECT student FROM answer UNION SELECT student FROM challenge "
            "UNION SELECT student FROM attempt UNION SELECT student FROM code "
            "UNION SELECT student FROM review UNION SELECT student FROM code_version "
            "UNION SELECT student FROM code_file"
        )
        return sorted((name for (name,) in rows), key=alphabetical)

    def add_student(self, name: str) -> str:
        """Add a student, and return the name without extra spaces. Raises StudentNameError."""
        name, _ = _checked(name, "")
        self._check_name_is_free(name)
        self._insert("student", name)
        return name

    def student_id(self, student: str | None = None) -> str:
        """Return the id of a student, or an empty text. By default, this is the current student."""
        student = self.student if student is None else student
        rows = self._file.execute("SELECT id FROM student_id WHERE student = ?", student)
        return "".join(id_ for (id_,) in rows)

    def find_student(self, name: str, student_id: str) -> str:
        """Return the stored name of the student who enters this name and id, or the name for a new student.

        The id can be empty. Raises StudentNameError if only the name or only the id matches a student.
        """
        name, student_id = _checked(name, student_id)
        students = self.students()
        if name not in students:
            name = next((known for known in students if _is_same(known, name)), name)
        if student_id:
            self._check_id_is_free(student_id, name)
            if not _is_same(self.student_id(name) or student_id, student_id):
                raise StudentNameError(
                    f"“{name}” has a different ID on this computer. Check your ID, or add an initial to your "
                    "name if you're someone else"
                )
        return name

    def identify(self, name: str, student_id: str, *, claimed: str | None = None) -> str:
        """Switch to the student that ``find_student`` returns, and return the stored name.

        ``claimed`` is one of the students in ``unnamed_work``, whose work this student takes over. It never
        replaces an answer the student has given. The caller must store the name in the preferences.
        """
        name = self.find_student(name, student_id)
        changes = [] if claimed is None else _transfer(claimed, name, "IGNORE")
        changes.append(("INSERT OR IGNORE INTO student VALUES (?)", (name,)))
        if student_id := normal_id(student_id):
            changes.append(("INSERT OR IGNORE INTO student_id VALUES (?, ?)", (name, student_id)))
        self._file.change(changes)
        if claimed is not None:
            self._file.move_in_backups(claimed, name)
        self.student = name
        return name

    def correct_student(self, name: str, student_id: str) -> str:
        """Fix a typo in the current student's name or id, and return the stored name. The work stays.

        Raises StudentNameError if both change, or if one belongs to another student.
        """
        name, student_id = _checked(name, student_id)
        old_id, keeps_name = self.student_id(), _is_same(self.student, name)
        if not (keeps_name or _is_same(old_id, student_id)):
            raise StudentNameError(
                "a different name and ID mean a different student, so go back and switch students. If both "
                "have a typo, fix one at a time"
            )
        # Stored students can have names that differ only in spaces.
        if not keeps_name or (name != self.student and name in self.students()):
            self._check_name_is_free(name)
        self._check_id_is_free(student_id, self.student)
        if not (keeps_name and _is_same(old_id or student_id, student_id)):
            self.evidence.keep_under_former_name()
        changes = _transfer(self.student, name, "IGNORE")
        changes.append(("DELETE FROM student WHERE name = ?", (self.student,)))
        changes.append(("INSERT OR IGNORE INTO student VALUES (?)", (name,)))
        if student_id:
            changes.append(("INSERT OR REPLACE INTO student_id VALUES (?, ?)", (name, student_id)))
        self._file.change(changes)
        self._file.move_in_backups(self.student, name)
        self.student = name
        return name

    def _check_name_is_free(self, name: str) -> None:
        for other in self.students():
            if _is_same(other, name):
                raise StudentNameError(f"there's already a student named “{other}”")

    def _check_id_is_free(self, student_id: str, student: str) -> None:
        if _is_same(self.student_id(student), student_id):
            return
        for other, other_id in self._file.execute("SELECT student, id FROM student_id"):
            if _is_same(other_id, student_id):
                raise StudentNameError(
                    f"“{other}” already has this ID. If that's you, enter that name"
                )

    def unnamed_work(self) -> dict[str, int]:
        """Return how many answers each student without a name gave, in the order they started answering."""
        query = "SELECT student, COUNT(*) FROM answer GROUP BY student ORDER BY MIN(rowid)"
        answers = dict(self._file.execute(query))
        return {
            name: answers.get(name, 0) for name in (*answers, *self.students()) if is_unnamed(name)
        }

    def set_unnamed_work_aside(self) -> None:
        """Let the next student without a name start with nothing. The earlier one can still claim the work."""
        students = self.students()
        if "" in students:
            names = (f"No name {number}" for number in count(1))
            free_name = next(name for name in names if name not in students)
            self._file.change(_transfer("", free_name, "REPLACE"))
            self._file.move_in_backups("", free_name)

    def remove_student(self, name: str) -> list[Path]:
        """Delete a student and their progress, even from the backups. Return the files that may still have them.

        The student without a name always exists. So this student is only reset, and loses their ``code``.
        """
        EvidenceStore(self._file.execute, name).keep_under_former_name()
        if not name:
            EvidenceStore(self._file.execute, name).forget(None)
        kept = () if name else ("reset", "assigned")
        for table in (table for table in STUDENT_TABLES if table not in kept):
            self._file.execute(f"DELETE FROM {table} WHERE student = ?", name)
        self._file.execute("DELETE FROM student WHERE name = ?", name)
        return self._file.move_in_backups(name, None)

    def as_csv(self, lessons: Iterable[LessonIds]) -> str:
        """Return the progress of all students as CSV. Each row is for one student and one lesson, or for practice."""
        import csv  # noqa: PLC0415 - imported only for this export

        out = StringIO()
        writer = csv.writer(out, lineterminator="\n")
        writer.writerow(("student", "lesson", "steps_done", "right", "asked", "best_acts"))
        lessons = list(lessons)
        rows = sorted([*lessons, *self.other_lessons(lessons)], key=lambda lesson: lesson.name)
        for student in self.students():
            for lesson in rows:
                progress = self.progress_in(lesson, student)
                if progress != LessonProgress():
                    cells = (
                        len(progress.steps),
                        progress.correct_answers,
                        progress.answered_questions,
                        progress.best or "",
                    )
                    writer.writerow((*map(as_spreadsheet_text, (student, lesson.name)), *cells))
            if rounds := [review.is_right for review in self.rounds(student)]:
                name = as_spreadsheet_text(student)
                writer.writerow((name, "practice", 0, sum(rounds), len(rounds), ""))
        return out.getvalue()

    def other_lessons(self, lessons: Iterable[LessonIds]) -> Iterator[LessonIds]:
        """Yield the lessons that are not in ``lessons``, but for which progress is stored."""
        known = {name for lesson in lessons for name in (lesson.name, *lesson.former_names)}
        rows = self._file.execute(
            "SELECT 'step', lesson, id FROM step UNION SELECT 'answer', lesson, id FROM answer "
            "UNION SELECT 'challenge', lesson, '' FROM challenge"
        )
        for name in {lesson for _, lesson, _ in rows} - known:
            ids = [(table, id_) for table, lesson, id_ in rows if lesson == name]
            # Only marks, such as the one for a finished lesson, contain a space.
            steps = tuple(id_ for table, id_ in ids if table == "step" and " " not in id_)
            questions = {id_: (0, 0) for table, id_ in ids if table == "answer"}
            yield LessonIds(name, steps=steps, questions=questions)


def _checked(name: str, student_id: str) -> tuple[str, str]:
    """Return a name and an optional id without extra spaces. Raises StudentNameError."""
    name, student_id = " ".join(name.split()), normal_id(student_id)
    if fault := name_fault(name) or (student_id and id_fault(student_id)):
        raise StudentNameError(fault)
    if is_unnamed(name):
        raise StudentNameError(f"“{name}” isn't a name, so enter your own")
    return name, student_id


def _is_same(first: str, second: str) -> bool:
    return spelling_key(first) == spelling_key(second)


def _transfer(old: str, new: str, on_conflict: str) -> list[Statement]:
    """Return the statements that give one student's rows to another."""
    return [
        (f"UPDATE OR {on_conflict} {table} SET student = ? WHERE student = ?", (new, old))
        for table in STUDENT_TABLES
    ]


def _where(lesson: LessonIds, student: str) -> tuple[str, tuple[str, ...]]:
    """Return an SQL condition that selects the progress of a student in a lesson, and the values for it."""
    names = (lesson.name, *lesson.former_names)
    return f"WHERE student = ? AND lesson IN {_marks(names)}", (student, *names)


def _marks(values: Collection[object]) -> str:
    """Return a placeholder for each value in an SQL statement, such as ``(?, ?)`` for two values."""
    return f"({', '.join('?' * len(values))})"
