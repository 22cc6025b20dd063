"""Run a long calculation that yields now and then, so that a window can also run it in slices."""

from collections.abc import Callable, Generator
from typing import TypeVar

_Result = TypeVar("_Result")


def result_of(
    work: Generator[None, None, _Result], stepped: Callable[[], object] = lambda: None
) -> _Result:
    """Run a calculation to its end without pauses, and return its result. Call ``stepped`` after each step."""
    while True:
        try:
            next(work)
        except StopIteration as done:
            return done.value  # type: ignore[no-any-return]
        stepped()
