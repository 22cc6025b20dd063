"""Measure the speed and the memory use of the simulation."""

import gc
import heapq
import statistics
import time
from collections import deque
from collections.abc import Iterator

import attrs

from raftviz.benchmarks.history import bytes_per_event
from raftviz.benchmarks.workload import REFERENCE, WITH_EXTENSIONS, Figures, seconds
from raftviz.core.properties.checker import Checker
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import US_PER_S
from raftviz.core.sim.world import World, new_history
from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.inputs import Input, Persisted, Received, TimerFired
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.messages import ClientRequest
from raftviz.raft.server import Persistent, Server

_SIMULATED_S = 60
_MEMORY_EVENTS = 20_000
_REPEATS = 5


def measure() -> Figures:
    """Measure the speed of the simulation, for example in simulated seconds per real second.

    Most results are medians of five runs.
    """
    checked, unchecked, extended, bare = [], [], [], []
    events = 0
    for _ in range(_REPEATS):
        events, took = _simulate(checked=True)
        checked.append(took)
        unchecked.append(_simulate(checked=False)[1])
        extended.append(_simulate(WITH_EXTENSIONS, checked=True)[1])
        bare.append(_bare_loop(events))
    took = statistics.median(checked)
    return {
        "committed_per_second_3": throughput(3),
        "committed_per_second_5": throughput(5),
        "growth": growth(),
        "sim_seconds_per_second": _SIMULATED_S / took,
        "sim_seconds_per_second_unchecked": _SIMULATED_S / statistics.median(unchecked),
        "sim_seconds_per_second_extensions": _SIMULATED_S / statistics.median(extended),
        "events_per_second": events / took,
        "bytes_per_event": bytes_per_event(_MEMORY_EVENTS),
        "bare_loop_events_per_second": events / statistics.median(bare),
    }


def _simulate(settings: Settings = REFERENCE, *, checked: bool) -> tuple[int, float]:
    new = new_history(settings)
    world = World.at(new, watcher=Checker(new) if checked else None)
    gc.collect()
    took = seconds(lambda: world.run_until(_SIMULATED_S * US_PER_S))
    return len(world.branch), took


def _bare_loop(events: int) -> float:
    """Return how many seconds it takes to add ``events`` events to a queue and remove them.

    This time is the baseline for the speed of the simulation.
    """
    queue = [(i, i) for i in range(30)]
    heapq.heapify(queue)
    started = time.perf_counter()
    for _ in range(events):
        due, key = heapq.heappop(queue)
        heapq.heappush(queue, (due + 50, key))
    return time.perf_counter() - started


_BATCH = 512
_OPERATIONS = 100 * _BATCH


def throughput(servers: int) -> float:
    """Return how many commands per second a Raft cluster commits if messages arrive immediately."""
    cluster = Cluster.of_size(servers, Options(batch=_BATCH, pipeline=4))
    hosts = {n: Server(n, replica=cluster.options.blank) for n in cluster.configuration.members}
    mail: deque[tuple[int, Input]] = deque([(1, TimerFired())])
    _exchange(cluster, hosts, mail)
    gc.collect()
    started = time.perf_counter()
    for first in range(0, _OPERATIONS, _BATCH):
        for serial in range(first + 1, first + _BATCH + 1):
            command = Command(f"x={serial}", -1, serial)
            mail.append((1, Received(-1, ClientRequest(command))))
        _exchange(cluster, hosts, mail)
    took = time.perf_counter() - started
    assert hosts[1].commit_index >= _OPERATIONS
    return _OPERATIONS / took


def _exchange(cluster: Cluster, hosts: dict[int, Server], mail: deque[tuple[int, Input]]) -> None:
    """Deliver all messages, in the order in which they were sent.

    If no message is left, complete the disk writes. Then deliver the messages that the servers send
    after these writes.
    """
    writes: dict[int, Persisted] = {}
    while mail or writes:
        if not mail:
            mail.extend(writes.items())
            writes.clear()
        target, happened = mail.popleft()
        transition = step(cluster, hosts[target], happened)
        hosts[target] = transition.server
        if transition.persist is not None:
            written = transition.persist
            writes[target] = Persisted(written.current_term, written.log.last_index)
        for other, message in transition.messages:
            if other > 0:
                mail.append((other, Received(target, message)))


def growth() -> Figures:
    """Measure how the time to simulate an event grows with the number of events, log entries and servers.

    The times are in µs.
    """
    return {
        "events": {str(n): _event_us(REFERENCE, n) for n in (1_000, 10_000, 100_000, 1_000_000)},
        "log_entries": {str(n): _event_us(_with_log(n), 5_000) for n in (10, 1_000, 100_000)},
        "servers": {
            str(n): _event_us(attrs.evolve(REFERENCE, servers=n), 20_000) for n in (3, 9, 51)
        },
    }


def _event_us(settings: Settings, events: int) -> float:
    """Return how many µs it takes to simulate one event and check the properties of Raft.

    The result is the average for the last events of the run.
    """
    new = new_history(settings)
    world = World.at(new, watcher=Checker(new))
    last = max(500, events // 10)
    for _ in range(events - last):
        world.step()
    gc.collect()
    started = time.perf_counter()
    for _ in range(last):
        world.step()
    return (time.perf_counter() - started) / last * 1e6


def _with_log(entries: int) -> Settings:
    disk = Persistent(1, 0, Log(Entry(i, 1, Command(f"x={i % 7}")) for i in range(1, entries + 1)))
    start = dict.fromkeys(range(1, REFERENCE.servers + 1), disk)
    return attrs.evolve(REFERENCE, start=start)


def lines(figures: Figures) -> Iterator[str]:
    """Return the results as lines of text."""
    plain = figures["events_per_second"] / figures["bare_loop_events_per_second"]
    extended = figures["sim_seconds_per_second_extensions"] / figures["sim_seconds_per_second"]
    yield (
        "simulation: {sim_seconds_per_second:,.0f} simulated seconds per second with all properties "
        "checked ({sim_seconds_per_second_unchecked:,.0f} without checks), {events_per_second:,.0f} "
        "events per second ({plain:.1%} of the speed of a plain event queue), {bytes_per_event:,.0f} "
        "bytes per event\n"
        "  with all extensions enabled: {sim_seconds_per_second_extensions:,.0f} simulated seconds per "
        "second ({extended:.0%} of the speed without extensions)\n"
        "  committed commands per second, in batches of {batch}: {committed_per_second_3:,.0f} with 3 "
        "servers, {committed_per_second_5:,.0f} with 5 servers"
    ).format(**figures, plain=plain, extended=extended, batch=_BATCH)
    for what, row in figures["growth"].items():
        cells = ", ".join(f"{int(n):,}: {us:.1f}" for n, us in row.items())
        yield f"  µs per event, by number of {what.replace('_', ' ')}: {cells}"
