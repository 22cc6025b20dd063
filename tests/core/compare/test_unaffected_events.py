"""Tests that an action changes only events that it can affect.

An action can affect another server only through messages. The tests follow these messages to calculate
when the action can first affect each server. Before this time, the events of a server must be the same
in both branches.
"""

from collections.abc import Iterator

import pytest

from raftviz.core.compare.event_differences import Comparison
from raftviz.core.sim.events import Delivered, Lost
from raftviz.core.sim.history import NETWORK, Record
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.world import World
from raftviz.raft.addresses import Address
from tests.core.compare.branch_pairs import busy_world, compare_with_actions, content, paired_events
from tests.core.sim.worlds import led_by

SEEDS = [1, 2, 5, 8, 13]
ACTS = {
    "drop": "drop message * -> *",
    "hold": "delay message * -> * by 40ms",
    "crash": "crash follower",
    "crash of the leader": "crash leader",
    "pause": "pause follower",
}


@pytest.fixture(params=SEEDS, ids=lambda seed: f"seed {seed}")
def world(request: pytest.FixtureRequest) -> World:
    """Return a cluster with client requests, in which messages are lost and duplicated."""
    return busy_world(request.param, "loss 3%", "duplication 5%")


def sent_since(comparison: Comparison) -> Iterator[Flight]:
    """Yield all messages that were in flight after the point of divergence, in both branches."""
    for line in (comparison.left, comparison.right):
        yield from line.branch.flights(comparison.shared).values()
        for record in line.branch.records(comparison.shared):
            yield from record.flights


def affected_since(comparison: Comparison, first: dict[Address, int]) -> dict[Address, int]:
    """Return when the action can first affect each server and client.

    ``first`` contains the servers and clients that the action affects directly.
    """
    since = dict(first)
    flights = sorted(sent_since(comparison), key=lambda flight: flight.sent_us)
    grows = True
    while grows:
        grows = False
        for flight in flights:
            is_affected = since.get(flight.source, NEVER) <= flight.sent_us
            if is_affected and flight.arrives_us < since.get(flight.target, NEVER):
                since[flight.target] = flight.arrives_us
                grows = True
    return since


def addresses_of(record: Record) -> set[Address]:
    """Return the server or client of an event, or both ends of the link if a message was lost."""
    if isinstance(record.event, Lost):
        return {record.event.flight.source, record.event.flight.target}
    return {record.part}


def directly_affected(comparison: Comparison, began_us: int) -> dict[Address, int]:
    """Return the server that the action affects directly, and the time of this effect."""
    _, act = comparison.records(0)
    assert act is not None
    if act.part != NETWORK:
        return {act.part: began_us}
    number = comparison[0].right
    (met,) = [
        flight
        for flight in comparison.right.branch.flights(number).values()
        if f"id={flight.id}" in repr(act.event)
    ]
    return {met.target: met.arrives_us}


@pytest.mark.slow
@pytest.mark.parametrize("act", ACTS)
def test_events_that_an_action_cannot_affect_are_the_same_in_both_branches(
    act: str, world: World
) -> None:
    began_us = world.time_us
    _, comparison = compare_with_actions(world, ACTS[act], later_ms=400)
    since = affected_since(comparison, directly_affected(comparison, began_us))
    for index in range(len(comparison)):
        records = [record for record in comparison.records(index) if record is not None]
        for record in records:
            if index and record.part != NETWORK:
                assert any(
                    since.get(address, NEVER) <= record.time_us for address in addresses_of(record)
                )


@pytest.mark.slow
@pytest.mark.parametrize("act", ACTS)
def test_events_without_a_reported_difference_have_equal_fields(act: str, world: World) -> None:
    _, comparison = compare_with_actions(world, ACTS[act], later_ms=400)
    pairs = paired_events(comparison)
    for here, there in pairs:
        assert content(comparison.left.branch[here]) == content(comparison.right.branch[there])
    assert len(pairs) > 10


@pytest.mark.parametrize("seed", SEEDS)
def test_a_dropped_heartbeat_response_causes_only_two_differences(seed: int) -> None:
    world = led_by(1, seed=seed)
    while not any(flight.source == 3 for flight in world.flights.values()):
        world.step()
    _, comparison = compare_with_actions(world, "drop message S3 -> *", later_ms=2_000)
    left = [comparison.records(index)[0] for index in range(len(comparison))]
    right = [comparison.records(index)[1] for index in range(len(comparison))]
    assert [type(record.event).__name__ for record in right if record] == [
        "ActionPerformed",
        "Lost",
    ]
    (arrival,) = [record for record in left if record]
    assert isinstance(arrival.event, Delivered)
    assert arrival.event.flight.source == 3
