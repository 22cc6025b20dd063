"""Paints the pieces of the logs. Pieces that look the same are painted once and then copied."""

from collections.abc import Iterable
from functools import partial

from PySide6.QtCore import QRectF
from PySide6.QtGui import QPainter

from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.primitive_painter import QtTypeface, box_of, paint_primitives
from raftviz.ui.base.widgets.pixmap_cache import NoCache, PixmapCache
from raftviz.ui.stage.logs.glyphs import draw_look
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.pieces import Look, Piece
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.model.cards.table import LogsTable

_SMALLEST_PX, _PROJECTED_PX = 12, 18


def logs_room(width: float, height: float, style: Style, *, has_ring: bool = True) -> LogsRoom:
    """Return the room of the logs with the text sizes of a style."""
    least = _PROJECTED_PX if style.theme.text_scale > 1 else _SMALLEST_PX
    return LogsRoom(width, height, round(_SMALLEST_PX * style.unit), least, has_ring)


def paint_logs(painter: QPainter, table: LogsTable, room: LogsRoom, style: Style) -> None:
    """Paint the logs of a table, without a widget."""
    paint_pieces(painter, logs_pieces(table, grid_for(table, room)), style, NoCache())


def paint_pieces(
    painter: QPainter, pieces: Iterable[Piece], style: Style, kept: PixmapCache
) -> None:
    """Paint pieces in their order."""
    painter.setRenderHint(QPainter.RenderHint.Antialiasing, on=True)
    for piece in pieces:
        kept.paint(painter, QRectF(*piece.box), piece.look, partial(paint_look, piece.look, style))


def paint_look(look: Look, style: Style, painter: QPainter, box: QRectF) -> None:
    """Paint one piece in a box."""
    typeface = QtTypeface(style.font.family())
    paint_primitives(painter, draw_look(look, box_of(box), style.theme, typeface))
