"""Answers a key that does not move the talk, for example by asking for a second Esc."""

from PySide6.QtCore import QObject, QTimer
from PySide6.QtWidgets import QWidget

from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.widgets.labels import text_label

_SHOWN_MS = 4_000

_LETTERS_ACROSS = 56
"""The width of the screen, as a multiple of the size of the prompt's font."""


class KeyPrompt(QObject):
    """One sentence in front of the slide. It leaves with the next key, or after some seconds."""

    def __init__(self, window: QWidget) -> None:
        super().__init__(window)
        self._window = window
        self.label = text_label(wraps=False)
        self.label.setObjectName("note")
        self.timer = QTimer(self, singleShot=True, interval=_SHOWN_MS)
        self.timer.timeout.connect(self.hide)
        self.hide()

    @property
    def text(self) -> str:
        """The displayed sentence, or an empty text."""
        return self.label.text() if self.label.isVisible() else ""

    def show_on(self, screen: QWidget, text: str) -> None:
        """Show a sentence in the lower right corner of the window that the teacher sees."""
        label, font = self.label, self.label.font()
        font.setPixelSize(max(1, screen.width() // _LETTERS_ACROSS))
        label.setParent(screen)
        label.setFont(font)
        label.setText(text)
        label.setWordWrap(False)
        label.adjustSize()
        if label.width() > (room := screen.width() - 16):
            label.setWordWrap(True)
            label.resize(room, label.heightForWidth(room))
        label.move(screen.width() - label.width() - 8, screen.height() - label.height() - 8)
        label.show()
        label.raise_()
        announce(label, text)
        self.timer.start()

    def hide(self) -> None:
        """Withdraw the prompt."""
        self.label.setParent(self._window)  # The teacher's screen can be deleted.
        self.label.hide()
