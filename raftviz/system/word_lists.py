"""Join words as in a sentence: “a, b and c”."""

from collections.abc import Iterable, Iterator
from typing import TypeVar

_Item = TypeVar("_Item")


def listed(words: Iterable[str], conjunction: str = "and") -> str:
    """Return “a, b and c”, or “a, b or c”. Without words, return an empty text."""
    return "".join(with_joints(words, conjunction))


def with_joints(items: Iterable[_Item], conjunction: str = "and") -> Iterator[_Item | str]:
    """Yield the items of a list, and the commas and the conjunction between them."""
    every = list(items)
    for place, item in enumerate(every):
        if place:
            yield f" {conjunction} " if place == len(every) - 1 else ", "
        yield item
