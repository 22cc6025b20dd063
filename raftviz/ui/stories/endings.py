"""Covers the stage with the endings of a wrong answer and of Raft's answer, as diagrams or as cards."""

from collections.abc import Sequence
from math import ceil, sqrt

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QColor, QPainter, QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.overlay import Overlay
from raftviz.ui.stage.diagram.layout.sizes import SLIDE_FONT_PX
from raftviz.ui.stage.logs.series import LogsSeries
from raftviz.ui.stage.model.cards.table import LogsTable
from raftviz.ui.stage.widget import Stage
from raftviz.ui.stories.diagram_switch import DiagramSwitch
from raftviz.ui.stories.ending_tables import hall_tables
from raftviz.ui.stories.story import SideStory

_TITLE_SIZE, _LINE_SIZE = 0.024, 0.0195
"""The sizes of the texts on a slide, as parts of the stage's width."""

_SLIDE_WIDTH = 1330
"""On a slide with a wider stage, the text of the diagrams grows."""

_LONG_LINE = 140
"""On a slide, a line with more characters becomes smaller, so that it leaves the pictures their room."""


class EndingPicture(QWidget):
    """Shows the table with the index ``side``, in the style of the stage."""

    def __init__(
        self, stage: Stage, tables: Sequence[LogsTable], side: int, *, is_slide: bool
    ) -> None:
        super().__init__()
        self._stage, self._tables, self._side, self._is_slide = stage, tables, side, is_slide

    @guarded
    def paintEvent(self, _: QPaintEvent) -> None:
        area, style = QRectF(self.rect()), Style.of(self._stage.theme, self._stage.logs.font())
        series = LogsSeries(self._tables, area.size(), style, fits_contents=self._is_slide)
        with QPainter(self) as painter:
            series.paint(painter, area, self._side)


class EndingsView(Overlay):
    """Shows the title, the picture and the line of each ending. A slide has fewer details, in larger type."""

    def __init__(self, stage: Stage, story: SideStory, *, is_slide: bool) -> None:
        super().__init__(stage)
        self._stage, self._theme, self._is_slide = stage, stage.theme, is_slide
        endings, explanation = story.endings, story.explanation
        assert endings is not None
        self.yours, self.rafts = endings[0], endings[-1]
        self.setAccessibleName("Both endings" if endings[1:] else "The ending")
        told = " ".join(f"{side.title}: {side.text}" for side in endings)
        self.setAccessibleDescription(f"{told} {explanation}".strip())
        tables = [side.table for side in endings]
        if is_slide and endings[1:]:
            tables = hall_tables(*tables)
        self.pictures = [
            EndingPicture(stage, tables, side, is_slide=is_slide) for side in range(len(endings))
        ]
        symbols = "✗✗" if self.rafts.tone == "broken" else "✗✓"
        self._titles = titles = [
            text_label(f"{symbol}  {side.title}", scale=1.12, bold=True)
            for symbol, side in zip(symbols, endings, strict=False)
        ]
        self._lines = lines = [text_label(side.text, tone=side.tone, scale=1.3) for side in endings]
        self._explanation = text_label(explanation, scale=1.3)
        for label in (*titles, *lines, self._explanation):
            label.setAlignment(Qt.AlignmentFlag.AlignHCenter | Qt.AlignmentFlag.AlignTop)
        top, middle, bottom = (
            row_layout(None, *((part, 1) for part in parts), margins=0, spacing=25)
            for parts in (titles, self.pictures, lines)
        )
        cards = QWidget()
        column_layout(cards, top, (middle, 1), bottom, margins=(0, 2, 0, 0), spacing=10)
        # A class would take a line about the omitted run for the caption of the shown one.
        self.view = DiagramSwitch(cards, tells_omitted=not is_slide)
        self.view.diagram.has_buttons = False
        self.view.diagram.set_theme(stage.theme)
        scopes = [side.titled_scope for side in endings]
        self.view.show_scopes(scopes)
        column_layout(self, (self.view, 1), self._explanation, margins=(10, 6, 10, 4), spacing=2)
        self._explanation.setVisible(bool(explanation) and not is_slide)
        self._is_premise = explanation == story.opening
        if explanation and self._is_premise and not is_slide:
            policy = self._explanation.sizePolicy()
            policy.setRetainSizeWhenHidden(True)  # More room would change which diagrams fit.
            self._explanation.setSizePolicy(policy)
            self.view.arranged.connect(self._show_premise)

    @property
    def caption(self) -> str:
        """The explanation, which a slide shows as its caption. A premise isn't true of Raft's run alone."""
        return "" if self._is_premise and self.view.omitted_side == 0 else self._explanation.text()

    def _show_premise(self) -> None:
        self._explanation.setVisible(bool(self.caption))

    def spoken_texts(self) -> list[str] | None:
        """Return the titles and the lines of both endings while they are shown."""
        return [self.accessibleDescription()] if self.isVisible() else None

    @guarded
    def resizeEvent(self, _: QResizeEvent) -> None:
        if not self._is_slide:
            return
        length = max(_LONG_LINE, len(self.yours.text), len(self.rafts.text))
        line_size = _LINE_SIZE * sqrt(_LONG_LINE / length)
        for labels, size in ((self._titles, _TITLE_SIZE), (self._lines, line_size)):
            for label in labels:
                label.setStyleSheet(f"font-size: {ceil(size * self.width())}px")
        self.view.set_font_px(round(SLIDE_FONT_PX * max(1, self.width() / _SLIDE_WIDTH)))

    @guarded
    def paintEvent(self, _: QPaintEvent) -> None:
        theme, cards = self._stage.theme, self.view.cards
        if theme is not self._theme:
            self._theme = theme
            self.view.diagram.set_theme(theme)
        with QPainter(self) as painter:
            painter.fillRect(self.rect(), QColor(theme.surface))
            if cards.isVisible() and self.pictures[1:]:
                edge = QColor(theme.edge)
                painter.fillRect(self.width() // 2, self.view.y(), 1, cards.height(), edge)
