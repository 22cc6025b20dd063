"""Functions that run a search until it ends."""

from raftviz.system.worker_pools import WorkerPool
from raftviz.tools.search.random.search import search_randomly
from raftviz.tools.search.results import Search, SearchFinding, SearchProgress, run_search
from raftviz.tools.search.run_plan import SearchGoal


def stopped_clock() -> float:
    """Always return 0, so that a search never reaches its time limit on a slow machine."""
    return 0.0


def run_to_end(search: Search) -> tuple[SearchFinding, list[SearchProgress]]:
    """Return the result of a search and all its progress reports."""
    reports: list[SearchProgress] = []
    return run_search(search, reports.append), reports


def search_for(
    variant: str,
    falls: str = "",
    seed: int = 0,
    runs: int | None = None,
    pool: WorkerPool | None = None,
) -> SearchFinding:
    """Search for a run in which a variant violates a property, and return the result."""
    goal = SearchGoal.of(variant, falls)
    finding, _ = run_to_end(
        search_randomly(goal, seed=seed, runs=runs, pool=pool, clock=stopped_clock)
    )
    return finding
