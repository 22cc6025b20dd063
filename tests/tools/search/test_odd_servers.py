"""Tests of random runs in which servers differ, clocks are wrong or disks lose data."""

import pytest

from raftviz.core.properties import leases
from raftviz.core.properties.assumptions import STABLE_STORAGE
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.keyed_random import KeyedRandom
from raftviz.core.sim.settings import Settings
from raftviz.tools.search.random import campaign, odd_servers, run_generator
from raftviz.tools.search.random.campaign import run_seed
from raftviz.tools.search.random.odd_servers import _lose_data, _read_with_slow_clock
from raftviz.tools.search.random.random_user import KINDS, RandomSource
from raftviz.tools.search.random.run_generator import PLAIN_RUNS, generate_run
from raftviz.tools.search.run_plan import NO_VARIANT, PlanRunner, SearchGoal
from tests.core.sim.links.site_campaign import session_with_sites
from tests.core.sim.move_campaign import any_move, random_session
from tests.core.sim.worlds import do, led_by


@pytest.mark.long
@pytest.mark.parametrize(
    ("move", "assumption"), [(_lose_data, STABLE_STORAGE), (_read_with_slow_clock, leases.CLOCKS)]
)
def test_a_campaign_accepts_the_violations_that_name_a_broken_assumption(
    monkeypatch, move, assumption
):
    monkeypatch.setattr(odd_servers, "odd_moves", lambda *_, **__: (move,))
    monkeypatch.setattr(odd_servers, "_FREQUENCY", 100)
    monkeypatch.setattr(campaign, "random_settings", lambda seed: Settings(servers=3, seed=seed))
    runs = (run_seed(seed, 1_000) for seed in (0, 2, 4, 5, 11, 13))
    run = next(run for run in runs if run.checker.violations)
    assert {violation.assumption.name for violation in run.checker.violations} == {assumption}
    assert run.violations == ()


@pytest.mark.long
def test_campaigns_use_all_actions_except_bugs():
    used = set(KINDS)
    for number in range(8):
        world = led_by(1, 3)
        do(world, "backup S1", "backup S2")
        for make in (*odd_servers._MOVES, _lose_data, odd_servers._back_up):
            used |= {type(act) for act in make(RandomSource(KeyedRandom(1), number), world)}
    sessions = [random_session(seed, choose=any_move) for seed in range(8)]
    sessions += map(session_with_sites, range(3))
    records = [record for session in sessions for record in session.branch.records()]
    used |= {
        type(record.event.act) for record in records if isinstance(record.event, ActionPerformed)
    }
    assert {*acts.ACTIONS} - used == {
        acts.EnableVariant,
        acts.DisableVariant,
        acts.Decide,
        acts.Appoint,
    }


def test_only_searches_without_a_bug_lose_data():
    def moves(variant):
        goal = SearchGoal.of(variant)
        return {move for seed in range(400) for move in run_generator._odd_moves(seed, goal)}

    assert moves(NO_VARIANT) > moves("no_log_check") != set()
    assert _lose_data not in moves("no_log_check")


def test_searches_with_odd_servers_find_no_violation_in_the_correct_algorithm():
    goal = SearchGoal.of(NO_VARIANT)
    assert not any(generate_run(seed, goal) for seed in range(PLAIN_RUNS, PLAIN_RUNS + 20))


def test_a_violation_after_a_wipe_is_no_counterexample():
    runner = PlanRunner(Settings(servers=1), SearchGoal.of(NO_VARIANT))
    for act in (acts.Timeout(1), acts.Crash(1), acts.Wipe(1), acts.Restart(1), acts.Timeout(1)):
        runner.do(act)
        runner.wait(10_000)
        runner.do(acts.Request(f"x={runner.world.time_us}", 1))
        runner.wait(50_000)
    assert runner.checker.violations
    assert runner.violation is None
