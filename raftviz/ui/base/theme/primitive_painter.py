"""Paints drawing primitives with Qt, and measures their texts."""

from collections.abc import Callable, Mapping
from functools import lru_cache
from math import inf

import attrs
from msgspec.structs import replace
from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import (
    QBrush,
    QColor,
    QFont,
    QFontMetricsF,
    QPainter,
    QPainterPath,
    QPen,
    QTextLayout,
    QTransform,
)

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import (
    Cap,
    Contour,
    Drawing,
    Figure,
    Hatch,
    Label,
    Point,
    Stroke,
)
from raftviz.ui.base.theme.shape import Placed
from raftviz.ui.base.theme.text_wrap import line_parts
from raftviz.ui.base.theme.theme import Theme

_STEPS: Mapping[str, Callable[..., None]] = {
    "move": QPainterPath.moveTo,
    "line": QPainterPath.lineTo,
    "quad": QPainterPath.quadTo,
    "arc_start": QPainterPath.arcMoveTo,
    "arc": QPainterPath.arcTo,
    "rounded": QPainterPath.addRoundedRect,
    "oval": QPainterPath.addEllipse,
    "close": QPainterPath.closeSubpath,
}
CAPS: Mapping[Cap, Qt.PenCapStyle] = {
    "butt": Qt.PenCapStyle.FlatCap,
    "round": Qt.PenCapStyle.RoundCap,
    "square": Qt.PenCapStyle.SquareCap,
}
HATCHES: Mapping[Hatch, Qt.BrushStyle] = {
    "solid": Qt.BrushStyle.SolidPattern,
    "diagonal": Qt.BrushStyle.BDiagPattern,
    "dotted": Qt.BrushStyle.Dense6Pattern,
}
_SMALLEST_PX = 7


def paint_primitives(painter: QPainter, drawing: Drawing) -> None:
    """Paint figures and labels. This changes the pen, the brush and the font of the painter."""
    for primitive in drawing:
        if isinstance(primitive, Figure):
            painter.setPen(qt_pen(primitive.stroke, primitive.opacity))
            painter.setBrush(_brush(primitive.fill, primitive.opacity, primitive.hatch))
            painter.drawPath(qt_path(primitive.contour, has_stripes=primitive.has_stripes))
        elif primitive.text:
            painter.setFont(_font(primitive.family, primitive.size, bold=primitive.bold))
            painter.setPen(QColor(primitive.color))
            painter.drawText(QPointF(primitive.x, primitive.y), primitive.text)


def paint_placed(p: QPainter, placed: Placed, theme: Theme, family: str) -> None:
    """Paint a shape at its position."""
    shape, x, y = placed
    p.save()
    p.translate(x - shape.center[0], y - shape.center[1])
    paint_primitives(p, shape.draw(theme, QtTypeface(family)))
    p.restore()


@lru_cache(maxsize=512)
def qt_path(contour: Contour, *, has_stripes: bool = False) -> QPainterPath:
    """Return the path of a contour, or of its stripes. Do not change the result."""
    path = QPainterPath()
    for name, *numbers in contour:
        _STEPS[name](path, *numbers)
    if not has_stripes:
        return path
    box, bars = path.boundingRect(), QPainterPath()
    reach = box.width() + box.height()
    for at in range(-round(reach), round(reach), 9):
        bars.addRect(at, -reach, 3, 2 * reach)
    place = QTransform.fromTranslate(box.center().x(), box.center().y())
    # Clipping would be simpler, but pages and SVG files need plain paths.
    return place.rotate(45).map(bars).intersected(path)


@lru_cache(maxsize=256)
def qt_pen(stroke: Stroke | None, opacity: float = 1.0) -> QPen:
    """Return the pen of a stroke. Do not change the result."""
    if stroke is None:
        return QPen(Qt.PenStyle.NoPen)
    pen = QPen(_brush(stroke.color, opacity, "solid"), stroke.width)
    pen.setCapStyle(CAPS[stroke.cap])
    if stroke.cap == "round":
        pen.setJoinStyle(Qt.PenJoinStyle.RoundJoin)
    if stroke.dashes:
        pen.setDashPattern(stroke.dashes)
        pen.setDashOffset(stroke.dash_offset)
    return pen


@lru_cache(maxsize=256)
def _brush(fill: str | None, opacity: float, hatch: Hatch) -> QBrush:
    if fill is None:
        return QBrush()
    color = QColor(fill)
    color.setAlphaF(opacity)
    return QBrush(color, HATCHES[hatch])


def box_of(rectangle: QRectF) -> Box:
    """Return a rectangle of Qt as a box."""
    return Box(rectangle.x(), rectangle.y(), rectangle.width(), rectangle.height())


@lru_cache(maxsize=256)
def _font(family: str, size: float, *, bold: bool) -> QFont:
    font = QFont(family)
    font.setPixelSize(max(_SMALLEST_PX, round(size)))
    font.setBold(bold)
    return font


@lru_cache(maxsize=1024)
def _width(family: str, text: str, size: float, *, bold: bool) -> float:
    return QFontMetricsF(_font(family, size, bold=bold)).horizontalAdvance(text)


def aligned_label(text: str, box: Box, font: QFont, color: str, align: int) -> Label:
    """Return a line of text at the place where Qt writes it in a box."""
    layout = QTextLayout(text, font)
    layout.beginLayout()
    line = layout.createLine()
    layout.endLayout()
    wide, (x, y) = line.horizontalAdvance(), box.at((align + 1) / 2, 0.5)
    start = x - wide * (align + 1) / 2, y + (line.ascent() - line.descent()) / 2
    return Label(text, *start, wide, color, font.family(), font.pixelSize(), font.bold())


@lru_cache(maxsize=1024)
def _label_in_box(
    family: str, text: str, box: Box, size: float, *, bold: bool, align: int
) -> Label:
    """Return a label without a color, so that all themes share it."""
    font = _font(family, size, bold=bold)
    text = QFontMetricsF(font).elidedText(text, Qt.TextElideMode.ElideRight, box.w)
    return aligned_label(text, box, font, "", align)


@attrs.frozen
class QtTypeface:
    """The ``Typeface`` of an installed font family."""

    family: str

    def width(self, text: str, size: float, *, bold: bool = False) -> float:
        """Return the width of a text."""
        return _width(self.family, text, size, bold=bold)

    def line_parts(self, text: str) -> tuple[str, ...]:
        """Split a text wherever a line can end."""
        return line_parts(text)

    def without_middle(self, text: str, size: float, most: float, *, bold: bool = False) -> str:
        """Return a text that is at most ``most`` wide."""
        metrics = QFontMetricsF(_font(self.family, size, bold=bold))
        return metrics.elidedText(text, Qt.TextElideMode.ElideMiddle, most)

    def in_box(
        self, text: str, box: Box, size: float, color: str, *, bold: bool = False, align: int = 0
    ) -> Label:
        """Return a line, shortened to fit a box."""
        label = _label_in_box(self.family, text, box, size, bold=bold, align=align)
        return replace(label, color=color)

    def around(
        self,
        text: str,
        at: Point,
        size: float,
        color: str,
        *,
        bold: bool = False,
        most: float = inf,
    ) -> Label:
        """Return a text whose capitals are centered on a point."""
        font = _font(self.family, size, bold=bold)
        metrics = QFontMetricsF(font)
        if (wide := metrics.horizontalAdvance(text)) > most:
            text = metrics.elidedText(text, Qt.TextElideMode.ElideRight, most)
            wide = metrics.horizontalAdvance(text)
        start = at[0] - wide / 2, at[1] + metrics.capHeight() / 2
        return Label(text, *start, wide, color, self.family, font.pixelSize(), bold)
