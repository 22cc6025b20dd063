"""Paints the ground of the cluster diagram: the islands, the links and the lanes.

Long lines are slow to paint, so a pixmap keeps them. A frame only adds the few pixels by which the solid
part of a lane has grown.
"""

from math import ceil

from PySide6.QtCore import QPointF, QRect, QRectF
from PySide6.QtGui import QColor, QPainter, QPixmap

from raftviz.ui.base.theme.primitive_painter import paint_primitives, qt_pen
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.ring import message_glyphs, shapes
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.shape_painter import paint_placed

_STEP = 7.0
"""The solid part of a lane grows in steps of this many pixels. The message hides them."""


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
        self._steps: list[int] = []
        self._reached: list[int] = []

    def paint(self, p: QPainter, picture: ClusterPicture) -> None:
        """Paint the ground. Update the pixmap first if the diagram has changed."""
        plan = picture.plan
        of = (
            picture.islands,
            picture.links,
            picture.rules,
            picture.groups,
            plan.width,
            plan.height,
        )
        if of != self._below_of:
            self._below_of, self._lanes = of, None
            self._renew_below(picture)
        if picture.lanes != self._lanes:
            self._renew(picture)
        reached = [
            round(part * steps) for part, steps in zip(picture.passed, self._steps, strict=True)
        ]
        if reached != self._reached:
            if any(map(int.__lt__, reached, self._reached)):
                self._renew(picture)
            self._extend(picture, reached)
        whole = [QRect(0, 0, ceil(plan.width), ceil(plan.height))]
        for margin in self._margins if picture.opacity == 1 else whole:
            p.fillRect(margin, self._surface)
        p.setOpacity(picture.opacity)
        self._copy(p, self._pixmap, self._used)
        p.setOpacity(1.0)

    def _copy(self, p: QPainter, pixmap: QPixmap, area: QRect) -> None:
        if not area.isEmpty():
            source = QRectF(*(side * self._ratio for side in area.getRect()))  # type: ignore[attr-defined]
            p.drawPixmap(QRectF(area), pixmap, source)

    def _renew_below(self, picture: ClusterPicture) -> None:
        size = (ceil(side * self._ratio) for side in (picture.plan.width, picture.plan.height))
        self._below, self._used_below = QPixmap(*size), QRect()
        self._below.setDevicePixelRatio(self._ratio)
        self._below.fill(self._surface)
        with _painter(self._below) as p:
            for placed in shapes.ground(picture):
                paint_placed(p, placed, self._theme, self._family)
                shape, x, y = placed
                self._used_below |= _area(
                    x - shape.wide / 2, y - shape.high / 2, shape.wide, shape.high
                )
        self._pixmap, self._used = self._below.copy(), self._used_below

    def _renew(self, picture: ClusterPicture) -> None:
        lanes, whole = (
            picture.lanes,
            QRect(0, 0, ceil(picture.plan.width), ceil(picture.plan.height)),
        )
        used = QRect(self._used_below)
        with _painter(self._pixmap) as p:
            self._copy(p, self._below, self._used)
            for sign in lanes:
                paint_primitives(p, message_glyphs.lane_ahead(sign, self._theme))
                used |= _area(*sign.lane.box.grown(sign.size, sign.size))
        self._used, self._lanes = used & whole, lanes
        # The margins overlap the used part. Otherwise, a scale factor such as 1.5 can leave gaps.
        self._margins = (
            _around(self._used.adjusted(2, 2, -2, -2), whole) if used.isValid() else [whole]
        )
        self._steps = [ceil(sign.lane.length / _STEP) + 1 for sign in lanes]
        self._pens = [qt_pen(message_glyphs.lane_pens(sign, self._theme)[0]) for sign in lanes]
        self._reached = [0] * len(lanes)

    def _extend(self, picture: ClusterPicture, reached: list[int]) -> None:
        every = zip(picture.lanes, self._steps, self._pens, self._reached, reached, strict=True)
        with _painter(self._pixmap) as p:
            for sign, steps, pen, old, new in every:
                # The last step stays open, because the arrowhead is there.
                end = min(new, steps - 1)
                if old < end:
                    p.setPen(pen)
                    p.drawPolyline(
                        [QPointF(*sign.lane.at(at / steps)) for at in range(old, end + 1)]
                    )
        self._reached = reached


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
