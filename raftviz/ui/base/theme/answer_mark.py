"""Draws the marks of a question on the stage: outlines before the answer, and a tick or a cross after it.

A cross is grey, because red on the stage means harm.
"""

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

VERDICTS = ("right", "wrong", "missed")
"""The marks that are a sign on a disc."""

BADGE = 10.0
"""The radius of the disc behind a tick or a cross, in pixels."""

TICK = (((-0.48, 0.04), (-0.12, 0.4), (0.5, -0.36)),)
CROSS = ((-0.36, -0.36), (0.36, 0.36)), ((0.36, -0.36), (-0.36, 0.36))


def answer_glyph(box: Box, mark: AnswerMark, theme: Theme, corner: float) -> Drawing:
    """Draw an outline around a box, or a tick or a cross on it. A candidate's outline is dashed."""
    if mark in VERDICTS:
        is_card = box.w > 3 * box.h  # It reaches the edge of the picture.
        inset = BADGE if is_card else 0.3 * max(corner, BADGE)
        yield from _verdict(box.moved(-inset, inset).at(1, 0), mark, theme)
        return
    width = (1.8 if mark == "candidate" else 3.0) * theme.stroke
    dashes = (3.0, 2.5) if mark == "candidate" else ()
    yield Figure(rounded_from_top(box, corner), Stroke(theme.surface, width + 2))
    yield Figure(rounded_from_top(box, corner), Stroke(theme.accent, width, dashes))
    if mark == "deleted":
        inner = box.grown(-5, -5)
        yield Figure(segment(inner.at(0, 1), inner.at(1, 0)), Stroke(theme.accent, 0.5 * width))


def _verdict(at: tuple[float, float], mark: AnswerMark, theme: Theme) -> Drawing:
    """Draw a tick or a cross on a chosen object. One that the student missed gets a tick on a hollow disc."""
    sign, color = (CROSS, theme.muted) if mark == "wrong" else (TICK, theme.good)
    fill, ink = (theme.surface, color) if mark == "missed" else (color, theme.surface)
    yield Figure(circle(*at, BADGE), Stroke(ink, 1.5), fill)
    yield Figure(polylines(*sign, size=BADGE, at=at), Stroke(ink, 2.2))
