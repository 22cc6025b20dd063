"""Recognize the levels of lines, such as INFO, in the forms of many programs."""

import re
from enum import IntEnum

_LEVELS = (("trace", "trc"), ("debug", "dbg"), ("info", "inf"), ("warn", "wrn"), ("error", "err"))
"""The names of each level. The most detailed level is first."""


def more_detailed_than(level: str) -> re.Pattern[bytes] | None:
    """Return an expression for the lines that a level hides, or None if no such lines are known."""
    at = next((at for at, names in enumerate(_LEVELS) if level.lower().startswith(names)), 0)
    words = "|".join(name for names in _LEVELS[:at] for name in names)
    letters = "".join(names[0][0] for names in _LEVELS[:at]).upper()
    forms = rf"""level(?:": ?"|="?)(?:{words})\b|\b(?:{words.upper()})\b|\t(?:{words})\t| [{letters}] \| """
    return re.compile(forms.encode()) if at else None


class LogLevel(IntEnum):
    """How serious a line is. The most serious level is first."""

    ERROR = 0
    WARNING = 1
    INFO = 2
    DEBUG = 3


_LEVEL = re.compile(
    r"\b(FATAL|FTL|PANIC|ERROR|ERR|WARNING|WARN|WRN|INFO|INF|DEBUG|DBG|TRACE|TRC)\b| ([CEWIND]) \| "
    r"""|(?:level(?:": ?"|="?)|\t)(fatal|panic|error|warn|info|debug|trace)"""
)

_SEVERITIES = {
    **dict.fromkeys("CEFP", LogLevel.ERROR),
    "W": LogLevel.WARNING,
    **dict.fromkeys("IN", LogLevel.INFO),
    **dict.fromkeys("DT", LogLevel.DEBUG),
}
"""The severities by the first letter of a level."""


def has_level(line: bytes) -> bool:
    """Return whether a line names its level. Prose and the lines of a stack do not."""
    return bool(_LEVEL.search(line[:200].decode("utf-8", "replace")))


def severity_of(text: str) -> LogLevel:
    """Return the severity of the first level in a line. A line without a level counts as INFO."""
    found = _LEVEL.search(text)
    return _SEVERITIES["".join(found.groups(""))[0].upper()] if found else LogLevel.INFO
