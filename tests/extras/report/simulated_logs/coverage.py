"""Measure how much of the truth a report finds, so that a silent report does not pass for a true one."""

from collections import Counter, defaultdict

from tests.extras.report.simulated_logs.cluster_view import SECOND
from tests.extras.report.simulated_logs.truth import Span

_NOTICEABLE_US = SECOND
"""No server notices a shorter outage, because its election timeout is longer."""


def count_findings(run, logs, oracle, report):
    """Count the won elections and the outages within the times of the logs, and those that the report names."""
    times = defaultdict(list)
    for line in logs.lines:
        times[line.server].append(line.time_us)
    covered = [Span(min(own), max(own)).widened(1_000) for own in times.values()]
    counts = Counter()
    leaders = {election["term"]: election["leader"] or "" for election in report["elections"]}
    for number, term in run.truth.terms.items():
        wins = [Span(leader.start, leader.start) for leader in term.leaders.values()]
        if any(win.overlaps(span) for win in wins for span in covered):
            counts["elections"] += 1
            counts["elections found"] += bool(
                oracle.servers_named(leaders.get(number, "")) & term.leaders.keys()
            )
    told = [oracle.cited_span(outage) for outage in report.get("outages", ())]
    for outage in run.truth.certain_outages[1:]:
        if any(
            min(outage.end, span.end) - max(outage.start, span.start) >= _NOTICEABLE_US
            for span in covered
        ):
            counts["outages"] += 1
            counts["outages found"] += any(outage.overlaps(span) for span in told)
    return counts
