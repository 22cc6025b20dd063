"""Find out whether conditions mean something else in Go, Java or C, where ``5 / 2`` is 2."""

import ast
from collections.abc import Iterator, Sequence
from itertools import islice, product

from raftviz.raft.variants import CONDITION_RULES, Variant, WrittenCondition, variant_named
from raftviz.raft.variants.condition_parser import Values
from raftviz.raft.variants.proofs.quorums import SIZES
from raftviz.raft.variants.proofs.stricter_rules import FACTS, implies_condition
from raftviz.system.condition_syntax import syntax_tree, text_of
from raftviz.system.input_errors import ScriptError

_MOST_TRIALS = 50_000
_SMALL_NUMBERS = (1, 2, 3, 4, 0, -1)


def rounded_changes(changes: Sequence[str], servers: int | None = None) -> tuple[str, ...] | None:
    """Return the changes with whole-number division, or None if no values are found for which it matters.

    With ``servers``, only this size counts.
    """
    rounded = tuple(_rounded_change(change, servers) for change in changes)
    return None if rounded == tuple(changes) else rounded


def _rounded_change(change: str, servers: int | None) -> str:
    exact = variant_named(change).condition
    if exact is None:
        return change
    try:
        rounded, toward_zero = (_rounded(exact, is_down=is_down) for is_down in (True, False))
    except ScriptError:  # The condition has become longer than a condition can be.
        return change
    # These languages round toward zero. “//” is easier to read, and differs only for negative numbers.
    if _differ(rounded, toward_zero, servers):
        rounded = toward_zero
    return Variant.of_condition(rounded).name if _differ(exact, rounded, servers) else change


def _rounded(condition: WrittenCondition, *, is_down: bool) -> WrittenCondition:
    """Return a condition in which each quotient of whole numbers is rounded down, or else toward zero."""

    class Rounding(ast.NodeTransformer):
        def visit_BinOp(self, node: ast.BinOp) -> ast.expr:
            self.generic_visit(node)
            if not isinstance(node.op, ast.Div) or _is_float(node):
                return node
            if is_down:
                return ast.BinOp(node.left, ast.FloorDiv(), node.right)
            return ast.Call(ast.Name("int"), [node], [])

    tree = Rounding().visit(syntax_tree(condition.text))
    return WrittenCondition.parse(condition.rule, text_of(tree))


def _is_float(node: ast.AST) -> bool:
    """Return whether a part has a floating-point type in Java or C."""
    match node:
        case ast.Constant(float()) | ast.Call(ast.Name("float" | "floor" | "ceil")):
            return True
        case ast.Call(ast.Name("int")) | ast.Compare():
            return False
    return any(map(_is_float, ast.iter_child_nodes(node)))


def _differ(first: WrittenCondition, second: WrittenCondition, servers: int | None) -> bool:
    """Return whether possible values are found for which only one of two conditions holds."""
    if first == second or (
        implies_condition(first, second, servers) and implies_condition(second, first, servers)
    ):
        return False
    return any(first.holds(values) != second.holds(values) for values in _trials(first, servers))


def _trials(condition: WrittenCondition, servers: int | None) -> Iterator[Values]:
    """Yield possible values: all counts, and terms and indexes that are small or near the condition's numbers."""
    constants = (node.value for node in ast.walk(condition.tree) if isinstance(node, ast.Constant))
    written = {1, *(number for number in constants if isinstance(number, int))}
    near = sorted({first * second + 1 for first in written for second in written})
    numbers = tuple(dict.fromkeys((*_SMALL_NUMBERS, *near)))
    sizes: Sequence[int] = (servers,) if servers else SIZES
    counts = range(max(sizes) + 1)
    ranges = {"servers": sizes, "votes": counts, "copies": counts}
    facts = [WrittenCondition.parse(condition.rule, fact) for fact in FACTS[condition.rule]]
    # The first names of a rule matter most, so they change fastest.
    choices = [ranges.get(name, numbers) for name in CONDITION_RULES[condition.rule].names]
    trials = (values[::-1] for values in islice(product(*reversed(choices)), _MOST_TRIALS))
    return (values for values in trials if all(fact.holds(values) for fact in facts))
