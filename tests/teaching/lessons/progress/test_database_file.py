"""Tests that lessons work if the file with the progress is damaged, locked or read-only."""

import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.progress import database_file
from raftviz.teaching.lessons.progress.database_file import DatabaseFile
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from tests.teaching.lessons.progress.read_only import open_read_only

TERMS = LessonIds("terms", (), ("one", "two"))


@pytest.fixture
def path(tmp_path: Path) -> Path:
    """Return a progress file in which one step is done."""
    path = tmp_path / "progress.sqlite"
    ProgressStore(path).step_done("terms", "one")
    return path


@pytest.fixture
def other(path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[sqlite3.Connection]:
    """Lock the progress file, as another program could do."""
    monkeypatch.setattr(database_file, "LOCK_WAIT_S", 0)
    with closing(sqlite3.connect(path, isolation_level=None)) as base:
        base.execute("BEGIN EXCLUSIVE")
        yield base


def can_complete_step(progress: ProgressStore) -> bool:
    """Complete a step, and return whether the progress contains this step."""
    progress.step_done("terms", "two")
    return "two" in progress.progress_in(TERMS).steps


def damaged_in_the_middle(data: bytes) -> bytes:
    return data[:200] + b"\xff" * 8_000 + data[8_200:]


def damaged_table_name(data: bytes) -> bytes:
    """Damage the name of a table. SQLite's error message then contains invalid UTF-8."""
    return data.replace(b"CREATE TABLE step", b"CREATE \xff\xfe\xfa step")


@pytest.mark.parametrize(
    "damage",
    [
        lambda _: b"this is something else entirely, and longer than a header",
        damaged_in_the_middle,
        damaged_table_name,
    ],
)
def test_a_damaged_file_is_reported_and_not_changed(path: Path, damage: object) -> None:
    data = damage(path.read_bytes())
    path.write_bytes(data)
    progress = ProgressStore(path)
    assert can_complete_step(progress)
    assert f"{path} is damaged" in progress.problem
    assert path.read_bytes() == data


FOREIGN_CHANGES = (
    "DROP TABLE answer",
    "ALTER TABLE step RENAME COLUMN lesson TO book",
    "PRAGMA user_version = 2",
    "CREATE TRIGGER no BEFORE INSERT ON step BEGIN SELECT RAISE(FAIL, 'no'); END",
)


@pytest.mark.parametrize("change", FOREIGN_CHANGES)
def test_a_file_with_unknown_tables_is_reported_and_not_changed(path: Path, change: str) -> None:
    with closing(sqlite3.connect(path)) as base:
        base.execute(change)
    data = path.read_bytes()
    progress = ProgressStore(path)
    assert can_complete_step(progress)
    assert f"{path} is damaged" in progress.problem
    assert path.read_bytes() == data


@pytest.mark.parametrize("change", FOREIGN_CHANGES[:3])
def test_a_student_can_continue_if_a_file_with_unknown_tables_is_read_only(
    path: Path, monkeypatch: pytest.MonkeyPatch, change: str
) -> None:
    with closing(sqlite3.connect(path)) as base:
        base.execute(change)
    open_read_only(path, monkeypatch)
    assert can_complete_step(ProgressStore(path))


@pytest.mark.parametrize("is_writable", [True, False])
def test_a_damaged_name_is_shown_with_replaced_characters(
    path: Path, monkeypatch: pytest.MonkeyPatch, is_writable: bool
) -> None:
    with closing(sqlite3.connect(path, isolation_level=None)) as base:
        base.execute("INSERT INTO student VALUES (CAST(x'41ff' AS TEXT))")
    if not is_writable:
        open_read_only(path, monkeypatch)
    progress = ProgressStore(path)
    assert "A\N{REPLACEMENT CHARACTER}" in progress.students()
    assert (progress.problem == "") is is_writable


def test_a_damaged_position_counts_as_a_deleted_step(path: Path) -> None:
    with closing(sqlite3.connect(path, isolation_level=None)) as base:
        base.execute("INSERT INTO step VALUES ('', 'terms', '#x')")
        base.execute("INSERT INTO answer VALUES ('', 'terms', '#3', 1, '')")
    assert ProgressStore(path).progress_in(TERMS).steps == {"one"}


def test_a_file_of_a_newer_version_is_reported_and_not_changed(path: Path) -> None:
    with closing(sqlite3.connect(path)) as base:
        base.execute("PRAGMA user_version = 99")
    data = path.read_bytes()
    progress = ProgressStore(path)
    assert can_complete_step(progress)
    assert "needs a newer version of raftviz" in progress.problem
    assert path.read_bytes() == data


def test_a_file_with_the_name_of_the_progress_folder_is_reported(path: Path) -> None:
    progress = ProgressStore(path / "raftviz" / "progress.sqlite")
    assert can_complete_step(progress)
    assert progress.problem.endswith(f"{path} can't be used (Not a directory).")


def test_a_missing_drive_is_reported(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path, exists = tmp_path / "progress.sqlite", Path.exists
    monkeypatch.setattr(
        Path, "exists", lambda other_path: other_path not in path.parents and exists(other_path)
    )
    progress = DatabaseFile(path)
    assert progress.execute("SELECT 1") == [(1,)]
    assert f" {tmp_path.anchor} can't be used" in progress.problem


def test_a_locked_file_is_reported(other: sqlite3.Connection, path: Path) -> None:
    progress = ProgressStore(path)
    assert can_complete_step(progress)
    assert progress.problem == (
        f"Your lesson progress isn't being saved: another program has locked {path}."
    )


def test_progress_is_saved_when_the_file_is_no_longer_locked(
    other: sqlite3.Connection, path: Path
) -> None:
    progress = ProgressStore(path)
    assert can_complete_step(progress)
    other.execute("ROLLBACK")
    assert progress.progress_in(TERMS).steps == {"one", "two"}
    assert progress.problem == ""
    assert ProgressStore(path).progress_in(TERMS).steps == {"one", "two"}


def test_raftviz_waits_only_once_for_a_locked_file(
    other: sqlite3.Connection,
    path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    waits = []
    connect = sqlite3.connect

    def connected(database: object, *, timeout: float = -1, **rest: object) -> sqlite3.Connection:
        waits.append(timeout)
        return connect(database, timeout=0, **rest)

    monkeypatch.setattr(database_file, "LOCK_WAIT_S", 0.2)
    monkeypatch.setattr(sqlite3, "connect", connected)
    progress = ProgressStore(path)
    for _ in range(20):
        progress.progress_in(TERMS)
    assert waits.count(0.2) == 1


def test_a_read_only_file_is_reported_and_its_progress_is_shown(
    path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    open_read_only(path, monkeypatch)
    progress = ProgressStore(path)
    assert progress.check().endswith(f"{path} is read-only.")
    assert progress.progress_in(TERMS).steps == {"one"}
    assert can_complete_step(progress)


def test_the_queries_of_one_reading_do_not_open_the_file_again(
    path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    progress = ProgressStore(path)
    with progress.reading():
        monkeypatch.setattr(DatabaseFile, "_connected", lambda _: pytest.fail("opened again"))
        assert progress.progress_in(TERMS).steps == {"one"}


def test_a_reading_sees_the_change_that_creates_the_file(tmp_path: Path) -> None:
    progress = ProgressStore(tmp_path / "new.sqlite")
    with progress.reading():
        assert can_complete_step(progress)


def test_a_lock_during_a_reading_is_reported(path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(database_file, "LOCK_WAIT_S", 0)
    progress = ProgressStore(path)
    with progress.reading(), closing(sqlite3.connect(path, isolation_level=None)) as base:
        base.execute("BEGIN EXCLUSIVE")
        progress.progress_in(TERMS)
    assert progress.problem
