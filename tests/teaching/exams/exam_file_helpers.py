"""Helpers and samples that `test_exam_file.py` shares with other tests."""

from pathlib import Path

STORED = Path(__file__).parent / "version-1.raftviz-exam"
"""Never change this file."""
