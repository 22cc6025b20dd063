"""Keeps the picture of the rows as one image, which a frame copies if no row has changed."""

from math import ceil

from PySide6.QtCore import QRectF, QSize
from PySide6.QtGui import QColor, QPainter, QPixmap

from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.widgets.pixmap_cache import PixmapCache
from raftviz.ui.stage.logs.painter import paint_pieces
from raftviz.ui.stage.logs.pieces import Piece


class LogsRenderer:
    """Paints the pieces of the rows. If the theme or the font changes, create a new renderer."""

    def __init__(self, style: Style) -> None:
        self._style = style
        self._kept = PixmapCache()
        self._image = QPixmap()
        self._painted: list[Piece] | None = None

    def paint(self, painter: QPainter, area: QRectF, pieces: list[Piece]) -> None:
        """Paint the rows. If the image already shows these pieces, only copy it."""
        ratio = painter.device().devicePixelRatio()
        # Qt rounds each edge of a widget separately. So at 125%, a height of 581.25 can cover 582 pixels.
        size = QSize(ceil(area.width() * ratio), ceil(area.height() * ratio))
        if self._image.size() != size or self._image.devicePixelRatio() != ratio:
            self._image, self._painted = QPixmap(size), None
            self._image.setDevicePixelRatio(ratio)
        if pieces != self._painted:
            self._painted = pieces
            self._image.fill(QColor(self._style.theme.surface))
            with QPainter(self._image) as on_image:
                paint_pieces(on_image, pieces, self._style, self._kept)
        painter.drawPixmap(0, 0, self._image)
