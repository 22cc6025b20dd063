"""The guide of ``raftviz report`` names every key of the JSON data."""

import ast
import inspect
import re
from collections.abc import Iterator
from typing import Any

import pytest

from raftviz.extras.report import log_report, report_json
from raftviz.extras.report.log_files import LogOpening
from raftviz.extras.report.patterns.log_pattern import read_pattern
from tests.guides.tables import GUIDES

GUIDE = (GUIDES / "debug-your-raft.md").read_text("utf-8")

SECTION = GUIDE.partition("## The report as JSON")[2].partition("\n## ")[0]

PATTERN = r"""
time = '^(?P<time>\d+)'
unit = "s"
about_raft = 'raft: '

[[line]]
expression = '(?P<event>boundary)'

[[line]]
expression = '(?P<server>S\d) (?P<event>start)'

[[line]]
expression = '(?P<server>S\d) (?P<role>leader|candidate|follower) T(?P<term>\d+)'

[[line]]
expression = '(?P<server>S\d) misses (?P<unreachable>S\d) (?P<how>\w+)'
"""

LOG = """\
1 S1 leader T2
2 S2 leader T2
3 S3 follower T5
4 S3 start
5 S3 follower T1
6 boundary
7 S1 leader T1
8 S2 misses S1 refused
9 S2 candidate T2
10 S2 candidate T3
11 S2 candidate T4
12 S2 raft: something odd
"""
"""A test with a violation and a suspicion, then one that ends without a leader."""


@pytest.fixture(scope="module")
def keys(tmp_path_factory: pytest.TempPathFactory) -> set[tuple[str, str]]:
    """Each key of a report, after the key at the top that it belongs to."""
    path = tmp_path_factory.mktemp("logs") / "test.log"
    path.write_text(LOG, encoding="utf-8")
    opening = LogOpening([str(path)], read_pattern(PATTERN, "own"))
    list(opening.working())
    data = opening.report.as_json()
    reports = [data | {"clusters": []}, *data["clusters"]]
    return {
        (top, key)
        for report in reports
        for top, value in report.items()
        for key in (top, *keys_in(value))
    }


def keys_in(value: Any) -> Iterator[str]:
    if isinstance(value, dict):
        yield from value
        yield from keys_in([*value.values()])
    elif isinstance(value, list):
        for item in value:
            yield from keys_in(item)


def test_each_key_is_named_in_its_row_or_above_the_table(keys: set[tuple[str, str]]) -> None:
    introduction = SECTION.partition("\n|")[0]
    rows = {
        top: row[0]
        for row in re.finditer(r"^\|([^|]*)\|.*", SECTION, re.MULTILINE)
        for top in re.findall(r"`(\w+)`", row[1])
    }
    assert {top for top, _ in keys} == rows.keys()
    assert [(top, key) for top, key in keys if f"`{key}`" not in introduction + rows[top]] == []


def test_the_example_has_every_key_that_the_code_writes(keys: set[tuple[str, str]]) -> None:
    written = {
        key.value
        for module in (log_report, report_json)
        for node in ast.walk(ast.parse(inspect.getsource(module)))
        if isinstance(node, ast.Dict)
        for key in node.keys
        if isinstance(key, ast.Constant)
    }
    assert written == {key for _, key in keys}
