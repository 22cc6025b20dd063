"""Finds each student's own file, and asks before raftviz runs a file that the user hasn't confirmed."""

from collections.abc import Callable
from contextlib import suppress
from itertools import chain, count
from pathlib import Path

from PySide6.QtCore import QStandardPaths
from PySide6.QtWidgets import QFileDialog

from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.write_raft.duel import Duel, read_duel
from raftviz.teaching.write_raft.rule_file import RuleFileError, read_rules
from raftviz.ui.base.files.trust import ask_to_run
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.save_dialog import SaveDialog

FILE_NOTE = "file"
"""The kind of note that says a student has typed in a file. The note's text has their drafts."""

_KIND = "Python files (*.py)"
_NAME = "my_raft.py"


def documents_folder() -> Path:
    """Return the folder for a student's first file."""
    return Path(QStandardPaths.writableLocation(QStandardPaths.StandardLocation.DocumentsLocation))


class RuleFileChooser:
    """Chooses the file to open. It calls ``take`` and ``begin_duel`` only with confirmed code."""

    def __init__(
        self,
        context: AppContext,
        progress: ProgressStore,
        take: Callable[[Path], object],
        begin_duel: Callable[[Duel], object],
    ) -> None:
        self._context, self._progress = context, progress
        self._take, self._begin_duel = take, begin_duel

    def is_own(self, path: Path) -> bool:
        """Return False if only other students have typed in this file, or have earned points with it."""
        evidence = self._progress.evidence
        if evidence.has_anyone_noted(FILE_NOTE, str(path)):
            return str(path) in evidence.notes(FILE_NOTE)
        try:
            return not evidence.is_others_code(read_rules(path))
        except RuleFileError:
            return True  # Opening the file reports the error.

    @property
    def usual_file(self) -> Path:
        """The student's last file, or else a name in the documents folder that nobody uses yet."""
        known = [*self._context.preferences.own_code, *self._progress.evidence.notes(FILE_NOTE)]
        last = (path for path in map(Path, known) if path.is_file())
        names = chain([_NAME], (f"my_raft_{number}.py" for number in count(2)))
        folder = documents_folder().resolve()
        new = (folder / name for name in names if not (folder / name).exists())
        return next(filter(self.is_own, chain(last, new)))

    def needs_confirmation(self, path: Path) -> bool:
        """Return whether a file may have someone else's code. A duel always may, since it's passed around."""
        is_confirmed = str(path) in self._context.preferences.own_code
        return path.exists() and not (is_confirmed and _duel_in(path) is None)

    def open(self, path: Path) -> None:
        """Open a Python file or a duel. If necessary, first ask whether raftviz can run it."""
        path, window = path.resolve(), self._context.window
        if duel := _duel_in(path):
            what = "the code in this duel, which can do anything on your computer"
            ask_to_run(
                window, path.name, path, what, lambda: self._begin_duel(duel), "Run the code"
            )
        elif self.needs_confirmation(path):
            what = "this file now and every time you save it"
            ask_to_run(window, path.name, path, what, lambda: self._take(path))
        else:
            self._take(path)

    def ask_to_open(self) -> None:
        """Ask for a Python file, and open it."""
        folder = str(self.usual_file.parent)
        dialog = QFileDialog(self._context.window, "Open file", folder, _KIND)
        dialog.setFileMode(QFileDialog.FileMode.ExistingFile)
        dialog.fileSelected.connect(lambda name: self.open(Path(name)))
        self._context.open_dialog(dialog)

    def ask_for_name(self, title: str, create: Callable[[Path], None]) -> None:
        """Ask for the name of a file to create."""
        SaveDialog(self._context.window, title, {_KIND: create}).open(
            self.usual_file.parent / _NAME
        )


def _duel_in(path: Path) -> Duel | None:
    with suppress(RuleFileError):  # Opening the file reports the error.
        return read_duel(read_rules(path)) if path.is_file() else None
    return None
