"""Runs a task in short steps, so that the window stays responsive.

If the task takes long, a dialog shows the progress.
"""

from collections.abc import Callable, Generator

from PySide6.QtCore import QCoreApplication, QObject, Qt, QTimer
from PySide6.QtWidgets import QProgressDialog, QWidget

DIALOG_DELAY_S = 0.2
"""If a task takes longer than this time in seconds, the progress dialog appears."""

SLICE_S = 0.03
"""The task pauses after this time in seconds, so that Qt can update the window."""

_STEPS = 1_000


class BackgroundTask(QTimer):
    """Runs a task in short steps without a dialog, while the user continues to work.

    After ``slice_s`` seconds (by default ``SLICE_S``), it calls ``paused`` and lets the window respond for
    ``pause_ms``. At the end, it calls ``ended`` with the exception in ``failures`` that a step has raised, or
    with None.
    """

    def __init__(
        self,
        parent: QObject,
        clock: Callable[[], float],
        ended: Callable[[Exception | None], object] = lambda _: None,
        failures: tuple[type[Exception], ...] = (),
        paused: Callable[[], object] = lambda: None,
        *,
        slice_s: float | None = None,
        pause_ms: int = 0,
    ) -> None:
        super().__init__(parent, singleShot=True, interval=pause_ms)
        self._slice_s = slice_s
        self._clock, self._ended, self._failures, self._paused = clock, ended, failures, paused
        self._steps: Generator[None, None, None] | None = None
        self.timeout.connect(self._slice)

    def begin(self, steps: Generator[None, None, None]) -> None:
        """Start a task. If another task is running, stop it."""
        self._steps = steps
        self.start()

    def begin_now(self, steps: Generator[None, None, None], slices: int = 1) -> None:
        """Start a task, and run its first ``slices`` at once. A short task ends during this call."""
        self.stop()
        self._steps = steps
        self._slice(slices)

    def abandon(self) -> None:
        """Stop the task, and free what it holds in memory."""
        self.stop()
        self._steps = None

    def _slice(self, slices: int = 1) -> None:
        assert self._steps is not None
        slice_s = SLICE_S if self._slice_s is None else self._slice_s
        until, fault = self._clock() + slices * slice_s, None
        try:
            for _ in self._steps:
                if self._clock() >= until:
                    self.start()
                    self._paused()
                    return
        except self._failures as error:
            fault = error
        self._ended(fault)


class ChunkedTask(QObject):
    """A task that runs in short steps.

    When the task has ended, it calls ``done``. If the user cancels the task, it calls
    ``cancelled``. If a step raises one of the exceptions in ``failures``, the task calls
    ``failed`` with the exception. ``progress`` returns the completed part of the task, from 0
    to 1. ``clock`` returns the time in seconds. Features start a task with ``AppContext.run_task``.
    """

    def __init__(
        self,
        words: str,
        steps: Generator[None, None, None],
        *,
        done: Callable[[], object],
        clock: Callable[[], float],
        parent: QWidget,
        cancelled: Callable[[], object] = lambda: None,
        failures: tuple[type[Exception], ...] = (),
        failed: Callable[[Exception], object] = lambda _: None,
        progress: Callable[[], float] | None = None,
    ) -> None:
        """Prepare the task, which ``begin`` starts. ``words`` are the text of the progress dialog."""
        super().__init__(parent)
        self._window = parent
        self._words = words
        self._steps = steps
        self._done, self._failed, self._cancelled = done, failed, cancelled
        self._failures = failures
        self._progress = progress
        self._clock = clock
        self._box: QProgressDialog | None = None
        self._timer = QTimer(self, singleShot=True)
        self._timer.timeout.connect(lambda: self._slice(SLICE_S))
        application = QCoreApplication.instance()
        assert application is not None
        application.aboutToQuit.connect(self._close_steps)

    def begin(self) -> None:
        """Start the task. If the task does not end quickly, show a progress dialog."""
        if self._slice(DIALOG_DELAY_S):
            return
        box = self._box = QProgressDialog(self._words, "Cancel", 0, _STEPS, self._window)
        box.setWindowTitle("raftviz")
        box.setWindowModality(Qt.WindowModality.WindowModal)
        box.setMinimumDuration(0)
        box.setMinimumWidth(360)
        box.setAutoClose(False)
        box.setAutoReset(False)
        if self._progress is None:
            box.setRange(0, 0)
        box.canceled.connect(self.cancel)
        box.rejected.connect(self.cancel)  # Qt can emit only this signal if the user presses Esc.
        box.show()
        self._go_on()

    def cancel(self) -> None:
        """Stop the task, because the user cancelled it."""
        if self._box is not None:  # ``_end`` closes the dialog, and this emits the signals again
            self._end()
            self._steps.close()  # The task removes its partial files, and ends its processes.
            self._cancelled()

    def _close_steps(self) -> None:
        """Release what the task uses before raftviz exits.

        Otherwise, Python would do this after Qt has deleted its objects, and the process could crash.
        """
        self._timer.stop()
        self._steps.close()

    def _slice(self, seconds: float) -> bool:
        """Run the task for a number of seconds. Return whether the task has ended."""
        until = self._clock() + seconds
        try:
            for _ in self._steps:
                if self._clock() >= until:
                    break
            else:
                self._end()
                self._done()
                return True
        except self._failures as error:
            self._end()
            self._failed(error)
            return True
        except BaseException:
            self._end()
            raise
        if self._box is not None:
            self._go_on()
        return False

    def _go_on(self) -> None:
        if self._box is not None and self._progress is not None:
            self._box.setValue(round(self._progress() * _STEPS))
        if self._box is not None:  # The user may have pressed *Cancel* during setValue.
            self._timer.start(0)

    def _end(self) -> None:
        self._timer.stop()
        box, self._box = self._box, None
        if box is not None:
            box.close()
            box.deleteLater()
        self.deleteLater()
