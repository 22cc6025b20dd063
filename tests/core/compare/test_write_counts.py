"""What the reader says about a write agrees with what the servers did."""

import random

import pytest

from raftviz.core.compare.write_counts import BranchWrites, Stall, WriteCounts, WriteReader
from raftviz.core.properties.checker import Checker
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.host import Host
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.raft.cluster import Options
from raftviz.raft.log import Command
from raftviz.raft.state_machine import MACHINES, session_limit
from tests.core.sim.worlds import a_world, do, led_by, run, wait
from tests.random_runs import runs

FAULTS = (
    "heal", "partition S1 | S2 | S3", "partition S1 | S2 | S3", "partition leader", "crash leader", "restart S1",
    "restart S2", "restart S3", "timeout S2", "pause S3", "resume S3", "duplicate ClientRequest * -> *",
    "delay ClientRequest * -> * by 700ms", "delay NotLeader * -> * by 200ms",
)  # fmt: skip


def counts_of(world: World) -> WriteCounts:
    return BranchWrites().counts(world.moment)


def faulty_run(seed: int) -> tuple[World, Checker]:
    """Return a checked run with a load and faults, after which all messages arrive and the logs agree."""
    choice = random.Random(seed).choice
    options = Options(machine=sorted(MACHINES)[seed % 4], sessions=choice((0, 0, 4)))
    quality = {name: choice((0.0, 0.2)) for name in ("duplicate", "reorder")}
    deadline_us = ms(choice((40, 150, 500)))
    world = a_world(3, seed=seed, load=40, deadline_us=deadline_us, options=options, **quality)
    world.watcher = checker = Checker(world.history)
    for _ in range(10):
        run(world, choice((10, 100, 400)))
        do(world, choice(FAULTS))
    do(world, "load off", "heal", "resume S3", "restart S1", "restart S2", "restart S3")
    run(world, 2_000)
    return world, checker


def endings(world: World) -> dict[tuple[int, str, int], str]:
    """Return how each write ended, by its client, its text and its serial number."""
    reader, found = WriteReader(world.settings, world.history.start), {}
    for record in world.branch.records():
        lengths = [*map(len, reader.ending_times())]
        reader.read((record,))
        names = "succeeded", "failed", "unknown"
        for name, old, times in zip(names, lengths, reader.ending_times(), strict=True):
            if len(times) > old:
                client = record.before
                assert isinstance(client, Client)
                assert client.operation
                text = client.waiting or client.operation.command.text
                found[client.id, text, client.serial] = name
    return found


def executed(host: Host, world: World) -> set[tuple[int, str, int]]:
    """Return the writes that took effect on a server."""
    replica, found = world.settings.options.blank, set[Command]()
    for entry in host.server.log:
        if entry.command:
            before, (replica, _) = replica, replica.execute(entry.command)
            if replica is not before and not session_limit(entry.command.text):
                found.add(entry.command)
    return {(command.client, command.text, command.serial) for command in found}


@pytest.mark.long
def test_in_random_runs_successes_took_effect_and_failures_never_do() -> None:
    seen = set()
    for seed in range(runs(24, 1_000)):
        world, checker = faulty_run(seed)
        ended = endings(world)
        leader = max(world.hosts.values(), key=lambda host: host.server.commit_index)
        effects = executed(leader, world)
        outcomes = {(name, write in effects) for write, name in ended.items()}

        assert outcomes.isdisjoint({("succeeded", False), ("failed", True)}), seed
        assert effects <= ended.keys(), seed
        assert not counts_of(world).open, seed
        assert not checker.violations, seed
        assert not checker.has_given_up(world.branch), seed
        seen |= outcomes

    assert seen == {("succeeded", True), ("failed", False), ("unknown", True), ("unknown", False)}


def one_write_without_a_leader(*actions: str) -> WriteCounts:
    world = a_world(3, load=10, deadline_us=ms(300), election_timeout_us=(ms(5_000), ms(6_000)))
    run(world, 101)
    do(world, "load off", *actions)
    run(world, 400)
    return counts_of(world)


def test_a_write_that_every_server_rejects_has_failed() -> None:
    assert one_write_without_a_leader().failed == 1


def test_a_write_with_a_copy_still_on_its_way_has_an_unknown_result() -> None:
    counts = one_write_without_a_leader(
        "duplicate ClientRequest * -> *", "hold ClientRequest L1 -> *"
    )

    assert (counts.failed, counts.unknown) == (0, 1)


def test_a_write_that_a_cut_off_leader_holds_has_an_unknown_result() -> None:
    world = led_by(1, 3)
    do(world, "load 10 deadline 200ms")
    wait(world, "answered == 1")
    do(world, "partition S1 | S2 | S3")
    run(world, 100)
    do(world, "load off")
    run(world, 400)

    assert (counts_of(world).failed, counts_of(world).unknown) == (0, 1)


def patient_outage() -> tuple[World, int]:
    world = led_by(1, 3)
    do(world, "crash S2", "crash S3", "request x=1")
    start_us = world.time_us
    run(world, 2_000)
    return world, start_us


def test_a_stall_that_has_not_ended_is_a_bound() -> None:
    world, start_us = patient_outage()

    assert counts_of(world).stall == Stall(start_us, world.time_us, is_cut_off=True)


def test_a_success_ends_a_stall() -> None:
    world, start_us = patient_outage()
    do(world, "restart S2")
    wait(world, "answered == 1")
    end_us = world.time_us
    run(world, 5_000)

    assert counts_of(world).stall == Stall(start_us, end_us)


def test_a_stall_stays_a_bound_if_the_load_stops_first() -> None:
    stall = one_write_without_a_leader().stall

    assert stall == Stall(ms(100), ms(400), is_cut_off=True)


def test_the_counts_of_an_earlier_time_ignore_later_events() -> None:
    world, writes = a_world(3, load=20, deadline_us=ms(100)), BranchWrites()
    run(world, 130)
    earlier, expected = world.moment, counts_of(world)
    run(world, 500)
    writes.counts(world.moment)

    assert writes.counts(earlier) == expected
