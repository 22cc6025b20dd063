"""Paints the pieces of the logs. Pieces that look the same are painted once and then copied."""

from collections.abc import Iterable
from functools import partial
from math import hypot

from PySide6.QtCore import QPointF, QRectF
from PySide6.QtGui import QPainter, QPainterPath

from raftviz.ui.base.theme.answer_mark import BADGE, paint_answer_mark
from raftviz.ui.base.theme.chart_style import (
    CENTER,
    LEFT,
    RIGHT,
    Style,
    colored,
    paint_not_durable,
    pen,
)
from raftviz.ui.base.theme.entry_tile import TileLook, paint_tile, write_line
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.base.widgets.pixmap_cache import NoCache, PixmapCache
from raftviz.ui.stage.logs.layout import LogsRoom, grid_for
from raftviz.ui.stage.logs.model import logs_table
from raftviz.ui.stage.logs.pieces import (
    AnswerLook,
    BandLook,
    BlockLook,
    FrameLook,
    Look,
    Piece,
    SignLook,
    TextLook,
)
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.model.frame import StageFrame

_SMALLEST_PX, _PROJECTED_PX = 12, 18
_CORNER = 7.0

_OUTLINES = {
    "next_index": ((0.5, 0), (1, 1), (0, 1)),
    "crown": ((0, 0.1), (0.28, 0.5), (0.5, 0), (0.72, 0.5), (1, 0.1), (0.88, 1), (0.12, 1)),
}
_STROKES = {
    "match": (((0.27, 0.52), (0.44, 0.69), (0.74, 0.33)),),
    "mismatch": (((0.3, 0.3), (0.7, 0.7)), ((0.3, 0.7), (0.7, 0.3))),
    "paused": (((0.3, 0.1), (0.3, 0.9)), ((0.7, 0.1), (0.7, 0.9))),
    "commit_index": (((0, 0), (0.78, 0), (0.78, 1), (0, 1)),),
}
"""The outlines and the lines of signs, in parts of their width and height."""


def logs_room(width: float, height: float, style: Style, *, centered: bool = False) -> LogsRoom:
    """Return the room of the logs with the text sizes of a style."""
    least = _PROJECTED_PX if style.theme.text_scale > 1 else _SMALLEST_PX
    return LogsRoom(width, height, round(_SMALLEST_PX * style.unit), least, centered)


def paint_logs(painter: QPainter, frame: StageFrame, room: LogsRoom, style: Style) -> None:
    """Paint the logs of a frame, without a widget."""
    table = logs_table(frame.state, frame.subject)
    paint_pieces(painter, logs_pieces(table, grid_for(table, room)), style, NoCache(), frame)


def paint_pieces(
    painter: QPainter,
    pieces: Iterable[Piece],
    style: Style,
    kept: PixmapCache,
    frame: StageFrame | None = None,
) -> None:
    """Paint pieces where they are in a frame. Without a frame, they are at rest."""
    theme, family = style.theme, style.font.family()
    painter.setRenderHint(QPainter.RenderHint.Antialiasing, on=True)

    def paint(painter: QPainter, box: QRectF) -> None:
        paint_look(painter, piece.look, box, theme, family)

    for piece in pieces:
        motion, box = piece.motion, QRectF(*piece.box)
        rest = motion.remaining(frame) if motion and frame else 0.0
        if motion is None or motion.kind == "glide":
            kept.paint(
                painter,
                box.translated(0, rest * motion.distance) if motion else box,
                piece.look,
                paint,
            )
        elif motion.kind == "grow":
            painter.save()
            if rest:
                painter.setClipRect(box.adjusted(-2, -2, -rest * motion.distance, 2))
            kept.paint(painter, box, piece.look, paint)
            painter.restore()
        elif rest:
            # The copy is small on its way, and grows into its slot.
            shrunk = 0.3 * (1 - (1 - rest) ** 6)
            dx, dy = shrunk * box.width(), shrunk * box.height()
            paint(painter, box.adjusted(dx, dy, -dx, -dy).translated(0, rest * motion.distance))


def band_color(theme: Theme) -> str:
    """Return the color of the band of committed entries."""
    return blend(theme.surface, theme.muted, 0.2 if theme.dark else 0.14)


def paint_look(painter: QPainter, look: Look, box: QRectF, theme: Theme, family: str) -> None:
    """Paint one piece in a box."""
    match look:
        case TileLook():
            paint_tile(painter, box, look, theme, family)
        case TextLook(text, size, ink, align, bold):
            color, place = getattr(theme, ink), (LEFT, CENTER, RIGHT)[align + 1]
            write_line(painter, box, text, family, size, color, bold=bold, align=place)
        case FrameLook(ink, line):
            outline = pen(getattr(theme, ink), line * theme.stroke)
            colored(painter, outline).drawRoundedRect(box, _CORNER, _CORNER)
        case AnswerLook(mark):
            inset = BADGE + 0.65 * theme.stroke  # The ring covers the outline of the tile.
            tile = box.adjusted(inset, inset, -inset, -inset)
            paint_answer_mark(painter, tile, mark, theme, min(tile.width(), tile.height()) / 7)
        case BandLook():
            _band(painter, look, box, theme)
        case BlockLook():
            _block(painter, look, box, theme, family)
        case SignLook():
            _sign(painter, look, box, theme)


def _band(painter: QPainter, look: BandLook, box: QRectF, theme: Theme) -> None:
    points, y = [(look.left, 0.0)], 0.0
    for right, lower in look.steps:
        points += (right, y), (right, lower)
        y = lower
    points += (0.0, y), (0.0, look.steps[-2][1]), (look.left, look.steps[-2][1])
    outline = pen(theme.muted, 1.25 * theme.stroke) if theme.stroke > 1 else None
    colored(painter, outline, band_color(theme)).drawPath(
        _rounded(points).translated(box.topLeft())
    )


def _rounded(points: list[tuple[float, float]]) -> QPainterPath:
    """Return a polygon of horizontal and vertical lines, with round corners."""

    def neighbors(ring: list[tuple[float, float]]) -> list[tuple[tuple[float, float], ...]]:
        return [(ring[at - 1], point, ring[(at + 1) % len(ring)]) for at, point in enumerate(ring)]

    points = [point for before, point, _ in neighbors(points) if point != before]
    corners = [b for a, b, c in neighbors(points) if a[0] != c[0] and a[1] != c[1]]
    path = QPainterPath()
    for at, (before, (x, y), after) in enumerate(neighbors(corners)):
        start, end = (
            QPointF(x, y) + QPointF(a - x, b - y) * min(0.5, _CORNER / (hypot(a - x, b - y) or 1))
            for a, b in (before, after)
        )
        (path.lineTo if at else path.moveTo)(start)
        path.quadTo(QPointF(x, y), end)
    path.closeSubpath()
    return path


def _block(painter: QPainter, look: BlockLook, box: QRectF, theme: Theme, family: str) -> None:
    line = (1.0 if look.is_fold else 1.5) * theme.stroke
    outline = pen(theme.faint if look.is_fold else theme.muted, line, *(3, 2) * look.is_dashed)
    inner, corner = box.adjusted(1, 1, -1, -1), min(box.height(), box.width()) / 7
    colored(painter, outline, theme.surface).drawRoundedRect(inner, corner, corner)
    high = 1.2 * look.size
    for at, text in enumerate(look.lines):
        y = box.center().y() + (at - len(look.lines) / 2) * high
        room = QRectF(box.x() + 2, y, box.width() - 4, high)
        is_last = at == len(look.lines) - 1 and not look.is_fold
        write_line(painter, room, text, family, look.size, theme.text if is_last else theme.muted)
    if not look.lines:
        step = min(0.45 * look.size, box.width() / 4.5)
        for at in (-1, 0, 1):
            middle = box.center() + QPointF(at * step, 0)
            colored(painter, None, theme.muted).drawEllipse(middle, step / 4, step / 4)


def _placed(box: QRectF, points: tuple[tuple[float, float], ...]) -> list[QPointF]:
    return [box.topLeft() + QPointF(x * box.width(), y * box.height()) for x, y in points]


def _sign(painter: QPainter, look: SignLook, box: QRectF, theme: Theme) -> None:
    placed = partial(_placed, box)
    shape, line, edge = look.shape, 1.3 * theme.stroke, pen(theme.surface, 1.0)
    ink, corner = theme.text, min(box.width(), box.height()) / 7
    match shape:
        case "halo" | "row":
            color = blend(theme.accent_soft, theme.accent, 0.16 if shape == "halo" else 0.02)
            colored(painter, None, color).drawRoundedRect(box, 10, 10)
        case "slot":
            colored(painter, pen(theme.term(look.term).line, line, 1, 2.2))
            painter.drawRoundedRect(box.adjusted(1, 1, -1, -1), corner, corner)
        case "border":
            colored(painter, pen(theme.faint, line, 4, 3)).drawPolyline(
                placed(((0, 0.5), (1, 0.5)))
            )
        case "crashed":
            colored(painter, pen(theme.muted, 1.2 * line, 1, 1.2)).drawEllipse(box)
        case "memory":
            paint_not_durable(painter, box.topRight(), box.width(), theme)
        case "match_index" | "match":
            colored(painter, edge, ink).drawEllipse(box)
        case "mismatch":
            colored(painter, edge, ink).drawRoundedRect(box, 2, 2)
        case "crown" | "next_index":
            colors = (None, theme.term(look.term).line) if look.term else (edge, ink)
            colored(painter, *colors).drawPolygon(placed(_OUTLINES[shape]))
    ink = theme.surface if shape in ("match", "mismatch") else ink
    for points in _STROKES.get(shape, ()):
        colored(painter, pen(ink, 2.0 * min(theme.stroke, 1.3))).drawPolyline(placed(points))
