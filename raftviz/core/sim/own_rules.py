"""Compare each result of a rule that the user wrote with the built-in rule, and explain differences.

The usual explanations assume that the rules are correct. So they would defend a wrong result, for example:
“S1 had not voted for another server, so S1 voted for S2.”
"""

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any

from raftviz.core.sim.fault_reasons import OWN_RULE
from raftviz.core.sim.message_rules import correct_rule
from raftviz.core.sim.reason_forms.marks import as_fact
from raftviz.raft import reasons as why
from raftviz.raft.reasons import Explanation, Reason
from raftviz.system.text_rules import elided

_MAX_LENGTH = 60
"""The maximum length of a result in an explanation."""

_REASONS: Mapping[str, tuple[Reason, ...]] = {
    "may_vote": (why.REFUSE_VOTE_ALREADY_VOTED,),
    "log_is_up_to_date": (why.REFUSE_VOTE_LOG_BEHIND, why.REFUSE_VOTE_GOOD_LOG),
    "accepts_leader": (why.REJECT_STALE_LEADER,),
    "entries_match": (why.REJECT_MISSING, why.REJECT_MISMATCH),
    "merge_entries": (why.REPLACE_ENTRIES,),
    "commit_index_from": (why.FOLLOWER_COMMITS,),
    "replicated_index": (why.HOLD_COMMIT,),
    "leader_commit_index": (why.HOLD_COMMIT,),
}
"""For each rule, the reasons that are wrong if the user's rule has another result than the built-in rule."""


class OwnRules:
    """Calls the user's rules, and remembers the results that differ from the built-in rules."""

    def __init__(self) -> None:
        self._differences: dict[str, object] = {}

    def compared(self, own: Mapping[str, Callable[..., Any]]) -> dict[str, Callable[..., Any]]:
        """Return functions that call the user's rules and compare their results."""
        return {
            name: partial(self._call, name, function, correct_rule(name))
            for name, function in own.items()
        }

    def _call(
        self, name: str, own: Callable[..., Any], built_in: Callable[..., Any], *arguments: Any
    ) -> Any:
        result = own(*arguments)
        try:
            expected = built_in(*arguments)
        except Exception:  # noqa: BLE001 - earlier mistakes of the user's rules can cause any error
            return result
        if result != expected:
            self._differences[name] = result
        return result

    def explain(self, server: int, because: tuple[Explanation, ...]) -> tuple[Explanation, ...]:
        """Return the explanations of an event. If a result was different, say this instead of a wrong reason.

        Then forget the results, because the next event has other ones.
        """
        if not self._differences:
            return because
        wrong = [reason for name in self._differences for reason in _REASONS.get(name, ())]
        differences = tuple(
            Explanation(
                OWN_RULE,
                {"me": server, "rule": name, "result": elided(repr(result), _MAX_LENGTH)},
            )
            for name, result in self._differences.items()
        )
        self._differences.clear()
        facts = (as_fact(explanation) for explanation in because if explanation.reason not in wrong)
        return (*differences, *facts)
