"""The diagrams of two compared branches, above each other."""

from collections.abc import Callable, Sequence

from PySide6.QtCore import QTimer, Signal

from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.layout.hits import DiagramTarget
from raftviz.ui.stage.diagram.layout.sheet import DiagramSheet
from raftviz.ui.stage.diagram.widgets.view import DiagramView

_HOLD_MS = 500
"""During playback, the diagrams stand still for this time, so that they can be read."""


class BranchDiagrams(DiagramView):
    """Asks for its ``scopes`` only when it draws them, so hidden diagrams cost nothing."""

    selection_changed = Signal(bool)
    """Emitted with whether a mark or an arrow is selected."""

    def __init__(self, scopes: Callable[[], Sequence[DiagramScope]]) -> None:
        super().__init__(LIGHT)
        self._current_scopes = scopes
        self._is_outdated = False
        self._hold = QTimer(self, singleShot=True, interval=_HOLD_MS)
        self._hold.timeout.connect(self.redraw)

    def redraw(self, *, is_playing: bool = False) -> None:
        """Draw the current scopes at once, or during playback after a short time."""
        if not is_playing:
            self._hold.stop()
            self._is_outdated = True
            self.update()
        elif not self._hold.isActive():
            self._hold.start()

    @property
    def sheet(self) -> DiagramSheet | None:
        """The diagrams of both branches."""
        if self._is_outdated:
            self._is_outdated = False
            self.show_scopes(self._current_scopes())
        return super().sheet

    def select(self, target: DiagramTarget | None) -> None:
        """Select a mark or an arrow, or clear the selection."""
        super().select(target)
        self.selection_changed.emit(target is not None)
