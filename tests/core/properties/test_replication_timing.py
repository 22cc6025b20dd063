"""Tests of the checks that followers commit in time, and that messages do not multiply."""

from typing import Any

import attrs
import pytest
from msgspec.structs import replace

from raftviz.core.properties.properties import BOUNDED_MESSAGES, TIMELY_REPLICATION
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.units import ms
from raftviz.raft.cluster import Options
from raftviz.raft.messages import InstallSnapshotRequest, InstallSnapshotResponse, Message
from raftviz.raft.server import Leader
from raftviz.tools.search.random.campaign import run_seed
from tests.core.properties.forged_records import WatchedWorld, rules_with, watched_with_leader
from tests.core.sim.worlds import do, run, wait

LONG_TIMEOUTS = ms(20_000), ms(30_000)
"""Long election timeouts, so that followers without heartbeats remain followers."""

SILENT = rules_with(heartbeat_to=lambda leader, others: others[:1])
"""The leader sends heartbeats only to S2. Therefore, S3 never receives lost entries again."""


def _with_missing_entry() -> WatchedWorld:
    """Return a cluster in which S3 lacks ``y=2``, and the leader sends nothing to S3."""
    it = watched_with_leader(election_timeout_us=LONG_TIMEOUTS)
    it.world.cluster = attrs.evolve(it.world.cluster, rules=SILENT)
    do(it.world, "cut S1 -> S3", "request y=2 to S1")
    run(it.world, 100)
    return it


def test_a_follower_that_never_receives_a_committed_entry_is_reported() -> None:
    it = _with_missing_entry()
    do(it.world, "heal")
    run(it.world, 2000)
    violation = it.first(TIMELY_REPLICATION)
    assert violation.servers == {1, 3}
    assert violation.index == 3


def test_the_time_limit_starts_at_the_last_change_of_the_network() -> None:
    it = _with_missing_entry()
    do(it.world, "heal")
    run(it.world, 300)
    do(it.world, "latency 10..14ms")
    run(it.world, 300)
    assert it.violated == set()
    run(it.world, 800)
    assert it.violated == {"timely_replication"}


@pytest.mark.parametrize("fault", ["cut S1 -> S3", "pause S3", "crash S3"])
def test_a_follower_that_the_leader_cannot_reach_has_no_time_limit(fault: str) -> None:
    it = watched_with_leader(election_timeout_us=LONG_TIMEOUTS)
    do(it.world, fault, "request y=2 to S1")
    run(it.world, 3000)
    assert it.world.hosts[3].server.commit_index < it.world.hosts[1].server.commit_index
    assert it.violated == set()


def test_lost_messages_of_other_servers_do_not_extend_the_time_limit() -> None:
    it = _with_missing_entry()
    do(it.world, "heal", "cut S1 -> S2")
    run(it.world, 2000)
    assert it.first(TIMELY_REPLICATION).servers == {1, 3}


def test_the_time_limit_starts_when_a_paused_follower_continues() -> None:
    it = _with_missing_entry()
    do(it.world, "heal", "pause S3")
    run(it.world, 2000)
    do(it.world, "resume S3")
    run(it.world, 350)
    assert it.violated == set()
    run(it.world, 1000)
    assert it.violated == {TIMELY_REPLICATION.name}


def test_the_time_limit_starts_when_the_new_leader_can_commit() -> None:
    """S1 has committed ``y=2``. Without a no-op, S2 waits for an entry of its own term (§5.4.2)."""
    it = watched_with_leader(options=Options(no_op=False))
    do(it.world, "request y=2 to S1")
    wait(it.world, "S1.commit_index == 2")
    do(it.world, "crash S1", "timeout S2")
    run(
        it.world, 2110
    )  # S2 sends heartbeats after its commit, but before S3 receives the commit index
    do(it.world, "request z=1 to S2")
    run(it.world, 2000)
    assert it.world.hosts[3].server.commit_index == 3
    assert it.violated == set()


def _with_restarted_server(**changes: Any) -> WatchedWorld:
    """Return a cluster in which S3 restarts and needs a snapshot of over 1,000 characters."""
    it = watched_with_leader(requests_us=ms(20), **changes)
    do(it.world, "crash S3", *(f"request {key}={'v' * 180} to S1" for key in "abcdef"))
    run(it.world, 2000)
    do(it.world, "restart S3")
    return it


def test_a_new_leader_has_time_to_send_its_commit_index() -> None:
    """S3 is the only voter. After a pause, its own vote makes it the leader again."""
    assert run_seed(280, 1_100).violations == ()


def test_a_follower_keeps_up_under_constant_load_and_frequent_compaction() -> None:
    it = _with_restarted_server(options=Options(snapshot_every=5, chunk=50))
    run(it.world, 5000)
    assert it.violated == set()
    committed = [host.server.commit_index for host in it.world.hosts.values()]
    assert max(committed) - min(committed) < 50


def test_late_and_duplicate_responses_to_chunks_cause_no_additional_requests() -> None:
    it = _with_restarted_server(
        options=Options(snapshot_every=50, chunk=5),
        latency_us=(ms(1), ms(5)),
        duplicate=0.3,
        reorder=0.3,
    )
    run(it.world, 800)
    assert it.violated == set()


LATE = InstallSnapshotResponse(1, 9, 40, installed=False)


def _send_chunk_after(it: WatchedWorld, answer: Message, offset: int) -> None:
    """Let S1 receive a response from S2 and send a chunk to S2."""
    world = it.world
    it.say(2, 1, answer)
    flight = world.flights.pop(max(world.flights))
    leader = world.hosts[1].server
    world.send(1, 2, InstallSnapshotRequest(1, 1, 9, 1, offset, "", done=False))
    after = replace(world.hosts[1], server=leader.with_role(attrs.evolve(leader.role)))
    world.record(Delivered(flight), flight.cause, 1, after, ())


def test_resending_a_chunk_after_a_duplicate_response_is_reported() -> None:
    it = watched_with_leader()
    _send_chunk_after(it, LATE, 40)
    assert it.violated == set()
    _send_chunk_after(it, LATE, 40)
    assert it.first(BOUNDED_MESSAGES).servers == {1, 2}


def test_sending_another_chunk_is_no_violation() -> None:
    it = watched_with_leader()
    _send_chunk_after(it, LATE, 40)
    _send_chunk_after(it, LATE, 60)
    _send_chunk_after(it, attrs.evolve(LATE, offset=60), 60)
    assert it.violated == set()


def test_after_a_heartbeat_the_same_chunk_may_be_sent_again() -> None:
    it = watched_with_leader()
    _send_chunk_after(it, LATE, 40)
    run(it.world, 60)
    _send_chunk_after(it, LATE, 40)
    assert it.violated == set()


def test_after_a_change_of_the_match_index_the_leader_may_resend_a_chunk() -> None:
    it = watched_with_leader()
    _send_chunk_after(it, LATE, 40)
    role = it.world.hosts[1].server.role
    assert isinstance(role, Leader)
    it.forge(1, role=attrs.evolve(role, match_index={**role.match_index, 2: 0}))
    _send_chunk_after(it, LATE, 40)
    assert BOUNDED_MESSAGES.name not in it.violated


def test_a_network_action_that_changes_nothing_does_not_extend_the_time_limit() -> None:
    it = _with_missing_entry()
    for _ in range(10):
        do(it.world, "heal")
        run(it.world, 200)
    assert it.first(TIMELY_REPLICATION).servers == {1, 3}


def test_events_of_the_lagging_follower_do_not_extend_the_time_limit() -> None:
    it = _with_missing_entry()
    do(it.world, "heal")
    for _ in range(10):
        it.forge(3)
        run(it.world, 200)
    assert it.first(TIMELY_REPLICATION).servers == {1, 3}


def _time_until_report(known: int, missing: int) -> int:
    """Return how long after the end of a cut S3 is reported, given the entries that it has and lacks."""
    it = watched_with_leader(election_timeout_us=LONG_TIMEOUTS, options=Options(max_entries=1))
    do(it.world, *(f"request y={n} to S1 from C{n + 2}" for n in range(known)))
    run(it.world, 500)
    it.world.cluster = attrs.evolve(it.world.cluster, rules=SILENT)
    do(it.world, "cut S1 -> S3", *(f"request z={n} to S1 from C{n + 2}" for n in range(missing)))
    run(it.world, 400)
    do(it.world, "heal")
    healed_us = it.world.time_us
    run(it.world, 3000)
    return it.first(TIMELY_REPLICATION).time_us - healed_us


def test_the_time_limit_grows_with_the_missing_entries_and_not_with_the_log() -> None:
    usual = _time_until_report(known=1, missing=1)
    assert _time_until_report(known=1, missing=8) > usual + ms(200)
    assert _time_until_report(known=8, missing=1) < usual + ms(200)
