"""Large maps behave like dictionaries, and their earlier versions never change."""

from collections.abc import Callable, Mapping

import pytest
from hypothesis import given
from hypothesis import strategies as st

from raftviz.raft.large_map import (
    LargeMap,
    MutableMap,
    with_item,
    with_last_item,
    without_item,
)

KEYS = st.integers(0, 150) | st.text("ab", max_size=3)
CHANGES = st.lists(st.tuples(st.sampled_from(["set", "last", "delete"]), KEYS, st.integers(0, 9)))
Change = tuple[str, object, int]


def _changed(items: Mapping[object, int], change: Change) -> Mapping[object, int]:
    kind, key, item = change
    if kind == "delete":
        return without_item(items, key)
    return (with_item if kind == "set" else with_last_item)(items, key, item)


def _change_dict(items: dict[object, int], change: Change) -> None:
    kind, key, item = change
    if kind != "set":
        items.pop(key, None)
    if kind != "delete":
        items[key] = item


STARTS: list[Callable[[dict[object, int]], Mapping[object, int]]] = [dict, LargeMap.of, MutableMap]


@pytest.mark.parametrize("start", STARTS)
@given(size=st.integers(0, 200), changes=CHANGES)
def test_a_map_has_the_same_items_in_the_same_order_as_a_dictionary(
    start: Callable[[dict[object, int]], Mapping[object, int]], size: int, changes: list[Change]
) -> None:
    expected: dict[object, int] = {key: -key for key in range(size)}
    items = start(expected)
    for change in changes:
        items = _changed(items, change)
        _change_dict(expected, change)
    assert list(items.items()) == list(expected.items())
    assert len(items) == len(expected)
    assert all(key in items and items[key] == item for key, item in expected.items())
    assert "missing" not in items


@pytest.mark.slow
@given(size=st.integers(0, 200), changes=CHANGES)
def test_a_change_leaves_the_earlier_map_unchanged(size: int, changes: list[Change]) -> None:
    items: Mapping[object, int] = {key: -key for key in range(size)}
    for change in changes:
        before = dict(items)
        changed = _changed(items, change)
        assert dict(items) == before
        items = changed


def test_a_map_keeps_all_items_that_are_added_individually() -> None:
    items: Mapping[int, int] = {}
    for key in range(5_000):
        items = with_item(items, key, key)
    assert list(items) == list(range(5_000))


def test_a_private_map_is_changed_in_place() -> None:
    items = MutableMap({1: 1})
    assert with_item(items, 2, 2) is with_last_item(items, 1, 3) is without_item(items, 4) is items
    assert list(items.items()) == [(2, 2), (1, 3)]
