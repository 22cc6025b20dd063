"""Tests the look-ups of commands by their id, which neither mypy nor the import contracts can see."""

import ast
from collections.abc import Iterator
from pathlib import Path

import pytest

from raftviz.ui.shell.command_table import COMMANDS


def keys_in(code: ast.AST) -> Iterator[ast.expr]:
    """Yield the key of each expression such as ``context.actions["play"]``."""
    for node in ast.walk(code):
        if isinstance(node, ast.Subscript) and ast.unparse(node.value).endswith("actions"):
            yield node.slice


def strings_in(code: ast.expr, constants: dict[str, ast.expr]) -> Iterator[str]:
    """Yield the strings that an expression spells out, or takes from the constants of its module."""
    match code:
        case ast.Constant(str(text)):
            yield text
        case ast.Name(name) if name in constants:
            yield from strings_in(constants[name], constants)
        case ast.Starred(value):
            yield from strings_in(value, constants)
        case ast.IfExp(_, first, second):
            yield from strings_in(first, constants)
            yield from strings_in(second, constants)
        case ast.Tuple(parts) | ast.List(parts):
            for part in parts:
                yield from strings_in(part, constants)


def looked_up(source: str) -> Iterator[str]:
    """Yield the ids that a module looks up, one by one or in a loop."""
    module = ast.parse(source)
    constants = {
        ast.unparse(node.targets[0]): node.value
        for node in module.body
        if isinstance(node, ast.Assign)
    }
    for key in keys_in(module):
        yield from strings_in(key, constants)
    for node in ast.walk(module):
        for loop in [node] if isinstance(node, ast.For) else getattr(node, "generators", []):
            if ast.unparse(loop.target) in map(ast.unparse, keys_in(node)):
                yield from strings_in(loop.iter, constants)


@pytest.mark.parametrize(
    "source",
    [
        'context.actions["play"], self._actions["undo"], actions[-1], buttons["close"]',
        'actions["play" if mode == "clock" else "undo"]',
        'for command in ("play", "undo"): menu.addAction(actions[command])',
        '_MORE = ("undo",)\n[actions[command] for command in ("play", *_MORE)]',
    ],
)
def test_each_form_of_look_up_is_found(source: str) -> None:
    assert set(looked_up(source)) == {"play", "undo"}


@pytest.mark.slow
def test_each_command_that_the_code_looks_up_exists(clone: Path) -> None:
    known = {command.id for command in COMMANDS}

    missing = [
        f"{file.relative_to(clone)}: {command}"
        for file in (clone / "raftviz").rglob("*.py")
        if "actions[" in (source := file.read_text(encoding="utf-8"))
        for command in looked_up(source)
        if command not in known
    ]

    assert missing == []
