"""The SQLite database file that stores the progress of students.

If raftviz cannot use the file, it continues with a copy in memory. When the file can be used again,
raftviz writes all changes to the file. Damaged files are never changed.

Only a change creates the file or converts its tables. Until then, queries read a converted copy in memory.

While the file is locked or cannot be written, the window tries again each second. It asks before
closing would lose the changes.
"""

import errno
import os
import weakref
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager, suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from raftviz.teaching.lessons.progress.backups import back_up, backups_of, move_student
from raftviz.teaching.lessons.progress.progress_tables import (
    VERSION,
    DamagedProgressError,
    NewerVersionError,
    check_tables,
    prepare,
    version_of,
)

if TYPE_CHECKING:
    import sqlite3

# SQLite is imported when the first lesson opens, so that the window opens faster.
# ruff: noqa: PLC0415

LOCK_WAIT_S = 0.2
"""The number of seconds to wait for a file that another program has locked."""

Statement = tuple[str, tuple[object, ...]]
"""An SQL statement and the values for its placeholders."""


class DatabaseFile:
    """A database that is stored in a file. While the file cannot be used, the database is in memory.

    If ``path`` is None, the database is always in memory.
    """

    def __init__(self, path: Path | None) -> None:
        self.path = path or Path()
        self.problem = ""
        """A message that says why changes are not saved, or an empty text."""
        self._is_checked = False
        self._is_lost = path is None
        """Whether there is no file, or raftviz has stopped using it, because it is damaged or from a newer
        version.
        """
        self._memory: sqlite3.Connection | None = None
        self._reader: sqlite3.Connection | None = None
        """The connection that the queries share during ``reading``."""
        self._copied: object = None
        """The time and the size of the file with older tables, if the database in memory is its copy."""
        self._unsaved: list[Statement] = []
        self._postponed_moves: list[tuple[str, str | None]] = []
        self._is_unread = False
        self.on_postponed: Callable[[], object] = lambda: None
        """Called when a change must wait for the file."""

    @property
    def has_postponed(self) -> bool:
        """Whether changes wait until the file can be used again."""
        return bool(self._unsaved) and not self._is_lost

    @property
    def lacks_stored_rows(self) -> bool:
        """Whether the last query has missed the rows in the file, because the file could not be read."""
        return self._is_unread and not self._is_lost

    def write_postponed(self) -> None:
        """Try to write the changes that wait for the file."""
        if self.has_postponed:
            self.execute("SELECT 1")  # Each statement first writes the waiting ones.

    @contextmanager
    def reading(self) -> Iterator[None]:
        """Let the queries of a block share one connection, until a change or an error occurs."""
        if self._reader is not None:
            yield
            return
        self.execute("SELECT 1")  # Find out whether the data is in the file or in memory.
        with ExitStack() as stack:
            with suppress(Exception):
                self._reader = self._memory or stack.enter_context(self._connected(self.path))
            try:
                yield
            finally:
                self._reader = None

    def execute(self, statement: str, *values: object) -> list[tuple[Any, ...]]:
        """Run one SQL statement, and return the rows of its result."""
        return self._run([(statement, values)], is_query=statement.startswith("SELECT"))

    def change(self, statements: list[Statement]) -> None:
        """Run several SQL statements in one transaction."""
        self._run(statements, is_query=False)

    def move_in_backups(self, old: str, new: str | None) -> list[Path]:
        """Repeat in the backups that a student's work went to the student ``new``, or was deleted if it's None.

        Also wipe the bytes of deleted rows from all files. Return the files that can't be changed.
        """
        if self._is_lost or old == new:
            return []
        if self.has_postponed:  # The waiting changes may still create a backup.
            self._postponed_moves.append((old, new))
            return []
        unchanged = []
        for path in (self.path, *backups_of(self.path)):
            try:
                with self._connected(path) as base:
                    if path != self.path:
                        move_student(base, old, new)
                    if new is None:
                        base.execute("VACUUM")
            except Exception:  # noqa: BLE001 - one damaged backup must not spare the others
                unchanged.append(path)
        return unchanged

    def _run(self, statements: list[Statement], *, is_query: bool) -> list[tuple[Any, ...]]:
        if is_query and self._reader is not None:
            with suppress(Exception):  # The second attempt handles the error.
                return self._reader.execute(*statements[0]).fetchall()
        self._reader = None
        changes = [*self._unsaved, *statements]
        if not self._is_lost:
            try:
                if not is_query or self._unsaved or not self._needs_copy():
                    rows = self._execute_on_file(changes)
                    self._recover()
                    while self._postponed_moves:
                        self.move_in_backups(*self._postponed_moves.pop(0))
                    return rows
            except Exception as error:  # noqa: BLE001 - whatever the cause, keep the change and say so
                self._fail(error)
        if not is_query:
            self._unsaved = changes
            if self.has_postponed:
                self.on_postponed()
        if self._memory is None:
            self._keep_in_memory(self._copy())
        assert self._memory is not None
        return [self._memory.execute(*statement).fetchall() for statement in statements][-1]

    def _needs_copy(self) -> bool:
        """Return whether a query must use the database in memory, because the file has no current tables."""
        if not self.path.exists():
            _check_folder(self.path)
            self.problem = ""
            return True
        with self._connected(self.path) as base:
            if version_of(base) == VERSION:
                return False
            status = self.path.stat()
            if self._copied != (status.st_mtime_ns, status.st_size):
                _check(base)
                self._recover()
                self._keep_in_memory(_converted_copy(base))
                self._copied = status.st_mtime_ns, status.st_size
        self.problem = ""
        return True

    def _execute_on_file(self, statements: list[Statement]) -> list[tuple[Any, ...]]:
        """Run SQL statements on the database file, in one transaction. Return the rows of the last one."""
        rows: list[tuple[Any, ...]] = []
        try:
            self.path.parent.mkdir(parents=True, exist_ok=True)
        except OSError:
            _check_folder(self.path)  # this error names the cause in the same way on each system
            raise
        with self._connected(self.path) as base:
            if not self._is_checked:
                _check(base)
            prepare(base, lambda: back_up(self.path, self._connected))
            if not self._is_checked:
                check_tables(base)
                self._is_checked = True
            base.execute("BEGIN")
            for statement, values in statements:
                rows = base.execute(statement, values).fetchall()
            base.execute("COMMIT")
        return rows

    @contextmanager
    def _connected(self, path: Path) -> "Iterator[sqlite3.Connection]":
        from raftviz.system.sqlite_connection import connect

        wait_s = 0 if self.problem else LOCK_WAIT_S
        with closing(connect(path, timeout_s=wait_s)) as base:
            base.text_factory = _decode
            yield base

    # Store the data in memory while the file cannot be used

    def _fail(self, error: Exception) -> None:
        """Store why the file cannot be used."""
        self._is_lost = _is_damage(error) or isinstance(error, NewerVersionError)
        self.problem = f"Your lesson progress isn't being saved: {self._reason(error)}."

    def _recover(self) -> None:
        """Delete the copy of the database in memory, because the file can be used again."""
        self.problem, self._unsaved, self._copied = "", [], None
        self._is_unread = False
        if self._memory is not None:
            self._close_memory()
            self._memory = None

    def _keep_in_memory(self, memory: "sqlite3.Connection") -> None:
        self._memory, self._close_memory = memory, weakref.finalize(self, memory.close)

    def _reason(self, error: Exception) -> str:
        import sqlite3

        if _is_damage(error):
            return f"{self.path} is damaged. Rename it to start over with a new file"
        if _code(error) in (sqlite3.SQLITE_BUSY, sqlite3.SQLITE_LOCKED):
            return f"another program has locked {self.path}"
        if _code(error) == sqlite3.SQLITE_READONLY:
            return f"{self.path} is read-only"
        if isinstance(error, OSError):
            return f"{error.filename or self.path} can't be used ({error.strerror or error})"
        return f"{self.path} can't be used ({error})"

    def _copy(self) -> "sqlite3.Connection":
        """Copy the database from the file to memory. If the file cannot be read, return an empty database."""
        with suppress(Exception):
            if not self._is_lost and self.path.exists():
                self._is_unread = True
                with self._connected(self.path) as base:
                    memory = _converted_copy(base)
                self._is_unread = False
                return memory
        memory = _connect_to_memory()
        prepare(memory)
        return memory


def _converted_copy(base: "sqlite3.Connection") -> "sqlite3.Connection":
    """Return a copy of a database in memory, with the current tables."""
    with ExitStack() as on_error:
        memory = on_error.enter_context(closing(_connect_to_memory()))
        base.execute("BEGIN")
        # If another program has locked the file, this query fails after some time. Without the query,
        # backup() could wait forever.
        base.execute("SELECT COUNT(*) FROM sqlite_master").fetchall()
        base.backup(memory)
        base.execute("ROLLBACK")  # Other windows can write while this one converts its copy.
        prepare(memory)
        check_tables(memory)
        on_error.pop_all()
    return memory


def _check_folder(path: Path) -> None:
    """Raise OSError if a file cannot be created. This check creates nothing."""
    folder = next(
        (other_path for other_path in path.absolute().parents if other_path.exists()), None
    )
    if folder is None:  # on Windows, a drive or a network folder can be missing
        raise OSError(errno.ENOENT, os.strerror(errno.ENOENT), path.absolute().anchor)
    if not folder.is_dir() or not os.access(folder, os.W_OK):
        code = errno.EACCES if folder.is_dir() else errno.ENOTDIR
        raise OSError(code, os.strerror(code), str(folder))


def _connect_to_memory() -> "sqlite3.Connection":
    from raftviz.system.sqlite_connection import connect

    memory = connect(":memory:", timeout_s=0, check_same_thread=False)
    memory.text_factory = _decode
    return memory


def _check(base: "sqlite3.Connection") -> None:
    """Raise an error if the database file is damaged or read-only. This check does not change the file."""
    ((result, *_), *_) = base.execute("PRAGMA quick_check(1)").fetchall()
    if result != "ok":
        raise DamagedProgressError(result)
    base.execute("BEGIN IMMEDIATE")
    base.execute(f"PRAGMA user_version = {version_of(base)}")
    base.execute("ROLLBACK")


def _is_damage(error: Exception) -> bool:
    import sqlite3

    codes = (
        sqlite3.SQLITE_CORRUPT,
        sqlite3.SQLITE_NOTADB,
        # These two codes mean that another program created or changed the tables.
        sqlite3.SQLITE_ERROR,
        sqlite3.SQLITE_CONSTRAINT,
    )
    return _code(error) in codes or isinstance(error, DamagedProgressError | UnicodeDecodeError)


def _code(error: Exception) -> int:
    """Return the SQLite error code of an error, or 0 if the error does not come from SQLite."""
    return int(getattr(error, "sqlite_errorcode", 0)) & 0xFF


def _decode(text: bytes) -> str:
    """Decode a text from the file. Damaged characters are replaced."""
    return text.decode(errors="replace")
