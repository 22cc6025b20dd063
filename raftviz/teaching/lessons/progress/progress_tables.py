"""The SQLite tables that store the progress of students.

- ``step``, ``answer``, ``challenge``: finished steps and lessons, chosen answers and best solutions
- ``student``, ``student_id``: names and ids
- ``asked``: the text, topic and edition of each answered question
- ``attempt``: the progress changes that led to each first answer, in the column ``moves``
- ``reset``: failed attempts that were deleted, or made under another name
- ``code``: the code that passed an exercise, and notes about which exercises are solved
- ``code_file``, ``code_version``: each Python file's owner, and the drafts and earlier versions of its functions
- ``assignment``, ``assigned``: the last opened version of each assignment, and its questions and tasks
- ``place``: where the student has left each edition of a lesson, with the text of this edition
- ``review``: the answers from which *Practice* calculates its schedule
"""

import re
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from raftviz.compat.progress_tables import convert

if TYPE_CHECKING:
    import sqlite3

VERSION = 15
"""The current version of the tables. Files with a later version are never changed."""

_TABLES = {
    "step": "student TEXT NOT NULL, lesson TEXT NOT NULL, id TEXT NOT NULL, "
    "PRIMARY KEY (student, lesson, id)",
    "answer": "student TEXT NOT NULL, lesson TEXT NOT NULL, id TEXT NOT NULL, right INTEGER NOT NULL, "
    "chosen TEXT NOT NULL DEFAULT '', PRIMARY KEY (student, lesson, id)",
    "challenge": "student TEXT NOT NULL, lesson TEXT NOT NULL, acts INTEGER NOT NULL, "
    "session TEXT NOT NULL, PRIMARY KEY (student, lesson)",
    "student": "name TEXT NOT NULL PRIMARY KEY",
    "student_id": "student TEXT NOT NULL PRIMARY KEY, id TEXT NOT NULL",
    "attempt": "student TEXT NOT NULL, lesson TEXT NOT NULL, id TEXT NOT NULL, draw INTEGER NOT NULL, "
    "moves TEXT NOT NULL, chosen TEXT NOT NULL DEFAULT '', right INTEGER NOT NULL DEFAULT 1, "
    "forfeit TEXT NOT NULL DEFAULT '', PRIMARY KEY (student, lesson, id)",
    "reset": "student TEXT NOT NULL, lesson TEXT NOT NULL, id TEXT NOT NULL, PRIMARY KEY (student, lesson, id)",
    "code": "student TEXT NOT NULL, rule TEXT NOT NULL, text TEXT NOT NULL, PRIMARY KEY (student, rule)",
    "code_file": "student TEXT NOT NULL, path TEXT NOT NULL PRIMARY KEY",
    "code_version": "student TEXT NOT NULL, rule TEXT NOT NULL, path TEXT NOT NULL, code TEXT NOT NULL, "
    "base TEXT NOT NULL, is_typed INTEGER NOT NULL, verdict TEXT NOT NULL, time_s INTEGER NOT NULL, "
    "PRIMARY KEY (student, rule, path, code)",
    "place": "student TEXT NOT NULL, lesson TEXT NOT NULL, edition TEXT NOT NULL, step TEXT NOT NULL, "
    "run TEXT NOT NULL, PRIMARY KEY (student, lesson, edition)",
    "review": "student TEXT NOT NULL, topic TEXT NOT NULL, right INTEGER NOT NULL, "
    "time_s INTEGER NOT NULL, lesson TEXT NOT NULL, number INTEGER NOT NULL DEFAULT 0, "
    "wrong_rules TEXT NOT NULL DEFAULT ''",
    "assignment": "id TEXT NOT NULL PRIMARY KEY, version TEXT NOT NULL",
    "assigned": "student TEXT NOT NULL, lesson TEXT NOT NULL, id TEXT NOT NULL, "
    "PRIMARY KEY (student, lesson, id)",
    "asked": "student TEXT NOT NULL, lesson TEXT NOT NULL, id TEXT NOT NULL, edition TEXT NOT NULL, "
    "question TEXT NOT NULL, beliefs TEXT NOT NULL DEFAULT '', topic TEXT NOT NULL DEFAULT '', "
    "test_length INTEGER NOT NULL DEFAULT 0, PRIMARY KEY (student, lesson, id)",
}
"""The columns of each table."""

STUDENT_TABLES = tuple(table for table in _TABLES if table not in ("student", "assignment"))
"""The tables that have the column ``student``."""

FINISHED = "finished lesson"
"""A lesson that a student has finished is stored like a step with this id.

The lesson then stays finished, even if a later version of the lesson has other steps. The ids of steps
contain no spaces, so no step can have this id.
"""

Execute = Callable[..., list[tuple[Any, ...]]]
"""A function that runs an SQL statement and returns the rows of the result."""


class DamagedProgressError(ValueError):
    """The file is damaged, or is not a database with the progress of students."""


class NewerVersionError(ValueError):
    """The database file was created by a newer version of raftviz."""


def prepare(base: "sqlite3.Connection", back_up: Callable[[], None] = lambda: None) -> None:
    """Create the tables, or convert older ones in one transaction. Call ``back_up`` before a conversion.

    Raises NewerVersionError if a newer version of raftviz created the file.
    """
    if version_of(base) == VERSION:
        return
    with base:
        base.execute("BEGIN IMMEDIATE")
        version = version_of(base)  # another window may have converted the tables in the meantime
        if version > VERSION:
            raise NewerVersionError("this file needs a newer version of raftviz")
        if not base.execute("SELECT name FROM sqlite_master").fetchall():
            for name, columns in _TABLES.items():
                base.execute(f"CREATE TABLE {name} ({columns})")
        elif version < VERSION:
            back_up()
            if not convert(base, version, _TABLES):
                raise DamagedProgressError("its tables belong to another program")
            check_tables(base)
        base.execute(f"PRAGMA user_version = {VERSION}")


def check_tables(base: "sqlite3.Connection") -> None:
    """Raise sqlite3.Error if a table or a column is missing."""
    for table, columns in _TABLES.items():
        names = re.findall(r"(\w+) (?:TEXT|INTEGER)", columns)
        base.execute(f"SELECT {', '.join(names)} FROM {table} LIMIT 0")


def version_of(base: "sqlite3.Connection") -> int:
    """Return the version of the tables in a database, or 0 if it has no tables."""
    return int(base.execute("PRAGMA user_version").fetchone()[0])
