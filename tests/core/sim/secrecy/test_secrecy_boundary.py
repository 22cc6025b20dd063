"""Tests that only its own package builds a ``Secrecy`` or reads its inputs."""

import ast
from collections.abc import Iterator
from pathlib import Path

import pytest

INPUTS = {"phase", "details", "given", "withheld", "introduced", "needs"}

SOURCES = {
    "secrecy_of", "without_answers", "of_lesson", "of_step", "of_slide", "of_story", "NO_SECRETS",
    "OPEN_QUESTION", "only_facts", "before_answer", "with_open_question", "with_results", "in_detour",
    "of_beginner",
}  # fmt: skip
"""The names that give a secrecy, besides those that end with this word."""

METHODS = {
    "on_way_to", "without", "known_until", "with_viewpoint", "seen_from", "in_rule_trial",
    "while_writing_rules",
}  # fmt: skip


def is_secrecy(node: ast.AST | None, aliases: set[str]) -> bool:
    match node:
        case ast.Call(func=inner) | ast.NamedExpr(value=inner):
            return is_secrecy(inner, aliases)
        case ast.IfExp(body=first, orelse=second) | ast.BoolOp(values=[first, *_, second]):
            return is_secrecy(first, aliases) or is_secrecy(second, aliases)
        case ast.Attribute(value=owner, attr=name) if name in METHODS:
            return is_secrecy(owner, aliases)
        case ast.Name(id=name) | ast.Attribute(attr=name):
            return (
                name.lower().endswith("secrecy") or name in SOURCES or ast.unparse(node) in aliases
            )
    return False


def bindings(node: ast.AST) -> Iterator[tuple[ast.AST, ast.AST | None]]:
    """Yield each name that a node binds, with its value or its type."""
    match node:
        case ast.Assign(targets=[ast.Tuple(elts=names)], value=ast.Tuple(elts=values)):
            yield from zip(names, values, strict=False)
        case (
            ast.Assign(targets=[name], value=value)
            | ast.NamedExpr(target=name, value=value)
            | ast.AnnAssign(target=name, annotation=value)
        ):
            yield name, value
        case ast.arg(arg=name, annotation=ast.BinOp(left=value) | value):
            yield ast.Name(name), value


def breaches(source: str) -> Iterator[str]:
    nodes, aliases = [*ast.walk(ast.parse(source))], set[str]()
    for node in nodes:
        aliases |= {
            ast.unparse(name) for name, value in bindings(node) if is_secrecy(value, aliases)
        }
    for node in nodes:
        match node:
            case ast.Attribute(value=owner, attr=name) if name in INPUTS:
                if is_secrecy(owner, aliases):
                    yield name
            case ast.Call(func=ast.Name(id=name) | ast.Attribute(attr=name), args=args):
                is_copy = name in {"evolve", "replace"} and args and is_secrecy(args[0], aliases)
                if is_copy or name == "Secrecy":
                    yield name


@pytest.mark.long
def test_other_packages_only_ask_the_rules(clone: Path) -> None:
    files = (file for file in (clone / "raftviz").rglob("*.py") if file.parent.name != "secrecy")

    found = {
        (file.name, breach)
        for file in files
        if "secrecy" in (source := file.read_text("utf-8")) or "spoilers" in source
        for breach in breaches(source)
    }

    assert not found


@pytest.mark.parametrize(
    ("source", "breach"),
    [
        ("Secrecy(details=level)", "Secrecy"),
        ("attrs.evolve(run.secrecy.only_facts, viewpoint=None)", "evolve"),
        ("'votes' in moment.secrecy.withheld", "withheld"),
        ("known, n = moment.secrecy, 1\nknown.details", "details"),
        ("def f(home: Secrecy | None): return home.known_until().phase", "phase"),
    ],
)
def test_a_breach_is_found(source: str, breach: str) -> None:
    assert [*breaches(source)] == [breach]
