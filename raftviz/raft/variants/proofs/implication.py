"""Proves that one condition on whole numbers implies another, for all values.

The proof assumes the opposite, splits it into cases, and refutes the inequalities of each case.
"""

import ast
from collections.abc import Iterable
from fractions import Fraction
from functools import partial, reduce
from itertools import pairwise
from math import lcm

import attrs

from raftviz.raft.variants.proofs.inequalities import (
    ONE,
    Inequality,
    Polynomial,
    Product,
    added,
    at_most_zero,
    is_refuted,
    multiplied,
)

_Ratio = tuple[Polynomial, Polynomial]
"""A number as a numerator and a denominator. The denominator is positive."""

_MOST_CASES = 600
_MOST_FORMULAS = 2000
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


@attrs.frozen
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
        return proof.refutes([], [*proof.definitions, *opposite])
    except _BeyondTheMethodError:
        return False


class _Proof:
    """Translates conditions into inequalities, and counts the cases that it examines."""

    def __init__(self) -> None:
        self.definitions: list[Inequality | _Group] = []
        """What is true of the unknowns that stand for results, such as those of ``//`` and ``min``."""
        self._floors: dict[frozenset[tuple[Product, Fraction]], Polynomial] = {}
        self._cases = self._formulas = 0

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
        self._formulas += 1
        if self._formulas > _MOST_FORMULAS:
            raise _BeyondTheMethodError
        match node:
            case ast.Constant(bool(is_true)):
                return _Group(is_true == holds, ())
            case ast.UnaryOp(ast.Not(), operand):
                return self.formula(operand, holds=not holds)
            case ast.BoolOp(operator, operands):
                parts = tuple(self.formula(operand, holds=holds) for operand in operands)
                return _Group(isinstance(operator, ast.And) == holds, parts)
            case ast.IfExp(test, body, other):
                outcomes = (self.formula(part, holds=holds) for part in (body, other))
                return _by_cases(self._true_and_false(test), outcomes)
            case ast.Compare(first, operators, others):
                relations = [type(op) if holds else _OPPOSITES[type(op)] for op in operators]
                pairs = zip(pairwise([first, *others]), relations, strict=True)
                return _Group(holds, tuple(self._comparison(*pair, op) for pair, op in pairs))
        raise _BeyondTheMethodError

    def _comparison(
        self, left: ast.expr, right: ast.expr, relation: type[ast.cmpop]
    ) -> Inequality | _Group:
        excess, _ = self._fraction(ast.BinOp(left, ast.Sub(), right))
        return _compared_with_zero(excess, relation)

    def _true_and_false(self, test: ast.expr) -> list[Inequality | _Group]:
        return [self.formula(test, holds=holds) for holds in (True, False)]

    def _fraction(self, node: ast.expr) -> _Ratio:
        match node:
            case ast.Constant(int(number)):
                return added({}, _UNIT, number), _UNIT
            case ast.Name(name):
                return {(name,): Fraction(1)}, _UNIT
            case ast.UnaryOp(ast.USub(), operand):
                return self._fraction(ast.BinOp(ast.Constant(0), ast.Sub(), operand))
            case ast.BinOp(left, operator, right):
                return self._calculated(self._fraction(left), operator, self._fraction(right))
            case ast.IfExp(test, body, other):
                cases = self._true_and_false(test)
                return self._chosen(cases, self._fraction(body), self._fraction(other))
            case ast.Call(ast.Name(name), arguments):
                return self._called(name, [self._fraction(part) for part in arguments])
        raise _BeyondTheMethodError

    def _called(self, name: str, numbers: list[_Ratio]) -> _Ratio:
        if name in ("min", "max"):
            return reduce(partial(self._extreme, name), numbers)
        (number,) = numbers
        if name == "abs":
            return self._by_sign(number, number, _negated(number))
        down, negated_up = (
            self._calculated(part, ast.FloorDiv(), (_UNIT, _UNIT))
            for part in (number, _negated(number))
        )
        return self._by_sign(number, down, _negated(negated_up))

    def _extreme(self, name: str, first: _Ratio, second: _Ratio) -> _Ratio:
        excess = self._calculated(first, ast.Sub(), second)
        return self._by_sign(excess if name == "max" else _negated(excess), first, second)

    def _by_sign(self, number: _Ratio, usual: _Ratio, if_negative: _Ratio) -> _Ratio:
        if number[0].keys() <= {ONE}:
            return usual if number[0].get(ONE, 0) >= 0 else if_negative
        cases = [_compared_with_zero(number[0], relation) for relation in (ast.GtE, ast.Lt)]
        return self._chosen(cases, usual, if_negative)

    def _chosen(self, cases: list[Inequality | _Group], first: _Ratio, second: _Ratio) -> _Ratio:
        """Return a number that is ``first`` in the first case, and ``second`` in the opposite case."""
        numerators = multiplied(first[0], second[1]), multiplied(second[0], first[1])
        # Each unknown is a whole number, so it counts fractions of this size.
        scale = lcm(*(amount.denominator for part in numerators for amount in part.values()))
        chosen: Polynomial = {(f"choice {len(self.definitions)}",): Fraction(1, scale)}
        outcomes = (_compared_with_zero(added(chosen, part, -1), ast.Eq) for part in numerators)
        self.definitions.append(_by_cases(cases, outcomes))
        return chosen, multiplied(first[1], second[1])

    def _calculated(self, left: _Ratio, operator: ast.operator, right: _Ratio) -> _Ratio:
        if isinstance(operator, ast.Mod):
            times = self._calculated(left, ast.FloorDiv(), right)
            return self._calculated(left, ast.Sub(), self._calculated(times, ast.Mult(), right))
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
        key = frozenset(number.items())
        if key in self._floors:
            return self._floors[key]
        floor: Polynomial = {(f"floor {len(self.definitions)}",): Fraction(1)}
        self.definitions.append(at_most_zero(added(floor, number, -1)))
        above = added(floor, _UNIT)
        self.definitions.append(at_most_zero(added(number, above, -1), is_strict=True))
        self._floors[key] = floor
        return floor


def _negated(number: _Ratio) -> _Ratio:
    return added({}, number[0], -1), number[1]


def _compared_with_zero(number: Polynomial, relation: type[ast.cmpop]) -> Inequality | _Group:
    is_strict = relation in (ast.Lt, ast.Gt, ast.NotEq)
    below = at_most_zero(number, is_strict=is_strict)
    above = at_most_zero(added({}, number, -1), is_strict=is_strict)
    if relation in (ast.Eq, ast.NotEq):
        return _Group(relation is ast.Eq, (below, above))
    return below if relation in (ast.Lt, ast.LtE) else above


def _by_cases(
    cases: Iterable[Inequality | _Group], outcomes: Iterable[Inequality | _Group]
) -> _Group:
    """Return the formula which says that one of the cases holds, together with its outcome."""
    pairs = (_Group(needs_all=True, parts=pair) for pair in zip(cases, outcomes, strict=True))
    return _Group(needs_all=False, parts=tuple(pairs))
