"""Draws the ring around an object that can answer a question on the stage.

A correct answer gets a star, and the student's mark on a wrong answer turns grey. On the stage, check marks and
crosses are the yes and no of servers, and red is harm.
"""

from math import cos, pi, sin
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

AnswerMark = Literal["candidate", "deleted", "marked", "right", "wrong", "missed"]

BADGE = 8.0
"""The radius of the sign on the ring, in pixels. With it, the marks differ without their colors, too."""

_STAR = tuple(
    (radius * sin(corner * pi / 5), -radius * cos(corner * pi / 5))
    for corner, radius in enumerate((1.0, 0.45) * 5 + (1.0,))
)


def answer_ring(box: Box, mark: AnswerMark, theme: Theme, corner: float) -> Drawing:
    """Draw a mark along the edge of a box with round corners. A mere candidate is dashed, like a possible move."""
    ink = _ink(mark, theme)
    width = (1.8 if mark == "candidate" else 3.0) * theme.stroke
    dashes = (3.0, 2.5) if mark == "candidate" else ()
    yield Figure(rounded_from_top(box, corner), Stroke(theme.surface, width + 2))
    yield Figure(rounded_from_top(box, corner), Stroke(ink, width, dashes))
    inset = max(0.3 * corner, 0.5 * BADGE)
    at = box.moved(-inset, inset).at(1, 0)
    if mark == "deleted":
        inner = box.grown(-5, -5)
        yield Figure(segment(inner.at(0, 1), inner.at(1, 0)), Stroke(ink, 0.5 * width))
    yield from _badge(at, mark, theme)


def _ink(mark: AnswerMark, theme: Theme) -> str:
    return theme.muted if mark == "wrong" else theme.accent


def _badge(at: tuple[float, float], mark: AnswerMark, theme: Theme) -> Drawing:
    """Draw the sign of a mark."""
    ink = _ink(mark, theme)
    if mark in ("marked", "wrong"):
        yield Figure(circle(*at, BADGE), Stroke(theme.surface, 1.5), ink)
        yield Figure(circle(*at, 0.35 * BADGE), fill=theme.surface)
    elif mark in ("right", "missed"):
        star = polylines(_STAR, size=1.2 * BADGE, at=at)
        yield Figure(star, Stroke(theme.surface, 4.0))
        yield Figure(star, Stroke(ink, 1.5), ink if mark == "right" else theme.surface)
