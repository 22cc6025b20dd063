"""Tests that the warnings of a scenario consider the servers that it adds."""

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.runner import ScenarioRunner


def test_rare_heartbeats_get_a_warning_once_the_leader_has_a_follower():
    runner = ScenarioRunner(parse_scenario("raft 1\ncluster 1\nnew-server\nheartbeat 1s\n"))
    list(runner.playing())
    assert [warning.line for warning in runner.warnings] == [4]
