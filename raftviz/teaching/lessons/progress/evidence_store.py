"""Store the evidence of one student's work: the progress changes up to each first answer and finished task, and code.

Each question and each task has at most one row in the table ``attempt``, and the first row stays. A row with a
forfeit says that the student saw the solution first. So a later try earns nothing. ``assigned_work.py`` deletes
the failed tries that are older than the homework.
"""

import json
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, NamedTuple

from raftviz.teaching.lessons.model.evidence import Attempt, Forfeit, ProgressChange
from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.progress.evidence_json import changes_from_json
from raftviz.teaching.lessons.progress.progress_tables import Execute

if TYPE_CHECKING:
    from raftviz.teaching.lessons.parsing.editions import WorkKeys

_OF_LESSON = "student = ? AND lesson IN (SELECT value FROM json_each(?))"
_OF_ANY_EDITION = "student = ? AND instr(lesson || '@', ? || '@') = 1"

FORMER_NAME = " "
"""In the table ``reset``, this student has the tries under names and ids that were changed or removed.

No real student can have this name.
"""


class FirstTry(NamedTuple):
    """What counts for a question or a task. ``chosen`` is the text of the first answer to a question."""

    is_right: bool = True
    chosen: str = ""
    forfeit: Forfeit | None = None


class EvidenceStore:
    """The evidence of one student. ``ProgressStore.evidence`` creates it."""

    def __init__(self, execute: Execute, student: str) -> None:
        self._execute, self._student = execute, student

    def add(
        self, keys: "WorkKeys", id_: str, first: FirstTry, path: Sequence[ProgressChange], draw: int
    ) -> None:
        """Store the first try of a question or a task, and the path to it, unless it has a row already."""
        text = json.dumps(path, separators=(",", ":")) if path else ""
        result = first.chosen, int(first.is_right), str(first.forfeit or "")
        row = self._student, keys[0], id_, draw, text, *result
        self._execute("INSERT OR IGNORE INTO attempt VALUES (?, ?, ?, ?, ?, ?, ?, ?)", *row)

    def forfeit(self, keys: "WorkKeys", ids: Iterable[str], cause: Forfeit) -> bool:
        """Store that these questions and tasks earn nothing. Return whether any of them was open."""
        stored = self.stored(keys)
        lost = [id_ for id_ in ids if id_ not in stored]
        for id_ in lost:
            self.add(keys, id_, FirstTry(is_right=False, forfeit=cause), (), 0)
        return bool(lost)

    def stored(self, keys: "WorkKeys") -> dict[str, FirstTry]:
        """Return the questions and tasks whose points can no longer change, by their ids."""
        query = f"SELECT id, right, chosen, forfeit FROM attempt WHERE {_OF_LESSON}"
        order = "ORDER BY forfeit != '', moves = '', rowid"
        found: dict[str, FirstTry] = {}
        for id_, right, chosen, cause in self._execute(f"{query} {order}", *self._of(keys)):
            found.setdefault(id_, FirstTry(bool(right), chosen, Forfeit(cause) if cause else None))
        return found

    def attempts(self, keys: "WorkKeys") -> list[Attempt]:
        """Return an attempt for each question and task that has progress changes. Omit damaged rows."""
        query = f"SELECT id, draw, moves FROM attempt WHERE {_OF_LESSON} ORDER BY rowid"
        found: dict[str, Attempt] = {}
        for id_, draw, text in self._execute(query, *self._of(keys)):
            with suppress(ValueError, TypeError):
                changes = changes_from_json(json.loads(text))
                found.setdefault(id_, Attempt((id_,), changes, int(draw)))
        return [*found.values()]

    def left_out(self, keys: "WorkKeys") -> set[str]:
        """Return the ids with a failed try that does not count: it was reset, or has no student's name."""
        reset = f"SELECT id FROM reset WHERE {_OF_LESSON}"
        rows = self._execute(reset, *self._of(keys))
        if self._student:
            unnamed = "", json.dumps(keys)
            failed = f"SELECT id FROM attempt WHERE {_OF_LESSON} AND NOT right"
            rows += self._execute(f"{reset} UNION {failed}", *unnamed, *unnamed)
        return {id_ for (id_,) in rows}

    def tried_by_others(self) -> set[tuple[str, str]]:
        """Return the work key and the id of each question and task that was tried under another name or id."""
        rows = "SELECT lesson, id FROM {} WHERE student NOT IN ('', ?)"
        query = f"{rows.format('attempt')} UNION {rows.format('reset')}"
        return {(key, id_) for key, id_ in self._execute(query, self._student, self._student)}

    def keep_under_former_name(self) -> None:
        """Keep what this student has tried for ``tried_by_others``, without the name and the answers."""
        for table in ("attempt", "reset") if self._student else ():
            tried = f"SELECT ?, lesson, id FROM {table} WHERE student = ?"
            self._execute(f"INSERT OR IGNORE INTO reset {tried}", FORMER_NAME, self._student)

    def copy_resets(self, old: "WorkKeys", new: "WorkKeys", ids: Mapping[str, str]) -> None:
        """Copy to a corrected lesson what was reset and what is homework. ``ids`` has the ids in this lesson."""
        for table in ("reset", "assigned"):
            query = f"SELECT DISTINCT id FROM {table} WHERE {_OF_LESSON}"
            for (id_,) in self._execute(query, *self._of(old)):
                row = self._student, new[0], ids.get(id_, id_)
                self._execute(f"INSERT OR IGNORE INTO {table} VALUES (?, ?, ?)", *row)

    def _of(self, keys: "WorkKeys") -> tuple[str, str]:
        return self._student, json.dumps(keys)

    def set_code(self, rule: str, text: str) -> None:
        """Store the text of the Python file in which the student has written this rule."""
        if text != self.code(rule):
            self._execute("INSERT OR REPLACE INTO code VALUES (?, ?, ?)", self._student, rule, text)

    def code(self, rule: str) -> str:
        """Return the Python file with the student's rule, or an empty text."""
        query = "SELECT text FROM code WHERE student = ? AND rule = ?"
        return "".join(text for (text,) in self._execute(query, self._student, rule))

    def set_note(self, kind: str, subject: str, text: str) -> None:
        """Store a fact about the student's code. Its key contains a space, so it can't be a rule's name."""
        self.set_code(f"{kind} {subject}", text)

    def remove_note(self, kind: str, subject: str) -> None:
        """Delete what ``set_note`` has stored."""
        delete = "DELETE FROM code WHERE student = ? AND rule = ?"
        self._execute(delete, self._student, f"{kind} {subject}")

    def notes(self, kind: str) -> dict[str, str]:
        """Return the student's notes of one kind, by their subjects."""
        query = "SELECT rule, text FROM code WHERE student = ? AND instr(rule, ?) = 1"
        rows = self._execute(query, self._student, f"{kind} ")
        return {key.removeprefix(f"{kind} "): text for key, text in rows}

    def forget(self, lesson: LessonIds | None) -> None:
        """Delete the evidence of one lesson, or all evidence. Keep only which tries had failed."""
        if lesson is None:
            self._execute("DELETE FROM code WHERE student = ?", self._student)
            self._reset("student = ?", self._student)
            return
        self._reset(_OF_ANY_EDITION, self._student, lesson.name)
        # Two lessons can share an earlier name, so delete only the questions of this lesson.
        of_questions = f"{_OF_LESSON} AND id IN (SELECT value FROM json_each(?))"
        self._reset(of_questions, *self._of(lesson.former_names), json.dumps([*lesson.questions]))

    def _reset(self, condition: str, *values: str) -> None:
        failed = f"SELECT student, lesson, id FROM attempt WHERE {condition} AND NOT right"
        self._execute(f"INSERT OR IGNORE INTO reset {failed}", *values)
        self._execute(f"DELETE FROM attempt WHERE {condition}", *values)
