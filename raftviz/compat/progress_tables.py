"""Convert the tables with the progress of students from earlier versions.

Version 1 had no table of students, and version 2 stored positions instead of ids: “#3” is the step with index 3,
and “#3:46” its question in line 46. Positions in a teacher's lesson stay until a student works on this lesson.
Attempts of version 5 name no edition, and belong to the first one. Before version 14, a finished lesson could
lack its mark. ``code_files`` converts Write Raft's notes. The other versions only lack tables and columns.
"""

import json
import re
from collections.abc import Callable, Iterator, Mapping
from itertools import product
from typing import TYPE_CHECKING, Any

from raftviz.compat import ARCHIVE
from raftviz.compat.archived_lessons import ARCHIVED, archived_ids
from raftviz.teaching.lessons.model.ids import LessonIds

if TYPE_CHECKING:
    import sqlite3

_FINISHED, _SEEN = "finished lesson", "solution seen"

REMOVED = "removed question "
"""If a lesson no longer contains a question, its answers are stored under ids that begin with this text."""

PASSED_OVER = "passed over "
"""Begins the mark for a step that an update inserted behind a student, who can finish the lesson without it."""

_POSITION = re.compile(r"#(\d{1,9})(?::(\d{1,9}))?")

_FIRST_TRIES_OF_VERSION_5 = (
    f"UPDATE attempt SET right = 0, forfeit = '{_SEEN}' WHERE moves = ''",
    (
        "INSERT INTO attempt SELECT student, lesson, id, 0, '', chosen, right, '' FROM answer "
        "WHERE chosen != '' ON CONFLICT (student, lesson, id) "
        "DO UPDATE SET chosen = excluded.chosen, right = excluded.right, forfeit = ''"
    ),
    # Progress before version 4 lacks the text of an answer. The student can repeat only a correct one.
    (
        f"INSERT OR IGNORE INTO attempt SELECT student, lesson, id, 0, '', '', 0, '{_SEEN}' "
        "FROM answer WHERE NOT right"
    ),
)

_MISTAKES_OF_VERSION_7 = (
    "INSERT INTO review (student, topic, right, time_s, lesson) "
    "SELECT DISTINCT student, '', 0, 0, lesson FROM answer WHERE NOT right"
)

_OPENED_IN_VERSION_9 = (
    "INSERT OR IGNORE INTO assigned SELECT student, '', assignment.id "
    "FROM assignment, (SELECT student FROM attempt UNION SELECT student FROM reset)"
)
"""It is unknown which tries are older than these assignments, so all of them count."""

_EDITIONS_OF_VERSION_9 = (
    "INSERT OR IGNORE INTO asked (student, lesson, id, edition, question) "
    "SELECT student, answer.lesson, id, "
    "substr(attempt.lesson, length(answer.lesson) + 2), '' FROM answer JOIN attempt USING (student, id) "
    "WHERE substr(attempt.lesson || '@', 1, length(answer.lesson) + 1) = answer.lesson || '@' "
    "AND attempt.chosen != '' ORDER BY attempt.rowid"
)
"""The first attempt at a question is stored under ``NAME@EDITION``, or under ``NAME`` before version 6."""

_FROM_VERSION_2 = {
    "step": "step SELECT COALESCE(student, ''), lesson, '#' || number",
    "prediction": "answer (student, lesson, id, right) "
    "SELECT COALESCE(student, ''), lesson, '#' || number || ':' || line, right",
    "challenge": "challenge SELECT COALESCE(student, ''), lesson, acts, session",
    "student": "student SELECT name",
}
"""For each table of version 2: the table that replaces it, and the values to copy."""


def convert(base: "sqlite3.Connection", version: int, tables: Mapping[str, str]) -> bool:
    """Convert a database to the tables with these columns. Return False if another program has created it."""
    if version < 3:
        existing = {name for (name,) in base.execute("SELECT name FROM sqlite_master")}
        if not (old := existing & _FROM_VERSION_2.keys()):
            return False
        _replace_tables(base, old, tables)
        _mark_finished_lessons(base, 13)  # version-2.json takes the place of the earlier rows
    else:
        _mark_finished_lessons(base, version)
        _extend_tables(base, tables)
    for statement in _derived_rows(version):
        base.execute(statement)
    if version < 15 and base.execute("SELECT 1 FROM code").fetchall():
        from raftviz.compat.code_files import convert_code  # noqa: PLC0415 - imports the exercises

        convert_code(base)
    return True


def _extend_tables(base: "sqlite3.Connection", tables: Mapping[str, str]) -> None:
    """Add the missing tables, and the missing columns that have a default."""
    for table, columns in tables.items():
        base.execute(f"CREATE TABLE IF NOT EXISTS {table} ({columns})")
        existing = {name for _, name, *_ in base.execute(f"PRAGMA table_info({table})")}
        for column in columns.split(", "):
            if "DEFAULT" in column and column.split()[0] not in existing:
                base.execute(f"ALTER TABLE {table} ADD COLUMN {column}")


def _mark_finished_lessons(base: "sqlite3.Connection", version: int) -> None:
    """Mark a lesson as finished for each student who has done all steps that it had in an earlier release.

    A row of ``finished-lessons.json`` has the last version of the tables for which it holds, the name and the
    former names of a lesson, and its steps. Each step is a text with its id and its former ids. If the row
    ends with more ids, the student gets a ``PASSED_OVER`` mark for each of them instead.
    """
    done: dict[str, dict[str, set[str]]] = {}
    for student, lesson, id_ in base.execute("SELECT student, lesson, id FROM step"):
        done.setdefault(student, {}).setdefault(lesson, set()).add(id_)
    text = (ARCHIVE / "finished-lessons.json").read_text(encoding="utf-8")
    for (last_version, names, steps, *passed), student in product(json.loads(text), done):
        ids = {id_ for name in names for id_ in done[student].get(name, ())}
        if version <= last_version and all(ids.intersection(step.split()) for step in steps):
            for mark in [PASSED_OVER + id_ for id_ in passed] or [_FINISHED]:
                row = student, names[0], mark
                base.execute("INSERT OR IGNORE INTO step VALUES (?, ?, ?)", row)


def _derived_rows(version: int) -> Iterator[str]:
    """Yield the statements that fill newer tables from those of this version."""
    if version < 6:
        yield from _FIRST_TRIES_OF_VERSION_5
    if version < 8:
        yield _MISTAKES_OF_VERSION_7
    if version == 9:
        yield _OPENED_IN_VERSION_9
    if version < 10:
        yield _EDITIONS_OF_VERSION_9


def _replace_tables(base: "sqlite3.Connection", old: set[str], tables: Mapping[str, str]) -> None:
    for name in old:
        base.execute(f"ALTER TABLE {name} RENAME TO old_{name}")
    _extend_tables(base, tables)
    for name in old:
        copied = f"INSERT OR IGNORE INTO {_FROM_VERSION_2[name]} FROM old_{name} ORDER BY rowid"
        base.execute(copied)
        base.execute(f"DROP TABLE old_{name}")
    lessons = {lesson.name: lesson for lesson in _lessons_of_version_2()}
    # A lesson that existed under its own name has only single steps of the lessons with its former names.
    successors = [
        (ids.name, former)
        for ids in archived_ids(ARCHIVED[-1])
        for former in ((ids.name,) if ids.name in lessons else ids.former_names)
        if former in lessons
    ]
    for name, former in successors:
        # Store for each student whether the student had finished the lesson.
        base.execute(
            "INSERT OR IGNORE INTO step SELECT student, ?, ? FROM step WHERE lesson = ? AND id LIKE '#%' "
            "GROUP BY student HAVING COUNT(*) >= ?",
            (name, _FINISHED, former, len(lessons[former].steps)),
        )
    for lesson in lessons.values():
        give_ids(lambda statement, *values: base.execute(statement, values).fetchall(), lesson)
    for name, former in successors:
        base.execute(
            "UPDATE OR IGNORE answer SET lesson = ? WHERE lesson = ? AND id LIKE ?",
            (name, former, f"{REMOVED}%"),
        )


def _lessons_of_version_2() -> Iterator[LessonIds]:
    """Yield the ids of each lesson that existed when version 2 of the database was in use.

    These ids are in the file ``version-2.json``. Each lesson has one row for each step: the id of
    the step, or null if the step no longer exists, and the ids of the step's questions.
    """
    text = (ARCHIVE / "version-2.json").read_text(encoding="utf-8")
    for name, steps in json.loads(text).items():
        questions = {id_: (at, 0) for at, (_, *asked) in enumerate(steps) for id_ in asked}
        yield LessonIds(name, (), tuple(step or "" for step, *_ in steps), questions)


def give_ids(execute: Callable[..., list[tuple[Any, ...]]], lesson: LessonIds) -> None:
    """In the stored progress of a lesson, replace the positions of steps and questions by their ids."""
    for name in (lesson.name, *lesson.former_names):
        for table in ("step", "answer"):
            old = f"FROM {table} WHERE lesson = ? AND id LIKE '#%'"
            for (position,) in execute(f"SELECT DISTINCT id {old}", name):
                id_ = id_of(lesson, table, position)
                if id_ is not None:
                    change = f"UPDATE OR IGNORE {table} SET id = ? WHERE lesson = ? AND id = ?"
                    execute(change, id_, name, position)
                # If a row still has a position instead of an id, delete the row. Either the lesson
                # no longer contains this step, or another row already has the id.
                execute(f"DELETE FROM {table} WHERE lesson = ? AND id = ?", name, position)


def id_of(lesson: LessonIds, table: str, stored: str) -> str | None:
    """Return the id for a stored id or position. Return None for a step that no longer exists."""
    if not stored.startswith("#") or stored in lesson.steps or stored in lesson.questions:
        return stored
    return _id_at(lesson, stored) or (f"{REMOVED}{stored}" if table == "answer" else None)


def _id_at(lesson: LessonIds, position: str) -> str | None:
    """Return the id of the step or question at a position in the lesson, or None. The nearest line counts."""
    match = _POSITION.fullmatch(position)
    if match is None:
        return None
    number, line = int(match[1]), match[2]
    if line is None:
        return dict(enumerate(lesson.steps)).get(number) or None
    distances = {
        id_: abs(at_line - int(line))
        for id_, (at, at_line) in lesson.questions.items()
        if at == number
    }
    return min(distances, key=distances.__getitem__, default=None)
