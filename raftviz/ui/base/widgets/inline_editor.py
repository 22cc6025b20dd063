"""An input field that appears in place of a name while the user edits the name."""

from functools import partial

from PySide6.QtCore import QEvent, Qt, Signal
from PySide6.QtGui import QFocusEvent, QKeyEvent
from PySide6.QtWidgets import QLineEdit, QWidget

from raftviz.system.text_rules import LONGEST_NAME
from raftviz.ui.base.qt.menu_keys import keep_from_shortcuts
from raftviz.ui.base.qt.qt_guard import guarded


class KeyField(QLineEdit):
    """An input field that uses the keys itself, instead of running the shortcuts of the window."""

    entered = Signal()
    """Emitted when the user presses Enter."""
    cancelled = Signal()
    """Emitted when the user presses Esc."""

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        return keep_from_shortcuts(event) or super().event(event)

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.entered.emit()
        elif event.key() == Qt.Key.Key_Escape:
            self.cancelled.emit()
        else:
            super().keyPressEvent(event)


class InlineEditor(KeyField):
    """An input field for a name. The field is hidden until ``edit`` is called.

    If the user presses Enter or clicks elsewhere, the new name is accepted. If the user presses
    Esc, the old name stays.
    """

    named = Signal(str)
    """Emitted when the user has changed the name. The argument is the new name."""
    left = Signal()
    """Emitted when the user has finished editing the name.

    Another widget can now take the focus.
    """

    def __init__(self, parent: QWidget) -> None:
        super().__init__(parent)
        self.setMaxLength(LONGEST_NAME)
        self.setAccessibleName("Name")
        self._old = ""
        self.entered.connect(partial(self._finish, take=True))
        self.cancelled.connect(partial(self._finish, take=False))
        self.hide()

    def edit(self, name: str, typed: str = "") -> None:
        """Show the input field with the current name.

        If the user entered a name that is not allowed, show this name (``typed``) instead,
        so that the user can correct it.
        """
        self._old = name
        self.setText(typed or name)
        self.selectAll()
        self.show()
        self.setFocus()

    def _finish(self, *, take: bool) -> None:
        if not self.isVisible():
            return
        had_keys = self.hasFocus()
        self.hide()
        if had_keys:
            self.left.emit()
        if take and self.text() != self._old:
            self.named.emit(self.text())

    @guarded
    def focusOutEvent(self, event: QFocusEvent) -> None:
        super().focusOutEvent(event)
        passing = (Qt.FocusReason.PopupFocusReason, Qt.FocusReason.ActiveWindowFocusReason)
        if event.reason() not in passing:
            self._finish(take=True)
