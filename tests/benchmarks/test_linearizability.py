"""The check of many overlapping operations."""

import pytest

from raftviz.benchmarks.linearizability import lines, measure


@pytest.mark.slow
def test_ten_thousand_operations_are_checked_in_two_seconds() -> None:
    figures = measure(repeats=1)

    assert figures["seconds"] < 2
    assert "10,000 operations" in "".join(lines(figures))
