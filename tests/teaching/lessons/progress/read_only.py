"""Make a database read-only, even for a user who may write every file."""

import sqlite3
from pathlib import Path

import pytest


def open_read_only(path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Make SQLite open this file read-only."""
    connect = sqlite3.connect

    def read_only(database: object, **rest: object) -> sqlite3.Connection:
        if database == path:
            return connect(f"file:{path}?mode=ro", uri=True, **rest)
        return connect(database, **rest)

    monkeypatch.setattr(sqlite3, "connect", read_only)
