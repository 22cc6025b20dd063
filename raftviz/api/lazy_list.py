"""A list that creates its items when a program reads them.

Programs read ``sim.events[-1]`` after each step. A complete copy of the events for each reading would take
quadratic time. A shared list would change when the simulation continues. Other kinds of sequences would not
work where programs need a list, as in ``json.dumps``.
"""

from collections.abc import Callable, Iterator
from functools import cache
from typing import Any, TypeVar

_Item = TypeVar("_Item")


class _CallListFirst:
    """The only item of an incomplete list. C code that bypasses the methods fails, and sees no empty list."""


class LazyList(list[_Item]):
    """A list whose length, single items and slices are cheap. All other operations first create all items."""

    _length = 0
    _item: Callable[[int], _Item] | None = None

    def __len__(self) -> int:
        return self._length if self._item else super().__len__()

    def __getitem__(self, at: Any) -> Any:
        if self._item is None:
            return super().__getitem__(at)
        chosen = range(self._length)[at]
        return [*map(self._item, chosen)] if isinstance(chosen, range) else self._item(chosen)

    def __reversed__(self) -> Iterator[_Item]:
        return map(self.__getitem__, reversed(range(len(self))))

    def __radd__(self, _: object) -> Any:
        self._complete()
        return NotImplemented  # Python then uses the method of the other list

    def __reduce_ex__(self, _: object) -> tuple[Any, ...]:
        return list, ([*self],)

    def _complete(self) -> None:
        if self._item is not None:
            super().__setitem__(slice(None), [*map(self._item, range(self._length))])
            self._item = None


def lazy_list(length: int, item: Callable[[int], _Item]) -> list[_Item]:
    """Return a list of this length. ``item`` creates the item with an index, at most once."""
    items: LazyList[Any] = LazyList([_CallListFirst()] if length else [])
    items._length, items._item = length, cache(item)  # noqa: SLF001 - the class keeps the constructor of lists
    return items


def _on_complete_lists(method: Callable[..., Any]) -> Callable[..., Any]:
    def call(*values: Any, **keywords: Any) -> Any:
        for value in values:
            if isinstance(value, LazyList):
                value._complete()  # noqa: SLF001 - this function becomes a method
        return method(*values, **keywords)

    return call


for _name in (
    *("__iter__", "__contains__", "__repr__", "__setitem__", "__delitem__"),
    *("__eq__", "__ne__", "__lt__", "__le__", "__gt__", "__ge__"),
    *("__add__", "__iadd__", "__mul__", "__rmul__", "__imul__"),
    *(name for name in vars(list) if not name.startswith("_")),
):
    setattr(LazyList, _name, _on_complete_lists(getattr(list, _name)))
