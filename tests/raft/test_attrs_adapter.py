"""The files of users can treat the values of the algorithm as frozen classes of attrs."""

import attrs
import pytest

from raftviz.core.sim.settings import Settings
from raftviz.raft.log import Command, Entry
from raftviz.raft.server import Server


def test_attrs_copies_a_struct() -> None:
    assert attrs.evolve(Entry(1, 2, Command("x=1")), term=3) == Entry(1, 3, Command("x=1"))


def test_attrs_describes_the_fields_of_a_struct() -> None:
    assert [(it.name, it.type) for it in attrs.fields(Entry)[:2]] == [("index", int), ("term", int)]


@pytest.mark.parametrize(("frozen", "field"), [(Settings(), "servers"), (Server(1), "voted_for")])
def test_a_value_accepts_no_assignment(frozen: object, field: str) -> None:
    with pytest.raises(AttributeError):
        setattr(frozen, field, 9)
