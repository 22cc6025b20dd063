"""The icons of the window. They are drawn as paths, so that they can have any color and size."""

import re
from collections.abc import Callable

from PySide6.QtCore import QLineF, QPointF, QRectF, Qt
from PySide6.QtGui import QColor, QIcon, QPainter, QPainterPath, QPen, QPixmap, QPolygonF

from raftviz.ui.base.theme.theme import Shape, Theme, branch_color

_GRID = 24.0
"""The width and height of the coordinate system in which all icons are drawn."""

_SIZE = 20
"""The width and height of an icon in pixels."""

_FILLED = {
    "play": "M 7 3 L 22 12 L 7 21 Z",
    "pause": "B 6 5 4.4 14 1 1 B 13.6 5 4.4 14 1 1",
    "step": "M 5 5 L 15 12 L 5 19 Z R 16.5 5 2.5 14",
    "step-back": "M 19 5 L 9 12 L 19 19 Z R 5 5 2.5 14",
}
_STROKED = {
    "restart": "S 5 5 14 14 50 A 5 5 14 14 50 290 M 16.5 3.5 L 16.5 7.5 L 12.5 7.5",
}
"""The path of each icon. ``_path`` defines the letters."""


def _path(data: str) -> QPainterPath:
    """Return the path for a text of letters and coordinates, as in SVG files."""
    path = QPainterPath()
    methods: dict[str, Callable[..., object]] = {
        "M": path.moveTo,
        "L": path.lineTo,
        "C": path.cubicTo,
        "Z": path.closeSubpath,
        "R": path.addRect,
        "B": path.addRoundedRect,
        "S": path.arcMoveTo,
        "A": path.arcTo,
    }
    for letter, numbers in re.findall(r"([A-Z])([^A-Z]*)", data):
        methods[letter](*map(float, numbers.split()))
    return path


def icon(name: str, color: str) -> QIcon:
    """Return the icon with this name and color."""

    def paint(painter: QPainter) -> None:
        painter.scale(_SIZE / _GRID, _SIZE / _GRID)
        if name in _FILLED:
            painter.fillPath(_path(_FILLED[name]), QColor(color))
        else:
            pen = QPen(QColor(color), 2.2)
            pen.setCapStyle(Qt.PenCapStyle.RoundCap)
            painter.setPen(pen)
            painter.drawPath(_path(_STROKED[name]))

    return painted_icon(_SIZE, paint)


def painted_icon(size: int, paint: Callable[[QPainter], None]) -> QIcon:
    """Return an icon of ``size`` pixels. It is sharp on high-resolution screens, too."""
    made = QIcon()
    for ratio in (1.0, 1.5, 2.0):
        pixmap = QPixmap(round(size * ratio), round(size * ratio))
        pixmap.setDevicePixelRatio(ratio)
        pixmap.fill(Qt.GlobalColor.transparent)
        with QPainter(pixmap) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            paint(painter)
        made.addPixmap(pixmap)
    return made


def shape_path(shape: Shape, x: float, y: float, radius: float) -> QPainterPath:
    """Return the outline of a branch symbol. All shapes look equally large at the same radius."""
    path = QPainterPath()
    if shape == "square":
        path.addRect(QRectF(x - 0.86 * radius, y - 0.86 * radius, 1.72 * radius, 1.72 * radius))
    elif shape == "triangle":
        path.addPolygon(_polygon(x, y, radius, (0, -1.1), (1.05, 0.8), (-1.05, 0.8)))
        path.closeSubpath()
    elif shape == "diamond":
        path.addPolygon(_polygon(x, y, radius, (0, -1.2), (1.2, 0), (0, 1.2), (-1.2, 0)))
        path.closeSubpath()
    else:
        path.addEllipse(QPointF(x, y), radius, radius)
    if shape == "ring":
        path.addEllipse(QPointF(x, y), 0.5 * radius, 0.5 * radius)
    return path


def _polygon(x: float, y: float, radius: float, *corners: tuple[float, float]) -> QPolygonF:
    return QPolygonF([QPointF(x + dx * radius, y + dy * radius) for dx, dy in corners])


def paint_shape(
    painter: QPainter, theme: Theme, place: int, x: float, y: float, radius: float
) -> None:
    """Paint the symbol of a branch. ``place`` is the number of the branch's color in the theme."""
    painter.setPen(Qt.PenStyle.NoPen)
    painter.setBrush(QColor(theme.branch(place)))
    painter.drawPath(shape_path(branch_color(place).shape, x, y, radius))


def paint_flag(
    painter: QPainter, theme: Theme, x: float, y: float, size: float, *, several: bool
) -> None:
    """Paint the flag of a bookmark, or two flags if there are ``several`` bookmarks.

    The lower end of the flagpole is at (x, y).
    """
    painter.setPen(QPen(QColor(theme.accent), max(1.2, 0.13 * size)))
    painter.drawLine(QLineF(x, y, x, y - 1.3 * size))
    painter.setBrush(QColor(theme.accent))
    for offset in (0.3, 0.0) if several else (0.0,):
        left = x + offset * size
        corners = ((0, -1.3), (0.95, -0.95), (0, -0.6))
        points = [QPointF(left + dx * size, y + dy * size) for dx, dy in corners]
        painter.setPen(QPen(QColor(theme.surface), 0.8) if several else Qt.PenStyle.NoPen)
        painter.drawPolygon(QPolygonF(points))


def branch_icon(theme: Theme, place: int, size: int = 16) -> QIcon:
    """Return the branch symbol as an icon for menus and buttons."""
    return painted_icon(
        size, lambda painter: paint_shape(painter, theme, place, size / 2, size / 2, 0.32 * size)
    )
