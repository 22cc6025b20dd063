"""Tests of the checks in clusters whose servers have unusual settings."""

import pytest

from raftviz.core.properties import leases
from raftviz.core.properties.client_progress import check_client_progress
from raftviz.core.properties.healing import setting_repairs
from raftviz.core.properties.liveness import check_liveness, heal_all
from raftviz.core.sim.server_settings import settings_of
from raftviz.raft.cluster import Options
from tests.core.properties.client_requests import stale_read
from tests.core.properties.forged_records import rules_with, watched, watched_with_leader
from tests.core.sim.worlds import do, run, wait

ODD = [
    "disk 500ms for S2",
    "disk 500ms for S1",
    "disk 400ms",
    "apply 2s for S1",
    "apply 20s for S2",
    "clock 10% for S1",
    "clock 900% for S2",
    "heartbeat 400ms",
    "election-timeout 150..150ms",
    "election-timeout 20..25ms for S3",
    "option campaign off",
    "option pre_vote on for S2",
    "option check_quorum on for S1",
    "option reads index for S2",
    "option parallel_write on",
]


@pytest.fixture(autouse=True)
def _few_events(monkeypatch):
    monkeypatch.setattr("raftviz.core.properties.liveness._UNUSUAL_EVENTS", 800)


@pytest.mark.slow
@pytest.mark.parametrize("setting", ODD)
def test_unusual_settings_cause_no_false_alarm(setting):
    it = watched_with_leader()
    do(it.world, setting, "request x=2 to S1", "request get x to S2 from C2")
    assert check_client_progress(it.world) is None
    do(it.world, "crash S1", "restart S1")
    assert check_liveness(it.world) is None
    assert it.violated == set()


@pytest.mark.parametrize(
    "start", [{"election_timeout_us": (150_000,) * 2}, {"disk_us": (400_000,) * 2}]
)
def test_a_cluster_that_starts_with_hopeless_timers_causes_no_false_alarm(start):
    world = watched(3, **start).world
    assert check_liveness(world) is None
    assert not any(host.server.commit_index for host in world.hosts.values())


def test_liveness_is_not_checked_if_the_only_server_that_could_win_never_campaigns():
    it = watched_with_leader()
    do(it.world, "crash S3", "option campaign off for S2", "request x=2 to S1")
    wait(it.world, "S2.commit_index == 3")
    do(it.world, "crash S1", "restart S3")
    count = len(it.world.branch)
    assert check_liveness(it.world) is None
    assert len(it.world.branch) == count


@pytest.mark.parametrize("slow", ["disk 20s for S2", "heartbeat 5s"])
def test_a_write_or_timer_that_began_with_an_earlier_setting_causes_no_false_alarm(slow):
    it = watched_with_leader(options=Options(check_quorum=True))
    do(it.world, "option campaign off", slow, "timeout S1", "request x=2 to S1")
    run(it.world, 100)
    heal_all(it.world)
    do(it.world, "option campaign off")
    assert check_liveness(it.world, election_timeouts=5) is None
    assert it.violated == set()


@pytest.mark.parametrize("setting", ["disk 500ms for S2", "apply 300ms for S3", "clock 50% for S1"])
def test_a_cluster_that_commits_nothing_is_not_live_even_with_an_odd_server(setting):
    it = watched(3, rules_with(leader_commit_index=lambda log, replicated, term, commit: commit))
    do(it.world, setting)
    assert check_liveness(it.world, election_timeouts=3) is not None
    assert setting_repairs(it.world)


def test_healing_undoes_the_settings_but_keeps_the_bugs():
    world = watched_with_leader().world
    usual = settings_of(world.settings, world.network)
    do(world, *ODD[:-1], "variant-on commit_any_term for S2")
    heal_all(world)
    assert settings_of(world.settings, world.network, 1) == usual
    assert not world.network.overrides
    assert world.network.variants_of(2) == ("commit_any_term",)


def test_a_bug_of_one_server_violates_the_same_property_as_on_all_servers():
    it = watched_with_leader()
    do(it.world, "variant-on ack_before_commit for S1", "request x=2 to S1")
    run(it.world, 50)
    assert it.violated == {"correct_responses"}


@pytest.mark.parametrize(("settings", "assumption", "values"), [
    (["clock 50% for S1"], leases.CLOCKS, ["S1", "50%", "10%"]),
    (["clock 300% for S2", "clock 300% for S3"], leases.CLOCKS, ["S2", "S3", "300%", "10%"]),
    (["election-timeout 150..300ms for S2", "election-timeout 150..300ms for S3"], leases.SAME_LEASES, ["S2", "150 ms"]),
    (["election-timeout 150..300ms for S2", "option reads log for S3"], leases.SAME_LEASES, ["S2", "S3"]),
])  # fmt: skip
def test_a_stale_read_with_a_lease_names_the_broken_assumption(settings, assumption, values):
    for violation in stale_read(*settings):
        assert violation.assumption.name == assumption
        assert violation.assumption.cause in violation.explanation
        assert all(value in violation.assumption.cause for value in values)


def test_a_wrong_clock_is_not_blamed_for_an_expired_lease_that_a_bug_uses():
    found = stale_read(
        "clock 200% for S2",
        "clock 200% for S3",
        "clock 200% for S1",
        variants=("lease_never_ends",),
    )
    assert [violation.assumption for violation in found] == [None, None]
