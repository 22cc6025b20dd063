"""The check of many overlapping operations."""

import pytest

from raftviz.benchmarks.linearizability import lines, measure, run_bookings
from tests.work_counter import work_of


@pytest.mark.slow
def test_ten_thousand_operations_are_checked_in_two_seconds() -> None:
    figures = measure(repeats=1)

    assert figures["seconds"] < 2
    assert "10,000 operations" in "".join(lines(figures))


@pytest.mark.slow
def test_eight_waiting_clients_cost_at_most_three_times_as_much_as_four() -> None:
    assert work_of(lambda: run_bookings(8)) <= 3 * work_of(lambda: run_bookings(4))
