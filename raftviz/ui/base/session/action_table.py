"""Holds the menu entries of all commands, and decides when they are updated.

One click can change the session many times, for example if it opens a lesson. Within a ``batch``,
such a change only marks the entries as outdated. Code that looks up an entry always gets a current one.
"""

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager

from PySide6.QtCore import QObject, QTimer
from PySide6.QtGui import QAction

_LATER_MS = 1000


class ActionTable(Mapping[str, QAction]):
    """The menu entries by command id. ``refresh`` is a function that updates the entries with the given ids."""

    def __init__(
        self, actions: dict[str, QAction], refresh: Callable[[set[str]], None], parent: QObject
    ) -> None:
        self._actions, self._refresh = actions, refresh
        self._outdated: set[str] = set()
        self._open_batches = 0
        self._timer = QTimer(parent, singleShot=True)
        self._timer.timeout.connect(self._refresh_outdated)

    def __getitem__(self, command: str) -> QAction:
        if command in self._outdated:
            self._outdated.remove(command)
            self._refresh({command})
        return self._actions[command]

    def __iter__(self) -> Iterator[str]:
        return iter(self._actions)

    def __len__(self) -> int:
        return len(self._actions)

    def update(self) -> None:
        """Update all entries now, or at the end of the open batch."""
        self._outdated.update(self._actions)
        if self._open_batches:
            self._timer.start(0)  # The batch can open a dialog or a menu, and then lasts long.
        else:
            self._refresh_outdated()

    def update_later(self) -> None:
        """Update all entries within a second, after a frequent change that rarely affects a command."""
        self._outdated.update(self._actions)
        if not self._timer.isActive():
            self._timer.start(_LATER_MS)

    @contextmanager
    def batch(self) -> Iterator[None]:
        """Let all changes of a block cause only one update."""
        self._open_batches += 1
        try:
            yield
        finally:
            self._open_batches -= 1
        if not self._open_batches:
            self._refresh_outdated()

    def _refresh_outdated(self) -> None:
        outdated, self._outdated = self._outdated, set()
        if outdated:
            self._refresh(outdated)
