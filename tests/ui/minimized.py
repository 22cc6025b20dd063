"""Minimizes windows, and measures whether their simulation continues."""

from collections.abc import Iterator
from contextlib import contextmanager

from PySide6.QtWidgets import QApplication, QWidget

from tests.ui.user import Person


@contextmanager
def minimized(window: QWidget) -> Iterator[None]:
    """Minimize a window until the end of the block."""
    state = window.windowState()
    window.showMinimized()
    QApplication.processEvents()
    try:
        yield
    finally:
        window.setWindowState(state)
        QApplication.processEvents()


def time_of_frame_us(person: Person) -> int:
    """Let the timer of the playback expire, and return how much simulated time passes."""
    before_us = person.session.time_us
    person.clock.now_s += 1 / 64
    person.window.controller._timer.timeout.emit()
    return person.session.time_us - before_us
