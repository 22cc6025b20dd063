"""Keeps the picture of the logs as one image, so that a frame paints only the pieces that move."""

from collections.abc import Callable
from itertools import filterfalse

from PySide6.QtCore import QRectF
from PySide6.QtGui import QColor, QPainter, QPixmap

from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.widgets.pixmap_cache import PixmapCache
from raftviz.ui.stage.logs.painter import paint_pieces
from raftviz.ui.stage.logs.pieces import Piece


class LogsRenderer:
    """Paints the pieces of the logs. If the theme or the font changes, create a new renderer."""

    def __init__(self, style: Style, time_us: float | None = None) -> None:
        self._style = style
        self.time_us = time_us
        """The displayed time, or None if nothing is shown in motion."""
        self._kept = PixmapCache()
        self._image = QPixmap()
        self._movable: list[Piece] = []
        self._moving: list[Piece] = []
        self._is_valid = False

    def clear(self) -> None:
        """Forget the picture, because its pieces have changed."""
        self._is_valid = False

    def set_time(self, time_us: float | None) -> bool:
        """Set the displayed time, and return whether this moves a piece."""
        before, self.time_us = self.time_us, time_us
        if [*filter(self._is_moving, self._movable)] != self._moving:
            self._is_valid = False
        return not self._is_valid or (bool(self._moving) and before != time_us)

    def _is_moving(self, piece: Piece) -> bool:
        return piece.motion is not None and piece.motion.is_running(self.time_us)

    def paint(self, painter: QPainter, area: QRectF, pieces: Callable[[], list[Piece]]) -> None:
        """Paint the logs. ``pieces`` is called only if the picture has changed."""
        ratio = painter.device().devicePixelRatio()
        size = (area.size() * ratio).toSize()
        if self._image.size() != size or self._image.devicePixelRatio() != ratio:
            self._image, self._is_valid = QPixmap(size), False
            self._image.setDevicePixelRatio(ratio)
        if not self._is_valid:
            every = pieces()
            self._image.fill(QColor(self._style.theme.surface))
            with QPainter(self._image) as still:
                paint_pieces(still, filterfalse(self._is_moving, every), self._style, self._kept)
            self._movable = [piece for piece in every if piece.motion is not None]
            self._moving, self._is_valid = [*filter(self._is_moving, self._movable)], True
        painter.drawPixmap(0, 0, self._image)
        paint_pieces(painter, self._moving, self._style, self._kept, self.time_us)
