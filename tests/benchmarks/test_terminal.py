"""Tests of the benchmark of the terminal's start."""

import pytest

from raftviz.benchmarks import terminal


@pytest.mark.long
def test_each_command_is_compared_with_an_empty_program(monkeypatch):
    monkeypatch.setattr(terminal, "_REPEATS", 1)
    help_line, run_line = terminal.lines(terminal.measure())
    assert "raftviz --help" in help_line
    assert "raftviz run split-vote" in run_line
