"""Sites in Python, and in the files that a run is saved to."""

import pytest

import raftviz
from raftviz.core.sim.links.placement import placement_answers
from tests.core.recordings.recording_builder import (
    read_error,
    read_history,
    write_recording,
)

SITES = {"São Paulo": "S1 S2 clients", "<b>&eu-1": "S3 C1"}
TRIPS = {("São Paulo", "<b>&eu-1"): 30}
ACTIONS = """
timeout S1
run 100ms
crash "São Paulo"
run 50ms
restart "São Paulo"
new-server
place S2 in "<b>&eu-1"
isolate "São Paulo"
run 50ms
"""


@pytest.fixture
def sim():
    simulation = raftviz.Simulation(3, sites=SITES, round_trips=TRIPS, latency=1)
    simulation.do(ACTIONS)
    return simulation


@pytest.mark.parametrize("ending", ["raft", "jsonl", pytest.param("html", marks=pytest.mark.long)])
def test_a_saved_run_keeps_its_sites(sim, tmp_path, ending):
    sim.save(tmp_path / f"run.{ending}")
    opened, saved = raftviz.open(tmp_path / f"run.{ending}")._session.moment, sim._session.moment
    assert opened.history.settings.sites == saved.history.settings.sites
    assert (opened.network, opened.count) == (saved.network, saved.count)
    assert placement_answers(opened) == placement_answers(saved)


def test_a_recording_keeps_the_parts_of_an_action(sim):
    history = sim._session.history
    read = read_history(write_recording(history))
    assert [it.is_part for it in read.root.records()] == [
        it.is_part for it in history.root.records()
    ]


def test_a_recording_with_a_server_in_no_site_is_refused():
    error = read_error(settings={"sites": {"sites": [{"name": "A", "servers": [1]}]}})
    assert "S2 isn't in any site" in error.message


@pytest.mark.parametrize(
    ("sites", "round_trips", "words"),
    [
        (SITES, {}, "is missing"),
        (SITES, {("São Paulo", "Rome"): 30}, "unknown site “Rome”"),
        (SITES, {"São Paulo": 30}, "expected two of the sites"),
        ({"Oslo": [1, 2, 3]}, {}, "such as 'S1 S2'"),
        (["Oslo"], {}, "must be dictionaries"),
    ],
)
def test_wrong_sites_are_an_error(sites, round_trips, words):
    with pytest.raises(raftviz.Error, match=words):
        raftviz.Simulation(3, sites=sites, round_trips=round_trips)
