"""Open the window, or exit with an error message."""

import sys
from collections.abc import Callable
from types import ModuleType
from typing import NoReturn

from raftviz.bootstrap.facts import missing_libraries_sentence
from raftviz.cli.output import exit_on, exit_with_error


def open_window(scenario: str | None, *others: str | None, in_window: bool = False) -> NoReturn:
    """Open the window with a scenario, a lesson, logs or a new cluster. Exit when the window is closed.

    If ``in_window`` is True, progress and errors appear in the window. Otherwise, they appear in the
    terminal.
    """
    _open(lambda app: app.show(scenario, *others, in_window=in_window))


def open_lesson(name: str) -> NoReturn:
    """Open the window with a lesson. Exit when the window is closed."""
    _open(lambda app: app.show_lesson(name))


def open_run(seed: int, events: int) -> NoReturn:
    """Open the window with the random run that has this seed. Exit when the window is closed."""
    _open(lambda app: app.show_run(seed, events))


def _open(show: Callable[[ModuleType], int]) -> NoReturn:
    need_libraries()
    from raftviz.files.scenario_files import UnreadableError  # noqa: PLC0415 - startup imports it anyway
    from raftviz.ui import startup as app  # noqa: PLC0415 - imports Qt, which needs the libraries

    with exit_on(UnreadableError):
        sys.exit(show(app))


def need_libraries() -> None:
    """If system libraries that Qt needs are missing, print how to install them, and exit."""
    sentence = missing_libraries_sentence()
    if sentence is not None:
        exit_with_error(sentence)
