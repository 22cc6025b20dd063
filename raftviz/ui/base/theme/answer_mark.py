"""Paints the ring around an object that can answer a question on the stage."""

from typing import Literal

from PySide6.QtCore import QPointF, QRectF
from PySide6.QtGui import QPainter

from raftviz.ui.base.theme.chart_style import colored, pen
from raftviz.ui.base.theme.theme import Theme

AnswerMark = Literal["candidate", "pointed", "deleted", "marked", "right", "wrong", "missed"]

BADGE = 8.0
"""The radius of the sign on the ring, in pixels. With it, the marks differ without their colors, too."""

_STROKES = {
    "right": (((-0.48, 0.02), (-0.12, 0.38), (0.48, -0.34)),),
    "wrong": (((-0.36, -0.36), (0.36, 0.36)), ((-0.36, 0.36), (0.36, -0.36))),
    "missed": (((-0.5, 0), (0.5, 0)), ((0, -0.5), (0, 0.5))),
    "marked": (),
}


def paint_answer_mark(
    p: QPainter, box: QRectF, mark: AnswerMark, theme: Theme, corner: float
) -> None:
    """Paint a mark along the edge of a box with round corners."""
    inks = {"right": theme.good, "missed": theme.good, "wrong": theme.broken}
    ink = theme.broken if mark == "deleted" else inks.get(mark, theme.accent)
    width = (1.8 if mark == "candidate" else 3.0) * theme.stroke
    # The ring of an entry replaces its outline.
    colored(p, pen(theme.surface, width)).drawRoundedRect(box, corner, corner)
    colored(p, pen(ink, width, *(2.0, 1.4) * (mark == "missed"))).drawRoundedRect(
        box, corner, corner
    )
    if mark == "deleted":
        inner = box.adjusted(5, 5, -5, -5)
        colored(p, pen(ink, 0.5 * width)).drawLine(inner.bottomLeft(), inner.topRight())
    if mark not in _STROKES:
        return
    inset = max(0.3 * corner, 0.5 * BADGE)
    at = box.topRight() + QPointF(-inset, inset)
    fill, line = (theme.surface, ink) if mark == "missed" else (ink, theme.surface)
    colored(p, pen(line, 1.5), fill).drawEllipse(at, BADGE, BADGE)
    if mark == "marked":
        colored(p, None, line).drawEllipse(at, 0.35 * BADGE, 0.35 * BADGE)
    for stroke in _STROKES[mark]:
        colored(p, pen(line, 1.8)).drawPolyline([at + QPointF(*point) * BADGE for point in stroke])
