"""The beginning of the quiet line, which shows the check that decided, with its values."""

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QFont, QPainter, QPaintEvent
from PySide6.QtWidgets import QLabel, QWidget

from raftviz.core.explain.rule_checks.decision_steps import ARROW, Decision
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.base.widgets.plain_text import set_plain


class _LinePart(QLabel):
    """A part of the line, with the height and the baseline of its own font.

    Signs such as ✓ can come from another font with much higher lines. A usual label would grow with
    them, and its text would stand lower than the text of its neighbors.
    """

    def __init__(self) -> None:
        super().__init__()
        self.setTextFormat(Qt.TextFormat.PlainText)

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        """Return the width of the text and the height of the font."""
        metrics = self.fontMetrics()
        return QSize(metrics.horizontalAdvance(self.text()) + 1, metrics.height())

    @guarded(default=QSize())
    def minimumSizeHint(self) -> QSize:
        """Return the size of the whole text."""
        return self.sizeHint()

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        """Paint the text in the middle of the label's height."""
        metrics = self.fontMetrics()
        baseline = (self.height() - metrics.height()) // 2 + metrics.ascent()
        with QPainter(self) as painter:
            painter.drawText(0, baseline, self.text())


class DecisionLine(QWidget):
    """Shows a check and its outcome. The outcome is bold, and a check that a bug has changed is red."""

    def __init__(self) -> None:
        super().__init__()
        self.prefix = ""
        """Names the deciding server, if the sentence above begins with another one."""
        self._labels = [_LinePart() for _ in range(3)]
        row_layout(self, *self._labels, margins=0, spacing=0)

    @property
    def text(self) -> str:
        """The text that the line shows."""
        return "" if self.isHidden() else "".join(label.text() for label in self._labels)

    def show_decision(self, decision: Decision | None, usual: QFont, width: int) -> None:
        """Show the check that decided. If there is none, or it is wider than ``width``, hide the line."""
        if decision is None or (check := decision.check) is None:
            self.hide()
            return
        texts = self.prefix, check.text, f" {ARROW}{decision.outcome}" if decision.outcome else ""
        is_wrong = bool(check.correct) and not decision.is_safe
        set_style_property(self._labels[1], "tone", "broken" if is_wrong else "")
        for label, text, is_bold in zip(self._labels, texts, (False, is_wrong, True), strict=True):
            label.setFont(changed_font(usual, 1, bold=is_bold))
            set_plain(label, text)
            label.setVisible(bool(text))
        self.setFixedSize(self.sizeHint())
        self.setVisible(self.width() <= width)
