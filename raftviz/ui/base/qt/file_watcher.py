"""Notices when the user saves a file in another program."""

from collections.abc import Iterable
from pathlib import Path

from PySide6.QtCore import QFileSystemWatcher, QObject, QTimer, Signal

_DELAY_MS = 100
"""The time in ms after a change until the file is read again.

Some editors save a file in several steps.
"""


class FileWatcher(QObject):
    """Watches files, and their folders, because many editors replace a file when they save it."""

    changed = Signal()
    """Emitted when a file, or another file in its folder, may have changed."""

    def __init__(self, parent: QObject) -> None:
        super().__init__(parent)
        self._wanted: tuple[Path, ...] = ()
        self._paths = QFileSystemWatcher(self)
        self._timer = QTimer(self, singleShot=True, interval=_DELAY_MS)
        self._paths.fileChanged.connect(self._timer.start)
        self._paths.directoryChanged.connect(self._timer.start)
        self._timer.timeout.connect(self._report)

    def watch(self, path: Path | None) -> None:
        """Watch this file instead of the previous one. If ``path`` is None, watch no file."""
        self.watch_all(() if path is None else (path, path.parent))

    def watch_all(self, paths: Iterable[Path]) -> None:
        """Watch exactly these files and folders."""
        self._wanted = tuple(paths)
        wanted = {str(path) for path in self._wanted}
        watched = {*self._paths.files(), *self._paths.directories()}
        if watched - wanted:
            self._paths.removePaths([*(watched - wanted)])
        if wanted - watched:
            self._paths.addPaths([*(wanted - watched)])

    def _report(self) -> None:
        if self._wanted:
            self.watch_all(self._wanted)  # Qt no longer watches a file that an editor has replaced.
            self.changed.emit()


def version_of(path: Path) -> object:
    """Return a value that changes each time a file is saved, or None if the file does not exist."""
    try:
        status = path.stat()
    except OSError:
        return None
    return status.st_mtime_ns, status.st_size, status.st_ino
