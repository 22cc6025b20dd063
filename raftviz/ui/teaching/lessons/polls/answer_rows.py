"""The answers on which a class votes. They have the same places before, during and after the vote."""

import re
from collections.abc import Sequence

from PySide6.QtCore import QEvent, QRectF, Qt, Signal
from PySide6.QtGui import QColor, QMouseEvent, QPainter, QPaintEvent, QPalette, QPen
from PySide6.QtWidgets import QSizePolicy, QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import CODE_POINTS, changed_font, mono_font
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.teaching.lessons.cards.boxes import mark_icon

_RADIUS, _FIELD_PADDING, _MARK_GAP = 12, 14, 5
_NUMBER_SCALE = 0.8
_BAR_OPACITY = 0.18

_LETTER = re.compile(r"(\w+\))  (.*)", re.DOTALL)
"""The letter or number of an answer, and its words."""


class AnswerRow(QWidget):
    """An answer with a number for each vote. The votes fill the row like bars."""

    clicked = Signal()

    def __init__(self, text: str, numbers: Sequence[QWidget], *, is_code: bool) -> None:
        super().__init__()
        self._numbers = numbers
        self._shares: Sequence[float] = ()
        self._theme: Theme | None = None
        self.is_right = False
        # Code has the whole width of a slide, and keeps its lines.
        parts = None if is_code else _LETTER.fullmatch(text)
        self.words = text_label(parts[2] if parts else text, wraps=not is_code)
        self.letter = text_label(parts[1] if parts else "", wraps=False)
        self._text = text
        if parts:
            self.words.setAccessibleName(text)
            for label in (self.letter, self.words):
                label.setAlignment(Qt.AlignmentFlag.AlignTop)
        if is_code:
            self.words.setFont(mono_font(CODE_POINTS))
        for number in numbers:
            number.setSizePolicy(QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Ignored)
        self._row = row_layout(self, self.letter, (self.words, 1), *numbers, margins=0, spacing=0)
        self.letter.setVisible(bool(parts))
        self._fit()

    def show_result(self, theme: Theme, shares: Sequence[float], *, is_right: bool) -> None:
        """Show which fraction of the class chose this answer in each vote, and whether it is correct."""
        self._theme, self._shares, self.is_right = theme, shares, is_right
        if is_right:
            self.words.setAccessibleName(f"{self._text}, right")

    @property
    def _mark_size(self) -> int:
        return round(0.6 * self.fontMetrics().height())

    def _fit(self) -> None:
        widest = "D) ", f"{self.letter.text()} "
        self._row.setContentsMargins(self._mark_size + 2 * _MARK_GAP, 4, 4, 4)
        self.letter.setFixedWidth(max(map(self.fontMetrics().horizontalAdvance, widest)))
        for number in self._numbers:
            number.setFont(changed_font(self.font(), _NUMBER_SCALE))
            number.setFixedWidth(number.fontMetrics().horizontalAdvance("000") + _FIELD_PADDING)

    @guarded
    def changeEvent(self, event: QEvent) -> None:
        super().changeEvent(event)
        if event.type() == QEvent.Type.FontChange:
            self._fit()

    @guarded
    def mousePressEvent(self, event: QMouseEvent) -> None:
        if event.button() == Qt.MouseButton.LeftButton:
            self.clicked.emit()

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        theme, mark = self._theme, self._mark_size
        box = QRectF(self.rect()).adjusted(1.5, 1.5, -1.5, -1.5)
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(Qt.PenStyle.NoPen)
            ground = QPalette.ColorRole.Base if self.is_right else QPalette.ColorRole.AlternateBase
            painter.setBrush(self.palette().color(QPalette.ColorGroup.Active, ground))
            painter.drawRoundedRect(box, _RADIUS, _RADIUS)
            if theme is None:
                return
            color = QColor(theme.good if self.is_right else theme.muted)
            painter.setBrush(color)
            painter.setOpacity(_BAR_OPACITY)
            for at, share in enumerate(self._shares):
                height = box.height() / len(self._shares)
                bar = QRectF(box.left(), box.top() + at * height, share * box.width(), height)
                painter.drawRoundedRect(bar, _RADIUS, _RADIUS)
            if self.is_right:
                painter.setOpacity(1)
                painter.setPen(QPen(color, 3))
                painter.setBrush(Qt.BrushStyle.NoBrush)
                painter.drawRoundedRect(box, _RADIUS, _RADIUS)
                mark_icon(theme, right=True).paint(
                    painter, _MARK_GAP, (self.height() - mark) // 2, mark, mark
                )
