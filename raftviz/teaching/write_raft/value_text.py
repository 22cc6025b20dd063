"""The arguments and results of a student's function as text, with the attributes that it can depend on."""

import ast
import inspect
from collections.abc import Mapping, Sequence
from functools import cache, lru_cache, partial

from raftviz.core.sim.message_rules import correct_rule
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Leader, Server
from raftviz.system.class_fields import fields_of
from raftviz.system.text_rules import elided

NamedValues = tuple[tuple[str, str], ...]
"""Names and values as text, such as ``("request.leader_commit", "2")``."""

_MAX_LENGTH = 2000
"""Only a function that runs wild produces a longer value."""

_COMMAND_ATTRIBUTES = frozenset({"command", "content", "text"})

_ATTRIBUTES: Mapping[type, tuple[str, ...]] = {
    AppendEntriesRequest: ("leader_commit", "last_new_index"),
    AppendEntriesResponse: ("conflict_index", "conflict_term"),
    Configuration: ("voters",),
    Leader: ("match_index",),
    Server: ("current_term", "voted_for", "log", "commit_index"),
}
"""The attributes that the exercises mention."""


def named_arguments(rule: str, arguments: Sequence[object], code: str = "") -> NamedValues:
    """Return the arguments of a call by the names of the rule's parameters.

    An object shows the attributes that the exercise mentions, and all others that the function in ``code``,
    the student's file, can read.
    """
    values: list[tuple[str, object]] = []
    for position, (name, argument) in enumerate(zip(_parameters(rule), arguments, strict=False)):
        if mentioned := _ATTRIBUTES.get(type(argument)):
            fields = [*fields_of(type(argument))]
            read = _attributes_read(code, rule, position) if code else frozenset()
            if read is not None and read <= {*mentioned, *fields}:
                fields = [field for field in fields if field in read]
            shown = dict.fromkeys((*mentioned, *fields))
            values += [(f"{name}.{part}", getattr(argument, part)) for part in shown]
        else:
            values.append((name, argument))
    has_commands = _reads_commands(code)
    return tuple((name, value_text(value, has_commands=has_commands)) for name, value in values)


def _attributes_read(code: str, rule: str, position: int) -> frozenset[str] | None:
    """Return the attributes that a rule reads from a parameter.

    Return None if it could read any, for example because it passes the whole object to a helper.
    """
    functions = (node for node in _tree(code).body if isinstance(node, ast.FunctionDef))
    function = {node.name: node for node in functions}.get(rule)
    if function is None or function.decorator_list:
        return None
    parameters = [*function.args.posonlyargs, *function.args.args]
    if position >= len(parameters):
        return None
    nodes, name = [*ast.walk(function)], parameters[position].arg
    uses = {node for node in nodes if isinstance(node, ast.Name) and node.id == name}
    read = [node.attr for node in nodes if isinstance(node, ast.Attribute) and node.value in uses]
    return frozenset(read) if len(read) == len(uses) else None


def _reads_commands(code: str) -> bool:
    attributes = (node for node in ast.walk(_tree(code)) if isinstance(node, ast.Attribute))
    return any(node.attr in _COMMAND_ATTRIBUTES for node in attributes)


def value_text(value: object, *, has_commands: bool = False) -> str:
    """Return a value as a student would write it in Python. Entries only show commands on request."""
    item_text = partial(value_text, has_commands=has_commands)
    match value:
        case Entry(index=index, term=term, command=command):
            rest = f", command={command!r}" if has_commands else ""
            text = f"Entry(index={index}, term={term}{rest})"
        case Log(snapshot_index=0) if value and has_commands:
            text = f"Log({item_text(tuple(value))})"
        case Log(snapshot_index=0) if value:
            text = f"Log.of_terms({', '.join(str(entry.term) for entry in value)})"
        case tuple([item]):
            text = f"({item_text(item)},)"
        case tuple():
            text = f"({', '.join(map(item_text, value))})"
        case frozenset() | set() if value:
            text = f"{{{', '.join(sorted(map(value_text, value)))}}}"
        case _:
            text = repr(value)
    return elided(text, _MAX_LENGTH)


def call_text(rule: str, arguments: NamedValues) -> str:
    """Return a call on one line, such as ``may_vote(voted_for=1, candidate_id=3)``."""
    return f"{rule}({', '.join(f'{name}={value}' for name, value in arguments)})"


def wrong_call_sentence(rule: str, arguments: Sequence[object], result: object, code: str) -> str:
    """Return a sentence about a wrong result that doesn't give the right one away."""
    call = call_text(rule, named_arguments(rule, arguments, code))
    return f"It returned {value_text(result)} for {call}, which is wrong."


@cache
def _parameters(rule: str) -> tuple[str, ...]:
    return tuple(inspect.signature(correct_rule(rule)).parameters)


@lru_cache(maxsize=2)
def _tree(code: str) -> ast.Module:
    return ast.parse(code)
