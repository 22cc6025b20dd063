"""Covers the stage with two endings side by side, large enough for a projector."""

from PySide6.QtCore import QRectF
from PySide6.QtGui import QColor, QPainter, QPaintEvent

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.overlay import Overlay
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.decisions.endings import RunEnding, paint_ending
from raftviz.ui.teaching.share.slide_text_column import TextColumn, TextPart

_WIDTH, _MARGIN = 620, 14
"""The width of each half and of its margins. All lengths grow with the stage."""

_TITLE_HEIGHT, _TITLE_PX, _TEXT_PX = 40, 26, 22

_TEXT_SHARE = 0.35
"""The largest part of the height that the sentences take."""


class HallEndings(Overlay):
    """Shows the title, the picture and the result of two runs. The class has just seen their moves."""

    def __init__(self, stage: Stage, yours: RunEnding, rafts: RunEnding) -> None:
        super().__init__(stage)
        self._stage, self.yours, self.rafts = stage, yours, rafts
        self.setAccessibleName("Both endings")
        self.setAccessibleDescription(f"{yours.title}: {yours.text} {rafts.title}: {rafts.text}")

    @guarded
    def paintEvent(self, _: QPaintEvent) -> None:
        theme, endings = self._stage.theme, (self.yours, self.rafts)
        scale = self.width() / (2 * _WIDTH)
        width, height = _WIDTH - 2 * _MARGIN, self.height() / scale
        texts = [TextColumn([TextPart(ending.text)], theme) for ending in endings]
        heights = [min(text.height(width, _TEXT_PX), _TEXT_SHARE * height) for text in texts]
        picture = QRectF(0, _TITLE_HEIGHT, width, height - _TITLE_HEIGHT - max(heights) - _MARGIN)
        reach = max(ending.table.last_index for ending in endings)
        with QPainter(self) as painter:
            painter.fillRect(self.rect(), QColor(theme.surface))
            painter.fillRect(self.width() // 2, 0, 2, self.height(), QColor(theme.edge))
            painter.scale(scale, scale)
            painter.translate(_MARGIN, 0)
            for sign, ending, text, needed in zip("✗✓", endings, texts, heights, strict=True):
                title = TextColumn([TextPart(f"{sign}  {ending.title}", "title")], theme)
                title.paint(painter, QRectF(0, 0, width, _TITLE_HEIGHT), _TITLE_PX)
                paint_ending(painter, picture, self._stage, ending.table, reach)
                text.paint(painter, QRectF(0, picture.bottom(), width, needed), _TEXT_PX)
                painter.translate(_WIDTH, 0)
