"""Proves that one condition on whole numbers implies another, for all values.

The proof assumes the opposite, splits it into cases, and refutes the inequalities of each case.
"""

import ast
from collections.abc import Iterable
from fractions import Fraction
from itertools import pairwise

from raftviz.raft.variants.proofs.inequalities import (
    ONE,
    Inequality,
    Polynomial,
    added,
    at_most_zero,
    is_refuted,
    multiplied,
)
from raftviz.system.immutable import value

_MOST_CASES = 600
_UNIT: Polynomial = {ONE: Fraction(1)}
_SERVERS: Polynomial = {("servers",): Fraction(1)}
"""The only unknown by which a proof can divide, because it is always positive."""

_OPPOSITES: dict[type[ast.cmpop], type[ast.cmpop]] = {
    ast.Lt: ast.GtE,
    ast.GtE: ast.Lt,
    ast.Gt: ast.LtE,
    ast.LtE: ast.Gt,
    ast.Eq: ast.NotEq,
    ast.NotEq: ast.Eq,
}


class _BeyondTheMethodError(Exception):
    """A condition is not linear, or has too many cases."""


@value
class _Group:
    """Formulas of which all must hold, or at least one."""

    needs_all: bool
    parts: tuple["Inequality | _Group", ...]


def implies(premises: Iterable[ast.expr], conclusion: ast.expr) -> bool:
    """Return whether it is proven that the conclusion holds wherever all premises hold."""
    proof = _Proof()
    try:
        opposite = [proof.formula(premise, holds=True) for premise in premises]
        opposite.append(proof.formula(conclusion, holds=False))
        return proof.refutes(proof.definitions, opposite)
    except _BeyondTheMethodError:
        return False


class _Proof:
    """Translates conditions into inequalities, and counts the cases that it examines."""

    def __init__(self) -> None:
        self.definitions: list[Inequality] = []
        """The bounds of the unknowns that stand for the results of ``//``."""
        self._cases = 0

    def refutes(self, known: list[Inequality], formulas: list[Inequality | _Group]) -> bool:
        """Return whether it is proven that the inequalities and the formulas cannot all hold."""
        self._cases += 1
        if self._cases > _MOST_CASES:
            raise _BeyondTheMethodError
        known, pending, choices = list(known), list(formulas), []
        while pending:
            formula = pending.pop()
            if not isinstance(formula, _Group):
                known.append(formula)
            elif formula.needs_all:
                pending += formula.parts
            else:
                choices.append(formula)
        if is_refuted(known):
            return True
        if not choices:
            return False
        first, *others = choices
        return all(self.refutes(known, [*reversed(others), part]) for part in first.parts)

    def formula(self, node: ast.expr, *, holds: bool) -> Inequality | _Group:
        """Return the formula which says that a condition holds, or that it does not hold."""
        match node:
            case ast.Constant(bool(is_true)):
                return _Group(is_true == holds, ())
            case ast.UnaryOp(ast.Not(), operand):
                return self.formula(operand, holds=not holds)
            case ast.BoolOp(operator, operands):
                parts = tuple(self.formula(operand, holds=holds) for operand in operands)
                return _Group(isinstance(operator, ast.And) == holds, parts)
            case ast.Compare(first, operators, others):
                relations = [type(op) if holds else _OPPOSITES[type(op)] for op in operators]
                pairs = zip(pairwise([first, *others]), relations, strict=True)
                return _Group(holds, tuple(self._comparison(*pair, op) for pair, op in pairs))
        raise _BeyondTheMethodError

    def _comparison(
        self, left: ast.expr, right: ast.expr, relation: type[ast.cmpop]
    ) -> Inequality | _Group:
        excess, _ = self._fraction(ast.BinOp(left, ast.Sub(), right))
        is_strict = relation in (ast.Lt, ast.Gt, ast.NotEq)
        below = at_most_zero(excess, is_strict=is_strict)
        above = at_most_zero(added({}, excess, -1), is_strict=is_strict)
        if relation in (ast.Eq, ast.NotEq):
            return _Group(relation is ast.Eq, (below, above))
        return below if relation in (ast.Lt, ast.LtE) else above

    def _fraction(self, node: ast.expr) -> tuple[Polynomial, Polynomial]:
        """Return a number as a numerator and a denominator. The denominator is positive."""
        match node:
            case ast.Constant(int(number)):
                return added({}, _UNIT, number), _UNIT
            case ast.Name(name):
                return {(name,): Fraction(1)}, _UNIT
            case ast.UnaryOp(ast.USub(), operand):
                return self._fraction(ast.BinOp(ast.Constant(0), ast.Sub(), operand))
            case ast.BinOp(left, operator, right):
                return self._calculated(self._fraction(left), operator, self._fraction(right))
        raise _BeyondTheMethodError

    def _calculated(
        self,
        left: tuple[Polynomial, Polynomial],
        operator: ast.operator,
        right: tuple[Polynomial, Polynomial],
    ) -> tuple[Polynomial, Polynomial]:
        denominator = multiplied(left[1], right[1])
        if isinstance(operator, ast.Mult):
            return multiplied(left[0], right[0]), denominator
        first, second = multiplied(left[0], right[1]), multiplied(right[0], left[1])
        if isinstance(operator, ast.Add | ast.Sub):
            return added(first, second, 1 if isinstance(operator, ast.Add) else -1), denominator
        if second.keys() == {ONE}:
            quotient = multiplied(first, {ONE: 1 / second[ONE]})
            return quotient if isinstance(operator, ast.Div) else self._floor(quotient), _UNIT
        if second == _SERVERS and isinstance(operator, ast.Div):
            return first, second
        raise _BeyondTheMethodError

    def _floor(self, number: Polynomial) -> Polynomial:
        """Return an unknown that stands for the number, rounded down."""
        if number.keys() <= {ONE}:
            return added({}, _UNIT, number.get(ONE, Fraction()) // 1)
        floor: Polynomial = {(f"floor {len(self.definitions)}",): Fraction(1)}
        self.definitions.append(at_most_zero(added(floor, number, -1)))
        above = added(floor, _UNIT)
        self.definitions.append(at_most_zero(added(number, above, -1), is_strict=True))
        return floor
