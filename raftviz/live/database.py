"""The SQLite database of a server. It contains the server's term, vote, log and snapshot.

Each call of ``save`` is one transaction. When ``save`` returns, the data is on the disk. So it survives
if the process or the computer crashes.

SQLite does not notice if the disk returns a wrong byte inside a value. So each row ends with a checksum of
its other values.
"""

import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from zlib import crc32

import msgspec

from raftviz.live.event_file import DiskState
from raftviz.live.message_format import ENTRIES
from raftviz.raft.log import Log
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Persistent
from raftviz.raft.state_machine import Replica
from raftviz.system.platforms.files import replace, sync_folder
from raftviz.system.platforms.python_command import python_program
from raftviz.system.sqlite_connection import connect, reading_database

VERSION = 1
"""The version of the tables. A server refuses a database with another version."""

_TABLES = """
CREATE TABLE state (
    id INTEGER PRIMARY KEY CHECK (id = 1), current_term INTEGER NOT NULL, voted_for INTEGER NOT NULL,
    checksum INTEGER NOT NULL
) STRICT;
CREATE TABLE entries (
    first_index INTEGER PRIMARY KEY, last_index INTEGER NOT NULL, content BLOB NOT NULL,
    checksum INTEGER NOT NULL
) STRICT;
CREATE TABLE snapshot (
    id INTEGER PRIMARY KEY CHECK (id = 1), last_index INTEGER NOT NULL, last_term INTEGER NOT NULL,
    replica TEXT NOT NULL, configuration BLOB NOT NULL, checksum INTEGER NOT NULL
) STRICT;
"""

_encode = msgspec.msgpack.Encoder().encode
_decode_configuration = msgspec.msgpack.Decoder(Configuration | None).decode

_Change = tuple[str, tuple[Any, ...]]
"""An SQL statement and its values."""

_TIMEOUT_S = 5.0
"""How long a server waits until the previous process of this server has closed the database."""

_RESERVED_BYTES = 4 << 20
"""The space that a server reserves on the disk. SQLite overwrites its write-ahead log when it has this size."""


_IN_USE = "{} is in use by another process"

_OLDEST_SQLITE = 3, 37
"""The first version of SQLite that has STRICT tables."""


class DatabaseError(Exception):
    """A server cannot use its database. The message says why."""


class DataLostError(DatabaseError):
    """The database of a server is missing or damaged, so this server has forgotten its votes and entries."""


class DatabaseInUseError(DatabaseError):
    """Another process uses the database."""


def check_sqlite() -> None:
    """Raise DatabaseError if the SQLite library of this Python interpreter is too old."""
    if sqlite3.sqlite_version_info < _OLDEST_SQLITE:
        oldest = ".".join(map(str, _OLDEST_SQLITE))
        raise DatabaseError(
            f"real clusters need SQLite {oldest} or later, but {python_program()} uses SQLite "
            f"{sqlite3.sqlite_version}. Install a newer version of Python"
        )


class Database:
    """The database in the file ``path``. ``saved`` is the state that it contains.

    ``blank`` is the state machine before the first command. Only if ``creates`` is true, the file can be missing or
    empty. ``synchronous`` is False only in benchmarks and tests: then ``save`` does not write to the disk.
    """

    def __init__(
        self, path: Path, blank: Replica, *, creates: bool = False, synchronous: bool = True
    ) -> None:
        self._path = path
        self._is_durable = synchronous
        with _explained(path):
            if not creates:
                _check_file(path)
            self._connection = connect(path, timeout_s=_TIMEOUT_S)
            try:
                self._open(creates=creates)
                self.saved = _load(self._connection, path, blank)
                self._file_id = path.stat().st_ino
                if synchronous:
                    self._reserve_space()
            except BaseException:
                self.close()
                raise

    def _open(self, *, creates: bool) -> None:
        run = self._connection.execute
        # No other process can use the database at the same time.
        run("PRAGMA locking_mode = EXCLUSIVE")
        run("PRAGMA journal_mode = WAL")
        run("PRAGMA synchronous = FULL")
        # On macOS, data can otherwise stay in the cache of the disk, and a power failure deletes it.
        run("PRAGMA fullfsync = ON")
        run("PRAGMA checkpoint_fullfsync = ON")
        run("BEGIN EXCLUSIVE")
        if creates and not run("SELECT count(*) FROM sqlite_master").fetchone()[0]:
            for statement in _TABLES.split(";\n"):
                run(statement)
            run("INSERT INTO state VALUES (?, ?, ?, ?)", _with_checksum(1, 0, 0))
            run(f"PRAGMA user_version = {VERSION}")
        run("COMMIT")

    def _reserve_space(self) -> None:
        """Make the files of the database large now, because writing takes twice as long while a file grows.

        SQLite first writes all changes to a second file, the write-ahead log. When this file is large enough, SQLite
        begins to overwrite it.
        """
        run = self._connection.execute
        run("PRAGMA secure_delete = OFF")  # do not overwrite deleted data
        run("CREATE TABLE IF NOT EXISTS reserved (space BLOB) STRICT")
        run("INSERT INTO reserved VALUES (zeroblob(?))", (_RESERVED_BYTES,))
        run("DROP TABLE reserved")

    def save(self, state: Persistent) -> None:
        """Write everything to the disk that has changed since the last saved state.

        Raises DatabaseError if this is not possible, for example because the disk is full.
        """
        if not self._is_durable:
            self.saved = state
            return
        run = self._connection.execute
        try:
            changes = self._changes(state)
            # A single statement is a transaction of its own. This saves time.
            if len(changes) > 1:
                changes = [("BEGIN IMMEDIATE", ()), *changes, ("COMMIT", ())]
            for statement, values in changes:
                run(statement, values)
        except sqlite3.Error as error:
            raise _database_error(self._path, error) from None
        self.saved = state

    def _changes(self, state: Persistent) -> list[_Change]:
        """Return the statements that write everything that differs from the saved state."""
        was, log, changes = self.saved, state.log, []
        if state.current_term != was.current_term or state.voted_for != was.voted_for:
            row = _with_checksum(1, state.current_term, state.voted_for)
            changes.append(("REPLACE INTO state VALUES (?, ?, ?, ?)", row))
        if log is not was.log:
            changes += self._changes_of_log(was.log, log)
        if state.snapshot is not None and state.snapshot is not was.snapshot:
            snapshot = state.snapshot
            row = _with_checksum(
                1,
                snapshot.last_included_index,
                snapshot.last_included_term,
                snapshot.replica.to_text(),
                _encode(snapshot.configuration),
            )
            changes.append(("REPLACE INTO snapshot VALUES (?, ?, ?, ?, ?, ?)", row))
        return changes

    def _changes_of_log(self, was: Log, log: Log) -> Iterator[_Change]:
        """Write all new entries in one row. One row for each entry would take ten times as long."""
        same = max(was.last_common_index(log), log.snapshot_index)
        first = same + 1
        if was.last_index > same:
            # Raft has deleted entries after ``same``. Delete their rows. If the first of these rows also
            # contains earlier entries, write the earlier entries again.
            rows = "FROM entries WHERE last_index > ?"
            found = self._connection.execute(f"SELECT min(first_index) {rows}", (same,))
            (first,) = found.fetchone()
            yield f"DELETE {rows}", (same,)
        entries = log.slice(first, log.last_index)
        if entries:
            row = _with_checksum(entries[0].index, entries[-1].index, ENTRIES.to_bytes(entries))
            yield "INSERT INTO entries VALUES (?, ?, ?, ?)", row
        if log.snapshot_index > was.snapshot_index:
            yield "DELETE FROM entries WHERE last_index <= ?", (log.snapshot_index,)

    def check_file(self) -> None:
        """Raise DatabaseError if the file was deleted or replaced. SQLite does not notice this, and continues to write."""
        with _explained(self._path):
            _check_file(self._path)
            if self._path.stat().st_ino != self._file_id:
                raise DatabaseError(f"{self._path} was replaced by another file")

    def close(self) -> None:
        """Close the database."""
        self._connection.close()


def read_database(path: Path, blank: Replica) -> Persistent:
    """Return the state in the database of a server that does not run, without writing to its folder.

    Raises DatabaseInUseError if the server runs, and DataLostError if its data is missing or damaged.
    """
    with _explained(path):
        _check_file(path)
        try:
            with reading_database(path) as connection:
                return _load(connection, path, blank)
        except BlockingIOError:
            raise DatabaseInUseError(_IN_USE.format(path)) from None


def replace_database(path: Path, state: Persistent, blank: Replica) -> None:
    """Replace the folder of a missing or damaged database by a new folder, whose database contains ``state``.

    If this is interrupted, the database is still missing or damaged. SQLite would add the data of an old write-ahead
    log to a new database, so replacing only the database would not be enough.
    """
    folder = path.parent
    new, old = (folder.with_name(f"{folder.name}-{word}") for word in ("new", "old"))
    with _explained(path):
        for leftover in (new, old):
            shutil.rmtree(leftover, ignore_errors=True)
        new.mkdir(mode=0o700)
        create_database(new / path.name, state, blank)
        if folder.exists():
            replace(folder, old)
        replace(new, folder)
        sync_folder(folder.parent)
        shutil.rmtree(old, ignore_errors=True)


def create_database(path: Path, state: Persistent, blank: Replica) -> None:
    """Create a database that contains ``state``. Only the user can read it."""
    path.touch(mode=0o600)
    database = Database(path, blank, creates=True)
    try:
        database.save(state)
    finally:
        database.close()
    sync_folder(path.parent)


def _load(connection: sqlite3.Connection, path: Path, blank: Replica) -> Persistent:
    """Check the whole database, and return the state that it contains."""
    run = connection.execute
    (version,) = run("PRAGMA user_version").fetchone()
    if version > VERSION:
        raise DatabaseError(
            f"{path} uses format {version}, but this version of raftviz reads format {VERSION}"
        )
    (result,) = run("PRAGMA quick_check(1)").fetchone()
    if result != "ok":
        raise ValueError(result)
    _, term, vote = _checked(run("SELECT * FROM state").fetchone())
    row = run("SELECT * FROM snapshot").fetchone()
    snapshot: list[Any] = []
    if row is not None:
        _, *snapshot, members = _checked(row)
        snapshot.append(_decode_configuration(members))
    last_index = snapshot[0] if snapshot else 0
    rows = map(_checked, run("SELECT * FROM entries ORDER BY first_index"))
    entries = (entry for *_, content in rows for entry in ENTRIES.from_bytes(content))
    kept = tuple(entry for entry in entries if entry.index > last_index)
    return DiskState(term, vote, kept, *snapshot).state(blank)


def _check_file(path: Path) -> None:
    """Raise an exception if a database is missing or empty, because SQLite would create a new one."""
    check_sqlite()
    try:
        size = path.stat().st_size
    except (FileNotFoundError, NotADirectoryError):
        raise DataLostError(f"{path} is missing") from None
    if not size:
        raise DataLostError(f"{path} is damaged: it's empty")


def _with_checksum(*values: Any) -> tuple[Any, ...]:
    """Return a row that consists of these values and their checksum."""
    return (*values, crc32(_encode(values)))


def _checked(row: tuple[Any, ...]) -> tuple[Any, ...]:
    """Return the values of a row without the checksum. Raises ValueError if the checksum is wrong."""
    *values, checksum = row
    if crc32(_encode(values)) != checksum:
        raise ValueError("a row has a bad checksum")
    return tuple(values)


@contextmanager
def _explained(path: Path) -> Iterator[None]:
    """Replace each exception by a DatabaseError that says what is wrong with the database."""
    try:
        yield
    except sqlite3.Error as error:
        raise _database_error(path, error) from None
    except OSError as error:
        raise DatabaseError(f"can't use {path}: {error.strerror}") from None
    except (msgspec.MsgspecError, ValueError, KeyError, TypeError) as error:
        raise DataLostError(f"{path} is damaged: {' '.join(str(error).split())}") from None


def _database_error(path: Path, error: sqlite3.Error) -> DatabaseError:
    """Return the exception for an error of SQLite.

    Only certain errors mean that the data is lost. Otherwise, the user could replace a server that only has too
    few open files, for example.
    """
    code = getattr(error, "sqlite_errorcode", 0) & 0xFF
    text = " ".join(str(error).split())
    if code in (sqlite3.SQLITE_BUSY, sqlite3.SQLITE_LOCKED):
        return DatabaseInUseError(_IN_USE.format(path))
    if code == sqlite3.SQLITE_FULL:
        return DatabaseError(f"can't write to {path}: the disk is full")
    if code in (sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB) or text.startswith("no such table"):
        return DataLostError(f"{path} is damaged: {text}")
    return DatabaseError(f"can't use {path}: {text}")
