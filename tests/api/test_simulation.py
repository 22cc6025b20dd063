"""Tests of ``raftviz.Simulation``: settings, statements, branches and the state."""

import copy
import subprocess
import sys

import numpy as np
import pytest

import raftviz
from raftviz import Error, Simulation
from raftviz.core.scenario.cluster_grammar import SETTINGS
from raftviz.core.scenario.parser import parse_scenario


def elected(**settings):
    sim = Simulation(seed=7, **settings)
    sim.run_until("leader")
    return sim


def test_importing_raftviz_imports_no_other_module_of_it():
    code = "import raftviz, sys; print([m for m in sys.modules if m.startswith(('raftviz.', 'PySide6'))])"
    assert subprocess.check_output([sys.executable, "-c", code], text=True).strip() == "[]"


def test_completion_lists_the_public_names():
    assert {"Simulation", "open", "Error"} <= set(dir(raftviz))


@pytest.mark.parametrize("setting", SETTINGS, ids=lambda setting: setting.key)
def test_each_setting_is_a_keyword(setting):
    sim = Simulation(**dict([setting.example.split("=")]))
    expected = parse_scenario(f"raft 1\ncluster 5 {setting.example}").settings
    assert sim._session.history.settings == expected


@pytest.mark.parametrize(
    ("keywords", "text"),
    [
        ({"pre_vote": True, "no_op": False}, "pre_vote=on no_op=off"),
        ({"heartbeat": 12.5, "latency": (1, 2)}, "heartbeat=12.5ms latency=1..2ms"),
        (
            {"loss": 1e-5, "drift": "5%", "duplication": 1.0},
            "loss=0.001% drift=5% duplication=100%",
        ),
        ({"requests": None, "sessions": False}, ""),
        ({"seed": np.int64(3), "disk": np.array([2, 3])}, "seed=3 disk=2..3ms"),
        ({"variants": "commit_any_term"}, "\nvariant commit_any_term"),
        ({"variants": ["commit_any_term"]}, "\nvariant commit_any_term"),
    ],
)
def test_python_values_mean_the_same_as_in_a_scenario(keywords, text):
    expected = parse_scenario(f"raft 1\ncluster 5 {text}").settings
    assert Simulation(**keywords)._session.history.settings == expected


@pytest.mark.parametrize(
    ("mistake", "named"),
    [
        (lambda _: Simulation(prevote=True), "pre_vote"),
        (lambda _: Simulation(server=3), "servers"),
        (lambda _: Simulation(servers=0), "servers"),
        (lambda _: Simulation(seed=1, loss=7), "loss"),
        (lambda _: Simulation(seed="1 loss=50%"), "seed"),
        (lambda _: Simulation(heartbeat=0), "heartbeat"),
        (lambda _: Simulation(variants=["comit_any_term"]), "commit_any_term"),
        (lambda sim: sim.do("crsh S1"), "crash"),
        (lambda sim: sim.do("crash S9"), "S9"),
        (lambda sim: sim.do("crash S1\ncrsh S2"), "line 2"),
        (lambda sim: sim.do("expect leader\ncrash S1"), "line 1"),
        (lambda sim: sim.do('branch "b"'), r"branch\(\)"),
        (lambda sim: sim.do(None), "None"),
        (lambda sim: sim.run(-5), "-5"),
        (lambda sim: sim.run(float("nan")), "nan"),
        (lambda sim: sim.run_until("leeder"), "leader"),
        (lambda sim: sim.run_until(False), "False"),
        (lambda sim: sim.servers[sim.leader], "S5"),
    ],
)
def test_a_mistake_is_named_and_changes_nothing(mistake, named):
    sim = Simulation()
    with pytest.raises(Error, match=named):
        mistake(sim)
    assert (sim.time_ms, sim.events) == (0, [])


def test_calls_give_the_events_of_the_same_scenario(tmp_path):
    sim = elected()
    sim.do("request x=1")
    sim.run(ms=200)
    sim.do('crash leader as "old"')
    sim.run_until("leader")
    sim.do('restart "old"')
    file = tmp_path / "a.raft"
    file.write_text(
        'raft 1\ncluster 5 seed=7\nuntil leader\nrequest x=1\nrun 200ms\ncrash leader as "old"\n'
        'until leader\nrestart "old"'
    )
    assert sim.events == raftviz.open(file).events


def test_servers_show_a_committed_request():
    sim = elected()
    sim.do("request x=1\nuntil committed x=1")
    server = sim.servers[sim.leader]
    assert (server.role, server.voted_for) == ("leader", sim.leader)
    assert [(entry.index, entry.command) for entry in server.log] == [(1, None), (2, "x=1")]
    assert server.state_machine == {"x": "1"}


def test_run_until_returns_the_time_that_has_passed():
    sim = elected()
    sim.do("crash leader")
    start_ms = sim.time_ms
    assert sim.leader is None
    assert sim.run_until("leader") == pytest.approx(sim.time_ms - start_ms)


def test_a_function_can_be_the_condition():
    sim = Simulation(seed=7)
    assert sim.run_until(lambda now: now.leader) == elected().time_ms


def test_the_simulation_continues_after_a_condition_has_failed():
    sim = Simulation(3)
    sim.do("crash S1\ncrash S2")
    with pytest.raises(Error, match="leader"):
        sim.run_until("leader", within_ms=900)
    assert sim.time_ms == 900
    sim.do("restart S1\nuntil leader")
    assert sim.leader in ("S1", "S3")


@pytest.mark.parametrize("statement", ["crash leader", "request fly away"])
def test_a_useless_action_warns_at_the_line_of_the_caller(statement):
    with pytest.warns(UserWarning, match=r"\w") as caught:
        Simulation().do(statement)
    assert caught[0].filename == __file__


@pytest.mark.parametrize("branch", [Simulation.branch, copy.copy, copy.deepcopy])
def test_branches_do_not_affect_each_other(branch):
    sim, crashed, quiet = elected(), elected(), elected()
    other = branch(sim)
    for simulation in (sim, crashed):
        simulation.do("crash leader\nrun 500ms")
    for simulation in (other, quiet):
        simulation.run(500)
    assert (sim.events, other.events) == (crashed.events, quiet.events)


def test_a_branch_knows_the_names_of_servers():
    sim = elected()
    old = sim.leader
    sim.do('crash leader as "old"')
    other = sim.branch()
    other.do('restart "old"')
    assert (sim.servers[old].role, other.servers[old].role) == ("crashed", "follower")


def test_the_repr_names_the_leader():
    sim = elected()
    assert sim.leader in repr(sim)
