"""Measure the speed of the exhaustive search, in checked states per second."""

import gc
import time
from collections.abc import Iterator
from typing import Any

from raftviz.tools.search.exhaustive.bounds import Bounds
from raftviz.tools.search.exhaustive.breadth_first_search import ExhaustiveSearch

BOUNDS = (Bounds(3, 2, 1, 1), Bounds(3, 1, 2, 1))


def measure() -> dict[str, Any]:
    """Measure how many states per second an exhaustive search checks, if the algorithm has no bugs."""
    return {bounds.words: _search(bounds) for bounds in BOUNDS}


def _search(bounds: Bounds) -> dict[str, Any]:
    gc.collect()
    search = ExhaustiveSearch(bounds)
    began = time.process_time()
    *_, last = search.searching()
    took = time.process_time() - began
    states = len(search.states)
    return {
        "states": states,
        "steps": last.steps,
        "seconds": took,
        "states_per_second": states / took,
        "bare_states_per_second": states / _bare(states, last.steps),
    }


def _bare(states: int, steps: int) -> float:
    """Return how many seconds a dictionary needs for ``steps`` look-ups and ``states`` new keys.

    The exhaustive search also looks up and stores each state. So this time is the baseline for the
    search.
    """
    began = time.process_time()
    known: dict[tuple[int, ...], None] = {}
    for step in range(steps):
        number = step * states // steps
        state = (number & 1023, number >> 10, number % 97, 7)
        if state not in known:
            known[state] = None
    return time.process_time() - began


def lines(figures: dict[str, Any]) -> Iterator[str]:
    """Return the results as lines of text."""
    for bounds, row in figures.items():
        yield (
            "exhaustive search, {bounds}: {states:,} states and {steps:,} steps in {seconds:.1f} seconds, "
            "{states_per_second:,.0f} states per second ({share:.1%} of the speed of a plain dictionary)"
        ).format(
            **row, bounds=bounds, share=row["states_per_second"] / row["bare_states_per_second"]
        )
