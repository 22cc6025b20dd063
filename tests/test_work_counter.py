"""Tests that the counter of work sees the backtracking of regular expressions."""

import re
from functools import partial

import pytest

from tests.work_counter import work_of


def growth(pattern: str) -> float:
    shorter, longer = (work_of(partial(re.search, pattern, "a" + " " * n)) for n in (50, 100))
    return longer / shorter


@pytest.mark.slow
@pytest.mark.parametrize("pattern", [r"\s+x", r"a.*?\s*x", r"a(?=( *) *x)", r"(?: |y)*+x"])
def test_the_work_of_a_quadratic_pattern_grows_fourfold(pattern: str) -> None:
    assert growth(pattern) > 3


@pytest.mark.parametrize("pattern", [r"\s{1,3}x", r"a\s*+\s*x", r"a(?>\s*)\s*x", r"(?<! ) +x"])
def test_the_work_of_a_linear_pattern_doubles(pattern: str) -> None:
    assert 1 < growth(pattern) < 2.2
