"""Draws the symbols of servers, clients, votes and cut links.

The symbols are centered on the point (0, 0). The caller moves the painter and enables antialiasing.
"""

from math import atan2, degrees, floor, inf, pi

from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import QColor, QFont, QFontMetricsF, QPainter, QPainterPath, QPen

from raftviz.core.sim.host import Status
from raftviz.core.sim.members import ClusterRole
from raftviz.ui.base.theme import chart_style
from raftviz.ui.base.theme.chart_style import LEFT, colored, paint_not_durable, write
from raftviz.ui.base.theme.short_terms import short_terms
from raftviz.ui.base.theme.theme import TermColor, Theme
from raftviz.ui.stage.ring import symbol_data
from raftviz.ui.stage.ring.badges import MARK

CENTER = QPointF(0, 0)


def font_of(family: str, size: float, *, bold: bool = False) -> QFont:
    """Return a font with the given height in logical pixels."""
    font = QFont(family)
    font.setPixelSize(max(7, round(size)))
    font.setBold(bold)
    return font


def pen(color: str, width: float, *dashes: float) -> QPen:
    """Return a pen that draws lines with round ends.

    ``dashes`` are the lengths of dashes and gaps, as multiples of ``width``.
    """
    made = chart_style.pen(color, width, *dashes)
    made.setCapStyle(Qt.PenCapStyle.RoundCap)
    made.setJoinStyle(Qt.PenJoinStyle.RoundJoin)
    return made


def words(
    p: QPainter, text: str, x: float, y: float, font: QFont, color: str, *, most: float = inf
) -> None:
    """Draw a text centered on a point. If it is wider than ``most``, use a smaller font."""
    metrics = QFontMetricsF(font)
    if (wide := metrics.horizontalAdvance(text)) > most:
        font = font_of(font.family(), floor(font.pixelSize() * most / wide), bold=font.bold())
        metrics = QFontMetricsF(font)
        text = metrics.elidedText(text, Qt.TextElideMode.ElideMiddle, most + 2)
    p.setFont(font)
    p.setPen(QColor(color))
    at = QPointF(x - metrics.horizontalAdvance(text) / 2, y + metrics.capHeight() / 2)
    p.drawText(at, text)


def lines(*strokes: tuple[tuple[float, float], ...], size: float = 1.0) -> QPainterPath:
    """Return a path of connected lines for each stroke. ``size`` multiplies all coordinates."""
    path = QPainterPath()
    for stroke in strokes:
        path.addPolygon([QPointF(x, y) * size for x, y in stroke])
    return path


def tick(size: float) -> QPainterPath:
    """Return the path of a check mark. It is 1.15 times as wide as ``size``."""
    return lines(((-0.55, 0.05), (-0.12, 0.48), (0.6, -0.42)), size=size)


def cross(size: float) -> QPainterPath:
    """Return the path of a cross. ``size`` is half its width."""
    return lines(((-1, -1), (1, 1)), ((1, -1), (-1, 1)), size=size)


def crown(width: float, height: float) -> QPainterPath:
    """Return the path of a crown with three points. Its bottom is at y = 0."""
    half = width / 2
    right = ((0.42, -0.36), (1, -0.78), (0.8, 0))
    left = tuple((-x, y) for x, y in reversed(right))
    path = lines(tuple((x * half, y * height) for x, y in (*left, (0, -1), *right)))
    path.closeSubpath()
    return path


# Servers

_TERM_Y = 0.54
"""The vertical position of a server's term, as a fraction of the server's radius."""

_OUTLINES: dict[ClusterRole, tuple[float, ...]] = {
    "candidate": (2.0, 2.6, 1.7),
    "pre-candidate": (1.4, 6.0, 2.0, 1.0, 2.0),
    "leader": (2.7,),
    "not a member": (1.4,),
}
"""The width and the dashes of a server's outline, for each role whose outline is not thin."""


def server(p: QPainter, face: symbol_data.ServerFace, theme: Theme, family: str) -> None:
    """Draw a server. The fill color shows the server's term, and the outline shows its role."""
    colors, radius = theme.term(face.term), face.radius
    down, small = face.status is Status.CRASHED, face.is_small
    outline = _outline(face, colors, theme)
    colored(p, outline, theme.raised if down else colors.fill).drawEllipse(CENTER, radius, radius)
    if face.role == "learner":
        inner = radius - 3.5 * outline.widthF()
        p.drawEllipse(CENTER, inner, inner)
    if face.lease:
        p.setPen(QPen(outline.color(), 0.35 * outline.widthF()))
        inner = radius - 1.4 * outline.widthF()
        p.drawEllipse(CENTER, inner, inner)
    ink = theme.muted if down else colors.on_fill
    y, size = (-0.26, 0.66) if small else (-0.28, 0.48)
    name = font_of(family, size * radius, bold=True)
    words(p, face.name, 0, y * radius, name, ink, most=1.7 * radius)
    if not small:
        role = font_of(family, 0.31 * radius, bold=face.role_words != "follower")
        words(p, face.role_words, 0, 0.17 * radius, role, ink, most=1.76 * radius)
    size, term = (0.5, face.term_words.replace("term ", "t")) if small else (0.28, face.term_words)
    font, term = font_of(family, size * radius), short_terms(term)
    words(p, term, 0, (_TERM_Y - 0.1 * small) * radius, font, ink, most=1.3 * radius)
    if face.role == "leader":
        # On small servers, the crown is on the outline.
        y, wide, high = (0.86, 0.62, 0.4) if small else (0.56, 0.46, 0.28)
        colored(p, pen(colors.line, max(1.0, 0.022 * radius)), colors.solid)
        p.drawPath(crown(wide * radius, high * radius).translated(0, -y * radius))
    if face.voters:
        voters_mark(p, face.voters, QPointF(-0.8, 0.8) * radius, 0.25 * radius, theme)
    if face.status is Status.PAUSED:
        _mark_paused(p, radius, theme)
    if face.unwritten and not down:
        half = QFontMetricsF(font).horizontalAdvance(term) / 2
        corner = QPointF(half + 0.2 * radius, (_TERM_Y - size / 2) * radius)
        paint_not_durable(p, corner, max(4.0, 0.17 * radius), theme)
    if face.broken:
        x, size = 0.74 * radius, 0.25 * radius
        colored(p, QPen(QColor(theme.surface), 1.5), theme.broken)
        p.drawEllipse(QPointF(x, -x), size, size)
        words(p, "!", x, -x, font_of(family, 1.4 * size, bold=True), theme.surface)


def _outline(face: symbol_data.ServerFace, colors: TermColor, theme: Theme) -> QPen:
    thin = max(1.2, 0.034 * face.radius) * theme.stroke
    if face.status is Status.CRASHED:
        return pen(theme.muted, 1.3 * thin, 0.01, 2.6)
    width, *dashes = _OUTLINES.get(face.role, (1.0,))
    color = theme.broken if face.broken else colors.line
    outline = chart_style.pen(color, width * thin, *dashes)
    if face.role == "not a member":
        quarter = 0.5 * pi * face.radius / outline.widthF()
        outline.setDashPattern([0.6 * quarter, 0.4 * quarter])
        outline.setDashOffset(0.3 * quarter)
    return outline


def _mark_paused(p: QPainter, radius: float, theme: Theme) -> None:
    """Draw a pause symbol at the lower right of the outline."""
    x = y = 0.74 * radius
    size = 0.25 * radius
    colored(p, QPen(QColor(theme.text), max(1.2, 0.03 * radius)), theme.surface)
    p.drawEllipse(QPointF(x, y), size, size)
    colored(p, None, theme.text)
    for side in (-1, 1):
        bar = QRectF(0, 0, 0.3 * size, 0.95 * size)
        bar.moveCenter(QPointF(x + side * 0.28 * size, y))
        p.drawRoundedRect(bar, 1, 1)


def voters_mark(
    p: QPainter, sets: symbol_data.VoterSets, at: QPointF, size: float, theme: Theme
) -> None:
    """Draw the symbol that shows whether a server votes during a membership change.

    The symbol is a circle around ``at`` with the radius ``size``. The left half is filled if the
    server is a voter of the old configuration. The right half is filled if it is a voter of the new
    configuration.
    """
    circle = QRectF(at.x() - size, at.y() - size, 2 * size, 2 * size)
    colored(p, None, theme.surface).drawEllipse(circle.adjusted(-1.5, -1.5, 1.5, 1.5))
    p.setBrush(QColor(theme.text))
    for half, start in (("old", 90), ("new", -90)):
        if sets in (half, "both"):
            p.drawPie(circle, 16 * start, 16 * 180)
    colored(p, QPen(QColor(theme.text), max(1.2, 0.14 * size))).drawEllipse(circle)
    p.setPen(QPen(QColor(theme.surface if sets == "both" else theme.text), max(1.0, 0.14 * size)))
    p.drawLine(at - QPointF(0, size), at + QPointF(0, size))


def voters_key(p: QPainter, key: symbol_data.VotersKey, theme: Theme, family: str) -> None:
    """Draw the legend that explains the symbols for old and new voters."""
    wide, high, size = key.box.w, key.box.h, key.size
    rows: tuple[tuple[symbol_data.VoterSets, str], ...] = (("old", key.old), ("new", key.new))
    for top, (sets, text) in zip((-high / 2, 0.0), rows, strict=True):
        at = QPointF(-wide / 2 + 0.5 * size, top + high / 4)
        voters_mark(p, sets, at, 0.42 * size, theme)
        room = QRectF(-wide / 2 + MARK * size, top, wide, high / 2)
        write(p, room, text, font_of(family, size), theme.text, LEFT)


def disk(p: QPainter, half: float) -> None:
    """Draw the symbol of a disk with the painter's current pen. ``half`` is half its width."""
    high = 0.87 * half
    lid = QRectF(-half, -high / 2, 2 * half, 0.55 * high)
    p.drawEllipse(lid)
    middle = lid.center().y()
    side = lines(((-half, middle), (-half, middle + high)))
    side.arcTo(QRectF(-half, lid.y() + high, 2 * half, lid.height()), 180, 180)
    side.lineTo(half, middle)
    p.drawPath(side)


def vote_pip(p: QPainter, pip: symbol_data.Pip, theme: Theme, _family: str = "") -> None:
    """Draw the symbol of a vote: granted, rejected, pending or impossible.

    A vote is impossible if the voter cannot receive the request or send its response. A granted
    pre-vote is not filled, because the server has not voted yet.
    """
    colors, r = theme.term(pip.picked.term), pip.reach
    width, granted = max(1.2, 0.16 * r), pip.state == "granted"
    is_filled = granted and not pip.picked.is_pre_vote
    outline = QPen(QColor(colors.line if granted else theme.muted), width)
    if pip.state == "cannot":
        outline.setStyle(Qt.PenStyle.DotLine)
    colored(p, outline, colors.solid if is_filled else theme.surface).drawEllipse(CENTER, r, r)
    if pip.state == "coming":
        colored(p, None, theme.muted)
        for x in (-0.48, 0.0, 0.48):
            p.drawEllipse(QPointF(x * r, 0), 0.15 * r, 0.15 * r)
        return
    mark, color, thick = {
        "granted": (tick(0.85 * r), colors.on_solid if is_filled else theme.text, 1.5),
        "refused": (cross(0.4 * r), theme.text, 1.3),
        "cannot": (lines(((-0.42, 0.42), (0.42, -0.42)), size=r), theme.muted, 1.0),
    }[pip.state]
    colored(p, pen(color, thick * width)).drawPath(mark)


def rules_mark(p: QPainter, mark: symbol_data.RulesMark, theme: Theme, family: str) -> None:
    """Draw the badge that appears while deliberate bugs are enabled: a broken line and a text."""
    w, h, size = mark.box.w, mark.box.h, mark.size
    colored(p, QPen(QColor(theme.text), 1.3 * theme.stroke, Qt.PenStyle.DashLine), theme.raised)
    p.drawRoundedRect(QRectF(-w / 2, -h / 2, w, h), 0.5 * h, 0.5 * h)
    left = -w / 2 + 0.75 * size
    line = lines(((0, 0.16), (0.42, -0.16)), ((0.72, 0.16), (1.14, -0.16)), size=size)
    colored(p, pen(theme.text, 0.15 * size)).drawPath(line.translated(left, 0))
    room = QRectF(left + 1.5 * size, -h / 2, w, h)
    write(p, room, mark.words, font_of(family, size, bold=True), theme.text, LEFT)


def client(p: QPainter, sign: symbol_data.ClientSign, theme: Theme, family: str) -> None:
    """Draw a client: a rounded rectangle with its name and the command of its current request."""
    wide, high = sign.half
    colored(p, QPen(QColor(theme.muted), max(1.3, 0.06 * high) * theme.stroke), theme.surface)
    p.drawRoundedRect(QRectF(-wide, -high, 2 * wide, 2 * high), 0.35 * high, 0.35 * high)
    # Many clients share a corner. Each of them then has room only for its name.
    is_wide = high >= 13
    name = f"client {sign.name}" if is_wide and wide > 2 * high else sign.name
    y = -0.4 * high if sign.command and is_wide else 0.0
    font = font_of(family, (0.68 if is_wide else 1.1) * high, bold=True)
    words(p, name, 0, y, font, theme.text, most=2 * wide - 3)
    if y:
        text, font = f"waits for {sign.command}", font_of(family, 0.62 * high)
        words(p, text, 0, 0.46 * high, font, theme.text, most=2 * wide - 8)


def cut(p: QPainter, mark: symbol_data.CutMark, size: float, theme: Theme) -> None:
    """Draw the symbol for a cut link: two bars across the link.

    If messages are lost in only one direction, draw an arrow and a bar instead.
    """
    p.save()
    p.translate(mark.x, mark.y)
    p.rotate(degrees(atan2(mark.uy, mark.ux)))
    colored(p, pen(theme.text, max(1.6, 0.15 * size)))
    if mark.both:
        p.drawPath(lines(((-0.62, -0.5), (-0.62, 0.5)), ((0.62, -0.5), (0.62, 0.5)), size=size))
    else:
        # The arrow points in the direction in which messages are lost. It ends before the bar that
        # stands for the cut.
        arrow = lines(((-0.2, 0), (-1.25, 0.55), (-1.25, -0.55)), size=size)
        p.fillPath(arrow, QColor(theme.text))
        p.drawPath(lines(((0.15, -0.8), (0.15, 0.8)), size=size))
    p.restore()
