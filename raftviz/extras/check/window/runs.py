"""Checks a program, and checks it again each time one of its files is saved."""

from collections.abc import Callable
from pathlib import Path

from PySide6.QtCore import QObject, Signal

from raftviz.extras.check.report import CheckProgress, Report
from raftviz.extras.check.window.process import CheckProcess
from raftviz.extras.check.window.target import CheckTarget
from raftviz.ui.base.qt.file_watcher import FileWatcher, version_of
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.background_job import BackgroundJob

_RESTARTS = 3
"""How often in a row a changed file interrupts a check. The program itself may write the file."""


class CheckRuns(QObject):
    """Runs at most one check at a time, and stores the latest report."""

    changed = Signal()
    """Emitted when a check begins, makes progress or ends."""
    target_changed = Signal()
    """Emitted when ``target`` has changed."""
    ended = Signal(object)
    """Emitted with the ``Report`` of a check."""

    def __init__(self, parent: QObject) -> None:
        super().__init__(parent)
        self.target: CheckTarget | None = None
        """The program, or None. The user has confirmed that raftviz can run it."""
        self.report: Report | None = None
        """The latest report about the target. It stays during the next check."""
        self.progress: CheckProgress | None = None
        """What the check does now, or None if no check runs."""
        self.is_cancelled = False
        self.is_outdated = False
        """Whether a file has changed during the last check, which then was not repeated."""
        self.start_process: Callable[[CheckTarget], CheckProcess] = CheckProcess
        self._processes: list[CheckProcess] = []
        self._restarts = 0
        self._versions: dict[Path, object] = {}
        self._folders: set[Path] = set()
        self._job = BackgroundJob(self._start)
        self._job.setParent(self)
        self._job.progressed.connect(self._show_progress)
        self._job.ended.connect(self._end)
        self._watcher = FileWatcher(self)
        self._watcher.changed.connect(self._check_if_saved)

    def begin(self, target: CheckTarget) -> None:
        """Check a program. If another check runs, cancel it."""
        if self.target is None or not target.runs_same_code(self.target):
            self.report = None
        self._restarts = 0
        self.follow(target)
        self._run()

    def follow(self, target: CheckTarget) -> None:
        """Use this target for the next check, which begins when one of its files is saved."""
        self.target, self._folders = target, {target.folder}
        self._note_versions()
        self.target_changed.emit()

    def cancel(self) -> None:
        """Cancel the running check. A saved file still starts the next one."""
        self._job.stop()
        self.progress, self.is_cancelled = None, True
        self.changed.emit()

    def close(self) -> None:
        """Cancel the running check, and forget the target."""
        self.target = self.report = None
        self._watcher.watch(None)
        self.cancel()
        self.target_changed.emit()

    def let_go(self) -> None:
        """End all processes, because the window closes."""
        self.close()
        for process in self._processes:
            process.wait()

    def _start(self, target: CheckTarget) -> CheckProcess:
        running = (process for process in self._processes if not process.has_ended)
        self._processes = [*running, self.start_process(target)]
        return self._processes[-1]

    def _run(self) -> None:
        self.is_cancelled = self.is_outdated = False
        self._job.begin(self.target)
        self._show_progress([CheckProgress("Starting the check")])

    def _show_progress(self, steps: list[CheckProgress]) -> None:
        self.progress = steps[-1]
        self.changed.emit()

    def _end(self, report: Report) -> None:
        self.report = report
        if self._check_if_saved():
            return
        self.progress = None
        self.changed.emit()
        self.ended.emit(report)

    def _note_versions(self) -> bool:
        """Watch the files of the target. Return whether they have changed since the last call."""
        assert self.target is not None
        before = self._versions
        self._versions = {path: version_of(path) for path in self.target.source_files()}
        # An editor can delete a file before it writes the file again, so keep watching its folder.
        self._folders |= {path.parent for path in self._versions}
        self._watcher.watch_all([*self._versions, *self._folders])
        return self._versions != before

    @guarded(default=False)
    def _check_if_saved(self) -> bool:
        """If a file has changed, begin a check. Return whether a check has begun."""
        if self.target is None or not self._note_versions():
            return False
        self._restarts = 0 if self.progress is None else self._restarts + 1
        if self._restarts > _RESTARTS:
            self.is_outdated = True
            return False
        self._run()
        return True
