"""Run search tasks on the workers of a Dask scheduler. Needs ``raftviz[distributed]``.

Dask is a library that runs tasks on several computers. If a worker is lost, Dask gives its tasks to
another worker. After several losses, Dask gives up the task, and the search starts it again. All workers must have the same version of raftviz, and each task checks this.
"""

import logging
import time
from concurrent.futures import BrokenExecutor

from raftviz.system.platforms.python_command import installation_advice
from raftviz.system.worker_pools import WorkerPool, WorkerPoolError

try:
    from distributed import Client, KilledWorker
except ImportError as error:
    raise WorkerPoolError(
        f"you need Dask to search on other computers. {installation_advice('distributed')}"
    ) from error

CONNECT_S = 10
"""The time limit in seconds to connect to a scheduler, and to wait for new workers."""

_RETRIES = 5
"""How many times Dask repeats a task that has raised an exception."""

_LONGEST = 200
"""The maximum length of an error message from Dask, in characters."""


class DaskPool(WorkerPool):
    """The workers of a Dask scheduler, which run the tasks of a search.

    Raises WorkerPoolError if the connection fails, or if the scheduler has no workers.
    """

    def __init__(self, address: str) -> None:
        _silence_dask_logging()
        self._address = address
        try:
            self._client = Client(address, timeout=CONNECT_S, set_as_default=False)
        except (OSError, ValueError, RuntimeError) as error:
            raise WorkerPoolError(f"can't connect to a Dask scheduler at {address}") from error
        self.jobs = sum(self._threads())
        if not self.jobs:
            self.close()
            raise WorkerPoolError(f"the Dask scheduler at {address} has no workers")
        self._alone_since: float | None = None
        self.executor = self._client.get_executor(retries=_RETRIES, pure=False)

    def _threads(self) -> list[int]:
        workers = self._client.scheduler_info(n_workers=-1)["workers"]
        return [worker["nthreads"] for worker in workers.values()]

    def replace_workers(self) -> None:
        """Only check the connection, because Dask itself replaces lost workers."""
        self.check_workers()

    def check_workers(self) -> None:
        """Check the connection to the scheduler, and whether the scheduler has workers.

        Raises WorkerPoolError if the connection is lost, or if there have been no workers for ten
        seconds.
        """
        if self._client.status != "running":
            raise self._lost_scheduler()
        if self._threads():
            self._alone_since = None
            return
        now = time.monotonic()
        self._alone_since = self._alone_since or now
        if now - self._alone_since >= CONNECT_S:
            raise WorkerPoolError(f"the Dask scheduler at {self._address} lost all its workers")

    def translate_error(self, error: Exception) -> Exception:
        """Convert an error of Dask to a WorkerPoolError that explains the error to the user."""
        if self._client.status != "running":
            return self._lost_scheduler()
        if isinstance(error, KilledWorker):
            return BrokenExecutor()
        why = " ".join(str(error).split()).partition(". ")[0][:_LONGEST]
        return WorkerPoolError(
            "the workers can't run the search. Install this version of raftviz on the scheduler and every "
            f"worker. Dask says: {why}"
        )

    def _lost_scheduler(self) -> WorkerPoolError:
        return WorkerPoolError(f"lost the connection to the Dask scheduler at {self._address}")

    def close(self, *, wait: bool = True) -> None:  # noqa: ARG002 - the workers are not stopped
        """Cancel all tasks and disconnect from the scheduler."""
        self._client.close()


def _silence_dask_logging() -> None:
    """Turn off the log output of Dask, because raftviz reports errors itself."""
    for name in ("distributed", *logging.root.manager.loggerDict):
        if name.partition(".")[0] == "distributed":
            logging.getLogger(name).setLevel(logging.CRITICAL + 1)
