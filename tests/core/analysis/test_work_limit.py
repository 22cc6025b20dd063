"""The solver keeps its limit on the largest positions. Work is measured in calls and bytes, not in seconds."""

import sys
import tracemalloc

import pytest

from raftviz.core.analysis import work_limit
from raftviz.core.analysis.answers import answers_about
from raftviz.core.analysis.fates import FateFinder
from raftviz.core.analysis.origin import can_occur
from raftviz.core.analysis.position import entries_in
from raftviz.system.generators import result_of
from tests.core.analysis.hard_positions import HARD_POSITIONS

MOST_BYTES = 250_000_000
"""The interpreter and the program need the rest of 300 MB."""

UNITS = work_limit.MOST_UNITS // 10
"""Measuring slows the solver down, so these tests give it a tenth of its limit, and allow a tenth."""


def search(position):
    """Ask whether a position can occur, and about the last entries of the oldest logs."""
    result_of(can_occur(position))
    finder = FateFinder(position)
    for entry in [entry for entry in entries_in(position.logs.values()) if len(entry) == 40][:3]:
        result_of(finder.can_be_committed(entry))


@pytest.fixture(autouse=True)
def _smaller_limit(monkeypatch):
    monkeypatch.setattr(work_limit, "MOST_UNITS", UNITS)


@pytest.mark.long
@pytest.mark.parametrize("name", HARD_POSITIONS)
def test_the_limit_of_work_bounds_the_calls(name):
    calls = 0

    def count(_frame, event, _argument):
        nonlocal calls
        calls += event == "call"
        assert calls < 30 * UNITS

    before = sys.getprofile()
    sys.setprofile(count)
    try:
        search(HARD_POSITIONS[name])
    finally:
        sys.setprofile(before)


@pytest.mark.long
@pytest.mark.parametrize("name", HARD_POSITIONS)
def test_the_limit_of_work_bounds_the_memory(name):
    tracemalloc.start()
    try:
        search(HARD_POSITIONS[name])
        assert tracemalloc.get_traced_memory()[1] < MOST_BYTES / 10
    finally:
        tracemalloc.stop()


@pytest.mark.slow
def test_beyond_the_limit_the_short_arguments_still_decide():
    fates = result_of(answers_about(HARD_POSITIONS["many choices of voters"])).fates
    assert {fate.word for fate in fates} == {"safe", "open", "unknown"}


@pytest.mark.slow
def test_without_knowing_what_the_leaders_can_copy_no_entry_is_safe_or_doomed():
    fates = result_of(answers_about(HARD_POSITIONS["eight leaders"])).fates
    assert {fate.word for fate in fates} <= {"open", "unknown"}
