"""Tests that the README stays short, begins with the commands, and leads to every guide."""

import re
from pathlib import Path

import pytest

from raftviz.ui.help.guides_panel import guides_by_reader

FIRST_LINES = 15


@pytest.fixture
def readme(clone: Path) -> str:
    return (clone / "README.md").read_text(encoding="utf-8")


@pytest.mark.parametrize(
    "beginning", ["raftviz is ", r"!\[", "python3 -m raftviz +#", "python3 -m raftviz test +#"]
)
def test_the_first_lines_have_the_purpose_the_picture_and_the_commands(
    readme: str, beginning: str
) -> None:
    assert any(re.match(beginning, line) for line in readme.splitlines()[:FIRST_LINES])


def test_the_readme_groups_the_guides_as_the_window_does(readme: str) -> None:
    rows = re.findall(r"^\| ([A-Z]\w+) \|(.*)", readme, re.MULTILINE)
    groups = {reader: re.findall(r"docs/([\w-]+)\.md", links) for reader, links in rows}
    assert groups == guides_by_reader() | {"Contributor": []}
