"""The button “Go to…”, with which the user scrolls to a log entry by its index."""

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QWidget

from raftviz.core.scenario.typed_text import whole_number
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.widgets.buttons import tool_button
from raftviz.ui.base.widgets.inline_editor import KeyField
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.base.widgets.number_input import NumberValidator


class GoToEntry(QWidget):
    """A button that opens a field in which the user enters the index of a log entry."""

    wanted = Signal(int)
    """Emitted when the user has entered an index. The argument is this index."""
    resized = Signal()
    """Emitted when the widget becomes wider or narrower."""
    left = Signal()
    """Emitted when the user closes the input field."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        tip = native_keys("Enter an index to scroll to this log entry   F7")
        self.button = tool_button("Go to…", tip=tip, name="Go to an entry")
        self.button.setCursor(Qt.CursorShape.PointingHandCursor)
        self.button.clicked.connect(self.ask)
        self._label = text_label("Entry", tone="muted", wraps=False)
        self._last = 1
        self.field = KeyField()
        self.field.setValidator(NumberValidator(self.field))
        self.field.setFixedWidth(10 * self.fontMetrics().averageCharWidth())
        self.field.setAccessibleName("Index of the entry")
        self.field.setToolTip("Press Enter to show the entry, or Esc to cancel.")
        self.field.entered.connect(self._give)
        self.field.cancelled.connect(self.close_field)
        row_layout(self, self._label, self.field, self.button, margins=0, spacing=4)
        self._show_field(shown=False)

    def set_last(self, last: int) -> None:
        """Set the index of the last log entry, which is the largest allowed input."""
        self._last = max(1, last)

    def ask(self) -> None:
        """Show the input field."""
        self.field.setText("")
        self.field.setPlaceholderText(f"1–{self._last:,}")
        self._show_field(shown=True)
        self.field.setFocus()

    @property
    def is_asking(self) -> bool:
        """Whether the input field is shown."""
        return not self.field.isHidden()

    def close_field(self) -> None:
        """Hide the input field, and show the button again."""
        if self.is_asking:
            self._show_field(shown=False)
            self.left.emit()

    def _give(self) -> None:
        index = whole_number(self.field.text())
        if index is not None:
            self.wanted.emit(min(max(1, index), self._last))
        self.close_field()

    def _show_field(self, *, shown: bool) -> None:
        self._label.setVisible(shown)
        self.field.setVisible(shown)
        self.button.setVisible(not shown)
        self.adjustSize()
        self.resized.emit()
