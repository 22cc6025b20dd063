"""Helpers and samples that `test_older_files.py` shares with other tests."""

from pathlib import Path

FILES = Path(__file__).resolve().parent.parent / "files"
