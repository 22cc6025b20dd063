"""The syntax that all conditions share: those of scenarios and lessons, and those that change a rule.

A condition is written like a Python expression. Python only builds its syntax tree and never runs it. Each kind
of condition gives the tree a meaning, and rejects all nodes that it does not know.
"""

import ast
import operator
import re
import warnings
from collections.abc import Callable, Mapping
from typing import Any

from raftviz.system.input_errors import ScriptError
from raftviz.system.plain_text import plain

MAX_CONDITION = 500
"""The maximum length of a condition, in characters."""

_MAX_NODES = 100

SYNTAX_ERRORS = (SyntaxError, ValueError, RecursionError, MemoryError)
"""The errors that Python raises for a text that is no expression."""

COMPARISONS: Mapping[type, Callable[[Any, Any], Any]] = {
    ast.Eq: operator.eq,
    ast.NotEq: operator.ne,
    ast.Lt: operator.lt,
    ast.LtE: operator.le,
    ast.Gt: operator.gt,
    ast.GtE: operator.ge,
}

ARITHMETIC: Mapping[type, Callable[[Any, Any], Any]] = {
    ast.Add: operator.add,
    ast.Sub: operator.sub,
    ast.Mult: operator.mul,
    ast.Div: operator.truediv,
    ast.FloorDiv: operator.floordiv,
}

KEYWORDS = ("and", "or", "not", "True", "False")

OTHER_OPERATORS = (
    (r"=>", ">="),
    (r"=<", "<="),
    (r"<>", "!="),
    (r"\s*&&\s*", " and "),
    (r"\s*\|\|\s*", " or "),
    (r"!(?!=)\s*", "not "),
    (r"(?<![=!<>])=(?!=)", "=="),
)
"""A regular expression for each operator of other languages, and the operator that it means."""

_IDENTIFIER = re.compile(r"[^\W\d]\w*")
_SIGNS = str.maketrans("×·÷", "**/")


class PartError(ScriptError):
    """An error in the part ``node`` of a condition."""

    def __init__(self, cause: str, node: ast.expr) -> None:
        super().__init__(cause)
        self.node = node


def check_length(text: str) -> None:
    """Raise ScriptError if the text of a condition is too long."""
    if len(text) > MAX_CONDITION:
        raise ScriptError(f"the condition is longer than {MAX_CONDITION} characters")


def check_size(tree: ast.expr) -> None:
    """Raise ScriptError if a condition has so many parts that it would slow a simulation down."""
    if sum(1 for _ in ast.walk(tree)) >= _MAX_NODES:
        raise ScriptError(f"the condition has more than {_MAX_NODES} names, numbers, and operators")


def with_usual_spelling(text: str, spelling: Callable[[str], str]) -> str:
    """Return a part of a condition with ASCII characters, and with the ``spelling`` of each word."""
    return _IDENTIFIER.sub(lambda word: spelling(word[0]), plain(text.translate(_SIGNS)))


def syntax_tree(text: str) -> ast.expr:
    """Return the syntax tree of a condition. Raises one of ``SYNTAX_ERRORS``."""
    with warnings.catch_warnings(action="ignore"):
        return ast.parse(text.strip() or "?", mode="eval").body


def text_of(node: ast.expr) -> str:
    """Return a part of a condition as text."""
    return ast.unparse(node).replace("'", '"')


def not_allowed(node: ast.expr) -> PartError:
    """Return the error for a part of Python that conditions do not have."""
    return PartError(f"“{ast.unparse(node)}” isn't allowed in a condition", node)


def not_a_number(node: ast.expr) -> PartError:
    """Return the error for a part that stands in the place of a number."""
    return PartError(f"“{text_of(node)}” isn't a number", node)


def not_a_condition(node: ast.expr) -> PartError:
    """Return the error for a number that stands in the place of a condition."""
    return PartError(f"“{text_of(node)}” is a number, but a condition must be true or false", node)
