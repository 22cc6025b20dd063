"""A sentence in which some words are buttons."""

import re
from collections.abc import Iterator, Sequence

from PySide6.QtCore import QRect, QRectF, QSize, Qt
from PySide6.QtGui import QColor, QFont, QFontMetrics, QPainter, QPaintEvent, QPen, QResizeEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.theme import LIGHT, blend
from raftviz.ui.base.widgets.buttons import OptionButton
from raftviz.ui.base.widgets.labels import READING_SCALE

INDENT = 16
"""The room in pixels for the bullet before a sentence."""

_SIDE, _ABOVE, _LINE_GAP = 6, 1, 3
"""In pixels: the space around the words of a button, and between two lines."""

_UNLIMITED_PX = 100_000

_MARKER = "#FFC400"
"""The color of a highlighter pen."""

_WRAPPED = Qt.TextFlag.TextWordWrap | Qt.AlignmentFlag.AlignVCenter


class SlotButton(OptionButton):
    """Words of a sentence that open a menu. They wrap if they are longer than a line."""

    def __init__(self) -> None:
        super().__init__("")
        self.words, self.is_changed, self.theme = "", False, LIGHT
        self.setCursor(Qt.CursorShape.PointingHandCursor)

    def _font(self) -> QFont:
        return changed_font(self.font(), READING_SCALE, bold=self.is_changed)

    def size_within(self, width: int) -> QSize:
        """Return the size that the words need in a line of this width."""
        metrics = QFontMetrics(self._font(), self)
        arrow = metrics.height() // 2
        room = QRect(0, 0, width - 2 * _SIDE - arrow - 1, 0)
        box = metrics.boundingRect(room, _WRAPPED, self.words)
        lines = round(box.height() / metrics.height())
        return QSize(box.width() + 2 * _SIDE + arrow + 1, lines * metrics.height() + 2 * _ABOVE)

    @guarded
    def paintEvent(self, _: QPaintEvent) -> None:
        theme, arrow = self.theme, QFontMetrics(self._font(), self).height() // 2
        tint, share = (_MARKER, 0.26) if self.is_changed else (theme.accent, 0.09)
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(QPen(QColor(theme.accent), 2) if self.hasFocus() else Qt.PenStyle.NoPen)
            painter.setBrush(QColor(blend(theme.surface, tint, share + 0.08 * self.underMouse())))
            painter.drawRoundedRect(QRectF(self.rect()).adjusted(1, 0.5, -1, -0.5), 6, 6)
            painter.setFont(self._font())
            painter.setPen(QColor(theme.text))
            painter.drawText(
                self.rect().adjusted(_SIDE, 0, -_SIDE - arrow, 0), _WRAPPED, self.words
            )
            painter.setFont(changed_font(self.font(), 0.9))
            painter.setPen(QColor(theme.muted))
            right = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter
            painter.drawText(self.rect().adjusted(0, 0, -_SIDE, 0), right, "▾")


class Sentence(QWidget):
    """Places words and buttons in lines, after a bullet. Screen readers get the sentence from the buttons."""

    def __init__(self, buttons: Sequence[SlotButton]) -> None:
        super().__init__()
        self._buttons = buttons
        self._parts: list[str | SlotButton] = []
        self._heights: dict[tuple[int, str], int] = {}
        """The height for each width and font, because Qt asks for it many times."""
        self._widths: dict[str, list[int]] = {}
        """The width of each part in an unlimited line, for each font."""
        for button in buttons:
            button.setParent(self)
        policy = QSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        policy.setHeightForWidth(True)
        self.setSizePolicy(policy)

    def show_template(self, template: str) -> None:
        """Show a text in which each pair of braces stands for the next button."""
        unused = iter(self._buttons)
        words = re.findall(r"\{\} ?|[^ {]+ ?", template)
        self._parts, self._heights, self._widths = [], {}, {}
        for word in words:
            self._parts += (next(unused), word[2:]) if word.startswith("{}") else (word,)
        text = "".join(part if isinstance(part, str) else part.words for part in self._parts)
        self.setAccessibleName(text)
        for button in self._buttons:
            button.setHidden(button not in self._parts)
            button.setAccessibleName(button.words + (", changed" if button.is_changed else ""))
            button.setAccessibleDescription(text)
            button.update()
        self.updateGeometry()
        if not self.testAttribute(Qt.WidgetAttribute.WA_PendingResizeEvent):
            self._arrange()

    def _part_widths(self, metrics: QFontMetrics) -> list[int]:
        if (font := self.font().key()) not in self._widths:
            self._widths[font] = [
                metrics.horizontalAdvance(part)
                if isinstance(part, str)
                else part.size_within(_UNLIMITED_PX).width()
                for part in self._parts
            ]
        return self._widths[font]

    def _places(self, width: int) -> Iterator[tuple[str | SlotButton, QRect]]:
        metrics = QFontMetrics(changed_font(self.font(), READING_SCALE), self)
        line = metrics.height() + 2 * _ABOVE
        # The punctuation after a button never begins a line.
        right = width - metrics.horizontalAdvance(", ")
        x, y, bottom = INDENT, 0, line
        for part, full_width in zip(self._parts, self._part_widths(metrics), strict=True):
            length, height = full_width, line
            if isinstance(part, SlotButton) and length > right - INDENT:
                wrapped = part.size_within(right - INDENT)
                length, height = wrapped.width(), wrapped.height()
            is_word = not isinstance(part, str) or bool(part.strip(" .,:;"))
            if is_word and x > INDENT and (x + length > right or bottom > y + 1.5 * line):
                x, y = INDENT, bottom + _LINE_GAP
            bottom = max(bottom, y + height)
            top = bottom - line if isinstance(part, str) else y
            yield part, QRect(x, top, length, height)
            x += length

    def _arrange(self) -> None:
        for part, place in self._places(self.width()):
            if isinstance(part, SlotButton):
                part.setGeometry(place)
        self.update()

    @guarded(default=0)
    def heightForWidth(self, width: int) -> int:
        if (key := (width, self.font().key())) not in self._heights:
            bottoms = (place.bottom() + 1 for _, place in self._places(width))
            self._heights[key] = max(bottoms, default=0)
        return self._heights[key]

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._arrange()

    @guarded
    def paintEvent(self, _: QPaintEvent) -> None:
        with QPainter(self) as painter:
            painter.setFont(changed_font(self.font(), READING_SCALE))
            flags = Qt.AlignmentFlag.AlignVCenter | Qt.TextFlag.TextDontClip
            line = painter.fontMetrics().height() + 2 * _ABOVE
            painter.drawText(QRect(0, 0, INDENT, line), flags, "•")
            for part, place in self._places(self.width()):
                if isinstance(part, str):
                    painter.drawText(place, flags, part)
