"""Draws the symbols of servers, clients, notes and islands.

The symbols are centered on the point (0, 0). The caller moves the painter and enables antialiasing.
"""

from math import floor, inf

from PySide6.QtCore import QLineF, QPointF, QRectF, Qt
from PySide6.QtGui import QColor, QFont, QFontMetricsF, QPainter, QPainterPath, QPen

from raftviz.core.sim.host import Status
from raftviz.ui.base.theme import chart_style
from raftviz.ui.base.theme.chart_style import colored, paint_not_durable, paint_stripes
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.stage.model.servers import BOLD_TONES
from raftviz.ui.stage.ring import symbol_data
from raftviz.ui.stage.ring.layout_types import line_height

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
    """Draw a text centered on a point. If it is wider than ``most``, shorten it."""
    metrics = QFontMetricsF(font)
    if metrics.horizontalAdvance(text) > most:
        text = metrics.elidedText(text, Qt.TextElideMode.ElideRight, most)
    p.setFont(font)
    p.setPen(QColor(color))
    p.drawText(QPointF(x - metrics.horizontalAdvance(text) / 2, y + metrics.capHeight() / 2), text)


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


def crown(p: QPainter, face: symbol_data.ServerFace, theme: Theme) -> None:
    """Draw the crown of a leader. Its outline shows while it is not yet on the leader's disc."""
    colors, half = theme.term(face.color), crown_size(face) / 2
    right = ((0.42, 0.1), (1, -0.5), (0.8, 0.62))
    path = lines((*((-x, y) for x, y in reversed(right)), (0, -0.72), *right), size=half)
    path.closeSubpath()
    inks = (
        (colors.solid, colors.on_solid) if face.has_crown_inside else (theme.surface, colors.line)
    )
    colored(p, pen(inks[0], 0.42 * half)).drawPath(path)
    colored(p, None, inks[1]).drawPath(path)


def crown_size(face: symbol_data.ServerFace) -> float:
    """Return the width of a leader's crown."""
    return 1.5 * face.font if face.has_crown_inside else 0.8 * face.radius


def server(p: QPainter, face: symbol_data.ServerFace, theme: Theme, family: str) -> None:
    """Draw a server: a disc in the color of its term, which is filled for a leader, and pale otherwise."""
    colors, radius, disc = theme.term(face.color), face.radius, QPainterPath()
    disc.addEllipse(CENTER, radius, radius)
    fill, ink = (colors.solid, colors.on_solid) if face.has_crown else (colors.fill, colors.on_fill)
    outline = pen(blend(fill, colors.line, 0.5), theme.stroke)
    if face.status is Status.CRASHED:
        fill, ink, outline = (
            theme.surface,
            theme.muted,
            pen(theme.muted, 1.8 * theme.stroke, 0.01, 3),
        )
    elif face.role in {"learner", "not a member"}:
        fill = fill if face.role == "learner" else theme.surface
        outline = pen(colors.line, 1.3 * theme.stroke, 4, 4)
    colored(p, None, fill).drawPath(disc)
    if face.status is not Status.CRASHED:
        paint_stripes(
            p, disc, face.stripes, blend(fill, theme.surface, 0.3 if face.has_crown else 0.9)
        )
    colored(p, pen(theme.broken, 3 * theme.stroke) if face.is_broken else outline).drawPath(disc)
    _write_in_server(p, face, family, ink)
    if face.votes:
        _votes(p, face, theme)
    corner, size = QPointF(0.72, 0.72) * radius, 0.24 * radius
    if face.status is Status.PAUSED and not face.shows_word:
        colored(p, pen(theme.text, 1.2), theme.surface).drawEllipse(corner, size, size)
        pause(p, corner, 0.45 * size, theme.text)
    if face.is_writing:
        paint_not_durable(p, QPointF(0.86, -0.86) * radius, 1.5 * size, theme)


def _write_in_server(p: QPainter, face: symbol_data.ServerFace, family: str, ink: str) -> None:
    room, pitch = face.radius / face.font, (1.12 if len(face.lines) > 1 else 1.2) * face.font
    size = face.font * min(1.35, max(1.0, 0.48 * room)) if room >= 1 else 0.95 * face.radius
    y = pitch * (face.has_crown_inside - len(face.lines)) / 2 - 0.5
    font, most = (
        font_of(family, size, bold=True),
        (1.5 if len(face.lines) > 1 else 1.8) * face.radius,
    )
    # The names in recordings can be long.
    if (wide := QFontMetricsF(font).horizontalAdvance(face.name)) > most:
        font = font_of(family, max(min(size, 10), floor(size * most / wide)), bold=True)
        name = QFontMetricsF(font).elidedText(face.name, Qt.TextElideMode.ElideMiddle, most + 4)
    else:
        name = face.name
    words(p, name, 0, y - 1.5 * bool(face.lines), font, ink)
    for at, line in enumerate(face.lines, start=1):
        words(p, line, 0, y + at * pitch + 0.5, font_of(family, face.font), ink)


def _votes(p: QPainter, face: symbol_data.ServerFace, theme: Theme) -> None:
    """Draw a segment for each vote on the rim of a candidate. As many as the majority needs are thick."""
    radius, thick, share = face.vote_radius, max(3.0, 0.15 * face.radius), 360 / len(face.votes)
    rim, gap = QRectF(-radius, -radius, 2 * radius, 2 * radius), min(share / 3, 600 / radius)
    line, empty = theme.term(face.color).line, blend(theme.surface, theme.muted, 0.3)
    for at, vote in enumerate(face.votes):
        pens = [pen(empty, thick if at < (face.needed or len(face.votes)) else 0.3 * thick)]
        if vote == "granted":
            pens = [
                pen(line, thick),
                *[pen(theme.surface, 0.4 * thick)] * (face.role == "pre-candidate"),
            ]
        for arc_pen in pens:  # Qt counts angles in sixteenths of a degree, and counterclockwise.
            start, span = round(16 * (90 - at * share - gap / 2)), round(16 * (gap - share))
            colored(p, arc_pen).drawArc(rim, start, span)


def pause(p: QPainter, at: QPointF, half: float, color: str) -> None:
    """Draw two bars around a point, for a paused server or a held message. ``half`` is half their height."""
    p.setPen(chart_style.pen(color, 0.62 * half))
    for x in (-0.6 * half, 0.6 * half):
        p.drawLine(QLineF(x, -half, x, half).translated(at))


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


def note(p: QPainter, sign: symbol_data.NoteSign, theme: Theme, family: str) -> None:
    """Draw the lines beside a server."""
    step = line_height(sign.font)
    for at, (text, tone) in enumerate(sign.lines):
        font, y = font_of(family, sign.font, bold=tone in BOLD_TONES), (at + 0.5) * step
        words(p, text, 0, y - sign.box.h / 2, font, getattr(theme, tone), most=sign.box.w + 4)


def island(p: QPainter, sign: symbol_data.IslandSign, theme: Theme, family: str) -> None:
    """Draw the region of an island with its size, and whether it can commit."""
    box, caption, can_commit = sign.box, sign.area.caption, sign.island.can_commit
    tint = blend(
        theme.surface, theme.good if can_commit else theme.muted, 0.075 + 0.03 * theme.dark
    )
    outline = pen(theme.edge, theme.stroke) if theme.stroke > 1 else None
    corner = min(1.8 * sign.font, box.w / 2, box.h / 2)
    colored(p, outline, tint).drawRoundedRect(
        QRectF(-box.w / 2, -box.h / 2, *box[2:]), corner, corner
    )
    if caption.h:
        step, most = line_height(sign.font), box.w - 4
        y = box.h / 2 - caption.h + step * (1.0 if can_commit is None else 0.5)
        font = font_of(family, sign.font, bold=True)
        words(p, sign.island.size_words, 0, y, font, theme.text, most=most)
        if can_commit is not None:
            text, ink = ("can commit", theme.good) if can_commit else ("cannot commit", theme.muted)
            words(p, text, 0, y + step, font_of(family, sign.font), ink, most=most)


def rules_mark(p: QPainter, mark: symbol_data.RulesMark, theme: Theme, family: str) -> None:
    """Draw the badge that appears while deliberate bugs are enabled: a broken line and a text."""
    w, h, size = mark.box.w, mark.box.h, mark.size
    colored(p, QPen(QColor(theme.text), 1.3 * theme.stroke, Qt.PenStyle.DashLine), theme.raised)
    p.drawRoundedRect(QRectF(-w / 2, -h / 2, w, h), 0.5 * h, 0.5 * h)
    left = -w / 2 + 0.75 * size
    line = lines(((0, 0.16), (0.42, -0.16)), ((0.72, 0.16), (1.14, -0.16)), size=size)
    colored(p, pen(theme.text, 0.15 * size)).drawPath(line.translated(left, 0))
    words(p, mark.words, 0.75 * size, 0, font_of(family, size), theme.text)


def client(p: QPainter, sign: symbol_data.ClientSign, theme: Theme, family: str) -> None:
    """Draw a client: a rounded rectangle with its name and the command for which it waits."""
    (wide, high), name, command = sign.half, sign.client.name, sign.client.command
    colored(p, pen(theme.faint, 1.1 * theme.stroke), theme.surface)
    p.drawRoundedRect(QRectF(-wide, -high, 2 * wide, 2 * high), 0.4 * high, 0.4 * high)
    # Many clients share a corner. Each of them then has room only for its name.
    font, most = font_of(family, min(sign.font, 1.6 * high)), 2 * wide - 4
    y = -0.6 * sign.font if command and high >= 1.2 * sign.font else 0.0
    text = f"client {name}" if wide > 2.6 * sign.font else name
    if (
        y
        and QFontMetricsF(font).horizontalAdvance(asking := f"{text} → {sign.client.asked}") <= most
    ):
        text = asking
    words(p, text, 0, y, font, theme.muted if y else theme.text, most=most)
    if y:
        waits = f"waits for {command}"
        fits = QFontMetricsF(font).horizontalAdvance(waits) <= most
        words(p, waits if fits else f"{command} ?", 0, -y, font, theme.text, most=most)
