"""Tests of the liveness check: a cluster without faults elects a leader and commits entries."""

import attrs
import pytest

from raftviz.core.properties.liveness import (
    LOGS_DIFFER,
    MACHINES_DIFFER,
    NO_LEADER,
    _missing_progress,
    check_liveness,
    heal_all,
    waits_for_new_command,
)
from raftviz.core.properties.properties import LIVENESS
from raftviz.core.sim.host import Status
from raftviz.core.sim.world import World
from raftviz.raft.cluster import Options
from raftviz.raft.log import Command, Entry
from raftviz.raft.server import Follower
from tests.core.properties.forged_records import rules_with, watched, watched_with_leader
from tests.core.sim.worlds import a_world, do, run, wait

EVERY_FAULT = (
    "loss 0.3",
    "duplication 0.3",
    "reordering 0.3",
    "latency 80..140ms",
    "partition S1 S2 | S3 S4 S5",
    "cut S4 <-> S5",
    "requests every 30ms",
    "fill-disk S2",
    "fail-write S3",
    "fail-apply S4",
    "pause S5",
    "crash S1",
)


def test_healing_ends_every_fault() -> None:
    world = watched_with_leader(5).world
    do(world, *EVERY_FAULT)
    run(world, 400)
    heal_all(world)

    quality = world.network.quality
    assert (quality.loss, quality.duplicate, quality.reorder) == (0, 0, 0)
    assert quality.latency_us[1] == 15_000
    assert not world.network.groups
    assert not world.network.cuts
    assert all(host.status is Status.UP and not host.disk.full for host in world.hosts.values())
    assert not any(client.every_us for client in world.clients.values())


@pytest.mark.parametrize("fault", ["partition S3", "cut S1 -> S2"])
def test_healing_ends_a_partition_or_a_cut_that_is_the_only_fault(fault: str) -> None:
    world = a_world(3)
    do(world, fault)
    heal_all(world)
    assert not world.network.groups
    assert not world.network.cuts


def test_healing_repairs_the_only_slow_link() -> None:
    world = a_world(3)
    usual = world.network.quality
    link = attrs.evolve(usual, loss=0.5, latency_us=(80_000, 90_000))
    world.network = attrs.evolve(world.network, links={(1, 2): link})
    heal_all(world)
    assert world.network.quality_of(1, 2) == usual


def test_a_waiting_write_of_one_client_makes_a_new_command_unnecessary() -> None:
    it = watched_with_leader(options=Options(no_op=False))
    it.forge(1, current_term=2, commit_index=0)
    assert waits_for_new_command(it.world)
    do(it.world, "request y=1 to S1 from C5")
    assert not waits_for_new_command(it.world)


def test_a_leader_that_has_committed_its_old_entries_needs_no_new_command() -> None:
    it = watched_with_leader(options=Options(no_op=False))
    it.forge(1, current_term=2)
    assert not waits_for_new_command(it.world)


def test_healing_a_cluster_without_faults_does_nothing() -> None:
    world = watched_with_leader().world
    count = len(world.branch)
    heal_all(world)
    assert len(world.branch) == count


@pytest.mark.parametrize("machine", ["map", "counter", "lock"])
def test_a_healed_cluster_is_live(machine: str) -> None:
    it = watched_with_leader(
        5, options=Options(machine=machine, snapshot_every=3, batch=3, pipeline=3)
    )
    do(it.world, *EVERY_FAULT)
    run(it.world, 800)
    heal_all(it.world)

    assert check_liveness(it.world) is None
    assert it.violated == set()
    assert len({host.server.log.last_index for host in it.world.hosts.values()}) == 1


@pytest.mark.parametrize("servers", [1, 2, 3])
def test_a_cluster_without_a_leader_is_live_if_it_can_elect_one(servers: int) -> None:
    assert check_liveness(watched(servers).world) is None


@pytest.mark.parametrize("no_op", [False, True])
def test_without_a_no_op_entries_of_an_earlier_term_wait_for_a_write(no_op: bool) -> None:
    it = watched_with_leader(options=Options(no_op=no_op))
    log = it.world.hosts[1].server.log
    for server, host in it.world.hosts.items():
        longer = log.append((Entry(log.last_index + 1, 1),))
        it.forge(server, attrs.evolve(host.disk.durable, log=longer), log=longer)
    assert not waits_for_new_command(it.world)
    do(it.world, "timeout S2")
    wait(it.world, "leader == S2")
    run(it.world, 300)
    assert waits_for_new_command(it.world) is not no_op

    assert check_liveness(it.world, election_timeouts=5) is None
    assert not waits_for_new_command(it.world)


def test_a_cluster_is_live_although_a_minority_cannot_restart() -> None:
    it = watched_with_leader(5)
    do(it.world, "damage S1", "damage S2", "crash S1", "crash S2")
    heal_all(it.world)

    assert [host.is_up for host in it.world.hosts.values()] == [False, False, True, True, True]
    assert check_liveness(it.world) is None


def test_liveness_is_not_violated_without_a_majority_of_running_servers() -> None:
    it = watched_with_leader()
    do(it.world, "damage S1", "damage S2", "crash S1", "crash S2")
    heal_all(it.world)
    assert check_liveness(it.world) is None


def test_liveness_is_not_violated_if_a_pending_change_needs_a_server_that_cannot_restart():
    world = watched_with_leader(5).world
    do(world, "members S1 S2 S4 S5")
    run(world, 300)
    do(world, "crash S2", "damage S2", "members S2 S3")
    heal_all(world)
    assert check_liveness(world) is None


def test_a_cluster_whose_servers_crash_because_of_a_bug_is_not_live():
    world = a_world(3, variants=("next_index_is_len",))
    violation = check_liveness(world)
    assert sum(host.is_up for host in world.hosts.values()) < 2
    assert violation is not None


def test_a_cluster_that_cannot_elect_a_leader_is_not_live() -> None:
    it = watched(3, rules_with(quorum=lambda voters, configuration: False))
    began = len(it.world.branch)
    dead = check_liveness(it.world, election_timeouts=3)

    assert dead is not None
    assert dead.property is LIVENESS
    assert NO_LEADER in dead.explanation
    assert "3 election timeouts" in dead.explanation
    assert (dead.earlier, dead.event) == (began - 1, len(it.world.branch) - 1)
    assert dead.time_us == it.world.time_us


def test_a_cluster_that_commits_nothing_is_not_live() -> None:
    it = watched(3, rules_with(leader_commit_index=lambda log, replicated, term, commit: commit))
    dead = check_liveness(it.world, election_timeouts=5)

    assert dead is not None
    assert "hadn't received a response" in dead.explanation
    assert len(dead.servers) == 1


def _without_s3(world: World) -> World:
    do(world, "cut S1 -> S3", "timeout S1")
    wait(world, "leader == S1")
    return world


def test_a_server_without_a_leader_is_reported() -> None:
    it = watched(3, election_timeout_us=(900_000, 1_000_000))
    dead = check_liveness(_without_s3(it.world), election_timeouts=1)

    assert dead is not None
    assert 3 in dead.servers
    assert "S3" in dead.explanation


def test_different_state_machines_are_reported() -> None:
    it = watched_with_leader()
    replica = it.world.hosts[1].server.replica
    it.forge(3, replica=type(replica)())
    dead = check_liveness(it.world, election_timeouts=1)

    assert dead is not None
    assert dead.servers == {1, 3}
    assert MACHINES_DIFFER.format(servers="S1 and S3") in dead.explanation


def test_different_logs_are_reported() -> None:
    it = watched_with_leader()
    log = it.world.hosts[3].server.log.truncate_from(2)
    it.forge(3, log=log.append((Entry(2, 1, Command("x=2")),)))
    dead = check_liveness(it.world, election_timeouts=1)

    assert dead is not None
    assert dead.servers == {1, 3}
    assert LOGS_DIFFER.format(servers="S1 and S3") in dead.explanation


@pytest.mark.parametrize(
    "changes",
    [{"role": Follower()}, {"role": Follower(2)}, {"current_term": 0}, {"current_term": 2}],
    ids=["no leader", "other leader", "lower term", "higher term"],
)
def test_a_server_follows_the_leader_only_with_its_id_and_its_term(changes) -> None:
    it = watched_with_leader()
    assert _missing_progress(it.world) is None
    it.forge(3, **changes)
    assert _missing_progress(it.world)[1] == [1, 3]


def test_a_follower_with_more_entries_than_the_leader_has_not_caught_up() -> None:
    it = watched_with_leader()
    it.forge(3, log=it.world.hosts[3].server.log.append((Entry(3, 1),)))
    assert _missing_progress(it.world)[1] == [1, 3]
