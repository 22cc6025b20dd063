"""Tests that the lessons on elections stay true if a student takes more time."""

import pytest

from raftviz.core.scenario.parser import parse_scenario
from tests.teaching.lessons.lesson_steps import holds, step_of

pytestmark = [pytest.mark.usefixtures("shipped"), pytest.mark.slow]


@pytest.mark.parametrize("crash_ms", [300, 640, 962])
def test_a_late_crash_in_one_data_center_splits_no_vote(crash_ms):
    run = step_of("election-timeouts", "one-data-center")
    script = f"raft 1\ncluster 3\nat {crash_ms}ms crash S1\nuntil any_leader within 1s\n"
    run.session.run_statements(parse_scenario(script).statements)
    assert holds(run, "leader.term == 2")
