"""Recognize the levels of lines, such as INFO, in the forms of many programs."""

import re

_LEVELS = (("trace", "trc"), ("debug", "dbg"), ("info", "inf"), ("warn", "wrn"), ("error", "err"))
"""The names of each level. The most detailed level is first."""


def more_detailed_than(level: str) -> re.Pattern[bytes] | None:
    """Return an expression for the lines that a level hides, or None if no such lines are known."""
    at = next((at for at, names in enumerate(_LEVELS) if level.lower().startswith(names)), 0)
    words = "|".join(name for names in _LEVELS[:at] for name in names)
    letters = "".join(names[0][0] for names in _LEVELS[:at]).upper()
    forms = rf"""level(?:": ?"|="?)(?:{words})\b|\b(?:{words.upper()})\b|\t(?:{words})\t| [{letters}] \| """
    return re.compile(forms.encode()) if at else None
