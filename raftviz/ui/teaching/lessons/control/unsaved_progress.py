"""Writes progress that could not be saved, as soon as its file can be used again."""

from PySide6.QtCore import QObject, QTimer

from raftviz.teaching.lessons.progress.database_file import DatabaseFile
from raftviz.ui.base.files.controller import DocumentController, nothing
from raftviz.ui.base.session.app_context import AppContext

RETRY_MS = 1000


class UnsavedProgress(QObject):
    """Tries again while changes wait for the file, and asks before closing the window loses them."""

    def __init__(self, file: DatabaseFile, context: AppContext) -> None:
        super().__init__(context.window)
        self._file, self._context = file, context
        self._is_discarded = self._is_asking = False
        self._filing = context.get(DocumentController)
        self._filing.question_closed.connect(self._answered)
        self._timer = QTimer(self, interval=RETRY_MS)
        self._timer.timeout.connect(self._retry)
        file.on_postponed = self._postponed

    def _postponed(self) -> None:
        self._is_discarded = False  # Another question can have kept the window open.
        self._timer.start()

    def _retry(self) -> None:
        self._file.write_postponed()
        if not self._file.has_postponed:
            self._timer.stop()
            self._context.controller.show_status(
                self._file.problem or "Your progress is being saved again."
            )

    def may_close(self) -> bool:
        """Write the waiting changes. If this fails, ask the user, and return False."""
        self._file.write_postponed()
        if self._is_discarded or not self._file.has_postponed:
            return True
        if not self._is_asking:
            self._ask()
        return False

    def _ask(self) -> None:
        self._is_asking = True
        self._filing.ask(
            "Close without saving your latest progress?",
            f"{self._file.problem} raftviz will keep trying as long as this window is open.",
            ("retry", "Try again", self._close),
            ("discard", "Close without saving", self._discard),
            ("cancel", "Cancel", nothing),
        )

    def _answered(self) -> None:
        self._is_asking = False

    def _close(self) -> None:
        QTimer.singleShot(0, self, self._context.window.close)  # after the question has closed

    def _discard(self) -> None:
        self._is_discarded = True
        self._close()
