"""Tests of the order of simultaneous events: disks, messages, timers, clients."""

from collections.abc import Iterator

from raftviz.core.sim.events import Delivered, TimedOut, Woke, Wrote
from raftviz.core.sim.history import Record
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from tests.core.sim.worlds import a_world, do, events_of_kind, run

CLASSES = (Wrote, Delivered, TimedOut, Woke)


def by_instant(world: World) -> Iterator[list[Record]]:
    """Yield the events, grouped by their time."""
    together: list[Record] = []
    for record in world.branch.records():
        if together and record.time_us != together[0].time_us:
            yield together
            together = []
        together.append(record)
    yield together


def crowded() -> World:
    """Return a cluster in which all durations are multiples of 10 ms."""
    ten = (ms(10), ms(10))
    return a_world(
        5,
        latency_us=ten,
        disk_us=ten,
        election_timeout_us=(ms(150), ms(150)),
        requests_us=ms(10),
        client_timeout_us=ms(50),
    )


def test_simultaneous_events_are_ordered_by_their_kind() -> None:
    """The order is: disk writes, messages, timers, clients."""
    world = crowded()
    run(world, 1_000)
    kinds = set()
    for together in by_instant(world):
        classes = [CLASSES.index(type(record.event)) for record in together]
        assert classes == sorted(classes)
        kinds.add(frozenset(classes))
    assert frozenset({1, 2, 3}) in kinds


def test_simultaneous_timeouts_are_ordered_by_server() -> None:
    world = crowded()
    run(world, 150)
    fired = [r.part for r in events_of_kind(world.branch, TimedOut)]
    assert fired == [1, 2, 3, 4, 5]


def test_simultaneous_messages_arrive_in_the_order_in_which_they_were_sent() -> None:
    world = crowded()
    run(world, 1_000)
    for together in by_instant(world):
        numbers = [r.event.flight.id for r in together if isinstance(r.event, Delivered)]
        assert numbers == sorted(numbers)


def test_events_are_in_order_of_time() -> None:
    world = crowded()
    run(world, 500)
    do(world, "pause S1", "loss 20%", "latency 0ms")
    run(world, 500)
    do(world, "resume S1")
    run(world, 500)
    times = [record.time_us for record in world.branch.records()]
    assert times == sorted(times)


def test_the_cause_of_an_event_is_an_earlier_event() -> None:
    world = crowded()
    run(world, 1_000)
    records = list(world.branch.records())
    assert all(record.cause < number for number, record in enumerate(records))
    assert any(record.cause >= 0 for record in records)


def test_running_until_a_time_includes_all_events_at_that_time() -> None:
    world = crowded()
    run(world, 150)
    assert world.time_us == ms(150)
    assert world.next_us() > ms(150)


def test_a_step_ends_at_the_predicted_time_of_the_next_event() -> None:
    world = crowded()
    for _ in range(300):
        due = world.next_us()
        record = world.step()
        assert record is not None
        assert record.time_us == due


def test_no_event_follows_when_all_servers_are_crashed() -> None:
    world = a_world(2)
    do(world, "crash S1", "crash S2")
    assert world.step() is None
    run(world, 60_000)
    assert len(world.branch) == 2
