"""Read from the syntax tree of a condition what it requires."""

import ast
from typing import NamedTuple

from raftviz.core.scenario.condition_parser import Condition

_RELATIONS: dict[type, str] = {
    ast.Eq: "==",
    ast.NotEq: "!=",
    ast.Lt: "<",
    ast.LtE: "<=",
    ast.Gt: ">",
    ast.GtE: ">=",
}


class Requirement(NamedTuple):
    """A simple part of a condition. ``S1.term >= 3`` is ``Requirement("term", ("S1",), ">=", 3)``.

    ``name`` is a name, a field or a function. For a part of any other form, it is empty.
    """

    name: str = ""
    arguments: tuple[str, ...] = ()
    """The owner of a field, or the arguments of a function. A calculated argument is empty."""
    relation: str = "true"
    """A comparison such as "<=", or else "true" or "false"."""
    value: object = None
    """The constant or the name on the right side of a comparison, or else None."""


def parts_of(condition: Condition) -> list[ast.expr]:
    """Return the parts of a condition that ``and`` joins."""
    match condition.tree:
        case ast.BoolOp(ast.And(), parts):
            return parts
    return [condition.tree] if condition.tree else []


def requirement_of(part: ast.AST | None) -> Requirement:
    """Return what a part of a condition requires."""
    match part:
        case ast.UnaryOp(ast.Not(), ast.Name() | ast.Attribute() | ast.Call() as operand):
            return requirement_of(operand)._replace(relation="false")
        case ast.Compare(ast.Name() | ast.Attribute() | ast.Call() as left, [relation], [right]):
            compared = requirement_of(left)
            return compared._replace(relation=_RELATIONS[type(relation)], value=_value_of(right))
        case ast.Name(name):
            return Requirement(name)
        case ast.Attribute(owner, field):
            return Requirement(field, (_text_of(owner),))
        case ast.Call(ast.Name(function), arguments):
            return Requirement(function, tuple(map(_text_of, arguments)))
    return Requirement()


def _text_of(argument: ast.expr) -> str:
    value = _value_of(argument)
    return "" if value is None else str(value)


def _value_of(node: ast.expr) -> object:
    if isinstance(node, ast.Name):
        return node.id
    return node.value if isinstance(node, ast.Constant) else None
