"""Tests of held messages: they stop until an action releases, delivers or drops them."""

import pytest

from raftviz.core.properties.liveness import check_liveness, heal_all
from raftviz.core.sim.actions.targets import held_flights
from raftviz.core.sim.events import Delivered, Lost
from raftviz.core.sim.history import Branch
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.core.sim.units import NEVER, ms
from raftviz.core.sim.world import World
from raftviz.raft.messages import RequestVoteRequest, RequestVoteResponse
from tests.core.sim.worlds import a_world, do, events_of_kind, flights, led_by, note_of, run


def asking() -> World:
    """Return a cluster in which S1 requested votes 4 ms ago. The latency is 10 ms."""
    world = a_world(3, latency_us=(ms(10), ms(10)), disk_us=(0, 0))
    do(world, "timeout S1")
    run(world, 4)
    return world


def to(world: World, target: int) -> Flight:
    """Return the RequestVote request in flight to ``target``."""
    (flight,) = flights(world, RequestVoteRequest, 1, target)
    return flight


def receivers(branch: Branch) -> list[int]:
    """Return the servers that received messages, in order."""
    events = (record.event for record in branch.records())
    return [event.flight.target for event in events if isinstance(event, Delivered)]


def test_a_held_message_does_not_move() -> None:
    world = asking()
    do(world, "hold RequestVote S1 -> S2")
    run(world, 12)
    assert to(world, 2).position(world.time_us) == pytest.approx(0.4)
    assert 2 not in receivers(world.branch)
    assert 3 in receivers(world.branch)


def test_a_held_message_does_not_arrive_without_an_action() -> None:
    world = asking()
    do(world, "hold RequestVote S1 -> S2")
    assert to(world, 2).due_us == NEVER
    do(world, *("crash S1", "crash S2", "crash S3", "drop RequestVote S1 -> S3"))
    assert world.next_us() == NEVER
    assert world.step() is None


def test_a_released_message_continues_from_its_position() -> None:
    world = asking()
    do(world, "hold RequestVote S1 -> S2")
    run(world, 100)
    do(world, "release RequestVote S1 -> S2")
    flight = to(world, 2)
    assert not isinstance(flight, HeldFlight)
    assert flight.position(world.time_us) == pytest.approx(0.4)
    assert flight.position(world.time_us + ms(3)) == pytest.approx(0.7)
    assert flight.due_us == world.time_us + ms(6)


def test_holding_and_releasing_at_once_does_not_delay_a_message() -> None:
    world = asking()
    before = to(world, 2).due_us
    do(world, "hold RequestVote S1 -> S2", "release RequestVote S1 -> S2")
    assert to(world, 2).due_us == before
    run(world, 6)
    assert receivers(world.branch).count(2) == 1


def test_a_held_message_keeps_its_id() -> None:
    world = asking()
    number = to(world, 2).id
    do(world, "hold RequestVote S1 -> S2")
    assert to(world, 2).id == number


def test_a_held_message_can_be_delivered() -> None:
    world = asking()
    do(world, "hold RequestVote S1 -> S2")
    run(world, 20)
    do(world, "deliver RequestVote S1 -> S2")
    assert world.hosts[2].server.voted_for == 1
    assert not flights(world, RequestVoteRequest)


def test_a_held_message_is_dropped_at_its_position() -> None:
    world = asking()
    do(world, "hold RequestVote S1 -> S2")
    run(world, 20)
    do(world, "drop RequestVote S1 -> S2")
    (lost,) = (r for r in events_of_kind(world.branch, Lost))
    assert isinstance(lost.event, Lost)
    assert lost.event.flight.position(lost.time_us) == pytest.approx(0.4)


def test_a_delayed_held_message_arrives_later_after_its_release() -> None:
    world = asking()
    do(world, "hold RequestVote S1 -> S2", "delay RequestVote S1 -> S2 by 40ms")
    assert isinstance(to(world, 2), HeldFlight)
    run(world, 20)
    do(world, "release message S1 -> S2")
    assert to(world, 2).due_us == world.time_us + ms(46)


def test_the_copy_of_a_held_message_is_not_held() -> None:
    world = asking()
    do(world, "hold RequestVote S1 -> S2", "duplicate RequestVote S1 -> S2")
    held, copy = flights(world, RequestVoteRequest, 1, 2)
    assert (isinstance(held, HeldFlight), isinstance(copy, HeldFlight)) == (True, False)
    run(world, 11)
    assert receivers(world.branch).count(2) == 1
    assert flights(world, RequestVoteRequest, 1, 2) == [held]


def test_holding_a_message_does_not_prevent_its_random_loss() -> None:
    world = a_world(3, latency_us=(ms(10), ms(10)), disk_us=(0, 0), loss=1.0)
    do(world, "timeout S1")
    place = to(world, 2).position(to(world, 2).due_us)
    run(world, 1)
    do(world, "hold RequestVote S1 -> S2")
    run(world, 50)
    do(world, "release RequestVote S1 -> S2")
    flight = to(world, 2)
    assert flight.position(flight.due_us) == pytest.approx(place, abs=1e-3)
    run(world, 10)
    assert 2 not in receivers(world.branch)


def test_a_message_held_before_the_cut_is_lost_after_its_release() -> None:
    world = asking()
    do(world, "hold RequestVote S1 -> S2", "cut S1 -> S2")
    run(world, 20)
    do(world, "release RequestVote S1 -> S2")
    flight = to(world, 2)
    assert flight.lost_why == "cut"
    assert flight.position(flight.due_us) == pytest.approx(0.5, abs=1e-3)


def test_a_message_held_after_the_cut_arrives_after_its_release() -> None:
    world = asking()
    run(world, 2)
    do(world, "hold RequestVote S1 -> S2", "cut S1 -> S2")
    run(world, 20)
    do(world, "release RequestVote S1 -> S2")
    run(world, 4)
    assert 2 in receivers(world.branch)


def test_a_held_message_arrives_if_its_link_is_restored() -> None:
    world = asking()
    do(world, "cut S1 -> S2", "hold RequestVote S1 -> S2")
    run(world, 20)
    do(world, "restore S1 -> S2", "release RequestVote S1 -> S2")
    run(world, 6)
    assert 2 in receivers(world.branch)


def test_a_held_message_arrives_although_its_sender_crashed() -> None:
    world = asking()
    do(world, "hold RequestVote S1 -> S2", "crash S1")
    run(world, 20)
    do(world, "release RequestVote S1 -> S2")
    run(world, 6)
    assert world.hosts[2].server.voted_for == 1


# Which message


def test_repeating_a_hold_action_holds_the_next_matching_message() -> None:
    world = asking()
    for _ in range(2):
        assert not note_of(do(world, "hold RequestVote S1 -> *"))
    assert {flight.target for flight in held_flights(world)} == {2, 3}
    assert note_of(do(world, "hold RequestVote S1 -> *"))


def test_the_release_action_selects_only_held_messages() -> None:
    world = asking()
    do(world, "hold RequestVote S1 -> S3")
    assert not note_of(do(world, "release RequestVote S1 -> *"))
    assert not held_flights(world)
    assert note_of(do(world, "release message * -> *")) == ("no message is held")


# Afterwards


def test_a_new_branch_keeps_the_messages_that_were_held_at_its_start() -> None:
    world = asking()
    do(world, "hold RequestVote S1 -> S2")
    held, count = to(world, 2), len(world.branch)
    do(world, "release RequestVote S1 -> S2")
    run(world, 50)
    again = World.at(world.history, world.branch, count=count)
    run(again, 8)
    assert to(again, 2) == held
    do(again, "release RequestVote S1 -> S2")
    run(again, 6)
    assert again.hosts[2].server.voted_for == 1


def test_a_branch_from_after_a_deliver_action_starts_with_the_arrival() -> None:
    world = asking()
    count = len(world.branch)
    do(world, "deliver RequestVote S1 -> S2")
    between = World.at(world.history, world.branch, count=count + 1)
    arrived = between.step()
    assert arrived is not None
    assert (arrived.time_us, arrived.event) == (world.time_us, world.branch[count + 1].event)


def test_healing_all_faults_releases_the_held_messages() -> None:
    world = asking()
    while (heading := flights(world, RequestVoteRequest)) and not all(
        isinstance(flight, HeldFlight) for flight in heading
    ):
        do(world, "hold RequestVote S1 -> *")
    run(world, 60)
    assert len(held_flights(world)) == 2
    heal_all(world)
    assert not held_flights(world)
    assert check_liveness(world) is None


def test_a_candidate_does_not_win_while_its_vote_responses_are_held() -> None:
    world = a_world(3, latency_us=(ms(10), ms(10)), disk_us=(0, 0))
    do(world, "timeout S1")
    run(world, 11)
    for _ in range(2):
        do(world, "hold RequestVoteResponse * -> S1")
    run(world, 100)
    assert len(flights(world, RequestVoteResponse)) == 2
    assert world.hosts[1].server.current_term == 1
    do(world, "deliver RequestVoteResponse S2 -> S1")
    assert flights(world, RequestVoteResponse, 3)


def test_a_held_message_counts_as_in_flight() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1", "hold ClientRequest C1 -> S1")
    run(world, 3_000)
    assert flights(world, object, -1, 1)[0].sent_us < world.time_us - ms(2_000)
