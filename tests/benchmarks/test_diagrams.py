"""Tests of the benchmark for diagrams."""

import pytest

from raftviz.benchmarks import diagrams


@pytest.mark.long
@pytest.mark.usefixtures("qapp")
def test_the_stories_each_run_and_playing_have_a_line(monkeypatch):
    monkeypatch.setattr(diagrams, "relax_gc", lambda: None)
    figures = diagrams.measure(["commit_any_term"], lengths=(600, 1_000), played_s=1)
    assert len([*diagrams.lines(figures)]) == 6
    assert all(run["root_age_events"] > run["events"] / 2 for run in figures["why"])
