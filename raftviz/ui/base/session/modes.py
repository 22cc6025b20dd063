"""The window's modes, such as the presenter mode or a comparison.

Each mode is registered when it starts. The Esc key leaves the active mode that started last.
"""

from collections.abc import Callable

import attrs
from PySide6.QtCore import QObject, Signal


@attrs.frozen
class Mode:
    """A mode that the user can leave with the Esc key.

    ``leaving`` tells the user what the Esc key does, such as "Close comparison".
    """

    leaving: str
    is_active: Callable[[], bool]
    leave: Callable[[], object]


class Modes(QObject):
    """The registered modes, in the order in which they started."""

    entered = Signal(object)
    """Emitted when a mode has started. The argument is the ``Mode``."""

    def __init__(self) -> None:
        super().__init__()
        self._modes: list[Mode] = []

    def enter(self, mode: Mode, *, has_hint: bool = False) -> None:
        """Register a mode that just started.

        ``has_hint`` is True if the window already shows how to leave this mode.
        """
        self._modes = [other for other in self._modes if other.is_active()]
        self._modes.append(mode)
        if not has_hint:
            self.entered.emit(mode)

    @property
    def innermost(self) -> Mode | None:
        """The active mode that started last, or None."""
        return next((mode for mode in reversed(self._modes) if mode.is_active()), None)

    def leave(self) -> bool:
        """Leave the mode that started last. If no mode is active, return False."""
        mode = self.innermost
        if mode is not None:
            mode.leave()
        return mode is not None
