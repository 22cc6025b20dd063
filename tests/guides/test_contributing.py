"""Tests that the way into the project stays short and complete."""

import re
from configparser import ConfigParser
from pathlib import Path

import pytest

GROUPS = ("core", "tools", "teaching", "ui")
"""The packages that only hold other packages, like those in ``UI_GROUPS``."""

UI_GROUPS = ("ui/base", "ui/stage", "ui/panels", "ui/tools", "ui/teaching")


@pytest.fixture
def contributing(clone: Path) -> str:
    return (clone / "CONTRIBUTING.md").read_text(encoding="utf-8")


def packages_in(folder: Path) -> set[str]:
    return {file.parent.name for file in folder.glob("*/__init__.py")}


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


@pytest.mark.parametrize("group", GROUPS + UI_GROUPS)
def test_a_group_introduces_each_of_its_packages(clone: Path, group: str) -> None:
    folder = clone / "raftviz" / group
    introduction = (folder / "__init__.py").read_text(encoding="utf-8")
    assert packages_in(folder) <= set(re.findall(r"``(\w+)``", introduction))


def test_the_packages_have_the_order_of_the_import_contract(contributing: str, clone: Path) -> None:
    contracts = ConfigParser()
    contracts.read(clone / ".importlinter", encoding="utf-8")
    contract = contracts["importlinter:contract:packages"]
    layers = [*contract["layers"].split(), *contract["exhaustive_ignores"].split()]
    packages = tables_of(contributing)[0]
    assert packages == [name for name in layers if name in packages]
