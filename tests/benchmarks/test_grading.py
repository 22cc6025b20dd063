"""Tests of the benchmark for grading."""

import pytest

from raftviz.benchmarks import grading
from raftviz.teaching.homework import quiz_pool


@pytest.mark.long
def test_the_files_of_the_benchmark_are_graded_without_problems(monkeypatch):
    monkeypatch.setattr(quiz_pool, "POOL_SIZE", 2)
    figures = grading.measure(students=1)
    assert (figures["students"], figures["problems"]) == (1, 0)
    assert " 1 " in next(grading.lines(figures))
