"""Prevents line breaks that would separate a number from its word or its unit."""

import re

_BINDING_SPACE = re.compile(r"(?<=[^\W\d]) (?=#?\d)|(?<=\d) (?=%|m?s\b)| (?== )|(?<= =) ")


def unbroken(text: str) -> str:
    """Return plain text with no-break spaces in phrases such as “term 1”, “150 ms” and “x = 1”."""
    return _BINDING_SPACE.sub("\N{NO-BREAK SPACE}", text)
