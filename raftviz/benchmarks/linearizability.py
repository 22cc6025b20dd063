"""Measure how fast the responses to many clients are checked for linearizability."""

import gc
import random
import statistics
import time
from collections.abc import Iterator
from functools import partial

from raftviz.benchmarks.workload import Figures, seconds
from raftviz.core.properties.checker import Checker
from raftviz.core.properties.linearizability import (
    ResponseVerdict,
    new_check,
    with_call,
    with_return,
)
from raftviz.core.properties.order_search import Call, Return
from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World, new_history
from raftviz.raft.cluster import Options
from raftviz.raft.state_machine import MACHINES

OPERATIONS = 10_000
_CLIENTS = 10
_KEYS = 10
_REPEATS = 5

_Steps = list[tuple[str, Call | Return]]
"""The requests and responses of all clients in the order of their times. Each item also contains
the key that the client reads or writes.
"""


def measure(repeats: int = _REPEATS) -> Figures:
    """Measure how long it takes to check the operations of many clients for linearizability.

    The baseline is the time to execute the same commands without this check. These operations have no
    log, so they measure the search. The runs with four and eight clients measure the order of the log.
    """
    steps = _random_steps()
    checked: list[float] = []
    bare: list[float] = []
    for _ in range(repeats):
        for task, times_s in ((_check, checked), (_execute, bare)):
            gc.collect()
            times_s.append(seconds(partial(task, steps), time.process_time))
    bookings: dict[int, list[float]] = {4: [], 8: []}
    for clients in [*bookings] * 3 * repeats:
        bookings[clients].append(seconds(partial(run_bookings, clients), time.process_time))
    return {
        "operations": OPERATIONS,
        "seconds": statistics.median(checked),
        "bare_seconds": statistics.median(bare),
        "four_clients_seconds": statistics.median(bookings[4]),
        "eight_clients_seconds": statistics.median(bookings[8]),
    }


def run_bookings(clients: int) -> None:
    """Simulate and check a run in which all clients book a seat at the same time."""
    history = new_history(Settings(servers=3, seed=1, options=Options(machine="seats")))
    world = World.at(history, watcher=Checker(history))
    perform(world, act_from_text("timeout S1", 3))
    world.run_until(ms(100))
    for client in range(1, clients + 1):
        perform(world, act_from_text(f"request book P{client} to S1 from C{client}", 3))
    world.run_until(ms(500))


def _random_steps() -> _Steps:
    """Return random requests of several clients, and the responses. Many requests overlap in time."""
    chance, machine = random.Random(1), MACHINES["map"]
    steps: _Steps = []
    open_calls: dict[int, tuple[str, Call]] = {}
    results: dict[int, str] = {}
    started = 0
    while started < OPERATIONS or open_calls:
        client = -chance.randint(1, _CLIENTS)
        if client not in open_calls:
            if started < OPERATIONS:
                started += 1
                key = f"key{chance.randint(1, _KEYS)}"
                text = chance.choice((f"get {key}", f"{key}={started}"))
                open_calls[client] = key, Call(client, text, len(steps))
                steps.append(open_calls[client])
        elif client not in results:
            machine, results[client] = machine.execute(open_calls[client][1].text)
        else:
            key, call = open_calls.pop(client)
            steps.append((key, Return(call, results.pop(client), len(steps))))
    return steps


def _check(steps: _Steps) -> None:
    """Check the linearizability of all operations."""
    checks = {f"key{number}": new_check("map") for number in range(1, _KEYS + 1)}
    for key, step in steps:
        known = checks[key]
        checks[key] = with_call(known, step) if isinstance(step, Call) else with_return(known, step)
        assert checks[key].verdict is ResponseVerdict.FINE


def _execute(steps: _Steps) -> None:
    """Execute the commands of all operations, without a check."""
    machine = MACHINES["map"]
    for _, step in steps:
        if isinstance(step, Call):
            machine, _result = machine.execute(step.text)


def lines(figures: Figures) -> Iterator[str]:
    """Return the results as lines of text."""
    ratio = figures["seconds"] / figures["bare_seconds"]
    yield (
        f"linearizability: checked {figures['operations']:,} operations from {_CLIENTS} clients on {_KEYS} "
        f"keys in {figures['seconds']:.2f} seconds, {ratio:.0f} times as long as executing them"
    )
    four_s, eight_s = figures["four_clients_seconds"], figures["eight_clients_seconds"]
    yield (
        f"linearizability: a run with eight waiting clients takes {eight_s * 1000:.1f} ms, "
        f"{eight_s / four_s:.1f} times as long as with four"
    )
