"""Read a student's Python file, find the rules in it, and load one of them.

``find_rules`` only compiles the file. ``load_rule`` executes it, so call ``load_rule`` only in the process
that ``protect_process`` protects.
"""

import ast
import inspect
import re
import sys
import warnings
from collections.abc import Callable, Collection, Iterator
from pathlib import Path
from traceback import walk_tb
from types import ModuleType
from typing import Any

import attrs

from raftviz.core.sim.message_rules import MESSAGE_RULES, correct_rule
from raftviz.raft.rules import Rules
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.system.plurals import counted
from raftviz.system.text_file import decode_text
from raftviz.system.text_rules import elided
from raftviz.teaching.write_raft.exercises import EXERCISES, NAMES

NESTED_TOO_DEEPLY = "the code is nested too deeply"
"""The reason if Python has too little memory for its parser."""

UNKNOWN_REASON = "check the spelling and punctuation on this line"
"""The reason for all mistakes that only some versions of Python can name."""

_REASONS = {
    r"nested|too many levels of indentation": NESTED_TOO_DEEPLY,
    r"null bytes": "the file contains a null byte",
    r"forgot a comma": "this line may be missing a comma",
    r"you meant ['\"]==": "“=” assigns a value. To compare two values, use “==”",
    r"^expected ':'": "this line is missing a colon (“:”)",
    r"^'(.)' was never closed": r"this “\1” is never closed",
    r"unmatched '(.)'": r"this “\1” has no opening bracket",
    r"'(.)' does not match opening parenthesis '(.)'": r"the closing “\1” doesn't match the opening “\2”",
    r"^unterminated": "a string is missing its closing quotation mark",
    r"^expected an indented block": "after a line that ends with “:”, the next line must be indented",
    r"^unindent does not match": "this line's indentation doesn't match any earlier line",
    r"^unexpected indent": "this line is indented too far",
    r"tabs and spaces": "indent with either spaces or tabs, not both",
    r"^'(return|yield|await)' outside": r"“\1” must be inside a function",
    r"^'(break|continue)' ": r"“\1” must be inside a loop",
    r"^duplicate \w+ '(.+)' in function": r"two parameters are both named “\1”",
    r"default (argument )?follows": "parameters with default values must come last",
    r"^invalid character '(.)' \((.+)\)": r"Python doesn't recognize the character \1 (\2), so replace it",
    r"^invalid non-printable character (.+)": r"delete the invisible character \1",
    r"^Missing parentheses in call to '(\w+)'": r"“\1” needs parentheses around its arguments",
    r"^positional argument follows": "in a function call, keyword arguments must come last",
    r"^expected 'except'": "a “try” block needs an “except” or “finally” after it",
}
"""Our sentences, by a regular expression that matches the text of every Python version."""

_SLIPS = {
    r"===|!==": "compare two values with “==” or “!=”",
    r"=>": "write “>=” instead of “=>”",
    r"=<": "write “<=” instead of “=<”",
    r"<>|=!": "write “!=” for “is not equal to”",
    r"&&": "write “and” instead of “&&”",
    r"\|\|": "write “or” instead of “||”",
    r"!(?!=)": "write “not” instead of “!”",
    r"\belse +if\b": "write “elif” instead of “else if”",
}
"""Our sentences for what Python doesn't name, by a regular expression that matches the line's code."""

_STRING_OR_COMMENT = re.compile(r"""(["']).*?(\1|$)|#.*""")


def reason_of(error: Exception) -> str:
    """Return why ``compile`` raised this exception. The text is the same in all Python versions."""
    if isinstance(error, MemoryError | RecursionError):
        return NESTED_TOO_DEEPLY
    code = _STRING_OR_COMMENT.sub('""', getattr(error, "text", None) or "")
    for pattern, reason in _SLIPS.items():
        if re.search(pattern, code):
            return reason
    text = getattr(error, "msg", str(error))
    for pattern, reason in _REASONS.items():
        if found := re.search(pattern, text):
            return found.expand(reason)
    return UNKNOWN_REASON


_FIELDS = tuple(attrs.fields_dict(Rules))
RULE_NAMES = (*_FIELDS[: _FIELDS.index("first_write") + 1], *MESSAGE_RULES)
"""The rules that a student can write.

A file may use any other name for a helper, so only add a name that no helper would plausibly have.
"""

MAX_SIZE = 10**6
"""The maximum size of a student's file in bytes."""

_MOST_CHARACTERS = 200
"""The maximum number of characters that an error message shows of an exception's text."""

_READS_INPUT = "this code reads input, but a rule can only use its arguments"

_SENTENCES = {
    "BdbQuit": _READS_INPUT,
    "EOFError": _READS_INPUT,
    "MemoryError": "this code uses too much memory",
    "RecursionError": "this function calls itself too many times",
    "SystemExit": "this code exits the program. A rule must return a value instead",
}
"""Explanations for students, by the name of the exception. Python's own texts for these exceptions
are missing or unclear.
"""


class RuleFileError(Exception):
    """A student's file cannot be read. The message contains the name of the file, and often the line."""


class RuleError(Exception):
    """A student's rule cannot be used, for example because it raises an exception.

    ``line`` is the line of the mistake in the student's file.
    """

    def __init__(self, message: str, line: int) -> None:
        super().__init__(message)
        self.line = line


@attrs.frozen
class WrittenRule:
    """A rule in a student's file: its name, its line, and whether the student has begun to write it."""

    name: str
    line: int
    is_written: bool


def read_rules(path: Path) -> str:
    """Return the text of a student's file. Raises RuleFileError."""
    try:
        with path.open("rb") as file:
            data = file.read(MAX_SIZE + 1)
    except (OSError, ValueError) as error:
        reason = getattr(error, "strerror", None) or error
        raise RuleFileError(f"can't read {path}: {reason}") from error
    try:
        return decode_text(data, MAX_SIZE, "rules file")
    except ScriptError as error:
        raise RuleFileError(f"{path}: {error}") from error


def find_rules(text: str, file_name: str) -> list[WrittenRule]:
    """Return the rules that a file defines, without executing it.

    Raises RuleFileError if the text is not valid Python, or if it defines no rule.
    """
    try:
        with warnings.catch_warnings(action="ignore"):
            tree = ast.parse(text, file_name)
            compile(text, file_name, "exec", dont_inherit=True)
    except (SyntaxError, ValueError, RecursionError, MemoryError) as error:
        line = getattr(error, "lineno", None) or 1
        raise RuleFileError(
            f"{file_name}, line {line}: this isn't valid Python: {reason_of(error)}"
        ) from error
    found: dict[str, WrittenRule] = {}
    others: list[str] = []
    for name, node in _definitions(tree):
        if name in RULE_NAMES and not _is_helper(name, node, tree):
            found[name] = WrittenRule(name, node.lineno, _is_written(node))
        else:
            others.append(name)
    if not found:
        hint = next(filter(None, (did_you_mean(name, RULE_NAMES) for name in others)), "")
        raise RuleFileError(
            f"{file_name} doesn't define any Raft rules, such as “log_is_up_to_date”{hint or '.'}"
        )
    return list(found.values())


def _definitions(tree: ast.Module) -> Iterator[tuple[str, ast.stmt]]:
    """Yield the functions, classes and variables at the top level of a module."""
    for node in tree.body:
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef):
            yield node.name, node
        elif isinstance(node, ast.Assign | ast.AnnAssign):
            targets = node.targets if isinstance(node, ast.Assign) else [node.target]
            yield from (
                (expression.id, node) for expression in targets if isinstance(expression, ast.Name)
            )


def _is_helper(name: str, node: ast.stmt, tree: ast.Module) -> bool:
    """Return whether a student's helper happens to have the name of a rule without an exercise."""
    calls = (part for part in ast.walk(tree) if isinstance(part, ast.Call))
    if name in EXERCISES or all(ast.unparse(call.func) != name for call in calls):
        return False
    parameters = [part.arg for part in ast.walk(node) if isinstance(part, ast.arg)]
    expected = [*inspect.signature(correct_rule(name)).parameters]
    return parameters[: len(expected)] != expected


def _is_written(node: ast.stmt) -> bool:
    """Return whether a function contains more than a docstring and ``raise NotImplementedError``."""
    if not isinstance(node, ast.FunctionDef):
        return True
    body = node.body[1:] if ast.get_docstring(node) is not None else node.body
    return any(not _is_placeholder(statement) for statement in body)


def _is_placeholder(statement: ast.stmt) -> bool:
    if isinstance(statement, ast.Raise) and statement.exc is not None:
        return "NotImplementedError" in ast.dump(statement.exc)
    is_constant = isinstance(statement, ast.Expr) and isinstance(statement.value, ast.Constant)
    return is_constant or isinstance(statement, ast.Pass)


def load_rule(text: str, file_name: str, name: str, line: int = 1) -> Callable[..., Any]:
    """Execute a student's file and return the rule that begins in this line. Raises RuleError."""
    module = ModuleType("student_rules")
    space = vars(module)
    space.update(NAMES, __file__=file_name)
    sys.modules[module.__name__] = module  # A dataclass looks for its module there.
    try:
        exec(compile(text, file_name, "exec", dont_inherit=True), space)
    except BaseException as error:  # noqa: BLE001 - a student's code can raise anything
        raise error_in_file(error, file_name, line) from None
    finally:
        sys.modules.pop(module.__name__, None)
    function = space.get(name)
    if not callable(function) or inspect.isclass(function):
        raise RuleError(f"{name} must be a function", line)
    if any(is_special(function) for is_special in _SPECIAL_FUNCTIONS):
        raise RuleError(f"{name} must be a regular function, without “async” or “yield”", line)
    expected = inspect.signature(correct_rule(name))
    try:
        inspect.signature(function).bind(*expected.parameters)
    except (TypeError, ValueError):
        parameters = ", ".join(expected.parameters) or "no parameters"
        count = counted(len(expected.parameters), "parameter")
        raise RuleError(f"{name} must take {count}: {parameters}", line) from None
    return function  # type: ignore[no-any-return]


_SPECIAL_FUNCTIONS = (
    inspect.iscoroutinefunction,
    inspect.isgeneratorfunction,
    inspect.isasyncgenfunction,
)


def error_in_file(error: BaseException, file_name: str, line: int) -> RuleError:
    """Return a RuleError for an exception, with the last line in the student's file that led to it.

    If no line of this file led to the exception, use ``line``, in which the rule begins.
    """
    function = ""
    for frame, at in walk_tb(error.__traceback__):
        if frame.f_code.co_filename == file_name:
            line, function = at, frame.f_code.co_name
    told = _text_of(error)
    if isinstance(error, NotImplementedError) and not told:
        return RuleError(f"{function} hasn't been written yet", line)
    kind = type(error).__name__
    return RuleError(_SENTENCES.get(kind) or (f"{kind}: {told}" if told else kind), line)


def _text_of(error: BaseException) -> str:
    """Return the text of an exception, with a suggestion for a misspelled attribute."""
    try:
        text = str(error)
        if isinstance(error, AttributeError) and error.name:
            text += did_you_mean(error.name, dir(error.obj))
    except BaseException:  # noqa: BLE001 - the exception can belong to the student's code
        return ""
    return elided(text, _MOST_CHARACTERS)


def changed_rules(before: str, after: str, rules: Collection[str]) -> set[str]:
    """Return which of these rules can behave differently in two versions of a student's file.

    These are the rules whose code has changed, and all rules that use such a rule. If any other code
    has changed, such as a function that the rules call, return all rules. Both texts must be valid
    Python.
    """
    old, new = _code_by_name(before, rules), _code_by_name(after, rules)
    changed = {name for name in (*rules, "") if old.get(name) != new.get(name)}
    names = {name: _names_in(nodes) for name, nodes in _nodes_by_name(after, rules).items()}
    while "" not in changed:
        users = {name for name, used in names.items() if used & changed} - changed
        if not users:
            return changed
        changed |= users
    return set(rules)


def _code_by_name(text: str, rules: Collection[str]) -> dict[str, str]:
    """Return the code of each rule in a file, by the name of the rule. Comments are omitted.

    The key "" contains all other code.
    """
    return {
        name: "".join(map(ast.dump, nodes)) for name, nodes in _nodes_by_name(text, rules).items()
    }


def _nodes_by_name(text: str, rules: Collection[str]) -> dict[str, list[ast.stmt]]:
    found: dict[str, list[ast.stmt]] = {}
    for node in ast.parse(text).body:
        name = node.name if isinstance(node, ast.FunctionDef) and node.name in rules else ""
        found.setdefault(name, []).append(node)
    return found


def _names_in(nodes: list[ast.stmt]) -> set[str]:
    """Return all names that this code uses."""
    return {part.id for node in nodes for part in ast.walk(node) if isinstance(part, ast.Name)}
