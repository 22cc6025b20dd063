"""Store which questions and tasks have become a student's homework.

Studying ahead costs nothing: when a question or a task first becomes homework, a failed try is deleted. This
happens only once, so neither closing an assignment nor opening another one gives a second try.

The statements contain their own conditions, because a locked file can be read only when they are written later.
"""

import json
from collections.abc import Collection

from raftviz.teaching.lessons.parsing.editions import WorkKeys
from raftviz.teaching.lessons.progress.database_file import DatabaseFile

_OF_LESSON = "student = ? AND lesson IN (SELECT value FROM json_each(?))"
_NEW_IDS = f"SELECT value FROM json_each(?) EXCEPT SELECT id FROM assigned WHERE {_OF_LESSON}"
_KEEPS_TRIES = "EXISTS (SELECT 1 FROM assigned WHERE student = ? AND lesson = '' AND id = ?)"
_AHEAD = f"{_OF_LESSON} AND id IN ({_NEW_IDS}) AND NOT {_KEEPS_TRIES}"
_FAILED_AHEAD = f"FROM attempt WHERE {_AHEAD} AND NOT right"


class AssignedWork:
    """The questions and tasks that one assignment gives to one student."""

    def __init__(self, file: DatabaseFile, student: str, assignment_id: str) -> None:
        self._file, self._student, self._assignment_id = file, student, assignment_id

    def keep_all_tries(self) -> None:
        """Let all tries count, because it is unknown which of them are older than the assignment."""
        statement = "INSERT OR IGNORE INTO assigned VALUES (?, '', ?)"
        self._file.execute(statement, self._student, self._assignment_id)

    def assign(self, lesson: str, keys: WorkKeys, ids: Collection[str]) -> bool:
        """Make questions and tasks of a lesson homework. Return whether this has deleted a failed try."""
        of_lesson, listed = (self._student, json.dumps(keys)), json.dumps(sorted(ids))
        new_ids = listed, *of_lesson
        if not self._file.execute(_NEW_IDS, *new_ids):
            return False
        ahead = *of_lesson, *new_ids, self._student, self._assignment_id
        has_failed = bool(self._file.execute(f"SELECT 1 {_FAILED_AHEAD}", *ahead))
        # A resumed run would store its failed tries again.
        place = f"student = ? AND lesson = ? AND EXISTS (SELECT 1 {_FAILED_AHEAD})"
        rows = "SELECT ?, names.value, ids.value FROM json_each(?) AS names, json_each(?) AS ids"
        self._file.change(
            [
                (f"DELETE FROM place WHERE {place}", (self._student, lesson, *ahead)),
                (f"DELETE {_FAILED_AHEAD}", ahead),
                (f"DELETE FROM reset WHERE {_AHEAD}", ahead),
                (f"INSERT OR IGNORE INTO assigned {rows}", (*of_lesson, listed)),
            ]
        )
        return has_failed
