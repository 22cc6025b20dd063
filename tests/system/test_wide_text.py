"""Tests the estimates for texts with wide characters."""

from raftviz.system.wide_text import SENTENCE_END, estimated_words, width_in_letters


def test_a_wide_character_counts_as_two_letters():
    assert width_in_letters("S1崩溃") == 6


def test_a_text_without_spaces_has_several_words():
    assert estimated_words("S1 已经崩溃之后") == 4


def test_a_sentence_ends_neither_in_a_number_nor_before_its_closing_mark():
    sentences = ["See §5.3.", " 会。", "**多数。** 够了！", "好"]
    assert SENTENCE_END.split("".join(sentences)) == sentences
