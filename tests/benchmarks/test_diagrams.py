"""Tests of the benchmark for diagrams."""

import pytest

from raftviz.benchmarks import diagrams


@pytest.mark.slow
@pytest.mark.usefixtures("qapp")
def test_the_stories_and_each_run_have_a_line(monkeypatch):
    monkeypatch.setattr(diagrams, "relax_gc", lambda: None)
    figures = diagrams.measure(["commit_any_term"], lengths=(100, 200))
    assert len([*diagrams.lines(figures)]) == 3
