"""Find the title in a slide's first line that has unknown or broken markup.

Without a link or bold text, the whole line is the title. But the text after a mistyped link is the teacher's
note, which the class must not see.
"""

import re

_TARGET = r"\s*+<?(?:[a-z]{4,8}[:：]|[^()]{0,200}?\.[a-z]{2,4}\b)"
"""The beginning of an address or a file name. It distinguishes a link from a text such as ``log[i](x)``."""
_TITLES = (
    re.compile(r"!?\[(.*?)\][(（\[]"),
    re.compile(r"\[\[(.+?)\]\]"),
    re.compile(r"[*_＊]++\s*+(.+?)[*_＊]++(?!\w)"),
    re.compile(r"<(?:b|strong)>(.+?)</", re.IGNORECASE),
    re.compile(rf"(.+?)(?:\]\s*+[(（\[]{_TARGET}|[(\[]lesson:|<!--)", re.IGNORECASE),
    re.compile(r"\*\*([^.:;。：；]+)"),
)
"""A link, a wiki link, emphasis, HTML, a later or broken link or a comment, and bold text without an end."""


def intended_title(line: str) -> str:
    """Return the words that are probably meant as the title, or "" if the line is plain text."""
    for pattern in _TITLES:
        if found := pattern.match(line):
            title = found[1]
            if title.count("[") > title.count("]"):
                title = re.sub(r"!?\[", "", title, count=1)
            return title.strip() or "Untitled"
    return ""
