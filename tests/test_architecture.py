"""Tests that imports follow the architecture; .importlinter defines the layers."""

import ast
import re
import subprocess
import sys
import tomllib
from collections import defaultdict
from collections.abc import Iterator
from graphlib import TopologicalSorter
from pathlib import Path

import grimp
import pytest

PURE = ("raft", "core/sim", "core/properties")

# Deterministic packages must not import these modules, not even inside a function. The calls below could
# import a module without an import statement, or read and write outside the program.
FORBIDDEN = {
    *("time", "datetime", "random", "secrets", "uuid"),
    *("asyncio", "threading", "multiprocessing", "concurrent", "socket", "subprocess"),
    *("logging", "os", "sys", "importlib"),
    *("numpy", "PySide6", "pyqtgraph"),
}
FORBIDDEN_CALLS = {"__import__", "exec", "eval", "open", "print", "input"}


@pytest.mark.slow
def test_the_modules_keep_the_import_contracts(clone: Path) -> None:
    # The linter disables all loggers of its process. Later tests would miss the warnings about files.
    linter = "from importlinter.cli import lint_imports_command; lint_imports_command()"
    command = [sys.executable, "-X", "utf8", "-c", linter, "--no-cache"]

    result = subprocess.run(command, cwd=clone, capture_output=True, encoding="utf-8", check=False)

    assert result.returncode == 0, result.stdout + result.stderr


@pytest.mark.slow
def test_no_modules_import_each_other_in_a_cycle() -> None:
    # grimp, which import-linter installs, counts imports under TYPE_CHECKING and in functions too.
    graph = grimp.build_graph("raftviz", cache_dir=None)
    imports = {module: graph.find_modules_directly_imported_by(module) for module in graph.modules}

    TopologicalSorter(imports).prepare()  # raises a CycleError that names the modules of a cycle


@pytest.mark.slow
@pytest.mark.parametrize("layer", PURE)
def test_the_algorithm_and_simulation_import_no_clock_or_randomness(
    clone: Path, layer: str
) -> None:
    files = sorted((clone / "raftviz" / layer).rglob("*.py"))

    found = [f"{file.name}: {what}" for file in files for what in _impurities(file)]

    assert files, f"there is no code in raftviz/{layer}. Was the package renamed?"
    assert found == []


@pytest.mark.slow
def test_no_module_imports_from_a_test_module(clone: Path) -> None:
    found = [
        f"{file.relative_to(clone)}:{node.lineno}"
        for file in (clone / "tests").rglob("*.py")
        for node in ast.walk(ast.parse(file.read_bytes()))
        if isinstance(node, ast.Import | ast.ImportFrom)
        and any(name.startswith("test_") for name in ast.unparse(node).replace(".", " ").split())
    ]

    assert found == [], "Move what tests share into a helper module."


@pytest.mark.slow
def test_no_two_modules_have_a_class_with_the_same_name(clone: Path) -> None:
    modules = defaultdict(set)
    for file in (clone / "raftviz").rglob("*.py"):
        for name in re.findall(r"^ *class (\w+)[(:\[]", file.read_text("utf-8"), re.MULTILINE):
            modules[name].add(file)

    assert {name: files for name, files in modules.items() if len(files) > 1} == {}


def test_the_check_finds_local_imports_and_dynamic_imports(tmp_path: Path) -> None:
    file = tmp_path / "impure.py"
    file.write_text("def now():\n    import time as clock\n    return __import__('random')\n")

    assert list(_impurities(file)) == ["line 2: time", "line 3: __import__"]


def _impurities(file: Path) -> Iterator[str]:
    for node in ast.walk(ast.parse(file.read_text(encoding="utf-8"))):
        match node:
            case ast.Import(names=names):
                reached = {name.name.partition(".")[0] for name in names} & FORBIDDEN
            case ast.ImportFrom(module=str(module)):
                reached = {module.partition(".")[0]} & FORBIDDEN
            case ast.Call(func=ast.Name(id=name)):
                reached = {name} & FORBIDDEN_CALLS
            case _:
                continue
        for what in sorted(reached):
            yield f"line {node.lineno}: {what}"


def test_the_exceptions_of_the_linter_name_existing_files(clone: Path) -> None:
    settings = tomllib.loads((clone / "pyproject.toml").read_text(encoding="utf-8"))
    named = [
        name for name in settings["tool"]["ruff"]["lint"]["per-file-ignores"] if "*" not in name
    ]
    assert [name for name in named if not (clone / name).exists()] == []
