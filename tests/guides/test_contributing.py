"""Tests that the way into the project stays short and complete."""

from pathlib import Path

import pytest

MOST_WORDS = 1500


@pytest.fixture
def contributing(clone: Path) -> str:
    return (clone / "CONTRIBUTING.md").read_text(encoding="utf-8")


def packages_in(folder: Path) -> set[str]:
    return {file.parent.name for file in folder.glob("*/__init__.py")}


def tables_of(text: str) -> list[set[str]]:
    """Return the folders that each table names in its first column."""
    tables = [block.splitlines()[2:] for block in text.split("\n\n") if block.startswith("|")]
    return [
        {name.strip("`/ ") for row in rows for name in row.split("|")[1].split(",")}
        for rows in tables
    ]


def test_contributing_is_short(contributing: str) -> None:
    assert len(contributing.split()) <= MOST_WORDS


def test_the_layout_lists_every_package_and_feature(contributing: str, clone: Path) -> None:
    package = clone / "raftviz"
    assert tables_of(contributing) == [packages_in(package), packages_in(package / "ui")]
