"""Write the sentences about rising terms, missing voters, leaving candidates, and stale leaders."""

from collections.abc import Iterator
from itertools import groupby

from raftviz.core.sim.units import US_PER_MS
from raftviz.extras.report.conclusions.evidence import Statement, time_between
from raftviz.extras.report.sentences.wording import ReportWording, interval_text, span_text

NO_VOTERS = (
    "{} didn't know of any voters{}. That alone isn't a problem: observers and servers that haven't joined "
    "yet start that way."
)

RISING_TERM = "{}'s term rose from {} to {}{}. raftviz didn't find a leader for any of these terms."

LEAVING_CANDIDATE = "{} had started leaving the cluster{} before it became a candidate{}."

STALE_LEADER = (
    "{} was still acting as leader of term {}, unless its requests were delayed. {} already had a higher term "
    "when it received one of them{}."
)

AFTER_ELECTION = " That was {} after {} was known to have won term {}."

_FEWEST_TERMS = 3
"""A server also passes through two terms in a usual election."""


def circumstances(words: ReportWording) -> Iterator[Statement]:
    """Yield the circumstances of elections, first those that can explain why a server has no leader."""
    found = words.account.circumstances
    for server, line in found.without_voters.items():
        text = NO_VOTERS.format(words.name(server), words.when("at", line))
        yield Statement(text, "seen", [line], server)
    for leave, line in found.leaving_candidates:
        span_us = line.time_us - leave.time_us
        span = (
            f" about {span_text(span_us)}" if span_us and leave.is_timed and line.is_timed else ""
        )
        text = LEAVING_CANDIDATE.format(words.name(line.server), span, words.when("at", line))
        yield Statement(text, "seen", [line, leave], line.server)
    # With hidden pre-votes, the term in a line can be only a proposed one.
    if not words.account.log.files[0].pattern.candidate_may_pre_vote:
        yield from _rising_terms(words)
    yield from _stale_leaders(words)


def _stale_leaders(words: ReportWording) -> Iterator[Statement]:
    """Yield a statement for each leader whose requests arrived after its term, the newest first."""
    account, name = words.account, words.name
    for (term, leader), line in reversed(account.circumstances.stale_requests.items()):
        text = STALE_LEADER.format(name(leader), term, name(line.server), words.when("at", line))
        lines = [line]
        successor = next((led for led in account.leaderships if led.term > term), None)
        delay = time_between(account.log, successor.first, line) if successor else None
        if successor and delay and delay.min_us >= US_PER_MS:
            text += AFTER_ELECTION.format(
                interval_text(delay), name(successor.leader), successor.term
            )
            lines.append(successor.first)
        yield Statement(text, "concluded", lines, leader)


def _rising_terms(words: ReportWording) -> Iterator[Statement]:
    """Yield the series of terms without a leader that the history lacks, the newest first."""
    account = words.account
    led = {leadership.term for leadership in account.leaderships}
    told = {election.term for election in account.elections}
    for rise in reversed(account.circumstances.rises):
        for _, group in groupby(rise, lambda step: step.term in led):
            steps = list(group)
            first, last = steps[0], steps[-1]
            if len(rise) < _FEWEST_TERMS or all(step.term in told for step in steps[1:]):
                continue
            if any(first.term <= term <= last.term for term in led):
                continue
            told.update(step.term for step in steps)
            server, when = first.line.server, words.between(first.line, last.line)
            text = RISING_TERM.format(words.name(server), first.term, last.term, when)
            yield Statement(text, "seen", [first.line, last.line], server)
