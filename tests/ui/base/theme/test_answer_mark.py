"""The rings around the objects that can answer a question."""

from typing import get_args

import pytest

from raftviz.ui.base.theme.answer_mark import AnswerMark, answer_ring
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.theme import LIGHT


@pytest.mark.parametrize("mark", get_args(AnswerMark))
def test_only_an_unmarked_candidate_is_dashed(mark):
    figures = answer_ring(Box(0, 0, 40, 40), mark, LIGHT, 6)
    assert any(it.stroke and it.stroke.dashes for it in figures) == (mark == "candidate")
