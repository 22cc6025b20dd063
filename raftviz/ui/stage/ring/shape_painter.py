"""Paints the shapes of the cluster diagram with lines and texts, so that they stay sharp at every size."""

from PySide6.QtGui import QPainter

from raftviz.ui.base.theme.primitive_painter import paint_placed
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.shapes import whole


def paint_diagram(p: QPainter, picture: ClusterPicture, theme: Theme, family: str) -> None:
    """Paint a still diagram with lines and texts only. The window copies stored images, which is faster."""
    p.save()
    p.setRenderHint(QPainter.RenderHint.Antialiasing)
    for placed in whole(picture):
        paint_placed(p, placed, theme, family)
    p.restore()
