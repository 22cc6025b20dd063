"""Finds each student's own file, and asks before raftviz runs a file that the user hasn't confirmed."""

import os
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from itertools import chain, count
from pathlib import Path

from PySide6.QtCore import QStandardPaths
from PySide6.QtWidgets import QFileDialog

from raftviz.system.atomic_write import write_atomically
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.write_raft.duel import Duel, read_duel
from raftviz.teaching.write_raft.rule_file import RuleFileError, read_rules
from raftviz.ui.base.files.controller import nothing
from raftviz.ui.base.files.trust import ask_to_run
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.dialog import ConfirmDialog
from raftviz.ui.base.widgets.save_dialog import SaveDialog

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
        self.with_student: Callable[[Callable[[], object]], None] = _at_once
        """Calls a function once it's known who is at the computer."""

    @property
    def usual_file(self) -> Path:
        """The student's last file, or else an unused name in the documents folder."""
        own = self._progress.code_files(self._context.preferences.own_code)
        return next(filter(Path.is_file, own), None) or self._unused_path(documents_folder())

    def _unused_path(self, folder: Path) -> Path:
        names = chain([_NAME], (f"my_raft_{number}.py" for number in count(2)))
        paths = (folder.resolve() / name for name in names)
        return next(
            path
            for path in paths
            if not os.path.lexists(path) and self._progress.code.other_owner(path) is None
        )

    def needs_confirmation(self, path: Path) -> bool:
        """Return whether a file may have someone else's code. A duel always may, since it's passed around."""
        is_confirmed = str(path) in self._context.preferences.own_code
        return path.exists() and not (is_confirmed and _duel_in(path) is None)

    def open_usual_file(self) -> None:
        """Open the student's own file."""
        self.with_student(lambda: self.open(self.usual_file))

    def open(self, path: Path) -> None:
        """Open a Python file or a duel. If necessary, first ask whether raftviz can run it."""
        path, window = path.resolve(), self._context.window
        open_it = partial(self.with_student, partial(self._open_as_own, path))
        if duel := _duel_in(path):
            what = "the code in this duel, which can do anything on your computer"
            ask_to_run(
                window, path.name, path, what, lambda: self._begin_duel(duel), "Run the code"
            )
        elif self.needs_confirmation(path):
            what = "this file now and every time you save it"
            ask_to_run(window, path.name, path, what, open_it)
        else:
            open_it()

    def _open_as_own(self, path: Path) -> None:
        """Open a confirmed file. Another student's file only opens as a copy."""
        if (owner := self._progress.code.other_owner(path)) is None:
            self._take(path)
            return
        copy = self._unused_path(path.parent)
        ConfirmDialog(
            _belongs_to(path, owner),
            f"Only its owner can change it here. You can work in a copy, “{copy.name}”.",
            (
                ("copy", "Make a copy", lambda: self._copy(path, copy)),
                ("cancel", "Cancel", nothing),
            ),
            self._context.window,
        ).open()

    def _copy(self, path: Path, copy: Path) -> None:
        try:
            self.create(copy, read_rules(path))
        except RuleFileError as error:
            self._context.controller.show_open_failure(f"Couldn't copy the file: {error}.")

    def create(self, path: Path, text: str) -> bool:
        """Write a file and open it. Return False if that fails, or if the name is another student's."""
        path = path.resolve()
        if (owner := self._progress.code.other_owner(path)) is not None:
            close, window = ("close", "OK", nothing), self._context.window
            ConfirmDialog(_belongs_to(path, owner), "Choose another name.", [close], window).open()
            return False
        try:
            write_atomically(path, text.encode())
        except OSError as error:
            problem = f"Can't write {path.name}: {error.strerror or error}."
            self._context.controller.show_status(problem)
            return False
        self._take(path)
        return True

    def ask_to_open(self) -> None:
        """Ask for a Python file, and open it."""
        folder = str(self.usual_file.parent)
        dialog = QFileDialog(self._context.window, "Open file", folder, _KIND)
        dialog.setFileMode(QFileDialog.FileMode.ExistingFile)
        dialog.fileSelected.connect(lambda name: self.open(Path(name)))
        self._context.open_dialog(dialog)

    def ask_for_name(self, title: str, create: Callable[[Path], None]) -> None:
        """Ask for the name of a file to create."""
        dialog = SaveDialog(self._context.window, title, {_KIND: create})
        dialog.open(self._unused_path(self.usual_file.parent))


def _at_once(then: Callable[[], object]) -> None:
    then()


def _belongs_to(path: Path, owner: str) -> str:
    return f"“{path.name}” belongs to {owner or 'someone who worked here without a name'}."


def _duel_in(path: Path) -> Duel | None:
    with suppress(RuleFileError):  # Opening the file reports the error.
        return read_duel(read_rules(path)) if path.is_file() else None
    return None
