"""Tests that raftviz guesses the beginning of a pattern for logs of students."""

import re

import pytest

from raftviz.extras.report.patterns.log_pattern import read_pattern
from raftviz.extras.report.patterns.pattern_draft import draft_pattern, expression_for

LOGS = {
    "a word before the server": ["5 [Server 0] term 1, becoming candidate", "9 [Server 0] x"],
    "a letter": ["5.5 S0 becomes candidate (T1)", "9.5 S1 x T1"],
    "brackets": ["12:00:05.5 [0] state=candidate term=1", "12:00:09.5 [1] x"],
    "numbers": ["5 0 now candidate, epoch 1", "9 1 x", "12 0 x"],
    "a date": [
        "2026/05/06 07:08:09 T:1 peer 0: is now candidate",
        "2026/05/06 07:08:10 T:1 peer 1",
    ],
}


@pytest.mark.parametrize("lines", LOGS.values(), ids=LOGS)
def test_the_draft_recognizes_usual_lines(lines: list[str]) -> None:
    pattern = read_pattern(draft_pattern(lines), "own")
    _, (facts,) = next(pattern.facts_in([lines[0].encode()]))
    assert (facts["server"][-1], facts["term"], facts["role"]) == ("0", "1", "candidate")


@pytest.mark.parametrize("lines", LOGS.values(), ids=LOGS)
def test_the_draft_recognizes_the_time(lines: list[str]) -> None:
    pattern = read_pattern(draft_pattern(lines), "own")
    first, *_, last = (pattern.time_in(line.encode()).time_us for line in lines)
    assert first is not None
    assert last is not None
    assert first < last


def test_any_text_has_a_valid_draft() -> None:
    read_pattern(draft_pattern(["it's", "(["]), "own")


def test_an_expression_fits_lines_with_other_numbers() -> None:
    expression = expression_for("[Server 3] isn't leader (x=12)")
    found = re.search(expression, "[Server 4] isn't leader (x=7)")
    assert found is not None
    assert found["server"] == "4"
