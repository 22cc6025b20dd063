"""Imports NumPy in another thread, so that the window does not freeze."""

import contextlib
import sys
import threading

from PySide6.QtCore import QObject, Qt, Signal


class NumpyImport(QObject):
    """Imports NumPy, which takes 0.1 seconds. Only the first call of ``begin`` has an effect."""

    finished = Signal()
    """Emitted when the import has finished."""

    _imported = Signal()
    """Emitted by the other thread."""

    def __init__(self, parent: QObject) -> None:
        super().__init__(parent)
        self._has_begun = False
        self._imported.connect(self.finished, Qt.ConnectionType.QueuedConnection)

    def begin(self) -> None:
        """Import NumPy. If it is already imported, emit ``finished`` immediately."""
        if self._has_begun:
            return
        self._has_begun = True
        if "numpy" in sys.modules:
            self.finished.emit()
            return
        # Python waits for this thread before it exits.
        threading.Thread(target=self._import).start()

    def _import(self) -> None:
        import numpy as np  # noqa: F401, PLC0415 - the timeline needs it soon

        with contextlib.suppress(RuntimeError):  # The window may have been closed in the meantime.
            self._imported.emit()
