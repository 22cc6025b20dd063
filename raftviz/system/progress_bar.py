"""A progress bar for the terminal."""

import time
from collections.abc import Generator, Iterable, Iterator, Sequence
from threading import RLock
from typing import TYPE_CHECKING, Any, Protocol, TypeVar

if TYPE_CHECKING:
    from tqdm import tqdm

_Item = TypeVar("_Item")

_SILENT_S = 1.0
"""A task that ends sooner shows no progress bar, and never imports its library."""


def progress_bar(work: Iterable[Any] | None = None, **options: Any) -> "tqdm[Any]":
    """Return a progress bar. If you iterate over it, it yields the items of ``work``.

    ``options`` are the options of ``tqdm``, the library that shows the progress bar.
    """
    from tqdm import tqdm  # noqa: PLC0415 - slower to import than all other modules of a command

    # The default lock of tqdm also works for several processes. Since Python 3.14, it starts a process that
    # imports modules from the current folder, and that prints a warning if raftviz is killed.
    tqdm.set_lock(RLock())
    return tqdm(work, **options)


def counting_bar(words: str, unit: str, items: Iterable[Any] | None = None) -> "tqdm[Any]":
    """Return a progress bar that counts ``unit``, such as “slides”, and appears only if the work takes long."""
    return progress_bar(
        items, desc=words, unit=f" {unit}", delay=_SILENT_S, leave=False, disable=None
    )


def with_progress(words: str, unit: str, items: Sequence[_Item]) -> Iterator[_Item]:
    """Yield the items. Unlike ``counting_bar``, this costs nothing unless the work takes long."""
    deadline = time.monotonic() + _SILENT_S
    for done, item in enumerate(items):
        if time.monotonic() >= deadline:
            rest = items[done:]
            yield from progress_bar(rest, desc=words, unit=f" {unit}", leave=False, disable=None)
            return
        yield item


class Work(Protocol):
    """A task that runs in small steps."""

    @property
    def progress(self) -> float:
        """The finished part of the task, from 0 to 1."""

    def working(self) -> Generator[None, None, None]:
        """Do the task. Yield after each step."""


def run_with_progress(words: str, work: Work) -> None:
    """Do a task. If it takes long, show a progress bar in the terminal."""
    steps, deadline = work.working(), time.monotonic() + _SILENT_S
    if all(time.monotonic() < deadline for _ in steps):
        return
    form = "{desc} {percentage:3.0f}% {bar}"
    with progress_bar(desc=words, total=100, leave=False, disable=None, bar_format=form) as bar:
        for _ in steps:
            bar.update(int(work.progress * 100) - bar.n)
