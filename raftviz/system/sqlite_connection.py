"""Open an SQLite database. All connections of raftviz control their transactions in the same way."""

import shutil
import sqlite3
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from typing import Any

from raftviz.system.platforms.files import sqlite_address


def connect(database: Path | str, *, timeout_s: float, **options: Any) -> sqlite3.Connection:
    """Open a database in which only the statement BEGIN starts a transaction.

    The connection waits ``timeout_s`` seconds for other programs that have locked the database. Raises
    sqlite3.Error.
    """
    if isinstance(database, Path):
        database = database.absolute()  # SQLite can take a name such as “file:a” for a URI
    if hasattr(sqlite3, "LEGACY_TRANSACTION_CONTROL"):
        # Since Python 3.12, this option exists, and its default value will change.
        options["autocommit"] = sqlite3.LEGACY_TRANSACTION_CONTROL
    connection: sqlite3.Connection = sqlite3.connect(
        database, timeout=timeout_s, isolation_level=None, **options
    )
    return connection


def is_locked(path: Path) -> bool:
    """Return whether another process has locked the database in this file. Don't create or change any file."""
    try:
        with closing(_connect_read_only(path)) as database:
            # In the normal mode, SQLite would create “-shm” and “-wal” files. In this mode, it needs a
            # write lock first. A read-only connection can't get one, so it stops after its read lock.
            database.execute("PRAGMA locking_mode = EXCLUSIVE")
            database.execute("SELECT count(*) FROM sqlite_master")
    except sqlite3.Error as error:
        return error.sqlite_errorcode & 0xFF == sqlite3.SQLITE_BUSY
    return False


@contextmanager
def reading_database(path: Path) -> Iterator[sqlite3.Connection]:
    """Open a database that has a write-ahead log (WAL), without writing anything to its folder.

    Raises BlockingIOError if another process has locked the database, or changes it during the read.
    """
    wal = path.with_name(f"{path.name}-wal")
    before = _version(path), _version(wal)
    if is_locked(path):
        raise BlockingIOError
    try:
        with ExitStack() as stack:
            if wal.exists():
                # A killed process leaves commits in the WAL. SQLite reads them only where it can write.
                folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
                for file in (path, wal):
                    shutil.copyfile(file, folder / file.name)
                connection = _connect_read_only(folder / path.name)
            else:
                connection = _connect_read_only(path, "&immutable=1")
            yield stack.enter_context(closing(connection))
    finally:
        # We held no lock, so a process that just started can make a healthy database look damaged.
        if is_locked(path) or before != (_version(path), _version(wal)):
            raise BlockingIOError


def _version(path: Path) -> tuple[int, int] | None:
    """Return a value that changes when the file changes, or None if the file is missing."""
    try:
        status = path.stat()
    except FileNotFoundError:
        return None
    return status.st_mtime_ns, status.st_size


def _connect_read_only(path: Path, options: str = "") -> sqlite3.Connection:
    return connect(f"{sqlite_address(path.absolute())}?mode=ro{options}", timeout_s=0, uri=True)
