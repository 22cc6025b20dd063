"""Paints the rows of the whiteboard on a slide, beside its texts, like a figure of the Raft paper."""

from collections.abc import Sequence

from PySide6.QtCore import QRectF
from PySide6.QtGui import QFont, QPainter

from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.widgets.pixmap_cache import NoCache
from raftviz.ui.stage.logs.forms import grid_of, pieces_of
from raftviz.ui.stage.logs.layout import LogsRoom
from raftviz.ui.stage.logs.painter import paint_pieces
from raftviz.ui.stage.logs.whiteboard.model import figure_table
from raftviz.ui.stage.model.state import StageState
from raftviz.ui.teaching.share.slide_text_column import TextColumn


def paint_figure_and_texts(
    painter: QPainter,
    area: QRectF,
    state: StageState,
    columns: int,
    labels: Sequence[str],
    texts: TextColumn,
) -> None:
    """Paint a figure with room for ``columns`` entries. The texts are beside it, or below it if it needs the width."""
    table, unit = figure_table(state, labels), area.height() / 600
    grid = grid_of(table, LogsRoom(0.66 * area.width(), area.height()), columns)
    if not texts.parts:
        grid = grid_of(table, LogsRoom(area.width(), area.height(), is_slide=True), columns)
        rest = area = area.translated((area.width() - grid.shape.right) // 2, 0)
    elif area.width() < 1.4 * area.height() or len(grid.indexes) < columns:
        grid = grid_of(table, LogsRoom(area.width(), 0.76 * area.height()), columns)
        rest = area.adjusted(0, grid.room.height, 0, 0)
    else:
        rest = area.adjusted(grid.shape.right + 32 * unit, 0, 0, 0)
    painter.save()
    painter.translate(area.topLeft())
    paint_pieces(painter, pieces_of(table, grid), Style.of(texts.theme, QFont()), NoCache())
    painter.restore()
    texts.paint(painter, rest, round(38 * unit))
