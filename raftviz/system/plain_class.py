"""Define simple classes as ``attrs.define`` does, but several times as fast.

The window needs about 200 immutable classes before it appears. Most of them are *plain*: their
fields have only a type and a constant default. For these, attrs is used only when a function such
as ``attrs.evolve`` first asks for the fields.
"""

from collections.abc import Callable
from functools import cache, partial
from inspect import get_annotations
from types import FunctionType
from typing import Any, ClassVar, get_origin

import attrs

_Fields = dict[str, tuple[Any, Any]]
"""The type and the default of each field. A field without a default has ``attrs.NOTHING``."""

_NEEDS_ATTRS = ("__init__", "__slots__", "__attrs_pre_init__", "__attrs_post_init__")


class LazyFields:
    """The ``__attrs_attrs__`` of a class. ``describe`` returns its fields, and is called at the first use."""

    def __init__(self, owner: Any, describe: Callable[[], dict[str, Any]]) -> None:
        self._owner, self._describe = owner, describe

    def __get__(self, instance: object, owner: type | None = None) -> Any:
        described = attrs.make_class(self._owner.__name__, self._describe(), eq=False, repr=False)
        fields = self._owner.__attrs_attrs__ = attrs.fields(described)
        return fields


def plain_class(cls: type) -> type | None:
    """Return a copy of a class with slots and ``__init__``, or None if the class needs attrs."""
    own = {
        name: (kind, vars(cls).get(name, attrs.NOTHING))
        for name, kind in get_annotations(cls).items()
        if ClassVar not in (kind, get_origin(kind))
    }
    body = {name: it for name, it in vars(cls).items() if name not in ("__dict__", "__weakref__")}
    # Since Python 3.14, a function computes the annotations. It has a closure, but also works in a copy.
    members = [it for name, it in body.items() if name != "__annotate_func__"]
    if not (_has_plain_bases(cls) and _has_plain_fields(own) and all(map(_is_plain, members))):
        return None
    inherited: _Fields = getattr(cls, "__plain_fields__", {})
    fields = {name: field for name, field in inherited.items() if name not in own} | own
    has_default = [default is not attrs.NOTHING for _, default in fields.values()]
    if has_default != sorted(has_default) or any(name in body for name in _NEEDS_ATTRS):
        return None
    made: Any = type(
        cls.__name__,
        cls.__bases__,
        {
            "__match_args__": tuple(fields),
            **{name: it for name, it in body.items() if name not in fields},
            "__qualname__": cls.__qualname__,
            "__slots__": tuple([name for name in own if name not in inherited]),
            "__init__": _initializer(cls, fields),
            "__plain_fields__": fields,
        },
    )
    made.__attrs_attrs__ = LazyFields(made, partial(_for_attrs, fields))
    return made  # type: ignore[no-any-return]


def _has_plain_bases(cls: type) -> bool:
    if type(cls) is not type or len(cls.__bases__) > 1 or issubclass(cls, BaseException):
        return False
    return not any(
        "__attrs_post_init__" in base or ("__attrs_attrs__" in base) != ("__plain_fields__" in base)
        for base in map(vars, cls.__mro__)
    )


def _has_plain_fields(fields: _Fields) -> bool:
    return not any(
        name.startswith("_") or (isinstance(kind, str) and "ClassVar" in kind)
        for name, (kind, _) in fields.items()
    )


def _is_plain(member: Any) -> bool:
    """Return whether a method or a default works unchanged in a copy of its class.

    A method that calls ``super()`` does not, because its closure refers to the original class.
    """
    if isinstance(member, property):
        return all(map(_is_plain, (member.fget, member.fset, member.fdel)))
    if isinstance(member, classmethod | staticmethod):
        return _is_plain(member.__func__)
    if isinstance(member, FunctionType):
        return member.__closure__ is None
    return not hasattr(type(member), "__get__") and not type(member).__module__.startswith("attr")


def _initializer(cls: type, fields: _Fields) -> FunctionType:
    """Return an ``__init__`` that stores its arguments.

    Compiling is the slowest part of ``attrs.define``. So classes with the same number of fields
    share the compiled code, and differ only in its names.
    """
    code = _numbered_initializer(len(fields)).__code__
    names = dict(zip(code.co_varnames[1:], fields, strict=True))
    renamed = code.replace(
        co_varnames=("self", *fields),
        co_names=tuple([names[name] for name in code.co_names]),
        co_qualname=f"{cls.__qualname__}.__init__",
    )
    defaults = tuple([it for _, it in fields.values() if it is not attrs.NOTHING])
    return FunctionType(renamed, {"__name__": cls.__module__}, argdefs=defaults)


@cache
def _numbered_initializer(count: int) -> Any:
    numbered = [f"field_{number}" for number in range(count)]
    return vars(attrs.make_class("Numbered", numbered, eq=False, repr=False))["__init__"]


def _for_attrs(fields: _Fields) -> dict[str, Any]:
    return {name: attrs.field(default=it, type=kind) for name, (kind, it) in fields.items()}
