"""The marks of the objects that can answer a question."""

from typing import get_args

import pytest

from raftviz.ui.base.theme.answer_mark import (
    BADGE,
    CROSS,
    TICK,
    AnswerMark,
    answer_glyph,
)
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import circle, polylines
from raftviz.ui.base.theme.theme import LIGHT


@pytest.mark.parametrize("mark", get_args(AnswerMark))
def test_only_an_unmarked_candidate_is_dashed(mark):
    figures = answer_glyph(Box(0, 0, 40, 40), mark, LIGHT, 6)
    assert any(it.stroke and it.stroke.dashes for it in figures) == (mark == "candidate")


@pytest.mark.parametrize(("mark", "sign"), [("right", TICK), ("missed", TICK), ("wrong", CROSS)])
def test_each_verdict_is_a_disc_with_a_tick_or_a_cross(mark, sign):
    figures = answer_glyph(Box(0, 0, 40, 40), mark, LIGHT, 20)
    contours = [circle(34, 6, BADGE), polylines(*sign, size=BADGE, at=(34, 6))]
    assert [figure.contour for figure in figures] == contours


def test_a_missed_object_does_not_look_like_a_chosen_one():
    right, missed = (
        next(answer_glyph(Box(0, 0, 40, 40), mark, LIGHT, 20)) for mark in ("right", "missed")
    )
    assert right.fill != missed.fill
