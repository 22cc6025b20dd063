"""Builds the archive with raftviz, Python and Qt. This is not the application, which is in ``raftviz/``."""

from pathlib import Path

PROJECT = Path(__file__).resolve().parent.parent
"""The folder of the clone."""


class AppError(Exception):
    """The app cannot be built, or it has failed a check. The message says why."""
