"""A row of the table of outcomes: the runs with one value, and their figures."""

from functools import cached_property
from itertools import chain
from math import ceil
from statistics import fmean, median_low

import attrs

from raftviz.system.measured import Measured, percentile
from raftviz.tools.futures.outcome import Outcome
from raftviz.tools.futures.paper_trial import PaperStart
from raftviz.tools.futures.share import Share
from raftviz.tools.futures.start import FutureStart
from raftviz.tools.futures.summary import OutcomeCollector, Summary

RowStart = FutureStart | PaperStart
"""What simulates the runs of one row."""


@attrs.frozen
class OutcomeRow:
    """The runs with one value that have finished so far, in the order of their numbers.

    ``summary`` groups them by who won, an entry's fate, the condition and the violations. The rows of the
    paper's experiment have none. All times are in µs.
    """

    start: RowStart = attrs.field(eq=False)
    outcomes: tuple[Outcome, ...]
    summary: Summary | None

    @property
    def label(self) -> str:
        """The value, such as “150–300 ms”."""
        return self.start.label

    @property
    def obstacle(self) -> str:
        """A sentence that says why this value can't have runs, or ""."""
        return self.start.obstacle

    @property
    def is_separate(self) -> bool:
        """Whether the runs have a cluster of their own, so that they open as a session and not as a branch."""
        return self.start.is_separate

    def outcome(self, number: int) -> Outcome:
        """Return the finished run with this number."""
        return next(outcome for outcome in self.outcomes if outcome.number == number)

    @property
    def recovered(self) -> Share:
        """The runs that recovered, among those that had a stall to measure."""
        measured = [outcome for outcome in self.outcomes if outcome.stall]
        return Share(sum(outcome.has_recovered for outcome in measured), len(measured))

    @property
    def typical_stall(self) -> Measured | None:
        """The median of the runs' longest stalls, or None if most runs didn't recover."""
        return self._stall_at(50)

    @property
    def worst_stall(self) -> Measured | None:
        """The longest stall of all runs, or None if a run didn't recover."""
        return self._stall_at(100)

    def _stall_at(self, percent: int) -> Measured | None:
        """Return a percentile in which the runs that didn't recover rank last."""
        stalls = [run.stall.length_us for run in self.outcomes if run.stall and run.has_recovered]
        total = self.recovered.total
        if not stalls or ceil(total * percent / 100) > len(stalls):
            return None
        return percentile(stalls + [Measured(float("inf"))] * (total - len(stalls)), percent)

    @property
    def succeeded(self) -> Share:
        """The writes that succeeded, among the writes of all runs."""
        return self._writes(sum(len(outcome.latencies_us) for outcome in self.outcomes))

    @property
    def failed(self) -> Share:
        """The writes that certainly never happened."""
        return self._writes(sum(outcome.failed for outcome in self.outcomes))

    @property
    def unknown(self) -> Share:
        """The writes that got no answer in time, and may have happened."""
        return self._writes(sum(outcome.unknown for outcome in self.outcomes))

    @property
    def missed_per_run(self) -> float:
        """The mean number of writes that failed or stayed unknown."""
        return (self.failed.count + self.unknown.count) / max(1, len(self.outcomes))

    @property
    def writes_per_run(self) -> float:
        """The mean number of writes in the watched time."""
        return self.succeeded.total / max(1, len(self.outcomes))

    @property
    def elections(self) -> float | None:
        """The mean number of terms until a new leader won, or None unless every run had one."""
        terms = [outcome.terms for outcome in self.outcomes]
        return fmean(terms) if terms and all(terms) else None

    def _writes(self, count: int) -> Share:
        total = sum(len(run.latencies_us) + run.failed + run.unknown for run in self.outcomes)
        return Share(count, total)

    @cached_property
    def typical_write(self) -> Measured | None:
        """The median time of the writes that succeeded, or None if there are none."""
        times_us = list(chain.from_iterable(outcome.latencies_us for outcome in self.outcomes))
        return Measured(median_low(times_us)) if times_us else None


class RowCollector:
    """Collects the outcomes of a row, in any order."""

    def __init__(self, start: RowStart) -> None:
        self._start = start
        self._groups = OutcomeCollector(start) if isinstance(start, FutureStart) else None
        self.outcomes: dict[int, Outcome] = {}
        self._row: OutcomeRow | None = None

    def add(self, outcome: Outcome) -> None:
        """Count a run, unless it's already counted."""
        self.outcomes[outcome.number], self._row = outcome, None
        if self._groups is not None:
            self._groups.add(outcome)

    def row(self) -> OutcomeRow:
        """Return the row with all outcomes so far."""
        if self._row is None:
            outcomes = tuple([self.outcomes[number] for number in sorted(self.outcomes)])
            summary = self._groups.summary() if self._groups else None
            self._row = OutcomeRow(self._start, outcomes, summary)
        return self._row
