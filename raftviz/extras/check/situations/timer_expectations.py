"""The steps that check when the election timer of the tested server expires."""

from collections.abc import Sequence
from itertools import pairwise

from raftviz.extras.check.program import Ability, Envelope
from raftviz.extras.check.situations.expectations import require_no_extension
from raftviz.extras.check.situations.outcome import MistakeError, NotReachedError
from raftviz.extras.check.situations.situation_network import TESTED, SituationNetwork, is_positive
from raftviz.extras.check.situations.steps import SituationStep, StepForm, form

_HASTY_ELECTIONS = 4

_TIMEOUTS = 8
"""The number of election timeouts that must be equal before they count as not random."""


def _repeat(trial: SituationNetwork, steps: Sequence[SituationStep], seconds: float) -> bool:
    """Repeat the steps at short intervals, and return whether the server starts an election."""
    campaigns, count = trial.seen.campaigns, len(trial.seen.campaigns)
    end_s = trial.group.time_s + seconds
    while len(campaigns) == count and trial.group.time_s < end_s:
        next_s = trial.group.time_s + trial.pace.moment_s / 2
        try:
            for step in steps:
                step.perform(trial)
            trial.wait(next_s - trial.group.time_s)
        except NotReachedError:
            if len(campaigns) == count:
                raise
    return len(campaigns) > count


@form("no election while STEPS")
def _stays_follower(trial: SituationNetwork, steps: Sequence[SituationStep]) -> None:
    """If the computer was too busy to deliver the last requests in time, the election proves nothing."""
    first, campaigns, pace = len(trial.questions), len(trial.seen.campaigns), trial.pace
    if _repeat(trial, steps, 2 * pace.longest_timeout_s):
        now_s = trial.group.time_s
        handled = [
            question
            for question in trial.questions[first:]
            if question.response is not None and question.campaigns == campaigns
        ][-4:]
        # The server has handled each request between its delivery and its response.
        ends_s = [*(question.response_s for question in handled[1:]), now_s]
        gaps_s = [end_s - question.time_s for question, end_s in zip(handled, ends_s, strict=False)]
        if len(gaps_s) < 2 or max(gaps_s) > 2 * pace.moment_s:
            raise NotReachedError("received the requests too late")
        raise MistakeError(ms=round(gaps_s[-1] * 1000))


@form("an election while STEPS")
def _times_out(trial: SituationNetwork, steps: Sequence[SituationStep]) -> None:
    first, unknown = len(trial.questions), trial.unknown_requests
    if not _repeat(trial, steps, trial.pace.wait_limit_s):
        require_no_extension(trial, unknown)
        if any(is_positive(question.response) for question in trial.questions[first:]):
            raise NotReachedError("accepted a request it should have rejected")
        raise MistakeError(seconds=f"{trial.pace.wait_limit_s:.1f}")


def _timeouts_ms(trial: SituationNetwork, server: int) -> set[int]:
    """Return the times between the elections of a copy that receives no messages."""
    group, started_s = trial.group, dict[int, float]()
    end_s = group.time_s + _TIMEOUTS * trial.pace.wait_limit_s
    while len(started_s) <= _TIMEOUTS:
        if group.time_s + 1e-6 >= end_s:
            raise NotReachedError("didn't start enough elections")
        for output in group.wait(end_s - group.time_s):
            if isinstance(output, Envelope):
                request = trial.translator.read(output)
                if request is None:
                    raise NotReachedError("sends other requests before it starts an election")
                if output.sender == server:
                    started_s.setdefault(request.term, group.time_s)
                group.lose(output)
    return {round(1000 * (later - earlier)) for earlier, later in pairwise(started_s.values())}


@form("time for responses", Ability.EXACT_TIME)
def _waits_for_votes(trial: SituationNetwork) -> None:
    """At least one of several elections lasts longer than a moment."""
    if not trial.wait_for_campaign():
        raise NotReachedError("didn't start an election")
    campaigns, start_s, moment_s = trial.seen.campaigns, trial.group.time_s, trial.pace.moment_s
    count = len(campaigns) + _HASTY_ELECTIONS
    if trial.wait(_HASTY_ELECTIONS * moment_s, lambda: len(campaigns) >= count, may_campaign=True):
        ms = round(1000 * (trial.group.time_s - start_s))
        timeout_ms = round(1000 * trial.pace.shortest_timeout_s)
        raise MistakeError(count=_HASTY_ELECTIONS + 1, ms=ms, timeout_ms=timeout_ms)


@form("new timeouts", Ability.EXACT_TIME)
def _draws_timeouts(trial: SituationNetwork) -> None:
    for _ in range(2):  # These elections are the evidence in the recording.
        trial.wait_for_campaign()
    if len(timeouts_ms := _timeouts_ms(trial, TESTED)) == 1:
        raise MistakeError(ms=min(timeouts_ms), count=_TIMEOUTS)


@form("other timeouts than SERVER", Ability.EXACT_TIME)
def _differs(trial: SituationNetwork, server: int) -> None:
    """A copy of the program takes the place of this server."""
    try:
        _draws_timeouts.function(trial)
    except MistakeError as mistake:
        trial.group.start(server)
        if _timeouts_ms(trial, server) == {mistake.values["ms"]}:
            raise


TIMER_EXPECTATIONS = tuple(found for found in [*globals().values()] if isinstance(found, StepForm))
"""All kinds of expectations about the timer."""
