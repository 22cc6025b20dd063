"""Measure how long a cluster has no leader after a crash, for different election timeouts.

The experiment repeats Figure 16 of the Raft paper (§9.3): many trials for each range of timeouts. Each trial
has its own seed, so the results do not depend on the computer or on the number of processes.
"""

from collections.abc import Sequence

import attrs

from raftviz.system.measured import Measured, mean, percentile
from raftviz.tools.futures.outcome import Outcome
from raftviz.tools.futures.paper_trial import (
    DISK_US,
    LATENCY_US,
    PaperStart,
    TimeoutRange,
)

STATISTICS = ("median", "mean", "longest")
"""The keys of ``statistics``."""

TRIALS = 300
"""The default number of trials for each range of election timeouts."""

MOST_TRIALS = 10_000
"""The maximum number of trials for each range of election timeouts.

Each experiment reserves this number of seeds. So experiments with different seeds never run the
same trial.
"""

_WITHOUT_RANDOMNESS = 10
"""If all servers have the same election timeout, the number of trials is divided by this number.

These trials take much longer, because nearly all of them reach the time limit. For this case, the
paper also has only a tenth of the trials.
"""


@attrs.frozen
class Graph:
    """One of the two graphs of Figure 16. ``axis_ms`` contains the ends of the time axis in ms."""

    title: str
    ranges: tuple[TimeoutRange, ...]
    axis_ms: tuple[float, float]


GRAPHS = (
    Graph(
        "More or less randomness",
        tuple(TimeoutRange(150, high_ms) for high_ms in (150, 151, 155, 175, 200, 300)),
        (40, 12_000),
    ),
    Graph(
        "Longer or shorter timeouts",
        tuple(
            TimeoutRange(*ends) for ends in ((12, 24), (25, 50), (50, 100), (100, 200), (150, 300))
        ),
        (6, 1_000),
    ),
)
"""The ranges of election timeouts in the two graphs of Figure 16 in the Raft paper.

In the second graph, the longest timeout of each range is twice the shortest timeout.
"""

RANGES = tuple(dict.fromkeys(timeout_range for graph in GRAPHS for timeout_range in graph.ranges))
"""All ranges of election timeouts in Figure 16 of the Raft paper."""


@attrs.frozen
class PublishedNumber:
    """A result in the Raft paper. ``statistic`` is “median”, “mean”, “longest” or “shortest”."""

    statistic: str
    time_ms: int

    @property
    def text(self) -> str:
        """The number as a text, such as “median 287 ms”."""
        if self.statistic == "shortest":
            return f"longer than {self.time_ms // 1000} s"
        return f"{self.statistic} {self.time_ms} ms"


PUBLISHED = {
    TimeoutRange(150, 150): (PublishedNumber("shortest", 10_000),),
    TimeoutRange(150, 155): (PublishedNumber("median", 287),),
    TimeoutRange(150, 200): (PublishedNumber("longest", 513),),
    TimeoutRange(12, 24): (PublishedNumber("mean", 35), PublishedNumber("longest", 152)),
}
"""The results that the text of the Raft paper mentions (§9.3), for each range of election timeouts.
"""

PARAMETERS = (
    f"In this simulation, a message takes {LATENCY_US[0] / 1000:g}–{LATENCY_US[1] / 1000:g} ms and a disk "
    f"write takes {DISK_US[0] / 1000:g}–{DISK_US[1] / 1000:g} ms. We chose these times to match two results in "
    "the paper: the median for 150–155 ms and the mean for 12–24 ms. They're shorter than the paper's, where "
    "a round trip plus a disk write took about 15 ms."
)
"""A note about the simulated delays. The window and the terminal show it below the results."""


@attrs.frozen
class PaperQuestion:
    """The experiment of Figure 16 with these ranges of election timeouts, and ``trials`` for each."""

    ranges: tuple[TimeoutRange, ...] = RANGES
    trials: int = TRIALS
    seed: int = 1

    def starts(self) -> list[PaperStart]:
        """Return what simulates each row."""
        first_seed = self.seed * MOST_TRIALS
        return [
            PaperStart(
                timeouts, row, trials_of(timeouts, self.trials), first_seed, _notes(timeouts)
            )
            for row, timeouts in enumerate(self.ranges)
        ]


def published_text(timeouts: TimeoutRange) -> str:
    """Return the paper's results for a range, such as “median 287 ms”, or ""."""
    return ", ".join(number.text for number in PUBLISHED.get(timeouts, ()))


def statistics(outcomes: Sequence[Outcome]) -> dict[str, Measured]:
    """Return the median, the mean and the longest downtime in µs. Without trials, return nothing."""
    times = [outcome.without_leader for outcome in outcomes]
    if not times:
        return {}
    return {"median": percentile(times, 50), "mean": mean(times), "longest": percentile(times, 100)}


def _notes(timeouts: TimeoutRange) -> tuple[str, ...]:
    return (f"In the paper: {published_text(timeouts)}.",) if timeouts in PUBLISHED else ()


def trials_of(timeouts: TimeoutRange, trials: int) -> int:
    """Return the number of trials for a range of election timeouts.

    If all servers have the same timeout, this is a tenth of ``trials``. Otherwise, it is
    ``trials``.
    """
    return trials if timeouts.is_random else -(-trials // _WITHOUT_RANDOMNESS)
