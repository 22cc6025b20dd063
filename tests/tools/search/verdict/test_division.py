"""Conditions that decide differently with whole-number division."""

import pytest

from raftviz.tools.search.verdict.division import rounded_changes


@pytest.mark.parametrize(
    ("exact", "rounded"),
    [
        ("wins: votes >= (servers + 1) / 2", "wins: votes >= (servers + 1) // 2"),
        ("wins: votes / servers > 0.5", "wins: votes // servers > 0.5"),
        ("wins: votes >= ceil(servers / 2)", "wins: votes >= ceil(servers // 2)"),
        ("commits: copies >= servers / 2 + 1", "commits: copies >= servers // 2 + 1"),
        ("follows: (term - currentTerm) / 2 >= 0", "follows: int((term - currentTerm) / 2) >= 0"),
        ("up_to_date: lastLogIndex / 100 > 3", "up_to_date: lastLogIndex // 100 > 3"),
    ],
)
def test_a_division_that_matters_is_rounded(exact, rounded):
    assert rounded_changes(("no_sessions", exact), None) == ("no_sessions", rounded)


@pytest.mark.parametrize(
    "text",
    [
        "votes > servers / 2",
        "votes >= majority",
        "votes >= (servers + 1) / 2.0",
        "votes >= 1.0 * servers / 2",
        "float(votes) / servers > 0.5",
        "servers / votes < 2",
    ],
)
def test_other_conditions_need_no_second_answer(text):
    assert rounded_changes((f"wins: {text}",), None) is None


def test_only_the_given_size_counts():
    changes = ("wins: votes >= (servers + 1) / 2",)
    assert [size for size in range(1, 7) if rounded_changes(changes, size)] == [2, 4, 6]
