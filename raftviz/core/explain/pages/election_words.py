"""Build the fragments that several answers about elections share, and combine fragments into an answer."""

from raftviz.core.explain.causes.blames import blamed_by
from raftviz.core.explain.causes.fates import Exchange
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.event_words.bug_text import bug_words
from raftviz.core.explain.pages.answer import RollCall, WhyAnswer, WhySentence
from raftviz.core.explain.pages.answer_form import MOST_SENTENCES, MOST_WORDS
from raftviz.core.explain.pages.roll_words import ExchangeLine, WhyFragment
from raftviz.core.explain.rule_checks.decision_replay import compare_with_raft
from raftviz.core.sim.moment_counts import known_variants
from raftviz.raft import reasons as why
from raftviz.raft.reasons import Reason
from raftviz.raft.sentences import NOTHING_SAID, Phrase, as_phrase, capitalized

UNSAID = WhyFragment()

_REFUSALS = why.REFUSE_VOTE_ALREADY_VOTED, why.REFUSE_VOTE_LOG_BEHIND, why.REFUSE_VOTE_GOOD_LOG


def tell(past: RunPast, template: str, /, *events: int, **values: object) -> WhyFragment:
    """Fill a template, and return it as a fragment that cites ``events``.

    A value can itself be a fragment (a ``WhyFragment``). The result then also cites its events and actions. If such a
    value is empty, the whole result is empty.
    """
    fragments = {key: value for key, value in values.items() if isinstance(value, WhyFragment)}
    if not all(fragments.values()):
        return UNSAID
    text = past.say(template, **values | {key: each.text for key, each in fragments.items()})
    told = (*events, *(event for fragment in fragments.values() for event in fragment.events))
    blamed = blamed_by(fragment.blamed for fragment in fragments.values())
    return WhyFragment(text, tuple(event for event in dict.fromkeys(told) if event >= 0), blamed)


def page(
    *sentences: WhyFragment,
    rule: Reason,
    roll_call: RollCall | None = None,
    what_follows: Phrase = NOTHING_SAID,
) -> WhyAnswer:
    """Return an answer whose question is still empty. It keeps the first sentence, and each further one that fits."""
    kept: list[WhyFragment] = []
    for sentence in filter(None, sentences):
        words = word_count(*kept, sentence)
        if not kept or (len(kept) < MOST_SENTENCES and words <= MOST_WORDS):
            kept.append(sentence)
    finished = (
        WhySentence(Phrase((as_phrase(capitalized(each.text.clause)),), end="."), each.events)
        for each in kept
    )
    return WhyAnswer(
        NOTHING_SAID,
        tuple(finished),
        next((event for each in kept for event in each.events), -1),
        rule.rule,
        roll_call=roll_call,
        blamed=blamed_by(each.blamed for each in kept),
        what_follows=what_follows,
    )


def word_count(*sentences: WhyFragment) -> int:
    """Return the number of words in some sentences."""
    return sum(len(str(each.text).split()) for each in sentences)


def vote_requests(roll_call: RollCall | None) -> list[Exchange]:
    """Return, for each voter in a roll call, the vote request and response that its line describes."""
    lines = roll_call.lines if roll_call else ()
    return [line.exchanges[0] for line in lines if isinstance(line, ExchangeLine)]


def refusals_for(roll_call: RollCall | None, *reasons: Reason) -> list[Exchange]:
    """Return the vote requests that were refused for one of these reasons."""
    return [it for it in vote_requests(roll_call) if it.reason and it.reason.reason in reasons]


def raft_would_grant(past: RunPast, event: int) -> bool:
    """Return whether a server's changed rule refused a vote that Raft would have granted, unless that's a secret."""
    then, record = past.as_of(event), past.record(event)
    if not record.has(*_REFUSALS) or not changed_rule(then, record.part):
        return False
    raft = None if past.moment.history.needs_own_rules else compare_with_raft(then.moment)
    return raft is not None and any(because.reason is why.GRANT_VOTE for because in raft.because)


def changed_rule(past: RunPast, server: int) -> WhyFragment:
    """Name the changed rules of a server, unless they are secret."""
    variants = known_variants(past.moment)(server)
    if not variants or past.moment.secrecy.hides_changed_rules:
        return UNSAID
    return tell(past, "{me} has {bugs}", me=server, bugs=bug_words(variants))
