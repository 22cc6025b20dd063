"""Helpers and samples that `test_backups.py` shares with other tests."""

from pathlib import Path

from raftviz.files.backups import SessionBackup


def abandon(folder: Path, text: str, origin: Path | None = None) -> None:
    """Leave a copy as a crash of the app does."""
    copies = SessionBackup(folder)
    copies.keep(text, origin)
    copies.release()
