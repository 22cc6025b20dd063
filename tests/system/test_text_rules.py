"""Tests of the rules for names in any language."""

import pytest

from raftviz.system.text_rules import (
    LONGEST_NAME,
    for_display,
    name_fault,
    without_control_characters,
)
from tests.system.unicode_samples import NAMES, PERSIAN


@pytest.mark.parametrize("name", NAMES)
def test_a_name_can_be_in_any_language(name: str) -> None:
    assert name_fault(name) == ""


@pytest.mark.parametrize(
    ("name", "words"),
    [
        ("", "empty"),
        (" \u200b\u3000", "empty"),
        ("x" * (LONGEST_NAME + 1), str(LONGEST_NAME)),
        ("a\x1b[2J", "U+001B"),
        ("a\nb", "U+000A"),
        ("a\u202eb", "U+202E (right-to-left override)"),
    ],
)
def test_the_fault_of_a_name_is_described(name: str, words: str) -> None:
    assert words in name_fault(name)


def test_control_characters_are_replaced_but_joiners_are_kept() -> None:
    assert without_control_characters(f"a\x1bb\u2028c\u202ed {PERSIAN}") == f"a b c d {PERSIAN}"


def test_a_display_shows_only_the_beginning_of_a_very_long_text() -> None:
    assert for_display("x=1\n") == "x=1 "
    assert len(for_display("x" * 1_000_000)) < 2_000
