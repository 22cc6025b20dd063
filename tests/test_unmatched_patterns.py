"""Tests of the search for regular expressions that check nothing."""

from tests.unmatched_patterns import alternatives, unmatched


def test_an_alternative_without_a_text_is_found():
    assert unmatched(["wins|loses", "votes"], ["S1 wins"]) == ["loses", "votes"]


def test_only_a_bar_outside_brackets_separates_alternatives():
    assert alternatives(r"(a|b)c|[(|]|\(\|") == ["(a|b)c", "[(|]", r"\(\|"]
