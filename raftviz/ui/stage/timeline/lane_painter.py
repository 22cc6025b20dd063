"""Paints the chart of the timeline: the lines of the servers, and the messages between them.

Messages are arrows. If there are too many messages, dark areas show when most of them were sent.
"""

from collections import defaultdict

import numpy as np
from PySide6.QtCore import QLineF, QPointF, QRectF, Qt
from PySide6.QtGui import QBrush, QColor, QImage, QPainter, QPen

from raftviz.system.immutable import value
from raftviz.ui.base.theme.chart_style import Style, colored, pen
from raftviz.ui.base.theme.event_codes import DOWN, Fate, Kind, RoleCode, StatusCode
from raftviz.ui.stage.timeline.marker_painter import crosses, paint_clearly
from raftviz.ui.stage.timeline.scene import DENSE_ABOVE, Arrows, Band, Density, TimelinePicture

_SMOOTH_BELOW = 1_200
"""If the chart has more lines than this, antialiasing is off, because it would be too slow."""

_ENDS_BELOW = 350
"""If the chart has more arrows than this, they have no arrowheads."""

_DASHES = {RoleCode.LEARNER: (2.6, (5.0, 1.6)), RoleCode.NOT_A_MEMBER: (1.4, (8.0, 6.0))}
"""The widths and dash patterns of the lines of servers that do not vote."""

_THICKNESS = {RoleCode.LEADER: 1.0, RoleCode.CANDIDATE: 0.72, RoleCode.PRE_CANDIDATE: 0.72}
"""The thickness of a server's line while it has this role. For other roles, the line is thin."""


def crowd(legs: int) -> int:
    """Return how much to simplify a chart with this number of messages: from 0 (not at all) to 3."""
    return (legs > _ENDS_BELOW) + (legs > _SMOOTH_BELOW) + (legs > DENSE_ABOVE)


def paint_chart(painter: QPainter, picture: TimelinePicture, style: Style) -> None:
    """Paint the part of the timeline that stays the same when the displayed time changes.

    The stripes in striped areas scroll with the time axis. New parts of the chart then match the
    old parts beside them.
    """
    painter.setBrushOrigin(QPointF(-picture.scale.start_us / picture.scale.us_per_px % 8, 0))
    chart = _Chart(painter, picture, style)
    chart.ground()
    if picture.density is not None:
        chart.density(picture.density)
    if picture.arrows is not None:
        chart.arrows(picture.arrows)
    for band in picture.bands:
        chart.band(band)
    if picture.arrows is not None:
        chart.ends(picture.arrows)


@value(eq=False)
class _Chart:
    painter: QPainter
    picture: TimelinePicture
    style: Style

    def smooth(self, *, on: bool) -> None:
        self.painter.setRenderHint(QPainter.RenderHint.Antialiasing, on=on)

    def ground(self) -> None:
        """Paint the background, the lines of the time axis and the lines of the servers."""
        painter, theme, picture = self.painter, self.style.theme, self.picture
        lanes, wide = picture.lanes, picture.scale.width
        self.smooth(on=False)
        painter.setPen(pen(theme.ring))
        for tick in picture.ticks:
            x = round(picture.scale.x(tick.time_us))
            painter.drawLine(QLineF(x, lanes.top, x, lanes.foot))
        for server in range(1, lanes.servers + 1):
            painter.drawLine(QLineF(0, int(lanes.y(server)), wide, int(lanes.y(server))))
        begin, end = max(0.0, picture.begin_x), min(picture.head_x, wide)
        before = begin if picture.begins_later else 0.0
        for left, right in ((max(0.0, picture.head_x), wide), (0.0, before)):
            if right > left:
                area = QRectF(left, lanes.top, right - left, lanes.height)
                painter.fillRect(area, QColor(theme.raised))
        painter.setPen(pen(theme.edge))
        painter.drawLine(QLineF(0, lanes.foot, wide, lanes.foot))
        if not lanes.is_compact:
            painter.setPen(pen(theme.link))
            painter.drawLine(QLineF(begin, round(lanes.y(0)), end, round(lanes.y(0))))

    # Arrows

    def arrows(self, arrows: Arrows) -> None:
        """Paint the lines of all messages."""
        style, legs = self.style, self.picture.legs
        self.smooth(on=legs <= _SMOOTH_BELOW)
        lines: defaultdict[tuple[int, int], list[QLineF]] = defaultdict(list)
        held_lines: list[QLineF] = []
        ends = (arrows.x0, arrows.y0, arrows.x1, arrows.y1)
        kinds = (arrows.kind, arrows.term, arrows.held)
        table = zip(*(column.tolist() for column in (*kinds, *ends)), strict=True)
        for kind, term, held, *line in table:
            (held_lines if held else lines[kind, term]).append(QLineF(*line))
        for kind, term in sorted(lines):
            self.painter.setPen(self.message_pen(Kind(kind), term))
            self.painter.drawLines(lines[kind, term])
        if held_lines:
            # Messages that an action holds back are dotted lines with a pause symbol.
            self.painter.setPen(pen(style.theme.muted, 1.4 * style.unit, 1.2, 2.4))
            self.painter.drawLines(held_lines)
            high, gap = 4.2 * style.unit, 1.9 * style.unit
            places = [(line.x1() + side, line.y1()) for line in held_lines for side in (-gap, gap)]
            bars = [QLineF(x, y - high, x, y + high) for x, y in places]
            paint_clearly(self.painter, bars, style, 1.5, 3.4)

    def message_pen(self, kind: Kind, term: int) -> QPen:
        """Return the pen for messages. In a compact chart, they are paler than the servers' lines."""
        style, picture = self.style, self.picture
        if not picture.lanes.is_compact:
            return style.message_pen(kind, term, plain=picture.legs > _ENDS_BELOW)
        return pen(style.line_color(term, 0.5) if kind.end else style.theme.ring)

    def ends(self, arrows: Arrows) -> None:
        """Paint arrowheads for received messages, bars for rejections, and crosses for lost messages."""
        self.smooth(on=True)
        lost, is_compact = np.flatnonzero(arrows.fate == Fate.LOST), self.picture.lanes.is_compact
        if len(lost) <= _SMOOTH_BELOW:
            points = zip(arrows.x1[lost].tolist(), arrows.y1[lost].tolist(), strict=True)
            if is_compact:
                self.painter.setPen(pen(self.style.theme.faint))
                self.painter.drawLines(crosses(points, 2.0 * self.style.unit))
            else:
                lines = crosses(points, 3.6 * self.style.unit)
                paint_clearly(self.painter, lines, self.style, 1.5, 3.6)
        if is_compact or self.picture.legs > _ENDS_BELOW:
            return
        arrived = (arrows.fate == Fate.ARRIVED) | (arrows.fate == Fate.WAITS)
        for row in np.flatnonzero(arrived).tolist():
            kind = Kind(int(arrows.kind[row]))
            if kind.end:
                color = self.style.line_color(int(arrows.term[row]), kind.strength)
                ends = (arrows.x0, arrows.y0, arrows.x1, arrows.y1)
                line = QLineF(*(float(column[row]) for column in ends))
                self.end(line, color, bar=kind.end == "bar")

    def end(self, line: QLineF, color: QColor, *, bar: bool) -> None:
        """Paint an arrowhead or a bar at the end of a message's line."""
        unit, length = self.style.unit, max(line.length(), 1e-6)
        along = QPointF(line.dx() / length, line.dy() / length)
        across = QPointF(-along.y(), along.x())
        # The colored band of the receiver covers the end of the arrow. So the arrowhead ends at the
        # edge of the band.
        tip = line.p2() - along * 2.5
        if bar:
            self.painter.setPen(pen(color, 1.8 * unit))
            side = across * (4.0 * unit)
            self.painter.drawLine(QLineF(tip - side, tip + side))
        else:
            back, side = tip - along * (6.5 * unit), across * (2.8 * unit)
            colored(self.painter, None, color).drawPolygon([tip, back + side, back - side])

    def density(self, density: Density) -> None:
        """Paint how many messages are sent between neighboring servers.

        Darker pixels mean more messages.
        """
        image = _density_image(density, self.style)
        self.smooth(on=False)
        self.painter.setRenderHint(QPainter.RenderHint.SmoothPixmapTransform, on=False)
        lanes, width = self.picture.lanes, self.picture.scale.width
        for gap in range(lanes.servers):
            target = QRectF(0, lanes.y(gap), width, lanes.y(gap + 1) - lanes.y(gap))
            self.painter.drawImage(target, image, QRectF(0, gap, width / density.column_px, 1))

    # Bands

    def band(self, band: Band) -> None:
        """Paint a part of a server's line. It shows the server's term, role and status."""
        painter, style, theme = self.painter, self.style, self.style.theme
        y = self.picture.lanes.y(band.lane)
        left, right = max(band.x0, -20.0), min(band.x1, self.picture.scale.width + 20.0)
        if right <= left:
            return
        self.smooth(on=True)
        if band.status == StatusCode.UNKNOWN:
            return
        if band.status in DOWN:
            dots = pen(theme.muted, 1.6 * style.unit, 1.5, 2.5)
        elif band.role in _DASHES and band.status == StatusCode.UP:
            width, dashes = _DASHES[RoleCode(band.role)]
            color = style.line_color(band.term) if band.term else QColor(theme.muted)
            dots = pen(color, width * style.unit, *dashes)
        else:
            thick = style.band_px(self.picture.lanes, _THICKNESS.get(RoleCode(band.role), 0.3))
            self.bar(band, QRectF(left, y - thick / 2, right - left, thick))
            return
        dots.setDashOffset((left - band.x0) / dots.widthF())
        for line in (pen(theme.surface, 3.0), dots):
            painter.setPen(line)
            painter.drawLine(QLineF(left, y, right, y))

    def bar(self, band: Band, box: QRectF) -> None:
        """Paint the line of a server that votes as a bar."""
        theme, colors = self.style.theme, self.style.theme.term(band.term)
        asks = band.role in (RoleCode.CANDIDATE, RoleCode.PRE_CANDIDATE)
        if band.status == StatusCode.PAUSED:
            ground = QColor(theme.surface)
        elif asks or band.role == RoleCode.LEADER:
            ground = QColor(colors.fill if asks else colors.solid)
        else:
            ground = QColor(colors.line if band.term else theme.faint)
        edge = pen(colors.line if band.term else theme.faint, 1.0)
        has_edge = box.width() > 2 and ground != edge.color()
        corner = min(3.0, box.height() / 2)
        colored(self.painter, edge if has_edge else None, ground)
        self.painter.drawRoundedRect(box, corner, corner)
        if asks and band.status == StatusCode.UP:
            is_candidate = band.role == RoleCode.CANDIDATE
            pattern = Qt.BrushStyle.BDiagPattern if is_candidate else Qt.BrushStyle.Dense6Pattern
            stripes = colored(self.painter, None, QBrush(QColor(colors.line), pattern))
            stripes.drawRect(box.adjusted(0.5, 0.5, -0.5, -0.5))


def _density_image(density: Density, style: Style) -> QImage:
    gaps, columns = density.weight.shape
    # Use the average of neighboring columns. Otherwise, regular heartbeats would look like stripes.
    padded = np.pad(density.weight, ((0, 0), (2, 2)), mode="edge")
    even = sum(
        part * padded[:, at : at + columns] for at, part in enumerate((0.1, 0.25, 0.3, 0.25, 0.1))
    )
    strength = np.sqrt(even / max(float(np.max(even)), 1e-9))
    alpha = np.where(even > 0, 30.0 + 190.0 * strength, 0.0)
    known = np.unique(density.term)
    lines = [style.line_color(int(term), 0.7) for term in known]
    palette = np.array([(line.red(), line.green(), line.blue()) for line in lines])
    color = palette[np.searchsorted(known, density.term)]
    pixels = np.empty((gaps, columns, 4), dtype=np.uint8)
    pixels[..., :3] = color[None, :, ::-1] * (alpha[..., None] / 255.0)
    pixels[..., 3] = alpha
    # QImage uses the bytes, but does not keep them in memory. So copy the image.
    form = QImage.Format.Format_ARGB32_Premultiplied
    return QImage(pixels.tobytes(), columns, gaps, 4 * columns, form).copy()
