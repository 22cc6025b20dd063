"""Reads the file of the open lesson again when an editor saves it."""

from PySide6.QtCore import QObject, Signal

from raftviz.ui.base.qt.file_watcher import FileWatcher
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.teaching.lessons.control.active_lesson import ActiveLesson


class FileReloader(QObject):
    """Watches the file of the open lesson."""

    failed = Signal()
    """Emitted when the changed file has an error."""

    def __init__(self, active: ActiveLesson) -> None:
        super().__init__(active)
        self._active = active
        self.fault = ""
        """The error message if the lesson's file has an error. Otherwise, this text is empty."""
        self._watcher = FileWatcher(self)
        self._watcher.changed.connect(self.reload)
        active.opened.connect(self._watch)
        active.closed.connect(self._watch)

    def _watch(self) -> None:
        text, self.fault = self._active.text, ""
        self._watcher.watch(text.path if text else None)

    @guarded
    def reload(self) -> None:
        """Read the file, and continue at the same step. If the file has an error, keep the old lesson."""
        from raftviz.teaching.lessons.library.source import LessonNotFoundError, LessonText  # noqa: PLC0415 - slow to import

        run, before = self._active.run, self._active.text
        if run is None or before is None:
            return
        try:
            text = LessonText.read(before.source, before.draw)
            # The watcher also reports changes of other files in the folder.
            if text != before or self.fault:
                self._active.start(text, run.number)
        except LessonNotFoundError as error:
            self.fault = with_full_stop(str(error))
            self.failed.emit()
