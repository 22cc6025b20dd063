"""Runs in which the action ``new-server`` creates servers."""

from itertools import permutations

import pytest

import raftviz
from raftviz.core.explain.event_words.setting_text import badges_at
from raftviz.core.explain.rule_checks.decision_replay import replay_decision
from raftviz.core.properties import leases
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.sim.actions.types import Whiteboard
from raftviz.core.sim.fault_reasons import BAD_TIMING
from raftviz.core.sim.history import History
from raftviz.core.sim.proven_rules import proof_at
from raftviz.core.sim.units import ms
from raftviz.system.input_errors import ScriptError
from raftviz.tools.experiments.studies import read_study
from raftviz.tools.experiments.sweep import scenario_at
from tests.core.sim.move_campaign import reopened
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
    with pytest.raises(raftviz.Error, match="S4 hasn't been created"):
        raftviz.open(path)


def test_a_history_that_begins_after_the_growth_keeps_the_initial_members() -> None:
    session = board("new-server")
    settings = History(session.history.settings, session.moment.state).settings
    assert (settings.servers, settings.members) == (6, 5)


def played(lines: str) -> Session:
    session = Session.of_scenario(parse_scenario("raft 1\n" + lines.replace("; ", "\n")))
    session.go_to_end()
    return session


def test_the_vote_of_a_new_server_is_explained() -> None:
    session = played(
        "cluster 5 machine=seats seed=4; timeout S1; run 100ms; new-server; "
        "members S1 S2 S3 S4 S5 S6; run 500ms; crash S1; until S6.term == 2"
    )
    assert replay_decision(session.moment) is not None


@pytest.mark.parametrize(
    "actions",
    [
        "latency 80ms for S1",
        "loss 50% for S1; duplication 10% for S1; reordering 20% for S2",
        "latency 80ms for S2; latency 40ms for S1; loss 10%",
        "latency 80ms for S1; latency 5ms",
        "latency 80ms on S1 <-> S2; latency 80ms on S1 <-> S3",
    ],
)
def test_a_new_server_has_the_links_that_it_would_have_had_from_the_start(actions: str) -> None:
    late, early = (
        played(f"cluster {start}; loss 30% for S4; run 1ms").moment.network
        for start in (f"3; {actions}; new-server; new-server", f"5; {actions}")
    )
    for link in permutations((-1, 1, 2, 3, 4, 5), 2):
        assert late.quality_of(*link) == early.quality_of(*link), link


def test_a_slow_server_keeps_its_badge_when_the_cluster_grows() -> None:
    session = played("cluster 1; latency 80ms for S1; new-server; new-server; run 1ms")
    assert badges_at(session.moment) == {1: ("80 ms one way",), 2: (), 3: ()}


@pytest.mark.parametrize(("setting", "latency_ms"), [("on", 80), ("off", 10)])
def test_a_saved_run_keeps_the_links_of_its_new_server(setting: str, latency_ms: int) -> None:
    session = played(f"cluster 3 inherit_links={setting}; latency 80ms for S1; new-server; run 1ms")
    assert reopened(session).moment.network.quality_of(4, 1).latency_us[0] == ms(latency_ms)


@pytest.mark.slow
def test_a_recording_keeps_the_links_of_its_new_server(tmp_path) -> None:
    simulation = raftviz.Simulation(3)
    simulation.do("latency 80ms for S1\nloss 10% for S1\nnew-server\nrun 1ms")
    simulation.save(path := tmp_path / "run.jsonl")
    assert raftviz.open(path)._session.moment.network == simulation._session.moment.network


def test_rare_heartbeats_to_a_new_server_cause_a_warning() -> None:
    session = played("cluster 1; new-server; heartbeat 400ms")
    assert BAD_TIMING in [because.reason for because in session.branch[1].because]


def test_the_options_of_a_new_server_can_prevent_the_whiteboard() -> None:
    session = played("cluster 1 check_quorum=on; option check_quorum off for S1; new-server")
    assert session.obstacle(Whiteboard)


def test_a_safe_rule_has_a_proof_after_the_cluster_has_grown() -> None:
    session = played("cluster 3; new-server; variant-on commit_needs_all")
    assert proof_at(session.history, session.branch, session.count)


def test_no_proof_covers_a_new_server_with_another_rule() -> None:
    session = played(
        "cluster 1; variant commit_any_term; variant-off commit_any_term for S1; "
        "variant-on commit_needs_all for S1; new-server"
    )
    assert proof_at(session.history, session.branch, session.count) is None


def test_a_stale_read_with_a_lease_is_blamed_on_a_clock_after_the_cluster_has_grown() -> None:
    session = played(
        "cluster 2 reads=lease; timeout S1; run 100ms; new-server; members S1 S2 S3; run 300ms; "
        "clock 1% for S1; run 90ms; partition S1; until leader != S1; "
        "request x=2 to leader from C2; run 150ms; request get x to S1 from C3; run 40ms"
    )
    assert session.violations[0].assumption.name == leases.CLOCKS


def test_a_slider_can_change_a_setting_of_a_new_server() -> None:
    study = read_study("raft 1\ncluster 3\nslider disk 5ms,50ms for S4\nrun 1ms\nnew-server")
    session = Session.of_scenario(scenario_at(study, (1,)))
    session.go_to_end()
    assert badges_at(session.moment)[4] == ("disk 50 ms",)
