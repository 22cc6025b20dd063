"""Tests of actions that drop, duplicate, delay or deliver a message in flight."""

import pytest
from msgspec.structs import replace

from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.types import Deliver, Drop, MessageSelector
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.raft.messages import AppendEntriesRequest, ClientRequest, RequestVoteRequest
from raftviz.raft.server import Candidate
from tests.core.sim.worlds import a_world, do, events_of_kind, flights, led_by, note_of, run, wait


def asking() -> World:
    """Return a cluster in which S1 requested votes 4 ms ago. The latency is 10 ms."""
    world = a_world(3, latency_us=(ms(10), ms(10)), disk_us=(0, 0))
    do(world, "timeout S1")
    run(world, 4)
    return world


def request_to(world: World, target: int) -> int:
    """Return the id of the RequestVote request in flight to ``target``."""
    (flight,) = flights(world, RequestVoteRequest, 1, target)
    return flight.id


# Dropping


def test_a_dropped_message_is_lost_at_its_current_position() -> None:
    world = asking()
    do(world, "drop RequestVote S1 -> S2")
    lost = world.branch[len(world.branch) - 1]
    assert isinstance(lost.event, Lost)
    assert lost.event.why == "dropped"
    assert lost.event.flight.position(lost.time_us) == pytest.approx(0.4)
    assert not flights(world, RequestVoteRequest, 1, 2)


def test_dropping_a_message_adds_an_action_and_a_loss_to_the_history() -> None:
    world = asking()
    count = len(world.branch)
    act = do(world, "drop RequestVote S1 -> S2")
    assert isinstance(act.event, ActionPerformed)
    assert len(world.branch) == count + 2


def test_a_dropped_message_never_arrives() -> None:
    world = asking()
    do(world, "drop RequestVote S1 -> S2", "drop RequestVote S1 -> S3")
    run(world, 20)
    assert not events_of_kind(world.branch, Delivered)


# Duplicating


def test_the_copy_of_a_message_arrives_half_a_latency_later() -> None:
    world = asking()
    do(world, "duplicate RequestVote S1 -> S2")
    run(world, 12)
    arrived = [
        r.time_us
        for r in events_of_kind(world.branch, Delivered)
        if isinstance(r.event, Delivered) and r.event.flight.target == 2
    ]
    assert [t - world.branch[0].time_us for t in arrived] == [ms(10), ms(15)]


def test_the_copy_starts_at_the_position_of_the_original_message() -> None:
    world = asking()
    do(world, "duplicate RequestVote S1 -> S2")
    places = {f.position(world.time_us) for f in flights(world, RequestVoteRequest, 1, 2)}
    assert places == {0.4}


def test_a_duplicate_vote_is_counted_once() -> None:
    world = a_world(5, latency_us=(ms(10), ms(10)), disk_us=(0, 0))
    do(world, "cut S3 -> S1", "cut S4 -> S1", "cut S5 -> S1", "timeout S1")
    run(world, 4)
    do(world, "duplicate RequestVote S1 -> S2")
    run(world, 30)
    assert len([r for r in events_of_kind(world.branch, Delivered) if r.part == 1]) == 2
    assert world.hosts[1].server.role == Candidate(frozenset({1, 2}))


def test_the_copy_of_a_message_that_will_be_lost_arrives() -> None:
    world = a_world(3, latency_us=(ms(10), ms(10)), disk_us=(0, 0), loss=1.0)
    do(world, "timeout S1")
    run(world, 1)
    do(world, "duplicate RequestVote S1 -> S2")
    run(world, 20)
    assert [r.part for r in events_of_kind(world.branch, Delivered)] == [2]


def test_a_cut_link_also_loses_the_copy_of_a_message() -> None:
    world = asking()
    do(world, "cut S1 -> S2", "duplicate RequestVote S1 -> S2")
    run(world, 20)
    assert 2 not in [r.part for r in events_of_kind(world.branch, Delivered)]
    why = [r.event.why for r in events_of_kind(world.branch, Lost) if isinstance(r.event, Lost)]
    assert why == ["cut", "cut"]


# Delaying


def test_a_delayed_message_arrives_later_by_the_given_time() -> None:
    world = asking()
    do(world, "delay RequestVote S1 -> S2 by 40ms")
    (flight,) = flights(world, RequestVoteRequest, 1, 2)
    assert flight.arrives_us - flight.sent_us == ms(50)


def test_delaying_a_message_does_not_change_its_current_position() -> None:
    world = asking()
    do(world, "delay RequestVote S1 -> S2 by 40ms")
    (flight,) = flights(world, RequestVoteRequest, 1, 2)
    assert flight.position(world.time_us) == pytest.approx(0.4)
    run(world, 23)
    assert flight.position(world.time_us) == pytest.approx(0.7)


def test_a_delayed_message_keeps_its_id() -> None:
    world = asking()
    number = request_to(world, 2)
    do(world, "delay RequestVote S1 -> S2 by 40ms")
    assert request_to(world, 2) == number


def test_a_delayed_message_is_lost_at_the_cut() -> None:
    world = asking()
    do(world, "cut S1 -> S2", "delay RequestVote S1 -> S2 by 40ms")
    (flight,) = flights(world, RequestVoteRequest, 1, 2)
    assert flight.position(flight.due_us) == pytest.approx(0.5, abs=1e-4)
    assert flight.due_us > world.time_us + ms(1)


def test_a_delay_of_0_ms_does_not_change_the_arrival() -> None:
    world = asking()
    do(world, "delay RequestVote S1 -> S2 by 0ms")
    (flight,) = flights(world, RequestVoteRequest, 1, 2)
    assert flight.arrives_us - flight.sent_us == ms(10)


# Delivering


def test_the_deliver_action_delivers_a_message_immediately() -> None:
    world = asking()
    do(world, "deliver RequestVote S1 -> S2")
    assert world.hosts[2].server.voted_for == 1
    assert not flights(world, RequestVoteRequest, 1, 2)


def test_the_deliver_action_delivers_a_message_on_a_cut_link() -> None:
    world = asking()
    do(world, "cut S1 -> S2", "deliver RequestVote S1 -> S2")
    assert world.hosts[2].server.voted_for == 1


def test_a_message_delivered_to_a_crashed_server_is_lost() -> None:
    world = asking()
    do(world, "crash S2", "deliver RequestVote S1 -> S2")
    last = world.branch[len(world.branch) - 1]
    assert isinstance(last.event, Lost)
    assert last.event.why == "crashed"


# Selecting a message


def test_an_action_selects_the_oldest_message_or_the_one_with_the_given_number() -> None:
    world = led_by(1)
    do(world, "latency 80ms")
    while len(flights(world, AppendEntriesRequest, 1, 2)) < 2:
        world.step()
    first, second = flights(world, AppendEntriesRequest, 1, 2)
    do(world, "drop 2nd AppendEntries S1 -> S2")
    assert flights(world, AppendEntriesRequest, 1, 2) == [first]
    do(world, "drop AppendEntries S1 -> S2")
    assert not flights(world, AppendEntriesRequest, 1, 2)
    assert first.id < second.id


def test_an_asterisk_matches_any_server() -> None:
    world = asking()
    do(world, "drop RequestVote * -> S3")
    assert not flights(world, RequestVoteRequest, 1, 3)
    assert flights(world, RequestVoteRequest, 1, 2)


def test_a_role_can_select_the_sender_of_a_message() -> None:
    world = asking()
    do(world, "drop RequestVote candidate -> S3")
    assert not flights(world, RequestVoteRequest, 1, 3)


def test_the_heartbeat_selector_ignores_append_entries_requests_with_entries() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1")
    wait(world, "copies x=1 >= 1 and messages >= 4")
    assert note_of(do(world, "drop Heartbeat S1 -> S2")).startswith("no heartbeat")
    assert not note_of(do(world, "drop AppendEntries S1 -> S2"))


def test_an_action_can_select_the_message_of_a_client() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1", "drop ClientRequest C1 -> S1")
    assert not flights(world, ClientRequest)


def test_a_selector_with_an_id_selects_exactly_that_message() -> None:
    world = asking()
    number = request_to(world, 3)
    perform(world, Drop(MessageSelector("RequestVote", 1, 3, 1, number)))
    assert number not in world.flights


def test_an_action_on_a_message_that_has_arrived_has_no_effect() -> None:
    world = asking()
    number = request_to(world, 3)
    run(world, 20)
    record = perform(world, Deliver(MessageSelector("RequestVote", 1, 3, 1, number)))
    assert note_of(record) == "no vote request from S1 to S3 is in flight"


@pytest.mark.parametrize("word", ["drop", "duplicate", "deliver"])
def test_an_action_without_a_matching_message_is_recorded_with_the_reason(word: str) -> None:
    world = a_world(3)
    record = do(world, f"{word} RequestVote S1 -> *")
    assert note_of(record) == "no vote request from S1 is in flight"


def test_delaying_or_duplicating_a_message_changes_no_server() -> None:
    world = asking()
    before = {n: host.server for n, host in world.hosts.items()}
    do(world, "delay RequestVote S1 -> S2 by 1ms", "duplicate RequestVote S1 -> S2")
    assert {n: host.server for n, host in world.hosts.items()} == before


def test_the_copy_of_a_message_has_its_own_id() -> None:
    world = asking()
    do(world, "duplicate RequestVote S1 -> S2", "duplicate RequestVote S1 -> S3")
    assert len(world.flights) == 4
    assert all(replace(f) == world.flights[n] for n, f in world.flights.items())
