"""Find the recent elections that have failed, and say why."""

from collections.abc import Iterator

from raftviz.core.explain.causes.fates import Fate
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages.answer import RollCall
from raftviz.core.explain.pages.election_words import (
    UNSAID,
    refusals_for,
    tell,
    vote_requests,
)
from raftviz.core.explain.pages.roll_calls import election_roll_call
from raftviz.core.explain.pages.roll_words import RollSummary, sum_up
from raftviz.raft import reasons as why

_MOST_TERMS = 4
"""The search for failed elections covers this many of the latest terms."""


def candidates_of(past: RunPast, term: int) -> dict[int, int]:
    """Return the candidates of a term, the latest first, each with the event in which it became a candidate."""
    return {
        who: at for at, who in past.index.facts.backwards(("Candidate", term), past.moment.count)
    }


def refused_elections(past: RunPast) -> Iterator[tuple[int, int]]:
    """Yield the candidate and the term of each recent election that failed because voters refused, the latest first."""
    highest = max(past.host(server).server.current_term for server in past.moment.servers)
    for term in range(highest, max(highest - _MOST_TERMS, 0), -1):
        winners = {
            who for _, who in past.index.facts.backwards(("Leader", term), past.moment.count)
        }
        for me in candidates_of(past, term):
            if me in winners or me not in past.moment.servers:
                continue
            asked = vote_requests(election_roll_call(past, me, term))
            pending = (it for it in asked if it.fate in (Fate.ON_ITS_WAY, Fate.BEING_SAVED))
            if any(it.agrees is False for it in asked) and all(
                it.agrees is False for it in pending
            ):
                yield me, term


def refusal_cause(past: RunPast, me: int, term: int, roll_call: RollCall | None) -> RollSummary:
    """Say in a few words why a candidate was refused in a term without a winner."""
    runners, mentions = candidates_of(past, term), past.moment.naming.mentions
    if behind := refusals_for(roll_call, why.REFUSE_VOTE_LOG_BEHIND):
        template, voters = "{voters} found {me}'s log behind", (it.receiver for it in behind)
        return tell(past, template, behind[0].arrived, voters=mentions(voters), me=me)
    if len(runners) > 1 and (taken := refusals_for(roll_call, why.REFUSE_VOTE_ALREADY_VOTED)):
        return tell(past, "{all} split the <votes>", taken[0].arrived, all=mentions(runners))
    return UNSAID


def failed_before(past: RunPast, term: int) -> RollSummary:
    """Say that the term before ``term`` had no winner, and why. Mention it if the term before that had none either."""
    first, runners = term, candidates_of(past, term - 1)
    while candidates_of(past, first - 1) and past.first_after(("Leader", first - 1), -1) < 0:
        first -= 1
        if term - first > _MOST_TERMS:
            break
    if first == term:
        return UNSAID
    me, began = next(iter(runners.items()))
    roll_call, end = election_roll_call(past, me, term - 1), past.first_after(("role", me), began)
    cause = refusal_cause(past, me, term - 1, roll_call)
    if roll_call and not cause:
        cause = sum_up(past.before(end) if end >= 0 else past, roll_call, 16)
    template = "<term> {last} had no winner"
    if first < term - 1:
        template = "<term> {last}, like the one before, had no winner"
    failed = tell(past, template, began, last=term - 1)
    return tell(past, "{failed}, <because> {cause}", failed=failed, cause=cause) or failed
