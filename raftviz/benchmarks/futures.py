"""Measure how fast the possible futures of an election are simulated, and the outcomes of a site's crash."""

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
from raftviz.tools.futures.request import outcomes_question

RUNS = 1_000
_REPEATS = 3

_SCENARIO = "raft 1\ncluster 5\nuntil leader\nrun 500ms\ncrash leader\n"

_SITES = """raft 2
cluster 5 latency=1ms disk=0ms pipeline=16 load={load}
site A S1 S2
site B S3 S4
site C S5
round-trip A B 70ms
round-trip A C 70ms
round-trip B C 70ms
timeout S1
run 500ms
crash A
"""
_LOAD = 20
_FUTURES_PER_OUTCOME = 100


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
    outcomes = max(1, runs // _FUTURES_PER_OUTCOME)
    usual_s, tenfold_s = (_outcome_s(load, outcomes) for load in (_LOAD, 10 * _LOAD))
    return {"runs": runs, **medians, "outcome_s": usual_s, "load_ratio": tenfold_s / usual_s}


def _outcome_s(load: int, runs: int) -> float:
    """Return the time for one run of the table of outcomes, in a single process."""
    session = Session.of_scenario(parse_scenario(_SITES.format(load=load)))
    session.go_to_end()
    question = outcomes_question(session.moment, runs=runs)
    return seconds(Futures(session.moment, session.checker, question, jobs=0).finish) / runs


def lines(figures: Figures) -> Iterator[str]:
    """Return the results as a line of text."""
    yield (
        "futures: {runs:,} five-server elections in {seconds:.2f} seconds, or {processor_s:.2f} seconds of "
        "CPU time in a single process; first results after {first_s:.3f} seconds; "
        "one run of a site's crash under load in {outcome_s:.3f} seconds, and {load_ratio:.1f} times as long "
        "with ten times the load"
    ).format_map(figures)
