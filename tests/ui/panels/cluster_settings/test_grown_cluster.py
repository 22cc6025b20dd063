"""Descriptions of the settings also count the servers that were created during the run."""

from raftviz.core.explain.event_words.setting_text import badges_at
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.selection import PickedServer
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment
from raftviz.core.sim.units import ms
from raftviz.ui.panels.cluster_settings import model


def grown_from_one(action: str) -> Moment:
    text = "raft 1\ncluster 1\n" + "new-server\n" * 2 + f"{action}\nrun 1ms"
    session = Session.of_scenario(parse_scenario(text))
    session.go_to_end()
    return session.moment


def test_only_the_slow_server_has_a_badge() -> None:
    assert badges_at(grown_from_one("latency 80ms for S1")) == {1: ("80 ms one way",), 2: (), 3: ()}


def test_the_slider_shows_the_latency_to_new_servers() -> None:
    moment = grown_from_one("latency 80ms for S1")
    values = model._values(moment, moment.network, PickedServer(1))
    assert values.quality.latency_us == (ms(80), ms(80))


def test_rare_heartbeats_cause_a_warning() -> None:
    assert "heartbeat interval" in model.warning(grown_from_one("heartbeat 400ms"), None)
