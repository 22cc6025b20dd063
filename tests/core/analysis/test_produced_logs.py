"""Logs can occur if correct Raft has just produced them."""

import pytest

from raftviz.core.analysis.answers import possible_answers_at
from raftviz.system.generators import result_of
from tests.core.sim.worlds import played
from tests.ui.worlds import now


def origin_after(start, action="heal"):
    lines = f"{start}; timeout S1; run 100ms; {action}; run 100ms; compact S1; "
    return result_of(possible_answers_at(now(played(lines.replace("; ", "\n")).world))).origin


GIVEN = "cluster 2; server S1 term=1 log=1,1; server S2 term=1 log=1"


@pytest.mark.parametrize("start", ["cluster 3", "cluster 5 members=3", GIVEN])
@pytest.mark.parametrize("action", ["heal", "members S1", "new-server"])
def test_logs_from_a_possible_start_can_occur(start, action):
    assert origin_after(start, action).is_possible


def test_a_run_from_impossible_logs_proves_nothing():
    start = "cluster 2; server S1 term=3 log=1,3; server S2 term=3 log=2"
    assert origin_after(start).is_possible is None


def test_a_run_with_a_bug_proves_nothing():
    assert origin_after("cluster 3; variant no_log_check").is_possible is None
