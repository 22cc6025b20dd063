"""The benchmarks of ``raftviz bench``.

Some benchmarks also measure a *baseline*, which is the time for a much simpler task. For example,
the baseline of the cluster diagram is the time to paint circles. The results contain the ratio of
the measured time to the baseline. On a slow computer, the measured time and the baseline are
longer, but their ratio is almost the same.
"""

DEFAULT_BENCHMARKS = (
    "simulation",
    "frame",
    "startup",
    "terminal",
    "history",
    "exhaustive",
    "linearizability",
    "futures",
    "stories",
    "diagrams",
    "logs",
)
"""The benchmarks that run without the option ``--only``. Together, they take a few minutes."""

BENCHMARKS = *DEFAULT_BENCHMARKS, "search", "live", "grading"
"""The names of all benchmarks.

Each name is also the name of a module. Its function ``measure`` returns the results, and ``lines`` describes
them in lines of text. Only a chosen benchmark is imported, because some benchmarks import Qt.
"""


class MissingLibraryError(Exception):
    """A library that a benchmark needs is not installed. The message says how to install it."""
