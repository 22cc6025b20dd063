"""Import this module first to simulate with a Python version for which msgspec is not installed.

The simulation uses msgspec only to create objects faster. attrs creates the same objects.
"""

import sys
from types import SimpleNamespace

import attrs


class Struct:
    def __init_subclass__(cls, *, frozen=False, **options):
        attrs.define(cls, frozen=frozen, slots=False)


def field(*, default_factory):
    return attrs.Factory(default_factory)


structs = sys.modules["msgspec.structs"] = SimpleNamespace(replace=attrs.evolve)
sys.modules["msgspec"] = SimpleNamespace(Struct=Struct, field=field, structs=structs)
sys.modules["raftviz.raft.attrs_adapter"] = SimpleNamespace(works_with_attrs=lambda struct: struct)
