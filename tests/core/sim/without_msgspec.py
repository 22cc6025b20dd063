"""Import this module first to simulate with a Python version for which msgspec is not installed.

The simulation uses msgspec only to create objects faster. attrs creates the same objects.
"""

import sys
from types import SimpleNamespace

import attrs


class Struct:
    def __init_subclass__(cls, **options):
        attrs.define(cls, slots=False)


def field(*, default_factory):
    return attrs.Factory(default_factory)


sys.modules["msgspec"] = SimpleNamespace(Struct=Struct, field=field)
sys.modules["msgspec.structs"] = SimpleNamespace(replace=attrs.evolve)

from raftviz.system import immutable  # noqa: E402 - it imports msgspec

immutable.frequent_value = immutable.value
immutable.Replaceable = object
