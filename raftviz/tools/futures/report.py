"""Describe the futures of a moment in words, and as a text for the terminal."""

from collections.abc import Iterator

from raftviz.core.properties.client_operations import TOO_MANY_ORDERS
from raftviz.core.properties.properties import PROPERTIES
from raftviz.core.sim.units import US_PER_MS, ms_words
from raftviz.system.plurals import counted
from raftviz.tools.futures.summary import FutureGroup, Summary

KEPT_TIMERS = "Running election timers are kept."
FRESH_TIMERS = "Running election timers get new random values."
NO_VIOLATION = "None of Raft's properties are violated."
UNFINISHED = "still no leader"
"""The label of the bar for the futures that end without a leader."""

_BAR = 24
"""The length of the longest bar, in characters."""

_TERMS = 8
"""The highest number of lines about the number of terms."""


def timers_sentence(*, fresh_timers: bool) -> str:
    """Say what happens to the timers that run at the moment."""
    return FRESH_TIMERS if fresh_timers else KEPT_TIMERS


def omitted_sentence(actions: int) -> str:
    """Say that the later actions of the branch do not happen. Without such actions, return ""."""
    if not actions:
        return ""
    verb = "is" if actions == 1 else "are"
    return f"The run has {counted(actions, 'later action')} that {verb}n't part of these futures."


def report_lines(summary: Summary, block: str = "█") -> Iterator[str]:
    """Yield the lines that ``raftviz futures`` prints. The bars consist of the character ``block``."""
    question = summary.question
    yield (
        f"{counted(summary.runs, 'future')}, starting at {ms_words(summary.time_us)} and running for "
        f"{ms_words(question.duration_us)}. {timers_sentence(fresh_timers=question.fresh_timers)}"
    )
    if summary.omitted_actions:
        yield omitted_sentence(summary.omitted_actions)
    sections = list(_sections(summary))
    labels = max(len(label) for _, rows in sections for label in rows)
    counts = len(f"{summary.runs:,} of {summary.runs:,}")
    for heading, rows in sections:
        yield from ("", heading)
        for label, group in rows.items():
            share = group.share
            bar = block * max(bool(share.count), round(_BAR * share.fraction))
            typical = summary.action_text(group.typical) if group.typical else ""
            figures = f"{share.words:>{counts}}  {share.interval_words:>11}"
            yield f"  {label:<{labels}}  {figures}  {bar:<{_BAR}}  {typical}".rstrip()
    if any(outcome.is_undecided for outcome in summary.outcomes):
        yield from ("", TOO_MANY_ORDERS)
    elif not summary.violations:
        yield from ("", NO_VIOLATION)
    yield ""
    yield "Each range of percentages contains the true probability with 95% confidence."
    yield "To see a typical future from a group, run its “reseed” action at this moment."


def _sections(summary: Summary) -> Iterator[tuple[str, dict[str, FutureGroup]]]:
    name = summary.naming.name
    yield (
        "First new leader",
        {name(leader or 0): group for leader, group in summary.leaders.items()},
    )
    if summary.terms:
        shown = list(summary.terms.items())[:_TERMS]
        more = f" (up to {max(summary.terms):,})" if len(summary.terms) > _TERMS else ""
        yield f"Terms needed to elect it{more}", {counted(n, "term"): group for n, group in shown}
    if summary.old_leader and summary.loses_leader:
        yield (
            f"The current leader, {name(summary.old_leader)}",
            {"loses its role": summary.loses_leader},
        )
    median, p95 = summary.median.words(ms_words), summary.p95.words(ms_words)
    bars = {
        f"{bar.from_us // US_PER_MS:,}–{ms_words(bar.to_us)}": bar.group
        for bar in summary.histogram
    }
    if summary.unfinished.share.count:
        bars[UNFINISHED] = summary.unfinished
    yield f"Time without a leader: median {median}, 95th percentile {p95}", bars
    if summary.condition_ever and summary.condition_at_end:
        heading = f"Condition “{summary.question.condition.strip()}”"
        at_end = {"true at the end": summary.condition_at_end}
        if summary.is_condition_true:
            yield f"{heading} (already true at the start)", at_end
        else:
            yield heading, {"becomes true": summary.condition_ever, **at_end}
    if summary.violations:
        titles = {raft_property.name: raft_property.title for raft_property in PROPERTIES}
        yield "Violated properties", {titles[n]: group for n, group in summary.violations.items()}
