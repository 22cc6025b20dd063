"""Client sessions that expire: what the dissertation demands (§6.3)."""

import pytest

from raftviz.core.properties.checker import Checker
from raftviz.core.sim.clients.client import SESSION_LOST
from raftviz.core.sim.world import World
from raftviz.raft.state_machine import SESSION_EXPIRED, Replica
from tests.core.sim.worlds import do, run, wait
from tests.raft.extensions.clusters import cluster_with, reasons, violations


def counting(sessions: int) -> World:
    """Return a cluster with a counter and a limited number of client sessions."""
    return cluster_with(machine="counter", sessions=sessions)


def request(world: World, client: int, command: str = "+1") -> str:
    """Let a client send a command to S1. Return the result."""
    do(world, f"request {command} to S1 from C{client}")
    run(world, 200)
    return world.clients[-client].last_result


def request_with_late_copies(world: World, client: int) -> None:
    """Let a client register and add 1. A second copy of both messages arrives much later."""
    do(world, f"request +1 to S1 from C{client}")
    for message in ("1st ClientRequest", "2nd ClientRequest"):
        do(
            world,
            f"duplicate {message} C{client} -> S1",
            f"delay {message} C{client} -> S1 by 1s",
        )
        run(world, 20)
        wait(world, "in_flight(ClientResponse) == 1")
        wait(world, "in_flight(ClientResponse) == 0")


def replica(world: World, server: int = 1) -> Replica:
    return world.hosts[server].server.replica


def count(world: World) -> str:
    return replica(world).values["count"]


def test_a_late_command_of_an_expired_session_is_not_executed_again() -> None:
    """A late copy of the registration arrives first. It must not revive the session."""
    world = counting(sessions=1)
    request_with_late_copies(world, 1)
    assert request(world, 2) == "2"
    run(world, 2_000)
    assert count(world) == "2"


def test_the_id_of_a_session_is_the_index_of_its_registration() -> None:
    world = counting(sessions=1)
    request(world, 1)
    (session,) = replica(world).sessions
    entry = world.hosts[1].server.log[session]
    assert (entry.text, world.clients[-1].session) == ("register 1", session)


def test_a_late_copy_of_a_registration_opens_an_unused_session() -> None:
    world = counting(sessions=2)
    request_with_late_copies(world, 1)
    run(world, 2_000)
    used, unused = replica(world).sessions
    assert used == world.clients[-1].session < unused
    assert request(world, 1) == "2"


def test_the_session_that_was_not_used_for_the_longest_time_expires() -> None:
    world = counting(sessions=2)
    results = [request(world, client) for client in (1, 2, 1, 3, 1, 2)]
    assert results == ["1", "2", "3", "4", "5", SESSION_EXPIRED]


def test_a_client_registers_again_after_its_session_has_expired() -> None:
    world = counting(sessions=1)
    request(world, 1)
    expired = world.clients[-1].session
    assert [request(world, client) for client in (2, 1, 1)] == ["2", SESSION_EXPIRED, "3"]
    assert world.clients[-1].session > expired


def test_a_client_learns_that_its_session_has_expired() -> None:
    world = counting(sessions=1)
    for client in (1, 2, 1):
        request(world, client)
    assert SESSION_LOST in reasons(world)


@pytest.mark.parametrize("lacks_entries", [False, True])
def test_sessions_survive_a_snapshot(lacks_entries: bool) -> None:
    """S2 reads the snapshot from its own disk, or receives it from the leader."""
    world = counting(sessions=2)
    for client in (1, 2, 1):
        request(world, client)
    do(world, "compact S2", "crash S2")
    if lacks_entries:
        request(world, 2)
        do(world, "compact S1")
    do(world, "restart S2")
    run(world, 500)
    assert replica(world, 2).to_text() == replica(world).to_text()
    assert replica(world, 2).sessions.keys() == {
        world.clients[-1].session,
        world.clients[-2].session,
    }


def test_results_with_expired_sessions_are_linearizable() -> None:
    world = counting(sessions=1)
    request_with_late_copies(world, 1)
    for client in (2, 1, 3, 2, 1):
        request(world, client)
    run(world, 2_000)
    assert isinstance(world.watcher, Checker)
    assert violations(world) == []


# The limit can change at any time


def test_clients_register_as_soon_as_sessions_are_limited() -> None:
    world = counting(sessions=0)
    request(world, 1)
    do(world, "option sessions 1")
    assert request(world, 1) == "2"
    assert world.clients[-1].session in replica(world).sessions


def test_clients_need_no_session_after_the_limit_is_disabled() -> None:
    world = counting(sessions=1)
    request(world, 1)
    request(world, 2)
    do(world, "option sessions off")
    assert request(world, 1) == "3"


def test_a_lower_limit_applies_from_the_next_registration_on() -> None:
    world = counting(sessions=3)
    for client in (1, 2, 3):
        request(world, client)
    do(world, "option sessions 1")
    assert len(replica(world).sessions) == 3
    request(world, 4)
    assert [*replica(world).sessions] == [world.clients[-4].session]


def test_a_late_command_from_before_the_limit_is_not_executed_again() -> None:
    world = counting(sessions=0)
    do(
        world,
        "request +1 to S1 from C1",
        "duplicate ClientRequest C1 -> S1",
        "delay 1st ClientRequest C1 -> S1 by 1s",
        "option sessions 1",
    )
    run(world, 200)
    request(world, 1)
    request(world, 2)
    run(world, 2_000)
    assert count(world) == "3"
