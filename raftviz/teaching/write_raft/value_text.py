"""The arguments and results of a student's function as text, with only the attributes that matter."""

import inspect
from collections.abc import Mapping, Sequence
from functools import cache

from raftviz.core.sim.message_rules import correct_rule
from raftviz.raft.log import Entry
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Leader, Server
from raftviz.system.text_rules import elided

NamedValues = tuple[tuple[str, str], ...]
"""Names and values as text, such as ``("request.leader_commit", "2")``."""

_MAX_LENGTH = 120

_ATTRIBUTES: Mapping[type, tuple[str, ...]] = {
    AppendEntriesRequest: ("leader_commit", "last_new_index"),
    AppendEntriesResponse: ("conflict_index", "conflict_term"),
    Configuration: ("voters",),
    Leader: ("match_index",),
    Server: ("current_term", "voted_for", "log", "commit_index"),
}
"""The attributes that the exercises mention."""


def named_arguments(rule: str, arguments: Sequence[object]) -> NamedValues:
    """Return the arguments of a call by the names of the rule's parameters."""
    values: list[tuple[str, object]] = []

    for name, argument in zip(_parameters(rule), arguments, strict=False):
        if attributes := _ATTRIBUTES.get(type(argument)):
            values += [(f"{name}.{part}", getattr(argument, part)) for part in attributes]
        else:
            values.append((name, argument))
    return tuple((name, value_text(value)) for name, value in values)


def value_text(value: object) -> str:
    """Return a value as a student would write it in Python."""
    match value:
        case Entry(index=index, term=term):
            text = f"Entry(index={index}, term={term})"
        case tuple([item]):
            text = f"({value_text(item)},)"
        case tuple():
            text = f"({', '.join(map(value_text, value))})"
        case frozenset() | set() if value:
            text = f"{{{', '.join(sorted(map(value_text, value)))}}}"
        case _:
            text = repr(value)
    return elided(text, _MAX_LENGTH)


def call_text(rule: str, arguments: NamedValues) -> str:
    """Return a call on one line, such as ``may_vote(voted_for=1, candidate_id=3)``."""
    return f"{rule}({', '.join(f'{name}={value}' for name, value in arguments)})"


def wrong_call_sentence(rule: str, arguments: Sequence[object], result: object) -> str:
    """Return a sentence about a wrong result that doesn't give the right one away."""
    call = call_text(rule, named_arguments(rule, arguments))
    return f"It returned {value_text(result)} for {call}, which is wrong."


@cache
def _parameters(rule: str) -> tuple[str, ...]:
    return tuple(inspect.signature(correct_rule(rule)).parameters)
