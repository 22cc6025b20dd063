"""Tests of simulations with random actions, in which all properties are checked."""

import attrs
import pytest

from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost
from raftviz.core.sim.history import Branch
from raftviz.raft.rules import RULES
from raftviz.tools.search.random.campaign import MAX_RANDOM_SERVERS, random_settings
from raftviz.tools.search.random.random_user import KINDS
from tests.random_runs import runs
from tests.tools.search.random_run import RandomRun, run_random

SEEDS = range(runs(60, 2_000))
ACTION_COUNT = 60


@pytest.fixture(scope="module")
def random_runs() -> list[RandomRun]:
    return [run_random(seed, ACTION_COUNT) for seed in SEEDS]


def action_events(branch: Branch) -> list[ActionPerformed]:
    """Return the events of all actions on a branch."""
    return [r.event for r in branch.records() if isinstance(r.event, ActionPerformed)]


@pytest.mark.long
def test_random_simulations_violate_no_property(random_runs: list[RandomRun]) -> None:
    assert [seed for seed, run in zip(SEEDS, random_runs, strict=True) if run.violations] == []


def test_the_same_seed_gives_the_same_simulation() -> None:
    assert trace_hash(run_random(5, ACTION_COUNT).history) == trace_hash(
        run_random(5, ACTION_COUNT).history
    )


def test_more_actions_do_not_change_the_beginning_of_a_simulation() -> None:
    short, long = (list(run_random(5, acts).history.root.records()) for acts in (20, 40))
    assert long[: len(short)] == short


def test_a_simulation_has_the_requested_number_of_actions() -> None:
    assert len(action_events(run_random(5, ACTION_COUNT).history.root)) == ACTION_COUNT


@pytest.mark.slow
def test_every_type_of_action_takes_effect_in_the_simulations(random_runs: list[RandomRun]) -> None:
    done = {
        type(acted.act)
        for run in random_runs
        for acted in action_events(run.history.root)
        if not acted.note
    }
    # These runs must not violate any property, so the random user enables no bugs.
    assert done == set(KINDS)


def test_random_clusters_have_every_number_of_servers() -> None:
    sizes = {random_settings(seed).servers for seed in SEEDS}
    assert sizes == set(range(1, MAX_RANDOM_SERVERS + 1))


@pytest.mark.slow
def test_random_simulations_lose_messages_and_still_commit_entries(
    random_runs: list[RandomRun],
) -> None:
    lost, delivered, committed = set(), 0, 0
    for run in random_runs:
        history = run.history
        for record in history.root.records():
            if isinstance(record.event, Lost):
                lost.add(record.event.why)
            delivered += isinstance(record.event, Delivered)
        hosts = history.state_at(history.root, len(history.root)).hosts.values()
        committed += max(host.server.commit_index for host in hosts)
    assert lost == {"loss", "cut", "dropped", "crashed"}
    assert delivered > 10_000
    assert committed > 300


def test_random_simulations_find_servers_that_vote_twice() -> None:
    """If this test fails, simulations without violations prove nothing."""
    rules = attrs.evolve(RULES, may_vote=lambda voted_for, candidate_id: True)
    assert any(run_random(seed, ACTION_COUNT, rules).violations for seed in SEEDS)
