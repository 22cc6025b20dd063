"""Find the recent elections that have failed, and the refusals or timers that made them fail."""

from collections.abc import Iterator
from itertools import permutations

from raftviz.core.explain.causes.fates import Fate
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages.answer import RollCall
from raftviz.core.explain.pages.election_words import UNSAID, refusals_for, tell, vote_requests
from raftviz.core.explain.pages.leader_answers import is_cut_off
from raftviz.core.explain.pages.roll_calls import election_roll_call
from raftviz.core.explain.pages.roll_words import WhyFragment, sum_up
from raftviz.core.sim.server_settings import settings_of
from raftviz.core.sim.units import ms_words, span_words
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
    highest = past.highest_term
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


def refusal_cause(past: RunPast, me: int, term: int, roll_call: RollCall | None) -> WhyFragment:
    """Say in a few words why a candidate was refused in a term without a winner."""
    runners, mentions = candidates_of(past, term), past.moment.naming.mentions
    if behind := refusals_for(roll_call, why.REFUSE_VOTE_LOG_BEHIND):
        template, voters = "{voters} saw that {me}'s log was behind", (it.receiver for it in behind)
        return tell(past, template, behind[0].arrived, voters=mentions(voters), me=me)
    taken = refusals_for(roll_call, why.REFUSE_VOTE_ALREADY_VOTED)
    counts = (call.count for it in runners if (call := election_roll_call(past, it, term)))
    if taken and len(runners) > 1 and all({*runners} <= {*it.voters} for it in counts if it):
        return tell(past, "{all} split the <vote>", taken[0].arrived, all=mentions(runners))
    return UNSAID


def failed_before(past: RunPast, term: int) -> WhyFragment:
    """Say that the term before ``term`` had no winner, and why. Mention it if the term before that had none either."""
    first, runners = term, candidates_of(past, term - 1)
    while candidates_of(past, first - 1) and past.first_after(("Leader", first - 1), -1) < 0:
        first -= 1
        if term - first > _MOST_TERMS:
            break
    if first == term:
        return UNSAID
    winner = past.index.facts.last(("Leader", term), past.moment.count)
    me = winner[1] if winner and winner[1] in runners else next(iter(runners))
    began = runners[me]
    roll_call, end = election_roll_call(past, me, term - 1), past.first_after(("role", me), began)
    cause = refusal_cause(past, me, term - 1, roll_call)
    if roll_call and not cause:
        cause = sum_up(past.before(end) if end >= 0 else past, roll_call, 16)
    template = "nobody won <term> {last}"
    if first < term - 1:
        template = "after an earlier failed <election>, nobody won <term> {last}"
    failed = tell(past, template, began, last=term - 1)
    return tell(past, "{failed} <because> {cause}", failed=failed, cause=cause) or failed


def timing_cause(past: RunPast) -> WhyFragment:
    """Name the timers or the latency that prevent a stable leader, although a majority is connected (§5.6)."""
    history, network = past.moment.history, past.moment.network
    running = [server for server in past.moment.servers if past.host(server).is_up]
    settings = [settings_of(history.settings, network, server) for server in running]
    timers = {(own.election_timeout_us, own.heartbeat_us) for own in settings}
    is_exact = not (history.is_recording or network.is_whiteboard or history.settings.drift)
    is_exact = is_exact and all(own.clock == 1 for own in settings)
    links = [network.quality_of(*link) for link in permutations(running, 2)]
    if not (is_exact and links) or len(timers) > 1 or all(is_cut_off(past, it) for it in running):
        return UNSAID
    ((timeout_us, heartbeat_us),) = timers
    trip_us = 2 * min(it.latency_us[0] for it in links), 2 * max(it.slowest_us for it in links)
    term = max(past.host(server).server.current_term for server in running)
    starts = [past.record(event).time_us for event in candidates_of(past, term - 1).values()]
    has_failed = bool(starts) and past.first_after(("Leader", term - 1), -1) < 0
    is_split = has_failed and len(starts) > 1 and starts[0] - starts[1] < trip_us[1]
    end = past.leader_until(max(past.moment.servers, key=past.leader_since))
    if has_failed and trip_us[0] > sum(timeout_us) / 2:
        template = (
            "a <vote> takes {trip} to come back, but a <candidate> starts over after {timeout}"
        )
    elif is_split and timeout_us[0] == timeout_us[1]:
        template = (
            "every election timeout is {timeout}, so servers that start an <election> together also time out "
            "together"
        )
    elif heartbeat_us >= timeout_us[0] and end >= 0 and past.record(end).has(why.STEP_DOWN):
        template = "a <leader> only sends a <heartbeat> every {beat}, but <followers> time out after {timeout}"
    else:
        return UNSAID
    trip, timeout = span_words(trip_us), span_words(timeout_us)
    return tell(past, template, trip=trip, timeout=timeout, beat=ms_words(heartbeat_us))
