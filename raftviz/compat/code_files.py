"""Find the owners, drafts and solved code of Write Raft's files in progress before version 15.

That progress had a note ``file PATH`` for each student who had typed in a file, with their drafts as JSON.
Files that were only edited elsewhere are just in the user's settings, without a student.
"""

import json
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from raftviz.teaching.write_raft.function_text import function_in
from raftviz.teaching.write_raft.rule_file import RuleFileError, read_rules

if TYPE_CHECKING:
    import sqlite3

_PASSED = "FROM code WHERE instr(rule, ' ') = 0"
_NOTED = "FROM code WHERE instr(rule, 'file ') = 1"
_ADD_VERSION = "INSERT OR IGNORE INTO code_version VALUES (?, ?, ?, ?, ?, ?, ?, 0)"


def convert_code(base: "sqlite3.Connection") -> None:
    """Turn passed code and drafts into versions. A file belongs to whoever last stored something about it."""
    for student, rule, text in base.execute(f"SELECT student, rule, text {_PASSED}").fetchall():
        with suppress(SyntaxError, ValueError, TypeError):
            if function := function_in(text, rule):
                body = function.body
                base.execute(_ADD_VERSION, (student, rule, "unknown", body, body, False, "solved"))
    notes = base.execute(f"SELECT student, substr(rule, 6), text {_NOTED} ORDER BY rowid")
    for student, path, drafts in notes.fetchall():
        base.execute("INSERT OR REPLACE INTO code_file VALUES (?, ?)", (student, path))
        with suppress(ValueError, TypeError, AttributeError):
            for rule, (code, start) in json.loads(drafts).items():
                base.execute(_ADD_VERSION, (student, rule, path, str(code), str(start), True, ""))
    base.execute(f"DELETE {_NOTED}")


def unnoted_files(
    execute: Callable[..., list[tuple[Any, ...]]], student: str, confirmed: Iterable[str]
) -> Iterator[Path]:
    """Yield the confirmed files in which a student may have passed exercises without typing in the window."""
    passed = execute(f"SELECT student, text {_PASSED}")
    owners = {path: owner for owner, path in execute("SELECT student, path FROM code_file")}
    if student in owners.values() or student not in dict(passed):
        return
    for path in (Path(name) for name in confirmed if name not in owners):
        with suppress(RuleFileError):
            text = read_rules(path)
            authors = {author for author, code in passed if code == text}
            if student in authors or not authors:
                yield path
