"""Run a search in a separate process, so that the window can stop the search at any time.

The process receives a ``SearchRequest``. It sends its progress back, and at the end the result or an
error message.
"""

import signal
import time
from collections.abc import Callable, Generator
from multiprocessing.connection import Connection
from typing import Any, Literal

import attrs

from raftviz.raft.cluster import Options
from raftviz.system.garbage_collection import relax_gc
from raftviz.system.process_context import process_context
from raftviz.system.worker_pools import WorkerPoolError
from raftviz.tools.search.exhaustive.bounds import PLAIN, Bounds
from raftviz.tools.search.exhaustive.search import search_exhaustively
from raftviz.tools.search.random.search import search_randomly
from raftviz.tools.search.results import Search, SearchFinding, SearchProgress, run_search
from raftviz.tools.search.run_plan import SearchGoal

_EVERY_S = 0.05
"""The time in seconds between two progress reports."""

_MOMENT_S = 0.02

LOST = "the search process ended unexpectedly. It may have run out of memory"


@attrs.frozen
class SearchRequest:
    """The parameters of a search. Only exhaustive searches use ``bounds`` and ``options``."""

    variant: str
    exhaustive: bool = False
    bounds: Bounds = attrs.field(factory=Bounds)
    options: Options = PLAIN


@attrs.frozen
class SearchFailed:
    """The error message of a search that ended without a result.

    ``line`` is the line of the mistake in the user's file, or 0 if the search needs no such file.
    ``cause`` says whether the failure is due to this input, to the computer, or to a bug in raftviz.
    """

    sentence: str
    line: int = 0
    cause: Literal["input", "computer", "raftviz"] = "input"


PROCESS_LOST = SearchFailed(LOST, cause="computer")

News = SearchProgress | SearchFinding | SearchFailed
Make = Callable[[Any], Generator[SearchProgress, None, "SearchFinding | SearchFailed"]]
"""The type of functions that create a search from its parameters, such as a ``SearchRequest``."""


def search_of(request: SearchRequest) -> Search:
    """Create a search from its parameters. Raises ValueError if this search is impossible."""
    goal = SearchGoal.of(request.variant)
    if request.exhaustive:
        return search_exhaustively(goal, request.bounds, request.options)
    return search_randomly(goal)


def report_search(news: Connection, request: Any, make: Make = search_of) -> None:
    """Run a search and send its reports. This function runs in the new process."""
    # Ignore Ctrl+C in this process, because the parent process handles it.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    relax_gc()
    sent_s, phase = 0.0, ""

    def report(progress: SearchProgress) -> None:
        """Send the progress, but not too often."""
        nonlocal sent_s, phase
        now_s = time.monotonic()
        if now_s - sent_s >= _EVERY_S or progress.phase != phase:
            sent_s, phase = now_s, progress.phase
            news.send(progress)

    try:
        news.send(run_search(make(request), report))
    except (ValueError, WorkerPoolError) as error:
        news.send(SearchFailed(str(error)))
    except MemoryError:
        news.send(PROCESS_LOST)
    except BrokenPipeError:
        return  # the parent process has stopped this search


class SearchProcess:
    """Calls the function ``work`` in a separate process to run a search. ``stop`` ends it at any time."""

    def __init__(
        self, request: object, work: Callable[[Connection, Any], None] = report_search
    ) -> None:
        context = process_context()
        self._news, theirs = context.Pipe(duplex=False)
        self._process = context.Process(target=work, args=(theirs, request), daemon=True)
        self._process.start()
        theirs.close()
        self._open = True

    def poll(self) -> News | None:
        """Return the last report of the search: its progress, its result or an error.

        If there is no new report, return None.
        """
        newest: News | None = None
        # On Windows, the pipe stays open if the process ends before it has received its arguments.
        has_ended = self._open and not self._process.is_alive()
        try:
            while self._open and self._news.poll():
                newest = self._news.recv()
                if not isinstance(newest, SearchProgress):
                    break
        except (EOFError, OSError):
            return PROCESS_LOST
        return PROCESS_LOST if has_ended and newest is None else newest

    def stop(self) -> None:
        """End the search if it is still running, and free its resources."""
        if not self._open:
            return
        self._open = False
        self._news.close()
        self._process.kill()
        self._process.join(_MOMENT_S)
        if self._process.exitcode is not None:
            self._process.close()
        # The operating system may need some time to free the memory of the process. Do not wait for
        # this. Python cleans up the process later.
