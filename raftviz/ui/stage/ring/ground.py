"""Paints the ground of the cluster diagram: the sides, the links and the lanes.

Long lines are slow to paint, so a pixmap keeps them.
"""

from collections.abc import Iterable
from math import ceil

from PySide6.QtCore import QRect, QRectF
from PySide6.QtGui import QColor, QPainter, QPixmap

from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.ring import shapes
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.shape_painter import paint_placed


class GroundLayer:
    """Paints the ground for one theme, one font and one device pixel ratio."""

    def __init__(self, theme: Theme, family: str, ratio: float) -> None:
        self._theme, self._family, self._ratio = theme, family, ratio
        self._surface = QColor(theme.surface)
        self._below = self._pixmap = QPixmap()
        self._below_of: tuple[object, ...] = ()
        self._lanes: object = None
        self._used = self._used_below = QRect()
        """The part of each pixmap that is not empty. Filling the rest is faster than copying it."""
        self._margins: list[QRect] = []

    def paint(self, p: QPainter, picture: ClusterPicture) -> None:
        """Paint the ground. Update the pixmap first if the diagram has changed."""
        plan = picture.plan
        of = (
            picture.sides,
            picture.links,
            picture.rules,
            picture.groups,
            plan.server_labels,
            plan.font,
            plan.width,
            plan.height,
        )
        if of != self._below_of:
            self._below_of, self._lanes = of, None
            self._renew_below(picture)
        if (lanes := (picture.lanes, picture.losses, picture.fields)) != self._lanes:
            self._lanes = lanes
            self._renew(picture)
        whole = [QRect(0, 0, ceil(plan.width), ceil(plan.height))]
        p.save()
        # With a scale factor such as 1.25, smooth edges would cover their pixels only in part.
        p.setRenderHint(QPainter.RenderHint.Antialiasing, on=False)
        for margin in self._margins if picture.opacity == 1 else whole:
            p.fillRect(margin, self._surface)
        p.setOpacity(picture.opacity)
        self._copy(p, self._pixmap, self._used)
        p.restore()

    def _copy(self, p: QPainter, pixmap: QPixmap, area: QRect) -> None:
        if not area.isEmpty():
            source = QRectF(*(side * self._ratio for side in area.getRect()))  # type: ignore[attr-defined]
            p.drawPixmap(QRectF(area), pixmap, source)

    def _renew_below(self, picture: ClusterPicture) -> None:
        size = (ceil(side * self._ratio) for side in (picture.plan.width, picture.plan.height))
        self._below = QPixmap(*size)
        self._below.setDevicePixelRatio(self._ratio)
        self._below.fill(self._surface)
        with _painter(self._below) as p:
            self._used_below = self._paint_all(p, shapes.ground(picture))
        self._pixmap, self._used = self._below.copy(), self._used_below

    def _renew(self, picture: ClusterPicture) -> None:
        whole = QRect(0, 0, ceil(picture.plan.width), ceil(picture.plan.height))
        with _painter(self._pixmap) as p:
            self._copy(p, self._below, self._used)
            used = self._used_below | self._paint_all(p, shapes.lanes(picture))
        self._used = used & whole
        # The margins overlap the used part. Otherwise, a scale factor such as 1.5 can leave gaps.
        self._margins = (
            _around(self._used.adjusted(2, 2, -2, -2), whole) if used.isValid() else [whole]
        )

    def _paint_all(self, p: QPainter, placed: Iterable[shapes.Placed]) -> QRect:
        """Paint shapes, and return the area that they use."""
        used = QRect()
        for shape, x, y in placed:
            paint_placed(p, (shape, x, y), self._theme, self._family)
            used |= _area(x - shape.wide / 2, y - shape.high / 2, shape.wide, shape.high)
        return used


def _area(x: float, y: float, wide: float, high: float) -> QRect:
    """Return a rectangle around an area, whose edges are whole device pixels for the usual scale factors."""
    left, top = 4 * int(x // 4) - 4, 4 * int(y // 4) - 4
    return QRect(left, top, 4 * ceil(wide / 4) + 12, 4 * ceil(high / 4) + 12)


def _around(inner: QRect, whole: QRect) -> list[QRect]:
    left, top, wide, high = inner.x(), inner.y(), inner.width(), inner.height()
    return [
        QRect(0, 0, whole.width(), top),
        QRect(0, top + high, whole.width(), whole.height() - top - high),
        QRect(0, top, left, high),
        QRect(left + wide, top, whole.width() - left - wide, high),
    ]


def _painter(pixmap: QPixmap) -> QPainter:
    p = QPainter(pixmap)
    p.setRenderHint(QPainter.RenderHint.Antialiasing)
    return p
