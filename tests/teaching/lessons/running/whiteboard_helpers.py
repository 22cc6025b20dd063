"""Helpers and samples that `test_whiteboard.py` shares with other tests."""

from pathlib import Path

PATH = Path(__file__).parents[3] / "files" / "whiteboard-lesson.md"
