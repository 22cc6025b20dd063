"""Parse a condition that a user writes for a rule, such as ``votes > servers / 2``.

All names in such a condition stand for whole numbers, and all calculations are exact.
"""

import ast
import re
from collections.abc import Callable, Mapping, Sequence
from fractions import Fraction
from functools import lru_cache
from itertools import pairwise
from operator import itemgetter, mod, neg, not_
from typing import Any

from raftviz.raft.variants.condition_hints import merged_names_text, name_hint
from raftviz.raft.variants.condition_spelling import merged_names, respelled
from raftviz.system import condition_syntax as syntax
from raftviz.system.condition_syntax import ARITHMETIC, COMPARISONS, PartError
from raftviz.system.input_errors import ScriptError
from raftviz.system.word_lists import listed

Values = tuple[int, ...]
"""The value of each name of a rule, in the order of the names."""

Names = Mapping[str, str]
"""What each name of a rule stands for."""

_NO_COMMENT = "“//” means division. To start a comment, use “#”"
_SECTION_COMMENT = re.compile(r"//\s*[3-8]\.[1-9]\s*$")
"""A comment such as ``// 5.1``, which names a section of the paper or the dissertation."""

_UNCLEAR_SHIFT = "Go evaluates “>>” before “+” and “-”, but other languages don't. Add parentheses"
_SHIFT_IN_GO = re.compile(r"[-+] ?[a-z]\w*>>")
"""A sum such as ``1 + servers>>1``, with the spaces of Go, in which the shift comes first."""

_MOST_DIGITS = 9
"""The maximum number of digits of a number, before and after its decimal point."""

MAJORITY = "servers // 2 + 1"
"""What the name ``majority`` stands for, in the rules that have the name ``servers``."""

_FUNCTIONS: Mapping[str, Callable[..., Any]] = {"min": min, "max": max, "abs": abs, "int": int}
"""The functions of a checked tree. The others are replaced by arithmetic."""

_FUNCTION_NAMES = (*_FUNCTIONS, "floor", "ceil", "float")
_OPERATORS: Mapping[type, Callable[..., Any]] = {
    **ARITHMETIC,
    ast.Div: Fraction,
    ast.Mod: mod,
    ast.Not: not_,
    ast.USub: neg,
}


def parse_rule_condition(typed: str, names: Names) -> tuple[str, ast.expr]:
    """Return the usual spelling of a condition, and its tree without fractions and pairs.

    Raises ScriptError. Its ``column`` is the position of the mistake in ``typed``.
    """
    syntax.check_length(typed)
    text = respelled(typed, (*syntax.KEYWORDS, *_FUNCTION_NAMES, *_with_majority(names)))
    # Python can read “a ? b : c” as “a if b else c”. The first two parts change places afterwards.
    has_question = "?" in text and "else" not in text
    if has_question:
        text = text.replace("?", " if ").replace(":", " else ")
    try:
        tree = syntax.syntax_tree(text)
    except syntax.SYNTAX_ERRORS as error:
        offset = (getattr(error, "offset", 0) or len(text)) - 1
        raise _located("can't read the condition", typed, text, offset, names) from error
    syntax.check_size(tree)
    for node in ast.walk(tree):
        if has_question and isinstance(node, ast.IfExp):
            node.test, node.body = node.body, node.test
    try:
        checked = _truth(tree, names)
    except PartError as error:
        raise _located(error.cause, typed, text, error.node.col_offset, names) from error
    text = syntax.text_of(tree).replace("True", "true").replace("False", "false")
    syntax.check_length(text)  # a saved run contains this text, and it can have more spaces
    return text, checked


def check_one_meaning(typed: str, names: Names) -> None:
    """Raise ScriptError if a readable condition may mean something else in the code from which it comes."""
    known = _with_majority(names)
    if merged := merged_names(typed, tuple(known)):
        place = re.search(rf"(?<![\w.]){re.escape(merged[1].typed)}", typed)
        cause = merged_names_text(*merged, known)
        raise _located(cause, typed, typed, place.start() if place else 0, names)
    if _SECTION_COMMENT.search(respelled(typed, ())):
        raise _located(_NO_COMMENT, typed, typed, typed.rfind("//"), names)
    if _SHIFT_IN_GO.search(respelled(typed, ())):
        raise _located(_UNCLEAR_SHIFT, typed, typed, typed.find(">>"), names)


def _with_majority(names: Names) -> Names:
    return {**names, "majority": MAJORITY} if "servers" in names else names


def _located(cause: str, typed: str, text: str, offset: int, names: Names) -> ScriptError:
    """Return the error for a mistake at ``offset`` in ``text``, which is ``typed`` with the usual spelling."""
    import difflib  # noqa: PLC0415 - only needed after an error

    blocks = difflib.SequenceMatcher(None, text, typed, autojunk=False).get_opcodes()
    places = (min(start + offset - at, stop) for _, at, end, start, stop in blocks if offset < end)
    column = next(places, 0) + 1
    message = f"at character {column}: {cause}. You can use the names {listed(names)}"
    return ScriptError(message, column=column)


def _truth(node: ast.expr, names: Names) -> ast.expr:
    """Return the checked tree of a part that must be true or false."""
    match node:
        case ast.Constant(value=bool()):
            return node
        case ast.BoolOp():
            return ast.BoolOp(node.op, [_truth(part, names) for part in node.values])
        case ast.UnaryOp(op=ast.Not()):
            return ast.UnaryOp(node.op, _truth(node.operand, names))
        case ast.IfExp(test, body, other):
            return ast.IfExp(_truth(test, names), _truth(body, names), _truth(other, names))
        case ast.Compare() if all(type(relation) in COMPARISONS for relation in node.ops):
            return _comparison(node, names)
        case ast.Compare():
            raise syntax.not_allowed(node)
    _number(node, names)
    raise syntax.not_a_condition(node)


def _comparison(node: ast.Compare, names: Names) -> ast.expr:
    """Return the checked tree of a comparison. Of two pairs, the first numbers decide unless they are equal."""
    match node:
        case ast.Compare(ast.Tuple([a, b]), [relation], [ast.Tuple([c, d])]):
            a, b, c, d = (_number(part, names) for part in (a, b, c, d))
            differs, equal = (ast.Compare(a, [test], [c]) for test in (ast.NotEq(), ast.Eq()))
            by_first = ast.BoolOp(ast.And(), [differs, ast.Compare(a, [relation], [c])])
            by_second = ast.BoolOp(ast.And(), [equal, ast.Compare(b, [relation], [d])])
            return ast.BoolOp(ast.Or(), [by_first, by_second])
    first, *others = (_number(part, names) for part in (node.left, *node.comparators))
    return ast.Compare(first, node.ops, others)


def _number(node: ast.expr, names: Names) -> ast.expr:
    """Return the checked tree of a part that must be a number."""
    match node:
        case ast.Name(id=name) if name in names:
            return node
        case ast.Name(id="majority") if "servers" in names:
            return syntax.syntax_tree(MAJORITY)
        case ast.Name(id=name):
            raise PartError(f"unknown name “{name}”" + name_hint(name, _with_majority(names)), node)
        case ast.Constant(value=bool()) | ast.Compare() | ast.BoolOp() | ast.UnaryOp(op=ast.Not()):
            raise syntax.not_a_number(node)
        case ast.Constant(value=int() | float() as number):
            if number >= 10**_MOST_DIGITS or number != round(number, _MOST_DIGITS):
                raise PartError(f"this number has more than {_MOST_DIGITS} digits", node)
            above, below = map(ast.Constant, Fraction(str(number)).as_integer_ratio())
            return above if below.value == 1 else ast.BinOp(above, ast.Div(), below)
        case ast.IfExp(test, body, other):
            return ast.IfExp(_truth(test, names), _number(body, names), _number(other, names))
        case ast.Call(ast.Name(name), _, []) if name in _FUNCTION_NAMES:
            return _call(name, node, names)
        case ast.Attribute() | ast.Call(_, [], []):
            hint = name_hint(syntax.text_of(node), names)
            raise PartError(syntax.not_allowed(node).cause + hint, node)
    return _calculation(node, names)


def _calculation(node: ast.expr, names: Names) -> ast.expr:
    """Return the checked tree of an arithmetic operator and its operands."""
    match node:
        case ast.UnaryOp(op=ast.USub()):
            return ast.UnaryOp(node.op, _number(node.operand, names))
        case ast.BinOp(_, ast.FloorDiv(), ast.Name("majority") as comment):
            raise PartError(_NO_COMMENT, comment)
        case ast.BinOp(left, ast.RShift(), ast.Constant(1)):
            return ast.BinOp(_number(left, names), ast.FloorDiv(), ast.Constant(2))
        case ast.BinOp() if type(node.op) in _OPERATORS:
            left, right = _number(node.left, names), _number(node.right, names)
            if isinstance(node.op, ast.Mod) and not (
                isinstance(right, ast.Constant) and right.value
            ):
                raise PartError(
                    "“%” needs a constant whole number above 0, as in “% 2”", node.right
                )
            return ast.BinOp(left, node.op, right)
    raise syntax.not_allowed(node)


def _call(name: str, node: ast.Call, names: Names) -> ast.expr:
    """Return the checked tree of a function's result."""
    numbers, takes_several = [_number(part, names) for part in node.args], name in ("min", "max")
    if not numbers or takes_several != (len(numbers) > 1):
        wanted = "at least two numbers" if takes_several else "one number"
        raise PartError(f"“{name}” needs {wanted}", node)
    match name:
        case "float":
            return numbers[0]
        case "floor":
            return ast.BinOp(numbers[0], ast.FloorDiv(), ast.Constant(1))
        case "ceil":
            return ast.UnaryOp(ast.USub(), ast.BinOp(numbers[0], ast.FloorDiv(), ast.Constant(-1)))
    return ast.Call(node.func, numbers, [])


def evaluator(tree: ast.expr, names: Sequence[str]) -> Callable[[Values], bool]:
    """Return a function that says whether a checked condition holds. A division by zero makes it false."""
    evaluate = _compiled(tree, names)

    @lru_cache(maxsize=1024)
    def holds(values: Values) -> bool:
        try:
            return bool(evaluate(values))
        except ZeroDivisionError:
            return False

    return holds


def _function_of(node: ast.UnaryOp | ast.BinOp | ast.Call) -> Callable[..., Any]:
    if isinstance(node, ast.Call):
        return _FUNCTIONS[syntax.text_of(node.func)]
    return _OPERATORS[type(node.op)]


def _compiled(node: ast.expr, names: Sequence[str]) -> Callable[[Values], Any]:
    """Return a function that calculates the value of a checked part."""
    children = node.args if isinstance(node, ast.Call) else ast.iter_child_nodes(node)
    parts = [_compiled(part, names) for part in children if isinstance(part, ast.expr)]
    match node:
        case ast.Name():
            return itemgetter(names.index(node.id))
        case ast.Constant(value=constant):
            return lambda _: constant
        case ast.IfExp():
            return lambda values: parts[1 if parts[0](values) else 2](values)
        case ast.BoolOp():
            combine = all if isinstance(node.op, ast.And) else any
            return lambda values: combine(part(values) for part in parts)
        case ast.UnaryOp() | ast.BinOp() | ast.Call():
            calculate = _function_of(node)
            return lambda values: calculate(*[part(values) for part in parts])
    assert isinstance(node, ast.Compare)
    links = [
        (COMPARISONS[type(op)], *pair) for op, pair in zip(node.ops, pairwise(parts), strict=True)
    ]
    return lambda values: all(compare(a(values), b(values)) for compare, a, b in links)
