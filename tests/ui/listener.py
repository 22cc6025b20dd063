"""Records what raftviz announces to screen readers."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

import pytest
from PySide6.QtGui import QAccessible
from PySide6.QtWidgets import QApplication

from raftviz.ui.base.qt import announcements
from tests.ui.user import Person


@contextmanager
def listening(person: Person) -> Iterator[Callable[[], str]]:
    """Yield a function that returns the announcements since its last call. No real time must pass."""
    announcer, heard = person.window.announcer, list[str]()

    def hear() -> str:
        QApplication.processEvents()
        if announcer.settling.isActive():
            announcer.settling.stop()
            announcer.settling.timeout.emit()
        text = " ".join(heard)
        heard.clear()
        return text

    intervals = {timer: timer.interval() for timer in (announcer.settling, announcer.lasting)}
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(QAccessible, "isActive", lambda: True)
        patch.setattr(QAccessible, "setActive", lambda _: None)
        patch.setattr(announcements, "_send", lambda _, text: heard.append(text))
        for timer in intervals:
            timer.setInterval(3_600_000)
        try:
            announcer.settling.start()
            hear()
            yield hear
        finally:
            for timer, interval in intervals.items():
                timer.stop()
                timer.setInterval(interval)
