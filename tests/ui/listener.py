"""Records what raftviz announces to screen readers."""

import pytest
from PySide6.QtWidgets import QApplication

from raftviz.ui.base.qt import announcements
from tests.ui.user import Person


class Listener:
    """Takes the place of a screen reader."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        self._heard: list[str] = []
        announcements.announced.clear()
        monkeypatch.setattr(announcements, "is_reader_active", lambda: True)
        monkeypatch.setattr(announcements, "_send", lambda _, text: self._heard.append(text))

    def hear(self, person: Person) -> str:
        """Return all announcements since the last call, without waiting for the announcer's timer."""
        QApplication.processEvents()
        if (timer := person.window.announcer.settling).isActive():
            timer.stop()
            timer.timeout.emit()
        heard, self._heard = self._heard, []
        return " ".join(heard)
