"""Paints the visible part of the branch tree, and the time axis above the tree."""

from PySide6.QtCore import QLineF, QPointF, QRectF, Qt
from PySide6.QtGui import QColor, QFont, QFontMetricsF, QPainter, QPainterPath, QPen

from raftviz.ui.base.theme.chart_style import LEFT, Style, pen, write
from raftviz.ui.base.theme.icons import paint_flag, paint_shape
from raftviz.ui.base.theme.time_axis import Tick
from raftviz.ui.panels.branches.layout import TreePicture, TreeRow, TreeSizes


def tree_sizes(style: Style, width: float) -> TreeSizes:
    """Return the sizes of the tree's parts, such as the row height, for this widget width."""
    unit = style.unit
    names = min(max(0.42 * width, 110 * unit), 250 * unit)
    return TreeSizes(width, 40 * unit, 24 * unit, names, 10 * unit, unit)


def paint_tree(painter: QPainter, picture: TreePicture, style: Style, part: QRectF) -> None:
    """Paint the time axis and the visible rows of the tree."""
    apart_px = (48 if picture.times.unit else 84) * style.unit
    sizes, ticks = picture.sizes, picture.scale.ticks(apart_px, picture.times)
    painter.setRenderHint(QPainter.RenderHint.Antialiasing, on=True)
    first = max(0, int(part.top() // sizes.row))
    last = min(len(picture.rows), int(part.bottom() // sizes.row) + 1)
    painter.save()
    painter.setClipRect(QRectF(0, sizes.axis, sizes.width, part.height()))
    painter.translate(0, sizes.axis - part.top())
    for row in picture.rows[first:last]:
        if row.here:
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(QColor(style.theme.accent_soft))
            painter.drawRoundedRect(QRectF(*row.box).adjusted(4, 1, -4, -1), 6, 6)
    _paint_ground(painter, picture, ticks, style, part)
    # A branch below the visible part can start from a visible branch. So also paint the line that
    # connects these branches.
    for row in picture.rows[first:]:
        if row.turn is not None and row.turn < part.bottom():
            _paint_turn(painter, row, style, row.turn)
    for row in picture.rows[first:last]:
        _paint_track(painter, row, style)
        _paint_words(painter, row, style)
        if row.compare is not None:
            _paint_compare(painter, QRectF(*row.compare.box), style)
    for row in picture.rows[first:last]:
        if row.here:
            _paint_cursor(painter, picture.cursor_x, row.y, style)
    painter.restore()
    _paint_axis(painter, picture, ticks, style)


def _paint_ground(
    painter: QPainter, picture: TreePicture, ticks: tuple[Tick, ...], style: Style, part: QRectF
) -> None:
    painter.setPen(pen(style.theme.ring))
    for tick in ticks:
        x = picture.scale.x(tick.time_us)
        painter.drawLine(QLineF(x, part.top(), x, part.bottom()))
    accent = QColor(style.theme.accent)
    accent.setAlpha(110)
    painter.setPen(pen(accent, 1.2))
    painter.drawLine(QLineF(picture.cursor_x, part.top(), picture.cursor_x, part.bottom()))


def _stroke(row: TreeRow, style: Style, *, own: bool) -> QPen:
    width = (4.0 if row.here else 2.6) * style.unit
    if own:
        return pen(style.theme.branch(row.branch.label.color), width)
    return pen(style.theme.faint, 1.6 * style.unit, 2.0, 2.0)


def _paint_turn(painter: QPainter, row: TreeRow, style: Style, turn: float) -> None:
    """Paint the vertical line from the parent branch down to this branch."""
    round_px = min(8 * style.unit, max(row.x1 - row.x0, 0.0))
    path = QPainterPath(QPointF(row.x0, turn))
    path.lineTo(row.x0, row.y - 8 * style.unit)
    path.quadTo(row.x0, row.y, row.x0 + round_px, row.y)
    painter.setBrush(Qt.BrushStyle.NoBrush)
    painter.setPen(_stroke(row, style, own=row.segments[0].own))
    painter.drawPath(path)
    painter.setPen(Qt.PenStyle.NoPen)
    painter.setBrush(QColor(style.theme.branch(row.branch.label.color)))
    painter.drawEllipse(QPointF(row.x0, turn), 2.4 * style.unit, 2.4 * style.unit)


def _paint_track(painter: QPainter, row: TreeRow, style: Style) -> None:
    corner = 8 * style.unit if row.turn is not None else 0.0
    for at, segment in enumerate(row.segments):
        x0 = segment.x0 + (corner if at == 0 else 0.0)
        if segment.x1 > x0:
            painter.setPen(_stroke(row, style, own=segment.own))
            painter.drawLine(QLineF(x0, row.y, segment.x1, row.y))
    paint_shape(
        painter, style.theme, row.branch.label.color, max(row.x1, row.x0), row.y, 4.2 * style.unit
    )
    for flag in row.flags:
        several = len(flag.marked) > 1
        paint_flag(painter, style.theme, flag.x, flag.y, 9 * style.unit, several=several)
    for x in row.broken:
        radius = 4.6 * style.unit
        painter.setPen(pen(style.theme.broken, 1.8 * style.unit))
        painter.setBrush(QColor(style.theme.surface))
        painter.drawEllipse(QPointF(x, row.y), radius, radius)
        arm = 0.5 * radius
        for sign in (-1, 1):
            painter.drawLine(QLineF(x - arm, row.y - sign * arm, x + arm, row.y + sign * arm))


def _paint_words(painter: QPainter, row: TreeRow, style: Style) -> None:
    theme, box = style.theme, QRectF(*row.name_box)
    swatch = box.left() - 11 * style.unit
    paint_shape(painter, theme, row.branch.label.color, swatch, box.center().y(), 4.6 * style.unit)
    font = QFont(style.bold)
    font.setBold(row.here)
    metrics = QFontMetricsF(font)
    note = " ✎" if row.branch.label.note else ""
    room = box.width() - metrics.horizontalAdvance(note)
    words = metrics.elidedText(row.name, Qt.TextElideMode.ElideMiddle, room)
    write(painter, box, words + note, font, theme.text, LEFT)
    detail, right = QRectF(*row.detail_box), Qt.TextElideMode.ElideRight
    words = QFontMetricsF(style.small).elidedText(row.detail, right, detail.width())
    write(painter, detail, words, style.small, theme.muted, LEFT)


def _paint_compare(painter: QPainter, box: QRectF, style: Style) -> None:
    painter.setPen(pen(style.theme.edge))
    painter.setBrush(QColor(style.theme.raised))
    painter.drawRoundedRect(box, 6, 6)
    write(painter, box, "Compare", style.small, style.theme.text)


def _paint_cursor(painter: QPainter, x: float, y: float, style: Style) -> None:
    """Paint a dot at the displayed time, larger than all other symbols of the branch."""
    painter.setPen(pen(style.theme.surface, 2.0 * style.unit))
    painter.setBrush(QColor(style.theme.accent))
    painter.drawEllipse(QPointF(x, y), 6 * style.unit, 6 * style.unit)


def _paint_axis(
    painter: QPainter, picture: TreePicture, ticks: tuple[Tick, ...], style: Style
) -> None:
    theme, scale, sizes = style.theme, picture.scale, picture.sizes
    painter.fillRect(QRectF(0, 0, sizes.width, sizes.axis), QColor(theme.surface))
    painter.setPen(pen(theme.edge))
    y = sizes.axis - 1
    painter.drawLine(QLineF(scale.left, y, scale.right, y))
    metrics, free_from = QFontMetricsF(style.small), 0.0
    for tick in ticks:
        x, wide = scale.x(tick.time_us), metrics.horizontalAdvance(tick.label)
        left = min(x - wide / 2, sizes.width - wide - 2)
        if left >= free_from:
            box = QRectF(left, 0, wide + 1, y - 2)
            write(painter, box, tick.label, style.small, theme.muted)
            free_from = left + wide + 6
    box = QRectF(sizes.margin, 0, scale.left - sizes.margin, y - 2)
    title = "Time (ms)" if picture.times.unit else "Time"
    write(painter, box, title, style.small, theme.muted, LEFT)
    if scale.fold_us:  # Two short lines mark the end of the compressed part of the time axis.
        painter.setPen(pen(theme.muted, 1.3 * style.unit))
        for aside in (-2.5, 1.5):
            x = scale.fold_x + aside * style.unit
            painter.drawLine(QLineF(x - 2, y + 3, x + 2, y - 5))
