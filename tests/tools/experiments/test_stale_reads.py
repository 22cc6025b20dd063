"""Tests of the slider for a clock, and of the measures of reads."""

import pytest

from raftviz.system.input_errors import ScriptError
from raftviz.tools.experiments.studies import read_study
from raftviz.tools.experiments.sweep import StudyResult
from tests.tools.experiments.lease_study import EXACT, SLOW, lease_run


def stale_and_current(result: StudyResult) -> tuple[int | None, int | None]:
    return result.numbers.values["stale_reads"], result.numbers.values["current_reads"]


def test_a_slow_clock_of_the_leader_causes_a_stale_read() -> None:
    assert stale_and_current(lease_run(SLOW)) == (1, 0)


def test_a_read_without_a_response_is_neither_stale_nor_current() -> None:
    assert stale_and_current(lease_run(EXACT)) == (0, 0)


def test_a_read_that_begins_before_the_confirmation_is_current() -> None:
    assert stale_and_current(lease_run(SLOW, read_ms=835)) == (0, 1)


def test_a_write_to_another_key_makes_no_read_stale() -> None:
    assert stale_and_current(lease_run(SLOW, write="y=2")) == (0, 1)


@pytest.mark.parametrize("values", ["50..100%", "0..100% for S1", "slow fast for S1"])
def test_a_clock_needs_a_server_and_possible_speeds(values: str) -> None:
    with pytest.raises(ScriptError, match="clock"):
        read_study(f"raft 1\ncluster 3\nslider clock {values}\n")
