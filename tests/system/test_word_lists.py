"""Tests of joining words as in a sentence."""

import pytest

from raftviz.system.word_lists import listed, with_joints


@pytest.mark.parametrize(
    ("words", "text"),
    [
        ([], ""),
        (["a"], "a"),
        (["a", "b"], "a and b"),
        (["a", "b", "c"], "a, b and c"),
        (["a", "a", "a"], "a, a and a"),
    ],
)
def test_only_the_last_word_follows_the_conjunction(words, text):
    assert listed(words) == text


def test_another_conjunction_does_not_change_the_words():
    assert listed(["a", "b and c", "d"], "or") == "a, b and c or d"


def test_the_words_can_come_from_an_iterator():
    assert listed(map(str, range(3))) == "0, 1 and 2"


def test_items_that_are_not_text_stay_unchanged():
    assert [*with_joints([1, 2, 3])] == [1, ", ", 2, " and ", 3]
