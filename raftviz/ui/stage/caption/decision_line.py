"""The line below the sentence, which shows the steps of the server's decision with their values."""

from collections.abc import Iterator

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QFont, QFontMetrics, QPainter, QPaintEvent
from PySide6.QtWidgets import QLabel, QLayout, QSizePolicy, QWidget

from raftviz.core.explain.decision_steps import ARROW, SEPARATOR, Decision
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.base.widgets.plain_text import set_plain

_Texts = tuple[str, str, str, str]
"""The first steps, the step that matters most, the later steps, and the result."""


class _Part(QLabel):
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
    """Shows steps in one line. The step that failed is bold, and a step that a bug has changed is red."""

    def __init__(self) -> None:
        super().__init__()
        self.prefix = ""
        """Names the deciding server, if the sentence above begins with another one."""
        self._labels = [_Part() for _ in range(4)]
        row = row_layout(self, *self._labels, None, margins=0, spacing=0)
        row.setSizeConstraint(QLayout.SizeConstraint.SetNoConstraint)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)

    @property
    def text(self) -> str:
        """The text that the line shows."""
        return "" if self.isHidden() else "".join(label.text() for label in self._labels)

    def show_decision(
        self, decision: Decision | None, usual: QFont, width: int, below: int = 0
    ) -> None:
        """Show as many steps as fit into ``width``. If not even one step fits, hide the line.

        ``below`` is the empty space below the text, in pixels.
        """
        for first, *others in _choices(decision):
            texts = self.prefix + first, *others
            fonts = [changed_font(usual, 1, bold=bool(at % 2)) for at in range(len(texts))]
            widths = (
                QFontMetrics(font, self).horizontalAdvance(text) + 1
                for font, text in zip(fonts, texts, strict=True)
            )
            if sum(widths) <= width:
                assert decision is not None
                is_wrong = not decision.is_safe and any(step.correct for step in decision.steps)
                set_style_property(self._labels[1], "tone", "broken" if is_wrong else "")
                for label, font, text in zip(self._labels, fonts, texts, strict=True):
                    label.setFont(font)
                    set_plain(label, text)
                    label.setVisible(bool(text))
                self.setContentsMargins(0, 0, 0, below)
                self.setFixedHeight(QFontMetrics(usual, self).height() + below)
                self.show()
                return
        self.hide()


def _choices(decision: Decision | None) -> Iterator[_Texts]:
    """Yield ways to show a decision, the best one first. The step that matters most is never omitted."""
    steps = decision.main_steps if decision is not None else []
    if decision is None or not steps:
        return
    wrong = [at for at, step in enumerate(steps) if step.correct]
    failed = [at for at, step in enumerate(steps) if step.phrase.holds is False]
    at = (*wrong, *failed, len(steps) - 1)[0]
    result = f" {ARROW}{decision.result}" if decision.result else ""

    def texts(first: int, end: int) -> _Texts:
        earlier = (["…"] if first > 0 else []) + [step.text for step in steps[first:at]]
        later = [step.text for step in steps[at + 1 : end]] + (["…"] if end < len(steps) else [])
        head = "".join(text + SEPARATOR for text in earlier)
        tail = "".join(SEPARATOR + text for text in later)
        if wrong or failed:
            return head, steps[at].text, tail, result
        return head + steps[at].text, "", tail, result

    for first in range(at + 1):
        yield texts(first, len(steps))
    for end in range(len(steps) - 1, at, -1):
        yield texts(at, end)
