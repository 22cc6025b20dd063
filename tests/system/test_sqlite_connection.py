"""Test that all SQLite connections control their transactions in the same way."""

import sqlite3
from contextlib import closing
from pathlib import Path, PureWindowsPath

import pytest

from raftviz.system.platforms import IS_WINDOWS
from raftviz.system.platforms.files import sqlite_address
from raftviz.system.sqlite_connection import connect, reading_database


def test_only_begin_starts_a_transaction() -> None:
    with closing(connect(":memory:", timeout_s=0)) as database:
        database.execute("CREATE TABLE numbers (number)")
        database.execute("INSERT INTO numbers VALUES (1)")
        assert not database.in_transaction
        with database:
            database.execute("BEGIN")
            assert database.in_transaction
        assert not database.in_transaction


def test_the_option_autocommit_is_set_where_python_has_it(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sqlite3, "LEGACY_TRANSACTION_CONTROL", -1, raising=False)
    monkeypatch.setattr(sqlite3, "connect", lambda *_, **options: options)

    assert connect(":memory:", timeout_s=0)["autocommit"] == -1


@pytest.mark.parametrize(
    "name", ["a#b", "100%41", "Łódź 1", *([] if IS_WINDOWS else ["a?b", "file:a?b"])]
)
def test_a_database_can_have_any_name(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str
) -> None:
    monkeypatch.chdir(tmp_path)
    with closing(connect(Path(name), timeout_s=0)) as database:
        database.execute("PRAGMA user_version = 7")

    with reading_database(Path(name)) as database:
        assert database.execute("PRAGMA user_version").fetchone() == (7,)
    assert (tmp_path / name).exists()


@pytest.mark.parametrize(
    ("path", "address"),
    [
        (r"\\school\home\a#1.sqlite", "file:////school/home/a%231.sqlite"),
        (r"C:\a b", "file:///C:/a%20b"),
    ],
)
def test_the_address_of_a_windows_path_has_no_host(path: str, address: str) -> None:
    assert sqlite_address(PureWindowsPath(path)) == address


def test_a_database_that_changes_during_a_read_counts_as_in_use(tmp_path: Path) -> None:
    path = tmp_path / "changing.sqlite"
    with closing(connect(path, timeout_s=0)) as writer:
        writer.execute("PRAGMA user_version = 7")
        with pytest.raises(BlockingIOError), reading_database(path):
            writer.execute("CREATE TABLE numbers (number)")


def test_no_other_module_opens_a_connection(clone: Path) -> None:
    files = (clone / "raftviz").rglob("*.py")

    assert [file.name for file in files if "sqlite3.connect(" in file.read_text("utf-8")] == [
        "sqlite_connection.py"
    ]
