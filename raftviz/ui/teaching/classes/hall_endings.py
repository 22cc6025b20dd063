"""Covers the stage with two endings side by side, large enough for a projector."""

from PySide6.QtCore import QRectF
from PySide6.QtGui import QColor, QPainter, QPaintEvent

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.widgets.overlay import Overlay
from raftviz.ui.stage.logs.series import LogsSeries
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.decisions.ending_tables import hall_tables
from raftviz.ui.teaching.decisions.endings import RunEnding
from raftviz.ui.teaching.share.slide_text_column import TextColumn, TextPart

_WIDTH, _MARGIN = 620, 14
"""The width of each half and of its margins. All lengths grow with the stage."""

_TITLE_HEIGHT, _TITLE_PX, _TEXT_PX = 48, 30, 24

_MOST_LINES = 3
"""A sentence that needs more lines below its picture becomes smaller."""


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
        body = QRectF(0, _TITLE_HEIGHT, width, height - _TITLE_HEIGHT - _MARGIN / 2)
        style = Style.of(theme, self._stage.logs.font())
        most = _MOST_LINES * TextColumn([TextPart("A line")], theme).height(width, _TEXT_PX)
        needed = min(most, max(text.height(width, _TEXT_PX) for text in texts))
        picture = body.adjusted(0, 0, 0, -needed - _MARGIN / 2)
        tables = hall_tables(self.yours.table, self.rafts.table)
        pair = LogsSeries(tables, picture.size(), style, is_slide=True)
        sentence = body.adjusted(0, body.height() - needed - 1, 0, 0)
        size = min(text.size_in(sentence, _TEXT_PX) for text in texts)
        with QPainter(self) as painter:
            painter.fillRect(self.rect(), QColor(theme.surface))
            painter.fillRect(self.width() // 2, 0, 2, self.height(), QColor(theme.edge))
            painter.scale(scale, scale)
            painter.translate(_MARGIN, 0)
            for side, (sign, ending) in enumerate(zip("✗✓", endings, strict=True)):
                title = TextColumn([TextPart(f"{sign}  {ending.title}", "title")], theme)
                title.paint(painter, QRectF(0, 0, width, _TITLE_HEIGHT), _TITLE_PX)
                pair.paint(painter, picture, side)
                texts[side].paint(painter, sentence, size)
                painter.translate(_WIDTH, 0)
