"""Measure how fast a session shows another time, creates a branch and opens a saved file."""

import gc
import statistics
import time
import tracemalloc
from collections.abc import Callable, Iterator
from functools import partial

from raftviz.benchmarks.workload import REFERENCE, Figures, percentiles, seconds
from raftviz.core.properties.checker import Checker
from raftviz.core.session.session import Session
from raftviz.core.sim.history import History
from raftviz.core.sim.keyed_random import KeyedRandom
from raftviz.core.sim.world import World, new_history
from raftviz.files.session_file import SessionLoader
from raftviz.files.session_writer import SessionWriter, outline_of

_SMALL, _LARGE = 1_000, 100_000
_RUNS, _TRIES = 9, 400
_STEPS = 2_000


def measure() -> Figures:
    """Measure the speed and the memory use of a session with 1,000 or 100,000 events.

    Most results are medians of several runs, because other programs can slow down a single run.
    """
    small, large = _session(_SMALL), _session(_LARGE)
    seeks = [(_p99_ms(small, _seek, run), _p99_ms(large, _seek, run)) for run in range(_RUNS)]
    forward, back = _steps(large)
    return {
        "seek_p99_ms_1k": statistics.median(few for few, _ in seeks),
        "seek_p99_ms_100k": statistics.median(many for _, many in seeks),
        "branch_p99_ms_100k": statistics.median(
            _p99_ms(_session(_LARGE), _branch, run) for run in range(3)
        ),
        "step_us": forward,
        "step_back_us": back,
        "reopen_ratio": reopen_ratio(_LARGE),
        "bytes_per_event": bytes_per_event(_LARGE),
    }


def _recorded(events: int) -> tuple[History, Checker]:
    recorded = new_history(REFERENCE)
    checker = Checker(recorded)
    world = World.at(recorded, watcher=checker)
    while len(world.branch) < events:
        world.step()
    return recorded, checker


def _session(events: int) -> Session:
    session = Session(*_recorded(events))
    session.go_to_end()
    return session


def _seek(session: Session, part: int) -> None:
    session.seek(session.branch.time_at(len(session.branch)) * part // 1_000_000)
    _ = session.moment.state


def _branch(session: Session, part: int) -> None:
    session.switch_to_branch(session.history.root)
    _seek(session, part)
    session.open_branch()


def _p99_ms(session: Session, move: Callable[[Session, int], None], run: int) -> float:
    """Go to random times with ``move``. Return the 99th percentile of the durations in ms."""
    took = []
    chance = KeyedRandom(run)
    gc.collect()
    for number in range(_TRIES):
        part = chance.between(0, 999_999, 0, 0, 0, number)
        took.append(seconds(partial(move, session, part)))
    return float(percentiles(took)["p99_ms"])


def _steps(session: Session) -> tuple[float, float]:
    """Return how many µs it takes to go to the next event, and to the previous event.

    These times include reading the state of the cluster.
    """
    forward: list[float] = []
    back: list[float] = []
    for run in range(_RUNS):
        session.seek_event(len(session.branch) // 2 + run * _STEPS)
        for steps, move in ((forward, session.step), (back, session.step_back)):
            started = time.perf_counter()
            for _ in range(_STEPS):
                move()
                _ = session.moment.state
            steps.append((time.perf_counter() - started) / _STEPS * 1e6)
    return statistics.median(forward), statistics.median(back)


def reopen_ratio(events: int) -> float:
    """Compare the time to open a saved session with the time to simulate the same events.

    The result is the time to simulate divided by the time to open. For example, 0.5 means that
    opening takes twice as long as simulating.
    """
    session = _session(events)
    text = SessionWriter(session.history).write(outline_of(session))
    end_us = session.end_of(session.branch)
    ratios = []
    for _ in range(_RUNS):
        times_s = []
        for work in (partial(_simulate_to, end_us), partial(_open, text)):
            gc.collect()
            times_s.append(seconds(work, time.process_time))
        ratios.append(times_s[0] / times_s[1])
    return statistics.median(ratios)


def _open(text: str) -> None:
    opening = SessionLoader(text)
    for _ in opening.working():
        pass
    assert not opening.notice


def _simulate_to(time_us: int) -> None:
    recorded = new_history(REFERENCE)
    World.at(recorded, watcher=Checker(recorded)).run_until(time_us)


def bytes_per_event(events: int) -> float:
    """Return how many bytes of memory an event of a simulation needs, including the data of the checks."""
    tracemalloc.start()
    try:
        kept = _recorded(events)
        gc.collect()
        return tracemalloc.get_traced_memory()[0] / len(kept[0].root)
    finally:
        tracemalloc.stop()


def lines(figures: Figures) -> Iterator[str]:
    """Return the results as lines of text."""
    yield (
        "history with 100,000 events, {bytes_per_event:,.0f} bytes per event:\n"
        "  go to a random event: {seek_p99_ms_100k:.3f} ms (99th percentile; {seek_p99_ms_1k:.3f} ms with "
        "1,000 events)\n"
        "  create a branch: {branch_p99_ms_100k:.3f} ms (99th percentile)\n"
        "  step forward: {step_us:.0f} µs, step back: {step_back_us:.0f} µs\n"
        "  open a saved session: {reopen_ratio:.0%} of simulation speed"
    ).format_map(figures)
