"""Paints the cards in the window, from stored images of their pieces."""

from functools import partial
from operator import attrgetter

from PySide6.QtCore import QPointF, QRectF
from PySide6.QtGui import QColor, QPainter, QPixmap

from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.widgets.pixmap_cache import PixmapCache
from raftviz.ui.stage.logs.motion_shapes import whole
from raftviz.ui.stage.logs.painter import paint_look
from raftviz.ui.stage.logs.pieces import Piece
from raftviz.ui.stage.motion.painter import ActorPainter
from raftviz.ui.stage.motion.player import NO_CAST, Cast


class LogsRenderer:
    """Paints the pieces of the rows. If the theme or the font changes, create a new renderer."""

    def __init__(self, style: Style) -> None:
        self._style = style
        self._kept = PixmapCache()
        self._actors = ActorPainter(style.theme, style.font.family(), attrgetter("wide", "high"))
        self._stamped: tuple[list[Piece], float] | None = None
        self._stamps: list[tuple[QPointF, QPixmap]] = []

    def paint(
        self, painter: QPainter, area: QRectF, pieces: list[Piece], cast: Cast = NO_CAST
    ) -> None:
        """Paint the rows. The actors of the ``cast`` stand in for the pieces that are moving."""
        ratio = painter.device().devicePixelRatio()
        if (pieces, ratio) != self._stamped:
            self._stamped, self._stamps = (pieces, ratio), [self._stamp(it, ratio) for it in pieces]
        # Qt rounds each edge of a widget separately. So at 125%, a height of 581.25 can cover 582 pixels.
        painter.fillRect(area.adjusted(0, 0, 1, 1), QColor(self._style.theme.surface))
        for piece, stamp in zip(pieces, self._stamps, strict=True):
            if piece.id not in cast.hidden:
                painter.drawPixmap(*stamp)
            if piece.id and (actors := cast.actors.get(piece.id)):
                anchor = whole(piece.look, piece.box), *piece.box.at(0.5, 0.5)
                self._actors.paint(painter, anchor, actors)

    def _stamp(self, piece: Piece, ratio: float) -> tuple[QPointF, QPixmap]:
        paint = partial(paint_look, piece.look, self._style)
        return self._kept.stamp(ratio, QRectF(*piece.box), piece.look, paint)
