"""The sentences of the page: what the runs repeat, what the figures mean, and the answer about a moment."""

from collections.abc import Iterator, Sequence

from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import Moment
from raftviz.core.sim.units import duration_words, ms_words
from raftviz.system.plurals import counted
from raftviz.tools.futures.outcome import FollowedFate
from raftviz.tools.futures.paper import PARAMETERS
from raftviz.tools.futures.plan import start_of
from raftviz.tools.futures.report import NO_VIOLATION, omitted_sentence, timers_sentence
from raftviz.tools.futures.share import Share
from raftviz.tools.futures.summary import Summary
from raftviz.tools.futures.table import MISSED, RUN_COLUMNS, STALL, assumptions_of
from raftviz.tools.futures.variation import LEADER
from raftviz.ui.tools.futures.groups import (
    followed_words,
    hides_violations,
    only_differs,
    violated_properties,
)
from raftviz.ui.tools.futures.inquiry import Inquiry, latest_action

_PAPER = "Each run repeats the paper's Figure 16: the leader of five servers crashes. Your own run stays as it is."
_PAPER_STALL = (
    "A run's stall lasts from the crash until all running servers know the new leader. If that takes more than "
    "10 s, it never recovered."
)
_WITHOUT_LEADER = "The times count while no leader can reach a majority."
_CLICK = "“Typical” is the median. Click a dot to watch its run."

WITHIN_UNCERTAINTY = "That difference is within the uncertainty, so it could be chance."
BEYOND_UNCERTAINTY = "That difference is larger than the uncertainty."
SAME_PAST = "The two branches are still identical here. Go to a point after they split."
HIDDEN_VIOLATIONS = "This lesson hides which properties the futures violate."
TO_FOLLOW = "To see whether an entry or command survives, first select it or its client."

_Measure = tuple[str, list[Share]]
"""What runs can do, such as “lose the leader”, and how many runs of each branch do this."""


def origin_sentence(inquiry: Inquiry) -> str:
    """Say what each run repeats, or where it begins."""
    if inquiry.graph is not None:
        return _PAPER
    question, moment = inquiry.question, inquiry.origins[0].moment
    if question.failure is not None:
        leader = "" if question.varied == LEADER else _leader_words(start_of(moment, question))
        return f"Each run repeats your failure{leader}: {question.failure.words}."
    start = f"Each run continues from {ms_words(moment.time_us)}"
    if not inquiry.is_about_moment:
        return f"{start}. To measure a failure, first crash or cut off a server."
    before = ", before the election" if inquiry.winner else ""
    return f"{start}{before}. {timers_sentence(fresh_timers=question.fresh_timers)}"


def _leader_words(start: Moment) -> str:
    leader = leader_of(start.state.hosts)
    if leader is None:
        return ", which came while there was no leader"
    sites = start.network.sites
    place = f" in {sites.site_of(leader.id)}" if sites else ""
    return f", with {start.naming.name(leader.id)}{place} as the leader"


def explanation(inquiry: Inquiry, summaries: Sequence[Summary]) -> str:
    """Define the words of the table, and say what else the user should know about the runs."""
    if inquiry.graph is not None:
        return f"{_PAPER_STALL} {_CLICK} {PARAMETERS}"
    question = inquiry.question
    if inquiry.is_about_moment:
        notes = [_WITHOUT_LEADER, _CLICK, "" if question.followed else TO_FOLLOW]
        notes.append(omitted_sentence(max((it.omitted_actions for it in summaries), default=0)))
    else:
        load = (
            f"Clients send {counted(question.load, 'write')} a second for the watched time, each with a "
            f"deadline of {duration_words(question.deadline_us)}."
        )
        notes = [load, MISSED, STALL, RUN_COLUMNS[0].meaning, _CLICK]
        if question.failure is not None and question.failure.omitted:
            notes.append(f"The runs leave out {counted(question.failure.omitted, 'later action')}.")
    if hides_violations(inquiry.origins[0].moment):
        notes.append(HIDDEN_VIOLATIONS)
    elif inquiry.is_about_moment and summaries and not any(map(_may_violate, summaries)):
        notes.append(NO_VIOLATION)
    assumptions = "" if inquiry.is_about_moment else assumptions_of(inquiry.rows)
    return "\n".join(filter(None, (assumptions, " ".join(filter(None, notes)))))


def _may_violate(summary: Summary) -> bool:
    return bool(summary.violations) or any(outcome.is_undecided for outcome in summary.outcomes)


def answer_of(inquiry: Inquiry, summaries: Sequence[Summary]) -> str:
    """Return the most important result about a moment, and how uncertain it is."""
    if len(summaries) > 1:
        return _comparison(inquiry, summaries)
    words, share = _result(summaries[0], inquiry.origins[0].moment, inquiry.winner)
    return f"{words} The true probability is {share.interval_words}, with 95% confidence."


def _result(summary: Summary, moment: Moment, winner: int | None) -> tuple[str, Share]:
    asked = None if winner else next(_asked([summary], moment), None)
    if asked is not None:
        verb, (share,) = asked
        return f"{share.words} futures {verb}.", share
    leaders = summary.leaders
    winner = winner or max(leaders, key=lambda server: leaders[server].share.count)
    share = leaders[winner].share if winner in leaders else Share(0, summary.runs)
    if winner is not None:
        return f"{moment.naming.name(winner)} wins in {share.words} futures.", share
    if summary.old_leader and summary.loses_leader and not summary.median.number:
        share = Share(summary.runs - summary.loses_leader.share.count, summary.runs)
        name = moment.naming.name(summary.old_leader)
        return f"{name} stays leader in {share.words} futures.", share
    return f"In {share.words} futures, no leader is elected.", share


def _asked(summaries: Sequence[Summary], moment: Moment) -> Iterator[_Measure]:
    """Yield what the user has asked for, and then the violations."""
    question = summaries[0].question
    if text := question.condition.strip():
        at_end = any(summary.is_condition_true for summary in summaries)
        groups = (
            summary.condition_at_end if at_end else summary.condition_ever for summary in summaries
        )
        verb = "end with" if at_end else "reach"
        yield f"{verb} “{text}”", [group.share for group in groups if group]
    if question.followed:
        shares = [summary.fates[FollowedFate.COMMITTED].share for summary in summaries]
        yield f"commit {followed_words(question.followed, moment)}", shares
    for checked, title in violated_properties(summaries, moment).items():
        found = [summary.violations.get(checked.name) for summary in summaries]
        if not only_differs(checked, summaries, moment):
            pairs = zip(found, summaries, strict=True)
            yield (
                f"violate {title}",
                [g.share if g else Share(0, summary.runs) for g, summary in pairs],
            )


def _comparison(inquiry: Inquiry, summaries: Sequence[Summary]) -> str:
    first, second = inquiry.origins
    shared = (
        first.moment.branch.shared_with(second.moment.branch)
        if first.session is second.session
        else -1
    )
    if max(latest_action(first.moment), latest_action(second.moment)) < shared:
        return SAME_PAST
    measure = next(_asked(summaries, first.moment), None)
    losses = [summary.loses_leader.share for summary in summaries if summary.loses_leader]
    if measure is None and len(losses) == len(summaries):
        measure = "lose the leader", losses
    verb, (a, b) = measure or ("end without a leader", [it.unfinished.share for it in summaries])
    overlap = a.interval[0] <= b.interval[1] and b.interval[0] <= a.interval[1]
    return (
        f"In “{first.title}”, {a.words} runs {verb}, compared to {b.words} in “{second.title}”. "
        f"{WITHIN_UNCERTAINTY if overlap else BEYOND_UNCERTAINTY}"
    )
