"""Tests that only `raftviz/system/platforms/` finds out on which system raftviz runs."""

import ast
from collections.abc import Iterator
from pathlib import Path

import pytest

# Each of these names describes the system, or exists only on some systems.
QUESTIONS = {
    *("sys.platform", "sys.getwindowsversion", "os.name", "os.uname"),
    *("platform.system", "platform.mac_ver", "platform.win32_ver"),
    *("ctypes.windll", "ctypes.WinDLL"),
    *("resource", "fcntl", "termios", "pwd", "grp", "msvcrt", "winreg", "_winapi"),
}
# What these modules contain depends on the system.
VARYING_MODULES = {"os", "signal", "socket", "subprocess"}


def questions_in(source: str | bytes) -> Iterator[tuple[int, str]]:
    """Yield the line and the text of each piece of code that asks for the system."""
    for node in ast.walk(ast.parse(source)):
        match node:
            case ast.Import(names):
                asks = any(alias.name in QUESTIONS for alias in names)
            case ast.ImportFrom(module, names):
                asks = not QUESTIONS.isdisjoint([module, *(f"{module}.{a.name}" for a in names)])
            case ast.Attribute(ast.Name(module), name):
                asks = f"{module}.{name}" in QUESTIONS
            case ast.Call(ast.Name("hasattr" | "getattr"), [ast.Name(module), *_]):
                asks = module in VARYING_MODULES
            case _:
                asks = False
        if asks:
            yield node.lineno, ast.unparse(node)


@pytest.mark.long
def test_only_the_package_platforms_asks_for_the_system(clone: Path) -> None:
    package = clone / "raftviz"
    found = [
        f"{file.relative_to(clone)}:{line}: {code}"
        for file in package.rglob("*.py")
        if not file.is_relative_to(package / "system" / "platforms")
        for line, code in questions_in(file.read_bytes())
    ]
    assert not found, "Move this code to raftviz/system/platforms/:\n" + "\n".join(found)


@pytest.mark.parametrize(
    "code",
    [
        "sys.platform",
        "from os import name",
        "import fcntl",
        "from winreg import OpenKey",
        "hasattr(signal, 'SIGSTOP')",
        "getattr(os, 'O_BINARY', 0)",
    ],
)
def test_each_way_to_ask_is_found(code: str) -> None:
    assert list(questions_in(code)) == [(1, code)]
