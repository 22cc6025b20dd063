"""Tests that nouns after numbers have the correct form."""

import pytest

from raftviz.system.plurals import counted, ordinal


@pytest.mark.parametrize(
    ("number", "noun", "words"),
    [
        (0, "event", "0 events"),
        (1, "event", "1 event"),
        (1_024, "event", "1,024 events"),
        (1, "log entry", "1 log entry"),
        (2, "log entry", "2 log entries"),
        (2, "branch", "2 branches"),
        (2, "crash", "2 crashes"),
        (2, "day", "2 days"),
    ],
)
def test_a_noun_is_singular_only_after_the_number_1(number: int, noun: str, words: str) -> None:
    assert counted(number, noun) == words


@pytest.mark.parametrize("text", ["1st", "2nd", "3rd", "4th", "11th", "13th", "21st", "112th"])
def test_an_ordinal_number_has_the_ending_of_its_last_digits(text: str) -> None:
    assert ordinal(int(text[:-2])) == text
