"""Lines end where the language of a text allows it."""

import pytest

from raftviz.ui.base.theme.text_wrap import line_parts, shortened_to_fit, wrapped_lines

WITHOUT_SPACES = {
    "Chinese": "不会，因为每一台服务器都必须参加投票。" * 3,
    "Japanese": "リーダーは過半数のサーバーから票を得ます。" * 3,
    "Thai": "ผู้นำต้องได้รับคะแนนเสียงข้างมาก" * 3,
    "surrogate pairs": "𠮷野家😀" * 12,
    "address": "https://example.org/" + "raft" * 12,
}


@pytest.mark.parametrize("name", WITHOUT_SPACES)
def test_a_text_without_spaces_fits_and_loses_nothing(name):
    lines = wrapped_lines(WITHOUT_SPACES[name], 16, len)
    assert max(map(len, lines)) <= 16
    assert "".join(lines) == WITHOUT_SPACES[name]


@pytest.mark.parametrize("name", WITHOUT_SPACES)
def test_a_shortened_text_keeps_its_beginning(name):
    start = shortened_to_fit(WITHOUT_SPACES[name], lambda text: len(text) <= 30)
    assert 20 <= len(start) <= 30
    assert WITHOUT_SPACES[name].startswith(start.removesuffix("…"))


def test_no_line_begins_with_a_comma_or_a_full_stop():
    assert line_parts("不会，因为。") == ("不", "会，", "因", "为。")


def test_an_accent_stays_with_its_letter():
    assert {line[0] for line in wrapped_lines("e\u0301" * 30, 15, len)} == {"e"}


def test_usual_words_and_bound_numbers_stay_whole_without_room():
    words = ["no-op", "150–300", "term\xa01"]
    assert wrapped_lines(" \n".join(words), 0, len) == words


def test_an_empty_text_has_one_line():
    assert wrapped_lines("", 10, len) == [""]
