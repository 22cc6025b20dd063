"""Tests of the benchmark for studies with sliders."""

import pytest

from raftviz.benchmarks import stories
from raftviz.tools.experiments.studies import shipped_study


@pytest.mark.usefixtures("qapp")
def test_the_target_is_three_simulations_and_one_frame():
    times = stories.measure_study(shipped_study("pipelining"), moves=1)
    (line,) = stories.lines({"pipelining": times})
    assert f"the target is {3 * times['simulation_ms'] + 1000 / 60:.1f} ms" in line
