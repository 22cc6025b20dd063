"""Tests of the benchmark for large logs."""

import pytest

from raftviz.benchmarks import logs


@pytest.mark.slow
def test_the_lines_of_the_benchmark_have_the_number_of_lines():
    assert all(" 77 " in line for line in logs.lines(logs.measure(count=77, repeats=1)))
