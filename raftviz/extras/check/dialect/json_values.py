"""Paths such as ``log.prev.0`` into JSON values, and the commands inside these values."""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from raftviz.extras.check.program import command_of
from raftviz.raft.log import Command

_NUMBER = re.compile(r"(?<![\d.])\d{6}(?!\d)")
_LONGEST_TUPLE = 4


def leaves(value: Any, whole: str = "") -> dict[str, Any]:
    """Return the values in an object or array by their paths. The value at ``whole`` is not divided.

    An inner array is divided only if it has a few numbers, such as an index and a term.
    """
    return dict(_leaves(value, "", whole))


def _leaves(value: Any, prefix: str, whole: str) -> Iterator[tuple[str, Any]]:
    for key, inner in _items(value):
        path = prefix + key
        is_tuple = _is_numbers(inner) and len(inner) <= _LONGEST_TUPLE
        if path != whole and inner and (isinstance(inner, Mapping) or is_tuple):
            yield from _leaves(inner, path + ".", whole)
        else:
            yield path, inner


def _items(value: Any) -> list[tuple[str, Any]]:
    if isinstance(value, Mapping):
        return [(key.replace(".", r"\."), inner) for key, inner in value.items()]
    if isinstance(value, list):
        return [(str(position), inner) for position, inner in enumerate(value)]
    return []


def _is_numbers(value: Any) -> bool:
    return isinstance(value, list) and bool(value) and all(type(item) is int for item in value)


def value_at(value: Any, path: str) -> Any:
    """Return the value at a path, or None."""
    for key in _keys(path):
        if isinstance(value, list):
            value = value[int(key)] if key.isdecimal() and int(key) < len(value) else None
        else:
            value = value.get(key) if isinstance(value, Mapping) else None
    return value


def with_value(value: Any, path: str, new: Any) -> Any:
    """Return a copy that has a new value at a path."""
    return _with_value(value, _keys(path), new)


def _with_value(value: Any, keys: list[str], new: Any) -> Any:
    if not keys:
        return new
    key, *rest = keys
    if isinstance(value, list):
        return [
            _with_value(item, rest, new) if str(at) == key else item
            for at, item in enumerate(value)
        ]
    members = value if isinstance(value, Mapping) else {}
    return {**members, key: _with_value(members.get(key), rest, new)}


def _keys(path: str) -> list[str]:
    return [key.replace(r"\.", ".") for key in re.split(r"(?<!\\)\.", path)]


def is_same(left: Any, other: Any) -> bool:
    """Return whether two values are equal in JSON, where true is not 1."""
    return bool(left == other) and isinstance(left, bool) == isinstance(other, bool)


def commands_in(value: Any) -> Iterator[Command]:
    """Return the commands in a value. A command can be a number, or part of a text or of its bytes."""
    if (text := _text_of(value)) is not None:
        yield from filter(None, (command_of(int(digits)) for digits in _NUMBER.findall(text)))
    elif command := command_of(value):
        yield command
    else:
        for _, inner in _items(value):
            yield from commands_in(inner)


def with_command(value: Any, number: int) -> Any:
    """Return a copy in which this number replaces each command."""
    if (text := _text_of(value)) is not None:
        text = _NUMBER.sub(lambda old: str(number) if command_of(int(old[0])) else old[0], text)
        return text if isinstance(value, str) else [*text.encode("latin-1")]
    if isinstance(value, Mapping):
        return {key: with_command(inner, number) for key, inner in value.items()}
    if isinstance(value, list):
        return [with_command(inner, number) for inner in value]
    return number if command_of(value) else value


def _text_of(value: Any) -> str | None:
    if _is_numbers(value) and all(0 <= number < 256 for number in value):
        return bytes(value).decode("latin-1")
    return value if isinstance(value, str) else None
