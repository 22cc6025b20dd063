"""Read the bugs from which a lesson draws one, and insert the drawn bug into the lesson."""

import re

import attrs

from raftviz.core.scenario.syntax_tree import ActionStatement, NumberedStatement
from raftviz.core.sim.actions.types import VariantAction
from raftviz.raft.variants import VARIANTS
from raftviz.system.input_errors import did_you_mean
from raftviz.teaching.lessons.parsing.outline import FrontMatter

_PLACEHOLDER = re.compile(r"(\bvariant(?:-on |-off |:)|\{write\} )hidden\b")
"""The places in a lesson where the word ``hidden`` stands for the name of the hidden bug."""


def read_candidates(head: FrontMatter) -> tuple[str, ...]:
    """Return the bugs that the line ``variant: hidden …`` lists. Raises ScriptError.

    A student must find one of these bugs.
    """
    first, *names = head.words("variant", " ").split(" ")
    if not head.has("variant"):
        return ()
    if first != "hidden" or not names:
        message = (
            "expected “hidden” followed by bug names, as in “variant: hidden no_log_check no_sessions”. To "
            "turn on one specific bug, put “variant-on NAME” in “start”"
        )
        raise head.error(message, "variant")
    for name in names:
        if name not in VARIANTS:
            raise head.error(f"unknown bug “{name}”" + did_you_mean(name, VARIANTS), "variant")
    return tuple(names)


def with_drawn_name(line: str, variant: str) -> str:
    """Return a line of a lesson with the name of the hidden bug instead of the word ``hidden``."""
    return _PLACEHOLDER.sub(lambda found: found[1] + variant, line)


def without_name(placed: NumberedStatement) -> NumberedStatement:
    """If a statement enables or disables a bug, return a copy that does not show the bug's name.

    Return all other statements unchanged.
    """
    statement = placed.statement
    if not isinstance(statement, ActionStatement) or not isinstance(statement.act, VariantAction):
        return placed
    act = attrs.evolve(statement.act, is_named=False)
    return NumberedStatement(attrs.evolve(statement, act=act), placed.line)
