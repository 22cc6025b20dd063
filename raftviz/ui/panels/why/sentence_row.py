"""A numbered sentence of *Why?*, on which the user can click to ask further."""

from PySide6.QtCore import QEvent, Qt, Signal
from PySide6.QtGui import QMouseEvent
from PySide6.QtWidgets import QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.glossary_label import GlossaryLabel
from raftviz.ui.base.widgets.layouts import row_layout

_SCALE = 1.33


class _SentenceLabel(GlossaryLabel):
    clicked = Signal()
    """Emitted after a click beside the words of the glossary."""
    font_changed = Signal()

    @guarded
    def changeEvent(self, event: QEvent) -> None:
        super().changeEvent(event)
        if event.type() == QEvent.Type.FontChange:
            self.font_changed.emit()

    @guarded
    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        is_on_word = bool(self.over)
        super().mouseReleaseEvent(event)
        if event.button() is Qt.MouseButton.LeftButton and not is_on_word:
            self.clicked.emit()


class SentenceRow(QWidget):
    """Shows a sentence. Its number is a button, so that the keyboard can ask, too."""

    event_chosen = Signal(int)

    def __init__(self, number: int) -> None:
        super().__init__()
        self._theme, self._numeral = LIGHT, str(number)
        self.cause: int | None = None
        """The event about which a click asks."""
        self.number = push_button(
            str(number), lambda: self.event_chosen.emit(self.cause), tip="Ask why this happened."
        )
        self.label = _SentenceLabel()
        self.label.setWordWrap(True)
        self.label.setMinimumWidth(1)
        self.label.setFont(changed_font(self.label.font(), _SCALE))
        self.label.clicked.connect(self.number.click)
        self.label.font_changed.connect(lambda: self.set_theme(self._theme))
        top = Qt.AlignmentFlag.AlignTop
        row_layout(self, (self.number, 0, top), (self.label, 1), margins=0, spacing=10)

    def show_sentence(self, text: str, cause: int | None, *, is_numbered: bool = True) -> None:
        """Show a sentence, or hide the row if the text is empty.

        Pass ``is_numbered`` only if the diagram shows the number of the sentence, too.
        """
        sign = "•" if cause is None else "?"
        self.number.setText(self._numeral if is_numbered else sign)
        self.cause = cause
        self.label.say(text)
        self.number.setAccessibleName(f"Why? {text}")
        self.number.setEnabled(cause is not None)
        shapes = Qt.CursorShape
        self.setCursor(shapes.ArrowCursor if cause is None else shapes.PointingHandCursor)
        self.setVisible(bool(text))

    def set_theme(self, theme: Theme) -> None:
        """Draw the number as a disc, like that in the diagram."""
        self._theme = theme
        radius = self.label.fontMetrics().height() // 2 + 2
        self.number.setStyleSheet(
            f"QPushButton {{ background: {theme.accent}; color: {theme.surface}; font-weight: bold;"
            f" padding: 0; border: 2px solid {theme.surface}; border-radius: {radius}px }}"
            f"QPushButton:disabled {{ background: transparent; color: {theme.muted} }}"
            f"QPushButton:focus {{ border-color: {theme.text} }}"
        )
        self.number.setFixedSize(2 * radius, 2 * radius)
