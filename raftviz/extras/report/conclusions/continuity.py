"""Decide whether two lines are certainly from one run of a cluster.

People paste several attempts into one text. These have the same names and the same terms, so each attempt seems
to contradict the previous one.

Two leaders of one term need less continuity, because a vote that is lost in a restart is their usual cause. It is
enough that both servers name the same cluster, or that the pattern is the user's own, which can mark boundaries.

With the same cluster, one server must run from before the first victory until the second one. Or
the lines must show neither a start without data nor older data on both servers.
"""

from bisect import bisect_right
from collections import defaultdict

from raftviz.core.sim.units import US_PER_S
from raftviz.extras.report.cluster_log import ClusterLog
from raftviz.extras.report.conclusions.elections import FIRST_TERM
from raftviz.extras.report.observations import Sight
from raftviz.extras.report.times.log_times import DAY_US

FAR_APART = "The lines are so far apart that they could come from different clusters."
PASTED = "There's a break in the log between these lines, so they could come from different runs of the cluster."
FRESH_START = (
    "A server started between these lines, so they could come from different runs of the cluster."
)

_ONE_TERM_US = 600 * US_PER_S
"""Two winners of one election are not further apart. A new cluster with the same names is more likely."""

_GAP_US = 30 * US_PER_S
"""After this time, a log that does not show its starts can be from another run."""


class Continuity:
    """Knows where the logs of a cluster are interrupted. Give it all lines in the order of time."""

    def __init__(self, log: ClusterLog) -> None:
        self._log = log
        self._knows_starts = log.files[0].pattern.knows("start")
        self._last: dict[int, Sight] = {}
        self._cuts: dict[int, list[int]] = defaultdict(list)
        """For each server, the times of the lines after an interruption."""
        self._starts: dict[int, list[int]] = defaultdict(list)
        self._clusters: dict[int, str] = {}
        """For each server, the id of the cluster in which it has started."""

    def note(self, line: Sight) -> None:
        """Use the next line."""
        old, self._last[line.server] = self._last.get(line.server), line
        if old and self._is_cut(old, line):
            self._cuts[line.server].append(line.time_us)
        is_new = self._knows_starts and line.facts.get("term") == 0
        if is_new or line.facts.get("event") == "start":
            self._starts[line.server].append(line.time_us)
            if "cluster" in line.facts and "event" in line.facts:
                self._clusters[line.server] = line.facts["cluster"]

    def is_named(self, first: Sight, second: Sight) -> bool:
        """Return whether the writers of two lines have started in clusters with the same id."""
        return self._clusters.get(first.server, "") == self._clusters.get(second.server)

    def is_one_run(self, first: Sight, second: Sight) -> bool:
        """Return whether two lines are from a named cluster, and one of their writers ran all the time."""
        runs = (self._runs_through(line.server, first, second) for line in (first, second))
        return self.is_named(first, second) and any(runs)

    def leaders_doubt(self, first: Sight, second: Sight, term: int) -> str:
        """Return why the lines of two leaders of one term can be from different runs, or ""."""
        file = self._log.files[first.file]
        if file.pattern.is_own:
            # The program can write any other text between the lines, such as “restarting S1”.
            is_cut = first.file == second.file and file.omits(first.line, second.line)
            limit_us = DAY_US if file.time_kind == "relative" else _ONE_TERM_US
        elif self.is_named(first, second):
            is_cut = self._is_interrupted(first, second)
            # A cluster that is set up again can get the same id, and has the same first terms.
            limit_us = DAY_US if term > FIRST_TERM else _ONE_TERM_US
        else:
            return self.doubt(first, second)
        if is_cut:
            return PASTED
        return FAR_APART if _span_us(first, second) > limit_us else ""

    def doubt(self, first: Sight, second: Sight) -> str:
        """Return why two lines can be from different runs, or ""."""
        if self._is_interrupted(first, second):
            return PASTED
        span_us = _span_us(first, second)
        is_other = first.server != second.server
        if is_other and span_us > _ONE_TERM_US:
            return FAR_APART
        if self._runs_through(first.server, first, second):
            return ""
        starts = self._starts[second.server]
        if is_other and _is_between(starts, first, second):
            return FRESH_START
        is_filtered = self._knows_starts and not (starts and starts[0] <= first.time_us)
        return FAR_APART if is_filtered and span_us > _GAP_US else ""

    def _runs_through(self, server: int, first: Sight, second: Sight) -> bool:
        """Return whether a log shows one process from its start until after the second line."""
        starts = self._starts[server]
        if not starts or starts[0] > first.time_us or _is_between(starts, first, second):
            return False
        return self._last[server].time_us >= second.time_us

    def _is_interrupted(self, first: Sight, second: Sight) -> bool:
        cuts = (self._cuts[sight.server] for sight in (first, second))
        return self._is_cut(first, second) or any(_is_between(cut, first, second) for cut in cuts)

    def _is_cut(self, sight: Sight, other: Sight) -> bool:
        return sight.file == other.file and self._log.files[sight.file].is_cut(
            sight.line, other.line
        )


def _span_us(first: Sight, second: Sight) -> int:
    return second.time_us - first.time_us if first.is_timed and second.is_timed else 0


def _is_between(times_us: list[int], first: Sight, second: Sight) -> bool:
    return bisect_right(times_us, first.time_us) < bisect_right(times_us, second.time_us)
