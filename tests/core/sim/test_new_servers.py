"""Runs in which the action ``new-server`` creates servers."""

import pytest

import raftviz
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.sim.history import History
from raftviz.system.input_errors import ScriptError
from tests.core.sim.whiteboards import board


def grown() -> raftviz.Simulation:
    simulation = raftviz.Simulation(3)
    simulation.do("timeout S1\nrun 90ms\nnew-server")
    simulation.do("members S1 S2 S3 S4")
    simulation.run_until("S4.is_voter and logs_agree")
    return simulation


def test_a_new_server_can_become_the_leader() -> None:
    simulation = grown()
    simulation.do("transfer S4\nrun 150ms")
    assert (simulation.leader, simulation.violations) == ("S4", [])


def test_a_server_does_not_exist_before_its_action() -> None:
    session = board("new-server")
    cursor = StateCursor(session.history, session.branch, session.count)
    assert 6 in cursor.hosts
    assert 6 not in cursor.at(session.branch.creations[6]).hosts


def test_a_scenario_cannot_name_a_server_too_early() -> None:
    with pytest.raises(ScriptError, match="S4"):
        parse_scenario("raft 1\ncluster 3\ncrash S4\nnew-server")


@pytest.mark.slow
@pytest.mark.parametrize("name", ["run.raft", "run.jsonl"])
def test_a_saved_run_opens_with_its_new_server(tmp_path, name: str) -> None:
    simulation = grown()
    simulation.save(tmp_path / name)
    assert raftviz.open(tmp_path / name).servers == simulation.servers


@pytest.mark.slow
def test_a_recording_must_create_a_server_before_its_events(tmp_path) -> None:
    grown().save(path := tmp_path / "run.jsonl")
    path.write_bytes(path.read_bytes().replace(b'"new-server"', b'"heal"'))
    with pytest.raises(raftviz.Error, match="created S4"):
        raftviz.open(path)


def test_a_history_that_begins_after_the_growth_keeps_the_initial_members() -> None:
    session = board("new-server")
    settings = History(session.history.settings, session.moment.state).settings
    assert (settings.servers, settings.members) == (6, 5)
