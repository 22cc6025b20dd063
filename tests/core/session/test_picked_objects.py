"""Sets of selected objects have the same order in each process, so exports can be repeated."""

from typing import get_args

import attrs
import pytest

from raftviz.core.session.selection import Picked, PickedSite


@pytest.mark.parametrize("kind", [kind for kind in get_args(Picked) if kind is not PickedSite])
def test_the_hash_depends_only_on_the_numbers(kind: type) -> None:
    numbers = tuple(range(len(attrs.fields(kind))))
    assert hash(kind(*numbers)) == hash(numbers)


def test_the_hash_of_a_site_depends_only_on_the_bytes_of_its_name() -> None:
    assert hash(PickedSite("AB")) == hash((65, 66))
