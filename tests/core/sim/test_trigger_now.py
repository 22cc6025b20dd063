"""Tests of actions that trigger a timer, a disk write, a batch or a client immediately."""

from raftviz.core.sim.actions.clients import NO_REQUEST
from raftviz.core.sim.actions.disks import NO_SPACE, NO_WRITE
from raftviz.core.sim.actions.servers import NO_BATCH
from raftviz.core.sim.events import ActionPerformed, Woke, Wrote
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.raft.cluster import Options
from raftviz.raft.messages import AppendEntriesRequest, ClientRequest, RequestVoteRequest
from tests.core.sim.worlds import (
    a_world,
    commands,
    do,
    events_of_kind,
    flights,
    led_by,
    note_of,
    run,
)


def test_a_timeout_action_makes_the_leader_send_heartbeats() -> None:
    world = led_by(1)
    run(world, 7)
    before = {flight.id for flight in flights(world, AppendEntriesRequest)}
    do(world, "timeout leader")
    new = [f for f in flights(world, AppendEntriesRequest, 1) if f.id not in before]
    assert [flight.target for flight in new] == [2, 3, 4, 5]


def test_a_timeout_action_resets_the_heartbeat_timer() -> None:
    world = led_by(1)
    run(world, 7)
    do(world, "timeout leader")
    assert world.hosts[1].timer_us == world.time_us + world.settings.heartbeat_us


def test_a_leader_stays_leader_after_a_timeout_action() -> None:
    world = led_by(1)
    term = world.hosts[1].server.current_term
    for _ in range(5):
        do(world, "timeout leader")
    run(world, 200)
    assert world.hosts[1].server.current_term == term


# Writes


def writing() -> World:
    """Return a cluster with slow disks in which S1 stores its vote for itself."""
    world = a_world(3, latency_us=(ms(10), ms(10)), disk_us=(ms(40), ms(40)))
    do(world, "timeout S1")
    run(world, 4)
    return world


def test_finishing_a_write_sends_the_messages_that_waited_for_it() -> None:
    world = writing()
    assert not flights(world, RequestVoteRequest)
    do(world, "finish-write S1")
    assert world.hosts[1].disk.durable.voted_for == 1
    assert len(flights(world, RequestVoteRequest, 1)) == 2


def test_a_write_that_an_action_finished_does_not_finish_a_second_time() -> None:
    world = writing()
    do(world, "finish-write S1")
    run(world, 60)
    assert [r.part for r in events_of_kind(world.branch, Wrote)].count(1) == 1


def test_finishing_a_write_adds_an_action_and_a_write_to_the_history() -> None:
    world = writing()
    count = len(world.branch)
    act = do(world, "finish-write S1")
    assert isinstance(act.event, ActionPerformed)
    assert world.branch[count + 1].event == Wrote(1)
    assert len(world.branch) == count + 2


def test_a_finish_write_action_does_not_prevent_a_write_error() -> None:
    world = writing()
    do(world, "fail-write S1", "finish-write S1")
    assert world.branch[len(world.branch) - 1].event == Wrote(1, failed=True)
    assert world.hosts[1].disk.writes


def test_finish_write_has_no_effect_on_a_full_disk() -> None:
    world = writing()
    do(world, "fill-disk S1")
    assert note_of(do(world, "finish-write S1")) == NO_SPACE.format("S1")


def test_finish_write_without_a_write_has_no_effect() -> None:
    world = a_world(3)
    assert note_of(do(world, "finish-write S1")) == NO_WRITE.format("S1")


# Batches


def test_send_batch_sends_the_waiting_entries() -> None:
    world = led_by(1, 3, batch_us=ms(40), options=Options(batch=10))
    do(world, "request x=1 to S1")
    run(world, 20)
    assert commands(world.hosts[1])[-1] == "x=1"
    appends = [f for f in flights(world, AppendEntriesRequest, 1) if _entries(f.message)]
    assert not appends
    do(world, "send-batch leader")
    appends = [f for f in flights(world, AppendEntriesRequest, 1) if _entries(f.message)]
    assert [flight.target for flight in appends] == [2, 3]


def _entries(message: object) -> bool:
    return isinstance(message, AppendEntriesRequest) and bool(message.entries)


def test_a_batch_that_an_action_sent_is_not_sent_again() -> None:
    world = led_by(1, 3, batch_us=ms(40), options=Options(batch=10))
    do(world, "request x=1 to S1")
    run(world, 20)
    do(world, "send-batch leader")
    count = len(world.branch)
    run(world, 60)
    woken = [r for r in world.branch.records(count) if r.event == Woke(1)]
    assert not woken


def test_send_batch_without_waiting_commands_has_no_effect() -> None:
    world = led_by(1)
    assert note_of(do(world, "send-batch S1")) == NO_BATCH.format("S1")


# Clients


def test_waking_a_waiting_client_makes_it_retry() -> None:
    world = led_by(1)
    do(world, "request x=1 to S2", "drop ClientRequest C1 -> S2", "wake C1")
    (again,) = flights(world, ClientRequest, -1)
    assert isinstance(again.message, ClientRequest)
    assert again.message.command.serial == 1
    assert world.clients[-1].operation is not None
    assert world.clients[-1].operation.attempts == 2


def test_waking_a_client_with_regular_requests_sends_its_next_request() -> None:
    world = a_world(3, requests_us=ms(100))
    run(world, 30)
    do(world, "wake C1")
    assert flights(world, ClientRequest, -1)
    assert world.clients[-1].next_us == world.time_us + ms(100)


def test_waking_a_client_adds_an_action_and_an_event_to_the_history() -> None:
    world = a_world(3, requests_us=ms(100))
    act = do(world, "wake C1")
    assert isinstance(act.event, ActionPerformed)
    assert [record.event for record in world.branch.records()][1:] == [Woke(-1)]


def test_waking_an_idle_client_has_no_effect() -> None:
    world = a_world(3)
    assert note_of(do(world, "wake C1")) == NO_REQUEST.format("C1")
    do(world, "request x=1 to S1", "requests off")
    assert not note_of(do(world, "wake C1"))
