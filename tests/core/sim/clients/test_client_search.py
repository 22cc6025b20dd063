"""Tests that a client tries every server in turn, whatever the responses name (dissertation §6.2)."""

from itertools import combinations, product

import pytest

from raftviz.core.sim.clients import client as clients
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.settings import Settings
from raftviz.raft.messages import NotLeader
from tests.core.sim.worlds import do, led_by, played, wait
from tests.random_runs import runs


def minorities(servers: int) -> list[tuple[int, ...]]:
    sizes = range(1, (servers + 1) // 2)
    return [group for size in sizes for group in combinations(range(1, servers + 1), size)]


@pytest.mark.parametrize("servers", runs((3, 4, 5), (3, 4, 5, 6, 7, 8, 9)))
def test_a_client_finds_the_majority_in_every_partition(servers: int) -> None:
    for seed, group in enumerate(minorities(servers)):
        for leader in group:
            world = led_by(leader, servers, seed=seed)
            do(world, "partition " + " ".join(f"S{server}" for server in group))
            do(world, *(f"request x={server} to S{server}" for server in group))
            wait(world, "waiting == 0", 5_000)


def test_a_large_minority_does_not_cost_a_timeout_for_each_server() -> None:
    world = led_by(1, 21)
    do(world, "partition " + " ".join(f"S{n}" for n in range(1, 11)), "request x=1 to S1")
    wait(world, "answered == 1", 3_000)


@pytest.mark.parametrize(
    ("settings", "command"),
    [("sessions=4", "x=1"), ("reads=index", "get x"), ("check_quorum=on pre_vote=on", "x=1")],
)
def test_registrations_and_reads_also_find_the_majority(settings: str, command: str) -> None:
    assert not played(
        f"cluster 5 {settings}\ntimeout S1\nuntil logs_agree and leader == S1\n"
        f"partition S1 S2\nrequest {command} to S1\nuntil answered == 1 within 5s"
    ).failures


def test_a_client_leaves_a_removed_server_that_names_a_crashed_leader() -> None:
    world = led_by(1, 5)
    do(world, "members S1 S3 S4 S5")
    wait(world, "time > 1000")
    do(world, "crash S1", "request x=1 to S1")
    wait(world, "answered == 1", 5_000)


def asked_servers(hints: tuple[int | None, ...], first: int) -> set[int]:
    """Return the servers that a client asks if each server always gives one hint. None is no response."""
    settings = Settings(servers=len(hints))
    client, _ = clients.send_request(Client(-1), "x=1", first, 0, settings)
    asked = set()
    for _ in range(4 * len(hints)):
        before = client.operation
        asked.add(before.asked)
        if (hint := hints[before.asked - 1]) is not None:
            client, _ = clients.receive_response(client, NotLeader(1, hint), 0, settings)
        if client.operation.attempts == before.attempts:
            client, _ = clients.time_out(client, len(hints), 0, settings)
    return asked


@pytest.mark.slow
def test_no_hints_keep_a_client_from_a_server_even_if_they_form_a_circle() -> None:
    for hints in product((None, 0, 1, 2, 3, 4), repeat=4):
        for first in range(1, 5):
            assert asked_servers(hints, first) == {1, 2, 3, 4}, hints
