"""List or change the fields of a class, whether attrs or msgspec defines it."""

from collections.abc import Mapping
from typing import Any, NamedTuple, TypeVar

import attrs
import msgspec

_Value = TypeVar("_Value")


class ClassField(NamedTuple):
    """The type of a field, and its default value. A field without one has ``attrs.NOTHING``."""

    type: Any
    default: Any


def has_fields(kind: object) -> bool:
    """Return whether ``fields_of`` accepts a type."""
    return isinstance(kind, type) and (issubclass(kind, msgspec.Struct) or attrs.has(kind))


def fields_of(kind: type) -> Mapping[str, ClassField]:
    """Return the fields that the constructor takes, by name and in their order."""
    if attrs.has(kind):
        return {it.name: ClassField(it.type, it.default) for it in attrs.fields(kind) if it.init}
    return {
        it.name: ClassField(
            it.type, attrs.NOTHING if it.default is msgspec.NODEFAULT else it.default
        )
        for it in msgspec.structs.fields(kind)
    }


def with_changes(original: _Value, /, **changes: object) -> _Value:
    """Return a copy with other values in some fields, of an object that can be of either kind."""
    if isinstance(original, msgspec.Struct):
        return msgspec.structs.replace(original, **changes)
    return attrs.evolve(original, **changes)  # type: ignore[misc]
