"""Tests of worker pools: several workers give the same result as one, even if a worker fails."""

from collections.abc import Iterator
from concurrent.futures import Executor
from concurrent.futures.process import BrokenProcessPool
from itertools import count
from pathlib import Path

import pytest

from raftviz.system.worker_pools import (
    InlinePool,
    ProcessPool,
    TaskDispatcher,
    WorkerPool,
    WorkerPoolError,
)
from raftviz.tools.search.random import search as exploring
from raftviz.tools.search.random.run_generator import generate_run
from raftviz.tools.search.random.search import (
    SeedRange,
    SeedRangeResult,
    search_randomly,
    search_seed_range,
)
from raftviz.tools.search.run_plan import SearchGoal
from tests.system.dying_worker import killed_once
from tests.tools.search.search_runner import run_to_end, search_for, stopped_clock

pytestmark = pytest.mark.usefixtures("quick_processes")


def doubled(number: int) -> int:
    return 2 * number


def results_of(dispatcher: TaskDispatcher[int, int]) -> Iterator[int]:
    return (answer for answer in dispatcher.results() if answer is not None)


class FailingPool(InlinePool):
    """A pool whose workers fail at each task."""

    class _Broken(Executor):
        def submit(self, fn, /, *args, **kwargs):
            from concurrent.futures import Future

            future: Future[int] = Future()
            future.set_exception(BrokenProcessPool())
            return future

    def __init__(self) -> None:
        self.executor: Executor = self._Broken()


def test_every_task_is_completed() -> None:
    dispatcher = TaskDispatcher(InlinePool(), doubled, iter(range(9)))
    assert [*results_of(dispatcher)] == [2 * number for number in range(9)]


def test_tasks_that_are_no_longer_needed_are_skipped() -> None:
    dispatcher = TaskDispatcher(InlinePool(), doubled, count())
    done = []
    for result in results_of(dispatcher):
        done.append(result)
        if result == 6:
            dispatcher.keep_only(lambda number: number < 3)
    assert done == [0, 2, 4, 6]


def test_repeated_worker_failures_end_the_search() -> None:
    with pytest.raises(WorkerPoolError, match="in a row"):
        list(TaskDispatcher(FailingPool(), doubled, iter(range(3))).results())


@pytest.mark.slow
def test_all_tasks_are_completed_after_a_worker_process_was_killed(tmp_path: Path) -> None:
    parts = [
        str(tmp_path / f"{number}.{'lethal' if number == 1 else 'harmless'}") for number in range(6)
    ]
    pool = ProcessPool(2)
    try:
        dispatcher = TaskDispatcher(pool, killed_once, iter(parts))
        done = sorted(path for path in dispatcher.results() if path is not None)
    finally:
        pool.close()
    assert done == parts


@pytest.mark.long
def test_two_workers_give_the_same_result_as_one() -> None:
    alone = search_for("commit_min_log_len")
    assert alone.seed >= 16, (
        "the first range of seeds, which is never sent to a worker, contains the result"
    )
    together = search_for("commit_min_log_len", pool=ProcessPool(2))
    assert (together.seed, together.session) == (alone.seed, alone.session)


@pytest.mark.slow
def test_the_lowest_seed_wins_in_any_completion_order(monkeypatch: pytest.MonkeyPatch) -> None:
    class Backwards(InlinePool):
        """A pool of four workers in which the last task finishes first."""

        jobs = 4

    goal = SearchGoal.of("caller_supplies_term")
    plan = next(plan for s in range(100) if (plan := generate_run(s, goal)) is not None)

    def work(part: SeedRange) -> SeedRangeResult:
        # Every range of seeds except the first contains a violation.
        return (
            SeedRangeResult(part.runs, 1, part.first + 5, plan)
            if part.first >= 16
            else SeedRangeResult(part.runs)
        )

    monkeypatch.setattr(exploring, "search_seed_range", work)
    finding, _ = run_to_end(search_randomly(goal, pool=Backwards(), clock=stopped_clock))
    assert finding.seed == 21


def test_a_worker_with_a_different_version_does_not_search() -> None:
    done = search_seed_range(SeedRange(SearchGoal.of("no_log_check"), 0, 5, "0.0.1 (another)"))
    assert done.runs == 0
    assert "0.0.1 (another)" in done.wrong


def test_the_error_of_a_failing_pool_contains_the_number_of_completed_runs() -> None:
    pool: WorkerPool = FailingPool()
    with pytest.raises(WorkerPoolError, match=" 16 runs"):
        run_to_end(
            search_randomly(SearchGoal("none", "election_safety"), pool=pool, clock=stopped_clock)
        )
