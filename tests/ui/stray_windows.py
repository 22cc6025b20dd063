"""Notices a widget that opens as a window of its own, for example because it's shown without a parent."""

from collections.abc import Iterator
from contextlib import contextmanager

from PySide6.QtCore import QEvent, QObject
from PySide6.QtWidgets import QApplication, QWidget


class _Watch(QObject):
    def __init__(self) -> None:
        super().__init__()
        self.shown: list[str] = []

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.Show and isinstance(watched, QWidget) and watched.isWindow():
            self.shown.append(type(watched).__name__)
        return False


@contextmanager
def new_windows() -> Iterator[list[str]]:
    """Yield a list that gets the class of each window that opens, even for a moment.

    This sees every event, which makes a test up to 40% slower. So it isn't a fixture of all tests.
    """
    application, watch = QApplication.instance(), _Watch()
    application.installEventFilter(watch)
    try:
        yield watch.shown
        QApplication.processEvents()
    finally:
        application.removeEventFilter(watch)
