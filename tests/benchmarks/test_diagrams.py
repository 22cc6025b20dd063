"""Tests of the benchmark for diagrams."""

import pytest

from raftviz.benchmarks import diagrams


@pytest.mark.long
@pytest.mark.usefixtures("qapp")
def test_the_stories_and_each_run_have_a_line(monkeypatch):
    monkeypatch.setattr(diagrams, "relax_gc", lambda: None)
    figures = diagrams.measure(["commit_any_term"], lengths=(600, 1_000))
    assert len([*diagrams.lines(figures)]) == 3
    assert all(run["root_age_events"] > run["events"] / 2 for run in figures["why"])
