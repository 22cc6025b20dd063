"""The rules for which a user can write a condition, and the functions that let servers follow it."""

import ast
from bisect import bisect_left
from collections.abc import Callable, Collection, Mapping
from functools import partial
from typing import Any

import attrs

from raftviz.raft.log import Log
from raftviz.raft.quorum import Configuration
from raftviz.raft.rules import ChangedRule
from raftviz.raft.server import Server
from raftviz.raft.variants.condition_parser import (
    Values,
    check_one_meaning,
    evaluator,
    parse_rule_condition,
)
from raftviz.raft.variants.condition_spelling import usual_name
from raftviz.system.input_errors import ScriptError
from raftviz.system.word_lists import listed

Holds = Callable[[Values], bool]


def _up_to_date(
    holds: Holds, voter: Server, _: Configuration, log: Log, index: int, term: int
) -> bool:
    return holds((term, index, log.last_term, log.last_index, voter.commit_index))


def _wins(holds: Holds, granted: Collection[int], members: Configuration) -> bool:
    return all(
        holds((len(set(granted).intersection(voters)), len(voters)))
        for voters in (members.voters, members.outgoing)
        if voters
    )


def _follows(holds: Holds, before: Server, _: Configuration, _term: int, leader_term: int) -> bool:
    return holds((leader_term, before.current_term))


def _matches(holds: Holds, log: Log, index: int, term: int) -> bool:
    if index < log.snapshot_index:
        return True
    own = log.term_at(index)
    return holds((index, term, log.last_index, -1 if own is None else own))


def _commits(
    holds: Holds, leader: Server, members: Configuration, log: Log, _: int, term: int, known: int
) -> int:
    """Return the highest index after the commit index ``known`` at which the condition holds."""
    stored = leader.as_leader.match_index
    groups = [
        [stored.get(s, 0) for s in voters]
        for voters in (members.voters, members.outgoing)
        if voters
    ]
    open_ = range(max(known, log.snapshot_index) + 1, log.last_index + 1)
    # Among the leader's own entries, the values change only where the copy of a server ends.
    earlier = open_[: bisect_left(open_, term, key=lambda index: log[index].term)]
    ends = [index for index in (log.last_index, *stored.values()) if index in open_]
    for index in sorted({*earlier, *ends}, reverse=True):
        terms = log[index].term, term, log.last_term
        if all(holds((sum(end >= index for end in group), len(group), *terms)) for group in groups):
            return index
    return known


@attrs.frozen
class ConditionRule:
    """A decision of Raft for which a user can write a condition.

    - ``sentence`` is completed by the condition.
    - ``names`` says what each name stands for, and ``raft`` is the condition of Raft.
    - ``decide`` replaces the functions ``replaced`` in ``Rules``. It receives the condition first.
    - ``other_parts`` are the other functions of the same decision. No variant can replace them as well.
    """

    sentence: str
    section: str
    names: Mapping[str, str]
    raft: str
    decide: Callable[..., Any]
    replaced: tuple[str, ...]
    other_parts: tuple[str, ...] = ()
    needs_state: bool = False

    def replacement(self, holds: Holds) -> ChangedRule:
        """Return the function for ``Rules`` that decides by a condition."""
        return ChangedRule(partial(self.decide, holds), self.needs_state)


CONDITION_RULES: Mapping[str, ConditionRule] = {
    "up_to_date": ConditionRule(
        "A candidate's log is up-to-date if",
        "§5.4.1",
        {
            "lastLogTerm": "the term of the candidate's last entry",
            "lastLogIndex": "the index of the candidate's last entry",
            "myLastTerm": "the term of the voter's last entry",
            "myLastIndex": "the index of the voter's last entry",
            "commitIndex": "the index of the last entry the voter knows is committed",
        },
        "lastLogTerm > myLastTerm or (lastLogTerm == myLastTerm and lastLogIndex >= myLastIndex)",
        _up_to_date,
        ("log_is_up_to_date",),
        needs_state=True,
    ),
    "wins": ConditionRule(
        "A candidate wins if",
        "§5.2",
        {
            "votes": "the number of votes for the candidate, including its own",
            "servers": "the number of servers that can vote",
        },
        "votes > servers / 2",
        _wins,
        ("quorum", "wins_at_once"),
        other_parts=("has_won",),
    ),
    "follows": ConditionRule(
        "A server accepts a leader's request if",
        "§5.1",
        {
            "term": "the term in the leader's request",
            "currentTerm": "the receiver's term before the request arrived",
        },
        "term >= currentTerm",
        _follows,
        ("accepts_leader",),
        needs_state=True,
    ),
    "matches": ConditionRule(
        "A follower's log matches if",
        "§5.3",
        {
            "prevLogIndex": "the index of the entry just before the new ones",
            "prevLogTerm": "that entry's term in the leader's log",
            "myLastIndex": "the index of the follower's last entry",
            "myTermAtPrev": "the term of the follower's entry at prevLogIndex, or -1 if it has none",
        },
        "myTermAtPrev == prevLogTerm",
        _matches,
        ("entries_match",),
    ),
    "commits": ConditionRule(
        "A leader commits up to an entry if",
        "§5.3, §5.4.2",
        {
            "copies": "the number of servers known to have stored the entry, including the leader",
            "servers": "the number of servers that can vote",
            "entryTerm": "the entry's term",
            "currentTerm": "the leader's term",
            "myLastTerm": "the term of the leader's last entry",
        },
        "copies > servers / 2 and entryTerm == currentTerm",
        _commits,
        ("leader_commit_index",),
        other_parts=("replicated_index",),
        needs_state=True,
    ),
}
"""The rules for which a user can write a condition, by name."""


@attrs.frozen
class WrittenCondition:
    """A condition for the rule ``CONDITION_RULES[rule]``, with the usual spelling.

    ``tree`` contains only ``and``, ``or``, ``not``, comparisons, ``if … else``, ``+ - * / // %``, ``min``,
    ``max``, ``abs``, ``int``, the rule's names, whole numbers, True and False. ``/`` is exact. ``holds``
    receives a value for each name of the rule.
    """

    rule: str
    text: str
    tree: ast.expr = attrs.field(eq=False, repr=False)
    holds: Holds = attrs.field(eq=False, repr=False)

    @classmethod
    def parse(cls, rule: str, typed: str) -> "WrittenCondition":
        """Parse a condition for a rule. Raises ScriptError, whose ``column`` is a position in ``typed``."""
        rule = usual_name(rule, CONDITION_RULES)
        if rule not in CONDITION_RULES:
            rules = listed(tuple(CONDITION_RULES), "or")
            raise ScriptError(f"unknown rule “{rule}”. You can write a condition for {rules}")
        names = CONDITION_RULES[rule].names
        text, tree = parse_rule_condition(typed, names)
        return cls(rule, text, tree, evaluator(tree, tuple(names)))

    @classmethod
    def parse_new(cls, rule: str, typed: str) -> "WrittenCondition":
        """Like ``parse``, but also refuse a doubtful condition. Stored files must open, so they use ``parse``."""
        condition = cls.parse(rule, typed)
        check_one_meaning(typed, CONDITION_RULES[condition.rule].names)
        return condition

    def decide_with_values(self, *arguments: object) -> tuple[Any, dict[str, int] | None]:
        """Return the result of the rule, and the last values of the condition's names if it was consulted."""
        rule, tried = CONDITION_RULES[self.rule], list[Values]()

        def holds(values: Values) -> bool:
            tried.append(values)
            return self.holds(values)

        result = rule.decide(holds, *arguments)
        if not tried:
            return result, None
        used = {node.id for node in ast.walk(self.tree) if isinstance(node, ast.Name)}
        named = zip(rule.names, tried[-1], strict=True)
        return result, {name: number for name, number in named if name in used}
