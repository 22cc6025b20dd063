"""Draws the ring around an object that can answer a question on the stage."""

from typing import Literal

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import (
    Drawing,
    Figure,
    Stroke,
    circle,
    polylines,
    rounded_from_top,
    segment,
)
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


def answer_ring(box: Box, mark: AnswerMark, theme: Theme, corner: float) -> Drawing:
    """Draw a mark along the edge of a box with round corners."""
    inks = {"right": theme.good, "missed": theme.good, "wrong": theme.broken}
    ink = theme.broken if mark == "deleted" else inks.get(mark, theme.accent)
    width = (1.8 if mark == "candidate" else 3.0) * theme.stroke
    # The ring of an entry replaces its outline.
    yield Figure(rounded_from_top(box, corner), Stroke(theme.surface, width))
    yield Figure(rounded_from_top(box, corner), Stroke(ink, width, (2.0, 1.4) * (mark == "missed")))
    if mark == "deleted":
        inner = box.grown(-5, -5)
        yield Figure(segment(inner.at(0, 1), inner.at(1, 0)), Stroke(ink, 0.5 * width))
    if mark not in _STROKES:
        return
    inset = max(0.3 * corner, 0.5 * BADGE)
    at = box.moved(-inset, inset).at(1, 0)
    fill, line = (theme.surface, ink) if mark == "missed" else (ink, theme.surface)
    yield Figure(circle(*at, BADGE), Stroke(line, 1.5), fill)
    if mark == "marked":
        yield Figure(circle(*at, 0.35 * BADGE), fill=line)
    for points in _STROKES[mark]:
        yield Figure(polylines(points, size=BADGE, at=at), Stroke(line, 1.8))
