"""The texts and symbols of which the figures of the proof consist, in the colors of the window."""

import math
import re
from collections.abc import Sequence
from itertools import pairwise
from typing import Literal

from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import QColor, QFont, QFontMetricsF, QPainter, QPainterPath, QPen

from raftviz.ui.base.theme.theme import LIGHT

FONT = "Noto Sans"
WIDTH, HEIGHT, MARGIN = 1280, 720, 48
INK, MUTED, RED, GREEN, BLUE = LIGHT.text, LIGHT.muted, LIGHT.broken, LIGHT.good, LIGHT.accent

LEFT, CENTER, RIGHT = 0.0, 0.5, 1.0
"""The part of a text's width that lies to the left of its position."""

STAR = "★"
"""Marks the committed entry. It is drawn as a shape, so that it looks the same in texts and logs."""

Point = tuple[float, float]
Relation = Literal["=", "<", "≤"]

_RELATIONS: dict[Relation, list[list[Point]]] = {
    "=": [[(-13, -6), (13, -6)], [(-13, 6), (13, 6)]],
    "<": [[(14, -14), (-14, 0), (14, 14)]],
    "≤": [[(14, -19), (-14, -6), (14, 7)], [(-14, 18), (14, 18)]],
}


def _path(points: Sequence[Point]) -> QPainterPath:
    path = QPainterPath()
    path.addPolygon([QPointF(*point) for point in points])
    return path


def _pen(color: str, width: float, *, dashed: bool = False) -> QPen:
    pen = QPen(QColor(color), width, c=Qt.PenCapStyle.RoundCap, j=Qt.PenJoinStyle.RoundJoin)
    if dashed:
        pen.setDashPattern([2.5, 2.5])
    return pen


class Canvas:
    """Draws on a page. A symbol's position is its center."""

    def __init__(self, painter: QPainter, lines: float = math.inf) -> None:
        self._painter = painter
        self.lines = lines
        """How many lines of its figure the page reveals. A picture keeps its conclusion for a later line."""

    def text(
        self,
        x: float,
        y: float,
        text: str,
        size: int = 28,
        color: str = INK,
        align: float = CENTER,
    ) -> None:
        """Write lines, of which the first has its middle at ``y``. Text between asterisks is bold."""
        font = QFont(FONT)
        font.setPixelSize(size)
        font.setHintingPreference(QFont.HintingPreference.PreferNoHinting)
        for row, line in enumerate(text.splitlines()):
            middle, pieces = y + row * size * 1.3, []
            for piece in filter(None, re.split(f"([*{STAR}])", line)):
                if piece == "*":
                    font.setBold(not font.bold())
                else:
                    width = size if piece == STAR else QFontMetricsF(font).horizontalAdvance(piece)
                    pieces.append((piece, QFont(font), width))
            left = x - align * sum(width for *_, width in pieces)
            for piece, piece_font, width in pieces:
                if piece == STAR:
                    self.star(left + width / 2, middle + size * 0.03, size / 2)
                else:
                    self._painter.setFont(piece_font)
                    self._painter.setPen(QColor(color))
                    self._painter.drawText(QPointF(left, middle + size * 0.36), piece)
                left += width

    def box(
        self,
        box: QRectF,
        fill: str = "",
        edge: str = "",
        radius: float = 16,
        *,
        dashed: bool = False,
    ) -> None:
        path = QPainterPath()
        path.addRoundedRect(box, radius, radius)
        if fill:
            self._painter.fillPath(path, QColor(fill))
        if edge:
            self._painter.strokePath(path, _pen(edge, 3, dashed=dashed))

    def disc(self, x: float, y: float, radius: float, fill: str, edge: str = "") -> None:
        self.box(around(x, y, 2 * radius, 2 * radius), fill, edge, radius)

    def line(self, points: Sequence[Point], color: str = MUTED, width: float = 4) -> None:
        self._painter.strokePath(_path(points), _pen(color, width))

    def arrow(self, start: Point, end: Point, color: str = MUTED) -> None:
        self._painter.save()
        self._painter.translate(*end)
        self._painter.rotate(math.degrees(math.atan2(end[1] - start[1], end[0] - start[0])))
        self.line([(-math.dist(start, end), 0), (-16, 0)], color, 5)
        self._painter.fillPath(_path([(0, 0), (-22, -12), (-22, 12)]), QColor(color))
        self._painter.restore()

    def bracket(self, left: float, right: float, y: float, label: str, color: str = INK) -> None:
        """Draw a bracket with a label below the things between ``left`` and ``right``."""
        self.line([(left, y - 12), (left, y), (right, y), (right, y - 12)], color, 3)
        self.text((left + right) / 2, y + 30, label, 30, color)

    def _shape(self, points: Sequence[Point], fill: str, edge: str) -> None:
        path = _path(points)
        path.closeSubpath()
        self._painter.fillPath(path, QColor(fill))
        self._painter.strokePath(path, _pen(edge, 1.8))

    def star(self, x: float, y: float, radius: float, *, missing: bool = False) -> None:
        corners = [(radius * (0.48 if at % 2 else 1), at * math.pi / 5) for at in range(10)]
        points = [(x + far * math.sin(turn), y - far * math.cos(turn)) for far, turn in corners]
        if missing:
            self._shape(points, LIGHT.surface, MUTED)
            far = 0.85 * radius
            self.line([(x - far, y + far), (x + far, y - far)], RED, max(4, radius / 7))
        else:
            self._shape(points, LIGHT.gold, LIGHT.gold_edge)

    def crown(self, x: float, y: float, size: float) -> None:
        corners = (-0.8, 0.6), (-1, -0.5), (-0.45, 0), (0, -0.7), (0.45, 0), (1, -0.5), (0.8, 0.6)
        points = [(x + size * right, y + size * down) for right, down in corners]
        self._shape(points, LIGHT.gold, LIGHT.gold_edge)

    def verdict(self, x: float, y: float, *, good: bool) -> None:
        """Draw a tick or a cross."""
        self.disc(x, y, 20, GREEN if good else RED)
        tick, cross = [[(-9, 1), (-3, 8), (9, -7)]], [[(-7, -7), (7, 7)], [(-7, 7), (7, -7)]]
        for stroke in tick if good else cross:
            self.line([(x + right, y + down) for right, down in stroke], LIGHT.surface)

    def relation(self, x: float, y: float, relation: Relation, color: str = INK) -> None:
        for stroke in _RELATIONS[relation]:
            self.line([(x + right, y + down) for right, down in stroke], color, 5)

    def server(self, x: float, y: float, name: str, radius: float, leads: int = 0) -> None:
        """Draw a server. ``leads`` is the term in which it is the leader, or 0."""
        colors, size = LIGHT.term(leads), min(34, round(radius * 1.05))
        if leads:
            self.crown(x, y - radius * 1.12, radius * 0.5)
            self.disc(x, y, radius, colors.solid)
        else:
            self.disc(x, y, radius, LIGHT.surface, LIGHT.faint)
        self.text(x, y, f"*{name}*", size, colors.on_solid if leads else INK)

    def entry(self, box: QRectF, term: int, *, starred: bool = False, solid: bool = False) -> None:
        """Draw a log entry. As in the window, a solid entry is known to be committed."""
        colors = LIGHT.term(term)
        self.box(box, colors.solid if solid else colors.fill, colors.line, 10)
        label = f"*t{term}*{STAR if starred else ''}"
        self.text(box.center().x(), box.center().y(), label, 30, colors.on_solid if solid else INK)


def around(x: float, y: float, width: float, height: float) -> QRectF:
    """Return the rectangle with this center."""
    return QRectF(x - width / 2, y - height / 2, width, height)


def middles(positions: Sequence[float]) -> list[float]:
    """Return the middle between each position and the next."""
    return [(first + second) / 2 for first, second in pairwise(positions)]
