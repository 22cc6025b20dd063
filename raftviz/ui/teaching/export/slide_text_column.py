"""Arranges the texts of a page in a column, in the largest size that fits."""

from collections.abc import Sequence
from typing import Literal, NamedTuple

import attrs
from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QColor, QFont, QFontMetricsF, QPainter

from raftviz.ui.base.theme.chart_style import colored, pen
from raftviz.ui.base.theme.sizes import CARD_CORNER_PX
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.base.widgets.line_breaks import unbroken

_FLAGS = Qt.TextFlag.TextWordWrap | Qt.TextFlag.TextDontClip | Qt.AlignmentFlag.AlignLeft
_SMALLEST_PX = 9
_SHORT_CHOICE = 16
"""If no choice has more characters, several choices share a line."""


class TextPart(NamedTuple):
    """A paragraph. A choice and an answer have a frame."""

    text: str
    kind: Literal["text", "title", "question", "choice", "answer"] = "text"

    @property
    def shown(self) -> str:
        """The text with its sign. No line begins with a number that belongs to a word."""
        text = unbroken(self.text)
        return f"✓  {text}" if self.kind == "answer" else text

    def font(self, size: int) -> QFont:
        """Return the font for a text size in pixels."""
        font = QFont()
        font.setPixelSize(size)
        font.setBold(self.kind not in ("text", "choice"))
        font.setHintingPreference(QFont.HintingPreference.PreferNoHinting)
        return font

    def padding(self, size: int) -> tuple[float, float]:
        """Return the room beside and above the text."""
        return (0.5 * size, 0.18 * size) if self.kind in ("choice", "answer") else (0, 0)


@attrs.frozen
class TextColumn:
    """Paragraphs below each other."""

    parts: Sequence[TextPart]
    theme: Theme

    def height(self, width: float, size: int) -> float:
        """Return the height of the column with this width and text size."""
        return max((box.bottom() for box in self._boxes(width, size)), default=0)

    def _boxes(self, width: float, size: int) -> list[QRectF]:
        boxes: list[QRectF] = []
        are_short = all(
            len(part.text) <= _SHORT_CHOICE for part in self.parts if part.kind == "choice"
        )
        for at, part in enumerate(self.parts):
            dx, dy = part.padding(size)
            room = QRectF(0, 0, width - 2 * dx, 0)
            needed = QFontMetricsF(part.font(size)).boundingRect(room, _FLAGS, part.shown)
            box = QRectF(0, 0, width, needed.height() + 2 * dy)
            is_next_choice = at and part.kind == self.parts[at - 1].kind == "choice"
            if boxes:
                box.moveTop(boxes[-1].bottom() + (0.3 if is_next_choice else 0.6) * size)
            if part.kind == "choice" and are_short:
                box.setWidth(needed.width() + 2 * dx + 2)
                if is_next_choice and (x := boxes[-1].right() + 0.3 * size) + box.width() <= width:
                    box.moveTo(x, boxes[-1].y())
            boxes.append(box)
        return boxes

    def size_in(self, area: QRectF, largest: int) -> int:
        """Return the largest text size in pixels, up to ``largest``, with which the texts fit an area."""
        sizes = range(largest, _SMALLEST_PX, -1)
        fitting = (size for size in sizes if self.height(area.width(), size) <= area.height())
        return next(fitting, _SMALLEST_PX)

    def paint(self, painter: QPainter, area: QRectF, largest: int) -> None:
        """Paint the texts at half the height of an area. ``largest`` limits their size in pixels."""
        theme, width, size = self.theme, area.width(), self.size_in(area, largest)
        top = area.y() + max(0, area.height() - self.height(width, size)) / 2
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        for part, placed in zip(self.parts, self._boxes(width, size), strict=True):
            box, (dx, dy) = placed.translated(area.x(), top), part.padding(size)
            if dx:
                is_answer = part.kind == "answer"
                fill = blend(theme.surface, theme.good, 0.1) if is_answer else theme.raised
                border = pen(theme.good, 1.5) if is_answer else None
                colored(painter, border, fill).drawRoundedRect(box, CARD_CORNER_PX, CARD_CORNER_PX)
            painter.setFont(part.font(size))
            painter.setPen(QColor(theme.text))
            painter.drawText(box.adjusted(dx, dy, -dx, -dy), _FLAGS, part.shown)
