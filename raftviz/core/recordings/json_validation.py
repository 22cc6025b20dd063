"""Read values from JSON data, and check their type and size.

If a value is invalid, the functions raise InvalidValue. This exception contains the keys and
indexes that lead to the value. For example, ``sends``, 0, ``to`` is the receiver of the first sent
message.
"""

import json
from collections.abc import Callable, Mapping
from typing import Any, TypeVar

from raftviz.core.recordings.schema import MAX_NUMBER, MAX_SENTENCE, MAX_TERM, MAX_TIME_US
from raftviz.core.scenario.typed_text import known_word
from raftviz.core.sim.units import NEVER
from raftviz.system.input_errors import did_you_mean
from raftviz.system.text_rules import elided, name_fault, without_control_characters
from raftviz.system.word_lists import listed

Json = Any
"""A value from JSON data, such as a number, a text, a list or a dictionary."""

T = TypeVar("T")
D = TypeVar("D")

_SHOWN = 40


class InvalidValue(ValueError):  # noqa: N818 - the name describes the value
    """A value in a line of JSON is invalid. ``path`` contains the keys and indexes that lead to the value."""

    def __init__(self, message: str, *path: str | int) -> None:
        super().__init__(message)
        self.message = message
        self.path = path

    def place_inside(self, *steps: str | int) -> None:
        """Add the keys and indexes that lead to the object or list that contains the value."""
        self.path = (*steps, *self.path)


class inside:  # noqa: N801 - a context manager, which reads like a function
    """Adds keys and indexes to an InvalidValue that is raised in a ``with`` statement.

    For example, use ``with inside("sends", 0):`` to read the first item of the list ``sends``.
    """

    __slots__ = ("_steps",)

    def __init__(self, *steps: str | int) -> None:
        self._steps = steps

    def __enter__(self) -> None:
        pass

    def __exit__(self, _: object, wrong: BaseException | None, __: object) -> None:
        if isinstance(wrong, InvalidValue):
            wrong.place_inside(*self._steps)


def read_at(container: Json, key: str | int, read: Callable[[Json], T]) -> T:
    """Read a field of an object, or an item of a list. This is several times faster than ``inside``."""
    try:
        return read(container[key])
    except InvalidValue as wrong:
        wrong.place_inside(key)
        raise


def shown(value: Json) -> str:
    """Shorten a value to one line, to show it in an error message."""
    try:
        text = value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)
    except (ValueError, RecursionError):
        text = "a very large value"
    return f"“{without_control_characters(elided(text, _SHOWN))}”"


def integer(value: Json, low: int = 0, high: int = MAX_NUMBER) -> int:
    """Return the value if it is a whole number. Otherwise raise InvalidValue."""
    if type(value) is not int:
        is_quoted = type(value) is str and value.isdecimal()
        hint = ". Remove the quotation marks." if is_quoted else ""
        raise InvalidValue(f"expected a whole number, but found {shown(value)}{hint}")
    if not low <= value <= high:
        raise InvalidValue(f"expected a number from {low:,} to {high:,}, but found {shown(value)}")
    return value


def term(value: Json) -> int:
    """Return the value if it is a valid term. Otherwise raise InvalidValue."""
    return integer(value, 0, MAX_TERM)


def duration(value: Json) -> int:
    """Return the value if it is a valid number of µs. Otherwise raise InvalidValue."""
    return integer(value, 0, MAX_TIME_US)


class Clock:
    """Converts the times in a recording to times since the start of the recording.

    The times in a recording can have any origin, such as the start of another program.
    ``origin_us`` is the time at which the recording starts. If ``keeps_times`` is true, the times stay as
    they are, unless they are too large for raftviz.
    """

    def __init__(self, origin_us: int = 0, *, keeps_times: bool = False) -> None:
        self._origin_us = origin_us
        self.start_us = origin_us if keeps_times and 0 < origin_us < MAX_TIME_US else 0
        """The converted time at which the recording starts."""

    def instant(self, value: Json) -> int:
        """Read a time from a recording. Return the converted time in µs."""
        found = integer(value)
        if found < self._origin_us:
            raise InvalidValue(
                "this time is before the start of the recording (“origin_us” on the first line)"
            )
        return duration(found - self._origin_us + self.start_us)

    def alarm(self, value: Json) -> int:
        """Read the time at which a future event happens, or ``"never"``."""
        return NEVER if value == "never" else self.instant(value)


def fraction(value: Json) -> float:
    """Return the value if it is a number from 0 to 1. Otherwise raise InvalidValue."""
    if type(value) not in (int, float) or not 0 <= value <= 1:
        raise InvalidValue(f"expected a number from 0 to 1, but found {shown(value)}")
    return float(value)


def truth(value: Json) -> bool:
    """Return the value if it is ``true`` or ``false``. Otherwise raise InvalidValue."""
    if value is True or value is False:
        return value
    raise InvalidValue(f"expected true or false, but found {shown(value)}")


def text(value: Json) -> str:
    """Return the value if it is a text. A text can contain all characters of Unicode."""
    if type(value) is not str:
        raise InvalidValue(f"expected a string, but found {shown(value)}")
    if not value.isascii() and any("\ud800" <= letter <= "\udfff" for letter in value):
        raise InvalidValue("the string contains an invalid character (an unpaired surrogate)")
    return value


def sentence(value: Json) -> str:
    """Return the value if it is a text that the window can show as a sentence."""
    found = text(value)
    if len(found) > MAX_SENTENCE:
        raise InvalidValue(f"the string is longer than {MAX_SENTENCE:,} characters")
    return found


def name(value: Json) -> str:
    """Return the value if it is a valid name of a server or a branch."""
    found = text(value)
    if fault := name_fault(found):
        raise InvalidValue(fault)
    return found


def items(value: Json) -> list[Json]:
    """Return the value if it is a list. Otherwise raise InvalidValue."""
    if type(value) is not list:
        raise InvalidValue(f"expected a list, but found {shown(value)}")
    return value


def each(value: Json, read: Callable[[Json], T]) -> tuple[T, ...]:
    """Return the items of a list from JSON data. The function ``read`` converts and checks each item."""
    return tuple([read_at(value, at, read) for at in range(len(items(value)))])


def mapping(value: Json) -> dict[str, Json]:
    """Return the value if it is a JSON object. Otherwise raise InvalidValue."""
    if type(value) is not dict:
        raise InvalidValue(f"expected an object, but found {shown(value)}")
    return value


def pairs(value: Json, read_key: Callable[[Json], T], read: Callable[[Json], Any]) -> dict[T, Any]:
    """Read a JSON object, and return a dictionary.

    The functions ``read_key`` and ``read`` convert and check each key and each value.
    """
    found = {}
    for key, item in mapping(value).items():
        with inside(key):
            found[read_key(key)] = read(item)
    return found


def get(fields: Mapping[str, Json], key: str, read: Callable[[Json], T], default: D) -> T | D:
    """Read the value of ``key`` in a JSON object. If the key is missing, return ``default``."""
    return read_at(fields, key, read) if key in fields else default


def need(fields: Mapping[str, Json], key: str, read: Callable[[Json], T]) -> T:
    """Read the value of ``key`` in a JSON object. If the key is missing, raise InvalidValue."""
    if key not in fields:
        raise InvalidValue(f"the “{key}” field is missing")
    return read_at(fields, key, read)


def known_keys(fields: Mapping[str, Json], known: "frozenset[str] | Mapping[str, Any]") -> None:
    """Raise InvalidValue if a JSON object has unknown keys.

    Keys that begin with ``x-`` are allowed, because other programs can use them for their own data.
    """
    for key in fields:
        if key not in known and not key.startswith("x-"):
            raise InvalidValue(f"unknown field {shown(key)}{did_you_mean(key, known)}", key)


def one_of(*options: str, any_case: bool = True) -> Callable[[Json], str]:
    """Return a function that reads a text. If the text is not one of ``options``, it raises InvalidValue.

    If ``any_case`` is True, the text can contain capital letters.
    """

    def read(value: Json) -> str:
        if isinstance(value, str):
            found = value if value in options else any_case and known_word(value, options)
            if found:
                return found
        expected = listed((f"“{option}”" for option in options), "or")
        hint = did_you_mean(value, options) if isinstance(value, str) else ""
        raise InvalidValue(f"expected {expected}, but found {shown(value)}{hint}")

    return read
