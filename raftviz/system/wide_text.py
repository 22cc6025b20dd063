"""Measures and divides texts without Qt, also in languages with wide characters and no spaces."""

import re
import unicodedata

SENTENCE_END = re.compile(r"(?<=[.?!।؟])(?=\s)|(?<=[。？！])(?=[^。？！”’」』）*\]]|\*+\w)")
"""Matches the position between two sentences, also in Markdown."""

_FULL_WIDTH = re.compile("[０-９Ａ-Ｚａ-ｚ＝]+")


def is_wide(character: str) -> bool:
    """Return whether a character is as wide as two Latin letters, as in Chinese, Japanese and Korean."""
    return unicodedata.east_asian_width(character) in ("W", "F")


def width_in_letters(text: str) -> int:
    """Return the length of a text, in which each wide character counts twice."""
    return len(text) + sum(map(is_wide, text))


def with_word_gaps(text: str) -> str:
    """Return a text in which a search finds whole words: “让S2崩溃” becomes “让 S2 崩 溃”.

    Any wide letter can begin or end a word. Full-width forms such as “Ｓ２” become ASCII.
    """
    if text.isascii():
        return text
    text = _FULL_WIDTH.sub(lambda found: unicodedata.normalize("NFKC", found[0]), text)
    return re.sub(
        r"(\w)(?=(\w))",
        lambda pair: f"{pair[1]} " if any(map(is_wide, pair.groups())) else pair[1],
        text,
    )


def estimated_words(text: str) -> int:
    """Return the number of words to read. Two wide characters count as one word."""
    return sum(max(1, sum(map(is_wide, word)) // 2) for word in text.split())
