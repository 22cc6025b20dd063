"""Tests of disks that lose written data: the actions wipe, backup and restore-backup."""

import pytest

from raftviz.core.properties import properties
from raftviz.core.properties.assumptions import BROKEN_ASSUMPTION, NOT_THE_ALGORITHM, STABLE_STORAGE
from raftviz.core.session.milestones import MilestoneKind, milestone_at
from raftviz.core.sim.world import World
from raftviz.raft.cluster import Options
from raftviz.raft.extensions.reasons import RESEND_LOST_ENTRIES
from raftviz.raft.server import Persistent
from tests.core.properties.forged_records import watched_with_leader
from tests.core.recordings.recording_builder import (
    assert_same_histories,
    read_history,
    write_recording,
)
from tests.core.sim.worlds import do, led_by, note_of, run, wait

LOSSES = ("wipe S3", "restore-backup S3")


def lose_a_committed_entry(loss, *more):
    it = watched_with_leader(3)
    do(it.world, "backup S3", "crash S2", "request y=2 to S1")
    wait(it.world, "committed y=2")
    do(it.world, "crash S1", "crash S3", loss, "restart S2", "restart S3", *more)
    wait(it.world, "leader == S2 or leader == S3")
    return it


@pytest.mark.parametrize("loss", LOSSES)
@pytest.mark.parametrize("before", ["heal", "pause S3"])
def test_only_the_disk_of_a_crashed_server_can_be_replaced(loss, before):
    world = led_by(1, 3)
    do(world, "backup S3", before)
    host = world.hosts[3]
    assert "S3" in note_of(do(world, loss))
    assert world.hosts[3] is host


def test_a_backup_must_exist_to_be_restored():
    world = led_by(1, 3)
    assert "S3" in note_of(do(world, "crash S3", "restore-backup S3"))
    assert not world.hosts[3].disk.lost_by


def test_a_server_with_a_damaged_disk_starts_again_after_a_wipe():
    world = led_by(1, 3)
    do(world, "crash S3", "damage S3", "restart S3", "wipe S3", "restart S3")
    assert world.hosts[3].is_up
    assert world.hosts[3].server.persistent == Persistent()


def test_a_backup_survives_crashes_restarts_and_a_wipe():
    world = watched_with_leader(3).world
    saved = world.hosts[3].disk.durable
    do(world, "backup S3", "crash S3", "restart S3", "crash S3", "wipe S3", "restore-backup S3")
    assert world.hosts[3].server.persistent == saved


def test_a_branch_from_before_the_backup_has_no_backup():
    world = led_by(1, 3)
    count = len(world.branch)
    do(world, "backup S3")
    assert World.at(world.history, count=count).hosts[3].disk.backup is None


def test_restoring_a_current_backup_loses_no_data():
    world = led_by(1, 3)
    do(world, "crash S3", "backup S3", "restore-backup S3")
    assert not world.hosts[3].disk.lost_by


@pytest.mark.parametrize("loss", LOSSES)
@pytest.mark.parametrize(
    "options", [Options(), Options(skip_terms=False), Options(snapshot_every=2, pipeline=4)]
)
def test_the_leader_repairs_a_follower_without_any_violation(loss, options):
    it = watched_with_leader(3, options=options)
    do(it.world, "backup S3", "request y=2 to S1", "request z=3 to S1")
    run(it.world, 200)
    do(it.world, "crash S3", loss, "restart S3")
    run(it.world, 700)
    assert it.world.hosts[3].server.replica == it.world.hosts[1].server.replica
    assert it.world.hosts[1].server.current_term == 1
    assert not it.checker.violations


@pytest.mark.parametrize("loss", LOSSES)
def test_a_leader_without_a_committed_entry_is_blamed_on_the_disk(loss):
    violation = lose_a_committed_entry(loss, "timeout S2").checker.violations[0]
    assert violation.property is properties.LEADER_COMPLETENESS
    assert f"{BROKEN_ASSUMPTION} ({STABLE_STORAGE}){NOT_THE_ALGORITHM}" in violation.explanation
    assert loss in violation.explanation


@pytest.mark.parametrize("loss", LOSSES)
def test_a_recording_contains_the_backup_and_the_loss(loss):
    history = lose_a_committed_entry(loss, "timeout S2").world.history
    assert_same_histories(read_history(write_recording(history)), history)


def test_the_chronicle_tells_the_action_that_deleted_the_entries():
    world = watched_with_leader(3).world
    do(world, "crash S3", "wipe S3")
    assert (
        milestone_at(world.history, world.branch, len(world.branch) - 1).kind
        is MilestoneKind.ACTION
    )


def test_a_repair_waits_for_the_next_heartbeat_so_that_it_cannot_repeat_without_a_pause():
    world = watched_with_leader(3).world
    do(world, "request y=2 to S1")
    run(world, 200)
    do(world, "crash S3", "wipe S3", "restart S3")
    run(world, 200)
    records = world.branch.records(0)
    repairs = [
        record for record in records if RESEND_LOST_ENTRIES in [it.reason for it in record.because]
    ]
    assert repairs
    assert not any(record.flights for record in repairs)
