"""Test that all SQLite connections control their transactions in the same way."""

import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from raftviz.system.sqlite_connection import connect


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


def test_no_other_module_opens_a_connection(clone: Path) -> None:
    files = (clone / "raftviz").rglob("*.py")

    assert [file.name for file in files if "sqlite3.connect(" in file.read_text("utf-8")] == [
        "sqlite_connection.py"
    ]
