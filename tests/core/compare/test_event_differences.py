"""Tests of the comparison of two branches: their point of divergence and their differences."""

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from raftviz.core.compare.event_differences import ComparedBranch, Comparison, Side
from raftviz.core.compare.state_differences import (
    differing_entries,
)
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost
from raftviz.core.sim.history import Moment
from raftviz.core.sim.world import World
from raftviz.raft.log import Entry
from tests.core.compare.branch_pairs import (
    busy_world,
    common_subsequence_length,
    compare_with_actions,
    compare_worlds,
    content,
    paired_events,
    random_branch_pair,
)
from tests.core.sim.worlds import a_world, do, led_by, run


def moments(comparison: Comparison, time_us: int) -> tuple[Moment, Moment]:
    """Return the state of both branches at the same time."""
    left, right = (
        Moment(line.history, line.branch, line.branch.count_at(time_us), time_us)
        for line in (comparison.left, comparison.right)
    )
    return left, right


# Point of divergence


def test_two_branches_diverge_at_the_action() -> None:
    world = led_by(1)
    _, comparison = compare_with_actions(world, "crash S2")
    first = comparison[0]
    assert first.kind is Side.RIGHT
    assert first.right == comparison.shared
    assert comparison.records(0)[1] == comparison.right.branch[comparison.shared]


def test_a_branch_without_actions_has_no_differences() -> None:
    world = busy_world(every_ms=30)
    other, comparison = compare_with_actions(world)
    assert not len(comparison)
    do(other, "crash S3")
    run(other, 100)
    run(world, 100)
    comparison.read(world.time_us)
    assert isinstance((comparison.records(0)[1] or comparison.records(0)[0]).event, ActionPerformed)
    assert comparison[0].left > comparison.shared


def test_the_same_action_in_both_branches_is_not_a_difference() -> None:
    world = led_by(1)
    other = World.at(world.history, world.branch, new_branch="same actions")
    for each in (world, other):
        run(each, 20)
        do(each, "crash S2", "drop Heartbeat * -> *")
        run(each, 500)
    assert not len(compare_worlds(world, other))


@pytest.mark.long
def test_clusters_with_different_seeds_diverge_at_the_first_event() -> None:
    worlds = [a_world(seed=seed) for seed in (4, 5)]
    for world in worlds:
        run(world, 1_000)
    comparison = compare_worlds(*worlds)
    assert comparison.settings_differ
    assert (comparison[0].left, comparison[0].right) == (0, 0)


def test_two_simulations_of_the_same_cluster_have_no_differences() -> None:
    worlds = [a_world(seed=4, requests_us=30_000) for _ in range(2)]
    for world in worlds:
        run(world, 1_000)
    comparison = compare_worlds(*worlds)
    assert comparison.shared == 0
    assert not comparison.settings_differ
    assert not len(comparison)


# Differences


def test_a_message_delivered_in_only_one_branch_is_a_single_difference() -> None:
    world = led_by(1)
    _, comparison = compare_with_actions(world, "crash S4", later_ms=200)
    pairs = [
        comparison.records(index)
        for index in range(len(comparison))
        if comparison[index].kind is Side.BOTH
    ]
    assert pairs
    for left, right in pairs:
        assert left is not None
        assert right is not None
        assert isinstance(left.event, Delivered)
        assert isinstance(right.event, Lost)
        assert left.event.flight.message == right.event.flight.message


def test_differing_log_entries_are_reported_by_index() -> None:
    world = led_by(1)
    other = World.at(world.history, world.branch, new_branch="other")
    do(world, "request x=1")
    do(other, "request y=2")
    for each in (world, other):
        run(each, 300)
    comparison = compare_worlds(world, other)
    pair = [moment.state.hosts[1].server.log for moment in moments(comparison, world.time_us)]
    assert list(differing_entries(pair[0], pair[1], 1, 9)) == [2]


def test_an_entry_in_a_snapshot_equals_the_same_entry_in_the_log() -> None:
    world = led_by(1)
    do(world, "request x=1")
    run(world, 300)
    _, comparison = compare_with_actions(world, "compact S1", later_ms=10)
    pair = [moment.state.hosts[1].server.log for moment in moments(comparison, world.time_us)]
    assert isinstance(pair[0][1], Entry)
    assert list(differing_entries(pair[0], pair[1], 1, 9)) == []


# Incremental comparison


@pytest.mark.parametrize("act", ["crash leader", "drop message * -> *", "request z=9"])
def test_comparing_during_the_simulation_gives_the_same_differences_as_comparing_afterwards(
    act: str,
) -> None:
    world = busy_world(every_ms=25)
    other, comparison = compare_with_actions(world, act, later_ms=0)
    for _ in range(120):
        for each in (world, other):
            run(each, 4)
        comparison.read(world.time_us)
    at_once = compare_worlds(world, other)
    assert list(_all(comparison)) == list(_all(at_once))
    assert len(comparison) > 1


@pytest.mark.long
def test_a_long_comparison_can_be_split_into_short_steps() -> None:
    world = busy_world(every_ms=10)
    other, _ = compare_with_actions(world, "crash leader", later_ms=20_000)
    comparison = Comparison(
        ComparedBranch(world.history, world.branch), ComparedBranch(other.history, other.branch)
    )
    turns = 1
    while not comparison.read(world.time_us, 1_000):
        turns += 1
    assert turns > 5
    assert list(_all(comparison)) == list(_all(compare_worlds(world, other)))


def test_an_action_at_a_time_that_was_already_compared_is_included() -> None:
    world = led_by(1)
    other, comparison = compare_with_actions(world, later_ms=100)
    do(other, "crash S2")
    assert comparison.read(world.time_us)
    assert len(comparison) == 1
    do(world, "crash S2")
    assert comparison.read(world.time_us)
    assert not len(comparison)


def test_events_after_the_end_of_the_shorter_branch_are_not_differences() -> None:
    world = led_by(1)
    other = World.at(world.history, world.branch, new_branch="shorter")
    run(world, 1_000)
    run(other, 300)
    assert len(world.branch) > len(other.branch)
    assert not len(compare_worlds(world, other))


def test_swapping_the_branches_swaps_the_sides_of_all_differences() -> None:
    world = busy_world(every_ms=30)
    other, comparison = compare_with_actions(world, "crash S3", later_ms=500)
    swapped = compare_worlds(other, world)
    assert sorted(_all(comparison)) == sorted(
        ({1: 2, 2: 1, 3: 3}[kind], right, left) for kind, left, right in _all(swapped)
    )


def _all(comparison: Comparison) -> list[tuple[int, int, int]]:
    found = (comparison[index] for index in range(len(comparison)))
    return [(int(each.kind), each.left, each.right) for each in found]


@pytest.mark.slow
@example(6, 6, 0, 6).via("One of two equal copies is held.")
@example(4915, 8, 3, 6).via("One of two equal responses is held.")
@example(9897, 4, 3, 6).via("The leaders have different followers.")
@example(9913, 3, 6, 4).via("The leaders have different responses for their leases.")
@given(st.integers(0, 10_000), st.integers(0, 8), st.integers(0, 6), st.integers(0, 6))
def test_random_branches_are_aligned(seed: int, before: int, left: int, right: int) -> None:
    world, other = random_branch_pair(seed, before, left, right)
    comparison = compare_worlds(world, other)
    assert _same(comparison) == _most(comparison, min(world.time_us, other.time_us))


def _same(comparison: Comparison) -> int:
    """Return the number of events that the comparison aligns, and check that they are equal."""
    left, right = comparison.left.branch, comparison.right.branch
    same = 0
    for number, there in paired_events(comparison):
        assert content(left[number]) == content(right[there])
        same += 1
    return same


def _most(comparison: Comparison, until_us: int) -> int:
    """Return the highest possible number of equal events with equal times."""
    instants: dict[int, tuple[list[object], list[object]]] = {}
    for side, line in enumerate((comparison.left, comparison.right)):
        for record in line.branch.records(comparison.shared, line.branch.count_at(until_us)):
            instants.setdefault(record.time_us, ([], []))[side].append(content(record))
    return sum(common_subsequence_length(*pair) for pair in instants.values())
