"""Read keywords, numbers and durations as people type them, or copy them from a web page.

Text editors replace characters while people type: ``"`` becomes ``“``, and ``-`` becomes ``–``. Many
people write ``s1`` instead of ``S1``, or ``0,9 s`` instead of ``0.9s``. All parsers use this module, so
they all accept the same forms.

Never use these functions for texts that belong to the user, such as names and notes. For commands, only
use ``typed_command``.
"""

import re
from collections.abc import Callable, Iterable

from raftviz.core.sim.units import US_PER_MS, US_PER_S
from raftviz.system.plain_text import INVISIBLE, QUOTES, plain

_SINGLE_QUOTES = "'‘’‚‛"

_QUOTED = re.compile(rf"""("[^"]*"|'[^']*')|[{QUOTES}]([^{QUOTES}]*)[{QUOTES}]|‘([^‘’]*)’""")
_QUOTED_VALUE = re.compile(
    rf"""(?<![^\s=])  # at the beginning of the command or of a value
    (?: ["{QUOTES}] ([^"{QUOTES}]*) ["{QUOTES}]
    | [{_SINGLE_QUOTES}] ([^{_SINGLE_QUOTES}]*) [{_SINGLE_QUOTES}]
    | ` ([^`]*) ` ) (?!\S)""",
    re.VERBOSE,
)

COMMAS = ",，、､"
"""The signs between the items of a list, also on Chinese and Japanese keyboards."""

_BULLETS = ("–", "—", "•", "*", "+")

_UNITS_US = {
    unit: length_us
    for units, length_us in (
        ("us microsecond microseconds", 1),
        ("ms msec millisecond milliseconds", US_PER_MS),
        ("s sec second seconds", US_PER_S),
        ("min minute minutes", 60 * US_PER_S),
    )
    for unit in units.split()
}
UNITS = "|".join((*_UNITS_US, "%"))
"""A regular expression for the units that can follow a number."""
_UNIT = rf"\s*({UNITS}|)"
_WITH_UNIT = re.compile(rf"(\d[\d.,'\s]{{,30}}?){_UNIT}")
_END = rf"(\d+(?:[.,]\d+)*){_UNIT}"
_RANGE = re.compile(rf"{_END}\s*(?:\.\.\.?|-)\s*{_END}")

_GROUP_SPACE = re.compile(r"(?<=\d)[\s'](?=\d{3}(?!\d))")
_DECIMAL_POINT = re.compile(r"\d+(\.\d+)?")
_DECIMAL_COMMA = re.compile(r"\d+,\d+|[1-9]\d{,2}(\.\d{3})+,\d+|[1-9]\d{,2}(\.\d{3}){2,}")
_GROUP_COMMA = re.compile(r"[1-9]\d{,2}(,\d{3})+(\.\d+)?")
_WHOLE_NUMBER = re.compile(r"\+?(\d{1,40}|[1-9]\d{,2}([,\s']\d{3}){1,10})")


class TypedTextError(ValueError):
    """A typed number has two meanings or no unit. The message says how to write the number."""


def typed_command(text: str) -> str:
    """Return a command without invisible characters, and without quotation marks around it or its value."""
    return _QUOTED_VALUE.sub(
        lambda quoted: "".join(filter(None, quoted.groups())), text.translate(INVISIBLE)
    )


def outside_quotes(text: str, change: Callable[[str], str]) -> str:
    """Apply ``change`` to a text, but not to quoted texts in it. Their quotation marks become ``"`` or ``'``."""
    parts, end = [], 0
    for match in _QUOTED.finditer(text):
        parts += [change(text[end : match.start()]), match[1] or repr(match[2] or match[3] or "")]
        end = match.end()
    return "".join((*parts, change(text[end:])))


def list_item(line: str) -> str:
    """Return a line of a list with a hyphen instead of a dash or a bullet."""
    return f"-{line[1:]}" if line[:1] in _BULLETS and line[1:2].isspace() else line


def comma_separated(text: str) -> list[str]:
    """Return the items of a list of keywords, without the spaces around them. The list can be in brackets."""
    text = re.sub(r"^\[([^\[\]]*)\]$", r"\1", text)
    return [item.strip() for item in re.split(f"[{COMMAS}]", text)]


def keyword(text: str) -> str:
    """Return a typed word in plain characters and lower case, to compare it with a keyword."""
    return plain(text).strip().lower()


def known_word(text: str, known: Iterable[str]) -> str | None:
    """Return the word in ``known`` that a typed word means, or None."""
    wanted = keyword(text)
    return next((word for word in known if word.lower() == wanted), None)


def spellings(text: str) -> list[str]:
    """Return the possible meanings of a typed number, without commas and spaces.

    A unit can follow the number. ``1,500 s`` can mean ``1.5s`` and ``1500s``. If the text is not a number,
    the list is empty.
    """
    match = _WITH_UNIT.fullmatch(keyword(text))
    number = _GROUP_SPACE.sub("", match[1]) if match else ""
    found = []
    if _DECIMAL_POINT.fullmatch(number):
        found.append(number)
    if _DECIMAL_COMMA.fullmatch(number):
        whole, _, part = number.replace(".", "").partition(",")
        found.append(f"{whole}.{part}".rstrip("0").rstrip("."))
    if _GROUP_COMMA.fullmatch(number):
        found.append(number.replace(",", ""))
    return [f"{number}{match[2]}" for number in found] if match else []


def number_text(text: str) -> str:
    """Return a typed number in the notation of Python, such as ``1284.2ms`` for ``1,284.2 ms``.

    If the text is not a number, return an empty text. Raises TypedTextError if the number has two meanings.
    """
    found = spellings(text)
    if len(found) > 1:
        raise TypedTextError(f"“{text}” could mean {' or '.join(found)}. Write the one you meant.")
    return "".join(found)


def whole_number(text: str) -> int | None:
    """Return a typed whole number, such as 1284 for ``1,284``. If the text has another form, return None."""
    word = keyword(text)
    return int(re.sub(r"\D", "", word)) if _WHOLE_NUMBER.fullmatch(word) else None


def duration_us(text: str, unit: str = "") -> int | None:
    """Return a typed duration, such as ``1.5s``, in µs. If the text is not a duration, return None.

    Use ``unit`` if the text has no unit. Raises TypedTextError if the duration has two meanings or no unit.
    """
    match = re.fullmatch(r"([\d.]+)([a-z]*)", number_text(text))
    if match is None:
        return None
    number, unit = float(match[1]), match[2] or unit
    if number and not unit:
        raise TypedTextError(f"“{text}” needs a unit. Write “{match[1]}ms” or “{match[1]}s”.")
    return round(number * _UNITS_US[unit or "ms"])


def range_ends(text: str) -> tuple[str, str] | None:
    """Split a typed range such as ``10..15ms`` or ``10–15 ms`` into ``10ms`` and ``15ms``, or return None."""
    match = _RANGE.fullmatch(keyword(text))
    return (match[1] + (match[2] or match[4]), match[3] + match[4]) if match else None
