"""Saves what the student types, and follows what another editor saves."""

from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, QTimer, Signal

from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.base.qt.file_watcher import FileWatcher
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext

if TYPE_CHECKING:
    from raftviz.teaching.write_raft.student_file import StudentFile

_PAUSE_MS = 700
"""How long the student has to stop typing before their code is saved."""


class FileKeeper(QObject):
    """Holds the open file."""

    changed = Signal()
    """Emitted when the file, its drafts or its problems may have changed."""
    text_changed = Signal(bool)
    """Emitted before ``changed`` if the file has a new text, with whether it was typed in the window."""

    def __init__(self, context: AppContext, progress: ProgressStore, parent: QObject) -> None:
        super().__init__(parent)
        self._preferences, self._progress = context.preferences, progress
        self.file: StudentFile | None = None
        self._was_new = False
        """Whether the file didn't exist at the last look, so that it isn't watched yet."""
        self._watcher = FileWatcher(self)
        self._watcher.changed.connect(self.read)
        self._timer = QTimer(self, singleShot=True, interval=_PAUSE_MS)
        self._timer.timeout.connect(self.save)

    def open(self, path: Path) -> None:
        """Open a file that the user has confirmed, or that doesn't exist yet."""
        from raftviz.teaching.write_raft.student_file import (  # noqa: PLC0415 - not needed at start
            StudentFile,
        )

        self.close()
        self.file = StudentFile(path, self._progress.code)
        self._follow(self.file)
        self.text_changed.emit(False)  # noqa: FBT003
        self.changed.emit()

    def close(self) -> None:
        """Save the student's work, and stop following the file."""
        self.save()
        self.file = None
        self._watcher.watch(None)

    def edit(self, rule: str, code: str) -> None:
        """Take what the student has typed, and save it when they pause."""
        if self.file is not None:
            self.file.edit(rule, code)
            self._timer.start()

    def bring_back(self, rule: str, code: str) -> None:
        """Return to an earlier body of a function."""
        self.save()
        if self.file is not None:
            self.file.bring_back(rule, code)
            self.save()

    @guarded
    def save(self) -> None:
        """Write the valid drafts to the file, and store the others."""
        self._timer.stop()
        if (file := self.file) is not None and file.drafts:
            self._take_outside_save(file)
            before = file.text
            file.save()
            self._report(file, before)

    def create(self) -> None:
        """Write a file that's new or was deleted, because another program needs it."""
        self.save()
        if (file := self.file) is not None and not file.path.exists():
            file.write(file.text)
            self._report(file, file.text)

    def add_bug(self, rule: str, variant: str) -> None:
        """Give the student a function with a variant's bug to repair."""
        self.save()
        if (file := self.file) is not None:
            self._take_outside_save(file)
            before = file.text
            file.add_bug(rule, variant)
            self._report(file, before)

    @guarded
    def read(self) -> None:
        """Take over what another editor has saved."""
        if self.file is not None:
            self._take_outside_save(self.file)
            self._report(self.file, self.file.text)

    def _take_outside_save(self, file: "StudentFile") -> None:
        if file.read():
            self.text_changed.emit(False)  # noqa: FBT003

    def _report(self, file: "StudentFile", before: str) -> None:
        if self._was_new:
            self._follow(file)
        if file.text != before:
            self.text_changed.emit(True)  # noqa: FBT003
        self.changed.emit()

    def _follow(self, file: "StudentFile") -> None:
        self._was_new = file.is_new
        if not file.is_new:
            self._preferences.add_own_code(str(file.path))
            self._watcher.watch(file.path)
