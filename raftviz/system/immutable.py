"""Define immutable classes with ``value`` and ``frequent_value``, fast replacements for ``attrs.frozen``.

mypy treats both like ``attrs.frozen`` and reports assignments to fields. At run time, ``value`` allows such
assignments, because preventing them would make it four times as slow to create an instance.

All classes share one implementation of comparison, hash and ``repr``. attrs would generate separate
code for each class, so that the app would start 20 % slower.
"""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from typing import TypeVar

    from attrs import frozen as frequent_value
    from attrs import frozen as value

    class Replaceable:
        """The base class of a ``frequent_value`` that ``replace`` can copy."""

        __slots__ = ()

    _Copied = TypeVar("_Copied", bound=Replaceable)

    def replace(original: _Copied, /, **changes: object) -> _Copied:
        """Return a copy with other values in some fields. For other classes, call the slower ``attrs.evolve``."""

else:
    from functools import partial
    from operator import attrgetter

    import attrs
    import msgspec
    from msgspec.structs import replace

    from raftviz.system.plain_class import LazyFields, plain_class

    class Replaceable(msgspec.Struct, frozen=True, gc=False):
        """Each subclass is a ``msgspec.Struct``, as ``replace`` requires."""

    def value(cls=None, /, *, eq=True):
        """Define an immutable class. With ``eq=False``, each instance is only equal to itself."""
        if cls is None:
            return partial(value, eq=eq)
        if made := plain_class(cls):
            shown = made.__plain_fields__
            compared = dict.fromkeys(shown)
        else:
            # Do not support weak references. This saves 8 bytes for each instance.
            made = attrs.define(cls, eq=False, repr=False, weakref_slot=False)
            shown = [field.name for field in attrs.fields(made) if field.repr]
            compared = {field.name: field.eq_key for field in attrs.fields(made) if field.eq}
        if "__repr__" not in vars(cls):
            made.__repr__ = _showing(shown)
        if eq:
            read = _reading(compared)
            if "__eq__" not in vars(cls):
                made.__eq__ = _comparing(read)
            if vars(cls).get("__hash__") is None:
                made.__hash__ = lambda self: hash(read(self))
        return made

    def frequent_value(cls):
        """Define an immutable class for objects that a simulation creates at nearly every event.

        The class becomes a ``msgspec.Struct``, whose instances are created more than twice as fast. The functions
        of attrs still work with it. All fields are compared. A default can be an ``attrs.Factory``.
        In a class with a base class, write ``msgspec.field(default_factory=…)`` instead.

        The garbage collector ignores the instances, so they must not be part of a reference cycle. ``isinstance``
        is slow for these classes if its result is False. So frequently used code tests ``type(role) is Leader``.
        """
        if not issubclass(cls, msgspec.Struct):
            body = {name: _for_msgspec(it) for name, it in vars(cls).items()}
            del body["__dict__"], body["__weakref__"]
            cls = type(msgspec.Struct)(cls.__name__, (msgspec.Struct,), body, frozen=True, gc=False)
        cls.__attrs_attrs__ = LazyFields(
            cls, lambda: {field.name: _for_attrs(field) for field in msgspec.structs.fields(cls)}
        )
        return cls

    def _for_msgspec(it):
        return msgspec.field(default_factory=it.factory) if isinstance(it, attrs.Factory) else it

    def _for_attrs(field):
        if field.default_factory is not msgspec.NODEFAULT:
            return attrs.field(factory=field.default_factory, type=field.type)
        return attrs.field(
            default=attrs.NOTHING if field.required else field.default, type=field.type
        )

    def _reading(keys):
        """``keys`` has the name of each compared field, with the function that converts it, or None."""
        if not keys:
            return lambda _: ()
        if not any(keys.values()):
            return attrgetter(*keys)
        readers = [(attrgetter(name), key or _same) for name, key in keys.items()]
        return lambda self: tuple([key(read(self)) for read, key in readers])

    def _same(it):
        return it

    def _comparing(read):
        def equal(self, other):
            if other.__class__ is not self.__class__:
                return NotImplemented
            return read(self) == read(other)

        return equal

    def _showing(names):
        def show(self):
            parts = ", ".join([f"{name}={getattr(self, name)!r}" for name in names])
            return f"{self.__class__.__qualname__.rsplit('>.', 1)[-1]}({parts})"

        return show


__all__ = ["NOTHING", "Replaceable", "frequent_value", "replace", "value"]

NOTHING: frozenset[str] = frozenset()
"""An empty set of field names.

Recordings can leave out the values of some fields. This set means that no value is missing.
"""
