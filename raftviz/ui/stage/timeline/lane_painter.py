"""Paints the chart of the timeline: the lines of the servers, partitions, and the messages."""

from collections import defaultdict
from itertools import groupby

import attrs
from PySide6.QtCore import QLineF, QPointF, QRectF, Qt
from PySide6.QtGui import QBrush, QColor, QPainter, QPen

from raftviz.ui.base.theme.chart_style import Style, colored, pen
from raftviz.ui.base.theme.event_codes import DOWN, MessageCode, MessageFate, RoleCode, StatusCode
from raftviz.ui.base.theme.theme import blend
from raftviz.ui.stage.timeline.scene import Arrows, Band, Split, TimelinePicture
from raftviz.ui.stage.timeline.shown_messages import MessageStream

_DASHES = {RoleCode.LEARNER: (2.6, (5.0, 1.6)), RoleCode.NOT_A_MEMBER: (1.4, (8.0, 6.0))}
"""The widths and dash patterns of the lines of servers that do not vote."""

_STRONG = {
    MessageCode.HEARTBEAT: MessageCode.OTHER,
    MessageCode.HEARTBEAT_ANSWER: MessageCode.OTHER_ANSWER,
}
"""A heartbeat that is selected, or shown without the others, looks like any other message."""

_THIN = 0.2
_THICKNESS = {RoleCode.LEADER: 0.8, RoleCode.CANDIDATE: 1.0, RoleCode.PRE_CANDIDATE: 1.0}
"""The thickness of a server's line while it has this role. For other roles, the line is thin."""


def paint_chart(painter: QPainter, picture: TimelinePicture, style: Style) -> None:
    """Paint the part of the timeline that stays the same when the displayed time changes.

    The stripes in striped areas scroll with the time axis. New parts of the chart then match the
    old parts beside them.
    """
    painter.setBrushOrigin(QPointF(-picture.scale.start_us / picture.scale.us_per_px % 8, 0))
    chart = _Chart(painter, picture, style)
    chart.ground()
    for stream in picture.streams:
        chart.stream(stream)
    for split in picture.splits:
        chart.split(split)
    chart.arrows(picture.arrows, is_strong=not picture.has_heartbeats)
    for band in picture.bands:
        chart.band(band)


def paint_subject(
    painter: QPainter, picture: TimelinePicture, arrows: Arrows, style: Style
) -> None:
    """Paint messages with a halo, whether or not the chart shows them."""
    halo = QColor(style.theme.accent)
    halo.setAlpha(60)
    wide = pen(halo, 9 * style.unit)
    wide.setCapStyle(Qt.PenCapStyle.RoundCap)
    colored(painter, wide).drawLines(_lines(arrows))
    _Chart(painter, picture, style).arrows(arrows, is_strong=True)


def _lines(arrows: Arrows) -> list[QLineF]:
    ends = (column.tolist() for column in (arrows.x0, arrows.y0, arrows.x1, arrows.y1))
    return [QLineF(*line) for line in zip(*ends, strict=True)]


@attrs.frozen(eq=False)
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
        painter.setPen(pen(theme.grid))
        for tick in picture.ticks:
            x = round(picture.scale.x(tick.time_us))
            painter.drawLine(QLineF(x, lanes.top, x, lanes.bottom))
        for server in range(1, lanes.servers + 1):
            painter.drawLine(QLineF(0, int(lanes.y(server)), wide, int(lanes.y(server))))
        begin, end = max(0.0, picture.begin_x), min(picture.head_x, wide)
        before = begin if picture.begins_later else 0.0
        for left, right in ((max(0.0, picture.head_x), wide), (0.0, before)):
            if right > left:
                area = QRectF(left, lanes.top, right - left, lanes.height)
                painter.fillRect(area, QColor(theme.raised))
        painter.setPen(pen(theme.edge))
        painter.drawLine(QLineF(0, lanes.bottom, wide, lanes.bottom))
        if not lanes.is_compact:
            painter.setPen(pen(theme.link))
            painter.drawLine(QLineF(begin, round(lanes.y(0)), end, round(lanes.y(0))))

    def split(self, split: Split) -> None:
        """Paint an area behind each side. The largest side has the weakest tint."""
        lanes, theme = self.picture.lanes, self.style.theme
        left, right = max(split.x0, -20.0), min(split.x1, self.picture.scale.width + 20.0)
        largest, gap = max(split.sides, key=len), min(1.5, lanes.pitch / 12)
        side_of = {server: side for side in split.sides for server in side}
        self.smooth(on=True)
        for side, neighbors in groupby(sorted(side_of), side_of.get):
            servers = list(neighbors)
            top = lanes.y(servers[0]) - lanes.pitch / 2 + gap
            box = QRectF(left, top, right - left, len(servers) * lanes.pitch - 2 * gap)
            fill = QColor(theme.timer)
            fill.setAlphaF(0.13 if side == largest else 0.28)
            colored(self.painter, None, fill).drawRoundedRect(box, 5, 5)

    def stream(self, stream: MessageStream) -> None:
        """Paint a shaded area in the place of messages that are too dense for arrows."""
        scale, lanes, theme = self.picture.scale, self.picture.lanes, self.style.theme
        left = max(scale.x(stream.start_us), -20.0)
        right = min(scale.x(stream.end_us), self.picture.head_x, scale.width + 20.0)
        box = QRectF(QPointF(left, lanes.y(stream.top)), QPointF(right, lanes.y(stream.bottom)))
        color = blend(theme.surface, theme.term(stream.term).line, 0.26)
        self.smooth(on=True)
        self.painter.fillRect(box.adjusted(-1, -4, 1, 4), QColor(color))

    # Arrows

    def arrows(self, arrows: Arrows, *, is_strong: bool) -> None:
        """Paint messages. Unless ``is_strong`` is True, heartbeats are pale."""
        style = self.style
        self.smooth(on=True)
        alike: defaultdict[tuple[MessageCode, int, int], list[tuple[QLineF, int]]] = defaultdict(
            list
        )
        columns = (arrows.kind, arrows.term, arrows.fate, arrows.held, arrows.load)
        table = zip(_lines(arrows), *(column.tolist() for column in columns), strict=True)
        for line, number, term, fate, held, load in table:
            kind = MessageCode(number)
            if held:
                self.held(line)
            else:
                alike[_STRONG.get(kind, kind) if is_strong else kind, term, load].append(
                    (line, fate)
                )
        for (kind, term, load), some in sorted(alike.items()):
            stroke = style.message_pen(kind, term, load)
            self.painter.setPen(stroke)
            self.painter.drawLines([line for line, _ in some])
            for line, fate in some:
                if kind.end and fate in (MessageFate.ARRIVED, MessageFate.WAITS):
                    self.end(line, kind, stroke)
        for (kind, _, _), some in sorted(alike.items()):
            for line, fate in some:
                if fate == MessageFate.LOST:
                    self.cross(
                        line.p2(), style.theme.faint if kind in _STRONG else style.theme.text
                    )

    def held(self, line: QLineF) -> None:
        """Paint a message that an action holds back, as a dotted line after a pause symbol."""
        theme, unit, x, y = self.style.theme, self.style.unit, line.x1(), line.y1()
        colored(self.painter, pen(theme.muted, 1.4 * unit, 1.2, 2.4)).drawLine(line)
        self.painter.setPen(pen(theme.text, 1.5 * unit))
        for side in (-1.9 * unit, 1.9 * unit):
            self.painter.drawLine(QLineF(x + side, y - 4.2 * unit, x + side, y + 4.2 * unit))

    def cross(self, at: QPointF, color: str) -> None:
        """Paint the end of a lost message. The cross fits between two lanes."""
        arm = min(3.2 * self.style.unit, 0.2 * self.picture.lanes.pitch)
        self.painter.setPen(pen(color, 1.5 * self.style.unit))
        for corner in (QPointF(arm, arm), QPointF(arm, -arm)):
            self.painter.drawLine(QLineF(at - corner, at + corner))

    def end(self, line: QLineF, kind: MessageCode, stroke: QPen) -> None:
        """Paint an arrowhead, a bar or a dot at the end of a message's line."""
        unit, length = self.style.unit, max(line.length(), 1e-6)
        color, theme = stroke.color(), self.style.theme
        if kind.end == "dot":
            colored(self.painter, None, theme.good).drawEllipse(line.p2(), 3.6 * unit, 3.6 * unit)
            return
        along = QPointF(line.dx() / length, line.dy() / length)
        across = QPointF(-along.y(), along.x())
        # The receiver's band covers the end of the line. Leaders and candidates have thick bands.
        is_thick = kind.end == "bar" or kind is MessageCode.CLIENT_REQUEST
        edge = self.style.band_px(self.picture.lanes, 1.0 if is_thick else _THIN) / 2
        tip = line.p2() - along * min(edge / max(abs(along.y()), 0.05), length / 2)
        if kind.end == "bar":
            self.painter.setPen(pen(color, 1.8 * unit))
            side = across * (4.0 * unit)
            self.painter.drawLine(QLineF(tip - side, tip + side))
        elif stroke.widthF() < 3 * unit:  # a thicker line would hide its arrowhead
            half = 1.5 * unit + 0.6 * stroke.widthF()
            back, side = tip - along * (2.3 * half), across * half
            colored(self.painter, None, color).drawPolygon([tip, back + side, back - side])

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
            thick = style.band_px(self.picture.lanes, _THICKNESS.get(RoleCode(band.role), _THIN))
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
            ground = QColor(colors.fill if asks else colors.line)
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
