"""Tests of partitions, cut links, and the loss and latency of links."""

from collections import Counter

import pytest

from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.sim.actions.action import ActionError
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.types import (
    Crash,
    Cut,
    Drop,
    MessageSelector,
    Partition,
    Request,
    SetLoss,
)
from raftviz.core.sim.events import Delivered, Lost
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.links.routes import CUT_PLACE
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from tests.core.sim.worlds import (
    do,
    events_of_kind,
    flights,
    led_by,
    note_of,
    run,
    sent_messages,
    wait,
)

TEN_MS = (ms(10), ms(10))


def heartbeats_away(done_ms: float) -> World:
    """Return a cluster whose leader sent heartbeats ``done_ms`` ago. The latency is 10 ms."""
    world = led_by(1, latency_us=TEN_MS)
    while not flights(world, AppendEntriesRequest):
        world.step()
    run(world, done_ms)
    return world


def ends(world: World, first: int = 0) -> Counter[tuple[str, int, int]]:
    """Count messages by outcome ("delivered" or the cause of the loss), sender and receiver."""
    return Counter(
        (getattr(r.event, "why", "delivered"), r.event.flight.source, r.event.flight.target)
        for r in world.branch.records(first)
        if isinstance(r.event, Delivered | Lost)
    )


# Partitions


def test_a_partition_loses_only_messages_between_its_sides() -> None:
    world = led_by(1)
    do(world, "partition S1 S2 | S3 S4 S5")
    count = len(world.branch)
    run(world, 400)
    small, large = {1, 2}, {3, 4, 5}
    for how, source, target in ends(world, count):
        together = {source, target} <= small or {source, target} <= large
        assert (how == "delivered") == together


def test_servers_that_the_action_does_not_name_form_another_side() -> None:
    world = led_by(1)
    do(world, "partition S1 | S2")
    assert world.network.groups == (frozenset({1}), frozenset({2}), frozenset({3, 4, 5}))


def test_a_partition_action_can_name_a_single_side() -> None:
    world = led_by(1)
    do(world, "partition S1 S2")
    assert world.network.groups == (frozenset({1, 2}), frozenset({3, 4, 5}))


def test_a_new_partition_replaces_the_previous_partition() -> None:
    world = led_by(1)
    do(world, "partition S1 S2 | S3 S4 S5", "partition S1 | S2 S3 S4 S5")
    assert not world.network.is_cut(2, 3)
    assert world.network.is_cut(1, 2)


def test_a_one_way_partition_loses_messages_in_one_direction_only() -> None:
    world = led_by(1)
    do(world, "partition S1 S2 -> S3 S4 S5")
    assert world.network.is_cut(1, 3)
    assert not world.network.is_cut(3, 1)
    assert not world.network.is_cut(1, 2)


def test_the_reason_of_a_one_way_partition_differs_from_that_of_a_partition() -> None:
    one_way = do(led_by(1), "partition S1 -> S2").because[0]
    both_ways = do(led_by(1), "partition S1 | S2").because[0]
    assert one_way.reason == both_ways.reason
    assert reason_sentence(one_way) != reason_sentence(both_ways)


def test_a_one_way_partition_can_be_reversed() -> None:
    world = led_by(1)
    do(world, "partition S1 S2 | S3 S4 S5", "partition S1 S2 -> S3 S4 S5")
    do(world, "partition S3 S4 S5 -> S1 S2")
    assert not world.network.is_cut(1, 3)
    assert world.network.is_cut(3, 1)


def test_a_partition_does_not_affect_clients() -> None:
    world = led_by(1)
    do(world, "partition S1 | S2 S3 S4 S5", "request x=1 to S1")
    wait(world, "copies x=1 == 1", 100)


def test_a_message_that_has_not_passed_the_cut_is_lost_there() -> None:
    world = heartbeats_away(4)
    do(world, "partition S1 | S2 S3 S4 S5")
    began, count = world.time_us, len(world.branch)
    run(world, 10)
    lost = events_of_kind(world.branch, Lost, count)
    assert len(lost) == 4
    assert {r.time_us for r in lost} == {began + ms(1)}


def test_a_message_that_has_passed_the_cut_arrives() -> None:
    world = heartbeats_away(6)
    do(world, "partition S1 | S2 S3 S4 S5")
    count = len(world.branch)
    run(world, 4)
    assert ends(world, count) == Counter(("delivered", 1, other) for other in (2, 3, 4, 5))


def test_a_message_before_the_cut_arrives_if_the_partition_is_healed() -> None:
    world = heartbeats_away(1)
    do(world, "partition S1 | S2 S3 S4 S5")
    run(world, 1)
    do(world, "heal")
    count = len(world.branch)
    run(world, 8)
    assert ends(world, count) == Counter(("delivered", 1, other) for other in (2, 3, 4, 5))


def test_a_message_on_a_cut_link_is_lost_halfway() -> None:
    world = led_by(1, latency_us=TEN_MS)
    do(world, "partition S1 | S2 S3 S4 S5")
    while not flights(world, AppendEntriesRequest):
        world.step()
    for flight in flights(world, AppendEntriesRequest):
        assert flight.lost_why == "cut"
        assert flight.position(flight.due_us) == pytest.approx(CUT_PLACE)


def test_healing_ends_the_partition_and_restores_every_cut_link() -> None:
    world = led_by(1)
    do(world, "cut S1 <-> S2", "partition S1 | S2 S3 S4 S5", "heal")
    assert not world.network.groups
    assert not world.network.cuts


def test_after_healing_logs_agree_again() -> None:
    world = led_by(1)
    do(world, "partition S1 S2 | S3 S4 S5", "request lost=1 to S1")
    run(world, 1_000)
    do(world, "heal")
    wait(world, "leaders == 1 and logs_agree", 3_000)


# Cuts


def test_a_link_that_is_cut_in_one_direction_delivers_in_the_opposite_direction() -> None:
    world = led_by(1)
    do(world, "cut S2 -> S1")
    count = len(world.branch)
    run(world, 300)
    found = ends(world, count)
    assert found["delivered", 1, 2]
    assert found["cut", 2, 1]
    assert not found["delivered", 2, 1]


def test_a_two_way_cut_affects_both_directions() -> None:
    world = led_by(1)
    do(world, "cut S1 <-> S2")
    assert world.network.cuts == {(1, 2), (2, 1)}


def test_restoring_one_direction_does_not_restore_the_opposite_direction() -> None:
    world = led_by(1)
    do(world, "cut S1 <-> S2", "restore S1 -> S2")
    assert world.network.cuts == {(2, 1)}


def test_restoring_a_link_does_not_connect_the_sides_of_a_partition() -> None:
    world = led_by(1)
    do(world, "cut S1 -> S2", "partition S1 | S2 S3 S4 S5", "restore S1 -> S2")
    assert world.network.is_cut(1, 2)


def test_an_isolated_leader_stays_leader_but_commits_nothing() -> None:
    world = led_by(1)
    do(world, *(f"cut S{n} -> S1" for n in range(2, 6)), "request x=1 to S1")
    run(world, 2_000)
    assert world.hosts[1].server.commit_index == 1
    assert world.hosts[2].server.log.last_index >= 2


# Loss and latency of links


def test_with_a_loss_of_100_percent_no_message_arrives() -> None:
    world = led_by(1)
    do(world, "loss 100%")
    count = len(world.branch)
    run(world, 200)
    assert {how for how, _, _ in ends(world, count)} == {"loss"}


def test_the_loss_of_a_link_affects_both_directions_but_no_other_link() -> None:
    world = led_by(1)
    do(world, "loss 100% on S1 <-> S2")
    count = len(world.branch)
    run(world, 100)
    lost = {ends for how, *ends_ in ends(world, count) if how == "loss" for ends in [tuple(ends_)]}
    assert lost == {(1, 2)}
    run(world, 500)
    assert not [key for key in ends(world, count) if key[0] == "loss" and set(key[1:]) != {1, 2}]


def test_the_share_of_lost_messages_matches_the_given_loss() -> None:
    world = led_by(1, loss=0.0)
    do(world, "loss 20%", "partition S1 S2 S3 | S4 S5")
    count = len(world.branch)
    run(world, 20_000)
    inside = Counter(how for (how, *_), n in ends(world, count).items() for _ in range(n))
    part = inside["loss"] / (inside["loss"] + inside["delivered"])
    assert part == pytest.approx(0.2, abs=0.03)


def test_random_losses_happen_in_the_middle_part_of_a_link() -> None:
    world = led_by(1)
    do(world, "loss 100%")
    count = len(world.branch)
    run(world, 200)
    places = [f.position(f.due_us) for _, _, f in sent_messages(world.branch, count)]
    assert places
    assert all(0.15 < place < 0.85 for place in places)


def test_with_duplication_a_message_arrives_twice() -> None:
    world = led_by(1)
    do(world, "duplication 100%")
    count = len(world.branch)
    while not flights(world, AppendEntriesRequest, 1, 2):
        world.step()
    assert len(flights(world, AppendEntriesRequest, 1, 2)) == 2
    run(world, 40)
    assert ends(world, count)["delivered", 1, 2] == 2


def test_reordering_delays_a_message_so_that_later_messages_can_overtake_it() -> None:
    world = led_by(1, latency_us=TEN_MS)
    do(world, "reordering 100%")
    while not flights(world, AppendEntriesRequest, 1, 2):
        world.step()
    (flight,) = flights(world, AppendEntriesRequest, 1, 2)
    assert flight.arrives_us - flight.sent_us == ms(40)


def test_a_new_latency_affects_only_later_messages() -> None:
    world = heartbeats_away(2)
    before = {f.id: f for f in world.flights.values()}
    do(world, "latency 77ms")
    assert world.flights == before
    run(world, 60)
    later = [f for f in flights(world, AppendEntriesRequest) if f.id not in before]
    assert {f.arrives_us - f.sent_us for f in later} == {ms(77)}


def test_the_latency_of_a_link_does_not_affect_other_links() -> None:
    world = led_by(1, latency_us=TEN_MS)
    do(world, "latency 30ms on S1 <-> S2")
    while not flights(world, AppendEntriesRequest):
        world.step()
    takes = {f.target: f.arrives_us - f.sent_us for f in flights(world, AppendEntriesRequest)}
    assert takes == {2: ms(30), 3: ms(10), 4: ms(10), 5: ms(10)}


def test_a_loss_for_all_links_includes_links_with_their_own_latency() -> None:
    world = led_by(1)
    do(world, "latency 30ms on S1 <-> S2", "loss 25%")
    quality = world.network.quality_of(2, 1)
    assert (quality.latency_us, quality.loss) == ((ms(30), ms(30)), 0.25)
    assert world.network.quality_of(3, 4).loss == 0.25


# Actions without an effect, and errors


@pytest.mark.parametrize(
    ("before", "act", "why"),
    [
        ([], "heal", "no links are cut"),
        ([], "restore S1 -> S2", "this link isn't cut"),
        (["cut S2 -> S1"], "restore S1 -> S2", "this link isn't cut"),
        ([], "cut S1 -> S1", "a server has no link to itself"),
        ([], "latency 5ms on S1 <-> S1", "a server has no link to itself"),
        (
            [],
            "partition S1 S2 S3 S4 S5",
            "that would put every server on the same side of the partition",
        ),
        ([], "partition leader | S1 S2", "a server can't be on two sides of a partition"),
    ],
)
def test_a_network_action_without_an_effect_is_recorded_with_the_reason(
    before: list[str], act: str, why: str
) -> None:
    world = led_by(1)
    if before:
        do(world, *before)
    network = world.network
    assert note_of(do(world, act)) == why
    assert world.network == network


@pytest.mark.parametrize(
    ("act", "words"),
    [
        (Crash(6), "there's no S6 in this cluster of 5 servers"),
        (Crash(0), "there's no none"),
        (Crash(-1), "there's no C1"),
        (Crash("the king"), "there's no server named “the king”"),
        (Cut(1, 9), "there's no S9"),
        (Partition(((1, 2), (7,))), "there's no S7"),
        (Request("x=1", 8), "there's no S8"),
        (SetLoss(0.5, (1, 6)), "there's no S6"),
        (Drop(MessageSelector("message", 6, 1)), "there's no S6"),
        (Drop(MessageSelector("message", "the king", 1)), "there's no server named “the king”"),
    ],
)
def test_an_action_on_an_unknown_server_is_an_error_and_is_not_recorded(
    act: Crash | Cut | Partition | Request | SetLoss | Drop, words: str
) -> None:
    world = led_by(1)
    count = len(world.branch)
    with pytest.raises(ActionError, match=words):
        perform(world, act)
    assert len(world.branch) == count


def test_the_position_of_a_message_is_proportional_to_its_time_in_flight() -> None:
    flight = Flight(1, 1, 2, AppendEntriesResponse(1, success=True), 0, 100, 200)
    assert [flight.position(t) for t in (0, 100, 150, 200, 999)] == [0, 0, 0.5, 1, 1]
    assert flight.time_of(0.5) == 150
