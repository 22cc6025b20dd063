"""Checks all overrides of Qt's methods, because an exception or a wrong result can crash the process."""

import ast
import inspect
import textwrap
from functools import cache
from importlib import import_module
from pathlib import Path
from typing import Any, get_origin

import pytest
from PySide6.QtGui import QAccessibleInterface

import raftviz

pytestmark = pytest.mark.slow

NOT_VIRTUAL = {"WrappingButton.text", "WrappingButton.setText"}
"""Qt never calls these methods, although it has methods with the same names."""


def classes():
    """Yield the classes of all modules that import Qt."""
    package = Path(raftviz.__file__).parent
    for path in sorted(package.rglob("*.py")):
        if "\nfrom PySide6" in path.read_text(encoding="utf-8"):
            parts = path.relative_to(package.parent).with_suffix("").parts
            module = import_module(".".join(parts).removesuffix(".__init__"))
            yield from (value for value in vars(module).values() if isinstance(value, type))


@cache
def overrides():
    """Return our methods that have the name of a method in a base class from Qt."""
    found = {}
    for cls in classes():
        qt_bases = [base for base in cls.__mro__ if base.__module__.startswith("PySide6")]
        our_bases = [base for base in cls.__mro__ if base.__module__.startswith("raftviz")]
        for name, method in (item for base in our_bases for item in vars(base).items()):
            is_public_method = inspect.isfunction(method) and not name.startswith("_")
            if is_public_method and any(name in vars(base) for base in qt_bases):
                found[method] = method.__qualname__
    assert len(found) > 100
    return [method for method, name in found.items() if name not in NOT_VIRTUAL]


def is_guarded(method):
    return "default" in inspect.getclosurevars(method).nonlocals


def is_trivial(method):
    """Return whether a method calls nothing that could fail."""
    tree = ast.parse(textwrap.dedent(inspect.getsource(method)))
    called = {ast.unparse(node.func) for node in ast.walk(tree) if isinstance(node, ast.Call)}
    return called <= {"QSize", "cast"}


def has_valid_default(method):
    default = inspect.getclosurevars(method).nonlocals["default"]
    result = method.__annotations__["return"]
    if result is Any:  # This stands for void * in C++.
        return default is not None
    if result in (None, QAccessibleInterface):
        return default is None
    return isinstance(default, get_origin(result) or result)


def test_each_override_that_can_fail_is_guarded():
    unguarded = [method for method in overrides() if not is_guarded(method)]
    assert [method.__qualname__ for method in unguarded if not is_trivial(method)] == []


def test_each_default_has_the_type_that_qt_expects():
    guarded = filter(is_guarded, overrides())
    assert [method.__qualname__ for method in guarded if not has_valid_default(method)] == []
