"""Paints the rows on a slide, beside its texts, like a figure of the Raft paper."""

from collections.abc import Sequence

from msgspec.structs import replace
from PySide6.QtCore import QPointF, QRectF
from PySide6.QtGui import QFont, QPainter

from raftviz.core.analysis.answers import PositionAnswers
from raftviz.core.session.selection import Picked
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.pixmap_cache import NoCache
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.marks import user_marks
from raftviz.ui.stage.logs.painter import paint_pieces
from raftviz.ui.stage.logs.pieces import Piece
from raftviz.ui.stage.logs.position_marks import fate_pieces
from raftviz.ui.stage.logs.rooms import slide_room
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.model.cards.figures import figure_table
from raftviz.ui.stage.model.cards.table import LogsTable
from raftviz.ui.stage.model.state import StageState
from raftviz.ui.teaching.export.slide_text_column import TextColumn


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
    grid = grid_for(table, _room(0.66 * area.width(), area.height()), columns)
    if not texts.parts:
        paint_figure(painter, area, table, columns, texts.theme)
        return
    if area.width() < 1.4 * area.height() or len(grid.indexes) < columns:
        grid = grid_for(table, _room(area.width(), 0.76 * area.height()), columns)
        rest = area.adjusted(0, grid.room.height, 0, 0)
    else:
        rest = area.adjusted(grid.right + 32 * unit, 0, 0, 0)
    _paint_at(painter, area.topLeft(), logs_pieces(table, grid), texts.theme)
    texts.paint(painter, rest, round(38 * unit))


def paint_figure(
    painter: QPainter,
    area: QRectF,
    table: LogsTable,
    columns: int,
    theme: Theme,
    answers: PositionAnswers | None = None,
    *,
    pointed: Picked | None = None,
) -> dict[int, Box]:
    """Paint a figure in the middle of an area, with the fates of ``answers``. Return the places of its servers."""
    grid = grid_for(table, _room(area.width(), area.height()), columns)
    x, y = area.x() + (area.width() - grid.right) // 2, area.y()
    # The key below the rows ends at the right edge of the area.
    grid = replace(grid, room=grid.room._replace(width=area.right() - x))
    fates = fate_pieces(answers, grid, (0, 0), table.focus.deletions) if answers else ()
    marks = user_marks(table, grid, frozenset(), pointed) if pointed else ()
    _paint_at(painter, QPointF(x, y), [*logs_pieces(table, grid), *marks, *fates], theme)
    return {table.rows[at].server: grid.card(at).moved(x, y) for at in grid.places.visible}


def _room(width: float, height: float) -> LogsRoom:
    return slide_room(LogsRoom(width, height, has_ring=False))


def _paint_at(painter: QPainter, corner: QPointF, pieces: list[Piece], theme: Theme) -> None:
    painter.save()
    painter.translate(corner)
    paint_pieces(painter, pieces, Style.of(theme, QFont()), NoCache())
    painter.restore()
