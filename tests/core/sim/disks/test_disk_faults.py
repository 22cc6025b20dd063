"""Tests of disk faults: torn writes, damaged bits, full disks and failed writes."""

import itertools

import attrs
import pytest
from msgspec.structs import replace

from raftviz.compat.early_recordings import faults_in
from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.sim.actions.disks import NO_WRITE
from raftviz.core.sim.disks import disk_image as platter
from raftviz.core.sim.events import Wrote
from raftviz.core.sim.host import Disk, Status
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.raft.cluster import Options
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.messages import (
    AppendEntriesResponse,
    ClientResponse,
    InstallSnapshotResponse,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Persistent, Snapshot
from raftviz.raft.state_machine import Replica
from tests.core.sim.worlds import (
    a_world,
    do,
    events_of_kind,
    flights,
    led_by,
    note_of,
    run,
    sent_messages,
    wait,
)
from tests.random_runs import runs

ENTRIES = (Entry(1, 1), Entry(2, 1, Command("x=1", -1, 1)), Entry(3, 2, Command("get x")))
STATE = Replica().apply(Command("x=1", -1, 1))[0]
MEMBERS = Configuration((1, 2, 3), (1, 2), (4,), (1,))
CHANGE = Entry(4, 2, None, Configuration((1, 2, 3)))
SESSION = Replica().apply(Command("register 2", -1, 1, session=4))[0]
DISKS = {
    "blank": Persistent(),
    "term and vote": Persistent(7, 3),
    "a log": Persistent(2, 1, Log(ENTRIES)),
    "a snapshot": Persistent(2, 1, Log(ENTRIES).compact(3), Snapshot(3, 2, STATE)),
    "a snapshot and a log": Persistent(2, 0, Log(ENTRIES).compact(2), Snapshot(2, 1, STATE)),
    "members": Persistent(2, 0, Log((CHANGE,), 3, 2, MEMBERS), Snapshot(3, 2, STATE, MEMBERS)),
    "a session": Persistent(
        2, 0, Log((Entry(5, 2, Command("x=1", -1, 2, session=4)),), 4, 2), Snapshot(4, 2, SESSION)
    ),
}


@pytest.mark.parametrize("name", DISKS)
def test_decoding_an_encoded_disk_returns_the_same_state(name: str) -> None:
    assert platter.decode_disk(platter.encode_disk(DISKS[name]), Replica()) == DISKS[name]


# Torn writes


@pytest.mark.parametrize(("before", "after"), list(itertools.product(DISKS, DISKS)))
def test_a_torn_write_keeps_the_earlier_entries(before: str, after: str) -> None:
    image = platter.encode_disk(DISKS[before]) + platter.torn_record(DISKS[after])
    assert platter.decode_disk(image, Replica()) == DISKS[before]


@pytest.mark.parametrize("name", DISKS)
def test_an_incomplete_last_record_is_ignored(name: str) -> None:
    """The record may lack one byte, several bytes or all bytes."""
    whole = DISKS[name]
    longer = attrs.evolve(whole, log=whole.log.append((Entry(whole.log.last_index + 1, 9),)))
    image, kept = platter.encode_disk(longer), len(platter.encode_disk(whole))
    for length in range(kept, len(image)):
        assert platter.decode_disk(image[:length], Replica()) == whole


def _torn_while_writing() -> World:
    """Return a cluster in which S2 crashed while it stored x=1."""
    world = led_by(1, 3, disk_us=(ms(20), ms(20)), latency_us=(ms(1), ms(1)))
    do(world, "request x=1 to S1")
    wait(world, "S2.last_log_index == 2")
    do(world, "tear S2")
    return world


def test_a_server_never_acknowledges_an_entry_of_a_torn_write() -> None:
    world = _torn_while_writing()
    assert not [f for f in flights(world, AppendEntriesResponse, 2) if f.message.match_index == 2]
    assert world.hosts[2].status is Status.CRASHED
    assert world.hosts[2].disk.durable.log.last_index == 1


def test_a_restarted_server_removes_a_torn_write_and_reports_it() -> None:
    world = _torn_while_writing()
    record = do(world, "restart S2")
    assert world.hosts[2].status is Status.UP
    assert world.hosts[2].server.log.last_index == 1
    assert "incomplete_record_removed" in {because.reason.id for because in record.because}
    wait(world, "S2.commit_index == 2")


def test_tearing_a_write_of_an_idle_disk_has_no_effect() -> None:
    world = led_by(1, 3)
    run(world, 20)
    assert NO_WRITE.format("S2") in note_of(do(world, "tear S2"))


# Damaged bits


def damaged(persistent: Persistent, *bits: int) -> bytes:
    """Return the content of a disk with these damaged bits."""
    return platter.image_of(Disk(persistent, bad_bits=bits))


@pytest.mark.slow
@pytest.mark.parametrize("name", DISKS)
def test_each_flipped_bit_is_detected(name: str) -> None:
    """The test flips each bit. The disk must never be read as another state."""
    for bit in range(len(platter.encode_disk(DISKS[name])) * 8):
        with pytest.raises(platter.DamagedDiskError):
            platter.decode_disk(damaged(DISKS[name], bit), Replica())


def test_a_flipped_bit_after_a_torn_write_never_leads_to_another_state() -> None:
    """A flipped bit in the incomplete record may remain undetected, because that record is ignored."""
    whole = DISKS["a snapshot and a log"]
    torn = platter.torn_record(DISKS["a log"])
    unnoticed = 0
    for bit in range((len(platter.encode_disk(whole)) + len(torn)) * 8):
        image = platter.image_of(Disk(whole, torn=torn, bad_bits=(bit,)))
        try:
            assert platter.decode_disk(image, Replica()) == whole
            unnoticed += 1
        except platter.DamagedDiskError:
            pass
    assert unnoticed <= len(torn) * 8


def test_a_bit_that_is_damaged_twice_is_still_detected() -> None:
    with pytest.raises(platter.DamagedDiskError):
        platter.decode_disk(damaged(DISKS["a log"], 40, 40), Replica())


def test_the_image_of_a_disk_contains_its_faults() -> None:
    disk = Disk(DISKS["a log"], (), b"half", (3, 17, 900))
    assert faults_in(platter.image_of(disk), disk.durable) == (disk.torn, disk.bad_bits)


def test_the_error_message_names_the_damaged_record() -> None:
    last = len(platter.encode_disk(DISKS["a log"])) * 8 - 1
    with pytest.raises(platter.DamagedDiskError, match="record 4 on its disk"):
        platter.decode_disk(damaged(DISKS["a log"], last), Replica())
    with pytest.raises(platter.DamagedDiskError, match="record 1 on its disk"):
        platter.decode_disk(damaged(DISKS["a log"], 0), Replica())


def test_an_empty_disk_image_is_an_error() -> None:
    with pytest.raises(platter.DamagedDiskError, match="term and vote"):
        platter.decode_disk(b"", Replica())


def _damaged() -> World:
    world = led_by(1, 3)
    do(world, "request x=1 to S1")
    wait(world, "S2.commit_index == 2")
    run(world, 10)
    do(world, "crash S2", "damage S2")
    return world


def test_a_server_with_a_damaged_disk_does_not_start_and_reports_the_reason() -> None:
    world = _damaged()
    record = do(world, "restart S2")
    host = world.hosts[2]
    assert host.status is Status.CRASHED
    assert "checksum" in host.refuses
    assert [reason_sentence(because) for because in record.because] == [host.refuses]


def test_a_server_with_a_damaged_disk_never_restarts_with_an_empty_state() -> None:
    world = _damaged()
    for _ in range(5):
        do(world, "restart S2")
        run(world, 400)
        assert world.hosts[2].status is Status.CRASHED
        assert world.hosts[2].server.log.last_index == 2
    assert not flights(world, RequestVoteResponse, 2)


def test_a_running_server_detects_a_damaged_disk_only_at_its_next_start() -> None:
    world = led_by(1, 3)
    do(world, "damage S2")
    run(world, 300)
    assert world.hosts[2].status is Status.UP
    do(world, "request x=1 to S1")
    wait(world, "S2.commit_index == 2")
    do(world, "crash S2", "restart S2")
    assert world.hosts[2].refuses


def test_damaging_a_disk_twice_at_the_same_time_does_not_repair_it() -> None:
    world = led_by(1, 3)
    do(world, "crash S2", "damage S2", "damage S2", "restart S2")
    assert world.hosts[2].refuses


def test_damaging_the_same_bit_again_does_not_repair_a_disk() -> None:
    world = led_by(1, 3)
    do(world, "damage S2", "request x=1 to S1")
    wait(world, "S2.commit_index == 2")
    do(world, "crash S2")
    disk = world.hosts[2].disk
    for bit in disk.bad_bits:
        twice = replace(disk, bad_bits=(*disk.bad_bits, bit))
        with pytest.raises(platter.DamagedDiskError):
            platter.decode_disk(platter.image_of(twice), Replica())


@pytest.mark.parametrize("order", [("damage S2", "crash S2"), ("crash S2", "damage S2")])
def test_the_other_servers_commit_entries_without_the_server_with_a_damaged_disk(
    order: tuple[str, str],
) -> None:
    world = led_by(1, 3)
    do(world, *order, "restart S2", "request x=1 to S1")
    wait(world, "S1.commit_index == 2 and S3.commit_index == 2")


# Full disks


def test_a_server_with_a_full_disk_acknowledges_no_new_entries() -> None:
    world = led_by(1, 3)
    do(world, "fill-disk S2", "request x=1 to S1")
    run(world, 500)
    host = world.hosts[2]
    assert host.disk.durable.log.last_index == 1
    told = [
        f.message
        for _, _, f in sent_messages(world.branch)
        if f.source == 2 and isinstance(f.message, AppendEntriesResponse)
    ]
    assert all(message.match_index <= 1 for message in told)


def test_a_server_with_a_full_disk_grants_no_vote() -> None:
    world = a_world(3)
    do(world, "fill-disk S2", "timeout S1")
    run(world, 100)
    votes = [
        f for _, _, f in sent_messages(world.branch) if isinstance(f.message, RequestVoteResponse)
    ]
    assert {flight.source for flight in votes} == {3}


def test_a_candidate_with_a_full_disk_requests_no_votes() -> None:
    world = a_world(3)
    do(world, "fill-disk S1", "timeout S1")
    run(world, 100)
    assert not [
        f for _, _, f in sent_messages(world.branch) if isinstance(f.message, RequestVoteRequest)
    ]


def test_a_leader_with_a_full_disk_remains_the_leader() -> None:
    world = led_by(1, 3)
    do(world, "fill-disk S1", "request x=1 to S1")
    run(world, 2_000)
    assert {host.server.leader_id for host in world.hosts.values()} == {1}
    assert {host.server.current_term for host in world.hosts.values()} == {1}


def test_a_leader_with_a_full_disk_commits_nothing() -> None:
    world = led_by(1, 3)
    do(world, "fill-disk S1", "request x=1 to S1")
    run(world, 2_000)
    assert {host.server.commit_index for host in world.hosts.values()} == {1}


def test_a_leader_commits_waiting_entries_when_its_disk_has_free_space() -> None:
    world = led_by(1, 3)
    do(world, "fill-disk S1", "request x=1 to S1")
    run(world, 2_000)
    do(world, "free-disk S1")
    wait(world, "committed x=1", 100)


def test_followers_accept_the_heartbeats_of_a_leader_with_a_full_disk() -> None:
    world = led_by(1, 3)
    do(world, "fill-disk S1", "request x=1 to S1")
    run(world, 500)
    responses = [f.message for _, _, f in sent_messages(world.branch) if f.source in (2, 3)]
    assert all(
        message.success for message in responses if isinstance(message, AppendEntriesResponse)
    )


@pytest.mark.parametrize("disk_us", [(0, 0), (ms(1), ms(2)), (ms(40), ms(60))])
def test_a_freed_disk_resumes_its_writes(disk_us: tuple[int, int]) -> None:
    world = led_by(1, 3, disk_us=disk_us)
    do(world, "fill-disk S2", "request x=1 to S1")
    wait(world, "S1.commit_index == 2")
    do(world, "request x=2 to S1")
    run(world, 200)
    assert world.hosts[2].disk.durable.log.last_index == 1
    do(world, "free-disk S2")
    wait(world, "S2.commit_index == 3")
    run(world, 100)
    assert world.hosts[2].disk.durable.log.last_index == 3


def test_a_crash_with_a_full_disk_loses_the_waiting_writes() -> None:
    world = led_by(1, 3)
    do(world, "fill-disk S2", "request x=1 to S1")
    wait(world, "S1.commit_index == 2")
    do(world, "crash S2", "restart S2")
    assert world.hosts[2].server.log.last_index == 1
    assert world.hosts[2].disk.full
    run(world, 300)
    assert world.hosts[2].disk.durable.log.last_index == 1
    do(world, "free-disk S2")
    wait(world, "S2.commit_index == S1.commit_index")


# Failed writes


@pytest.mark.parametrize("disk_us", [(0, 0), (ms(1), ms(2)), (ms(40), ms(60))])
def test_a_server_retries_a_failed_write(disk_us: tuple[int, int]) -> None:
    world = led_by(1, 3, disk_us=disk_us)
    do(world, "fail-write S2", "request x=1 to S1")
    wait(world, "S2.commit_index == 2")
    run(world, 200)
    writes = [record.event for record in events_of_kind(world.branch, Wrote) if record.part == 2]
    assert sum(isinstance(write, Wrote) and write.failed for write in writes) == 1
    assert world.hosts[2].disk.durable.log.last_index == 2


def test_a_server_acknowledges_an_entry_only_after_the_retried_write() -> None:
    world = led_by(1, 3, disk_us=(ms(10), ms(10)), latency_us=(ms(1), ms(1)))
    do(world, "fail-write S2", "request x=1 to S1")
    wait(world, "S2.last_log_index == 2")
    run(world, 19)
    acknowledged = [
        f
        for _, _, f in sent_messages(world.branch)
        if isinstance(f.message, AppendEntriesResponse) and f.message.match_index == 2
    ]
    assert {flight.source for flight in acknowledged} == {3}
    run(world, 2)
    assert world.hosts[2].disk.durable.log.last_index == 2


@pytest.mark.parametrize("seed", range(runs(6, 500)))
def test_events_stay_in_order_of_time_if_a_write_fails(seed: int) -> None:
    """Later writes wait for the failed write."""
    world = led_by(1, 1, seed=seed, disk_us=(ms(1), ms(40)))
    for number in range(8):
        do(world, f"request x={number} to S1")
        run(world, 1)
        do(world, f"request y={number} to S1", "fail-write S1")
        run(world, 60)
    times = [record.time_us for record in world.branch.records(0)]
    assert times == sorted(times)


def test_a_freed_disk_finishes_the_waiting_writes_before_new_ones() -> None:
    """This is also true at the same time, and for a disk without latency."""
    world = led_by(1, 3, disk_us=(0, 0))
    do(world, "fill-disk S2", "timeout S2", "free-disk S2", "timeout S2")
    run(world, 0)
    host = world.hosts[2]
    assert host.disk.durable == host.server.persistent
    terms = [r.after.disk.durable.current_term for r in world.branch.records(0) if r.part == 2]
    assert terms == sorted(terms)


# Group commit


def test_writes_that_wait_for_the_disk_are_combined() -> None:
    world = led_by(1, 1, disk_us=(ms(10), ms(10)))
    run(world, 30)
    before = len(events_of_kind(world.branch, Wrote))
    for number in range(1, 10):
        do(world, f"request x={number} to S1 from C{number}")
    wait(world, "S1.commit_index == 10")
    written = events_of_kind(world.branch, Wrote)[before:]
    assert len(written) == 2
    told = [f for _, _, f in sent_messages(world.branch) if isinstance(f.message, ClientResponse)]
    assert len(told) == 9


def test_servers_acknowledge_combined_writes_only_after_storing_all_of_them() -> None:
    world = led_by(1, 3, disk_us=(ms(10), ms(10)), latency_us=(ms(1), ms(1)))
    run(world, 30)
    for number in range(1, 6):
        do(world, f"request x={number} to S1 from C{number}")
    for _ in range(200):
        for _, _, flight in sent_messages(world.branch):
            message = flight.message
            if isinstance(message, AppendEntriesResponse) and message.success:
                held = world.hosts[flight.source].disk.durable.log.last_index
                assert message.match_index <= held
        run(world, 0.5)
    assert world.hosts[3].server.commit_index == 6


# Pauses


def test_a_resumed_leader_sends_its_waiting_batch() -> None:
    options = Options(batch=50)
    world = led_by(1, 3, options=options, heartbeat_us=ms(140), batch_us=ms(5))
    for serial in (1, 2):
        do(world, f"request x={serial} to S1")
        wait(world, f"S1.last_log_index == {serial + 1}")
        do(world, "pause S1")
        run(world, 10)
        do(world, "resume S1")
        run(world, 6)
        assert world.hosts[1].server.role.batched == serial + 1
    times = [record.time_us for record in world.branch.records(0)]
    assert times == sorted(times)


def test_a_server_acknowledges_a_snapshot_only_after_storing_it() -> None:
    options = Options(snapshot_every=2, chunk=20)
    world = led_by(1, 3, options=options, disk_us=(ms(5), ms(5)))
    do(world, "crash S3")
    for number in range(4):
        do(world, f"request x={number} to S1")
        run(world, 100)
    do(world, "restart S3")
    wait(world, "S3.commit_index == S1.commit_index")
    installed = [
        (record, f.message)
        for _, record, f in sent_messages(world.branch)
        if isinstance(f.message, InstallSnapshotResponse) and f.message.installed
    ]
    assert installed
    for record, message in installed:
        disk = record.after.disk.durable
        assert disk.log.snapshot_index >= message.last_included_index
