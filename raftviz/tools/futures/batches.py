"""Simulate futures in another process, or on another computer.

A worker receives the settings and the actions of the past, which are much smaller than its events. It
simulates this past once, and keeps it for all later batches of the same question.
"""

import pickle
import threading
from collections.abc import Sequence
from functools import lru_cache

import attrs

from raftviz.core.code_version import code_version, version_fault
from raftviz.core.properties.checker import Checker
from raftviz.core.sim.actions.action import Action
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Moment
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.world import World, new_history
from raftviz.tools.futures.outcome import Outcome
from raftviz.tools.futures.paper import PaperQuestion
from raftviz.tools.futures.question import FuturesError, FuturesQuestion
from raftviz.tools.futures.rows import RowStart
from raftviz.tools.futures.start import starts_of

_PACKAGES = ("core/scenario", "core/compare", "tools/futures")
"""The packages whose code determines the outcome of a future."""

_AT_A_TIME = 1024


@attrs.frozen
class _Past:
    """How to reach the moment of a question: ``count`` events, and then the time ``time_us``.

    Each of the ``steps`` has the number of an event, its time and its action. A step without an action
    opens a branch, because some checks begin again there.
    """

    settings: Settings
    is_bug_hunt: bool
    steps: tuple[tuple[int, int, Action | None], ...]
    count: int
    time_us: int
    question: FuturesQuestion


@attrs.frozen
class Batch:
    """A task for a worker: some ``runs``, each as its row and its number.

    ``past`` is the result of ``packed_past``, or a pickled ``PaperQuestion``.
    """

    past: bytes
    runs: Sequence[tuple[int, int]]
    code_version: str


def version_of_futures() -> str:
    """Return the version of the code that all workers must have."""
    return code_version(*_PACKAGES)


def packed_past(moment: Moment, question: FuturesQuestion) -> bytes:
    """Return everything that a worker needs to simulate the same futures."""
    history, branch = moment.history, moment.branch
    steps: list[tuple[int, int, Action | None]] = [
        (line.fork, line.forked_us, None)
        for line, end in branch.with_ancestors(moment.count)
        if line.parent is not None and line.fork < end
    ]
    for number in branch.act_numbers(0, moment.count):
        record = branch[number]
        assert isinstance(record.event, ActionPerformed)
        steps.append((number, record.time_us, record.event.act))
    steps.sort(key=lambda step: step[0])
    past = _Past(
        history.settings,
        history.is_bug_hunt,
        tuple(steps),
        moment.count,
        moment.time_us,
        question,
    )
    return pickle.dumps(past)


def run_batch(batch: Batch) -> list[Outcome] | str:
    """Return the outcomes of a batch, or why they cannot be simulated."""
    if fault := version_fault(batch.code_version, *_PACKAGES):
        return fault
    starts, lock = _replayed(batch.past)
    try:
        # A worker of Dask has several threads, but the logs of the past share their memory.
        with lock:
            return [next(filter(None, starts[row].simulating(n))) for row, n in batch.runs]
    except FuturesError as error:
        return str(error)


@lru_cache(maxsize=1)
def _replayed(packed: bytes) -> tuple[Sequence[RowStart], threading.Lock]:
    past: _Past | PaperQuestion = pickle.loads(packed)
    if isinstance(past, PaperQuestion):
        return past.starts(), threading.Lock()
    history = new_history(past.settings)
    history.is_bug_hunt = past.is_bug_hunt
    checker = Checker(history)
    world = World.at(history, watcher=checker)
    for number, time_us, action in past.steps:
        _run_to(world, number)
        if action is None:
            world = World.at(history, world.branch, new_branch="past", watcher=checker)
        else:
            world.time_us = time_us
            perform(world, action)
    _run_to(world, past.count)
    moment = Moment(history, world.branch, past.count, past.time_us)
    return starts_of(moment, checker, past.question), threading.Lock()


def _run_to(world: World, count: int) -> None:
    for left in range(count - len(world.branch), 0, -_AT_A_TIME):
        world.run_events(NEVER, min(left, _AT_A_TIME))
