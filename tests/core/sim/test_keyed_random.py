"""Tests that a random number depends only on its key. Faults of one message do not change others."""

from collections import Counter
from typing import Any

import pytest

from raftviz.core.sim.keyed_random import KeyedRandom, Purpose
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.world import World
from tests.core.sim.worlds import do, led_by, run, sent_messages, without_ids

KEY = (Purpose.LATENCY, 1, 2, 1000, 0)


def test_a_random_number_does_not_depend_on_earlier_ones() -> None:
    fresh, used = KeyedRandom(7), KeyedRandom(7)
    for when in range(100):
        used.bits(Purpose.LOSS, 1, 2, when)
    assert used.bits(*KEY) == fresh.bits(*KEY)


@pytest.mark.parametrize("part", range(5))
def test_the_random_number_depends_on_each_part_of_the_key(part: int) -> None:
    other = [value + (index == part) for index, value in enumerate(KEY)]
    assert KeyedRandom(7).bits(*other) != KeyedRandom(7).bits(*KEY)


def test_the_random_number_depends_on_the_seed() -> None:
    assert KeyedRandom(8).bits(*KEY) != KeyedRandom(7).bits(*KEY)


def test_the_two_directions_of_a_link_have_different_random_numbers() -> None:
    chance = KeyedRandom(7)
    there = [chance.bits(Purpose.LOSS, 1, 2, when) for when in range(50)]
    back = [chance.bits(Purpose.LOSS, 2, 1, when) for when in range(50)]
    assert not set(there) & set(back)


def test_random_integers_include_both_ends_of_the_range() -> None:
    chance = KeyedRandom(7)
    drawn = {chance.between(3, 6, Purpose.DISK, 1, 0, when) for when in range(200)}
    assert drawn == {3, 4, 5, 6}


def test_a_range_with_a_single_value_returns_that_value() -> None:
    assert KeyedRandom(7).between(5, 5, Purpose.DISK, 1, 0, 9) == 5


@pytest.mark.parametrize("probability", [0.01, 0.1, 0.5, 0.9])
def test_the_frequency_of_a_random_event_matches_its_probability(probability: float) -> None:
    chance, draws = KeyedRandom(7), 20_000
    happened = sum(chance.happens(probability, Purpose.LOSS, 1, 2, when) for when in range(draws))
    deviation = (probability * (1 - probability) / draws) ** 0.5
    assert happened / draws == pytest.approx(probability, abs=4 * deviation)


def test_probability_0_means_never_and_probability_1_means_always() -> None:
    chance = KeyedRandom(7)
    assert not any(chance.happens(0.0, Purpose.LOSS, 1, 2, when) for when in range(1000))
    assert all(chance.happens(1.0, Purpose.LOSS, 1, 2, when) for when in range(1000))


@pytest.mark.parametrize("step", [1, 50_000, 1 << 20])
def test_random_numbers_for_evenly_spaced_times_are_evenly_distributed(step: int) -> None:
    """Heartbeats, for example, are sent at regular intervals."""
    chance, draws, cells = KeyedRandom(7), 16_000, 16
    counts = Counter(
        chance.between(0, cells - 1, Purpose.LATENCY, 1, 2, when * step) for when in range(draws)
    )
    expected = draws / cells
    chi_squared = sum((counts[cell] - expected) ** 2 / expected for cell in range(cells))
    assert chi_squared < 37.7  # one in a thousand at 15 degrees of freedom


# Dropping a message


def _heartbeat_dropped(**changes: Any) -> tuple[World, World, Flight]:
    """Return two equal clusters. In the second one, a heartbeat from S1 to S3 was dropped."""
    calm, struck = led_by(1, seed=5, **changes), led_by(1, seed=5, **changes)
    dropped = None
    for world in (calm, struck):
        while not (dropped := _heartbeat(world)):
            world.step()
        run(world, 2)
    do(struck, "drop Heartbeat S1 -> S3")
    for world in (calm, struck):
        run(world, 3_000)
    assert dropped
    return calm, struck, dropped


def _heartbeat(world: World) -> Flight | None:
    return next(
        (f for f in world.flights.values() if f.source == 1 and f.target == 3 and not f.lost_us),
        None,
    )


@pytest.mark.parametrize("quality", [{}, {"loss": 0.05}, {"duplicate": 0.2, "reorder": 0.2}])
def test_dropping_a_heartbeat_removes_only_its_response(
    quality: dict[str, float],
) -> None:
    calm, struck, dropped = _heartbeat_dropped(**quality)
    before = Counter(without_ids(flight) for _, _, flight in sent_messages(calm.branch))
    after = Counter(without_ids(flight) for _, _, flight in sent_messages(struck.branch))
    assert not after - before
    gone = list((before - after).elements())
    assert {(flight.source, flight.target) for flight in gone} == {(3, 1)}
    assert {flight.sent_us for flight in gone} == {dropped.arrives_us}


def test_a_dropped_heartbeat_does_not_change_later_election_timers() -> None:
    calm, struck, _ = _heartbeat_dropped()
    assert [host.timer_us for host in calm.hosts.values()] == [
        host.timer_us for host in struck.hosts.values()
    ]


def test_dropping_a_message_does_not_change_messages_that_it_cannot_affect() -> None:
    """With requests and losses, the dropped message soon affects all servers."""
    noise = {"loss": 0.1, "duplicate": 0.1, "requests_us": 20_000}
    for seed in range(1, 6):
        calm, struck = (led_by(1, seed=seed, loss=0.0) for _ in range(2))
        for world in (calm, struck):
            do(world, "loss 10%", "duplication 10%", "requests every 20ms")
            run(world, noise["requests_us"] / 1000 + 5)
        began = struck.time_us
        do(struck, "drop message * -> *")
        for world in (calm, struck):
            run(world, 500)
        touched = _touched(began, calm, struck)
        assert len(touched) > 2
        seen = [
            Counter(
                without_ids(f) for _, _, f in sent_messages(world.branch) if _is_before(f, touched)
            )
            for world in (calm, struck)
        ]
        assert seen[0] == seen[1]


def _is_before(flight: Flight, touched: dict[int, int]) -> bool:
    return flight.source not in touched or flight.sent_us < touched[flight.source]


def _touched(began: int, calm: World, struck: World) -> dict[int, int]:
    """Return the earliest time at which the action can affect each server and client."""
    everything = [
        flight for world in (calm, struck) for _, _, flight in sent_messages(world.branch)
    ]
    first = {
        flight.target: flight.arrives_us
        for world in (struck,)
        for record in world.branch.records()
        for flight in [getattr(record.event, "flight", None)]
        if flight is not None and flight.lost_why == "dropped"
    }
    changed = True
    while changed:
        changed = False
        for flight in everything:
            known = first.get(flight.source)
            if known is None or flight.sent_us < known or flight.sent_us < began:
                continue
            if flight.arrives_us < first.get(flight.target, 1 << 62):
                first[flight.target] = flight.arrives_us
                changed = True
    return first


@pytest.mark.parametrize("salt", [0, 3])
def test_a_series_has_the_same_numbers_as_single_draws(salt):
    chance, times = KeyedRandom(7), range(0, 10**10, 10**8 + 1)
    series = chance.series(10, 5000, Purpose.LATENCY, -1, 2)
    drawn = [chance.between(10, 5000, Purpose.LATENCY, -1, 2, when, salt) for when in times]
    assert [series(when, salt) for when in times] == drawn
