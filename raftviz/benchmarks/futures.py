"""Measure how fast the possible futures of an election are simulated."""

import statistics
import time
from collections.abc import Iterator
from functools import partial

from raftviz.benchmarks.workload import Figures, seconds
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.system.garbage_collection import relax_gc
from raftviz.system.platforms.installation import usable_cpus
from raftviz.tools.futures.computation import Futures
from raftviz.tools.futures.question import FuturesQuestion

RUNS = 1_000
_REPEATS = 3

_SCENARIO = "raft 1\ncluster 5\nuntil leader\nrun 500ms\ncrash leader\n"


def measure(runs: int = RUNS, repeats: int = _REPEATS) -> Figures:
    """Measure the futures after the crash of a leader. Each ends when it has a new leader."""
    relax_gc()
    session = Session.of_scenario(parse_scenario(_SCENARIO))
    session.go_to_end()
    question = FuturesQuestion(runs, fresh_timers=True, until_leader=True)
    begin = partial(Futures, session.moment, session.checker, question)
    workers = usable_cpus() - 1

    def first_result() -> None:
        futures = begin(jobs=0)
        while futures.poll() is None:
            pass

    times_s = {
        "first_s": partial(seconds, first_result),
        "seconds": partial(seconds, lambda: begin(jobs=workers).complete()),
        "processor_s": partial(seconds, lambda: begin(jobs=0).complete(), time.process_time),
    }
    medians = {
        key: statistics.median(measure() for _ in range(repeats))
        for key, measure in times_s.items()
    }
    return {"runs": runs, **medians}


def lines(figures: Figures) -> Iterator[str]:
    """Return the results as a line of text."""
    yield (
        "futures: {runs:,} five-server elections in {seconds:.2f} seconds, or {processor_s:.2f} seconds of "
        "CPU time in a single process; first results after {first_s:.3f} seconds"
    ).format_map(figures)
