"""Stores which Python files belong to a student, and the versions that each of their functions has had.

A function's latest version is what raftviz saw last. So it's also the draft, if the file doesn't have it yet,
and the text to bring back, if another program replaces it. The window needs this module at the start, so it
doesn't import the exercises or the algorithm.
"""

import time
from collections import Counter
from collections.abc import Collection, Iterable, Iterator
from pathlib import Path
from typing import Any, NamedTuple, Protocol

TYPED, OUTSIDE, ATTACKED, SOLVED = "typed", "outside", "attacked", "solved"
"""The kinds of versions: from the window, from another program, and the two verdicts on either."""

MOST_VERSIONS = {TYPED: 3, OUTSIDE: 3, ATTACKED: 4, SOLVED: 2}
"""How many versions of a function are kept. No kind pushes out another, even if an editor saves every second."""

_Statement = tuple[str, tuple[object, ...]]
_OF_CODE = "student = ? AND rule = ? AND path = ? AND code = ?"
_DELETE = f"DELETE FROM code_version WHERE {_OF_CODE}"


class CodeVersion(NamedTuple):
    """A body that a rule's function had. ``base`` is the body that the file had at that time."""

    path: Path
    rule: str
    code: str = ""
    base: str = ""
    is_typed: bool = False
    verdict: str = ""
    """``ATTACKED``, ``SOLVED``, or an empty text."""
    time_s: int = 0
    """The Unix time at which it was stored, or 0 if that's unknown."""

    @property
    def kind(self) -> str:
        """A key of ``MOST_VERSIONS``."""
        return self.verdict or (TYPED if self.is_typed else OUTSIDE)


class _Database(Protocol):
    def execute(self, statement: str, *values: object) -> list[tuple[Any, ...]]: ...
    def change(self, statements: list[_Statement]) -> None: ...


class _Students(Protocol):
    """The part of ``ProgressStore`` that this module needs. Lessons build on this package, not the reverse."""

    student: str

    @property
    def file(self) -> _Database: ...


class CodeHistory:
    """The files and versions of the current student. A reset of their progress leaves both alone."""

    def __init__(self, progress: _Students) -> None:
        self._progress, self._file = progress, progress.file

    # Files

    def files(self) -> list[Path]:
        """Return the student's files, the last opened one first."""
        query = "SELECT path FROM code_file WHERE student = ? ORDER BY rowid DESC"
        return [Path(path) for (path,) in self._file.execute(query, self._progress.student)]

    def other_owner(self, path: Path) -> str | None:
        """Return the other student to whom a file belongs, or None."""
        query = "SELECT student FROM code_file WHERE path = ? AND student != ?"
        rows = self._file.execute(query, str(path), self._progress.student)
        return str(rows[0][0]) if rows else None

    def claim(self, path: Path) -> None:
        """Make a file the student's last opened one, unless it belongs to someone else."""
        row = self._progress.student, str(path)
        delete = "DELETE FROM code_file WHERE student = ? AND path = ?"
        self._file.change([(delete, row), ("INSERT OR IGNORE INTO code_file VALUES (?, ?)", row)])

    # Versions

    def versions(self, rule: str) -> list[CodeVersion]:
        """Return the short list of a function's versions in all of the student's files, the latest first."""
        return [*_short_list(self._select("rule", rule))]

    def latest(self, path: Path) -> dict[str, CodeVersion]:
        """Return the latest version of each function in a file, by rule."""
        return {version.rule: version for version in reversed(self._select("path", str(path)))}

    def add(self, versions: Collection[CodeVersion], replaced: Iterable[CodeVersion] = ()) -> None:
        """Store the latest versions of some functions, instead of the ``replaced`` ones that have no verdict."""
        verdict = f"COALESCE((SELECT verdict FROM code_version WHERE {_OF_CODE}), '')"
        insert = f"INSERT OR REPLACE INTO code_version VALUES (?, ?, ?, ?, ?, ?, {verdict}, ?)"
        changes: list[_Statement] = [
            (f"{_DELETE} AND verdict = ''", self._key(old)) for old in replaced
        ]
        for version in versions:
            key = self._key(version)
            changes.append((insert, (*key, version.base, version.is_typed, *key, int(time.time()))))
        if changes:
            self._file.change(changes)
        for version in versions:
            self._drop_oldest(version.rule)

    def set_verdict(self, version: CodeVersion, verdict: str, instead_of: str) -> None:
        """Give a version a verdict, if it has none or ``instead_of``."""
        update = f"UPDATE code_version SET verdict = ? WHERE {_OF_CODE} AND verdict IN ('', ?)"
        self._file.execute(update, verdict, *self._key(version), instead_of)

    def _drop_oldest(self, rule: str) -> None:
        """Delete what has left the short list, except for each file's latest version, which may be a draft."""
        versions = self._select("rule", rule)
        latest = {version.path: version for version in reversed(versions)}
        if surplus := {*versions} - {*_short_list(versions), *latest.values()}:
            self._file.change([(_DELETE, self._key(version)) for version in surplus])

    def _key(self, version: CodeVersion) -> tuple[str, ...]:
        return self._progress.student, version.rule, str(version.path), version.code

    def _select(self, column: str, value: str) -> list[CodeVersion]:
        rows = self._file.execute(
            "SELECT path, rule, code, base, is_typed, verdict, time_s FROM code_version "
            f"WHERE student = ? AND {column} = ? ORDER BY rowid DESC",
            *(self._progress.student, value),
        )
        return [CodeVersion(Path(path), *rest) for path, *rest in rows]


def _short_list(versions: list[CodeVersion]) -> Iterator[CodeVersion]:
    """Yield the first versions of each kind that have any code."""
    counts: Counter[str] = Counter()
    for version in versions:
        if version.code.strip() and counts[version.kind] < MOST_VERSIONS.get(version.kind, 0):
            counts[version.kind] += 1
            yield version
