"""Shorten very high terms for small symbols. Tooltips and panels show all digits."""

import re

_LONG_NUMBER = re.compile(r"\d{2,}(\d{3})")


def short_terms(text: str) -> str:
    """Keep only the last digits of high terms, because nearby terms differ in these: “t…296”."""
    return _LONG_NUMBER.sub(lambda number: f"…{number[1]}", text)
