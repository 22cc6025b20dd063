"""The path of a stored exam in version 1 of the format."""

from pathlib import Path

STORED = Path(__file__).parent / "version-1.raftviz-exam"
"""Never change this file."""
