"""Input fields for numbers, with and without arrow buttons."""

from PySide6.QtCore import QEvent, QRect, Qt, QTimer
from PySide6.QtGui import QFocusEvent, QKeyEvent, QPainter, QPaintEvent, QValidator, QWheelEvent
from PySide6.QtWidgets import QLineEdit, QSpinBox, QStyle, QStyleOptionSpinBox, QWidget

from raftviz.core.scenario.typed_text import whole_number
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.wheel import WheelSteps, is_momentum, is_sideways
from raftviz.ui.base.widgets.input_guard import INVALID, InputGuard

_ARROWS = {"▴": QStyle.SubControl.SC_SpinBoxUp, "▾": QStyle.SubControl.SC_SpinBoxDown}
_STEPS = {Qt.Key.Key_Up: 1, Qt.Key.Key_Down: -1}

OUT_OF_RANGE = "Enter a whole number from {:,} to {:,}."


def number_in(text: str) -> int | None:
    """Return the whole number in a field, such as ``1,234`` or ``#12``. An empty field means 0."""
    return whole_number(text.strip("# ") or "0")


class NumberValidator(QValidator):
    """Accepts an empty field, and whole numbers from ``least`` to ``most``."""

    def __init__(self, field: QLineEdit, most: int, least: int = 0) -> None:
        super().__init__(field)
        self._numbers = range(least, most + 1)
        InputGuard(field, field, lambda: OUT_OF_RANGE.format(least, most))

    @guarded(default=INVALID)
    def validate(self, text: str, position: int) -> tuple[QValidator.State, str, int]:
        """Return whether the text is acceptable."""
        number, states = number_in(text), QValidator.State
        fits = not text or (number is not None and number in self._numbers)
        return states.Acceptable if fits else states.Intermediate, text, position


class SelectingInput(QLineEdit):
    """An input field for a short value, which a click selects."""

    @guarded
    def focusInEvent(self, event: QFocusEvent) -> None:
        """Select the value, so that the user can replace it by typing."""
        super().focusInEvent(event)
        if event.reason() is Qt.FocusReason.MouseFocusReason:
            QTimer.singleShot(0, self, self.selectAll)  # The click moves the text cursor first.


class NumberInput(SelectingInput):
    """An input field for a whole number from ``least`` to ``most``, without arrows.

    The arrow keys and the mouse wheel change the number. This class does not use QSpinBox, because
    a QSpinBox without arrows shows no number with our style sheet (seen with Qt 6.11).
    """

    def __init__(self, most: int, least: int = 0) -> None:
        super().__init__(str(least))
        self._least, self._most = least, most
        self._wheel = WheelSteps()
        self.setValidator(NumberValidator(self, most, least))
        self.setAlignment(Qt.AlignmentFlag.AlignRight)
        self.setFixedWidth(self.fontMetrics().averageCharWidth() * 11)

    def value(self) -> int:
        """Return the number in the field. If the field is empty or not acceptable, return 0."""
        return (number_in(self.text()) or 0) if self.hasAcceptableInput() else 0

    def setValue(self, number: int) -> None:
        """Set the number. If the number is not allowed, use the nearest allowed number."""
        self.setText(str(min(max(self._least, number), self._most)))

    def step(self, by: int) -> None:
        """Add ``by`` to the number. If ``by`` is negative, the number becomes smaller."""
        self.setValue(self.value() + by)

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        step = _STEPS.get(Qt.Key(event.key()), 0)
        if step:
            self.step(step)
        else:
            super().keyPressEvent(event)

    @guarded
    def wheelEvent(self, event: QWheelEvent) -> None:
        if self.isEnabled() and (steps := self._wheel.add(event)):
            self.step(steps)
        event.accept()


class DigitsInput(NumberInput):
    """A number field that leaves all characters except digits to the shortcuts of the window."""

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        is_typed = event.type() in (QEvent.Type.ShortcutOverride, QEvent.Type.KeyPress)
        if is_typed and isinstance(event, QKeyEvent):
            text, is_command = event.text(), event.modifiers() & Qt.KeyboardModifier.ControlModifier
            if text and text.isprintable() and not text.isdigit() and not is_command:
                event.ignore()
                return False
        return super().event(event)


def is_text_field(widget: QWidget) -> bool:
    """Return whether the user types words into a widget. The field of a poll takes only digits."""
    has_cursor = widget.inputMethodQuery(Qt.InputMethodQuery.ImCursorPosition) is not None
    is_editable = widget.testAttribute(Qt.WidgetAttribute.WA_InputMethodEnabled)
    return has_cursor and is_editable and not isinstance(widget, DigitsInput)


class SpinBox(QSpinBox):
    """An input field for a number from ``low`` to ``high``, with arrow buttons and a tooltip."""

    def __init__(self, low: int, high: int, value: int, tip: str = "") -> None:
        super().__init__()
        self.setRange(low, high)
        self.setValue(value)
        self.setToolTip(tip)
        self.lineEdit().setTextMargins(6, 0, 0, 0)
        self.guard = InputGuard(self, self.lineEdit(), self.limits_text)

    def limits_text(self) -> str:
        """Return a sentence that says what the field accepts."""
        return OUT_OF_RANGE.format(self.minimum(), self.maximum())

    def _number_in(self, text: str) -> int | None:
        if text and text == self.specialValueText():
            return self.minimum()
        return whole_number(text.removesuffix(self.suffix()))

    @guarded(default=INVALID)
    def validate(self, text: str, position: int) -> tuple[QValidator.State, str, int]:
        """Return whether the text is acceptable. It can have separators, as in ``1,234``."""
        number, states = self._number_in(text), QValidator.State
        fits = number is not None and self.minimum() <= number <= self.maximum()
        return states.Acceptable if fits else states.Intermediate, text, position

    @guarded(default=0)
    def valueFromText(self, text: str) -> int:
        """Return the number that an acceptable text means."""
        return self._number_in(text) or 0

    @guarded
    def focusInEvent(self, event: QFocusEvent) -> None:
        """Select the number, so that the user can replace it by typing."""
        super().focusInEvent(event)
        # A mouse click moves the text cursor after this event, so select the number later.
        QTimer.singleShot(0, self, self.selectAll)

    @guarded
    def focusOutEvent(self, event: QFocusEvent) -> None:
        """Keep a text that isn't acceptable. The value stays what it was before the user typed."""
        line = self.lineEdit()
        typed, is_wrong = line.text(), self.guard.is_wrong
        if not line.hasAcceptableInput():
            line.setText(self.guard.last_text)
        super().focusOutEvent(event)
        if is_wrong:
            line.setText(typed)

    @guarded
    def wheelEvent(self, event: QWheelEvent) -> None:
        """Ignore momentum and sideways swipes. Qt adds up the other events to whole steps."""
        if not is_momentum(event) and not is_sideways(event):
            super().wheelEvent(event)

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:
        """Draw the arrows. If the window has a style sheet, Qt does not draw the arrows."""
        super().paintEvent(event)
        option = QStyleOptionSpinBox()
        self.initStyleOption(option)
        with QPainter(self) as painter:
            painter.setPen(self.palette().buttonText().color())
            for arrow, part in _ARROWS.items():
                room: QRect = self.style().subControlRect(
                    QStyle.ComplexControl.CC_SpinBox, option, part, self
                )
                painter.drawText(room, Qt.AlignmentFlag.AlignCenter, arrow)
