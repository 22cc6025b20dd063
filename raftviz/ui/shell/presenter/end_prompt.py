"""Asks for a second Esc before a presentation ends.

One button of many presentation remotes sends Esc and F5 in turns. So F5 does nothing in a presentation, and
only an Esc that directly follows another one ends it.
"""

from collections.abc import Callable

from PySide6.QtCore import QEvent, QObject, Qt, QTimer
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from raftviz.ui.base.qt.accessibility import announce
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.labels import text_label

_SHOWN_MS = 4_000


class EndPrompt(QObject):
    """Watches the keys of the windows on which it is installed as an event filter."""

    def __init__(self, window: QWidget, is_presenting: Callable[[], bool]) -> None:
        super().__init__(window)
        self._window, self._is_presenting = window, is_presenting
        self.label = text_label("Press Esc again to end the presentation.", scale=1.5, wraps=False)
        self.label.setObjectName("note")
        self.timer = QTimer(self, singleShot=True, interval=_SHOWN_MS)
        self.timer.timeout.connect(self.hide)
        self.hide()

    def show_on(self, screen: QWidget) -> None:
        """Show the prompt in the lower right corner of the window that the teacher sees."""
        label = self.label
        label.setParent(screen)
        label.adjustSize()
        label.move(screen.width() - label.width() - 8, screen.height() - label.height() - 8)
        label.show()
        label.raise_()
        announce(label, label.text())
        self.timer.start()

    def hide(self) -> None:
        """Withdraw the prompt."""
        self.label.setParent(self._window)  # The teacher's screen can be deleted.
        self.label.hide()

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        if event.type() != QEvent.Type.ShortcutOverride or not self._is_presenting():
            return False
        assert isinstance(event, QKeyEvent)
        is_escape = event.key() == Qt.Key.Key_Escape
        if not is_escape:
            self.hide()
        if event.key() == Qt.Key.Key_F5 or (is_escape and event.isAutoRepeat()):
            event.accept()
        return event.isAccepted()
