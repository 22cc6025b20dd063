"""Tests of the benchmark for possible futures."""

import pytest

from raftviz.benchmarks import futures


@pytest.mark.slow
def test_the_line_of_the_benchmark_has_the_number_of_runs():
    (line,) = futures.lines(futures.measure(runs=7, repeats=1))
    assert " 7 " in line
