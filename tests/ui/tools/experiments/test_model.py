"""Tests of the curves and marks in the chart of election timeouts."""

import pytest

from raftviz.tools.futures.paper import GRAPHS, Elections
from raftviz.tools.futures.paper_trial import FailoverTrial, TimeoutRange
from raftviz.ui.tools.experiments.model import (
    cell_text,
    curve_of,
    marks_of,
    trial_near,
)

GRAPH = GRAPHS[0]


def results(timeouts: TimeoutRange, *times_ms: int | None) -> Elections:
    return Elections(
        timeouts,
        [
            FailoverTrial(timeouts, seed, 0, None if time is None else time * 1000)
            for seed, time in enumerate(times_ms)
        ],
    )


def test_a_curve_rises_by_an_equal_part_for_each_election() -> None:
    curve = curve_of(results(GRAPH.ranges[2], 1_000, 100), GRAPH)

    assert list(curve.x) == pytest.approx([2, 2, 3])
    assert list(curve.y) == [0, 50, 100]


def test_a_curve_with_an_unfinished_election_does_not_reach_100_percent() -> None:
    curve = curve_of(results(GRAPH.ranges[1], 100, None), GRAPH)

    assert list(curve.x) == pytest.approx([2, 2, 4])
    assert list(curve.y) == [0, 50, 50]


def test_only_a_trial_near_the_mouse_is_found() -> None:
    series = results(GRAPH.ranges[2], 100, 1_000)
    curves = [curve_of(series, GRAPH)]

    assert trial_near(curves, 2.05, 52, (0.1, 5)) == series.trials[0]
    assert trial_near(curves, 2.5, 52, (0.1, 5)) is None


def test_the_published_median_is_marked_at_50_percent() -> None:
    (median,) = (mark for mark in marks_of(GRAPH) if mark.statistic == "median")

    assert (round(10**median.x), median.y) == (287, 50)


def test_a_cell_contains_the_result_and_the_number_of_the_paper() -> None:
    assert cell_text(results(TimeoutRange(150, 155), 300), "median") == "300 (287)"
    assert cell_text(results(TimeoutRange(150, 150), None), "longest") == "> 10,000"


def test_the_mean_is_unknown_if_an_election_has_not_finished() -> None:
    some_finished = results(TimeoutRange(150, 151), 300, None)
    assert "10,000" not in cell_text(some_finished, "mean")
