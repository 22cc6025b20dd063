"""The lines and actions about sites, and their errors."""

import pytest

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.scenario.cluster_grammar import cluster_lines
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.sim.actions import types as acts
from raftviz.system.input_errors import ScriptError
from tests.core.sim.placements import TWO_SITES, sites_of
from tests.core.sim.worlds import HEAD


def two_sites(name: str) -> str:
    return f"cluster 2 latency=1ms\nsite eu-1 S1\nsite {name} S2 C4 clients\nround-trip eu-1 {name} 9ms\n"


@pytest.mark.parametrize(
    "name", ["us-east-1", '"São Paulo"', "東京", "A", "1", "us", '"#2"', "heal"]
)
def test_a_name_works_in_actions_and_is_written_as_it_was_read(name: str) -> None:
    scenario = parse_scenario(f"{HEAD}{two_sites(name)}crash {name}\nplace S1 in {name}")
    site = name.strip('"')
    assert [it.statement.act for it in scenario.statements] == [  # type: ignore[union-attr]
        acts.CrashSite(site),
        acts.PlaceServer(1, site),
    ]
    written = "\n".join(cluster_lines(scenario.settings, is_saved=False))
    assert parse_scenario(HEAD + written).settings == scenario.settings


@pytest.mark.parametrize(
    ("name", "text", "act"),
    [
        ("A", "crash a follower", acts.Crash("follower")),
        ("A", "isolate S2", acts.Isolate(2)),
        ("Oslo", "isolate site OSLO", acts.IsolateSite("Oslo")),
        ("Malmö", "restart Malmo\u0308", acts.RestartSite("Malmö")),
    ],
)
def test_an_action_tells_sites_from_servers(name: str, text: str, act: acts.Action) -> None:
    assert act_from_text(text, 2, sites=sites_of(two_sites(name))) == act


@pytest.mark.parametrize(
    ("lines", "words"),
    [
        (TWO_SITES + "crash Olso", "unknown site “Olso”. Did you mean “Oslo”?"),
        (TWO_SITES + "crash leadr", "Did you mean “leader”?"),
        (TWO_SITES + 'crash "Olso"', "Did you mean “Oslo”?"),
        (TWO_SITES + "place S1 in Bern", "Use “Oslo” or “Rome”"),
        (TWO_SITES + 'crash S1 as "Rome"', "is the name of a site"),
        (TWO_SITES + "site Bern S2", "S2 is already in Oslo"),
        (TWO_SITES + "site Bern S6", "unknown server S6"),
        (TWO_SITES + "site Bern", "the round trip between Oslo and Bern is missing"),
        (TWO_SITES + "site oslo", "already a site named"),
        (TWO_SITES + "site S7", "name of a server or client"),
        (TWO_SITES + "site C1", "name of a server or client"),
        (TWO_SITES + "site leader", "reserved word"),
        (TWO_SITES + "site New York", 'as in "New York"'),
        (TWO_SITES + "site " + "x" * 25, "the limit is 24"),
        (TWO_SITES + "site A\nsite B\nsite C\nsite D", "at most 5 sites"),
        (TWO_SITES + "round-trip Rome Oslo 9ms", "an earlier line"),
        (TWO_SITES + "round-trip Rome Rome 9ms", "two different sites"),
        (TWO_SITES + "run 1s\nsite Bern", "must come before"),
        (TWO_SITES.replace("30ms", "11s"), "at most 10s"),
        (TWO_SITES.replace(" S5", ""), "S5 isn't in any site"),
        ("cluster 3\nround-trip A B 9ms", "after the “site” lines"),
        ("cluster 3\nplace S1 in Rome", "this cluster has no sites"),
    ],
)
def test_a_mistake_gets_a_clear_error(lines: str, words: str) -> None:
    with pytest.raises(ScriptError) as error:
        parse_scenario(HEAD + lines)
    assert words in error.value.message


def test_sites_that_are_closer_than_their_own_servers_get_a_warning() -> None:
    assert not parse_scenario(HEAD + TWO_SITES).warnings
    assert parse_scenario(HEAD + TWO_SITES.replace("latency=1ms", "latency=20ms")).warnings
