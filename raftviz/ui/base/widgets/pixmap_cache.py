"""Stores small drawings as images, so that each drawing is painted only once."""

from collections.abc import Callable, Hashable
from math import ceil

from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import QPainter, QPixmap

_MOST = 1_000
"""The maximum number of stored images.

If the cache needs room for another image, all images are deleted.
"""

_EDGE = 2.0
"""A drawing can extend beyond its box by at most this number of pixels."""


class PixmapCache:
    """Stores drawings as images, each under a key. If the theme or the font changes, create a new cache."""

    def __init__(self) -> None:
        self._pixmaps: dict[Hashable, QPixmap] = {}

    def paint(
        self,
        painter: QPainter,
        box: QRectF,
        key: Hashable,
        paint: Callable[[QPainter, QRectF], None],
    ) -> None:
        """Draw the stored image for ``key`` in a box.

        If there is no such image yet, create it with the function ``paint``.
        """
        painter.drawPixmap(*self.stamp(painter.device().devicePixelRatio(), box, key, paint))

    def stamp(
        self, ratio: float, box: QRectF, key: Hashable, paint: Callable[[QPainter, QRectF], None]
    ) -> tuple[QPointF, QPixmap]:
        """Return the image that ``paint`` would draw, and its position."""
        size = (round(box.width() * ratio), round(box.height() * ratio))
        kept = self._pixmaps.get((key, size, ratio))
        if kept is None:
            if len(self._pixmaps) >= _MOST:
                self._pixmaps.clear()
            kept = self._pixmaps[key, size, ratio] = _painted(size, ratio, paint)
        left, top = round((box.x() - _EDGE) * ratio), round((box.y() - _EDGE) * ratio)
        return QPointF(left / ratio, top / ratio), kept


class NoCache(PixmapCache):
    """Paints each drawing directly, for painters that write lines and texts instead of pixels."""

    def paint(
        self,
        painter: QPainter,
        box: QRectF,
        key: Hashable,  # noqa: ARG002 - nothing is stored
        paint: Callable[[QPainter, QRectF], None],
    ) -> None:
        """Paint a drawing in a box."""
        paint(painter, box)


def _painted(
    size: tuple[int, int], ratio: float, paint: Callable[[QPainter, QRectF], None]
) -> QPixmap:
    edge = 2 * ceil(_EDGE * ratio)
    # In a very small view, margins can leave a negative size.
    pixmap = QPixmap(max(size[0], 0) + edge, max(size[1], 0) + edge)
    pixmap.setDevicePixelRatio(ratio)
    pixmap.fill(Qt.GlobalColor.transparent)
    with QPainter(pixmap) as painter:
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        paint(painter, QRectF(_EDGE, _EDGE, size[0] / ratio, size[1] / ratio))
    return pixmap
