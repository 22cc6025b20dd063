"""Proves that linear inequalities have no solution in whole numbers.

The method is Fourier-Motzkin elimination, with each inequality rounded to whole numbers. It never calls a
solvable system unsolvable. It can fail to refute an unsolvable one, and then the answer is unknown.
"""

from collections.abc import Iterable, Mapping
from fractions import Fraction
from math import gcd, lcm

Product = tuple[str, ...]
"""The sorted names of unknowns that are multiplied. Each product counts as an unknown of its own."""

ONE: Product = ()

Polynomial = Mapping[Product, Fraction]
"""A sum of products, each with its factor."""

Inequality = frozenset[tuple[Product, int]]
"""Says that the sum of these products, each with its factor, is at most 0."""

_MOST_INEQUALITIES = 400


def added(left: Polynomial, right: Polynomial, factor: int = 1) -> Polynomial:
    """Return ``left + factor * right``."""
    total = dict(left)
    for product, amount in right.items():
        total[product] = total.get(product, Fraction()) + factor * amount
    return {product: amount for product, amount in total.items() if amount}


def multiplied(left: Polynomial, right: Polynomial) -> Polynomial:
    """Return ``left * right``."""
    total: Polynomial = {}
    for product, amount in left.items():
        row = {tuple(sorted(product + other)): amount * factor for other, factor in right.items()}
        total = added(total, row)
    return total


def at_most_zero(polynomial: Polynomial, *, is_strict: bool = False) -> Inequality:
    """Return ``polynomial <= 0``, or ``polynomial < 0`` if the inequality is strict."""
    scale = lcm(*(amount.denominator for amount in polynomial.values()))
    factors = {product: int(amount * scale) for product, amount in polynomial.items()}
    if is_strict:
        factors[ONE] = factors.get(ONE, 0) + 1
    return _rounded(factors)


def _rounded(factors: Mapping[Product, int]) -> Inequality:
    """Divide by the common factor of the unknowns. For example, ``2x + 1 <= 0`` becomes ``x + 1 <= 0``."""
    divisor = gcd(*(amount for product, amount in factors.items() if product != ONE)) or 1
    rounded_up = {product: -(-amount // divisor) for product, amount in factors.items()}
    return frozenset((product, amount) for product, amount in rounded_up.items() if amount)


def is_refuted(inequalities: Iterable[Inequality]) -> bool:
    """Return whether it is proven that no whole numbers satisfy all inequalities."""
    system = set(inequalities)
    while len(system) <= _MOST_INEQUALITIES:
        rows = [dict(inequality) for inequality in system]
        if any(row.keys() == {ONE} and row[ONE] > 0 for row in rows):
            return True
        unknowns = {product for row in rows for product in row} - {ONE}
        if not unknowns:
            return False
        unknown = min(sorted(unknowns), key=lambda product: _cost(product, rows))
        system = _without(unknown, rows)
    return False


def _cost(unknown: Product, rows: list[dict[Product, int]]) -> tuple[int, int]:
    """Order the unknowns for elimination. With factors of 1, it loses nothing about whole numbers."""
    factors = [row[unknown] for row in rows if unknown in row]
    above = sum(factor > 0 for factor in factors)
    return max(map(abs, factors)), above * (len(factors) - above)


def _without(unknown: Product, rows: list[dict[Product, int]]) -> set[Inequality]:
    """Eliminate an unknown: each of its lower bounds must be at most each of its upper bounds."""
    system = {frozenset(row.items()) for row in rows if unknown not in row}
    upper_bounds = [row for row in rows if row.get(unknown, 0) > 0]
    lower_bounds = [row for row in rows if row.get(unknown, 0) < 0]
    for upper in upper_bounds:
        for lower in lower_bounds:
            factors = {
                product: upper[unknown] * lower.get(product, 0)
                - lower[unknown] * upper.get(product, 0)
                for product in upper.keys() | lower.keys()
            }
            system.add(_rounded(factors))
    return system
