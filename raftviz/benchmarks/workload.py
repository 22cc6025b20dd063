"""The simulated cluster that most benchmarks use, and functions that measure times."""

import statistics
import time
from collections.abc import Callable, Sequence
from typing import Any

import attrs

from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.raft.cluster import Options

Figures = dict[str, Any]

REFERENCE = Settings(
    servers=5,
    seed=1,
    latency_us=(ms(10), ms(15)),
    election_timeout_us=(ms(100), ms(200)),
    heartbeat_us=ms(50),
    disk_us=(0, 0),
    requests_us=ms(100),
)
"""The settings of a cluster with five servers, which receives a client request every 100 ms.

Disk writes take no time in this cluster.
"""

WITH_EXTENSIONS = attrs.evolve(
    REFERENCE, options=Options(pre_vote=True, check_quorum=True, reads="lease", sessions=5)
)
"""The settings of ``REFERENCE`` with PreVote, CheckQuorum, leases and a limited number of client
sessions.

The leader answers read requests with leases, because this method needs the most computing time.
"""


def seconds(task: Callable[[], object], clock: Callable[[], float] = time.perf_counter) -> float:
    """Return how many seconds a task takes.

    Windows counts processor time in steps of 16 ms. If ``clock`` has not advanced, return the elapsed time.
    """
    began, exactly = clock(), time.perf_counter()
    task()
    return clock() - began or time.perf_counter() - exactly


def percentiles(times_s: Sequence[float]) -> Figures:
    """Return the median and the 99th percentile of these times, in ms."""
    return {
        "p50_ms": statistics.median(times_s) * 1000,
        "p99_ms": statistics.quantiles(times_s, n=100)[98] * 1000,
    }
