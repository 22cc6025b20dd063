"""Tests of the benchmark for the window."""

import pytest

from raftviz.benchmarks.frame import measure_presses


@pytest.mark.long
@pytest.mark.usefixtures("qapp")
def test_the_presses_go_through_a_write_an_election_and_a_restart():
    assert 10 < measure_presses(rounds=1)["presses"] < 100
