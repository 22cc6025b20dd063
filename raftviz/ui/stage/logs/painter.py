"""Paints the pieces of the logs. Pieces that look the same are painted once and then copied."""

from collections.abc import Iterable

from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import QBrush, QColor, QFontMetricsF, QPainter

from raftviz.ui.base.theme.chart_style import (
    CENTER,
    LEFT,
    RIGHT,
    Style,
    colored,
    paint_not_durable,
    paint_selection,
    pen,
)
from raftviz.ui.base.theme.entry_tile import paint_tile, sized_font, write_fitted
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.pixmap_cache import PixmapCache
from raftviz.ui.stage.logs.layout import LogGrid
from raftviz.ui.stage.logs.model import LogsTable
from raftviz.ui.stage.logs.pieces import (
    AreaLook,
    CopiesLook,
    Look,
    Piece,
    SignLook,
    SnapshotLook,
    TextLook,
    TileLook,
)
from raftviz.ui.stage.logs.scene import SELECTION_GAP, logs_pieces

_CRASHED = 0.7
"""The opacity of the entries of a crashed server."""

_CORNERS = {
    "next_index": ((0.5, 0), (1, 1), (0, 1)),
    "crown": ((0, 0.1), (0.28, 0.5), (0.5, 0), (0.72, 0.5), (1, 0.1), (0.88, 1), (0.12, 1)),
}
"""The outlines of signs, in parts of their width and height."""


def paint_logs(
    painter: QPainter,
    table: LogsTable,
    grid: LogGrid,
    style: Style,
    selected: int,
    kept: PixmapCache,
    *,
    time_us: float | None = None,
) -> None:
    """Paint the visible part of the logs. Without ``time_us``, nothing is shown in motion.

    ``selected`` is the selected server. ``kept`` stores the images of pieces.
    """
    paint_pieces(painter, logs_pieces(table, grid, selected), style, kept, time_us)


def paint_pieces(
    painter: QPainter,
    pieces: Iterable[Piece],
    style: Style,
    kept: PixmapCache,
    time_us: float | None = None,
) -> None:
    """Paint pieces where they are at ``time_us``."""
    theme, family = style.theme, style.font.family()
    painter.setRenderHint(QPainter.RenderHint.Antialiasing, on=True)

    def paint(painter: QPainter, box: QRectF) -> None:
        paint_look(painter, piece.look, box, theme, family)

    for piece in pieces:
        box, opacity = piece.at(time_us)
        if opacity == 1:
            kept.paint(painter, QRectF(*box), piece.look, paint)
        elif opacity:
            painter.setOpacity(opacity)
            kept.paint(painter, QRectF(*box), piece.look, paint)
            painter.setOpacity(1.0)


def paint_look(painter: QPainter, look: Look, box: QRectF, theme: Theme, family: str) -> None:
    """Paint one piece in a box."""
    match look:
        case TileLook():
            _tile(painter, look, box, theme, family)
        case TextLook():
            _text(painter, look, box, theme, family)
        case AreaLook(ink, line, dotted):
            color, corner = getattr(theme, ink), min(7.0, box.width() / 2)
            outline = pen(color, line, *((1.5, 2.0) if dotted else ())) if line else None
            colored(painter, outline, None if line else color).drawRoundedRect(box, corner, corner)
        case SnapshotLook():
            _snapshot(painter, look, box, theme, family)
        case CopiesLook():
            _copies(painter, look, box, theme)
        case SignLook():
            _sign(painter, look, box, theme)


def _tile(painter: QPainter, look: TileLook, box: QRectF, theme: Theme, family: str) -> None:
    opacity = painter.opacity()
    painter.setOpacity(opacity * (_CRASHED if look.crashed else 1.0))
    entry, committed = look.entry, look.committed
    paint_tile(
        painter,
        box,
        entry,
        theme,
        family,
        committed=committed,
        pale=look.pale,
        struck=look.struck,
        has_term=look.has_term,
    )
    painter.setOpacity(opacity)
    if not look.durable:
        paint_not_durable(painter, box.topRight(), max(7.0, box.height() / 4), theme)


def _text(painter: QPainter, look: TextLook, box: QRectF, theme: Theme, family: str) -> None:
    color, align = getattr(theme, look.ink), (LEFT, CENTER, RIGHT)[look.align + 1]
    if look.framed:
        corner = box.height() / 2
        colored(painter, pen(color, 1.0), theme.surface).drawRoundedRect(box, corner, corner)
        box = box.adjusted(2, 0, -2, 0)
    if not look.wraps:
        write_fitted(painter, box, look.text, family, look.size, color, bold=look.bold, align=align)
        return
    flags = Qt.TextFlag.TextWordWrap | Qt.AlignmentFlag.AlignTop
    font = sized_font(family, look.size, bold=look.bold)
    while (
        font.pixelSize() > 9
        and QFontMetricsF(font).boundingRect(box, flags, look.text).height() > box.height() + 2
    ):
        font.setPixelSize(font.pixelSize() - 1)
    painter.setFont(font)
    colored(painter, color).drawText(box.adjusted(0, 0, 0, 2), flags, look.text)


def _snapshot(
    painter: QPainter, look: SnapshotLook, box: QRectF, theme: Theme, family: str
) -> None:
    stripes = QBrush(QColor(theme.link), Qt.BrushStyle.BDiagPattern)
    for fill in (QBrush(QColor(theme.raised)), stripes):
        colored(painter, pen(theme.muted, 1.2), fill).drawRoundedRect(box, 6, 6)
    wide = QFontMetricsF(sized_font(family, look.size)).horizontalAdvance(look.text) + 4
    label = QRectF(0, 0, min(wide, box.width() - 2), min(1.5 * look.size, box.height() - 3))
    label.moveCenter(box.center())
    painter.fillRect(label, QColor(theme.raised))
    write_fitted(painter, label, look.text, family, look.size, theme.text)


def _copies(painter: QPainter, look: CopiesLook, box: QRectF, theme: Theme) -> None:
    colors, pitch = theme.term(look.term), min(box.width() / look.needed, box.height())
    for at in range(look.needed):
        middle = box.center() + QPointF(pitch * (at - (look.needed - 1) / 2), 0)
        line, fill = (colors.line, colors.solid) if at < look.known else (theme.muted, None)
        colored(painter, pen(line, 1.2), fill).drawEllipse(middle, 0.36 * pitch, 0.36 * pitch)


def _sign(painter: QPainter, look: SignLook, box: QRectF, theme: Theme) -> None:
    if look.shape == "selection":
        gap = SELECTION_GAP
        paint_selection(painter, box.adjusted(gap, gap, -gap, -gap), theme, round_ends=False)
    elif look.shape == "match_index":
        colored(painter, None, theme.text).drawEllipse(box)
    else:
        color = theme.term(look.term).line if look.shape == "crown" else theme.accent
        points = [QPointF(x * box.width(), y * box.height()) for x, y in _CORNERS[look.shape]]
        colored(painter, None, color).drawPolygon([box.topLeft() + point for point in points])
