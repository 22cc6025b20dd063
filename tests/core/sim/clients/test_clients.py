"""Tests of clients: they find the leader, retry, and accept one response per request (§8)."""

import pytest

from raftviz.core.sim.actions.clients import NO_REGULAR_REQUESTS, STILL_WAITING
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Delivered, Woke
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.raft.messages import ClientRequest, ClientResponse
from tests.core.sim.worlds import (
    a_world,
    commands,
    do,
    events_of_kind,
    flights,
    led_by,
    note_of,
    run,
    sent_messages,
    wait,
)


def asked(world: World, first: int = 0) -> list[int]:
    """Return the servers to which clients sent requests, in order."""
    return [
        f.target
        for _, _, f in sent_messages(world.branch, first)
        if isinstance(f.message, ClientRequest)
    ]


def value_of(world: World, key: str, server: int = 1) -> str | None:
    return world.hosts[server].server.replica.values.get(key)


def test_the_leader_responds_to_a_client_after_the_commit() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1")
    wait(world, "committed x=1")
    assert world.clients[-1].answered == 0
    wait(world, "answered == 1", 20)
    assert world.clients[-1].last_result == "ok"
    assert world.clients[-1].operation is None


def test_a_follower_redirects_a_client_to_the_leader() -> None:
    world = led_by(1)
    do(world, "request x=1 to S4")
    wait(world, "answered == 1", 200)
    assert asked(world) == [4, 1]


def test_a_client_remembers_the_leader() -> None:
    world = led_by(2)
    do(world, "request x=1 to S4")
    wait(world, "answered == 1")
    do(world, "request y=1")
    assert asked(world)[-1] == 2


def test_clients_share_the_known_leader() -> None:
    world = led_by(2)
    do(world, "request x=1 to S4")
    wait(world, "answered == 1")
    do(world, "request y=1 from C5")
    assert asked(world)[-1] == 2


def test_a_client_without_a_known_leader_sends_its_request_to_a_random_server() -> None:
    targets = set()
    for seed in range(20):
        world = a_world(5, seed=seed)
        do(world, "request x=1")
        targets.update(asked(world))
    assert targets == {1, 2, 3, 4, 5}


def test_a_client_that_finds_no_leader_retries_later_with_another_server() -> None:
    world = a_world(3, latency_us=(ms(10), ms(10)))
    do(world, "request x=1 to S3")
    run(world, 70)
    assert asked(world) == [3, 1]


def test_a_client_without_a_response_retries_with_the_same_serial_number() -> None:
    world = led_by(1)
    do(world, "crash S3", "request x=1 to S3")
    run(world, 301)
    messages = [
        f.message for _, _, f in sent_messages(world.branch) if isinstance(f.message, ClientRequest)
    ]
    assert asked(world) == [3, 4]
    assert messages[0] == messages[1]


def test_a_client_retries_after_the_client_timeout_of_the_settings() -> None:
    world = led_by(1, client_timeout_us=ms(70))
    do(world, "crash S3", "request x=1 to S3")
    run(world, 69.9)
    assert asked(world) == [3]
    run(world, 0.1)
    assert len(asked(world)) == 2


def test_a_repeated_request_is_executed_only_once() -> None:
    """The response is lost. The state machine recognizes the serial number of the second request."""
    world = led_by(1)
    do(world, "request x=1 to S1")
    wait(world, "committed x=1")
    do(world, "drop ClientResponse S1 -> C1", "request x=2 to S1 from C2")
    wait(world, "answered == 2", 2_000)
    assert commands(world.hosts[1]).count("x=1") == 2
    assert value_of(world, "x") == "2"


def test_a_client_ignores_a_duplicate_response() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1")
    wait(world, "committed x=1")
    do(world, "duplicate ClientResponse S1 -> C1")
    run(world, 40)
    assert len([r for r in events_of_kind(world.branch, Delivered) if r.part == -1]) == 2
    assert world.clients[-1].answered == 1


def test_a_request_is_committed_although_the_first_leader_crashed() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1", "crash S1")
    wait(world, "answered == 1", 5_000)
    assert value_of(world, "x", world.clients[-1].leader) == "1"


def test_a_read_returns_the_value_of_the_last_write() -> None:
    world = led_by(1)
    do(world, "request x=7")
    wait(world, "answered == 1")
    do(world, "request get x")
    wait(world, "answered == 2")
    assert world.clients[-1].last_result == "7"


def test_two_simultaneous_requests_are_sent_by_two_clients() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1", "request y=1 to S1")
    assert set(world.clients) == {-1, -2}
    wait(world, "answered == 2")


def test_a_client_cannot_send_a_second_request_before_the_response() -> None:
    world = led_by(1)
    do(world, "request x=1 from C3")
    assert note_of(do(world, "request y=1 from C3")) == STILL_WAITING.format("C3")
    assert world.clients[-3].serial == 1


def test_a_client_ignores_a_response_to_an_earlier_request() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1")
    wait(world, "committed x=1")
    do(world, "duplicate ClientResponse S1 -> C1")
    wait(world, "answered == 1")
    do(world, "request x=2 to S1 from C1", "deliver ClientResponse S1 -> C1")
    assert world.clients[-1].operation is not None


# Regular requests


def test_a_client_sends_requests_at_its_interval() -> None:
    world = led_by(1)
    do(world, "requests every 100ms")
    began = world.time_us
    run(world, 1_000)
    woke = [r.time_us - began for r in events_of_kind(world.branch, Woke)]
    assert woke == [ms(100) * n for n in range(1, 11)]
    assert world.clients[-1].answered >= 9


def test_a_client_without_a_response_skips_its_next_regular_request() -> None:
    world = led_by(1)
    do(world, "partition S1 | S2 | S3 | S4 | S5", "requests every 100ms")
    run(world, 290)
    assert world.clients[-1].serial == 1


def test_requests_off_stops_the_regular_requests() -> None:
    world = led_by(1)
    do(world, "requests every 100ms")
    run(world, 550)
    do(world, "requests off")
    count = len(asked(world))
    run(world, 1_000)
    assert len(asked(world)) == count


def test_a_new_interval_replaces_the_previous_interval() -> None:
    world = led_by(1)
    do(world, "requests every 100ms", "requests every 10ms")
    assert [c.every_us for c in world.clients.values()] == [ms(10)]


def test_regular_requests_and_single_requests_come_from_different_clients() -> None:
    world = led_by(1)
    do(world, "requests every 100ms", "request x=1")
    assert set(world.clients) == {-1, -2}


def test_the_settings_can_add_a_client_with_regular_requests() -> None:
    world = a_world(3, requests_us=ms(50))
    assert world.clients == {-1: Client(-1, every_us=ms(50), next_us=ms(50))}
    run(world, 1_000)
    assert world.clients[-1].answered > 5


def test_stopping_requests_without_any_has_no_effect() -> None:
    assert note_of(do(led_by(1), "requests off")) == NO_REGULAR_REQUESTS


@pytest.mark.parametrize("servers", [1, 2, 7])
def test_servers_respond_to_clients_only_after_a_commit(servers: int) -> None:
    world = a_world(servers, requests_us=ms(30))
    run(world, 2_000)
    for _, record, flight in sent_messages(world.branch):
        if isinstance(flight.message, ClientResponse):
            committed = world.history.host_at(
                world.branch, flight.source, len(world.branch)
            ).server.commit_index
            assert committed >= 1
            assert record.part == flight.source
    assert not flights(world, ClientRequest) or world.clients[-1].operation
