"""Test the database of a server."""

import sqlite3
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

from raftviz.live import database as databases
from raftviz.live.database import (
    Database,
    DatabaseError,
    DatabaseInUseError,
    DataLostError,
    read_database,
    replace_database,
)
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Persistent, Snapshot
from raftviz.raft.state_machine import Replica
from raftviz.system.sqlite_connection import is_locked

SERVER = """
import sys
from pathlib import Path
from raftviz.live.database import Database
from raftviz.raft.server import Persistent
from raftviz.raft.state_machine import Replica

database = Database(Path(sys.argv[1]), Replica(), creates=True)
database.save(Persistent(7))
print(flush=True)
input()
database.close()
"""
"""A program that saves term 7, and keeps its database open until it reads a line."""


@pytest.fixture
def path(tmp_path: Path) -> Path:
    return tmp_path / "raft.sqlite"


def log_of(*texts: str, term: int = 1) -> Log:
    return Log(Entry(index, term, Command(text, -1, index)) for index, text in enumerate(texts, 1))


def reopened(path: Path) -> Persistent:
    database = Database(path, Replica())
    database.close()
    return database.saved


def saved(path: Path, *states: Persistent) -> None:
    database = Database(path, Replica(), creates=True)
    for state in states:
        database.save(state)
    database.close()


def test_the_state_is_the_same_after_a_restart(path: Path) -> None:
    members = Entry(2, 3, configuration=Configuration((1, 2)))
    state = Persistent(3, 2, Log((Entry(1, 1, Command("x=1", -1, 1)), members, Entry(3, 3))))

    saved(path, state)

    assert reopened(path) == state


def test_a_conflicting_entry_is_replaced(path: Path) -> None:
    after = Persistent(2, 0, Log((*log_of("x=1"), Entry(2, 2, Command("y=2")))))

    saved(path, Persistent(1, 0, log_of("x=1", "x=2", "x=3")), after)

    assert reopened(path) == after


def test_a_snapshot_replaces_entries(path: Path) -> None:
    log = log_of("x=1", "x=2", "x=3")
    replica, _ = Replica().apply(Command("x=2", -1, 2))
    after = Persistent(1, 0, log.compact(2), Snapshot(2, 1, replica))

    saved(path, Persistent(1, 0, log), after)

    assert reopened(path) == after


def test_an_error_while_conflicting_entries_are_replaced_is_reported(path: Path) -> None:
    database = Database(path, Replica(), creates=True)
    database.save(Persistent(1, 0, log_of("x=1", "x=2")))
    database.close()  # reading the old entries now fails, as with a damaged disk

    with pytest.raises(DatabaseError):
        database.save(Persistent(2, 0, log_of("x=1", "y=2", term=2)))


def test_a_full_disk_loses_nothing_that_was_saved(path: Path) -> None:
    database = Database(path, Replica(), creates=True)
    before = Persistent(1, 1, log_of("x=1"))
    database.save(before)
    (pages,) = database._connection.execute("PRAGMA page_count").fetchone()
    database._connection.execute(f"PRAGMA max_page_count = {pages}")

    with pytest.raises(DatabaseError, match="full"):
        database.save(Persistent(2, 0, log_of("x=1", "y" * 100_000)))
    database.close()

    assert database.saved == before
    assert reopened(path) == before


def test_the_files_do_not_grow_with_the_first_entries(
    path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(databases, "_RESERVED_BYTES", 4 << 20)
    database = Database(path, Replica(), creates=True)
    files = [path, path.with_name(f"{path.name}-wal")]
    before = [file.stat().st_size for file in files]

    database.save(Persistent(1, 0, log_of("x=1", "y" * 50_000)))

    assert [file.stat().st_size for file in files] == before
    database.close()


def write_garbage(path: Path) -> None:
    path.write_bytes(b"garbage" * 1000)


def damage_a_page(path: Path) -> None:
    data = bytearray(path.read_bytes())
    data[4096:] = b"x" * (len(data) - 4096)
    path.write_bytes(data)


def change_version(path: Path) -> None:
    database = sqlite3.connect(path)
    database.execute("PRAGMA user_version = 99")
    database.close()


def change_row(change: str) -> Callable[[Path], None]:
    def damage(path: Path) -> None:
        database = sqlite3.connect(path)
        assert database.execute(change).rowcount == 1
        database.commit()
        database.close()

    return damage


@pytest.mark.parametrize(
    "damage",
    [
        write_garbage,
        damage_a_page,
        change_version,
        change_row("UPDATE entries SET content = x'01'"),
        change_row("UPDATE entries SET content = CAST(replace(content, 'x=1', 'x=2') AS BLOB)"),
        change_row("UPDATE snapshot SET replica = replace(replica, 'Berlin', 'Bdrlin')"),
        change_row("UPDATE state SET voted_for = 3"),
    ],
)
def test_an_unusable_database_is_refused_by_name(
    path: Path, damage: Callable[[Path], None]
) -> None:
    replica, _ = Replica().apply(Command("city=Berlin"))
    log = log_of("city=Berlin", "x=1").compact(1)
    saved(path, Persistent(1, 2, log, Snapshot(1, 1, replica)))
    damage(path)

    with pytest.raises(DatabaseError, match=path.name):
        Database(path, Replica())


def test_a_database_on_macos_also_empties_the_cache_of_the_disk(path: Path) -> None:
    database = Database(path, Replica(), creates=True)

    for pragma in ("fullfsync", "checkpoint_fullfsync"):
        assert database._connection.execute(f"PRAGMA {pragma}").fetchone() == (1,)
    database.close()


def delete(path: Path) -> None:
    path.unlink()


def empty(path: Path) -> None:
    path.write_bytes(b"")


@pytest.mark.parametrize("damage", [delete, empty, write_garbage, damage_a_page])
def test_a_lost_database_is_not_created_again(path: Path, damage: Callable[[Path], None]) -> None:
    saved(path, Persistent(1, 2, log_of("x=1")))
    damage(path)

    for _ in range(2):
        with pytest.raises(DataLostError, match=path.name):
            Database(path, Replica())
        with pytest.raises(DataLostError, match=path.name):
            read_database(path, Replica())


@pytest.mark.parametrize(
    "code", [sqlite3.SQLITE_CANTOPEN, sqlite3.SQLITE_IOERR, sqlite3.SQLITE_NOMEM]
)
def test_other_errors_do_not_mean_that_the_data_is_lost(
    path: Path, monkeypatch: pytest.MonkeyPatch, code: int
) -> None:
    saved(path, Persistent(1, 2, log_of("x=1")))

    def fail(*_: object, **__: object) -> None:
        error = sqlite3.OperationalError("unable to open database file")
        error.sqlite_errorcode = code
        raise error

    monkeypatch.setattr(databases, "connect", fail)
    with pytest.raises(DatabaseError, match=path.name) as found:
        Database(path, Replica())

    assert not isinstance(found.value, DataLostError)


def test_a_new_database_contains_nothing_of_the_old_write_ahead_log(tmp_path: Path) -> None:
    path = tmp_path / "S1" / "raft.sqlite"
    path.parent.mkdir()
    old = Database(path, Replica(), creates=True)
    old.save(Persistent(9, 1, log_of("x=1")))
    log = path.with_name("raft.sqlite-wal").read_bytes()
    old.close()
    path.unlink()
    path.with_name("raft.sqlite-wal").write_bytes(log)

    replace_database(path, Persistent(3, 2), Replica())

    assert reopened(path) == Persistent(3, 2)
    assert [folder.name for folder in tmp_path.iterdir()] == ["S1"]


@pytest.mark.slow
def test_an_interrupted_replacement_leaves_the_data_lost(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = tmp_path / "S1" / "raft.sqlite"
    path.parent.mkdir()
    path.touch()
    rename = Path.replace

    def fail(source: Path, target: Path) -> None:
        if target == path.parent:
            raise KeyboardInterrupt
        rename(source, target)

    monkeypatch.setattr(Path, "replace", fail)
    with pytest.raises(KeyboardInterrupt):
        replace_database(path, Persistent(3, 2), Replica())
    with pytest.raises(DataLostError):
        Database(path, Replica())

    monkeypatch.undo()
    replace_database(path, Persistent(3, 2), Replica())
    assert reopened(path) == Persistent(3, 2)


@pytest.mark.posix("deletes or replaces an open file")
def test_a_replaced_file_is_noticed(path: Path) -> None:
    database = Database(path, Replica(), creates=True)
    database.check_file()
    other = path.with_name("other.sqlite")
    saved(other, Persistent())
    other.replace(path)

    with pytest.raises(DatabaseError, match=path.name):
        database.check_file()
    database.close()


def test_a_replacement_waits_for_a_program_that_reads_the_old_folder(
    path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refuse_once(*_: object) -> None:
        monkeypatch.undo()
        raise PermissionError  # like Windows

    path = path.parent / "S1" / path.name
    path.parent.mkdir()
    for method in ("rename", "replace"):
        monkeypatch.setattr(Path, method, refuse_once)

    replace_database(path, Persistent(3, 2), Replica())

    assert reopened(path) == Persistent(3, 2)


def test_only_one_process_can_use_a_database(path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(databases, "_TIMEOUT_S", 0)
    database = Database(path, Replica(), creates=True)

    with pytest.raises(DatabaseError, match=path.name):
        Database(path, Replica())
    database.close()


def test_the_term_of_a_stopped_server_can_be_read(path: Path) -> None:
    saved(path, Persistent(7, 0, Log()))

    assert read_database(path, Replica()).current_term == 7


def start_server(path: Path) -> subprocess.Popen[bytes]:
    pipe = subprocess.PIPE
    server = subprocess.Popen([sys.executable, "-c", SERVER, path], stdin=pipe, stdout=pipe)
    server.stdout.readline()
    return server


@pytest.mark.slow
@pytest.mark.parametrize("is_killed", [False, True])
def test_reading_a_stopped_server_writes_nothing_to_its_folder(
    path: Path, *, is_killed: bool
) -> None:
    with start_server(path) as server:
        if is_killed:
            server.kill()
        server.communicate(b"\n")
    files = {file.name: file.read_bytes() for file in path.parent.iterdir()}
    changed_ns = path.parent.stat().st_mtime_ns
    assert (f"{path.name}-wal" in files) == is_killed

    assert not is_locked(path)
    assert read_database(path, Replica()).current_term == 7

    assert {file.name: file.read_bytes() for file in path.parent.iterdir()} == files
    assert path.parent.stat().st_mtime_ns == changed_ns


@pytest.mark.slow
def test_the_database_of_a_running_server_is_not_read(path: Path) -> None:
    with start_server(path) as server:
        with pytest.raises(DatabaseInUseError):
            read_database(path, Replica())
        server.communicate(b"\n")
