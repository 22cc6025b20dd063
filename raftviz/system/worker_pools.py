"""Run tasks in this process, or in several processes at the same time.

A worker pool contains the processes. ``TaskDispatcher`` gives tasks to a pool and collects their
results. If a process crashes, the dispatcher gives its tasks to the pool again.
"""

import signal
from collections.abc import Callable, Iterator
from concurrent import futures
from typing import Any, Generic, TypeVar

from raftviz.system.garbage_collection import relax_gc
from raftviz.system.platforms.processes import MAX_WORKERS
from raftviz.system.process_context import process_context

P = TypeVar("P")
R = TypeVar("R")

_AHEAD = 3
"""The number of tasks that each worker gets in advance.

If a worker had only one task, it would have to wait for the next one. If it had many tasks, much
work would be wasted when the search ends.
"""

_LOOK_UP_S = 0.2
"""The maximum waiting time for the next result, in seconds.

If no task finishes in this time, ``results`` yields None, so that the caller can stop.
"""

_LOSSES = 3
"""How often the pool can lose its workers before any task finishes, or while the same task is unfinished.

After more losses, the search ends.
"""


class WorkerPoolError(Exception):
    """Raised if the workers cannot run the tasks of a search. The message tells the user why."""


class WorkerPool:
    """Workers that run the tasks of a search. ``executor`` gives them tasks (see ``concurrent.futures``)."""

    jobs = 1
    executor: futures.Executor

    def replace_workers(self) -> None:
        """Replace lost workers. Raises WorkerPoolError if that is impossible."""

    def check_workers(self) -> None:
        """Raise WorkerPoolError if no worker is left."""

    def translate_error(self, error: Exception) -> Exception:
        """Convert the error of a task to the exception that the search raises.

        If the task failed only because its worker was lost, return a BrokenExecutor. The search then
        repeats the task.
        """
        return error

    def close(self, *, wait: bool = True) -> None:
        """Stop all workers and cancel their tasks. With ``wait``, return only after they have stopped."""


class _AtOnce(futures.Executor):
    """An executor that runs each task immediately in the calling thread."""

    def submit(self, fn: Callable[..., R], /, *args: Any, **kwargs: Any) -> futures.Future[R]:
        future: futures.Future[R] = futures.Future()
        future.set_result(fn(*args, **kwargs))
        return future


class InlinePool(WorkerPool):
    """Runs all tasks in the calling process, one after the other."""

    def __init__(self) -> None:
        self.executor = _AtOnce()


class ProcessPool(WorkerPool):
    """Runs tasks in several processes on this computer. ``jobs`` is the number of processes."""

    def __init__(self, jobs: int) -> None:
        self.jobs = min(jobs, MAX_WORKERS)
        self.replace_workers()

    def replace_workers(self) -> None:
        """Start new processes, because a pool cannot be used after one of its processes has crashed."""
        if hasattr(self, "executor"):
            self.close()
        self.executor = futures.ProcessPoolExecutor(
            self.jobs, process_context(), initializer=_begin
        )

    def close(self, *, wait: bool = True) -> None:
        """Cancel the waiting tasks. The processes end as soon as the running tasks have finished."""
        self.executor.shutdown(wait=wait, cancel_futures=True)


def _begin() -> None:
    """Prepare a new worker process. It ignores Ctrl+C, because the main process ends its workers itself."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    relax_gc()


def create_pool(jobs: int) -> WorkerPool:
    """Return a pool of workers on this computer. ``jobs`` is the number of workers."""
    return InlinePool() if jobs == 1 else ProcessPool(jobs)


class TaskDispatcher(Generic[P, R]):
    """Gives the tasks of a search to a worker pool and collects their results.

    ``results`` yields the result of each finished task. While no task finishes, ``results`` yields None
    every ``wait_s`` seconds, so that the caller can stop. ``keep_only``
    cancels tasks that are no longer needed.
    """

    def __init__(
        self,
        pool: WorkerPool,
        work: Callable[[P], R],
        parts: Iterator[P],
        wait_s: float = _LOOK_UP_S,
    ) -> None:
        self._pool = pool
        self._work = work
        self._parts = parts
        self._wait_s = wait_s
        self._waiting: dict[futures.Future[R], P] = {}
        self._losses = 0
        self._lost: list[P] = []
        self._keep: Callable[[P], bool] = lambda _: True

    def keep_only(self, keep: Callable[[P], bool]) -> None:
        """Cancel each task for which ``keep`` returns False, including tasks that are added later."""
        self._keep = keep
        for future, part in [*self._waiting.items()]:
            if not keep(part):
                future.cancel()
                del self._waiting[future]

    def results(self) -> Iterator[R | None]:
        """Yield the result of each finished task. While no task finishes, regularly yield None.

        Raises WorkerPoolError if no worker can run the tasks.
        """
        try:
            self._submit_next()
            while self._waiting:
                done, _ = futures.wait(self._waiting, self._wait_s, futures.FIRST_COMPLETED)
                if not done:
                    self._pool.check_workers()
                    yield None
                for future in done:
                    if future in self._waiting:
                        yield self._take_result(future)
                self._submit_next()
        finally:
            for future in self._waiting:
                future.cancel()

    def _take_result(self, future: futures.Future[R]) -> R | None:
        """Return the result of a task, or None if the task must run again because its worker has crashed."""
        part = self._waiting.pop(future)
        try:
            answer = future.result()
        except Exception as error:  # for some errors, the pool has a clearer message
            translated = self._pool.translate_error(error)
            if not isinstance(translated, futures.BrokenExecutor):
                raise translated from error
            self._resubmit_lost(part)
            return None
        self._losses = 0
        return answer

    def _resubmit_lost(self, part: P) -> None:
        """Give a task and all waiting tasks to the pool again, because a worker has crashed."""
        self._losses += 1
        self._lost.append(part)
        if max(self._losses, self._lost.count(part)) > _LOSSES:
            raise WorkerPoolError(
                f"{_LOSSES + 1} worker processes in a row stopped before finishing a task"
            )
        self._pool.replace_workers()
        again = [part, *self._waiting.values()]
        for future in self._waiting:
            future.cancel()  # if the pool has other workers, they could still run this task
        self._waiting.clear()
        for job in again:
            self._submit(job)

    def _submit(self, part: P) -> None:
        self._waiting[self._pool.executor.submit(self._work, part)] = part

    def _submit_next(self) -> None:
        jobs = self._pool.jobs
        while len(self._waiting) < (jobs * _AHEAD if jobs > 1 else 1):
            part = next(self._parts, None)
            if part is None or not self._keep(part):
                return
            self._submit(part)
