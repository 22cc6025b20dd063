"""Tests that the way into the project stays short and complete."""

import re
from configparser import ConfigParser
from pathlib import Path

import pytest

from tests.guides.tables import GUIDES

GROUPS = ("core", "tools", "teaching")
"""The packages whose subpackages the first table of the architecture guide lists."""

UI_GROUPS = ("base", "stage", "panels", "tools", "teaching")
"""The packages of ``ui/`` whose subpackages its second table lists."""


@pytest.fixture
def contributing(clone: Path) -> str:
    return (clone / "CONTRIBUTING.md").read_text(encoding="utf-8")


def packages_in(folder: Path, pattern: str = "*") -> set[str]:
    files = folder.glob(f"{pattern}/__init__.py")
    return {file.parent.relative_to(folder).as_posix() for file in files}


def tables_of(text: str) -> list[list[str]]:
    """Return the folders that each table names in its first column."""
    tables = [block.splitlines()[2:] for block in text.split("\n\n") if block.startswith("|")]
    return [
        [name.strip("`/ ") for row in rows for name in row.split("|")[1].split(",")]
        for rows in tables
    ]


def test_the_first_section_names_five_files(contributing: str) -> None:
    section = contributing.split("\n## ")[1]
    assert len(re.findall(r"^\d\. `[\w/]+\.py`", section, re.MULTILINE)) == 5


def test_the_layout_lists_every_package(contributing: str, clone: Path) -> None:
    assert set(tables_of(contributing)[0]) == packages_in(clone / "raftviz")


def test_the_architecture_lists_every_subpackage_and_feature(clone: Path) -> None:
    architecture = (GUIDES / "development" / "architecture.md").read_text(encoding="utf-8")
    package, ui = clone / "raftviz", clone / "raftviz" / "ui"
    features = {name for group in UI_GROUPS for name in packages_in(ui, f"{group}/*")}
    assert list(map(set, tables_of(architecture)[:2])) == [
        {name for group in GROUPS for name in packages_in(package, f"{group}/*")},
        features | packages_in(ui).difference(UI_GROUPS),
    ]


def test_the_packages_have_the_order_of_the_import_contract(contributing: str, clone: Path) -> None:
    contracts = ConfigParser()
    contracts.read(clone / ".importlinter", encoding="utf-8")
    contract = contracts["importlinter:contract:packages"]
    layers = [*contract["layers"].split(), *contract["exhaustive_ignores"].split()]
    packages = tables_of(contributing)[0]
    assert packages == [name for name in layers if name in packages]
