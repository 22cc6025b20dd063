"""Restore JSON lines whose spaces or order of keys a tool such as jq has changed."""

import json
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

_FIRST_KEYS = ("level", "ts", "logger", "caller", "msg")
"""The keys with which the logger of etcd begins a line. The logger of hashicorp/raft sorts its keys."""

_MOST_BRACKETS = 200
"""A line with more objects and lists is no line of a log, and can be nested too deeply for Python."""


def object_in(text: bytes) -> dict[str, Any] | None:
    """Return the JSON object that a line is, or None."""
    if text.count(b"{") + text.count(b"[") > _MOST_BRACKETS:
        return None
    try:
        told = json.loads(text.rstrip(b", \t").decode("utf-8", "replace"), strict=False)
    except ValueError:
        return None
    return told if isinstance(told, dict) else None


def objects_in(text: bytes) -> list[bytes]:
    """Return the objects of a line that is a JSON list of them. Otherwise, return only the line."""
    if text.startswith(b'[{"'):
        with suppress(ValueError, RecursionError):
            return [_text(load) for load in json.loads(text.decode("utf-8", "replace"))]
    return [text]


def flattened(told: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values of an object by keys in lower case. Nested ones have keys such as “pod” and “labels.pod”."""
    fields: dict[str, Any] = {}
    for key, value in told.items():
        if isinstance(value, dict):
            for inner, field_value in flattened(value).items():
                fields[f"{key.lower()}.{inner}"] = field_value
                if key in ("_source", "fields", "labels", "attributes"):
                    fields.setdefault(inner, field_value)
        else:
            fields[key.lower()] = value
    return fields


def usual_form(told: Mapping[str, Any]) -> bytes:
    """Return an object without spaces, and with its first keys in the order of known programs."""
    if "@message" in told:
        return _text(dict(sorted(told.items())))
    return _text({key: told[key] for key in _FIRST_KEYS if key in told} | dict(told))


def in_order_of(expression: str, told: Mapping[str, Any]) -> bytes:
    """Return an object with its keys in the order in which an expression names them."""
    return _text(_ordered(told, expression, 0))


def _ordered(value: Any, expression: str, start: int) -> Any:
    if isinstance(value, list):
        return [_ordered(item, expression, start) for item in value]
    if not isinstance(value, dict):
        return value
    places = {key: _place(key, expression, start) for key in value}
    # Other keys come first in the line, where they can contain the message, and last in inner objects.
    keys = sorted(value, key=lambda key: (start > 0 > places[key], places[key]))
    return {key: _ordered(value[key], expression, max(start, places[key])) for key in keys}


def _place(key: str, expression: str, start: int) -> int:
    place = expression.find(f'"{key}"', start)
    return place if place >= 0 else expression.find(f'{key}"', start)


def _text(told: Mapping[str, Any]) -> bytes:
    return json.dumps(told, separators=(",", ":"), ensure_ascii=False).encode("utf-8", "replace")
