"""Every large package introduces itself in its ``__init__.py``, and the examples there are true."""

import ast
import doctest
import importlib
import re
from collections.abc import Iterable
from pathlib import Path

import pytest

from raftviz.resources import PACKAGE_FOLDER

LARGE_LINES = 3_000
SCREEN_LINES = 45
MOST_CONCEPTS = 8

CONCEPT = re.compile(r"^[A-Z].*(?<!:)\n {4}\S", re.MULTILINE)
"""A term on a line of its own, with its definition indented below it."""

PACKAGES = sorted(file.parent for file in PACKAGE_FOLDER.rglob("__init__.py"))
MODULE_LINES = {file: file.read_bytes().count(b"\n") for file in PACKAGE_FOLDER.rglob("*.py")}


def lines_in(files: Iterable[Path]) -> int:
    return sum(MODULE_LINES[file] for file in files)


def is_holder(package: Path) -> bool:
    """Return whether more than three quarters of a package's code is in its subpackages."""
    return 4 * lines_in(package.glob("*.py")) < lines_in(package.rglob("*.py"))


def introduction(package: Path) -> str:
    return ast.get_docstring(ast.parse((package / "__init__.py").read_bytes())) or ""


def import_name(package: Path) -> str:
    return ".".join(package.relative_to(PACKAGE_FOLDER.parent).parts)


LARGE = [package for package in PACKAGES if lines_in(package.rglob("*.py")) >= LARGE_LINES]
HOLDERS = [package for package in LARGE if is_holder(package)]
WITH_EXAMPLES = [package for package in PACKAGES if ">>>" in introduction(package)]


def test_every_large_package_says_more_than_one_line():
    silent = [package for package in LARGE if len(introduction(package).splitlines()) <= 1]
    assert not list(map(import_name, silent))


def test_every_introduction_fits_on_one_screen():
    long = [
        package for package in PACKAGES if len(introduction(package).splitlines()) > SCREEN_LINES
    ]
    assert not list(map(import_name, long))


def test_no_introduction_defines_more_than_eight_concepts():
    crowded = [
        package
        for package in PACKAGES
        if len(CONCEPT.findall(introduction(package))) > MOST_CONCEPTS
    ]
    assert not list(map(import_name, crowded))


@pytest.mark.parametrize("package", HOLDERS, ids=import_name)
def test_a_package_that_holds_others_names_each_of_them(package):
    subpackages = {child.name for child in PACKAGES if child.parent == package}
    assert not subpackages - set(re.findall(r"``(\w+)``", introduction(package)))


@pytest.mark.parametrize("package", WITH_EXAMPLES, ids=import_name)
def test_the_examples_of_an_introduction_give_the_printed_results(package):
    module = importlib.import_module(import_name(package))
    assert doctest.testmod(module, optionflags=doctest.NORMALIZE_WHITESPACE).failed == 0
