"""Tests of campaigns, which check the properties in random simulations with many seeds."""

import json
from collections import Counter

import attrs
import pytest
from click.testing import CliRunner

from raftviz.cli import commands as cli
from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.units import ms
from raftviz.raft.cluster import Options
from raftviz.raft.rules import RULES
from raftviz.tools.search.random import campaign as lab
from raftviz.tools.search.random.campaign import (
    EXTENSIONS,
    SeedOutcome,
    campaign,
    expects_stale_reads,
    outcome_of,
    random_settings,
    run_seed,
)
from tests.core.sim.worlds import a_world, do
from tests.random_runs import runs

EVENTS = 1_500
"""Number of events of each simulation in these tests. Real campaigns use many more."""


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(runs(4, 200)))
def test_a_random_simulation_violates_no_property(seed: int) -> None:
    run = run_seed(seed, EVENTS)
    assert not run.violations
    assert len(run.history.root) >= EVENTS


@pytest.mark.slow
def test_the_same_seed_gives_the_same_simulation() -> None:
    assert trace_hash(run_seed(5, EVENTS).history) == trace_hash(run_seed(5, EVENTS).history)


@pytest.mark.long
def test_different_seeds_give_different_clusters_options_and_faults() -> None:
    settings = [random_settings(seed) for seed in range(60)]
    assert {s.servers for s in settings} == set(range(1, 8))
    assert {bool(s.options.snapshot_every) for s in settings} == {True, False}
    assert {s.options.pipeline > 1 for s in settings} == {True, False}
    assert {s.options.batch > 1 for s in settings} == {True, False}
    kinds = [
        frozenset(
            type(r.event.act) for r in run.branch.records() if isinstance(r.event, ActionPerformed)
        )
        for run in (run_seed(seed, 600).world for seed in range(8))
    ]
    assert len(set(kinds)) > 4


def test_each_simulation_ends_with_a_server_restart_under_constant_load() -> None:
    world = run_seed(10, 300).world
    done = [r.event.act for r in world.branch.records() if isinstance(r.event, ActionPerformed)]
    load, stop = acts.SetRequests(ms(20)), acts.SetRequests(0)
    while_loaded = done[done.index(load) : len(done) - done[::-1].index(stop)]
    assert [type(act) for act in while_loaded] == [
        acts.SetRequests,
        acts.Crash,
        acts.Restart,
        acts.SetRequests,
    ]


@pytest.mark.slow
def test_each_extension_takes_effect_in_at_least_5_percent_of_the_simulations() -> None:
    seeds = runs((14, 17, 19, 33), tuple(range(200)))
    used = Counter(name for seed in seeds for name in outcome_of(seed, 800).extensions)
    assert {name for name, count in used.items() if count >= 0.05 * len(seeds)} == {*EXTENSIONS}


@pytest.mark.parametrize(("reads", "drift", "expected"), [
    ("log", 0.5, False), ("index", 0.5, False), ("lease", 0.1, False), ("lease", 0.2, True), ("local", 0.0, True),
])  # fmt: skip
def test_stale_reads_are_expected_only_if_no_majority_confirms_the_read(
    reads: str, drift: float, expected: bool
) -> None:
    at_start = a_world(3, drift=drift, options=Options(reads=reads))
    later = a_world(3, drift=drift)
    if reads != "log":
        do(later, f"option reads {reads}", "option reads log")

    assert expects_stale_reads(at_start.history) is expected
    assert expects_stale_reads(later.history) is expected


@pytest.mark.slow
def test_a_campaign_finds_servers_that_vote_twice_within_8_seeds() -> None:
    rules = attrs.evolve(RULES, may_vote=lambda voted_for, candidate: True)
    found = (v.property.name for seed in range(8) for v in run_seed(seed, EVENTS, rules).violations)
    assert "vote_once" in found


@pytest.mark.slow
@pytest.mark.usefixtures("quick_processes")
def test_two_workers_give_the_same_result_as_one() -> None:
    alone = sorted(campaign(range(4), 1, 200), key=lambda outcome: outcome.seed)
    together = sorted(campaign(range(4), 2, 200), key=lambda outcome: outcome.seed)
    assert alone == together
    assert [outcome.seed for outcome in alone] == [*range(4)]


@pytest.mark.slow
def test_the_campaign_command_prints_its_result_as_json() -> None:
    result = CliRunner().invoke(
        cli.main, ["campaign", "--seeds", "3", "--events", "300", "--jobs", "1", "--json"]
    )
    assert result.exit_code == 0, result.output
    output = json.loads(result.stdout)
    assert set(output) == {"seeds", "events", "extensions", "violations"}
    assert output["seeds"] == 3
    assert output["events"] >= 900
    assert output["violations"] == []


def test_a_failing_seed_is_reported_with_its_replay_command(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    outcomes = [SeedOutcome(7, 300, ("log_matching",)), SeedOutcome(3, 300, ())]
    monkeypatch.setattr("raftviz.cli.campaign.run_campaign", lambda *_: iter(outcomes))
    result = CliRunner().invoke(cli.main, ["campaign", "--seeds", "2", "--events", "300", "--json"])
    assert result.exit_code == 1
    assert json.loads(result.stdout)["violations"] == [
        {
            "seed": 7,
            "property": "log_matching",
            "replay": "raftviz campaign --replay 7 --events 300",
        }
    ]


@pytest.mark.slow
def test_a_campaign_finds_clients_that_do_not_try_all_servers(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(
        lab,
        "random_settings",
        lambda seed: attrs.evolve(random_settings(seed), retries_in_turn=False),
    )
    found = (v.property.name for seed in range(20, 70) for v in run_seed(seed, 300).violations)
    assert "liveness" in found


@pytest.mark.slow
@pytest.mark.parametrize(("seed", "no_op"), [(10, True), (25, False)])
@pytest.mark.parametrize("remembers", [False, True])
def test_a_campaign_finds_a_stale_read_only_if_a_late_vote_makes_a_follower_forget_its_leader(
    monkeypatch: pytest.MonkeyPatch, seed: int, *, no_op: bool, remembers: bool
) -> None:
    settings = attrs.evolve(random_settings(seed), remembers_leader=remembers)
    assert settings.options.no_op == no_op
    monkeypatch.setattr(lab, "random_settings", lambda _: settings)
    found = {violation.property.name for violation in run_seed(seed, 50).violations}
    assert ("current_reads" in found) != remembers


@pytest.mark.slow
def test_split_votes_of_a_bare_majority_with_a_narrow_range_of_timeouts_are_no_violation() -> None:
    assert random_settings(1933).election_timeout_us == (ms(150), ms(160))
    assert not run_seed(1933, 900).violations
