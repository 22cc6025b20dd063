"""Tests that the history contains the state at each time, and that branches can start at any event."""

from collections.abc import Iterator

import pytest

from raftviz.core.sim.history import GROUP_SIZE, Branch, History, Moment, State
from raftviz.core.sim.keyed_random import KeyedRandom
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.world import World, new_history
from raftviz.raft.cluster import Cluster
from raftviz.tools.search.random.campaign import random_settings
from raftviz.tools.search.random.random_user import RandomUser
from tests.core.sim.worlds import a_world, do, led_by, run, wait

SEEDS = [3, 4, 7, 12]


def visited(seed: int, acts: int = 40) -> World:
    """Return a simulated cluster after random actions."""
    world = World.at(new_history(random_settings(seed)))
    RandomUser(world).visit(acts)
    return world


def tree(seed: int) -> History:
    """Return a history with random branches. Some of them start in other branches."""
    history = visited(seed).history
    chance = KeyedRandom(seed)
    for number in range(6):
        parent = history.branches[chance.between(0, len(history.branches) - 1, 99, 0, 0, number)]
        count = chance.between(0, len(parent), 98, 0, 0, number)
        world = World.at(history, parent, count=count, new_branch=f"what if {number}")
        RandomUser(world, KeyedRandom(seed + number)).visit(chance.between(0, 12, 97, 0, 0, number))
    return history


def live(world: World) -> State:
    """Return the current state of a simulated cluster."""
    return State(
        world.time_us, dict(world.hosts), dict(world.clients), world.network, dict(world.flights)
    )


def naive_flights(branch: Branch, count: int) -> dict[int, Flight]:
    """Calculate the messages in flight from all earlier events."""
    flying: dict[int, Flight] = {}
    for record in branch.records(0, count):
        flying.update((flight.id, flight) for flight in record.flights)
        if record.ended is not None:
            flying.pop(record.ended, None)
    return flying


def naive_ending(branch: Branch, flight_id: int) -> int | None:
    """Return the number of the last event that ended a flight."""
    ending = None
    for number, record in enumerate(branch.records()):
        if flight_id == record.ended:
            ending = number
        elif any(flight.id == flight_id for flight in record.flights):
            ending = None
    return ending


def branches(seed: int) -> Iterator[Branch]:
    yield from tree(seed).branches


# Reading


@pytest.mark.parametrize("seed", SEEDS)
def test_the_history_contains_the_state_after_each_event(seed: int) -> None:
    class NotingWorld(World):
        def record(self, *parts):
            record = super().record(*parts)
            states.append(live(self))
            return record

    world = NotingWorld.at(new_history(random_settings(seed)))
    states = [live(world)]
    RandomUser(world).visit(40)
    assert len(states) == len(world.branch) + 1
    for count, state in enumerate(states):
        assert world.history.state_at(world.branch, count) == state


@pytest.mark.parametrize("seed", SEEDS)
def test_new_branches_do_not_change_the_states_of_their_parent(seed: int) -> None:
    world = visited(seed)
    history, root = world.history, world.branch
    counts = range(0, len(root) + 1, 7)
    before = [history.state_at(root, count) for count in counts]
    for count in counts[::5]:
        RandomUser(World.at(history, root, count=count, new_branch="x"), KeyedRandom(1)).visit(3)
    assert [history.state_at(root, count) for count in counts] == before


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_the_messages_in_flight_agree_with_a_naive_replay(seed: int) -> None:
    for branch in branches(seed):
        for count in range(0, len(branch) + 1, 5):
            assert branch.flights(count) == naive_flights(branch, count), (branch, count)


@pytest.mark.parametrize("seed", SEEDS)
def test_a_state_does_not_depend_on_the_states_that_were_read_before(seed: int) -> None:
    history, chance = tree(seed), KeyedRandom(seed)
    for number in range(150):
        branch = history.branches[chance.between(0, len(history.branches) - 1, 96, 0, 0, number)]
        count = chance.between(0, len(branch), 95, 0, 0, number)
        state = history.state_at(branch, count)
        assert state.flights == naive_flights(branch, count)
        for server, host in state.hosts.items():
            assert host is history.host_at(branch, server, count)


@pytest.mark.parametrize("seed", SEEDS)
def test_the_last_event_of_each_message_agrees_with_a_naive_search(seed: int) -> None:
    for branch in branches(seed):
        ids = {flight.id for record in branch.records() for flight in record.flights}
        for number in sorted(ids)[::9]:
            assert branch.ending_of(number) == naive_ending(branch, number), (branch, number)


@pytest.mark.parametrize("seed", SEEDS)
def test_reading_events_by_number_or_in_order_gives_the_same_events(seed: int) -> None:
    for branch in branches(seed):
        assert [branch[n] for n in range(len(branch))] == list(branch.records())


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_event_numbers_and_times_can_be_converted_into_each_other(seed: int) -> None:
    for branch in branches(seed):
        times = [record.time_us for record in branch.records()]
        assert times == sorted(times)
        for count in range(1, len(branch) + 1):
            assert branch.time_at(count) == times[count - 1]
        for time_us in {0, *times, *(t - 1 for t in times), *(t + 1 for t in times)}:
            assert branch.count_at(time_us) == sum(t <= time_us for t in times)


@pytest.mark.parametrize("seed", SEEDS)
def test_the_last_change_of_each_part_agrees_with_a_naive_search(seed: int) -> None:
    for branch in branches(seed):
        last: dict[int, int] = {}
        for number, record in enumerate(branch.records()):
            assert {p: branch.last_change(p, number) for p in last} == last
            assert branch.parts(number) == set(last)
            last[record.part] = number


def test_reading_an_event_outside_the_branch_is_an_index_error() -> None:
    world = led_by(1)
    with pytest.raises(IndexError):
        world.branch[-1]
    with pytest.raises(IndexError):
        world.branch[len(world.branch)]


def test_before_the_first_event_the_state_is_the_initial_state() -> None:
    world = led_by(1)
    assert world.history.state_at(world.branch, 0) == world.history.start


def test_a_moment_contains_its_state_and_its_last_event() -> None:
    world = led_by(1)
    moment = Moment(world.history, world.branch, 3, 10**9)
    assert moment.last is world.branch[2]
    assert moment.state.time_us == 10**9
    assert Moment(world.history, world.branch, 0, 0).last is None


def test_states_share_the_objects_that_did_not_change() -> None:
    world = led_by(1)
    count = len(world.branch)
    run(world, 500)
    before = world.history.state_at(world.branch, count)
    assert world.hosts[1].server.log is before.hosts[1].server.log


# Continuing from an event


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("part", [0.0, 0.3, 0.77, 1.0])
def test_a_branch_without_a_new_action_repeats_the_events_of_its_parent(
    seed: int, part: float
) -> None:
    """All records are equal: times, causes, flights and their numbers, reasons."""
    world = World.at(new_history(random_settings(seed)))
    RandomUser(world).visit(12)
    start = len(world.branch)
    run(world, 800)
    count = start + int((len(world.branch) - start) * part)
    again = World.at(world.history, world.branch, count=count, new_branch="again")
    again.run_until(world.time_us)
    assert list(again.branch.records()) == list(world.branch.records())
    assert live(again) == live(world)


@pytest.mark.parametrize("seed", SEEDS)
def test_an_action_in_the_past_does_not_change_the_original_branch(seed: int) -> None:
    world = visited(seed)
    before = list(world.branch.records())
    past = World.at(world.history, world.branch, count=len(before) // 2)
    do(past, "crash S1")
    run(past, 1_000)
    assert past.branch is not world.branch
    assert list(world.branch.records()) == before


def test_continuing_from_the_last_event_keeps_the_branch() -> None:
    world = led_by(1)
    again = World.at(world.history, world.branch)
    assert again.branch is world.branch


def test_continuing_from_an_earlier_event_creates_a_branch() -> None:
    world = led_by(1)
    past = World.at(world.history, world.branch, count=5)
    assert (past.branch.parent, past.branch.fork) == (world.branch, 5)
    assert len(past.branch) == 5


def test_a_branch_can_start_between_two_events() -> None:
    world = led_by(1)
    run(world, 100)
    count = len(world.branch) - 3
    now = world.branch.time_at(count) + 1
    past = World.at(world.history, world.branch, count=count, time_us=now, new_branch="then")
    assert past.time_us == past.branch.forked_us == now
    assert World.at(world.history, past.branch).time_us == now


def test_a_nested_branch_contains_the_events_of_both_parents() -> None:
    world = led_by(1)
    first = World.at(world.history, count=10, new_branch="first")
    do(first, "crash S2")
    second = World.at(world.history, first.branch, count=11, new_branch="second")
    do(second, "crash S3")
    assert [b.name for b in world.history.branches] == ["main", "first", "second"]
    state = world.history.state_at(second.branch, 12)
    assert [host.status.value for host in state.hosts.values()][1:3] == ["crashed", "crashed"]
    assert world.history.state_at(first.branch, 11).hosts[3].is_up


def test_a_branch_does_not_contain_later_events_of_its_parent() -> None:
    world = led_by(1)
    twin = World.at(world.history, world.branch, new_branch="twin")
    do(world, "crash S1")
    run(world, 500)
    assert len(twin.branch) == twin.branch.fork
    assert world.history.state_at(twin.branch, len(twin.branch)).hosts[1].is_up


def test_an_entry_in_one_branch_does_not_change_the_logs_of_another() -> None:
    """Logs of different branches share their arrays."""
    world = led_by(1)
    count = len(world.branch)
    do(world, "request a=1 to S1")
    wait(world, "committed a=1")
    other = World.at(world.history, count=count, new_branch="other")
    do(other, "request b=1 to S1")
    wait(other, "committed b=1")
    assert world.hosts[1].server.log[2].command.text == "a=1"
    assert other.hosts[1].server.log[2].command.text == "b=1"


def test_a_watcher_sees_each_record_once_after_it_is_appended() -> None:
    seen = []

    def watch(branch, first, records):
        assert first + len(records) == len(branch)
        seen.extend(enumerate(records, first))

    world = a_world(3, watcher=watch)
    run(world, 1_000)
    world.step()
    run(world, 3_000)
    assert seen == list(enumerate(world.branch.records()))


def test_the_name_of_a_branch_does_not_change_its_random_numbers() -> None:
    world = led_by(1)
    first, two = (World.at(world.history, count=20, new_branch=name) for name in ("one", "two"))
    for branch in (first, two):
        do(branch, "crash S1")
        run(branch, 2_000)
    assert list(first.branch.records()) == list(two.branch.records())


def test_a_world_uses_the_cluster_that_is_passed_to_it() -> None:
    world = a_world(3)
    cluster = Cluster.of_size(3)
    assert World.at(world.history, cluster=cluster).cluster is cluster


@pytest.mark.slow
def test_a_long_history_has_a_checkpoint_at_least_every_300_events() -> None:
    """The checkpoints contain the messages in flight, which makes it fast to read a state."""
    world = led_by(1)
    do(world, "requests every 20ms")
    run(world, 20_000)
    branch = world.branch
    assert len(branch) > 5_000
    noted = [count for count, _ in branch._checkpoints]
    gaps = [b - a for a, b in zip([0, *noted], [*noted, len(branch)], strict=True)]
    assert max(gaps) < 300


@pytest.mark.parametrize("events", [1, GROUP_SIZE, GROUP_SIZE + 1, 5 * GROUP_SIZE - 3])
def test_events_in_groups_are_the_same_as_single_steps(events):
    grouped, stepped = (a_world(3, loss=0.1, requests_us=20_000) for _ in range(2))
    assert not grouped.run_events(NEVER, events)
    for _ in range(events):
        stepped.step()
    assert list(grouped.branch.records()) == list(stepped.branch.records())


def test_an_error_during_an_event_keeps_the_earlier_events_and_messages():
    class FailingWorld(World):
        def deliver_message(self, flight):
            if self.place[1] >= GROUP_SIZE + 10:
                raise RuntimeError
            return super().deliver_message(flight)

    expected, seen = a_world(3), []
    world = FailingWorld.at(
        new_history(expected.settings), watcher=lambda *new: seen.extend(new[2])
    )
    world.run_events(NEVER, GROUP_SIZE - 1)
    with pytest.raises(RuntimeError):
        run(world, 10_000)
    count = len(world.branch)
    expected.run_events(NEVER, count)
    assert count >= GROUP_SIZE + 10
    assert seen == list(expected.branch.records())
    assert world.branch.flights(count) == expected.flights
