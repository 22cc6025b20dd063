"""Tests of servers that stay learners."""

import pytest

from raftviz.core.sim.disks.disk_image import decode_disk, encode_disk
from raftviz.core.sim.members import members_of, role_in_cluster
from raftviz.live.event_file import fingerprint
from raftviz.raft.cluster import Options
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Persistent, Server
from tests.core.properties.forged_records import watched_with_leader
from tests.core.recordings.recording_builder import (
    assert_same_histories,
    read_history,
    write_recording,
)
from tests.core.sim.worlds import do, note_of, run, wait

WITH_LEARNERS = Configuration((1, 2, 3), learners=(4, 5), permanent=(4, 5))


def with_learners(members=3, **settings):
    it = watched_with_leader(5, members=members, **settings)
    do(it.world, "learners S4 S5")
    run(it.world, 300)
    return it


def members(world):
    return members_of(world.hosts.values(), world.settings.configuration).configuration


@pytest.mark.parametrize("voters", [3, 4, 5])
def test_new_servers_and_voters_become_learners_that_receive_the_log(voters):
    it = with_learners(voters)
    assert members(it.world) == WITH_LEARNERS
    assert role_in_cluster(it.world.hosts[5].server, it.world.settings.configuration) == "learner"
    assert it.world.hosts[5].server.log == it.world.hosts[1].server.log
    assert not it.checker.violations


def test_a_leader_that_becomes_a_learner_steps_down():
    it = watched_with_leader(3)
    do(it.world, "learners S1")
    wait(it.world, "S1.is_learner and (leader == S2 or leader == S3) and logs_agree")
    assert not it.checker.violations


def test_learners_count_for_no_majority():
    world = with_learners().world
    committed = world.hosts[1].server.commit_index
    do(world, "crash S2", "crash S3", "request y=2 to S1")
    run(world, 200)
    assert world.hosts[1].server.commit_index == committed < world.hosts[4].server.log.last_index


@pytest.mark.parametrize("voters", [3, 5])
def test_a_restarted_learner_starts_no_election(voters):
    world = with_learners(voters).world
    do(world, "partition S4", "crash S4", "restart S4", "timeout S4")
    assert world.hosts[4].server.current_term == 1


def test_learners_survive_snapshots_restarts_and_a_new_leader():
    it = with_learners(options=Options(snapshot_every=1))
    do(it.world, *(f"{word} S{server}" for word in ("crash", "restart") for server in range(1, 6)))
    run(it.world, 1000)
    assert members(it.world) == WITH_LEARNERS
    assert it.world.hosts[4].server.current_term > 1
    assert not it.checker.violations


@pytest.mark.parametrize(
    ("action", "voters", "learners"),
    [
        ("members S1 S2", (1, 2), (4, 5)),
        ("members S1", (1,), (4, 5)),
        ("members S1 S2 S3 S4", (1, 2, 3, 4), (5,)),
        ("members S1 S4 S5", (1, 4, 5), ()),
        ("learners S5", (1, 2, 3), (5,)),
        ("learners none", (1, 2, 3), ()),
    ],
)
def test_a_later_change_keeps_the_other_learners(action, voters, learners):
    it = with_learners()
    do(it.world, action)
    run(it.world, 300)
    assert members(it.world) == Configuration(voters, learners=learners, permanent=learners)
    assert not it.checker.violations


def test_a_learner_stays_if_its_promotion_is_canceled():
    world = with_learners().world
    do(world, "crash S4", "members S1 S2 S3 S4")
    run(world, 1800)
    assert members(world) == WITH_LEARNERS


@pytest.mark.parametrize("action", ["transfer S4", "learners S4 S5", "learners S1 S2 S3"])
def test_an_impossible_request_is_refused_with_a_reason(action):
    world = with_learners().world
    leader = world.hosts[1].server
    assert note_of(do(world, action))
    assert world.hosts[1].server == leader


def test_recordings_contain_permanent_and_promoted_learners():
    world = with_learners(5).world
    do(world, "members S1 S2 S3 S4")
    assert_same_histories(read_history(write_recording(world.history)), world.history)


def test_disks_contain_permanent_learners():
    data = Persistent(1, 0, Log([Entry(1, 1, None, WITH_LEARNERS)]))
    assert decode_disk(encode_disk(data), Options().blank) == data


def test_stored_checksums_of_real_clusters_without_permanent_learners_stay_valid():
    change = Entry(2, 1, None, Configuration((1, 2), learners=(3,)))
    server = Server(1, 1, log=Log([Entry(1, 1, Command("x=1")), change]))
    assert fingerprint(server)["log"] == 900128040
