"""Say which known program wrote a log in which its pattern recognizes no line, and what the lines are about."""

import re
from collections import Counter
from collections.abc import Sequence
from typing import NamedTuple

from raftviz.extras.report.patterns.log_pattern import LogPattern
from raftviz.extras.report.reading.line_matching import LONGEST_MATCH, plain_text
from raftviz.extras.report.reading.log_lines import RawLine
from raftviz.extras.report.reading.unknown_lines import UnknownLines
from raftviz.system.text_rules import elided, for_display

_MOST_PARTS = 4

_MOST_QUOTES = 4

_LONGEST_QUOTE = 160

_LEVELS = (
    re.compile(r"\b(?:FATAL|FTL|ERROR|ERR)\b\]?|\b[CE] \||level\": ?\"error|\terror\t"),
    re.compile(r"\b(?:WARN|WRN)\b\]?|\bW \||level\": ?\"warn|\twarn\t"),
    re.compile(
        r"\b(?:INFO|INF|DEBUG|DBG|TRACE)\b\]?|\b[IND] \||level\": ?\"\w+|\t(?:info|debug)\t"
    ),
)
"""The levels of lines, the most serious first. The message follows its level."""

_MESSAGE = re.compile(r'"(?:msg|@message)": ?"((?:[^"\\]|\\.)*)')


class KnownProgram(NamedTuple):
    """A known program, and sentences about the lines that it wrote."""

    pattern: LogPattern
    sentences: Sequence[str]
    quotes: Sequence[str] = ()
    """Lines about Raft, each with its number."""


def known_program(lines: Sequence[RawLine], patterns: Sequence[LogPattern]) -> KnownProgram | None:
    """Return the program whose signs are in the most lines, or None."""
    # A wrapper can name the program.
    forms = (
        text for line in lines for text in dict.fromkeys((plain_text(line), line.layers[0].text))
    )
    texts = [text[:LONGEST_MATCH].decode("utf-8", "replace") for text in forms]
    found = [(pattern, [text for text in texts if _is_of(text, pattern)]) for pattern in patterns]
    pattern, own = max(found, key=lambda pair: len(pair[1]))
    if not own:
        return None
    matches = filter(None, map(pattern.signs.search, own)) if pattern.signs else ()
    parts = Counter(match.groupdict().get("subject") or "" for match in matches)
    sentences = []
    if names := [name for name, _ in parts.most_common(_MOST_PARTS) if name]:
        sentences.append(f"The lines come from these parts of the program: {', '.join(names)}")
    quotes, message = _quotes(lines, pattern), _gravest_message(own)
    if message:
        sentences.append(f"One of the lines says “{message}”")
    if others := [quote for quote in quotes if not message or message.rstrip("…") not in quote]:
        sentences.append(f"raftviz can't explain {'; '.join(others)}")
    if pattern.scope:
        sentences.append(f"raftviz reads {pattern.scope}")
    if pattern.fetch:
        sentences.append(pattern.fetch.removesuffix("."))
    return KnownProgram(pattern, sentences, quotes)


def _quotes(lines: Sequence[RawLine], pattern: LogPattern) -> list[str]:
    unknown = UnknownLines()
    for line in lines:
        unknown.add(line.number, plain_text(line), pattern)
    return [f"line {similar.line}: {similar.quoted}" for similar in unknown.kinds()[:_MOST_QUOTES]]


def _is_of(text: str, pattern: LogPattern) -> bool:
    is_outside = pattern.outside_scope and pattern.outside_scope in text
    return bool(is_outside or (pattern.signs and pattern.signs.search(text)))


def _gravest_message(texts: Sequence[str]) -> str:
    """Return the message of the first line with the most serious level, or ""."""
    for level in _LEVELS:
        for text in texts:
            if found := level.search(text):
                field = _MESSAGE.search(text)
                message = " ".join((field[1] if field else text[found.end() :]).split())
                return elided(for_display(message), _LONGEST_QUOTE)
    return ""
