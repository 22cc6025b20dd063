"""What a trace leaves out, because a lesson, a case or a poll hides it."""

import re
from collections.abc import Iterable, Iterator

import attrs

from raftviz.core.explain.rule_checks.decision_steps import hides_steps
from raftviz.core.explain.trace.line import TraceLine
from raftviz.core.sim.details import Detail
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.rules import Secrecy

_COMMIT_RULES = (
    "commit own-term-only follower-commits commit-index apply last-applied answer-committed"
)

_HIDDEN_WITH: dict[Detail, tuple[str, str]] = {
    "log_checks": (
        "entries-match replace-entries up-to-date back-off skip-term next-index",
        "prevLog|lastLog|conflict|nextIndex",
    ),
    "commits": (_COMMIT_RULES, "ommit|lastApplied"),
    "commit_index": (_COMMIT_RULES, "ommit|lastApplied"),
    "indexes": ("next-index match-index own-copy skip-term", "nextIndex|matchIndex"),
    "votes": ("count-votes win vote-once grant-vote", "vote"),
    "voted_for": ("vote-once", "votedFor"),
    "disks": ("persist-first own-copy", "saved"),
    "timers": ("hear-leader", "timer"),
}
"""For each detail that an author can hide, the rules that would reveal it, and a pattern for its words."""


def hides_trace(moment: Moment) -> bool:
    """Return whether any line could answer a question, or needs ideas that a lesson hasn't introduced."""
    secrecy = moment.secrecy
    return (
        hides_steps(moment)
        or secrecy.hides_reasoning
        or secrecy.hides_changed_rules
        or secrecy.hides_cards
        or bool(secrecy.unmarked_servers)
        or secrecy.precedes_terms
        or secrecy.withholds_servers_state
    )


def shown_lines(lines: Iterable[TraceLine], secrecy: Secrecy) -> Iterator[TraceLine]:
    """Leave out the lines and the values that would reveal a hidden detail."""
    hidden = [
        told
        for detail, told in _HIDDEN_WITH.items()
        if detail in secrecy.untaught or not secrecy.may_add(detail)
    ]
    if not hidden:
        yield from lines
        return
    rules = {rule for ids, _ in hidden for rule in ids.split()}
    reveals = re.compile("|".join(words for _, words in hidden)).search
    for line in lines:
        if line.rule in rules:
            continue
        line.check, line.deed, line.in_raft = (
            "" if reveals(text) else text for text in (line.check, line.deed, line.in_raft)
        )
        line.sets = {key: value for key, value in line.sets.items() if not reveals(key[0])}
        line.messages = [
            attrs.evolve(
                message,
                fields=tuple(field for field in message.fields if not reveals(field.name)),
                waits=message.waits and "persist-first" not in rules,
            )
            for message in line.messages
        ]
        yield line
