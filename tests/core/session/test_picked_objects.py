"""Sets of selected objects have the same order in each process, so exports can be repeated."""

from typing import get_args

import attrs
import pytest

from raftviz.core.session.selection import Picked


@pytest.mark.parametrize("kind", get_args(Picked))
def test_the_hash_depends_only_on_the_numbers(kind: type) -> None:
    numbers = tuple(range(len(attrs.fields(kind))))
    assert hash(kind(*numbers)) == hash(numbers)
