"""The classes for the progress and the result of a search.

A search is a generator that yields ``SearchProgress`` and returns a ``SearchFinding``. To stop a search, close the
generator. If the search has already found a counterexample, it is in ``best`` of the last progress.
"""

from collections.abc import Callable, Generator
from typing import TypeVar

import attrs

from raftviz.raft.variants import known_variant
from raftviz.system.plurals import counted
from raftviz.tools.search.run_plan import SearchGoal

SEARCHING = "searching"
SHRINKING = "shrinking"


@attrs.frozen
class SearchFinding:
    """The result of a search: a counterexample, or how many runs or states contain no violation.

    - ``property``: the name of the violated property, or empty.
    - ``acts`` and ``servers``: the number of actions and servers in the counterexample.
    - ``session``: the counterexample as the text of a ``.raft`` file.
    - ``seed``: the seed of the random run, or -1 for an exhaustive search.
    - ``runs`` and ``states``: how many runs were tried, or how many states were explored.
    - ``minimal``: whether every action of the counterexample is necessary.
    - ``says``: the summary that the user reads.
    """

    found: bool
    variant: str
    property: str = ""
    seconds: float = 0.0
    acts: int = 0
    servers: int = 0
    session: str = ""
    seed: int = -1
    runs: int = 0
    states: int = 0
    depth: int = 0
    minimal: bool = False
    says: str = ""


@attrs.frozen
class SearchProgress:
    """The progress of a search.

    - ``phase``: ``SEARCHING``, or ``SHRINKING`` while a counterexample is made shorter.
    - ``runs`` and ``states``: how many runs were tried, or how many states were explored.
    - ``steps``: how many steps between states an exhaustive search has tried.
    - ``depth``: the number of actions in the longest run so far, or from the initial state to the states
      that an exhaustive search explores now.
    - ``acts``: the number of actions in the shortest counterexample so far.
    - ``best``: the shortest counterexample so far, or None.
    """

    phase: str = SEARCHING
    runs: int = 0
    states: int = 0
    depth: int = 0
    acts: int = 0
    best: SearchFinding | None = None
    steps: int = 0


def nothing_found(variant: str, says: str) -> SearchFinding:
    """Return the result of a search without a counterexample. ``says`` tells what the search has tried.

    The text begins with what is known about unsafe bugs, so that it does not make them look harmless.
    """
    for name in reversed(SearchGoal(variant).variants):
        bug = known_variant(name)
        if bug and (bug.safety or bug.unsafe_if):
            condition = f" if {bug.unsafe_if}" if bug.unsafe_if else ""
            says = (
                f"The “{bug.title}” bug breaks safety{condition}, even though this search didn't find an "
                f"example. {says}"
            )
    return SearchFinding(found=False, variant=variant, says=says)


def stopped(progress: SearchProgress, variant: str) -> SearchFinding:
    """Return the result of a search that the user has stopped. It can contain a counterexample."""
    if progress.best is not None:
        says = f"{progress.best.says} The search was stopped early, so there may be a shorter run."
        return attrs.evolve(progress.best, says=says)
    runs, states = progress.runs, progress.states
    seen = counted(states, "state") if states else counted(runs, "run")
    says = f"The search was stopped after {seen} without finding a violation."
    return attrs.evolve(nothing_found(variant, says), runs=runs, states=states)


Search = Generator[SearchProgress, None, SearchFinding]
"""A search: a generator that yields its progress and returns its result."""

R = TypeVar("R")


def run_search(
    search: Generator[SearchProgress, None, R], report: Callable[[SearchProgress], object]
) -> R:
    """Run a search until it ends. Call ``report`` with its progress, and return its result."""
    while True:
        try:
            progress = next(search)
        except StopIteration as end:
            result: R = end.value
            return result
        report(progress)
