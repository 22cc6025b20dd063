"""Refuse the text of an input field without cutting it or replacing it.

Qt's own means throw text away: ``maxLength`` cuts what's pasted, and a validator drops keys. So a field takes any
text. If the model refuses it, the form stays open and shows why. If only the field knows its limits, it has an
``InputGuard``, and its form calls ``check_fields`` before it uses the values.
"""

from collections.abc import Callable

from PySide6.QtCore import QEvent, QObject, Qt, QTimer, Signal
from PySide6.QtGui import QKeyEvent, QValidator
from PySide6.QtWidgets import QLineEdit, QToolTip, QWidget

from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.stylesheet import set_style_property

_ENTER = (Qt.Key.Key_Return, Qt.Key.Key_Enter)

INVALID = (QValidator.State.Invalid, "", 0)

TOO_LONG = "This text is {:,} characters long, but the limit is {:,}."


class InputGuard(QObject):
    """Marks a field and names its limits while its text isn't acceptable. Enter then does nothing.

    The field's validator must call such a text intermediate. If it's invalid, Qt drops keys without a word, so
    that 11 becomes 1 and 2.5 becomes 25.
    """

    refused = Signal(str)
    """Emitted with the sentence about the limits when the user leaves a text that isn't acceptable."""

    def __init__(self, field: QWidget, line: QLineEdit, limits: Callable[[], str]) -> None:
        super().__init__(field)
        self.field, self._line, self._limits = field, line, limits
        self.last_text = line.text()
        """The acceptable text that the field had before the user began to type."""
        field.installEventFilter(self)
        line.textChanged.connect(self._show_state)

    @property
    def is_wrong(self) -> bool:
        """Whether the field has a text that isn't acceptable."""
        return bool(self._line.text()) and not self._line.hasAcceptableInput()

    def _show_state(self) -> None:
        if self.is_wrong:
            self.name_limits()
        elif self.field.property("wrong"):
            QToolTip.hideText()
        set_style_property(self.field, "wrong", self.is_wrong or None)

    def name_limits(self) -> None:
        """Say below the field what it accepts."""
        field = self.field
        if field.isVisible():
            QToolTip.showText(field.mapToGlobal(field.rect().bottomLeft()), self._limits(), field)

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        is_key = event.type() == QEvent.Type.KeyPress
        is_enter = is_key and isinstance(event, QKeyEvent) and event.key() in _ENTER
        if is_key or event.type() in (QEvent.Type.FocusIn, QEvent.Type.FocusOut):
            if self._line.hasAcceptableInput():
                if is_enter or not (is_key and self._line.isModified()):
                    self.last_text = self._line.text()
            elif is_enter:
                self.name_limits()
                return True
            elif event.type() == QEvent.Type.FocusOut and self.is_wrong:
                QTimer.singleShot(0, self, self._show_state)  # A change of focus hides tooltips.
                announce(self.field, self._limits())
                self.refused.emit(self._limits())
        if event.type() == QEvent.Type.ToolTip and self.is_wrong:
            self.name_limits()
            return True
        return super().eventFilter(watched, event)


def check_fields(form: QWidget) -> bool:
    """Return whether all guarded fields of a form are acceptable. If not, let the user correct the first one."""
    for guard in form.findChildren(InputGuard):
        if guard.is_wrong and guard.field.isVisibleTo(form) and guard.field.isEnabled():
            guard.field.setFocus()
            guard.name_limits()
            return False
    return True


class _LengthValidator(QValidator):
    def __init__(self, field: QLineEdit, longest: int) -> None:
        super().__init__(field)
        self._longest = longest

    @guarded(default=INVALID)
    def validate(self, text: str, position: int) -> tuple[QValidator.State, str, int]:
        states = QValidator.State
        fits = len(text) <= self._longest
        return states.Acceptable if fits else states.Intermediate, text, position


class LimitedField(QLineEdit):
    """A field whose text is acceptable if it has at most ``longest`` characters, or no more than at first."""

    def __init__(self, longest: int, text: str = "") -> None:
        super().__init__(text)
        longest = max(longest, len(text))
        self.setValidator(_LengthValidator(self, longest))
        InputGuard(self, self, lambda: TOO_LONG.format(len(self.text()), longest))
