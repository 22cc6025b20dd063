"""Asks the user before raftviz runs code from a file."""

from collections.abc import Callable
from pathlib import Path

from PySide6.QtWidgets import QWidget

from raftviz.ui.base.files.controller import nothing
from raftviz.ui.base.widgets.dialog import ConfirmDialog


def ask_to_run(
    window: QWidget,
    name: str,
    path: Path,
    what: str,
    run: Callable[[], object],
    answer: str = "Run my code",
) -> None:
    """Call ``run`` if the user confirms the code with this name. ``what`` says what raftviz runs."""
    ConfirmDialog(
        f"Did you write the code in “{name}” yourself?",
        f"raftviz will run {what}. Only run code from people you trust.\n\n{path}",
        (("run-code", answer, run), ("cancel", "Cancel", nothing)),
        window,
    ).open()
