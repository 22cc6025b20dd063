"""Lets the functions of attrs, such as ``attrs.evolve``, accept the structs of this package.

The files that users write for *Write Raft* import classes such as ``Entry``, and may copy them with attrs.
Our own code copies a struct with ``msgspec.structs.replace``, which is faster.
"""

from typing import Any, TypeVar

import attrs
import msgspec

_Struct = TypeVar("_Struct", bound=type[msgspec.Struct])


def works_with_attrs(struct: _Struct) -> _Struct:
    """Describe the fields of a struct in the attribute that attrs reads."""
    fields = {field.name: _for_attrs(field) for field in msgspec.structs.fields(struct)}
    twin = attrs.make_class(struct.__name__, fields, init=False, eq=False, repr=False)
    struct.__attrs_attrs__ = attrs.fields(twin)  # type: ignore[attr-defined]
    return struct


def _for_attrs(field: msgspec.structs.FieldInfo) -> Any:
    if field.default_factory is not msgspec.NODEFAULT:
        return attrs.field(factory=field.default_factory, type=field.type)
    return attrs.field(default=attrs.NOTHING if field.required else field.default, type=field.type)
