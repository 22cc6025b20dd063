"""The steps of a server's decision, with their values.

An example is “✓ term 2 ≥ 2 · ✗ has voted for S1 → refuses”.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping

import attrs
import msgspec
from msgspec.structs import replace

from raftviz.core.explain.decision_replay import DecisionReplay, RuleCall, replay_decision
from raftviz.core.explain.guarantees import has_secret_bug
from raftviz.core.explain.rule_phrases import RulePhrases, StepPhrase
from raftviz.core.reference.rulebook import fired
from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.moment_counts import known_cluster
from raftviz.core.sim.proven_rules import proof_at
from raftviz.core.sim.quorum_counts import Counted
from raftviz.raft import reasons as why
from raftviz.raft.addresses import Naming
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.reasons import Explanation

SEPARATOR, ARROW, CHANGED = " · ", "→ ", "unlike Raft: "
MARKS = {True: "✓ ", False: "✗ ", None: ""}

_MOST_REPEATED = 4
"""The maximum number of steps of one rule. A server can execute hundreds of commands in one event."""

_HEARTBEAT_IDS = {why.SEND_HEARTBEAT.id, why.HEAR_HEARTBEAT.id, why.NOTHING_NEW.id}

_AFTER_STEP_DOWN = {why.IGNORE_LATE_ANSWER, why.IGNORE_LATE_VOTE, extensions.IGNORE_LATE_PRE_VOTE}
"""A server ignores a response after its higher term has made it a follower. Then this is not the result."""

_RESULTS = {
    reason.id: words
    for words, *reasons in (
        ("candidate in term {term}", why.START_ELECTION, extensions.START_AFTER_PRE_VOTES, extensions.TAKE_OVER),
        ("asks for pre-votes", extensions.ASK_PRE_VOTES),
        ("starts no election", extensions.HAS_NO_VOTE, extensions.DOES_NOT_CAMPAIGN),
        ("votes for {other}", why.GRANT_VOTE),
        ("would vote for {other}", extensions.GRANT_PRE_VOTE),
        ("refuses", why.REFUSE_VOTE_STALE_TERM, why.REFUSE_VOTE_ALREADY_VOTED, why.REFUSE_VOTE_LOG_BEHIND),
        ("refuses", extensions.REFUSE_PRE_VOTE_LEADER, extensions.REFUSE_PRE_VOTE_TERM, extensions.REFUSE_PRE_VOTE_LOG),
        ("refuses", why.REFUSE_VOTE_GOOD_LOG, extensions.REFUSE_PRE_VOTE_GOOD_LOG),
        ("waits for more votes", why.COUNT_VOTE, why.NOTE_REFUSAL),
        ("waits for more pre-votes", extensions.COUNT_PRE_VOTE, extensions.NOTE_PRE_REFUSAL),
        ("becomes leader", why.WIN_ELECTION),
        ("becomes follower", why.STEP_DOWN, why.STEP_DOWN_IN_TERM),
        ("stays leader", why.STAY_LEADER),
        ("steps down", extensions.LOSE_QUORUM, extensions.LEAVE_CLUSTER),
        ("follows {leader}", why.FOLLOW_LEADER),
        ("sends heartbeats", why.SEND_HEARTBEAT),
        ("resets its timer", why.HEAR_HEARTBEAT),
        ("appends #{index}", why.LEADER_APPENDS, why.GATHER, extensions.APPEND_CONFIGURATION),
        ("accepts", why.STORE_ENTRIES, why.REPLACE_ENTRIES, why.DELETE_ENTRIES),
        ("rejects", why.REJECT_STALE_LEADER, why.REJECT_MISSING, why.REJECT_MISMATCH, why.REJECT_COMMITTED),
        ("rejects, because it leads this term", why.REJECT_SECOND_LEADER),
        ("goes back to #{index}", why.BACK_OFF, extensions.RESEND_LOST_ENTRIES),
        ("commits nothing new", why.COUNT_COPY, why.HOLD_COMMIT),
        ("commits up to #{index}", why.LEADER_COMMITS, why.FOLLOWER_COMMITS),
        ("ignores it", why.IGNORE_STALE_RESPONSE, why.IGNORE_REJECTION, extensions.IGNORE_VOTE_REQUEST),
        ("ignores it, because the election is over", why.IGNORE_LATE_VOTE, extensions.IGNORE_LATE_PRE_VOTE),
        ("ignores it, because it is not the leader", why.IGNORE_LATE_ANSWER),
        ("takes a snapshot", why.COMPACT),
        ("stores this part", why.STORE_CHUNK),
        ("sends the next part", why.NEXT_CHUNK),
        ("installs the snapshot", why.INSTALL, why.INSTALL_AND_DELETE),
        ("keeps the members", extensions.CHANGE_TOO_EARLY),
        ("hands over to {other}", extensions.ASK_SUCCESSOR),
        ("answers the read", extensions.ANSWER_READS, extensions.READ_WITH_LEASE),
        ("asks its followers", extensions.CONFIRM_LEADER, extensions.QUEUE_READ),
        ("starts as follower", faults.RESTART),
        ("starts with an empty state", faults.START_EMPTY),
        ("does not start", faults.REFUSE_START),
        ("stops with an error", faults.PANIC),
    )
    for reason in reasons
}  # fmt: skip
"""For the id of a reason, what the server does. Fields are values of the ``Explanation``."""

_ON_THE_WAY = (why.COUNT_COPY, extensions.COUNT_PRE_VOTE, why.STEP_DOWN, why.FOLLOW_LEADER)
"""These reasons are the result of an event only if no other reason follows."""

_READ_RESULTS = (
    extensions.ANSWER_READS,
    extensions.READ_WITH_LEASE,
    extensions.CONFIRM_LEADER,
    extensions.QUEUE_READ,
)

_REPEATED_CHECKS = {
    "confirmed_round": _READ_RESULTS,
    "read_is_ready": _READ_RESULTS,
    "has_caught_up": (extensions.APPEND_CONFIGURATION,),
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
        return (CHANGED if self.correct else "") + _marked(self.phrase)


@attrs.frozen
class Decision:
    """The steps that a server took in an event, and their ``result``, such as “refuses”, or ""."""

    steps: tuple[DecisionStep, ...]
    result: str
    is_safe: bool = False
    """Whether the changed rules are proven safe for the run. Then a step that differs from Raft is not red."""

    @property
    def main_steps(self) -> list[DecisionStep]:
        """The steps for a short line."""
        return [step for step in self.steps if step.correct or not step.phrase.is_detail]

    @property
    def line(self) -> str:
        """The main steps and the result as one line, or "" if there are no main steps."""
        steps = SEPARATOR.join(step.text for step in self.main_steps)
        return f"{steps} {ARROW}{self.result}" if steps and self.result else steps


def hides_steps(moment: Moment) -> bool:
    """Return whether the steps could answer an open question or reveal a hidden bug.

    Even without a mark, the values show which rule is wrong. And if only wrong steps were missing, the gaps
    would show it.
    """
    return moment.secrecy.hides_conclusions or has_secret_bug(moment)


def decision_at(moment: Moment) -> Decision | None:
    """Return the decision in the last event before a moment, or None if it has no steps to show."""
    replay = None if hides_steps(moment) else replay_decision(moment)
    if replay is None:
        return None
    steps = tuple(_without_repeats(_steps(replay, moment)))
    result = _result(replay.because, moment.naming)
    is_safe = proof_at(moment.history, moment.branch, moment.count) is not None
    return Decision(steps, result, is_safe) if steps else None


def decision_line(moment: Moment) -> str:
    """Return the steps of the last event as one line, or "". Heartbeats have a line only with a bug.

    Most events are heartbeats, so this function is fast enough for all events of a run.
    """
    record = moment.last
    if record is None or record.part <= 0:
        return ""
    because = record.because
    if len(because) == 1 and because[0].reason.id in _HEARTBEAT_IDS and not moment.variants:
        return ""
    decision = decision_at(moment)
    return "" if decision is None else decision.line


def deciding_rule(record: Record) -> str:
    """Return the id of the rule in the rule book that decided an event, or ""."""
    reasons = [because.reason for because in record.because if because.reason.id in _RESULTS]
    results = [reason.rule for reason in reversed(reasons) if reason not in _AFTER_STEP_DOWN]
    return next(filter(None, (*results, *fired(record))), "")


def _marked(phrase: StepPhrase) -> str:
    return MARKS[phrase.holds] + phrase.text


def _steps(replay: DecisionReplay, moment: Moment) -> Iterator[DecisionStep]:
    cluster = known_cluster(moment, replay.server.id)
    phrases = RulePhrases(replay.server, replay.happened, moment.naming, cluster)
    results = {because.reason for because in replay.because if because.reason.id in _RESULTS}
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
            skipped = StepPhrase("skips this step")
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


def _result(because: tuple[Explanation, ...], naming: Naming) -> str:
    told = [explanation for explanation in because if explanation.reason.id in _RESULTS]
    if len(told) > 1 and told[0].reason is why.STEP_DOWN and told[-1].reason in _AFTER_STEP_DOWN:
        told.pop()
    told = [
        explanation for explanation in told[:-1] if explanation.reason not in _ON_THE_WAY
    ] + told[-1:]
    words = (
        Explanation(explanation.reason, explanation.values, naming).format(
            _RESULTS[explanation.reason.id]
        )
        for explanation in told
    )
    return ", ".join(dict.fromkeys(words))
