"""Paints actors with Qt, from stored images of their shapes."""

from collections.abc import Callable, Iterable

from PySide6.QtCore import QRectF
from PySide6.QtGui import QPainter

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import paint_placed, qt_path
from raftviz.ui.base.theme.primitives import Point, circle
from raftviz.ui.base.theme.shape import Placed, Shape
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.pixmap_cache import PixmapCache
from raftviz.ui.stage.motion.actors import Actor
from raftviz.ui.stage.motion.gestures import AT_REST, Pose


class ActorPainter:
    """Paints actors for one theme and one font."""

    def __init__(self, theme: Theme, family: str, size_of: Callable[[Shape], Point]) -> None:
        """``size_of`` gives an image the size that it has at rest, so that it lies on the same pixels."""
        self._size_of = size_of
        self._theme, self._family = theme, family
        self._images = PixmapCache()

    def paint(self, p: QPainter, anchor: Placed, actors: Iterable[tuple[Actor, Pose]]) -> None:
        """Paint the actors of an anchor."""
        for actor, pose in actors:
            if min(pose.opacity, pose.scale, pose.spread, pose.right - pose.left) > 0:
                at = anchor[1] + actor.at[0], anchor[2] + actor.at[1]
                p.save()
                self._paint_actor(p, actor, pose, (actor.shape or anchor[0], *at))
                p.restore()

    def _paint_actor(self, p: QPainter, actor: Actor, pose: Pose, resting: Placed) -> None:
        shape, x, y = resting
        wide, high = self._size_of(shape)
        own = Box.around(0, 0, wide / 2, high / 2)
        _clip(p, actor, pose, (actor.window or own).moved(x, y))
        x += pose.way * actor.way[0] + pose.aside * actor.aside[0]
        y += pose.way * actor.way[1] + pose.aside * actor.aside[1]
        p.setOpacity(pose.opacity)
        if pose.scale != 1 or pose.turn:
            p.setRenderHint(QPainter.RenderHint.SmoothPixmapTransform)
            p.translate(x, y)
            p.rotate(pose.turn)
            p.scale(pose.scale, pose.scale)
            p.translate(-x, -y)
        self._paint_shape(p, shape, own.moved(x, y))

    def _paint_shape(self, p: QPainter, shape: Shape, box: Box) -> None:
        def paint(on_image: QPainter, place: QRectF) -> None:
            placed = shape, place.center().x(), place.center().y()
            paint_placed(on_image, placed, self._theme, self._family)

        self._images.paint(p, QRectF(*box), shape.key, paint)


def _clip(p: QPainter, actor: Actor, pose: Pose, window: Box) -> None:
    corners = (pose.left, pose.top), (pose.right, pose.bottom)
    if pose.spread != AT_REST.spread:
        x, y = window.moved(*actor.way).at(0.5, 0.5)
        p.setClipPath(qt_path(circle(x, y, pose.spread * window.w)))
    elif corners != ((AT_REST.left, AT_REST.top), (AT_REST.right, AT_REST.bottom)):
        # On whole pixels, the two halves of a swap leave no seam.
        left, top, right, bottom = (round(at) for corner in corners for at in window.at(*corner))
        p.setClipRect(left, top, right - left, bottom - top)
