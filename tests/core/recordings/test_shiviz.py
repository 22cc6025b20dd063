"""Tests that ShiViz can read the exported log, and that its vector clocks are correct."""

import json
import re
from collections.abc import Iterator

import pytest

from raftviz.core.recordings.shiviz import clocks, shiviz_lines
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import NETWORK, Branch, History
from raftviz.core.sim.world import World
from tests.core.sim.worlds import do, led_by, played, run
from tests.random_runs import runs
from tests.tools.search.random_run import run_random

Parsed = list[tuple[str, dict[str, int]]]


def parsed(history: History) -> dict[str, Parsed]:
    """Return the hosts and clocks of each execution, parsed with the expressions in the log."""
    parser, delimiter, *lines = shiviz_lines(history)
    of_python = [expression.replace("(?<", "(?P<") for expression in (parser, delimiter)]
    text = "\n".join(lines)
    names = re.findall(of_python[1], text, re.MULTILINE)
    texts = re.split(of_python[1].replace("(?P<trace>", "(?:"), text, flags=re.MULTILINE)[1:]
    return {
        name: [(m["host"], json.loads(m["clock"])) for m in re.finditer(of_python[0], part)]
        for name, part in zip(names, texts, strict=True)
    }


def happened_before(branch: Branch) -> dict[int, set[int]]:
    """Return the numbers of all events that happened before each event of a server or client.

    This function uses only the order of the events at each server or client, and the event that
    sent each delivered message.
    """
    before: dict[int, set[int]] = {}
    last: dict[int, int] = {}
    for number, record in enumerate(branch.records()):
        if record.part == NETWORK:
            continue
        event = record.event
        direct = {last[record.part]} if record.part in last else set()
        if isinstance(event, Delivered) and not event.waits:
            direct.add(event.flight.cause)
        before[number] = direct.union(*(before[earlier] for earlier in direct))
        last[record.part] = number
    return before


def numbers(branch: Branch) -> Iterator[int]:
    """Yield the numbers of the events that have a vector clock."""
    return (n for n, record in enumerate(branch.records()) if record.part != NETWORK)


# Format


@pytest.mark.parametrize("seed", range(runs(2, 50)))
def test_shiviz_accepts_all_vector_clocks(seed: int) -> None:
    (events,) = parsed(run_random(seed, 30).history).values()

    counts: dict[str, int] = {}
    for host, clock in events:
        counts[host] = counts.get(host, 0) + 1
        assert clock[host] == counts[host]  # 1, 2, 3 and so on
    for _, clock in events:
        assert all(1 <= clock[other] <= counts[other] for other in clock)


def test_every_event_of_a_server_or_client_is_in_the_log() -> None:
    history = played("cluster 3 seed=1\nuntil leader\nrequest x=1\nrun 200ms").history
    (events,) = parsed(history).values()

    hosts = [record.part for record in history.root.records() if record.part != NETWORK]
    assert [host for host, _ in events] == [f"S{n}" if n > 0 else f"C{-n}" for n in hosts]


def test_the_log_contains_members_transfers_and_pre_votes() -> None:
    history = played(
        "cluster 4 seed=3 members=3 pre_vote=on\nuntil leader and logs_agree\nmembers S1 S2 S3 S4\n"
        "run 300ms\ntransfer S4\nrun 100ms\n"
    ).history
    (events,) = parsed(history).values()

    assert len(events) == sum(record.part != NETWORK for record in history.root.records())


def test_each_branch_is_exported_as_an_execution_from_the_start() -> None:
    world = led_by(1)
    fork = len(world.branch) - 5
    other = World.at(world.history, world.branch, count=fork, new_branch="another")
    do(other, "crash S1")
    run(other, 100)

    executions = parsed(world.history)

    assert list(executions) == ["1: main", "2: another"]
    main, another = executions.values()
    shared = sum(record.part != NETWORK for record in world.branch.records(0, fork))
    assert main[:shared] == another[:shared]
    assert main[shared:] != another[shared:]


def test_a_command_that_looks_like_a_separator_does_not_damage_the_log() -> None:
    history = played('cluster 3 seed=1\nuntil leader\nrequest "=== {} ===" to S1\nrun 90ms').history
    (events,) = parsed(history).values()

    assert len(events) == sum(record.part != NETWORK for record in history.root.records())


# Vector clocks


@pytest.mark.parametrize("seed", range(runs(2, 50)))
def test_the_vector_clocks_show_which_events_happened_before_others(seed: int) -> None:
    branch = run_random(seed, 12).history.root
    before = happened_before(branch)
    stamped = dict(zip(numbers(branch), (clock for _, clock in clocks(branch)), strict=True))

    for number, clock in stamped.items():
        for earlier, other in stamped.items():
            is_before = other != clock and all(clock.get(p, 0) >= n for p, n in other.items())
            assert is_before == (earlier in before[number])


@pytest.mark.parametrize("seed", range(runs(2, 50)))
def test_the_vector_clock_of_a_cause_is_before_that_of_its_effect(seed: int) -> None:
    branch = run_random(seed, 12).history.root
    stamped = dict(zip(numbers(branch), (clock for _, clock in clocks(branch)), strict=True))

    for number, clock in stamped.items():
        cause = stamped.get(branch[number].cause)
        event = branch[number].event
        waits = isinstance(event, Delivered) and event.waits
        if cause is not None and not waits:
            assert all(clock.get(process, 0) >= count for process, count in cause.items())
