"""Lets widgets skip the states through which the session passes during one click.

For example, a wrong answer pauses the lesson, stores the answer, shows a story and plays this story.
Controllers must hear of each change, but widgets need to show only the result.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from enum import IntEnum, auto


class UpdateOrder(IntEnum):
    """The order of the updates after a batch. An update can read the widgets of the earlier ones."""

    SLIDE = auto()
    CAPTION = auto()
    STATE = auto()
    PLAYBACK = auto()
    NEW_PANELS = auto()
    LESSON = auto()
    RESULT = auto()


class ViewUpdates:
    """Collects the updates of widgets during a ``batch``, and performs each once at its end."""

    def __init__(self) -> None:
        self._waiting: dict[Callable[[], None], UpdateOrder] = {}
        self._running: Callable[[], None] | None = None
        self._is_collecting = False

    def postpone(self, update: Callable[[], None], order: UpdateOrder) -> bool:
        """During a batch, note an update for later and return True. ``update`` itself calls this first."""
        if not self._is_collecting or update == self._running:
            self._running = None
            return False
        self._waiting[update] = order
        return True

    @contextmanager
    def batch(self) -> Iterator[None]:
        """Postpone the updates of a block. The block must neither open a session nor wait for the user."""
        if self._is_collecting:
            yield
            return
        self._is_collecting = True
        try:
            yield
        finally:
            self._perform()

    def _perform(self) -> None:
        try:
            while self._waiting:
                update = self._running = min(self._waiting, key=self._waiting.__getitem__)
                del self._waiting[update]
                update()
        finally:
            self._is_collecting = False
