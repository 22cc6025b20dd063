"""Tests of leaders that send entries while they write them (dissertation §10.2.1)."""

import pytest

from raftviz.core.sim.units import ms
from raftviz.raft.reasons import COMMIT_WITHOUT_OWN_COPY
from tests.core.properties.forged_records import watched_with_leader
from tests.core.sim.worlds import do, played, run, wait


def commit_with_slow_leader(*actions):
    it = watched_with_leader(3)
    do(it.world, "disk 500ms for S1", *actions, "request y=2 to S1")
    began_us = it.world.time_us
    wait(it.world, "committed y=2")
    return it, it.world.time_us - began_us


@pytest.mark.parametrize("scope", ["", " for S1"])
def test_a_slow_disk_of_the_leader_delays_no_commit(scope):
    it, took_us = commit_with_slow_leader(f"option parallel_write on{scope}")
    assert took_us < ms(60)
    assert COMMIT_WITHOUT_OWN_COPY in [
        explanation.reason for explanation in it.world.branch[len(it.world.branch) - 1].because
    ]


@pytest.mark.parametrize(
    "actions", [(), ("option parallel_write on for S2",), ("option parallel_write on", "crash S3")]
)
def test_a_commit_waits_for_the_disk_of_the_leader_if_it_is_needed(actions):
    assert commit_with_slow_leader(*actions)[1] > ms(500)


def test_a_committed_entry_survives_a_leader_that_never_wrote_it():
    it, _ = commit_with_slow_leader("option parallel_write on")
    do(it.world, "crash S1", "disk 1ms for S1", "restart S1")
    assert it.world.hosts[1].server.log.last_index == 2
    run(it.world, 1000)
    assert it.world.hosts[1].server.replica.values["y"] == "2"
    assert not it.checker.violations


def test_the_cluster_line_can_enable_the_option():
    assert played("cluster 3 parallel_write=on\n").world.cluster.options.parallel_write
