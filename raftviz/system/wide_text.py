"""Estimates the length of texts without Qt, also in languages with wide characters and no spaces."""

import re
import unicodedata

SENTENCE_END = re.compile(r"(?<=[.?!।؟])(?=\s)|(?<=[。？！])(?=[^。？！”’」』）*\]]|\*+\w)")
"""Matches the position between two sentences, also in Markdown."""


def is_wide(character: str) -> bool:
    """Return whether a character is as wide as two Latin letters, as in Chinese, Japanese and Korean."""
    return unicodedata.east_asian_width(character) in ("W", "F")


def width_in_letters(text: str) -> int:
    """Return the length of a text, in which each wide character counts twice."""
    return len(text) + sum(map(is_wide, text))


def estimated_words(text: str) -> int:
    """Return the number of words to read. Two wide characters count as one word."""
    return sum(max(1, sum(map(is_wide, word)) // 2) for word in text.split())
