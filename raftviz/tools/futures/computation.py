"""Simulate all futures of a question, with results from the first milliseconds on.

Worker processes need some tenths of a second to start. So the calling process begins at once, in short slices,
and starts workers only if they save time. The workers count up from the first future, and the calling process
counts down from the last one. An outcome depends only on its number, so it does not matter where they meet.
"""

import pickle
import time
from collections.abc import Callable, Iterator, Sequence
from functools import partial

from raftviz.core.properties.checker import Checker
from raftviz.core.sim.history import Moment
from raftviz.system.platforms.installation import usable_cpus
from raftviz.system.worker_pools import ProcessPool, TaskDispatcher, WorkerPool, WorkerPoolError
from raftviz.tools.futures.batches import Batch, packed_past, run_batch, version_of_futures
from raftviz.tools.futures.outcome import Outcome
from raftviz.tools.futures.paper import PaperQuestion
from raftviz.tools.futures.plan import start_of
from raftviz.tools.futures.question import FuturesError, FuturesQuestion
from raftviz.tools.futures.rows import OutcomeRow, RowCollector, RowStart
from raftviz.tools.futures.start import starts_of
from raftviz.tools.futures.summary import Summary

SLICE_S = 0.004
"""The time for which ``poll`` simulates by default. This is a quarter of a frame."""

_FIRST_SLICES = 3
"""Until the first result, ``poll`` simulates this many times as long, because the user sees nothing yet."""

_BLOCKING_SLICE_S = 0.01

_START_S = 0.5
"""The time in which a worker starts. It then needs ``_EVENT_S`` for each event of the past."""
_EVENT_S = 25e-6

_MEASURE_S = 0.04
"""The time after which the speed so far says whether workers are useful. The first futures are slower."""

_BATCH_S = 0.08
_LARGEST_BATCH = 100

_PAST_EVENTS = 1_000_000
"""The highest number of past events in all workers together. They need about 1 GB of memory."""


class RowRuns:
    """Simulates the runs of some rows while the caller does other work. Call ``poll`` regularly.

    ``jobs`` is the highest number of worker processes, by default one for each processor core. ``pack`` returns
    what a worker needs, and is None if workers can't repeat the ``past_events``.
    """

    def __init__(
        self,
        starts: Sequence[RowStart],
        pack: Callable[[], bytes] | None,
        past_events: int,
        jobs: int | None,
    ) -> None:
        self._starts, self._pack, self._past_events = starts, pack, past_events
        self._collectors = [RowCollector(start) for start in starts]
        runs = ((row, n) for row, start in enumerate(starts) for n in range(1, start.runs + 1))
        self._runs = sorted(runs, key=lambda run: run[1] / starts[run[0]].runs)
        """The row and the number of each run. The rows take turns, so they fill evenly."""
        jobs = usable_cpus() if jobs is None else jobs
        self._jobs = min(jobs, _PAST_EVENTS // max(1, past_events)) if pack else 0
        self._pool: WorkerPool | None = None
        self._needs_pool = False
        self._next_own = self.total
        self._own = self._simulating()
        self._own_s = 0.0
        self._results: Iterator[list[Outcome] | str | None] | None = None
        self._have_workers_begun = False
        self._began_s = time.monotonic()

    @property
    def rows(self) -> tuple[OutcomeRow, ...]:
        """The rows, with the runs that have finished so far."""
        return tuple(collector.row() for collector in self._collectors)

    @property
    def total(self) -> int:
        """The number of futures in all rows."""
        return len(self._runs)

    @property
    def finished(self) -> int:
        """The number of futures that have finished so far."""
        return sum(len(collector.outcomes) for collector in self._collectors)

    @property
    def is_complete(self) -> bool:
        """Whether all futures have finished."""
        return self.finished == self.total

    def use_pool(self, pool: WorkerPool) -> None:
        """Use these workers instead of new processes, and close the pool at the end. Call this first."""
        self._pool, self._needs_pool = pool, self._pack is not None

    def poll(self, slice_s: float = SLICE_S) -> tuple[OutcomeRow, ...] | None:
        """Return the rows if more futures have finished, otherwise None. Raises FuturesError.

        Until the workers have their first results, this method simulates for ``slice_s`` seconds itself.
        After the last future or an error, the workers stop.
        """
        before = self.finished
        slice_s *= 1 if before else _FIRST_SLICES
        try:
            self._advance(0 if self._have_workers_begun else slice_s)
        except FuturesError:
            self.stop()
            raise
        if self.is_complete:
            self.stop()
        return self.rows if self.finished > before else None

    def finish(self, report: Callable[[int], object] = lambda _: None) -> tuple[OutcomeRow, ...]:
        """Simulate all futures together with the workers, and return the rows. Raises FuturesError.

        ``report`` regularly receives the number of finished futures.
        """
        try:
            while not self.is_complete:
                self._advance(_BLOCKING_SLICE_S)
                report(self.finished)
        finally:
            self.stop(wait=True)
        return self.rows

    def stop(self, *, wait: bool = False) -> None:
        """Stop all work. The rows remain. With ``wait``, return only after the workers have ended."""
        pool, self._pool, self._results = self._pool, None, None
        self._jobs, self._needs_pool, self._own = 0, False, iter(())
        if pool is not None:
            pool.close(wait=wait)

    def _advance(self, slice_s: float) -> None:
        try:
            self._simulate(slice_s)
            if self._results is None and (self._needs_pool or self._are_workers_useful()):
                self._pool = self._pool or ProcessPool(self._jobs)
                self._results = TaskDispatcher(self._pool, run_batch, self._batches(), 0).results()
            self._collect()
        except WorkerPoolError as error:
            raise FuturesError(str(error)) from error

    # Simulate in this process

    def _simulate(self, slice_s: float) -> None:
        began_s = time.monotonic()
        for _ in self._own if slice_s else ():
            if time.monotonic() - began_s >= slice_s:
                break
        self._own_s += time.monotonic() - began_s

    def _simulating(self) -> Iterator[None]:
        for place in range(self._next_own, 0, -1):
            self._next_own = place
            row, number = self._runs[place - 1]
            if number not in self._collectors[row].outcomes:
                for outcome in self._starts[row].simulating(number):
                    if outcome is not None:
                        self._collectors[row].add(outcome)
                    yield

    # Simulate in the workers

    def _are_workers_useful(self) -> bool:
        elapsed_s, left = time.monotonic() - self._began_s, self._next_own - 1
        needed_s = left * elapsed_s / max(1, self.finished)
        start_s = _START_S + self._past_events * _EVENT_S
        return self._jobs > 0 and elapsed_s >= _MEASURE_S and needed_s > start_s

    def _batches(self) -> Iterator[Batch]:
        assert self._pack is not None
        past, version = self._pack(), version_of_futures()
        first = 1
        # The last batch includes the future that this process may not finish.
        while first <= self._next_own:
            own = self.total - self._next_own
            size = min(max(1, round(_BATCH_S * own / max(self._own_s, SLICE_S))), _LARGEST_BATCH)
            end = min(first + size, self._next_own + 1)
            yield Batch(past, self._runs[first - 1 : end - 1], version)
            first = end

    def _collect(self) -> None:
        until_s = time.monotonic() + SLICE_S
        for outcomes in self._results or ():
            if isinstance(outcomes, str):
                raise FuturesError(outcomes)
            if outcomes is None:
                break
            self._have_workers_begun = True
            for outcome in outcomes:
                self._collectors[outcome.row].add(outcome)
            if time.monotonic() > until_s:
                break


class Futures(RowRuns):
    """The futures of a moment. Raises FuturesError for a question that has no answer.

    Workers cannot call the rules that a user has written. Then only the calling process simulates. It calls
    these rules as the session does, so they run in their own process.
    """

    def __init__(
        self,
        moment: Moment,
        checker: Checker,
        question: FuturesQuestion,
        *,
        jobs: int | None = None,
    ) -> None:
        self.question = question
        start = start_of(moment, question)
        pack = partial(packed_past, start, question) if start.history.is_repeatable else None
        super().__init__(starts_of(start, checker, question), pack, start.count, jobs)

    @property
    def summary(self) -> Summary:
        """The groups of the futures that have finished so far, in the first row."""
        summary = self._collectors[0].row().summary
        assert summary is not None
        return summary

    def complete(self, report: Callable[[int], object] = lambda _: None) -> Summary:
        """Call ``finish``, and return the ``summary``."""
        self.finish(report)
        return self.summary


class PaperRuns(RowRuns):
    """The trials of the paper's Figure 16."""

    def __init__(self, question: PaperQuestion, *, jobs: int | None = None) -> None:
        super().__init__(question.starts(), partial(pickle.dumps, question), 0, jobs)
