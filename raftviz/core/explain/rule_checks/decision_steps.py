"""The steps of a server's decision, with their values.

The caption shows the one that decided, such as “✗ has voted for S1 → refuses”.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping

import attrs
import msgspec
from msgspec.structs import replace

from raftviz.core.changes.detection import HEARTBEAT_IDS
from raftviz.core.explain.event_words.clauses import subject_name
from raftviz.core.explain.findings.guarantees import has_secret_bug
from raftviz.core.explain.rule_checks.decision_replay import (
    DecisionReplay,
    RuleCall,
    replay_decision,
)
from raftviz.core.explain.rule_checks.decision_results import RESULT_CHECKS, Checks
from raftviz.core.explain.rule_checks.rule_phrases import RulePhrases, StepPhrase
from raftviz.core.reason_words.table import say_about, words_for
from raftviz.core.sim.history import Moment
from raftviz.core.sim.moment_counts import known_cluster
from raftviz.core.sim.proven_rules import proof_at
from raftviz.core.sim.quorum_counts import Counted
from raftviz.raft import reasons as why
from raftviz.raft.addresses import Naming
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.reasons import Explanation
from raftviz.raft.sentences import Idea, Phrase

ARROW, CHANGED = "→ ", "unlike Raft: "
SKIPPED = "skips this step"
MARKS = {True: "✓ ", False: "✗ ", None: ""}

_MOST_REPEATED = 4
"""The maximum number of steps of one rule. A server can execute hundreds of commands in one event."""

_ON_THE_WAY = (why.COUNT_COPY, extensions.COUNT_PRE_VOTE, why.STEP_DOWN, why.FOLLOW_LEADER)
"""These reasons are the result of an event only if no other reason follows."""

_CHECKED_IN_WORDS = (
    why.REJECT_MISSING,
    why.BACK_OFF,
    why.COUNT_VOTE,
    extensions.REFUSE_PRE_VOTE_LEADER,
    extensions.IGNORE_VOTE_REQUEST,
    extensions.IGNORE_PRE_VOTE_REQUEST,
)
"""The headlines of these reasons already have all values of their checks."""

_RULES_OF_IDEAS: dict[Idea, tuple[str, ...]] = {
    "log_checks": ("last_log", "log_is_up_to_date", "prev_log_term", "entries_match"),
    "commits": (
        "keeps_committed", "commit_index_from", "replicated_index", "leader_commit_index",
        "may_answer", "execute",
    ),
}  # fmt: skip
"""The rules whose steps are omitted until a lesson has introduced an idea."""

_READ_RESULTS = (
    extensions.ANSWER_READS,
    extensions.READ_WITH_LEASE,
    extensions.CONFIRM_LEADER,
    extensions.QUEUE_READ,
)

_REPEATED_CHECKS = {
    "confirmed_round": _READ_RESULTS,
    "read_is_ready": _READ_RESULTS,
    "has_caught_up": (extensions.APPEND_CONFIGURATION, extensions.NEXT_ROUND),
    "may_take_over": (extensions.ASK_SUCCESSOR,),
}
"""A leader repeats these rules after each event. Each explains only its own results, and no commit."""


class DecisionStep(msgspec.Struct, frozen=True, gc=False):
    """One use of the function ``rule`` in ``Rules``, such as “✓ has not voted”.

    If a bug has changed the result, ``correct`` is the text of the step with the correct rule.
    """

    rule: str
    phrase: StepPhrase
    correct: str = ""

    @property
    def text(self) -> str:
        """The step with its mark. A step that differs from Raft says so in words, too."""
        return (CHANGED if self.correct else "") + MARKS[self.phrase.holds] + self.phrase.text


@attrs.frozen
class Decision:
    """The steps that a server took in an event."""

    steps: tuple[DecisionStep, ...]
    check: DecisionStep | None
    """The step that decided, if there is one."""
    outcome: str
    """What ``check`` decided, or "" if it is a bug's step that says itself what the server did."""
    is_safe: bool = False
    """Whether the changed rules are proven safe for the run. Then a step that differs from Raft is not red."""

    @property
    def line(self) -> str:
        """The check that decided and its outcome, or "" if no check decided."""
        if self.check is None:
            return ""
        return f"{self.check.text} {ARROW}{self.outcome}" if self.outcome else self.check.text


def hides_steps(moment: Moment) -> bool:
    """Return whether the steps could answer an open question or reveal a hidden bug.

    Even without a mark, the values show which rule is wrong. And if only wrong steps were missing, the gaps
    would show it.
    """
    return moment.secrecy.hides_conclusions or has_secret_bug(moment)


def decision_at(moment: Moment, headline_reason: why.Reason | None = None) -> Decision | None:
    """Return the decision in the last event before a moment, or None if it has no steps to show.

    Below a headline, the check is that of the headline's reason. It is omitted if it would only repeat the headline.
    """
    replay = None if hides_steps(moment) else replay_decision(moment)
    if replay is None:
        return None
    later = {rule for idea in moment.secrecy.untaught for rule in _RULES_OF_IDEAS.get(idea, ())}
    steps = [step for step in steps_of(replay, moment) if step.rule not in later]
    if not steps:
        return None
    results = [because for because in replay.because if because.reason.id in RESULT_CHECKS]
    check, outcome = _deciding_check(steps, results, moment.naming, headline_reason)
    if (
        headline_reason in _CHECKED_IN_WORDS
        and not moment.variants
        and not (check and check.correct)
    ):
        check, outcome = None, ""
    is_safe = proof_at(moment.history, moment.branch, moment.count) is not None
    return Decision(tuple(_without_repeats(steps)), check, outcome, is_safe)


def notable_decision(moment: Moment) -> Decision | None:
    """Return the decision in the last event, or None. Heartbeats have one only with a bug.

    Most events are heartbeats, so this function is fast enough for all events of a run.
    """
    record = moment.last
    if record is None or record.part <= 0:
        return None
    because = record.because
    if len(because) == 1 and because[0].reason.id in HEARTBEAT_IDS and not moment.variants:
        return None
    return decision_at(moment)


def decider_prefix(server: int, phrase: Phrase, naming: Naming) -> str:
    """Return whose check the line below a phrase is, unless this server is its only subject."""
    name = subject_name(phrase)
    is_clear = name and name.servers == {server}
    return "" if is_clear else f"{naming.name(server)}: "


def _marked(phrase: StepPhrase) -> str:
    return MARKS[phrase.holds] + phrase.with_effect


def phrases_for(replay: DecisionReplay, moment: Moment) -> RulePhrases:
    """Return the phrases for the calls of a replay."""
    cluster = known_cluster(moment, replay.server.id)
    return RulePhrases(replay.server, replay.happened, moment.naming, cluster)


def steps_of(replay: DecisionReplay, moment: Moment) -> Iterator[DecisionStep]:
    """Yield a step for each call of a replay about which there's something to say."""
    phrases = phrases_for(replay, moment)
    results = {because.reason for because in replay.because if because.reason.id in RESULT_CHECKS}
    for call in replay.calls:
        phrase = correct = phrases.of(call.name)(call.result, *call.arguments)
        if call.expected is not call.result and call.expected != call.result:
            in_raft = attrs.evolve(phrases, cluster=moment.history.settings.cluster)
            correct = in_raft.of(call.name)(call.expected, *call.arguments)
        if call.values is not None:
            phrase = _written_phrase(call, call.values, is_detail=bool(phrase and phrase.is_detail))
            if call.name == "quorum" and phrases.votes is Counted.PRE_VOTES:
                phrase = replace(phrase, text=f"for pre-votes: {phrase.text}")
            correct = phrase if call.result == call.expected else correct
        if correct != phrase:
            skipped = StepPhrase(SKIPPED)
            yield DecisionStep(call.name, phrase or skipped, _marked(correct or skipped))
        elif phrase is not None:
            explained = _REPEATED_CHECKS.get(call.name)
            if explained and results and results.isdisjoint(explained):
                phrase = replace(phrase, is_detail=True)
            yield DecisionStep(call.name, phrase)


def _written_phrase(call: RuleCall, values: Mapping[str, int], *, is_detail: bool) -> StepPhrase:
    """Return the step of a written condition, such as “changed rule with votes = 2”."""
    # A condition for commits holds if it raises the commit index, which is the last argument.
    holds = call.result if isinstance(call.result, bool) else call.result > call.arguments[-1]
    named = ", ".join(f"{name} = {number}" for name, number in values.items())
    return StepPhrase(f"changed rule with {named}" if named else "changed rule", holds, is_detail)


def _without_repeats(steps: Iterable[DecisionStep]) -> Iterator[DecisionStep]:
    """Omit equal steps, and shorten a long series of steps of the same rule."""
    counts: Counter[tuple[str, bool]] = Counter()
    for step in dict.fromkeys(steps):
        kind = step.rule, bool(step.correct)
        counts[kind] += 1
        if counts[kind] <= _MOST_REPEATED:
            yield step
        elif counts[kind] == _MOST_REPEATED + 1:
            yield DecisionStep(step.rule, StepPhrase("and so on", is_detail=True))


def _deciding_check(
    steps: list[DecisionStep], results: list[Explanation], naming: Naming, main: why.Reason | None
) -> tuple[DecisionStep | None, str]:
    """Return the step that decided the main result of an event, and the words for what it decided.

    Without a ``main`` reason, this is the first result, because the others follow from it.
    But what a bug did matters more.
    """
    decided: list[tuple[DecisionStep, str]] = []
    for result in sorted(
        results, key=lambda result: (result.reason is not main, result.reason in _ON_THE_WAY)
    ):
        checks = _steps_among(steps, RESULT_CHECKS[result.reason.id])
        decided += [(step, step.phrase.effect or _result_words(result, naming)) for step in checks]
    changed = [(step, outcome) for step, outcome in decided if step.correct]
    changed += [(step, step.phrase.effect) for step in steps if step.correct]
    return (*changed, *decided, (None, ""))[0]


def _steps_among(steps: list[DecisionStep], checks: Checks) -> list[DecisionStep]:
    """Return the steps that lead to the result of these checks, the most informative one first."""
    used = (step for rule in checks.rules for step in steps if step.rule == rule)
    found = [step for step in used if _leads_to_result(step.phrase, checks)]
    return sorted(found, key=lambda step: step.phrase.is_detail)


def _leads_to_result(phrase: StepPhrase, checks: Checks) -> bool:
    if phrase.holds is None:
        return not phrase.is_detail
    return checks.hold in (None, phrase.holds)


def _result_words(result: Explanation, naming: Naming) -> str:
    named = Explanation(result.reason, result.values, naming)
    return str(say_about(named, words_for(result.reason).result))
