"""Keeps keys such as Enter from opening a panel on a slide."""

from PySide6.QtCore import QEvent, QObject, Qt, QTimer
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.arrangement import Arrangement

_STRAY = (Qt.Key.Key_Return, Qt.Key.Key_Enter, Qt.Key.Key_Up, Qt.Key.Key_Down, Qt.Key.Key_Tab)
"""The keys with which teachers try to reach another slide, as in other programs."""


class StrayKeys(QObject):
    """Watches the keys of a window. Qt announces each key before a command or a widget gets it."""

    def __init__(self, window: QWidget, arrangement: Arrangement) -> None:
        super().__init__(window)
        self._arrangement = arrangement
        window.installEventFilter(self)

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        if event.type() == QEvent.Type.ShortcutOverride:
            assert isinstance(event, QKeyEvent)
            self._arrangement.is_stray_key = event.key() in _STRAY
            QTimer.singleShot(0, self, self._end_key)  # Another window can get the release.
        elif event.type() == QEvent.Type.KeyRelease:
            self._end_key()
        return False

    def _end_key(self) -> None:
        self._arrangement.is_stray_key = False
